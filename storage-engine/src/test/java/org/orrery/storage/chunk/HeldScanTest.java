package org.orrery.storage.chunk;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Draws;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.chunk.remote.PieceFiles;
import org.orrery.storage.chunk.scan.HeldSegments;
import org.orrery.storage.chunk.seal.CompactionLimits;

/** Scans in pieces give the rows of a plain scan, here and on a node that has only the files. */
class HeldScanTest {
  private static final Snapshot NOW = new Snapshot(100, 0);

  private final SimFileStore store = new SimFileStore();
  private final ShardDouble shard = new ShardDouble(store, new TreeMap<>());
  private final PieceFiles elsewhere = new PieceFiles(store, new OpenSegments(8, 1 << 20));

  /** Two segments, of which the second has two commits; hot rows; deletes at 40 in all three. */
  @BeforeEach
  void fill() {
    append(0, 100_000, 10);
    shard.seal(10);
    append(100_000, 140_000, 20);
    append(140_000, 150_000, 30);
    shard.seal(30);
    append(150_000, 160_000, 35);
    var names = new ArrayList<Long>();
    try (ScanCursor all = shard.chunk.cursor(Tables.request(NOW))) {
      while (all.next()) {
        names.add(all.rowIds()[7]);
      }
    }
    long[] deleted = names.stream().mapToLong(Long::longValue).toArray();
    shard.apply((chunk, index) -> Tables.delete(chunk, index, 40, deleted));
  }

  private void append(int from, int to, long csn) {
    for (int first = from; first < to; first += 10_000) {
      var batch =
          Tables.batch(
              IntStream.range(first, first + 10_000)
                  .mapToObj(i -> new Row(i, "tag" + i % 7, (double) i))
                  .toList());
      shard.apply((chunk, index) -> chunk.applyAppend(index, csn, batch));
    }
  }

  private static List<Long> times(@Nullable ScanCursor opened, int blocksMax) {
    var times = new ArrayList<Long>();
    for (int block = 0; opened != null && block < blocksMax && opened.next(); block++) {
      int[] visible = opened.visible();
      for (int i = 0; i < opened.visibleCount(); i++) {
        times.add((Long) opened.column(0).get(visible == null ? i : visible[i]));
      }
    }
    return times;
  }

  private static List<Long> times(@Nullable ScanCursor opened) {
    try (opened) {
      return times(opened, Integer.MAX_VALUE);
    }
  }

  /** Cuts each piece at random, and reads each part here or elsewhere. */
  private List<Long> inPieces(HeldScan held, ScanRequest request, SplittableRandom random) {
    List<Long> times = times(held.openRest(request));
    for (SealedPiece piece : held.pieces()) {
      for (int first = piece.firstStripe(); first < piece.endStripe(); ) {
        SealedPiece cut = piece.part(first, random.nextInt(first, piece.endStripe()) + 1);
        first = cut.endStripe();
        times.addAll(
            times(random.nextBoolean() ? held.open(cut) : elsewhere.opener(request).apply(cut)));
      }
    }
    return times;
  }

  private static void assertSame(List<Long> actual, List<Long> expected) {
    assertThat(actual.stream().sorted().toList()).isEqualTo(expected.stream().sorted().toList());
  }

  @Test
  void piecesHoldWhatEachSnapshotSees() {
    var random = new SplittableRandom(1);
    for (long timestamp : new long[] {5, 10, 25, 30, 39, 40}) {
      ScanRequest request = Tables.request(new Snapshot(timestamp, 0));
      try (HeldScan held = requireNonNull(HeldSegments.of(shard.chunk.version(), request))) {
        assertSame(inPieces(held, request, random), times(shard.chunk.cursor(request)));
      }
    }
  }

  @Test
  void wholePiecesWithoutHiddenRowsGiveOnlyTheFirstRowsOfKeys() {
    var newest = new ScanRequest.FirstOf(List.of(1), 0, true);
    ScanRequest request = Tables.request(new Snapshot(30, 0)).with(newest);
    try (HeldScan held = requireNonNull(HeldSegments.of(shard.chunk.version(), request))) {
      SealedPiece older = held.pieces().getFirst();
      var opener = elsewhere.opener(request);

      assertSame(times(opener.apply(held.pieces().getLast())), range(149_993, 150_000));
      assertThat(times(opener.apply(older))).isEmpty();
      assertSame(times(elsewhere.opener(request).apply(older)), range(99_993, 100_000));
      assertSame(times(held.open(older)), range(99_993, 100_000));
      assertThat(times(opener.apply(older.part(0, 1)))).hasSize((int) older.rowsOf(0));
    }
    ScanRequest earlier = Tables.request(new Snapshot(25, 0)).with(newest);
    try (HeldScan held = requireNonNull(HeldSegments.of(shard.chunk.version(), earlier))) {
      assertSame(
          times(elsewhere.opener(earlier).apply(held.pieces().getLast())), range(100_000, 140_000));
    }
  }

  private static List<Long> range(long from, long to) {
    return LongStream.range(from, to).boxed().toList();
  }

  @Test
  void cursorHandsOverWhatItHasNotBegun() {
    var random = new SplittableRandom(2);
    ScanRequest request = Tables.request(NOW);
    List<Long> all = times(shard.chunk.cursor(request));
    for (int blocks : new int[] {0, 1, 32, 33, 97, 99, 130}) {
      ScanCursor cursor = shard.chunk.cursor(request);
      List<Long> times = times(cursor, blocks);
      try (HeldScan held = requireNonNull(cursor.handOver())) {
        times.addAll(times(cursor));
        times.addAll(inPieces(held, request, random));
      }
      assertSame(times, all);
    }
  }

  @Test
  void splitCursorsGiveAllRowsInTheirOrder() {
    Draws.repeat(
        20,
        draws -> {
          long low = draws.between(0, 120_000);
          var range = new ScanRequest.ColumnRange(0, low, low + draws.between(0, 160_000));
          ScanRequest request = Tables.request(new Snapshot(draws.between(10, 45), 0), range);
          ScanCursor rest = shard.chunk.cursor(request);
          List<Long> times = times(rest, draws.between(0, 40));
          times.addAll(inStretches(rest, draws));
          assertThat(times).isEqualTo(times(shard.chunk.cursor(request)));
        });
  }

  @Test
  void aCursorThatIsSplitOffHandsOverWhatItHasNotBegun() {
    ScanRequest request = Tables.request(NOW);
    List<Long> all = times(shard.chunk.cursor(request));
    Draws.repeat(
        10,
        draws -> {
          ScanCursor first = shard.chunk.cursor(request);
          ScanCursor rest = requireNonNull(first.split(draws.between(0, 90)));
          assertThat(first.handOver()).isNull();
          List<Long> times = times(first);
          try (HeldScan held = requireNonNull(rest.handOver())) {
            times.addAll(inStretches(rest, draws));
            for (SealedPiece piece : held.pieces()) {
              int cut = draws.between(piece.firstStripe(), piece.endStripe() - 1) + 1;
              times.addAll(inStretches(held.open(piece.part(piece.firstStripe(), cut)), draws));
              if (cut < piece.endStripe()) {
                times.addAll(inStretches(held.open(piece.part(cut, piece.endStripe())), draws));
              }
            }
          }
          assertSame(times, all);
        });
  }

  /** Splits a cursor again and again. */
  private static List<Long> inStretches(ScanCursor whole, Draws draws) {
    var times = new ArrayList<Long>();
    for (ScanCursor rest = whole; rest != null; ) {
      int blocks = draws.between(0, 40);
      ScanCursor stretch = rest;
      rest = stretch.split(blocks);
      List<Long> own = times(stretch);
      assertThat(own.size()).isLessThanOrEqualTo(blocks * Batch.ROWS_MAX);
      times.addAll(own);
    }
    return times;
  }

  @Test
  void aCursorThatIsSplitAfterAMergeLosesNoRow() {
    ScanRequest request = Tables.request(NOW);
    List<Long> all = times(shard.chunk.cursor(request));
    ScanCursor cursor = shard.chunk.cursor(request);
    shard.horizon.advance(50);
    assertThat(shard.compactFully(CompactionLimits.DEFAULT, 100)).isTrue();

    ScanCursor rest = cursor.split(3);
    List<Long> times = times(cursor);
    times.addAll(times(rest));

    assertThat(times).isEqualTo(all);
  }

  @Test
  void heldSegmentsOutliveTheirMerge() {
    ScanRequest request = Tables.request(NOW);
    List<Long> all = times(shard.chunk.cursor(request));
    HeldScan held = requireNonNull(HeldSegments.of(shard.chunk.version(), request));
    SealedPiece first = held.pieces().getFirst();
    shard.horizon.advance(50);
    assertThat(shard.compactFully(CompactionLimits.DEFAULT, 100)).isTrue();

    assertSame(inPieces(held, request, new SplittableRandom(3)), all);
    assertThat(shard.files.exists(Path.of(first.path()))).isTrue();
    held.close();
    assertThat(shard.files.exists(Path.of(first.path()))).isFalse();

    elsewhere.closeIdle();
    elsewhere.closeIdle();
    assertThat(elsewhere.knows(first)).isFalse();
    assertThatThrownBy(() -> elsewhere.opener(request).apply(first))
        .isInstanceOf(OrreryException.class);
  }
}
