package org.orrery.sql.function.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RankAccumulator;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code percentile_cont} and {@code percentile_disc} of rows that come in the order of WITHIN
 * GROUP. The first argument is the fraction or array of fractions, the second the sorted value.
 * NULL values do not count.
 */
final class OrderedSetAccumulator implements RowAccumulator, RankAccumulator {
  private static final int GROUP_BYTES = 48;

  private final Percentiles percentiles;
  private IntToLongFunction valueCounts = _ -> 0;
  private @Nullable Object[] results = new Object[0];

  /**
   * Of the group whose rows are coming: its fractions, and the places that they name, ascending.
   */
  private @Nullable Object fraction;

  private long[] places = new long[0];

  /** The values at the first of these places. */
  private final List<Object> picked = new ArrayList<>();

  /** The place of the group's next value. */
  private long place;

  OrderedSetAccumulator(Percentiles percentiles) {
    this.percentiles = percentiles;
  }

  @Override
  public void expect(IntToLongFunction counts) {
    valueCounts = counts;
  }

  @Override
  public void ensureGroups(int count) {
    if (count > results.length) {
      results = Arrays.copyOf(results, Accumulator.grown(results.length, count));
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    if (arguments[1].isNull(row)) {
      return;
    }
    long count = valueCounts.applyAsLong(group);
    Invariant.check(place < count, "the values were counted");
    if (place == 0) {
      fraction = arguments[0].get(row);
      places = percentiles.places(count, fraction);
    }
    if (picked.size() < places.length && places[picked.size()] == place) {
      picked.add(Objects.requireNonNull(arguments[1].get(row)));
    }
    if (++place == count) {
      results[group] =
          percentiles.of(count, at -> picked.get(Arrays.binarySearch(places, at)), fraction);
      picked.clear();
      place = 0;
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      target.set(row, results[firstGroup + row]);
    }
  }

  @Override
  public long retainedBytes() {
    return (long) GROUP_BYTES * results.length;
  }
}
