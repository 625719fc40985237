package org.orrery.sql.exec.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PackedBytes;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** A store keeps a long string once if its rows repeat it, in whatever form the string comes. */
class SharedStringsTest {
  private static final List<SqlType> TYPES = List.of(BuiltinTypes.INT8, BuiltinTypes.TEXT);
  private static final int TEXT_BYTES = 2_000;

  private final SplittableRandom random = new SplittableRandom(8);
  private final Map<Integer, Packed> packed = new HashMap<>();
  private int unpackedCount;

  private final class Packed implements PackedBytes {
    private final byte[] bytes;

    Packed(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public int length() {
      return bytes.length;
    }

    @Override
    public void unpack(byte[] target, int at) {
      unpackedCount++;
      System.arraycopy(bytes, 0, target, at, bytes.length);
    }
  }

  /** Some are NULL, and some short. */
  private static byte @Nullable [] text(int number) {
    String text = number % 7 == 3 ? "short" + number : "-".repeat(TEXT_BYTES) + number;
    return number % 11 == 0 ? null : text.getBytes(UTF_8);
  }

  /** Rows of a number and its text: plain for form 0, packed for 1, as codes for 2. */
  private Batch batch(int count, int form, IntSupplier numbers) {
    var keys = new LongVector(count);
    var texts = new BytesVector(count);
    var different = new BytesInterner();
    var codes = new int[count];
    for (int row = 0; row < count; row++) {
      int number = numbers.getAsInt();
      byte[] text = text(number);
      keys.setLong(row, number);
      if (text != null && form == 1 && text.length > TEXT_BYTES) {
        texts.setPacked(row, packed.computeIfAbsent(number, _ -> new Packed(text)));
      } else if (text != null && form == 2) {
        codes[row] = different.id(text, 0, text.length, true);
      } else {
        texts.set(row, text);
      }
    }
    if (form == 2) {
      texts.setCodes(different.dictionary(), codes, count);
    }
    return new Batch(new Vector[] {keys, texts}, count);
  }

  private void fill(RowStore store, int rowCount, IntSupplier numbers) {
    while (store.rowCount() < rowCount) {
      Batch batch = batch(random.nextInt(1, Batch.ROWS_MAX), random.nextInt(3), numbers);
      switch (random.nextInt(3)) {
        case 0 -> store.append(batch);
        case 1 -> store.append(batch.range(batch.size() / 3, batch.size()));
        default ->
            IntStream.range(0, batch.size()).forEach(row -> store.appendRow(batch.columns(), row));
      }
    }
  }

  private void assertWhole(RowStore store) {
    PagedColumn column = store.paged(1);
    for (int first = 0; first < store.rowCount(); first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, store.rowCount() - first);
      int[] rows = random.ints(count, 0, store.rowCount()).toArray();
      var copies = new BytesVector(count);
      column.copy(rows, null, count, copies);
      for (int i = 0; i < count; i++) {
        assertThat(copies.get(i)).isEqualTo(textOf(store, rows[i]));
        assertThat(store.columnOf(first + i, 1).get(i)).isEqualTo(textOf(store, first + i));
      }
    }
  }

  private static byte @Nullable [] textOf(RowStore store, int row) {
    return text((int) ((LongVector) store.columnOf(row, 0)).getLong(RowStore.positionOf(row)));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40, 900})
  void repeatedStringsTakeTheirHeapOnce(int differentCount) {
    var store = new RowStore(TYPES);

    fill(store, 20_000, () -> random.nextInt(differentCount));

    assertThat(store.sharesStrings(1)).isTrue();
    assertThat(store.retainedBytes()).isLessThan(1_000_000 + 4L * differentCount * TEXT_BYTES);
    assertThat(store.valueBytes()).isGreaterThan(20_000L * TEXT_BYTES / 3);
    assertWhole(store);
  }

  @Test
  void differentStringsStayPacked() {
    var store = new RowStore(TYPES);
    var numbers = IntStream.iterate(0, number -> number + 1).iterator();

    for (int i = 0; i < 5; i++) {
      store.append(batch(Batch.ROWS_MAX, 1, numbers::nextInt));
    }

    assertThat(unpackedCount).isZero();
    assertWhole(store);
  }

  @Test
  void rowsGetCopiesAgainOnceTooManyStringsDiffer() {
    var store = new RowStore(TYPES);
    var numbers = IntStream.iterate(0, number -> number + 1).iterator();
    fill(store, 4_000, () -> random.nextInt(5));
    assertThat(store.sharesStrings(1)).isTrue();

    fill(store, 6_000 + (int) (CodedStrings.BYTES_MAX * 4 / 3 / TEXT_BYTES), numbers::nextInt);

    assertThat(store.sharesStrings(1)).isFalse();
    assertWhole(store);
  }

  @Test
  void theStoresOfSeveralThreadsShareTheirStringsWhenTheyAreUnited() {
    var parts = new ArrayList<RowStore>();
    for (int i = 0; i < 3; i++) {
      parts.add(new RowStore(TYPES));
      fill(parts.getLast(), i == 0 ? 100 : 5_000, () -> random.nextInt(50));
    }
    int rowCount = parts.stream().mapToInt(RowStore::rowCount).sum();

    RowStore all = RowStore.of(parts);

    assertThat(all.rowCount()).isEqualTo(rowCount);
    assertThat(all.sharesStrings(1)).isTrue();
    assertWhole(all);
  }
}
