package org.orrery.sql.function.kernel;

import org.orrery.sql.function.EvaluationContext;

/**
 * Lets a cancel end work on one value that takes the product of two lengths. Thread: the kernel's.
 */
public final class CancelCheck {

  private static final int STEPS_PER_CHECK = 1 << 18;

  private final EvaluationContext context;
  private long steps;

  public CancelCheck(EvaluationContext context) {
    this.context = context;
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
