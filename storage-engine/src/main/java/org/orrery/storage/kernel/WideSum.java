package org.orrery.storage.kernel;

import java.math.BigInteger;

/** An exact sum of longs in 128 bits: enough for 2^64 of them. Not thread-safe. */
public final class WideSum {

  private long high;
  private long low;

  /** Adds one value. */
  public void add(long value) {
    long next = low + value;
    high += (value >> 63) + (Long.compareUnsigned(next, low) < 0 ? 1 : 0);
    low = next;
  }

  /** The upper 64 bits. */
  public long high() {
    return high;
  }

  /** The lower 64 bits. */
  public long low() {
    return low;
  }

  /** The sum. */
  BigInteger toBigInteger() {
    return BigInteger.valueOf(high)
        .shiftLeft(Long.SIZE)
        .or(BigInteger.valueOf(low >>> 1).shiftLeft(1))
        .or(BigInteger.valueOf(low & 1));
  }
}
