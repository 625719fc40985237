package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.RunningAccumulator;

/**
 * {@code sum} and {@code avg} of numeric over frames that rows leave again. The result has the
 * largest scale in its frame, so the values of each scale are counted.
 */
final class MovingNumericSum extends ColumnAccumulator implements RunningAccumulator {
  private static final int[] NO_SCALES = {};

  private final NumericSumAccumulator sums;

  /** For each group how many of its values have each scale. */
  private int[][] scaleCounts = new int[0][];

  private MovingNumericSum(boolean isAverage) {
    this.sums = new NumericSumAccumulator(isAverage);
  }

  /** The aggregate, which counts scales only for frames that move. */
  static AggregateFunction function(boolean isAverage) {
    return new AggregateFunction() {
      @Override
      public Accumulator accumulator(
          EvaluationContext context, List<SqlType> argumentTypes, SqlType resultType) {
        return new NumericSumAccumulator(isAverage);
      }

      @Override
      public AggregateFunction moving() {
        return (_, _, _) -> new MovingNumericSum(isAverage);
      }
    };
  }

  @Override
  void grow(int count) {
    int from = scaleCounts.length;
    sums.grow(count);
    scaleCounts = Arrays.copyOf(scaleCounts, count);
    Arrays.fill(scaleCounts, from, count, NO_SCALES);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    sums.addRows(arguments, selection, count, groups);
    for (int i = 0; i < count; i++) {
      countScale((NumericVector) arguments[0], selection == null ? i : selection[i], groups[i]);
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    sums.addRowsToGroup(arguments, selection, count, group);
    for (int i = 0; i < count; i++) {
      countScale((NumericVector) arguments[0], selection == null ? i : selection[i], group);
    }
  }

  private void countScale(NumericVector input, int row, int group) {
    int scale = scale(input, row);
    if (scale >= scaleCounts[group].length) {
      scaleCounts[group] = Arrays.copyOf(scaleCounts[group], scale + 1);
    }
    scaleCounts[group][scale]++;
  }

  private static int scale(NumericVector input, int row) {
    if (!input.isBig(row)) {
      return input.scales()[row];
    }
    Numeric value = input.getNumeric(row);
    return value.isFinite() ? Math.max(0, value.value().scale()) : 0;
  }

  @Override
  public void addValue(Vector values, int row, int group) {
    sums.addValue(values, row, group);
    countScale((NumericVector) values, row, group);
  }

  @Override
  public boolean removeValue(Vector values, int row, int group) {
    var input = (NumericVector) values;
    if (input.isBig(row) && !input.getNumeric(row).isFinite()) {
      return false;
    }
    int[] counts = scaleCounts[group];
    int before = largestScale(counts);
    sums.subtract(input, row, group);
    counts[scale(input, row)]--;
    int after = largestScale(counts);
    if (after < before) {
      sums.narrow(group, after);
    }
    return true;
  }

  private static int largestScale(int[] counts) {
    int scale = Math.max(0, counts.length - 1);
    while (scale > 0 && counts[scale] == 0) {
      scale--;
    }
    return scale;
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    sums.results(firstGroup, count, target);
  }

  @Override
  public void result(int group, Vector target, int row) {
    sums.result(group, target, row);
  }

  @Override
  public long retainedBytes() {
    return sums.retainedBytes() + 32L * scaleCounts.length;
  }
}
