package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.rows.BytesInterner;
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

  /** Short ranges that move fill the grid; long ones, and many strings, are guessed by hashes. */
  @ParameterizedTest
  @ValueSource(ints = {3, 40, 30_000})
  void keysOfSeveralColumnsAreNumberedInOrderOfFirstSight(int spread) {
    var table = new KeyTable(List.of(BuiltinTypes.INT8, BuiltinTypes.BPCHAR));
    Map<List<@Nullable Object>, Integer> model = new HashMap<>();
    for (int batch = 0; batch < 160; batch++) {
      long first = STARTS[batch / 40] + batch / 8;
      var longs = new LongVector(random.longs(Batch.ROWS_MAX, first, first + 4).toArray());
      BytesVector strings = strings(spread, batch % 3 == 0);
      Vector[] key = {longs, strings};
      for (int i = 0; batch % 20 > 14 && i < 100; i++) {
        key[i % 2].setNull(random.nextInt(Batch.ROWS_MAX));
      }
      int every = 1 + random.nextInt(3);
      int[] rows =
          IntStream.range(0, Batch.ROWS_MAX).filter(_ -> random.nextInt(every) == 0).toArray();
      boolean isAdding = random.nextInt(6) > 0;
      var expected = new int[rows.length];
      for (int i = 0; i < rows.length; i++) {
        String text = strings.isNull(rows[i]) ? null : strings.getString(rows[i]).stripTrailing();
        var values = new ArrayList<@Nullable Object>();
        values.add(longs.get(rows[i]));
        values.add(text);
        if (isAdding) {
          model.putIfAbsent(values, model.size());
        }
        expected[i] = model.getOrDefault(values, -1);
      }
      var numbers = new int[rows.length];

      if (isAdding) {
        table.assign(key, every == 1 ? null : rows, rows.length, numbers);
      } else {
        table.find(key, every == 1 ? null : rows, rows.length, numbers);
      }

      assertThat(numbers).isEqualTo(expected);
    }
    assertThat(table.keys().rowCount()).isEqualTo(model.size());
  }

  /** A search drops rows column by column, down to none or to the first few of a batch. */
  @ParameterizedTest
  @ValueSource(ints = {2, 300, 1_000_000})
  void keysOfSeveralStringsAreFoundOnlyIfAllAreKnown(int spread) {
    for (int round = 0; round < 30; round++) {
      var table = new KeyTable(Collections.nCopies(3, BuiltinTypes.TEXT));
      Vector[] known = {strings(spread, false), strings(3, true), strings(spread, false)};
      Vector[] asked = {strings(spread, round % 2 == 0), strings(4, false), strings(spread, false)};
      int count = random.nextInt(1, Batch.ROWS_MAX);
      for (int i = 0; i < round % 4 * 20; i++) {
        known[i % 3].setNull(random.nextInt(count));
      }
      var numbers = new int[Batch.ROWS_MAX];
      table.assign(known, null, count, numbers);
      Map<List<@Nullable String>, Integer> model = new HashMap<>();
      IntStream.range(0, count).forEach(row -> model.put(texts(known, row), numbers[row]));
      for (int row = 0; row < Math.min(count, round * round / 3); row++) {
        for (int column = 0; column < asked.length; column++) {
          asked[column].copyFrom(known[column], row, row);
        }
      }
      int step = 1 + round % 3;
      int[] rows = IntStream.range(0, Batch.ROWS_MAX).filter(row -> row % step == 0).toArray();
      var found = new int[rows.length];

      table.forFinding().find(asked, step == 1 ? null : rows, rows.length, found);

      assertThat(found)
          .isEqualTo(
              IntStream.of(rows).map(row -> model.getOrDefault(texts(asked, row), -1)).toArray());
    }
  }

  private static List<@Nullable String> texts(Vector[] key, int row) {
    var texts = new ArrayList<@Nullable String>();
    for (Vector column : key) {
      texts.add(column.isNull(row) ? null : ((BytesVector) column).getString(row));
    }
    return texts;
  }

  /** Strings of up to three words that differ at one end, and in their trailing blanks. */
  private BytesVector strings(int spread, boolean areCoded) {
    var strings = new BytesVector(Batch.ROWS_MAX);
    for (int row = 0; row < Batch.ROWS_MAX; row++) {
      int number = random.nextInt(spread);
      String filler = "x".repeat(number % 19);
      String text = number % 2 == 0 ? filler + number : number + filler;
      strings.setString(row, (number == 0 ? "" : text) + " ".repeat(5 * random.nextInt(3)));
    }
    if (areCoded) {
      var interner = new BytesInterner();
      int[] codes =
          IntStream.range(0, Batch.ROWS_MAX)
              .map(row -> interner.id(strings, row, false, true))
              .toArray();
      strings.setCodes(interner.dictionary(), codes, Batch.ROWS_MAX);
    }
    return strings;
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
