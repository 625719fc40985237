package org.orrery.data;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * Decimal numbers. A value is {@code mantissa × 10^-scale}; one whose mantissa needs more than 64
 * bits, NaN and the infinities are objects in {@link #big()}.
 */
public final class NumericVector extends Vector {

  /** A big value without its digits. */
  private static final int BIG_BYTES = 128;

  private final long[] mantissas;
  private final int[] scales;
  private @Nullable Numeric @Nullable [] big;

  /** Of the big values that were set since the heap was last asked for room. */
  private int unaskedBytes;

  /** A vector of {@code capacity} zeros. */
  public NumericVector(int capacity) {
    super(capacity);
    this.mantissas = new long[capacity];
    this.scales = new int[capacity];
  }

  /** The mantissa of each row that is not big. */
  public long[] mantissas() {
    return mantissas;
  }

  /** The display scale of each row that is not big, from 0. */
  public int[] scales() {
    return scales;
  }

  /**
   * The values that are objects, null where {@link #mantissas()} hold; null when there are none.
   */
  public @Nullable Numeric @Nullable [] big() {
    return big;
  }

  /** Whether the row's value is in {@link #big()}. */
  public boolean isBig(int row) {
    return big != null && big[row] != null;
  }

  /** Sets {@code mantissa × 10^-scale}; the row must not be NULL already. */
  public void setSmall(int row, long mantissa, int scale) {
    mantissas[row] = mantissa;
    scales[row] = scale;
    if (big != null) {
      big[row] = null;
    }
  }

  /** Sets a number by the parts of a {@link WideDecimal}; the row must not be NULL already. */
  public void setWide(int row, boolean isNegative, long high, long low, int scale) {
    if (high == 0 && (low >= 0 || (isNegative && low == Long.MIN_VALUE))) {
      setSmall(row, isNegative ? -low : low, scale);
    } else {
      setNumeric(row, Numeric.of(new WideDecimal(isNegative, high, low, scale)));
    }
  }

  /** Sets a number, which may also fit one long; the row must not be NULL already. */
  public void setWide(int row, WideDecimal value) {
    setWide(row, value.isNegative(), value.high(), value.low(), value.scale());
  }

  /** The row's value if it has the digits as one long or two; else null. */
  public @Nullable WideDecimal widened(int row) {
    return isBig(row) ? wide(row) : WideDecimal.of(mantissas[row], scales[row]);
  }

  /** The row's value if it is big and has the digits as two longs; else null. */
  public @Nullable WideDecimal wide(int row) {
    Numeric value = big == null ? null : big[row];
    return value == null ? null : value.wide();
  }

  /** The value of a row that is not NULL. */
  public Numeric getNumeric(int row) {
    if (big != null) {
      Numeric value = big[row];
      if (value != null) {
        return value;
      }
    }
    return Numeric.of(mantissas[row], scales[row]);
  }

  /** Sets a value; the row must not be NULL already. */
  public void setNumeric(int row, Numeric value) {
    if (value.mantissa != 0) {
      setSmall(row, value.mantissa, value.value().scale());
      return;
    }
    BigInteger mantissa =
        value.isFinite() && value.wide() == null ? value.value().unscaledValue() : null;
    if (mantissa != null && mantissa.bitLength() < Long.SIZE) {
      setSmall(row, mantissa.longValue(), value.value().scale());
      return;
    }
    if (big == null) {
      big = new @Nullable Numeric[capacity()];
    }
    big[row] = value;
    mantissas[row] = 0;
    unaskedBytes += BIG_BYTES + (mantissa == null ? 0 : mantissa.bitLength() / Byte.SIZE);
    if (unaskedBytes >= HeapGuard.REQUEST_BYTES_MIN) {
      unaskedBytes = 0;
      HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
    }
  }

  @Override
  public PhysicalKind kind() {
    return PhysicalKind.NUMERIC;
  }

  @Override
  public void clear() {
    super.clear();
    big = null;
    unaskedBytes = 0;
  }

  @Override
  void moveValues(int from, int to, int count) {
    System.arraycopy(mantissas, from, mantissas, to, count);
    System.arraycopy(scales, from, scales, to, count);
    if (big != null) {
      System.arraycopy(big, from, big, to, count);
    }
  }

  @Override
  public void copyFrom(Vector source, int sourceRow, int targetRow) {
    if (source.isNull(sourceRow)) {
      setNull(targetRow);
      return;
    }
    setNotNull(targetRow);
    var from = (NumericVector) source;
    if (from.isBig(sourceRow)) {
      setNumeric(targetRow, from.getNumeric(sourceRow));
    } else {
      setSmall(targetRow, from.mantissas[sourceRow], from.scales[sourceRow]);
    }
  }

  @Override
  public long touch(int row) {
    return mantissas[row] ^ scales[row];
  }

  @Override
  public @Nullable Object get(int row) {
    return isNull(row) ? null : getNumeric(row);
  }

  @Override
  public void set(int row, @Nullable Object value) {
    if (value == null) {
      setNull(row);
    } else {
      setNotNull(row);
      setNumeric(row, (Numeric) value);
    }
  }

  @Override
  public long retainedBytes() {
    return 12L * mantissas.length + (big == null ? 0 : 64L * big.length);
  }
}
