package org.orrery.sql.function.kernel;

import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.storage.kernel.Divisor;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Steps of one width, such as the hours of a time zone, within each of which a function of a time
 * has one result.
 *
 * @param origin where some step begins
 * @param low steps that begin before this do not count
 * @param high nor do times behind this
 * @param isResult whether that result is the start of the step
 */
public record Steps(long width, long origin, long low, long high, boolean isResult) {
  /** Shorter runs of one step are quicker row by row. */
  private static final int RUN_ROWS_MIN = 48;

  /** With widths and times below this, nothing overflows. */
  private static final long MAGNITUDE_MAX = 1L << 61;

  /**
   * A kernel that tells its steps. Over many rows it is then called for few of them, or for none.
   */
  public interface Stepped extends ScalarKernel {
    /** Which argument is the time. */
    int argument();

    Finder finder();
  }

  /** Any kernel with its steps. */
  public record Kernel(ScalarKernel ofRows, int argument, Finder finder) implements Stepped {
    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      ofRows.evaluate(context, arguments, selection, count, result);
    }
  }

  /** Finds the steps for a row's other arguments. */
  @FunctionalInterface
  public interface Finder {
    /** Null when there are none. May fail only as the kernel would for that row. */
    @Nullable Steps of(EvaluationContext context, Vector[] arguments, int row);
  }

  /** Steps of a zone's local time, as far as they are like that around an instant. */
  public static Steps local(
      long width, long localOrigin, ZoneOffsets zone, long micros, boolean isResult) {
    ZoneOffsets.Steady steady = zone.steadyAround(micros);
    return new Steps(
        width,
        localOrigin % width - steady.offsetMicros(),
        steady.firstMicros(),
        steady.lastMicros(),
        isResult);
  }

  /**
   * Writes the start of each selected row's step, and anything to the rows between them.
   *
   * @return false if a row lies in no step that counts; the starts are useless then
   */
  public boolean floor(long[] times, int @Nullable [] selection, int count, long[] target) {
    if (width > MAGNITUDE_MAX) {
      return false;
    }
    long least = Math.max(low, -MAGNITUDE_MAX) + width;
    long most = Math.min(high, MAGNITUDE_MAX);
    var divisor = new Divisor(width);
    long phase = origin - divisor.floorDiv(origin) * width;
    int limit = selection == null ? count : selection[count - 1] + 1;
    int done = 0;
    for (int runs = 0; done < count && runs <= 2 + done / RUN_ROWS_MIN; runs++) {
      int row = selection == null ? done : selection[done];
      if (times[row] < least || times[row] > most) {
        return false;
      }
      long start = divisor.floorDiv(times[row] - phase) * width + phase;
      int end =
          RangeKernels.endOfInside(times, row + 1, limit, start, Math.min(most, start + width - 1));
      Runs.fill(target, row, end, start);
      done = RangeKernels.indexFrom(selection, done, count, end);
    }
    if (done == count) {
      return true;
    }
    long base = divisor.floorDiv(least - phase) * width + phase;
    return floorEach(divisor, base, most - base, times, selection, done, count, target);
  }

  /** Counts the steps from one that begins at {@code base}; false for a time outside the span. */
  private boolean floorEach(
      Divisor divisor,
      long base,
      long span,
      long[] times,
      int @Nullable [] selection,
      int from,
      int count,
      long[] target) {
    long signs = 0;
    for (int i = from; i < count; i++) {
      int row = selection == null ? i : selection[i];
      long offset = times[row] - base;
      signs |= offset | (span - offset);
      target[row] = times[row] - divisor.restOfMagnitude(offset);
    }
    return signs >= 0;
  }
}
