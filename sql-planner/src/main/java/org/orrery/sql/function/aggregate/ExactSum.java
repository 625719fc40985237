package org.orrery.sql.function.aggregate;

import java.nio.ByteBuffer;

/**
 * One sum of doubles, with all digits. So it does not depend on the order of its terms, or on how
 * they are split and merged. One thread.
 */
public final class ExactSum {
  private final FixedPointSum finite = new FixedPointSum();

  /** The sum of the terms that are infinite or NaN; 0 without any. */
  private double others;

  /** A sum of one term. */
  public static ExactSum of(double value) {
    var sum = new ExactSum();
    sum.add(value);
    return sum;
  }

  public void add(double value) {
    if (Double.isFinite(value)) {
      finite.add(value);
    } else {
      others += value;
    }
  }

  public void add(ExactSum other) {
    finite.add(other.finite);
    others += other.others;
  }

  /** The sum, rounded once. */
  public double value() {
    // NaNs differ in their bits, and a sum of two has the first one's.
    return others == 0 ? finite.rounded() : Double.isNaN(others) ? Double.NaN : others;
  }

  /** What {@link #read} takes on another node. */
  public byte[] state() {
    byte[] digits = finite.state();
    return ByteBuffer.allocate(Double.BYTES + digits.length).putDouble(others).put(digits).array();
  }

  /** Reads a {@link #state}, and no further. */
  public static ExactSum read(ByteBuffer state) {
    var sum = new ExactSum();
    sum.others = state.getDouble();
    sum.finite.addState(state);
    return sum;
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    return 24 + finite.retainedBytes();
  }
}
