package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.Tables.Named;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.scan.RowLookup;

/** What readers keep about rows that change all the time holds for new snapshots and for old. */
class ChangingRowsTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int TAGS = 10;

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>());
  private final SplittableRandom random = new SplittableRandom(SEED);
  private long csn = 10;

  private void append(List<Row> rows) {
    long at = ++csn;
    var batch = Tables.batch(rows);
    shard.apply((chunk, index) -> chunk.applyAppend(index, at, batch));
  }

  /** Deletes a row in a commit of its own, which brings its successors. */
  private void replace(Named old, Row... successors) {
    long at = ++csn;
    var batch = Tables.batch(successors);
    shard.apply((chunk, index) -> chunk.applyStageDelete(index, at, 0, new long[] {old.rowId()}));
    if (successors.length > 0) {
      shard.apply((chunk, index) -> chunk.applyStage(index, at, 0, batch));
    }
    shard.apply((chunk, index) -> chunk.applyResolve(index, at, at));
  }

  private static ColumnRange[] key(int tag) {
    byte[] name = Tables.utf8("tag" + tag);
    return new ColumnRange[] {new ColumnRange(1, name, name), new ColumnRange(0, 0L, 0L)};
  }

  private static List<Row> series(int from, int to) {
    List<Row> rows = new ArrayList<>();
    for (int i = from; i < to; i++) {
      rows.add(new Row(i / TAGS, "tag" + i % TAGS, 0.0));
    }
    return rows;
  }

  private Snapshot anySnapshot(long first) {
    long back = random.nextBoolean() ? random.nextLong(3) : random.nextLong(200);
    return new Snapshot(Math.max(first, csn - back), 0);
  }

  @Test
  void aKeyHasTheVersionThatAScanSees() {
    append(series(0, 3000));
    shard.seal(10);
    long first = csn;
    for (int step = 0; step < 1500; step++) {
      int tag = random.nextInt(TAGS);
      Named old = withKey(Tables.scan(shard.chunk, new Snapshot(csn, 0), key(tag)), tag).getFirst();
      replace(old, new Row(0, "tag" + tag, (double) step));
      Snapshot snapshot = anySnapshot(first);

      List<Named> found = Tables.scan(shard.chunk, snapshot, key(tag));

      assertThat(withKey(found, tag))
          .as("orrery.seed=%d, step %d", SEED, step)
          .hasSize(1)
          .isEqualTo(withKey(Tables.scan(shard.chunk, snapshot), tag));
    }
    assertThat(Tables.scan(shard.chunk, new Snapshot(csn, 0), key(3))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {7, 9})
  void aBusyRowAmongManyHotRowsLeavesFewCandidates(long lastWanted) {
    List<Row> rows = new ArrayList<>();
    for (int time = 0; time < 20_000; time++) {
      rows.add(new Row(time, "tag0", 0.0));
    }
    append(rows);
    long first = csn;
    var busy = new ColumnRange(0, 7L, lastWanted);

    for (int step = 1; step <= 3000; step++) {
      Named old = atTime(7, new Snapshot(csn, 0), busy);
      replace(old, new Row(7, "tag0", (double) step));

      Snapshot snapshot = anySnapshot(first);
      assertThat(atTime(7, snapshot, busy).row().value())
          .as("orrery.seed=%d, step %d", SEED, step)
          .isEqualTo((double) (snapshot.readTimestamp() - first));
    }

    RowLookup lookup =
        Objects.requireNonNull(RowLookup.of(Tables.request(new Snapshot(csn, 0), busy)));
    WantedRows candidates = lookup.in(shard.chunk.version().active(), csn);
    assertThat(Objects.requireNonNull(candidates).toArray()).hasSizeLessThan(300);
  }

  private Named atTime(long time, Snapshot snapshot, ColumnRange range) {
    List<Named> found =
        Tables.scan(shard.chunk, snapshot, range).stream()
            .filter(each -> each.row().time() == time)
            .toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  private static List<Named> withKey(List<Named> rows, int tag) {
    return rows.stream()
        .filter(each -> each.row().time() == 0 && ("tag" + tag).equals(each.row().tag()))
        .toList();
  }

  @Test
  void theNewestHotRowOfEachKeyIsAmongFew() {
    append(series(0, 3000));
    long first = csn;
    for (int step = 0; step < 300; step++) {
      append(series(3000 + 13 * step, 3013 + 13 * step));
      if (random.nextInt(10) == 0) {
        replace(newest(firstOf(new Snapshot(csn, 0))).get(random.nextInt(TAGS)));
      }
      if (random.nextBoolean()) {
        Named old = newest(firstOf(new Snapshot(csn, 0))).get(random.nextInt(TAGS));
        // Its successor has its time, or lies before rows that it has beaten.
        long time = old.row().time() - (random.nextInt(4) == 0 ? 5 : 0);
        replace(old, new Row(time, old.row().tag(), (double) step));
      }
      Snapshot snapshot = anySnapshot(first);

      List<Named> found = firstOf(snapshot);

      assertThat(newest(found))
          .as("orrery.seed=%d, step %d", SEED, step)
          .isEqualTo(newest(Tables.scan(shard.chunk, snapshot)));
    }
    assertThat(firstOf(new Snapshot(csn, 0))).hasSizeLessThan(100);
  }

  private List<Named> firstOf(Snapshot snapshot) {
    var wanted = new ScanRequest.FirstOf(List.of(1), 0, true);
    try (ScanCursor cursor = shard.chunk.cursor(Tables.request(snapshot).with(wanted))) {
      return Tables.drain(cursor);
    }
  }

  private static List<Named> newest(List<Named> rows) {
    Map<String, Named> byTag = new TreeMap<>();
    rows.stream()
        .sorted(Comparator.comparingLong(each -> each.row().time()))
        .forEach(each -> byTag.put(Objects.requireNonNull(each.row().tag()), each));
    return List.copyOf(byTag.values());
  }
}
