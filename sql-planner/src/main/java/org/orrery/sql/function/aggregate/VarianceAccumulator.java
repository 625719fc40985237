package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Errors;

/**
 * Variance and standard deviation of doubles: count, sum and sum of squared differences from the
 * mean, kept as PostgreSQL keeps them so that the results agree to the last digit.
 *
 * @see <a href="https://doi.org/10.2307/1267176">Youngs and Cramer, Some Results Relevant to Choice
 *     of Sum and Sum-of-Product Algorithms</a>
 */
final class VarianceAccumulator extends ColumnAccumulator implements PortableAccumulator {

  private final boolean isSample;
  private final boolean isDeviation;
  private long[] counts = new long[0];
  private double[] sums = new double[0];
  private double[] squares = new double[0];

  VarianceAccumulator(boolean isSample, boolean isDeviation) {
    this.isSample = isSample;
    this.isDeviation = isDeviation;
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
    for (int i = 0; i < count; i++) {
      addValue(values[selection == null ? i : selection[i]], group);
    }
  }

  private void addValue(double value, int group) {
    double n = ++counts[group];
    double before = sums[group];
    sums[group] += value;
    if (n > 1) {
      double difference = value * n - sums[group];
      squares[group] += difference * difference / (n * (n - 1));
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
  public void merge(Accumulator other, int[] groups) {
    var from = (VarianceAccumulator) other;
    for (int i = 0; i < groups.length && i < from.counts.length; i++) {
      long more = from.counts[i];
      if (more == 0) {
        continue;
      }
      int group = groups[i];
      long before = counts[group];
      if (before == 0) {
        squares[group] = from.squares[i];
      } else {
        double difference = sums[group] / before - from.sums[i] / more;
        double spread = (double) before * more * difference * difference / ((double) before + more);
        squares[group] = squares[group] + from.squares[i] + spread;
        if (Double.isInfinite(squares[group])) {
          throw Errors.floatOverflow();
        }
      }
      sums[group] += from.sums[i];
      counts[group] += more;
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    states.doubles(sums, 1);
    states.doubles(squares, 1);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int group = firstGroup + row;
      long divisor = isSample ? counts[group] - 1 : counts[group];
      if (divisor <= 0) {
        target.setNull(row);
        continue;
      }
      double variance = squares[group] / divisor;
      ((DoubleVector) target).setDouble(row, isDeviation ? Math.sqrt(variance) : variance);
    }
  }

  @Override
  public long retainedBytes() {
    return 24L * counts.length;
  }
}
