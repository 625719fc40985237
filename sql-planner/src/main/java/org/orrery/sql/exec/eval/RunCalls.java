package org.orrery.sql.exec.eval;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.KeyRuns;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Steps;

/**
 * Computes a function once for each run of rows with the same arguments. Stored rows come series by
 * series and in the order of time, so tags and buckets have long runs. The times of a function that
 * has {@link Steps} are first rounded to these. Used by one thread.
 */
final class RunCalls {
  static final int ROWS_MIN = 32;

  /** A function of a time takes as long as repeating a result so many times. */
  private static final int ROWS_A_STEP_MIN = 3;

  private final ScalarKernel kernel;
  private final Steps.@Nullable Stepped stepped;
  private final boolean isStrict;
  private final EvaluationContext context;

  /** The arguments that differ between the rows of a batch. */
  private final BitSet varying;

  private final Vector[] key;
  private final KeyRuns runs = new KeyRuns();
  private final Scratch rounded = new Scratch(PhysicalKind.LONG);

  RunCalls(ScalarKernel kernel, boolean isStrict, BitSet varying, EvaluationContext context) {
    this.kernel = kernel;
    this.stepped = kernel instanceof Steps.Stepped withSteps ? withSteps : null;
    this.isStrict = isStrict;
    this.context = context;
    this.varying = varying;
    this.key = new Vector[varying.cardinality()];
  }

  /**
   * Does what the kernel would, and may write to the rows between the selected ones. False when the
   * caller should run the kernel, with what {@code arguments} then holds.
   */
  boolean evaluate(
      Vector[] arguments, int @Nullable [] selection, int count, int runsMax, Vector result) {
    int extent = Selections.extent(selection, count);
    if (extent > Batch.ROWS_MAX) {
      return false;
    }
    boolean isRounded = false;
    Steps steps = stepped == null ? null : steps(stepped, arguments, selection, count);
    if (stepped != null && steps != null) {
      LongVector starts = steps.isResult() ? (LongVector) result : rounded.longs(extent);
      long[] times = ((LongVector) arguments[stepped.argument()]).values();
      isRounded = steps.floor(times, selection, count, starts.values());
      if (isRounded && steps.isResult()) {
        return true;
      } else if (isRounded) {
        arguments[stepped.argument()] = starts;
      }
    }
    if (!findRuns(arguments, selection, count, isRounded) || runs.count() > runsMax) {
      return false;
    }
    int[] firstRows = runs.firstRows(selection);
    kernel.evaluate(context, arguments, firstRows, runs.count(), result);
    VectorCopy.spread(result, firstRows, runs.count(), extent);
    return true;
  }

  /** Null unless the rows differ in their times alone. */
  private @Nullable Steps steps(
      Steps.Stepped stepped, Vector[] arguments, int @Nullable [] selection, int count) {
    int time = stepped.argument();
    if (!varying.get(time) || (!isStrict && arguments[time].mayHaveNulls())) {
      return null;
    }
    for (int i = varying.nextSetBit(0); i >= 0; i = varying.nextSetBit(i + 1)) {
      if (i != time && !Runs.isOne(arguments[i], selection, count)) {
        return null;
      }
    }
    return stepped.finder().of(context, arguments, selection == null ? 0 : selection[0]);
  }

  private boolean findRuns(
      Vector[] arguments, int @Nullable [] selection, int count, boolean mayBeShort) {
    for (int i = 0, argument = -1; i < key.length; i++) {
      argument = varying.nextSetBit(argument + 1);
      key[i] = arguments[argument];
    }
    if (!mayBeShort) {
      return runs.findLong(key, selection, count);
    }
    runs.find(key, selection, count, ROWS_A_STEP_MIN);
    return runs.count() * ROWS_A_STEP_MIN <= count;
  }
}
