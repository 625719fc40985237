package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.RunningAccumulator;
import org.orrery.sql.function.kernel.Errors;

/**
 * Variance and standard deviation of doubles: count, sum and sum of squared differences from the
 * mean, kept as PostgreSQL keeps them so that the results agree to the last digit. These digits
 * depend on the order of rows.
 *
 * @see <a href="https://doi.org/10.2307/1267176">Youngs and Cramer, Some Results Relevant to Choice
 *     of Sum and Sum-of-Product Algorithms</a>
 */
final class VarianceAccumulator extends ColumnAccumulator implements RunningAccumulator {

  /** One of the aggregates. */
  record Result(boolean isSample, boolean isDeviation) implements CentralSums.Statistic {

    @Override
    public boolean reads(CentralSums.Sum sum) {
      return sum == CentralSums.Sum.XX;
    }

    @Override
    public void write(CentralSums moments, Vector target, int row) {
      long divisor = isSample ? moments.count() - 1 : moments.count();
      if (divisor <= 0) {
        target.setNull(row);
        return;
      }
      double variance = moments.xx() / divisor;
      ((DoubleVector) target).setDouble(row, isDeviation ? Math.sqrt(variance) : variance);
    }
  }

  private final Result result;
  private long[] counts = new long[0];
  private double[] sums = new double[0];
  private double[] squares = new double[0];

  VarianceAccumulator(Result result) {
    this.result = result;
  }

  @Override
  void grow(int count) {
    counts = Arrays.copyOf(counts, count);
    sums = Arrays.copyOf(sums, count);
    squares = Arrays.copyOf(squares, count);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    double[] values = ((DoubleVector) arguments[0]).values();
    for (int i = 0; i < count; i++) {
      addValue(values[selection == null ? i : selection[i]], groups[i]);
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    double[] values = ((DoubleVector) arguments[0]).values();
    if (counts[group] > 0 || count == 0 || !addFinite(values, selection, count, group)) {
      for (int i = 0; i < count; i++) {
        addValue(values[selection == null ? i : selection[i]], group);
      }
    }
  }

  /** Fills an empty group, as each frame of a window does; false if a sum is not finite. */
  private boolean addFinite(double[] values, int @Nullable [] selection, int count, int group) {
    double n = 1;
    double sum = 0.0 + values[selection == null ? 0 : selection[0]];
    double square = 0;
    for (int i = 1; i < count; i++) {
      double value = values[selection == null ? i : selection[i]];
      sum += value;
      square += growth(value, ++n, sum);
    }
    if (!Double.isFinite(sum) || !Double.isFinite(square)) {
      return false;
    }
    counts[group] = count;
    sums[group] = sum;
    squares[group] = square;
    return true;
  }

  /** What the squares grow by with the {@code n}th value, which is part of the sum. */
  private static double growth(double value, double n, double sum) {
    double difference = value * n - sum;
    return difference * difference / (n * (n - 1));
  }

  @Override
  public void addValue(Vector values, int row, int group) {
    addValue(((DoubleVector) values).getDouble(row), group);
  }

  private void addValue(double value, int group) {
    double n = ++counts[group];
    double before = sums[group];
    sums[group] += value;
    if (n > 1) {
      squares[group] += growth(value, n, sums[group]);
      if (Double.isInfinite(sums[group]) || Double.isInfinite(squares[group])) {
        if (!Double.isInfinite(before) && !Double.isInfinite(value)) {
          throw Errors.floatOverflow();
        }
        squares[group] = Double.NaN;
      }
    } else if (!Double.isFinite(value)) {
      squares[group] = Double.NaN;
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      result(firstGroup + row, target, row);
    }
  }

  @Override
  public void result(int group, Vector target, int row) {
    result.write(new CentralSums(counts[group], sums[group], 0, squares[group], 0, 0), target, row);
  }

  @Override
  public long retainedBytes() {
    return 24L * counts.length;
  }
}
