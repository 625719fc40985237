package org.orrery.sql.exec.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** A store of rows against a list. */
class RowStoreTest {

  private static final List<SqlType> TYPES = List.of(BuiltinTypes.INT8, BuiltinTypes.TEXT);

  private final SplittableRandom random = new SplittableRandom(5);

  /** Appends batches with random selections. The text of a row is its number, or NULL. */
  private RowStore filled(int batches, List<Long> model) {
    var store = new RowStore(TYPES);
    for (int i = 0; i < batches; i++) {
      int count = random.nextInt(Batch.ROWS_MAX + 1);
      var numbers = new LongVector(random.longs(count).toArray());
      var texts = new BytesVector(count);
      for (int row = 0; row < count; row++) {
        texts.set(row, text(numbers.getLong(row)));
      }
      var batch = new Batch(new Vector[] {numbers, texts}, count);
      if (random.nextBoolean()) {
        int[] chosen = IntStream.range(0, count).filter(_ -> random.nextBoolean()).toArray();
        batch.select(chosen, chosen.length);
      }
      store.append(batch);
      numbers(batch, model);
    }
    return store;
  }

  private static byte @Nullable [] text(long number) {
    return number % 5 == 0 ? null : Long.toString(number).getBytes(StandardCharsets.UTF_8);
  }

  private static void numbers(Batch batch, List<Long> target) {
    for (int i = 0; i < batch.size(); i++) {
      long number = ((LongVector) batch.column(0)).getLong(batch.position(i));
      assertThat(batch.column(1).get(batch.position(i))).isEqualTo(text(number));
      target.add(number);
    }
  }

  private static List<Long> read(RowStore store) {
    var numbers = new ArrayList<Long>();
    RowStore.Reader reader = store.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      numbers(batch, numbers);
    }
    return numbers;
  }

  @Test
  void selectedRowsComeBackInTheirOrder() {
    var model = new ArrayList<Long>();

    try (RowStore store = filled(12, model)) {
      assertThat(store.rowCount()).isEqualTo(model.size());
      assertThat(read(store)).isEqualTo(model);
    }
  }

  @Test
  void rowsAreGatheredAcrossPages() {
    var model = new ArrayList<Long>();
    try (RowStore store = filled(12, model)) {
      int[] rows = random.ints(600, 0, model.size()).toArray();
      var texts = new BytesVector(500);

      store.gather(1, rows, 100, 500, texts);

      for (int i = 0; i < 500; i++) {
        assertThat(texts.get(i)).isEqualTo(text(model.get(rows[100 + i])));
      }
    }
  }

  @Test
  void joinedStoresHaveAllRowsOfTheirParts() {
    var model = new ArrayList<Long>();

    try (RowStore all =
        RowStore.of(List.of(filled(5, model), filled(0, model), filled(7, model)))) {
      assertThat(read(all).stream().sorted().toList()).isEqualTo(model.stream().sorted().toList());
    }
  }

  @Test
  void billionsOfRowsAreReadInOrderButHaveNoNumbers() {
    var rows = new RowStore(List.of());
    long pages = (1L << 31) / Batch.ROWS_MAX + 5;
    var page = new Batch(new Vector[0], Batch.ROWS_MAX);
    for (long i = 0; i < pages; i++) {
      rows.append(page);
    }

    long read = 0;
    RowStore.Reader reader = rows.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      read += batch.size();
    }

    assertThat(read).isEqualTo(pages * Batch.ROWS_MAX);
    assertThatThrownBy(rows::rowCount).hasMessageContaining("more than 2000000000 rows");
  }
}
