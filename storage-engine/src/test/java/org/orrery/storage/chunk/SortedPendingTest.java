package org.orrery.storage.chunk;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TupleIds;
import org.orrery.storage.chunk.Tables.Named;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.key.KeyProbe;
import org.orrery.storage.chunk.seal.SealedStaged;

/** Pending segments are sorted, and yet a name that a transaction has learned stays its row's. */
class SortedPendingTest {

  private static final long WRITER = 7;
  private static final Snapshot OWN = new Snapshot(1, WRITER);

  private final SimFileStore store = new SimFileStore();
  private final ShardDouble shard = new ShardDouble(store, new TreeMap<>());

  /** Rows in the order of time, which is not the table's. */
  private List<Row> stage(int sub, int first, int count) {
    List<Row> rows =
        IntStream.range(first, first + count)
            .mapToObj(i -> new Row(i, "tag" + i % 7, (double) i))
            .toList();
    shard.apply((chunk, index) -> chunk.applyStage(index, WRITER, sub, Tables.batch(rows)));
    return rows;
  }

  private SealedStaged seal() {
    return requireNonNull(shard.sealStaged((_, _) -> true));
  }

  private List<Row> read(long... names) {
    Map<Long, Row> rows = new HashMap<>();
    Tables.scan(shard.chunk, OWN).forEach(each -> rows.put(each.rowId(), each.row()));
    return Arrays.stream(names).mapToObj(name -> requireNonNull(rows.get(name))).toList();
  }

  @Test
  void rowsThatNobodyHasLookedAtAreCommittedInTheTablesOrder() {
    List<Row> rows = stage(0, 0, 100);

    assertThat(shard.publish(seal())).isTrue();
    shard.apply((chunk, index) -> chunk.applyResolve(index, WRITER, 50));

    assertThat(SegmentFiles.isInOrder(shard.chunk.version().segments()[0], Tables.CPU)).isTrue();
    assertThat(Tables.rows(shard.chunk, new Snapshot(50, 0)))
        .containsExactlyInAnyOrderElementsOf(rows)
        .isSortedAccordingTo(
            Comparator.comparing((Row row) -> requireNonNull(row.tag()))
                .thenComparingLong(Row::time));
  }

  @Test
  void rowsOfPendingSegmentsAreLookedUpByKeysAndByIds() {
    stage(0, 0, 5000);
    shard.publish(seal());
    stage(0, 5000, 100);
    List<Named> all = Tables.scan(shard.chunk, OWN);
    List<Named> some = List.of(all.get(17), all.get(4321), all.get(5050));
    List<Object> ids =
        some.stream().<Object>map(each -> TupleIds.rowIdOf(TupleIds.of(each.rowId()))).toList();
    var byIds = new ColumnRange(ScanRequest.ROW_ID, ids.getFirst(), ids.getLast(), ids);
    byte[] tag = "tag3".getBytes(StandardCharsets.UTF_8);

    assertThat(Tables.scan(shard.chunk, OWN, byIds)).isEqualTo(some);
    assertThat(
            Tables.scan(shard.chunk, OWN, new ColumnRange(0, 3L, 3L), new ColumnRange(1, tag, tag)))
        .map(Named::row)
        .contains(new Row(3, "tag3", 3.0))
        .hasSizeLessThan(200);
  }

  @Test
  void aScanDuringSealingKeepsItsNames() {
    stage(0, 0, 100);
    SealedStaged sorted = seal();
    List<Named> seen = Tables.scan(shard.chunk, OWN);

    assertThat(shard.publish(sorted)).isFalse();
    assertThat(shard.publish(seal())).isTrue();

    assertThat(Tables.scan(shard.chunk, OWN)).isEqualTo(seen);
  }

  @Test
  void aKeyThatIsFoundKeepsItsNameAndAFreeKeyHindersNothing() {
    stage(0, 0, 100);
    try (var probe = new KeyProbe(shard.chunk, Tables.KEY, false)) {
      assertThat(probe.probe(Tables.batch(new Row(3, "other", 0.0)), WRITER).isEmpty()).isTrue();
      assertThat(seal().source().numbers()).isNotNull();
      SealedStaged sorted = seal();
      var taken = new Row(3, "tag3", 3.0);
      long name = probe.probe(Tables.batch(taken), WRITER).value(0);

      assertThat(shard.publish(sorted)).isFalse();
      assertThat(shard.publish(seal())).isTrue();

      assertThat(read(name)).containsExactly(taken);
    }
  }

  @Test
  void theLastRowsAreNamedRightlyAfterTheyWereSorted() {
    stage(0, 0, 1000);
    List<Row> last = new ArrayList<>(stage(0, 1000, 500));
    shard.publish(seal());
    last.addAll(stage(0, 1500, 300));
    shard.publish(seal());
    last.addAll(stage(0, 1800, 224));

    assertThat(read(StagedRowIds.last(shard.chunk, WRITER, last.size()))).isEqualTo(last);
  }

  @Test
  void aRollbackOfSomeRowsOfASegmentUndoesTheRightOnes() {
    List<Row> kept = stage(0, 0, 50);
    stage(1, 50, 50);
    shard.publish(seal());

    shard.apply((chunk, index) -> chunk.applyToStaged(WRITER, staged -> staged.hide(1, index)));

    assertThat(Tables.rows(shard.chunk, OWN)).containsExactlyInAnyOrderElementsOf(kept);
  }

  @Test
  void aDeleteAmongSortedRowsIsReplayedForTheSameRow() {
    List<Row> rows = new ArrayList<>(stage(0, 0, 100));
    shard.publish(seal());
    Named gone = Tables.scan(shard.chunk, OWN).get(40);
    shard.apply(
        (chunk, index) -> chunk.applyStageDelete(index, WRITER, 0, new long[] {gone.rowId()}));
    shard.apply((chunk, index) -> chunk.applyResolve(index, WRITER, 50));
    rows.remove(gone.row());

    var again = new ShardDouble(store.crash(1), shard.log);

    assertThat(Tables.rows(again.chunk, new Snapshot(50, 0)))
        .containsExactlyInAnyOrderElementsOf(rows);
  }
}
