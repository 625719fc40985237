package org.orrery.storage.kernel;

import org.orrery.base.error.Invariant;

/**
 * Divides many longs by one positive number through its reciprocal. A processor's own division of
 * longs takes up to ten times as long.
 */
public final class Divisor {
  private final long divisor;

  /** 2^64 divided by the divisor, unsigned; so much too small that a quotient lacks 1 at most. */
  private final long reciprocal;

  public Divisor(long divisor) {
    Invariant.check(divisor > 0, "a divisor is positive");
    this.divisor = divisor;
    this.reciprocal = Long.divideUnsigned(-1, divisor);
  }

  /** As {@link Math#floorDiv}. */
  public long floorDiv(long value) {
    long sign = value >> (Long.SIZE - 1);
    return ofMagnitude(value ^ sign) ^ sign;
  }

  /** As {@code /}, which rounds towards zero. */
  public long quotient(long value) {
    long sign = value >> (Long.SIZE - 1);
    return (ofMagnitude((value ^ sign) - sign) ^ sign) - sign;
  }

  /** As {@code %} of a number that is not negative. */
  public long restOfMagnitude(long magnitude) {
    long excess = magnitude - Math.unsignedMultiplyHigh(magnitude, reciprocal) * divisor - divisor;
    return excess + (divisor & (excess >> (Long.SIZE - 1)));
  }

  /** The quotient of an unsigned number of up to 2^63. */
  private long ofMagnitude(long magnitude) {
    long estimate = Math.unsignedMultiplyHigh(magnitude, reciprocal);
    long rest = magnitude - estimate * divisor;
    return estimate + ((divisor - 1 - rest) >>> (Long.SIZE - 1));
  }
}
