package org.orrery.sql.cagg;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

/** Invalidated ranges lose no time when they are merged or widened. */
class RangeTest {
  private static BitSet times(List<Range> ranges) {
    var times = new BitSet();
    ranges.forEach(each -> times.set((int) each.low(), (int) each.high() + 1));
    return times;
  }

  private static Range range(Draws draws, int end) {
    int low = draws.between(0, end);
    return new Range(low, low + draws.between(0, 6));
  }

  @Test
  void mergedRangesHaveTheSameTimesAndGapsBetweenThem() {
    Draws.repeat(
        300,
        draws -> {
          List<Range> ranges = draws.list(0, 10, () -> range(draws, 40));
          BitSet times = times(ranges);

          List<Range> merged = Range.merged(ranges);

          assertThat(times(merged)).isEqualTo(times);
          assertThat(merged.stream().map(each -> (int) each.high()))
              .containsExactlyElementsOf(
                  times.stream().filter(each -> !times.get(each + 1)).boxed().toList());
        });
  }

  private static long clamped(BigInteger number) {
    return number.bitLength() < Long.SIZE
        ? number.longValue()
        : number.signum() < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
  }

  @Test
  void wholeBucketsEndAtTheEndsOfTime() {
    Draws.repeat(
        1000,
        draws -> {
          long time = draws.anyLong();
          long origin = draws.anyLong();
          var width = BigInteger.valueOf(Math.max(1, draws.anyLong() >>> 1));
          BigInteger start =
              BigInteger.valueOf(time)
                  .subtract(
                      BigInteger.valueOf(time).subtract(BigInteger.valueOf(origin)).mod(width));

          assertThat(new Range(time, time).inBuckets(width.longValue(), origin))
              .isEqualTo(
                  new Range(clamped(start), clamped(start.add(width).subtract(BigInteger.ONE))));
        });
  }

  @Test
  void aTransactionsRangesCoverItsChangesHoweverManyTheyAre() {
    Draws.repeat(
        10,
        draws -> {
          List<Range> changes = draws.list(1, 3000, () -> range(draws, 50_000));
          var changed = new ChangedRanges();

          changes.forEach(each -> changed.changed(1, 10, each.low(), each.high()));

          BitSet lost = times(changes);
          lost.andNot(times(changed.of(1)));
          assertThat(lost.isEmpty()).isTrue();
          assertThat(changed.of(1)).hasSizeLessThanOrEqualTo(1024);
        });
  }
}
