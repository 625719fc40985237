package org.orrery.storage.kernel;

/**
 * Finds where runs of values inside or outside a range end. Stored times come in long runs, where
 * these loops take less than a cycle a value. Ranges include both ends, and are not empty.
 */
public final class RangeKernels {

  /** Shorter runs are over before vector code has begun. */
  private static final int GUESSED_MIN = 64;

  private RangeKernels() {}

  /** The first index of {@code [from, to)} whose value is outside the range; else {@code to}. */
  public static int endOfInside(long[] values, int from, int to, long low, long high) {
    long span = high - low;
    int guess = from + guessedRun(values, from, to, low, high);
    int i = guess - from >= GUESSED_MIN && areInside(values, from, guess, low, span) ? guess : from;
    while (i < to && Long.compareUnsigned(values[i] - low, span) <= 0) {
      i++;
    }
    return i;
  }

  /** How many values are inside if all are as far apart as the first two; at most all. */
  private static int guessedRun(long[] values, int from, int to, long low, long high) {
    if (to - from < GUESSED_MIN) {
      return 0;
    }
    long step = values[from + 1] - values[from];
    long room = (step < 0 ? low : high) - values[from];
    return step == 0 ? to - from : Math.clamp(room / step, 0, to - from);
  }

  /** True is certain. A loop without an early exit compiles to vector code. */
  private static boolean areInside(long[] values, int from, int to, long low, long span) {
    if (Long.compareUnsigned(values[to - 1] - low, span) > 0) {
      return false;
    }
    long signs = span;
    for (int i = from; i < to; i++) {
      long offset = values[i] - low;
      signs |= offset | (span - offset);
    }
    return signs >= 0;
  }

  /** The first index of {@code [from, to)} whose value is inside the range; else {@code to}. */
  public static int endOfOutside(long[] values, int from, int to, long low, long high) {
    long span = high - low;
    int i = from;
    while (i < to && Long.compareUnsigned(values[i] - low, span) > 0) {
      i++;
    }
    return i;
  }
}
