package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.rows.KeyTable;

class KeyTableTest {

  private static final long[] STARTS = {0, -500, Long.MIN_VALUE + 100, Long.MAX_VALUE - 3_000};

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));

  @Test
  void keysKeepTheirNumbersWhileTheyComeCloseTogetherAndMoveApart() {
    for (int round = 0; round < 60; round++) {
      var table = new KeyTable(List.of(BuiltinTypes.INT8));
      Map<@Nullable Object, Integer> model = new HashMap<>();
      long start = STARTS[random.nextInt(STARTS.length)];
      int step = random.nextInt(-300, 300);
      for (int batch = 0; batch < 20; batch++) {
        int spread = random.nextInt(12) == 0 ? 40_000 : 500;
        check(table, model, keys(start + (long) step * batch, spread), random.nextInt(4) > 0);
      }
      assertThat(table.keys().rowCount()).isEqualTo(model.size());
    }
  }

  private LongVector keys(long first, int spread) {
    int count = random.nextInt(1, random.nextBoolean() ? 20 : Batch.ROWS_MAX);
    var keys = new LongVector(random.longs(count, 0, spread).map(each -> first + each).toArray());
    if (random.nextInt(8) == 0) {
      keys.setNull(random.nextInt(count));
    }
    return keys;
  }

  private static void check(
      KeyTable table, Map<@Nullable Object, Integer> model, LongVector keys, boolean isAdding) {
    var numbers = new int[keys.capacity()];
    var expected = new int[keys.capacity()];
    for (int row = 0; row < expected.length; row++) {
      if (isAdding) {
        model.putIfAbsent(keys.get(row), model.size());
      }
      expected[row] = model.getOrDefault(keys.get(row), -1);
    }

    if (isAdding) {
      table.assign(new Vector[] {keys}, null, numbers.length, numbers);
    } else {
      table.forFinding().find(new Vector[] {keys}, null, numbers.length, numbers);
    }

    assertThat(numbers).isEqualTo(expected);
  }
}
