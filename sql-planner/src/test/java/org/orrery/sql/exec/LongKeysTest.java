package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.sql.exec.rows.LongKeys;

class LongKeysTest {

  private static final long[] CENTRES = {0, -5, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 40};
  private static final long[] SPREADS = {1, 63, 64, 1_000, 1L << 32, Long.MAX_VALUE};

  @Test
  void aSetFindsAndNumbersExactlyItsValues() {
    var random = new SplittableRandom(Long.getLong("orrery.seed", 1));
    for (int round = 0; round < 500; round++) {
      long centre = CENTRES[random.nextInt(CENTRES.length)];
      long spread = SPREADS[random.nextInt(SPREADS.length)];
      long step = random.nextBoolean() ? 1 : -1;
      long[] asked = random.longs(300, 0, spread).map(each -> centre + step * each).toArray();
      asked[299] = Long.MIN_VALUE;
      asked[298] = Long.MAX_VALUE;
      check(asked, random.nextInt(200));
    }
  }

  @Test
  void aLargeSetFindsValuesThatShareTheirSlots() {
    var random = new SplittableRandom(Long.getLong("orrery.seed", 1));

    check(random.longs(60_000, 0, 50_000).map(each -> each << 30).toArray(), 40_000);
  }

  @Test
  void aLargeSetFindsABatchWithFewOrManyStrangers() {
    var random = new SplittableRandom(Long.getLong("orrery.seed", 1));
    int count = 500_000;
    long[] all = random.longs(4L * count).toArray();
    LongKeys keys = LongKeys.of(all, count);
    for (int round = 0; round < 200; round++) {
      int[] drawn = random.ints(Batch.ROWS_MAX, 0, random.nextInt(count, all.length)).toArray();
      int[] rows = IntStream.range(0, drawn.length).filter(row -> row % 7 > 0).toArray();
      int[] expected = Arrays.stream(rows).filter(row -> drawn[row] < count).toArray();
      var numbers = new int[rows.length];

      int found =
          keys.find(
              Arrays.stream(drawn).mapToLong(i -> all[i]).toArray(),
              rows,
              rows.length,
              rows,
              numbers);

      assertThat(Arrays.copyOf(rows, found)).isEqualTo(expected);
      assertThat(Arrays.copyOf(numbers, found))
          .isEqualTo(Arrays.stream(expected).map(row -> drawn[row]).toArray());
    }
  }

  private static void check(long[] asked, int count) {
    var model = new TreeSet<>(Arrays.stream(asked, 0, count).boxed().toList());
    LongKeys keys = LongKeys.of(asked, count);
    var positions = new int[asked.length];
    var numbers = new int[asked.length];

    int found = keys.find(asked, null, asked.length, positions, numbers);

    assertThat(Arrays.copyOf(positions, found))
        .isEqualTo(
            IntStream.range(0, asked.length).filter(i -> model.contains(asked[i])).toArray());
    Map<Integer, Long> byNumber = new HashMap<>();
    for (int i = 0; i < found; i++) {
      assertThat(numbers[i]).isBetween(0, model.size() - 1);
      long value = asked[positions[i]];
      assertThat(byNumber.computeIfAbsent(numbers[i], _ -> value)).isEqualTo(value);
    }
    assertThat(byNumber).hasSize(model.size());
    assertThat(new TreeSet<>(Arrays.stream(keys.values()).boxed().toList())).isEqualTo(model);
    for (int i = 1; i < asked.length; i++) {
      long low = Math.min(asked[i - 1], asked[i]);
      long high = Math.max(asked[i - 1], asked[i]);
      assertThat(keys.mayOverlap(low, high) || model.subSet(low, true, high, true).isEmpty())
          .isTrue();
    }
  }
}
