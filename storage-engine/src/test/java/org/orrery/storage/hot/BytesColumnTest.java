package org.orrery.storage.hot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

class BytesColumnTest {

  private static final int ROWS = 20_000;

  /** With one value in so many a large one; 1 for all. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5000, Integer.MAX_VALUE})
  void valuesOfAllLengthsAreReadAsTheyCame(int largeOneIn) {
    var random = new Random(largeOneIn);
    List<@Nullable String> expected = new ArrayList<>();
    var column = new BytesColumn(1);
    while (expected.size() < ROWS) {
      int count = Math.min(ROWS - expected.size(), 1 + random.nextInt(Batch.ROWS_MAX));
      var rows = new BytesVector(count);
      int first = expected.size();
      for (int i = 0; i < count; i++) {
        String value = random.nextInt(10) == 0 ? null : value(random, largeOneIn);
        expected.add(value);
        rows.set(i, value == null ? null : value.getBytes(StandardCharsets.UTF_8));
      }
      column.append(first, rows, null, 0, count);
    }

    assertThat(blocks(column)).isEqualTo(expected);
    int[] chosen = random.ints(Batch.ROWS_MAX, 0, ROWS).toArray();
    var gathered = new BytesVector(Batch.ROWS_MAX);
    column.gather(chosen, 0, chosen.length, gathered);
    var single = new BytesVector(1);
    for (int i = 0; i < chosen.length; i++) {
      single.clear();
      column.readRow(chosen[i], single, 0);
      assertThat(text(single, 0)).isEqualTo(expected.get(chosen[i]));
      assertThat(text(gathered, i)).isEqualTo(expected.get(chosen[i]));
    }
  }

  @Test
  void aLargeValueThatRepeatsIsNotCopiedForEachRow() {
    String value = "x".repeat(LargeValues.BYTES_MIN);
    var column = new BytesColumn(1);
    Vector rows =
        Vector.repeated(PhysicalKind.BYTES, value.getBytes(StandardCharsets.UTF_8), Batch.ROWS_MAX);
    column.append(0, rows, null, 0, Batch.ROWS_MAX);
    var block = new BytesVector(Batch.ROWS_MAX);

    column.read(0, Batch.ROWS_MAX, block);

    assertThat(List.of(text(block, 0), text(block, 1), text(block, 1023))).containsOnly(value);
    assertThat(block.data().length).isLessThan(8 * value.length());
  }

  @Test
  void readingALargeValueDoesNotCopyTheSmallValuesOfOtherRows() {
    var column = new BytesColumn(1);
    var row = new BytesVector(1);
    for (int i = 0; i < 2000; i++) {
      row.clear();
      row.setString(0, String.valueOf(i).repeat(i == 7 ? LargeValues.BYTES_MIN : 100));
      column.append(i, row, null, 0, 1);
    }
    var gathered = new BytesVector(2);
    var block = new BytesVector(10);
    var chosen = new BytesVector(10);

    column.gather(new int[] {7, 3}, 0, 2, gathered);
    column.read(0, 10, block);
    column.read(0, 10, new RowSelection(new int[] {3, 7}, 2), chosen);

    assertThat(Arrays.asList(text(gathered, 0), text(block, 7), text(chosen, 7)))
        .containsOnly("7".repeat(LargeValues.BYTES_MIN));
    assertThat(Arrays.asList(text(gathered, 1), text(block, 3), text(chosen, 3)))
        .containsOnly("3".repeat(100));
    assertThat(List.of(gathered, block, chosen))
        .allSatisfy(each -> assertThat(each.retainedBytes()).isLessThan(20_000));
  }

  private static String value(Random random, int largeOneIn) {
    int number = random.nextInt(20_000);
    return random.nextInt(largeOneIn) == 0
        ? ("" + number).repeat(LargeValues.BYTES_MIN / ("" + number).length() + 1)
        : "v" + number;
  }

  private static List<@Nullable String> blocks(BytesColumn column) {
    List<@Nullable String> all = new ArrayList<>();
    var block = new BytesVector(Batch.ROWS_MAX);
    for (int from = 0; from < ROWS; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, ROWS - from);
      column.read(from, count, block);
      for (int i = 0; i < count; i++) {
        all.add(text(block, i));
      }
    }
    return all;
  }

  private static @Nullable String text(BytesVector vector, int row) {
    return vector.isNull(row) ? null : vector.getString(row);
  }
}
