package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.aggregate.CentralSums.Sum;
import org.orrery.sql.function.kernel.Errors;

/**
 * Variances of x, and regressions of pairs (y, x), from exact sums. The results do not depend on
 * the order of rows, or on how they are split and merged. Pairs with a NULL do not count.
 */
final class ExactMomentsAccumulator extends ColumnAccumulator implements PortableAccumulator {

  private final CentralSums.Statistic statistic;
  private final boolean hasXx;
  private final boolean hasYy;
  private final boolean hasXy;
  private final BinnedSums xs = new BinnedSums();
  private final BinnedSums ys = new BinnedSums();
  private final ProductSums xx = new ProductSums();
  private final ProductSums yy = new ProductSums();
  private final ProductSums xy = new ProductSums();
  private long[] counts = new long[0];

  /** The rows that count, moved together. */
  private double[] takenX = new double[0];

  private double[] takenY = new double[0];
  private int[] takenGroups = new int[0];

  ExactMomentsAccumulator(CentralSums.Statistic statistic) {
    this.statistic = statistic;
    this.hasXx = statistic.reads(Sum.XX);
    this.hasYy = statistic.reads(Sum.YY);
    this.hasXy = statistic.reads(Sum.XY);
  }

  @Override
  void grow(int count) {
    counts = Arrays.copyOf(counts, count);
    List.of(xs, ys).forEach(sums -> sums.grow(count));
    List.of(xx, yy, xy).forEach(sums -> sums.grow(count));
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    addRows(arguments, selection, count, groups, 0);
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    addRows(arguments, selection, count, null, group);
  }

  private void addRows(
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      int @Nullable [] groups,
      int only) {
    var ofX = (DoubleVector) arguments[arguments.length - 1];
    double[] x = ofX.valuesToRead();
    double[] y = ((DoubleVector) arguments[0]).valuesToRead();
    boolean isPair = arguments.length > 1;
    if (selection == null && !ofX.mayHaveNulls()) {
      add(groups, only, x, isPair ? y : null, count);
      return;
    }
    if (takenX.length < count) {
      takenX = new double[count];
      takenY = new double[count];
      takenGroups = new int[count];
    }
    int taken = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (!isPair || !ofX.isNull(row)) {
        takenX[taken] = x[row];
        takenY[taken] = y[row];
        takenGroups[taken++] = groups == null ? only : groups[i];
      }
    }
    add(groups == null ? null : takenGroups, only, takenX, isPair ? takenY : null, taken);
  }

  private void add(
      int @Nullable [] groups, int only, double[] x, double @Nullable [] y, int count) {
    if (groups == null) {
      counts[only] += count;
    } else {
      for (int i = 0; i < count; i++) {
        counts[groups[i]]++;
      }
    }
    addAll(xs, groups, only, x, count);
    if (hasXx) {
      xx.addAll(groups, only, x, x, count);
    }
    if (y != null) {
      addAll(ys, groups, only, y, count);
      if (hasYy) {
        yy.addAll(groups, only, y, y, count);
      }
      if (hasXy) {
        xy.addAll(groups, only, x, y, count);
      }
    }
  }

  private static void addAll(
      BinnedSums sums, int @Nullable [] groups, int only, double[] values, int count) {
    if (!sums.addAll(groups, only, values, count)) {
      for (int i = 0; i < count; i++) {
        sums.beside().add(groups == null ? only : groups[i], values[i]);
      }
    }
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (ExactMomentsAccumulator) other;
    for (int i : sources) {
      counts[groups[i]] += from.counts[i];
      xs.beside().merge(from.xs.settled(), i, groups[i]);
      ys.beside().merge(from.ys.settled(), i, groups[i]);
      xx.merge(from.xx, i, groups[i]);
      yy.merge(from.yy, i, groups[i]);
      xy.merge(from.xy, i, groups[i]);
    }
  }

  @Override
  public void transfer(StateTransfer states) {
    states.longs(counts);
    List.of(xs, ys).forEach(sums -> sums.settled().transfer(states));
    List.of(xx, yy, xy).forEach(sums -> sums.transfer(states));
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    BinarySums x = xs.settled();
    BinarySums y = ys.settled();
    for (int row = 0; row < count; row++) {
      int group = firstGroup + row;
      long rows = counts[group];
      // Tiny values have inexact squares, whose errors must not make a variance negative.
      var moments =
          new CentralSums(
              rows,
              statistic.reads(Sum.X) ? sum(x, group) : 0,
              statistic.reads(Sum.Y) ? sum(y, group) : 0,
              hasXx ? Math.max(0, xx.central(group, rows, x, x)) : 0,
              hasYy ? Math.max(0, yy.central(group, rows, y, y)) : 0,
              hasXy ? xy.central(group, rows, x, y) : 0);
      statistic.write(moments, target, row);
    }
  }

  private static double sum(BinarySums sums, int group) {
    if (!sums.isFinite(group)) {
      // NaNs differ in their bits, and a sum of two has the first one's.
      return Double.isNaN(sums.leading(group)) ? Double.NaN : sums.leading(group);
    }
    double sum =
        sums.rest(group) == null
            ? sums.leading(group) + sums.trailing(group)
            : sums.exact(group).doubleValue();
    if (Double.isInfinite(sum)) {
      throw Errors.floatOverflow();
    }
    return sum;
  }

  @Override
  public long retainedBytes() {
    long bytes = 8L * counts.length + xs.retainedBytes() + ys.retainedBytes();
    return bytes + xx.retainedBytes() + yy.retainedBytes() + xy.retainedBytes();
  }
}
