package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.Tables.Row;

class SharedScanTest {

  private static final Snapshot NOW = new Snapshot(100, 0);
  private static final int SEALED = 150_000;
  private static final int HOT = 70_000;

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>());

  @BeforeEach
  void fill() {
    append(0, SEALED);
    shard.seal(10);
    append(SEALED, SEALED + HOT);
  }

  private void append(int from, int to) {
    for (int first = from; first < to; first += 10_000) {
      List<Row> rows = new ArrayList<>();
      for (int i = first; i < Math.min(to, first + 10_000); i++) {
        rows.add(new Row(i, "tag" + i % 7, (double) i));
      }
      var batch = Tables.batch(rows);
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }
  }

  private static void read(ScanCursor cursor, List<Long> times) {
    int[] visible = cursor.visible();
    for (int i = 0; i < cursor.visibleCount(); i++) {
      times.add((Long) cursor.column(0).get(visible == null ? i : visible[i]));
    }
  }

  /** The times that cursors give which join each other at random. */
  private List<Long> readTogether(ScanRequest request, SplittableRandom random) {
    List<Long> times = new ArrayList<>();
    List<ScanCursor> readers = new ArrayList<>();
    readers.add(shard.chunk.cursor(request));
    int joined = 0;
    while (!readers.isEmpty()) {
      ScanCursor reader = readers.get(random.nextInt(readers.size()));
      if (joined == 0 || random.nextInt(50) == 0) {
        ScanCursor another = reader.join();
        if (another != null) {
          readers.add(another);
          joined++;
        }
      }
      if (reader.next()) {
        read(reader, times);
      } else {
        reader.close();
        readers.remove(reader);
      }
    }
    assertThat(joined).isPositive();
    return times;
  }

  @Test
  void cursorsThatReadTogetherGiveEachRowToOneOfThem() {
    var random = new SplittableRandom(1);
    for (int round = 0; round < 5; round++) {
      List<Long> times = readTogether(Tables.request(NOW), random);
      assertThat(times).hasSize(SEALED + HOT);
      assertThat(new HashSet<>(times)).hasSize(SEALED + HOT);
    }
  }

  @Test
  void whoJoinsReadsTheSameVersionOfTheChunk() {
    List<Long> times = new ArrayList<>();
    try (ScanCursor first = shard.chunk.cursor(Tables.request(NOW))) {
      assertThat(first.next()).isTrue();
      read(first, times);
      shard.seal(10);
      append(SEALED + HOT, SEALED + HOT + 40_000);
      try (ScanCursor second = first.join()) {
        while (second != null && second.next()) {
          read(second, times);
        }
      }
      while (first.next()) {
        read(first, times);
      }
    }
    assertThat(new HashSet<>(times)).hasSize(SEALED + HOT).hasSameSizeAs(times);
  }

  @Test
  void cursorsShareWhatAnIndexHasFound() {
    var random = new SplittableRandom(1);
    ScanRequest request = Tables.request(NOW, new ColumnRange(2, SEALED - 200.0, SEALED + 99.0));
    for (int round = 0; round < 5; round++) {
      assertThat(readTogether(request, random)).hasSize(300).doesNotHaveDuplicates();
    }
  }

  @Test
  void cursorsThatAreSplitOffGiveWhatAnIndexHasFound() {
    ScanRequest request = Tables.request(NOW, new ColumnRange(2, SEALED - 200.0, SEALED + 99.0));
    List<Long> times = new ArrayList<>();
    int cursorCount = 0;
    for (ScanCursor rest = shard.chunk.cursor(request); rest != null; cursorCount++) {
      try (ScanCursor stretch = rest) {
        rest = stretch.split(1);
        while (stretch.next()) {
          read(stretch, times);
        }
      }
    }

    List<Long> expected = new ArrayList<>();
    try (ScanCursor whole = shard.chunk.cursor(request)) {
      while (whole.next()) {
        read(whole, expected);
      }
    }
    assertThat(cursorCount).isGreaterThan(1);
    assertThat(times).hasSize(300).isEqualTo(expected);
  }
}
