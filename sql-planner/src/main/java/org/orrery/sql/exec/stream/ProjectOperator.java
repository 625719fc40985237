package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PackedViews;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.derived.DerivingInput;
import org.orrery.sql.exec.eval.ColumnEvaluators;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.storage.api.DerivedValues;

/** Computes columns. */
public final class ProjectOperator implements Operator {

  private final Operator input;
  private final ColumnEvaluators columns;
  private final LateError late;
  private final List<Expr> expressions;

  private final ExpressionCompiler compiler;
  private final DerivingInput deriving;

  /**
   * The input columns that are completed before the outputs are computed; null until the input
   * defers.
   */
  private @Nullable BitSet operands;

  private @Nullable Supplier<ColumnUse> outputUse;
  private @Nullable LeadingTexts leading;
  private @Nullable Batch last;
  private boolean isDeferring;

  private boolean isDeriving;

  public ProjectOperator(Operator input, List<Expr> expressions, ExpressionCompiler compiler) {
    this.input = input;
    this.compiler = compiler;
    this.expressions = expressions;
    this.columns = new ColumnEvaluators(expressions, compiler);
    this.late = new LateError(expressions);
    this.deriving =
        new DerivingInput(input, () -> columns.mayCompileAgain() ? computedOutputs() : List.of());
    input.readOnly(() -> new ColumnUse(readInputs(), valueInputs()));
  }

  @Override
  public void readOnly(Supplier<ColumnUse> use) {
    outputUse = use;
  }

  private BitSet readInputs() {
    BitSet outputs = outputUse == null ? null : outputUse.get().read();
    BitSet inputs = Exprs.inputSet(computedOutputs());
    for (int i = 0; i < expressions.size(); i++) {
      if (passed(expressions.get(i)) >= 0 && (outputs == null || outputs.get(i))) {
        inputs.set(passed(expressions.get(i)));
      }
    }
    return inputs;
  }

  private BitSet valueInputs() {
    BitSet outputs = outputUse == null ? null : outputUse.get().values();
    var inputs = new BitSet();
    for (int i = 0; i < expressions.size(); i++) {
      if (outputs == null || outputs.get(i) || passed(expressions.get(i)) < 0) {
        Exprs.addValueInputs(expressions.get(i), inputs);
      }
    }
    return inputs;
  }

  @Override
  public @Nullable Batch next() {
    late.raise();
    Batch batch = leading == null ? input.next() : nextLeading(leading);
    if (batch == null) {
      return null;
    }
    if (operands != null) {
      input.complete(batch, operands);
      last = batch;
    }
    if (deriving.beginsAt(batch)) {
      isDeriving = true;
      columns.compileAgain(deriving.compiler(compiler));
      deferInput();
    }
    // Narrowed once, a long string is unpacked once for all expressions.
    Batch output = computed(isDeriving ? batch : PackedViews.narrowed(batch));
    if (!isDeferring) {
      complete(output, null);
    }
    return output;
  }

  private @Nullable Batch nextLeading(LeadingTexts texts) {
    var read = new BitSet();
    read.set(texts.column());
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      if (!texts.pays()) {
        leading = null;
        return batch;
      }
      if (operands != null) {
        input.complete(batch, read);
      }
      Batch kept = texts.of(batch);
      if (kept.size() > 0) {
        return kept;
      }
    }
    return null;
  }

  private void deferInput() {
    operands = isDeriving ? new BitSet() : Exprs.inputSet(computedOutputs());
    input.defer();
  }

  private List<Expr> computedOutputs() {
    return Each.kept(expressions, each -> passed(each) < 0);
  }

  private Batch computed(Batch batch) {
    try {
      return project(batch);
    } catch (OrreryException e) {
      return project(late.rowsBefore(e, batch, this::project));
    }
  }

  private Batch project(Batch batch) {
    return batch.withColumns(columns.evaluate(batch));
  }

  @Override
  public void readLate(Needs needs) {
    input.readLate(needs);
  }

  @Override
  public void defer() {
    isDeferring = true;
    deferInput();
  }

  /** The input column that an expression passes on; else -1. */
  static int passed(Expr output) {
    return switch (output) {
      case Expr.Input column -> column.index();
      case Expr.Relabel relabel -> passed(relabel.operand());
      default -> -1;
    };
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    int below = passed(expressions.get(column));
    return below < 0 ? null : input.derived(below);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet wanted) {
    if (last == null) {
      return;
    }
    Vector[] outputs = rows.columns();
    var sources = new BitSet();
    for (int i = 0; i < outputs.length; i++) {
      if (outputs[i] == null && (wanted == null || wanted.get(i))) {
        sources.set(passed(expressions.get(i)));
      }
    }
    input.complete(rows.withColumns(last.columns()), sources);
    for (int i = 0; i < outputs.length; i++) {
      outputs[i] = outputs[i] == null ? last.column(passed(expressions.get(i))) : outputs[i];
    }
  }

  @Override
  public void readFirst(List<SortKey> order, int rows) {
    List<SortKey> below = orderOfInput(order, expressions);
    if (below != null) {
      input.readFirst(below, rows);
    } else if (!order.isEmpty() && mayLeaveOutRows(expressions)) {
      leading = LeadingTexts.of(order.getFirst(), expressions, rows);
    }
  }

  /**
   * The order of a projection's input by which its first rows may be chosen before they are
   * computed; null when a key is computed, or an expression must run for all rows.
   */
  public static @Nullable List<SortKey> orderOfInput(List<SortKey> order, List<Expr> outputs) {
    var below = new ArrayList<SortKey>(order.size());
    for (SortKey key : order) {
      if (!(outputs.get(key.column()) instanceof Expr.Input(int column, var _))) {
        return null;
      }
      below.add(new SortKey(column, key.lessThan(), key.isDescending(), key.nullsFirst()));
    }
    return mayLeaveOutRows(outputs) ? below : null;
  }

  private static boolean mayLeaveOutRows(List<Expr> outputs) {
    for (Expr each : outputs) {
      if (!(each instanceof Expr.Input) && (Exprs.isVolatile(each) || Exprs.hasEffects(each))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean rewind() {
    late.forget();
    leading = null;
    return input.rewind();
  }

  @Override
  public long rejectedCount() {
    return input.rejectedCount();
  }

  @Override
  public void close() {
    input.close();
  }
}
