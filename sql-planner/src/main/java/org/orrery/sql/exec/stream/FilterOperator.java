package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.UnreadColumns;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.derived.DerivingInput;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.storage.api.DerivedValues;

/**
 * Rows for which a condition is true. Conjuncts that read no row are tested once, before the input
 * is read, as in PostgreSQL's one-time filter. Those with a subquery come last.
 */
public final class FilterOperator implements Operator {

  private static final int SMALL_ROWS = 64;

  private final Operator input;
  private final DeferredInput tested;
  private final List<Evaluator> oneTime = new ArrayList<>(0);
  private final List<Expr> rest = new ArrayList<>();
  private final ExpressionCompiler compiler;
  private final DerivingInput deriving;
  private Evaluator ofRows;
  private final LateError late;
  private int[] selection = new int[0];
  private @Nullable UnreadColumns unread;
  private boolean isStarted;
  private boolean isRefused;
  private boolean isDeferring;

  /** What a one-time conjunct has raised. It counts only if the others admit a row. */
  private @Nullable OrreryException failure;

  public FilterOperator(Operator input, Expr condition, ExpressionCompiler compiler) {
    this.input = input;
    this.compiler = compiler;
    int plain = 0;
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      if (!Exprs.isSameForAllRows(conjunct) || !Exprs.isSteady(conjunct)) {
        rest.add(conjunct);
      } else {
        oneTime.add(
            Exprs.hasSubquery(conjunct) ? oneTime.size() : plain++, compiler.compile(conjunct));
      }
    }
    this.ofRows = compiler.compile(oneTime.isEmpty() ? condition : allOf(rest));
    this.late = new LateError(rest);
    this.deriving = new DerivingInput(input, () -> rest);
    this.tested = new DeferredInput(input, () -> Exprs.inputSet(rest));
  }

  private static Expr allOf(List<Expr> conjuncts) {
    return conjuncts.isEmpty() ? new Expr.Constant(1L, BuiltinTypes.BOOL) : new Expr.And(conjuncts);
  }

  private void start() {
    isStarted = true;
    isRefused = false;
    failure = null;
    for (int i = 0; i < oneTime.size() && !isRefused; i++) {
      try {
        isRefused = !Long.valueOf(1).equals(ExpressionCompiler.evaluateOnce(oneTime.get(i)));
      } catch (OrreryException e) {
        if (!ValueErrors.isOfValue(e)) {
          throw e;
        }
        failure = failure == null ? e : failure;
      }
    }
  }

  @Override
  public @Nullable Batch next() {
    if (!isStarted) {
      start();
    }
    while (!isRefused) {
      late.raise();
      Batch batch = tested.next();
      if (batch == null) {
        return null;
      }
      if (failure != null && batch.size() > 0) {
        throw failure;
      }
      if (selection.length < batch.size()) {
        selection = new int[batch.size() <= SMALL_ROWS ? SMALL_ROWS : Batch.ROWS_MAX];
      }
      if (deriving.beginsAt(batch)) {
        ofRows = deriving.compiler(compiler).compile(allOf(rest));
        tested.leaveAllToReader();
      }
      int kept;
      try {
        kept = filter(batch);
      } catch (OrreryException e) {
        kept = filter(late.rowsBefore(e, batch, this::filter));
      }
      if (kept > 0) {
        Batch passing = batch.at(selection, kept);
        return isDeferring ? passing : completed(passing);
      }
    }
    return null;
  }

  private Batch completed(Batch passing) {
    if (unread == null || !tested.isDeferring()) {
      return tested.complete(passing, null);
    }
    // The input may use its own array of columns again.
    Batch rows = passing.withColumns(passing.columns().clone());
    int _ = unread.replaceIn(rows);
    Vector[] columns = rows.columns();
    var lacking = new BitSet();
    for (int i = 0; i < columns.length; i++) {
      lacking.set(i, columns[i] == null);
    }
    input.complete(passing, lacking);
    for (int i = lacking.nextSetBit(0); i >= 0; i = lacking.nextSetBit(i + 1)) {
      columns[i] = passing.column(i);
    }
    return rows;
  }

  private int filter(Batch batch) {
    return ofRows.filter(batch, batch.selection(), batch.size(), selection);
  }

  @Override
  public void readLate(Needs needs) {
    input.readLate(needs);
  }

  @Override
  public void readOnly(Supplier<ColumnUse> use) {
    unread = new UnreadColumns(allOf(rest), use);
    input.readOnly(() -> use.get().and(Exprs.inputSet(rest)));
  }

  @Override
  public void defer() {
    isDeferring = true;
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return input.derived(column);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    var _ = tested.complete(rows, columns);
  }

  @Override
  public boolean rewind() {
    isStarted = false;
    late.forget();
    return input.rewind();
  }

  @Override
  public void close() {
    input.close();
  }
}
