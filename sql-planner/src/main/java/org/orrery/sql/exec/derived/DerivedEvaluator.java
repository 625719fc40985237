package org.orrery.sql.exec.derived;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.storage.api.DerivedValues;

/** Takes the results of a formula from storage, or computes them and offers them to storage. */
final class DerivedEvaluator implements Evaluator {
  /** Longer results, on average, cost about as much to keep and unpack as to compute. */
  private static final int RESULT_BYTES_MAX = 64;

  private final Formula formula;
  private final int column;
  private final Evaluator computed;
  private final Derivation derivation;
  private final Vector kept;

  DerivedEvaluator(Formula formula, int column, Evaluator computed, Derivation derivation) {
    this.formula = formula;
    this.column = column;
    this.computed = computed;
    this.derivation = derivation;
    this.kept = Vector.allocate(formula.resultKind(), Batch.ROWS_MAX);
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    DerivedValues stored = count == 0 ? null : derivation.stored(input, column);
    if (stored != null && stored.read(formula, selection, count, kept)) {
      return kept;
    }
    Vector results = computed.evaluate(input, selection, count);
    if (stored != null && isWorthKeeping(input.column(column), results, selection, count)) {
      stored.keep(formula, selection, count, results);
    }
    return results;
  }

  private static boolean isWorthKeeping(
      @Nullable Vector source, Vector results, int @Nullable [] selection, int count) {
    if (!(source instanceof BytesVector strings) || !Derivation.areCostly(strings)) {
      return false;
    }
    return !(results instanceof BytesVector made)
        || bytes(made, selection, count)
            <= Math.min((long) RESULT_BYTES_MAX * count, bytes(strings, selection, count) / 2);
  }

  private static long bytes(BytesVector strings, int @Nullable [] selection, int count) {
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      bytes += strings.isNull(row) ? 0 : strings.lengths()[row];
    }
    return bytes;
  }
}
