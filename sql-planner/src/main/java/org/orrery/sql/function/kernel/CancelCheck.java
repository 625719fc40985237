package org.orrery.sql.function.kernel;

import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;

/**
 * Lets a cancel end work on one value that takes the product of two lengths, and work on a batch of
 * long values. Thread: the kernel's.
 */
public final class CancelCheck {

  private static final int STEPS_PER_CHECK = 1 << 18;

  /** A row with a value of this length takes far longer than a look for a cancel. */
  private static final int LONG_VALUE_BYTES = 2 << 10;

  private final EvaluationContext context;
  private long steps;

  public CancelCheck(EvaluationContext context) {
    this.context = context;
  }

  /** Looks for a cancel if a row's value is long: a batch of such rows can take minutes. */
  static void ifLong(EvaluationContext context, Vector values, int row) {
    if (values instanceof BytesVector strings && strings.lengths()[row] >= LONG_VALUE_BYTES) {
      context.checkCancelled();
    }
  }

  /** Counts steps of a few nanoseconds each, and now and then looks for a cancel. */
  public void after(long stepCount) {
    steps += stepCount;
    if (steps >= STEPS_PER_CHECK) {
      steps = 0;
      context.checkCancelled();
    }
  }
}
