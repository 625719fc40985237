package org.orrery.sql.function.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.WideDecimal;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.SmallQuotients;

/**
 * Sums of longs that cannot overflow: the sum is {@code low + high × 2^64}, where {@code high}
 * counts the signed overflows of {@code low}.
 */
final class Int128Sums {

  private long[] low = new long[0];

  /** Few sums overflow, so this is shorter than {@link #low} until one does. */
  private long[] high = new long[0];

  void grow(int count) {
    low = Arrays.copyOf(low, count);
  }

  void add(int group, long value) {
    long before = low[group];
    long sum = before + value;
    low[group] = sum;
    if (((before ^ sum) & (value ^ sum)) < 0) {
      addOverflows(group, value < 0 ? -1 : 1);
    }
  }

  /** Adds {@code a × b}. */
  void addProduct(int group, long a, long b) {
    long product = a * b;
    // product as a signed long is the 128-bit product less (top - sign) × 2^64.
    addOverflows(group, Math.multiplyHigh(a, b) - (product >> 63));
    add(group, product);
  }

  void add(int group, Int128Sums other, int otherGroup) {
    add(group, other.low[otherGroup]);
    addOverflows(group, other.overflows(otherGroup));
  }

  /** Adds {@code count × 2^64}. */
  void addOverflows(int group, long count) {
    if (count != 0) {
      if (group >= high.length) {
        high = Arrays.copyOf(high, low.length);
      }
      high[group] += count;
    }
  }

  boolean fitsLong(int group) {
    return overflows(group) == 0;
  }

  /** The sum when {@link #fitsLong}; else its lower half, as a signed number. */
  long asLong(int group) {
    return low[group];
  }

  /** How many times 2^64 the sum has beside {@link #asLong}. */
  long overflows(int group) {
    return group < high.length ? high[group] : 0;
  }

  /** Sets a row to a sum of mantissas of this scale. */
  void writeSum(int group, int scale, NumericVector target, int row) {
    if (fitsLong(group)) {
      target.setSmall(row, low[group], scale);
    } else {
      target.setWide(
          row, WideDecimal.ofSigned(high[group] + (low[group] >> 63), low[group], scale));
    }
  }

  /** Sets a row to such a sum divided by a count. */
  void writeAverage(int group, int scale, long count, NumericVector target, int row) {
    if (!fitsLong(group) || !SmallQuotients.divide(low[group], scale, count, 0, target, row)) {
      Numeric sum = Numeric.of(new BigDecimal(get(group), scale));
      target.setNumeric(row, Numerics.divide(sum, Numeric.of(count)));
    }
  }

  BigInteger get(int group) {
    BigInteger result = BigInteger.valueOf(low[group]);
    return fitsLong(group) ? result : result.add(BigInteger.valueOf(high[group]).shiftLeft(64));
  }

  void set(int group, BigInteger value) {
    low[group] = value.longValue();
    long upper = value.subtract(BigInteger.valueOf(low[group])).shiftRight(64).longValueExact();
    addOverflows(group, upper - overflows(group));
  }

  void transfer(StateTransfer states) {
    states.longs(low);
    if (states.number(high.length) != 0) {
      high = Arrays.copyOf(high, low.length);
      states.longs(high);
    }
  }

  long retainedBytes() {
    return 8L * low.length + 8L * high.length;
  }
}
