package org.orrery.sql.function.aggregate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.number.NumericText;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Numerics;

/**
 * Exact variance and standard deviation of integers and numerics, from sums and sums of squares.
 */
final class NumericVarianceAccumulator extends ColumnAccumulator implements PortableAccumulator {

  private final boolean isSample;
  private final boolean isDeviation;
  private final Int128Sums sums = new Int128Sums();
  private final Int128Sums squareSums = new Int128Sums();

  /** What the squares have beyond a long, in units of 2^64. Two squares can fill 128 bits. */
  private final Int128Sums squareTops = new Int128Sums();

  private @Nullable Numeric[] otherSums = new Numeric[0];
  private @Nullable Numeric[] otherSquares = new Numeric[0];
  private final CommonScale common = new CommonScale();
  private long[] counts = new long[0];

  /** The groups whose numerics have different scales; only frames of windows ask. */
  private final BitSet mixed = new BitSet(0);

  NumericVarianceAccumulator(boolean isSample, boolean isDeviation) {
    this.isSample = isSample;
    this.isDeviation = isDeviation;
  }

  @Override
  void grow(int count) {
    counts = Arrays.copyOf(counts, count);
    otherSums = Arrays.copyOf(otherSums, count);
    otherSquares = Arrays.copyOf(otherSquares, count);
    sums.grow(count);
    squareSums.grow(count);
    squareTops.grow(count);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    for (int i = 0; i < count; i++) {
      addRow(arguments[0], selection == null ? i : selection[i], groups[i]);
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    if (count > 2
        && arguments[0] instanceof NumericVector numbers
        && addAlike(numbers, selection, count, group)) {
      return;
    }
    for (int i = 0; i < count; i++) {
      addRow(arguments[0], selection == null ? i : selection[i], group);
    }
  }

  /** Adds up small numerics as integers first; false for others. */
  private boolean addAlike(
      NumericVector numbers, int @Nullable [] selection, int count, int group) {
    if (!common.read(numbers, selection, count) || 2 * common.scale() > NumericText.SCALE_MAX) {
      return false;
    }
    if (common.isMixed()) {
      mixed.set(group);
    }
    int scale = common.scale();
    long sum = 0;
    var squares = new Int128Sums();
    squares.grow(1);
    for (int i = 0; i < count; i++) {
      long mantissa = common.mantissas()[selection == null ? i : selection[i]];
      sum += mantissa;
      squares.addProduct(0, mantissa, mantissa);
    }
    counts[group] += count;
    addOther(
        group,
        Numeric.of(BigDecimal.valueOf(sum, scale)),
        Numeric.of(new BigDecimal(squares.get(0), 2 * scale)));
    return true;
  }

  private void addRow(Vector input, int row, int group) {
    counts[group]++;
    if (input instanceof LongVector longs) {
      long value = longs.values()[row];
      sums.add(group, value);
      squareSums.add(group, value * value);
      squareTops.add(group, squareTop(value));
      return;
    }
    Numeric value = ((NumericVector) input).getNumeric(row);
    addOther(group, value, Numerics.multiply(value, value));
  }

  /** The square of a value is its square as a signed long, and so many times 2^64. */
  private static long squareTop(long value) {
    return Math.multiplyHigh(value, value) - ((value * value) >> 63);
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    if (values instanceof LongVector longs) {
      long value = longs.getLong(row);
      sums.addProduct(group, value, -1);
      squareSums.addProduct(group, value * value, -1);
      squareTops.addProduct(group, squareTop(value), -1);
    } else {
      Numeric value = ((NumericVector) values).getNumeric(row);
      Numeric sum = otherSums[group];
      // The result's scale follows from the greatest scale, which must not leave with this value.
      if (sum == null || !sum.isFinite() || mixed.get(group)) {
        return false;
      }
      Numeric negated = Numeric.of(value.value().negate());
      addOther(group, negated, Numerics.multiply(negated, value));
    }
    if (--counts[group] == 0) {
      otherSums[group] = null;
      otherSquares[group] = null;
    }
    return true;
  }

  private void addOther(int group, Numeric value, Numeric square) {
    Numeric sum = otherSums[group];
    Numeric squares = otherSquares[group];
    if (sum != null
        && sum.isFinite()
        && value.isFinite()
        && sum.value().scale() != value.value().scale()) {
      mixed.set(group);
    }
    otherSums[group] = sum == null ? value : Numerics.add(sum, value);
    otherSquares[group] = squares == null ? square : Numerics.add(squares, square);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (NumericVarianceAccumulator) other;
    for (int i : sources) {
      int group = groups[i];
      counts[group] += from.counts[i];
      sums.add(group, from.sums, i);
      squareSums.add(group, from.squareSums, i);
      squareTops.add(group, from.squareTops, i);
      Numeric sum = from.otherSums[i];
      Numeric squares = from.otherSquares[i];
      if (sum != null && squares != null) {
        addOther(group, sum, squares);
      }
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    sums.transfer(states);
    squareSums.transfer(states);
    squareTops.transfer(states);
    states.objects(otherSums);
    states.objects(otherSquares);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int group = firstGroup + row;
      long divisor = isSample ? counts[group] - 1 : counts[group];
      if (divisor <= 0) {
        target.setNull(row);
      } else {
        ((NumericVector) target).setNumeric(row, result(group, divisor));
      }
    }
  }

  /** {@code (n × Σx² - (Σx)²) / (n × divisor)}, as PostgreSQL computes it. */
  private Numeric result(int group, long divisor) {
    Numeric sum = total(sums.get(group), otherSums[group]);
    BigInteger tops = squareTops.get(group).shiftLeft(Long.SIZE);
    Numeric squares = total(squareSums.get(group).add(tops), otherSquares[group]);
    if (!sum.isFinite() || !squares.isFinite()) {
      return Numeric.NAN;
    }
    BigDecimal n = BigDecimal.valueOf(counts[group]);
    BigDecimal difference = n.multiply(squares.value()).subtract(sum.value().multiply(sum.value()));
    if (difference.signum() <= 0) {
      return Numeric.ZERO;
    }
    Numeric variance =
        Numerics.divide(
            Numeric.of(difference), Numeric.of(n.multiply(BigDecimal.valueOf(divisor))));
    return isDeviation ? Numerics.squareRoot(variance, variance.value().scale()) : variance;
  }

  private static Numeric total(BigInteger sum, @Nullable Numeric other) {
    return other != null ? other : Numeric.of(new BigDecimal(sum));
  }

  @Override
  public long retainedBytes() {
    return sums.retainedBytes()
        + squareSums.retainedBytes()
        + squareTops.retainedBytes()
        + 24L * counts.length;
  }
}
