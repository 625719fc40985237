package org.orrery.cluster.serial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.data.Batch;
import org.orrery.data.Numeric;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/** Notes may hold more rows than were noted, never fewer, and take a bounded amount of memory. */
class RowNotesTest {

  static final Slice ALL = Slice.ofTime(Long.MIN_VALUE, Long.MAX_VALUE);
  private static final List<Integer> COLUMN_IDS = List.of(1, 2, 3, 4);

  /** A table with a key (id, name) and indexes by a double and a numeric. */
  static TableSchema table(long storageId) {
    return new TableSchema(
        20_000,
        storageId,
        1,
        "public",
        "t",
        List.of(
            new ColumnSchema(1, "id", PhysicalKind.LONG, true, null),
            new ColumnSchema(2, "name", PhysicalKind.BYTES, true, null),
            new ColumnSchema(3, "value", PhysicalKind.DOUBLE, false, null),
            new ColumnSchema(4, "amount", PhysicalKind.NUMERIC, false, null)),
        List.of(new UniqueKey(77, "t_pkey", List.of(1, 2), false)),
        null,
        List.of(1),
        List.of(List.of(3), List.of(4)));
  }

  static Batch row(long number) {
    Vector[] columns = {
      Vector.allocate(PhysicalKind.LONG, 1),
      Vector.allocate(PhysicalKind.BYTES, 1),
      Vector.allocate(PhysicalKind.DOUBLE, 1),
      Vector.allocate(PhysicalKind.NUMERIC, 1)
    };
    columns[0].set(0, number);
    columns[1].set(0, name(number));
    columns[2].set(0, number - 500.5);
    columns[3].set(0, Numeric.of(number - 500));
    return new Batch(columns, 1);
  }

  private static byte[] name(long number) {
    return ("name " + number).getBytes(StandardCharsets.UTF_8);
  }

  static ScanRequest request(TableSchema schema, ColumnRange... ranges) {
    return new ScanRequest(schema, new int[0], new Snapshot(1, 0), List.of(ranges), null);
  }

  private static boolean haveRead(RowNotes reads, TableSchema schema, long number) {
    var written = new RowNotes();
    written.addRows(schema, COLUMN_IDS, row(number));
    return reads.meets(written) && written.meets(reads);
  }

  @Test
  void otherRowsOfATableAreToldApart() {
    TableSchema schema = table(1);
    var reads = new RowNotes();
    reads.addRequest(request(schema, new ColumnRange(0, 5L, 7L)), ALL);
    reads.addRequest(request(schema, new ColumnRange(1, name(20), name(20))), ALL);
    reads.addRequest(request(schema, new ColumnRange(2, -400.5, -399.5)), ALL);
    reads.addRequest(request(schema, new ColumnRange(3, Numeric.of(300), null)), ALL);

    List<Long> read = new ArrayList<>();
    for (long number = 0; number < 802; number++) {
      if (haveRead(reads, schema, number)) {
        read.add(number);
      }
    }

    assertThat(read).containsExactly(5L, 6L, 7L, 20L, 100L, 101L, 800L, 801L);
    assertThat(haveRead(reads, table(2), 5)).isFalse();
  }

  @Test
  void manyRowsTakeNoMoreMemoryAndNoneIsLost() {
    TableSchema schema = table(1);
    for (long seed = 1; seed <= 20; seed++) {
      var rng = new SimRng(seed);
      var reads = new RowNotes();
      List<Long> noted = new ArrayList<>();
      for (int i = 0; i < 2000; i++) {
        long number = rng.nextInt(1_000_000);
        noted.add(number);
        reads.addRequest(
            request(schema, new ColumnRange(i % 2, key(i, number), key(i, number))), ALL);
        assertThat(reads.count()).isLessThanOrEqualTo(RowNotes.BOXES_MAX);
      }
      assertThat(noted).as("seed %d", seed).allMatch(number -> haveRead(reads, schema, number));
    }
  }

  private static Object key(int column, long number) {
    return column % 2 == 0 ? (Object) number : name(number);
  }

  @Test
  void manyTablesTakeNoMoreMemoryAndNoneIsLost() {
    var reads = new RowNotes();
    for (long storage = 1; storage <= 2L * RowNotes.TABLES_MAX; storage++) {
      for (long number = 0; number < 50; number++) {
        reads.addRequest(request(table(storage), new ColumnRange(0, number, number)), ALL);
      }
      assertThat(reads.count()).isLessThan(16 * RowNotes.BOXES_MAX + RowNotes.TABLES_MAX);
    }

    for (long storage = 1; storage <= 2L * RowNotes.TABLES_MAX; storage++) {
      assertThat(haveRead(reads, table(storage), 7)).isTrue();
    }
  }
}
