package org.orrery.storage.chunk.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.ShardDouble;
import org.orrery.storage.chunk.Tables;
import org.orrery.storage.chunk.Tables.Named;
import org.orrery.storage.chunk.Tables.Row;

/** Rows come in an index's order, the same that a scan gives, whatever has become of them. */
class OrderedCursorTest {

  private static final long OWN = 7;

  /** Some rows are deleted in stretches of this length. */
  private static final int STRETCH_ROWS = 40;

  private static final Comparator<Row> BY_TIME = Comparator.comparingLong(Row::time);
  private static final Comparator<Row> BY_VALUE =
      Comparator.comparing(Row::value, Comparator.nullsLast(Comparator.naturalOrder()));
  private static final Comparator<Row> BY_TAG =
      Comparator.comparing(Row::tag, Comparator.nullsLast(Comparator.naturalOrder()));

  private final SimFileStore store = new SimFileStore();
  private final ShardDouble shard = new ShardDouble(store, new TreeMap<>());
  private long csn = 10;
  private long time;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void ordersGiveWhatASortGives(long seed) {
    var random = new SplittableRandom(seed);
    for (int step = 0; step < 14; step++) {
      change(random);
      long old = Math.max(1, csn - random.nextInt(3));
      for (Snapshot snapshot : List.of(new Snapshot(csn, OWN), new Snapshot(old, 0))) {
        if (shard.chunk.version().segments().length == 0 || old == csn) {
          check(snapshot, random);
        }
      }
    }
  }

  private void change(SplittableRandom random) {
    csn++;
    long now = csn;
    switch (random.nextInt(9)) {
      case 0, 1, 2 -> {
        var batch = Tables.batch(rows(random, 1 + random.nextInt(1500)));
        shard.apply((chunk, index) -> chunk.applyAppend(index, now, batch));
      }
      case 3, 4 -> {
        long[] some = some(random, new Snapshot(now, 0));
        shard.apply((chunk, index) -> Tables.delete(chunk, index, now, some));
      }
      case 5 -> {
        var batch = Tables.batch(rows(random, 1 + random.nextInt(200)));
        shard.apply((chunk, index) -> chunk.applyStage(index, OWN, 0, batch));
      }
      case 6 -> {
        long[] some = some(random, new Snapshot(now, OWN));
        shard.apply((chunk, index) -> chunk.applyStageDelete(index, OWN, 0, some));
      }
      case 7 -> shard.seal(now);
      default -> shard.apply((chunk, index) -> chunk.applyResolve(index, OWN, now));
    }
  }

  private List<Row> rows(SplittableRandom random, int count) {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      time += random.nextInt(3);
      String tag = random.nextInt(9) == 0 ? null : "tag" + random.nextInt(5);
      Double value = random.nextInt(9) == 0 ? null : (double) random.nextInt(300);
      rows.add(new Row(random.nextInt(20) == 0 ? time / 2 : time, tag, value));
    }
    return rows;
  }

  private long[] some(SplittableRandom random, Snapshot snapshot) {
    int share = 2 + random.nextInt(30);
    return Tables.scan(shard.chunk, snapshot).stream()
        .mapToLong(Named::rowId)
        .filter(id -> random.nextInt(share) == 0 || id / STRETCH_ROWS % share == 0)
        .toArray();
  }

  private void check(Snapshot snapshot, SplittableRandom random) {
    boolean isDescending = random.nextBoolean();
    boolean areMoved = random.nextBoolean();
    check(snapshot, List.of(1), 0, isDescending, List.of(), false, BY_TIME);
    check(
        snapshot,
        List.of(3, 1),
        0,
        isDescending,
        List.of(),
        areMoved,
        BY_VALUE.thenComparing(BY_TIME));
    var low = new ColumnRange(2, (double) random.nextInt(300), null);
    Comparator<Row> byValue = BY_VALUE.thenComparing(BY_TIME);
    check(snapshot, List.of(3, 1), 0, isDescending, List.of(), false, byValue, low);
    byte[] tag = Tables.utf8("tag" + random.nextInt(6));
    check(
        snapshot,
        List.of(2, 1),
        1,
        isDescending,
        List.of(),
        false,
        BY_TIME,
        new ColumnRange(1, tag, tag));
    Comparator<Row> turned = BY_VALUE.thenComparing(BY_TIME.reversed());
    check(snapshot, List.of(3, 1), 0, isDescending, List.of(1), areMoved, turned);
    check(snapshot, List.of(3, 1), 0, isDescending, List.of(1), false, turned, low);
    check(
        snapshot,
        List.of(2, 1),
        0,
        isDescending,
        List.of(1),
        false,
        BY_TAG.thenComparing(BY_TIME.reversed()));
    checkFirst(snapshot, isDescending);
  }

  private void check(
      Snapshot snapshot,
      List<Integer> columnIds,
      int fixed,
      boolean isDescending,
      List<Integer> turns,
      boolean areNullsMoved,
      Comparator<Row> ascending,
      ColumnRange... ranges) {
    ScanRequest request = Tables.request(snapshot, ranges);
    var order =
        new IndexOrder(columnIds, fixed, isDescending, turns, areNullsMoved, 1 + 20 * fixed);
    List<Row> found = new ArrayList<>();
    try (ScanCursor cursor =
        Objects.requireNonNull(Chunk.inOrder(List.of(shard.chunk), request, order))) {
      Tables.drain(cursor).forEach(each -> found.add(each.row()));
    }
    List<Row> expected =
        new ArrayList<>(
            Tables.rows(shard.chunk, snapshot).stream().filter(row -> isIn(row, ranges)).toList());
    Comparator<Row> wanted = isDescending ? ascending.reversed() : ascending;
    if (areNullsMoved) {
      Comparator<Row> byNull = Comparator.comparing(row -> row.value() == null);
      wanted = (isDescending ? byNull : byNull.reversed()).thenComparing(wanted);
    }
    expected.sort(wanted);
    assertThat(found).hasSameSizeAs(expected);
    for (int i = 0; i < found.size(); i++) {
      assertThat(wanted.compare(found.get(i), expected.get(i)))
          .as("%s at %d: %s, %s", order, i, found.get(i), expected.get(i))
          .isZero();
    }
    assertThat(new HashSet<>(found)).isEqualTo(new HashSet<>(expected));
  }

  private static boolean isIn(Row row, ColumnRange... ranges) {
    for (ColumnRange range : ranges) {
      boolean isIn =
          range.column() == 1
              ? row.tag() != null && Arrays.equals(Tables.utf8(row.tag()), (byte[]) range.low())
              : row.value() != null && range.low() instanceof Double low && row.value() >= low;
      if (!isIn) {
        return false;
      }
    }
    return true;
  }

  /** The first rows of each tag are among those that a scan for them gives. */
  private void checkFirst(Snapshot snapshot, boolean isDescending) {
    ScanRequest request = Tables.request(snapshot).with(new FirstOf(List.of(1), 0, isDescending));
    List<Row> few;
    try (ScanCursor cursor = shard.chunk.cursor(request)) {
      few = Tables.drain(cursor).stream().map(Named::row).toList();
    }
    List<Row> all = Tables.rows(shard.chunk, snapshot);
    assertThat(all).containsAll(few);
    assertThat(firstOfTags(few, isDescending)).isEqualTo(firstOfTags(all, isDescending));
  }

  private static List<Row> firstOfTags(List<Row> rows, boolean isDescending) {
    Comparator<Row> byTime = isDescending ? BY_TIME.reversed() : BY_TIME;
    List<Row> sorted = new ArrayList<>(rows);
    sorted.sort(BY_TAG.thenComparing(byTime).thenComparing(BY_VALUE));
    List<Row> first = new ArrayList<>();
    for (Row row : sorted) {
      if (first.isEmpty() || BY_TAG.compare(first.getLast(), row) != 0) {
        first.add(row);
      }
    }
    return first;
  }
}
