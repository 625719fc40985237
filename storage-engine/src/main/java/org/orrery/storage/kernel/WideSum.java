package org.orrery.storage.kernel;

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
}
