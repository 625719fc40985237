package org.orrery.sql.exec.derived;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.PackedViews;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.storage.api.DerivedValues;

/**
 * Makes the evaluators of an operator ask storage for the results of their {@link Formula}s. They
 * decode a column of the operator's batch only when they need its values. A formula is computed for
 * the same rows as without this, so it fails in the same way. One thread.
 */
public final class Derivation {

  /** Calls are made once for each value of a dictionary, which is quick for so many. */
  private static final int FEW_VALUES = 32;

  private @Nullable Source source;
  private Vector[] columns = {};
  private boolean isInFormula;

  /** Where the batch comes from. */
  public interface Source {
    /** What was computed from a column; null unless it is a column of a sealed block. */
    @Nullable DerivedValues derived(int column);

    /** Fills in a column that the batch lacks. */
    void load(int column);
  }

  /**
   * The columns of strings that some expressions read; none if these must keep their evaluators.
   */
  static int[] stringsOf(List<Expr> expressions) {
    var columns = new BitSet();
    for (Expr each : expressions) {
      if (!ExpressionCompiler.mayCompileAgain(each)) {
        return new int[0];
      }
      Exprs.visit(
          each,
          node -> {
            if (node instanceof Expr.Input(int column, SqlType type)
                && type.kind() == PhysicalKind.BYTES) {
              columns.set(column);
            }
          });
    }
    return columns.stream().toArray();
  }

  /** Whether one of some columns of a batch shows that keeping results would pay. */
  boolean pays(Batch batch, int[] read) {
    for (int column : read) {
      if (batch.column(column) instanceof BytesVector strings
          && areCostly(strings)
          && stored(batch, column) != null) {
        return true;
      }
    }
    return false;
  }

  static boolean areCostly(BytesVector strings) {
    Dictionary dictionary = strings.dictionary();
    return dictionary == null || dictionary.size() > FEW_VALUES;
  }

  /** A compiler of expressions over the source's batches. */
  ExpressionCompiler compiler(ExpressionCompiler plain) {
    return plain.wrapping(this::evaluator);
  }

  /** Turns to the next batch. */
  void begin(Batch batch, Source ofBatch) {
    source = ofBatch;
    columns = batch.columns();
  }

  private Evaluator evaluator(Expr node, ExpressionCompiler compiler, Supplier<Evaluator> own) {
    if (node instanceof Expr.Input(int column, var _)) {
      return (input, selection, count) -> {
        if (input.column(column) == null) {
          Objects.requireNonNull(source).load(column);
        }
        return PackedViews.narrowed(input.column(column), selection, count);
      };
    }
    Formula formula = isInFormula ? null : Formula.of(node, compiler);
    if (formula == null) {
      return own.get();
    }
    isInFormula = true;
    Evaluator computed = own.get();
    isInFormula = false;
    return new DerivedEvaluator(
        formula, Exprs.inputSet(List.of(node)).nextSetBit(0), computed, this);
  }

  /** Null for other rows than the source's, such as the elements of an array that is cast. */
  @SuppressWarnings("ReferenceEquality") // The very columns of the source.
  @Nullable DerivedValues stored(Batch input, int column) {
    return source != null && input.columns() == columns ? source.derived(column) : null;
  }
}
