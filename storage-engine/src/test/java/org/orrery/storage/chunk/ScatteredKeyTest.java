package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.key.KeyMatches;
import org.orrery.storage.chunk.key.KeyProbe;

/** A key of (time, value) in rows that are sorted by their tags first. */
class ScatteredKeyTest {

  private static final int BLOCKS = 32;
  private static final int ROWS = BLOCKS * Batch.ROWS_MAX;
  private static final UniqueKey KEY = new UniqueKey(78, "by_time", List.of(1, 3), false);
  private static final TableSchema SCHEMA =
      new TableSchema(
          Tables.CPU.tableOid(),
          Tables.CPU.storageId(),
          2,
          "public",
          "cpu",
          Tables.CPU.columns(),
          List.of(KEY),
          Tables.CPU.partitioning(),
          List.of(2, 1),
          List.of());

  private final SimFileStore store = new SimFileStore();
  private final ShardDouble shard = new ShardDouble(store, new TreeMap<>());
  private final KeyProbe probe = new KeyProbe(shard.chunk, KEY, false);

  ScatteredKeyTest() {
    shard.apply((chunk, _) -> chunk.applySchema(SCHEMA));
    for (int from = 0; from < ROWS; from += Batch.ROWS_MAX) {
      Batch batch = rows(from, Batch.ROWS_MAX);
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }
    shard.seal(10);
  }

  private static Row row(int time) {
    return new Row(time, "tag" + time % BLOCKS, (double) (time % 7));
  }

  private static Batch rows(int from, int count) {
    return Tables.batch(IntStream.range(from, from + count).mapToObj(i -> row(i)).toList());
  }

  private boolean hasIndex() throws IOException {
    shard.chunk.buildMissedIndexes();
    return store.list(ShardDouble.SEGMENTS).contains(Path.of("42-1.1_3.oidx"));
  }

  private List<Row> scan(ColumnRange... ranges) {
    var request =
        new ScanRequest(SCHEMA, new int[] {0, 1, 2}, new Snapshot(100, 0), List.of(ranges), null);
    try (ScanCursor cursor = shard.chunk.cursor(request)) {
      return Tables.drain(cursor).stream().map(Tables.Named::row).toList();
    }
  }

  @Test
  void appendsAFewLateRowsAndRangesOfTimeCostNoIndex() throws IOException {
    assertThat(probe.probe(rows(ROWS, 1000), 0).kind(0)).isNotEqualTo(KeyMatches.Kind.COMMITTED);
    assertThat(probe.probe(rows(5000, 3), 0).kind(0)).isEqualTo(KeyMatches.Kind.COMMITTED);
    assertThat(scan(new ColumnRange(0, 5000L, 5000L))).contains(row(5000));

    assertThat(hasIndex()).isFalse();
  }

  @Test
  void manyLateRowsGetAnIndexThatFindsTheSameRows() throws IOException {
    KeyMatches before = probe.probe(rows(5000, 100), 0);

    assertThat(hasIndex()).isTrue();
    KeyMatches after = probe.probe(rows(5000, 100), 0);
    for (int i = 0; i < 100; i++) {
      assertThat(after.kind(i)).isEqualTo(KeyMatches.Kind.COMMITTED);
      assertThat(after.value(i)).isEqualTo(before.value(i));
    }
    assertThat(probe.probe(Tables.batch(new Row(5000, "tag8", 2.5)), 0).kind(0))
        .isNotEqualTo(KeyMatches.Kind.COMMITTED);
  }

  @Test
  void anIndexThatIsDroppedWhileItIsWishedForIsNotBuilt() throws IOException {
    assertThat(probe.probe(rows(5000, 100), 0).kind(0)).isEqualTo(KeyMatches.Kind.COMMITTED);

    shard.chunk.dropIndex(KEY.columnIds());

    assertThat(hasIndex()).isFalse();
  }

  @Test
  void aQueryOfOneKeyGetsAnIndex() throws IOException {
    ColumnRange[] key = {new ColumnRange(0, 5000L, 5000L), new ColumnRange(2, 2.0, 2.0)};

    assertThat(scan(key)).contains(row(5000)).hasSizeGreaterThan(1);

    assertThat(hasIndex()).isTrue();
    assertThat(scan(key)).containsExactly(row(5000));
  }
}
