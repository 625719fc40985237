package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.Tables.Named;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.container.OnDemandRows;

/** A scan for the first rows of keys over many chunks, against a scan of all rows. */
class FirstRowsScanTest {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int CHUNKS = 6;
  private static final int TAGS = 8;
  private static final long CHUNK_TIME = 1_000;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<ShardDouble> shards = new ArrayList<>();
  private long csn = 10;

  FirstRowsScanTest() {
    for (int i = 0; i < CHUNKS; i++) {
      var info = new ChunkInfo(i + 1, 16385, i * CHUNK_TIME, (i + 1) * CHUNK_TIME, 0);
      shards.add(new ShardDouble(new SimFileStore(), new TreeMap<>(), 64, info));
    }
  }

  @Test
  void olderChunksGiveOnlyTheKeysThatHaveStopped() {
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      List<Row> rows = new ArrayList<>();
      for (int time = 0; time < 24; time++) {
        for (int tag = chunk < 2 ? 0 : 1; tag < TAGS; tag++) {
          rows.add(new Row(chunk * CHUNK_TIME + time, "tag" + tag, 0.0));
        }
      }
      append(shards.get(chunk), rows);
      shards.get(chunk).seal(0);
    }

    for (int run = 0; run < 2; run++) {
      assertThat(firstRows(shards.reversed(), new Snapshot(csn, 0), true))
          .hasSize(TAGS)
          .contains(new Row(CHUNK_TIME + 23, "tag0", 0.0));
    }
  }

  @Test
  void keptRowsCountAsHeapOfTheirSegment() {
    addSegment(shards.getFirst());
    var segment = (OnDemandRows) shards.getFirst().chunk.version().segments()[0].rows();
    Tables.rows(shards.getFirst().chunk, new Snapshot(csn, 0));
    long before = segment.retainedBytes();

    firstRows(shards, new Snapshot(csn, 0), true);

    assertThat(segment.retainedBytes()).isGreaterThan(before);
  }

  @Test
  void scansOfOneAmongManySeriesSearchASegmentOnlyOnceTheyHaveCostAShareOfThat() {
    ShardDouble shard = shards.getFirst();
    addManySeries(shard);
    var one = new ColumnRange(1, bytes("tag1500"), bytes("tag1500"));
    var none = new ColumnRange(1, bytes("zero"), bytes("zero"));
    var kept = shard.chunk.version().segments()[0].rows().indexes().firstRows();

    for (int run = 0; run < 100; run++) {
      assertThat(firstRows(shards, new Snapshot(csn, 0), true, none)).isEmpty();
    }
    assertThat(firstRows(shards, new Snapshot(csn, 0), true, one))
        .contains(new Row(99, "tag1500", 1500.0));
    assertThat(kept).isEmpty();

    for (int run = 0; run < 100; run++) {
      assertThat(firstRows(shards, new Snapshot(csn, 0), true, one))
          .contains(new Row(99, "tag1500", 1500.0));
    }
    assertThat(kept).hasSize(1);
  }

  @Test
  void fewBlocksAreReadInThePlaceOfManyFirstRows() {
    addManySeries(shards.getFirst());
    var snapshot = new Snapshot(csn, 0);
    assertThat(firstRows(shards, snapshot, true)).hasSize(3_000);

    assertThat(firstRows(shards, snapshot, true, new ColumnRange(2, 1500.0, 1500.0)))
        .contains(new Row(99, "tag1500", 1500.0))
        .hasSizeLessThan(3_000);
  }

  private void addManySeries(ShardDouble shard) {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < 300_000; i++) {
      int tag = 1_000 + i / 100;
      rows.add(new Row(i % 100, "tag" + tag, (double) tag));
    }
    append(shard, rows);
    shard.seal(0);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void rowsThatTieAreFoundInEveryBlockOfALongSeries() {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < 100_000; i++) {
      // The first and the last 1,100 rows of tag0 tie.
      int place = i % 50_000;
      long time = i < 50_000 ? Math.clamp(place, 1_099, 48_900) : place;
      rows.add(new Row(time, "tag" + i / 50_000, (double) i));
    }
    append(shards.getFirst(), rows);
    shards.getFirst().seal(0);

    for (boolean isDescending : new boolean[] {true, false}) {
      assertThat(new HashSet<>(firstRows(shards, new Snapshot(csn, 0), isDescending)))
          .hasSize(1_101)
          .isEqualTo(best(rows, isDescending, Long.MAX_VALUE));
    }
  }

  @Test
  void theFirstRowsAreFoundWhileChunksChange() {
    shards.forEach(this::addSegment);
    long oldest = csn;
    for (int step = 0; step < 150; step++) {
      ShardDouble changed = shards.get(random.nextInt(CHUNKS));
      switch (random.nextInt(12)) {
        case 0 -> {
          addSegment(changed);
          oldest = csn;
        }
        case 1, 2 -> deleteNewestOfATag(changed);
        case 3 -> append(changed, rows(changed, 3));
        default -> {}
      }
      var snapshot = new Snapshot(Math.max(oldest, csn - random.nextInt(3)), 0);
      boolean isDescending = random.nextInt(4) > 0;
      long edge = random.nextBoolean() ? Long.MAX_VALUE : random.nextLong(CHUNKS * CHUNK_TIME);
      List<ShardDouble> order = new ArrayList<>(isDescending ? shards.reversed() : shards);
      if (random.nextInt(5) == 0) {
        Collections.shuffle(order, random);
        order.removeLast();
      }
      List<Row> all = new ArrayList<>();
      order.forEach(shard -> all.addAll(Tables.rows(shard.chunk, snapshot)));

      List<Row> few = firstRows(order, snapshot, isDescending, new ColumnRange(0, null, edge));

      assertThat(best(few, isDescending, edge))
          .as("orrery.seed=%d, step %d", SEED, step)
          .isEqualTo(best(all, isDescending, edge));
    }
  }

  private void addSegment(ShardDouble shard) {
    append(shard, rows(shard, 600));
    shard.seal(0);
  }

  /** Rows of about half of the tags and of NULL, with few different times, so that some tie. */
  private List<Row> rows(ShardDouble shard, int count) {
    int[] tags = random.ints(TAGS / 2, 0, TAGS).toArray();
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int tag = tags[random.nextInt(tags.length)];
      long time = shard.chunk.info().rangeStart() + 5 * random.nextLong(CHUNK_TIME / 5);
      rows.add(new Row(time, tag == 0 ? null : "tag" + tag, random.nextDouble()));
    }
    return rows;
  }

  private void append(ShardDouble shard, List<Row> rows) {
    long at = ++csn;
    var batch = Tables.batch(rows);
    shard.apply((chunk, index) -> chunk.applyAppend(index, at, batch));
  }

  private void deleteNewestOfATag(ShardDouble shard) {
    List<Named> rows = Tables.scan(shard.chunk, new Snapshot(csn, 0));
    String tag = rows.get(random.nextInt(rows.size())).row().tag();
    long[] rowIds =
        rows.stream()
            .filter(each -> Objects.equals(tag, each.row().tag()))
            .sorted(Comparator.comparingLong(each -> -each.row().time()))
            .limit(random.nextBoolean() ? 2 : rows.size() - 1)
            .mapToLong(Named::rowId)
            .sorted()
            .toArray();
    long at = ++csn;
    shard.apply((chunk, index) -> chunk.applyStageDelete(index, at, 0, rowIds));
    shard.apply((chunk, index) -> chunk.applyResolve(index, at, at));
  }

  private static List<Row> firstRows(
      List<ShardDouble> order, Snapshot snapshot, boolean isDescending, ColumnRange... ranges) {
    var wanted = new ScanRequest.FirstOf(List.of(1), 0, isDescending);
    var scan = new FirstRowsScan(Tables.request(snapshot, ranges).with(wanted));
    List<Row> rows = new ArrayList<>();
    for (ShardDouble shard : order) {
      try (ScanCursor cursor = scan.open(shard.chunk)) {
        Tables.drain(cursor).forEach(each -> rows.add(each.row()));
      }
    }
    return rows;
  }

  /** All rows up to a time that have the best time of their tag. */
  private static Set<Row> best(List<Row> rows, boolean isDescending, long edge) {
    List<Row> wanted = rows.stream().filter(row -> row.time() <= edge).toList();
    Map<String, Long> times = new HashMap<>();
    for (Row row : wanted) {
      times.merge(String.valueOf(row.tag()), row.time(), isDescending ? Math::max : Math::min);
    }
    Set<Row> best = new HashSet<>(wanted);
    best.removeIf(row -> !Objects.equals(times.get(String.valueOf(row.tag())), row.time()));
    return best;
  }
}
