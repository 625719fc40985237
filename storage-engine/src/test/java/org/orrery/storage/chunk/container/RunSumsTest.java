package org.orrery.storage.chunk.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.DoubleVector;
import org.orrery.data.DoubleVector.Cut;
import org.orrery.data.RowSelection;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.ShardDouble;
import org.orrery.storage.chunk.Tables;
import org.orrery.storage.chunk.Tables.Row;

class RunSumsTest {

  private static final Snapshot NOW = new Snapshot(1000, 0);

  @Test
  void sumsAreKnownOnceTheyWereKept() {
    var sums = new RunSums(5000, new OpenSegments(1, 1 << 20));
    long widest = 1024L * Integer.MIN_VALUE;

    sums.keep(1, 0, 1024, Cut.NOWHERE, widest, 3);
    sums.keep(1, 1023, 1, Cut.NOWHERE, 7, 3);

    assertThat(sums.sum(1, 0, 1024)).isEqualTo(widest);
    assertThat(sums.sum(1, 1023, 1)).isEqualTo(7);
    assertThat(sums.exponent(1)).isEqualTo(3);
    assertThat(sums.sum(1, 1, 1023)).isEqualTo(DoubleVector.NO_SUM);
    assertThat(sums.sum(2, 0, 1024)).isEqualTo(DoubleVector.NO_SUM);
  }

  @Test
  void roomForMoreRunsOfOneBlockKeepsTheSumsOfItsNeighbours() {
    var sums = new RunSums(40 * 1024, new OpenSegments(1, 1 << 20));
    for (int block = 0; block < 40; block++) {
      sums.keep(block, 1000, 24, Cut.NOWHERE, -block, block % 16);
    }

    for (int first = 0; first < 30; first++) {
      sums.keep(7, first, 1, Cut.NOWHERE, first, 7);
    }

    for (int block = 0; block < 40; block++) {
      assertThat(sums.sum(block, 1000, 24)).isEqualTo(-block);
      assertThat(sums.exponent(block)).isEqualTo(block % 16);
    }
    for (int first = 0; first < 30; first++) {
      assertThat(sums.sum(7, first, 1)).isEqualTo(first);
    }
  }

  @Test
  void aBlockKeepsAFewRuns() {
    var sums = new RunSums(1024, new OpenSegments(1, 1 << 20));
    for (int first = 0; first < 1000; first++) {
      sums.keep(0, first, 10, Cut.NOWHERE, first, 0);
      assertThat(sums.sum(0, first, 10)).isEqualTo(first);
    }

    assertThat(sums.sum(0, 0, 10)).isEqualTo(DoubleVector.NO_SUM);
  }

  @Test
  void theEdgesOfRangesPushNoOtherRunsOut() {
    var sums = new RunSums(1024, new OpenSegments(1, 1 << 20));
    sums.keep(0, 300, 300, Cut.NOWHERE, 7, 0);

    for (int edge = 1; edge < 300; edge++) {
      sums.keep(0, edge, 300 - edge, Cut.AT_START, edge, 0);
      sums.keep(0, 600, edge, Cut.AT_END, -edge, 0);
    }

    assertThat(sums.sum(0, 300, 300)).isEqualTo(7);
    assertThat(sums.sum(0, 299, 1)).isEqualTo(299);
    assertThat(sums.sum(0, 600, 299)).isEqualTo(-299);
  }

  @Test
  void allWantedValuesAreThereAfterTheSumOfAnEdge() {
    var shard = new ShardDouble(new SimFileStore(), new TreeMap<>(), 1);
    var rows = new Row[1000];
    var random = new SplittableRandom(7);
    var walk = new long[rows.length + 1];
    for (int i = 0; i < rows.length; i++) {
      walk[i + 1] = walk[i] + random.nextInt(-3, 4);
      rows[i] = new Row(i, "tag", (double) walk[i]);
    }
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, Tables.batch(rows)));
    shard.seal(10);

    for (int edge = 1; edge < 300; edge += 37) {
      int gapEnd = 700 + edge;
      int[] wanted =
          IntStream.concat(IntStream.range(edge, 600 + edge / 4), IntStream.range(gapEnd, 1000))
              .toArray();
      try (ScanCursor cursor = shard.chunk.cursor(Tables.request(NOW))) {
        assertThat(cursor.next()).isTrue();
        var values = (DoubleVector) cursor.lateColumn(2, new RowSelection(wanted, wanted.length));

        assertThat(values.sum(edge, 300 - edge)).isEqualTo(Arrays.stream(walk, edge, 300).sum());
        assertThat(values.sum(300, 300)).isEqualTo(Arrays.stream(walk, 300, 600).sum());
        assertThat(values.sum(590, 10 + edge / 4))
            .isEqualTo(Arrays.stream(walk, 590, 600 + edge / 4).sum());
        assertThat(values.sum(gapEnd, 1000 - gapEnd))
            .isEqualTo(Arrays.stream(walk, gapEnd, 1000).sum());
        for (int row : wanted) {
          assertThat(values.getDouble(row)).isEqualTo((double) walk[row]);
        }
      }
    }
  }

  @Test
  void hotRowsKeepNothingOfTheSealedBlockBeforeThem() {
    var shard = new ShardDouble(new SimFileStore(), new TreeMap<>(), 1);
    var rows = new Row[100];
    Arrays.setAll(rows, i -> new Row(i, "tag", i + 0.5));
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, Tables.batch(rows)));
    shard.seal(10);
    var hot = new Row[] {new Row(100, "tag", 7.0), new Row(101, "tag", 8.0)};
    shard.apply((chunk, index) -> chunk.applyAppend(index, 20, Tables.batch(hot)));

    try (ScanCursor cursor = shard.chunk.cursor(Tables.request(NOW))) {
      assertThat(cursor.next()).isTrue();
      var sealed = (DoubleVector) cursor.lateColumn(2, new RowSelection(new int[] {50, 51}, 2));
      assertThat(sealed.getDouble(50)).isEqualTo(50.5);
      assertThat(cursor.next()).isTrue();
      var values = (DoubleVector) cursor.lateColumn(2, null);

      assertThat(values.sum(0, 2)).isEqualTo(DoubleVector.NO_SUM);
      assertThat(values.getDouble(1)).isEqualTo(8.0);
    }
  }

  @Test
  void aColumnIsReadWhenMoreIsWantedThanKnownSums() {
    var shard = new ShardDouble(new SimFileStore(), new TreeMap<>(), 1);
    var rows = new Row[100];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = new Row(i, "tag", i * 7 % 10 + 0.5);
    }
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, Tables.batch(rows)));
    shard.seal(10);

    for (int round = 0; round < 3; round++) {
      try (ScanCursor cursor = shard.chunk.cursor(Tables.request(NOW))) {
        assertThat(cursor.next()).isTrue();
        var values = (DoubleVector) cursor.lateColumn(2, null);
        assertThat(values.sum(0, 10)).isEqualTo(500);
        assertThat(values.exponent()).isEqualTo(1);
        assertThat(values.sum(round * 10, 2)).isEqualTo(80);
        assertThat(values.getDouble(99)).isEqualTo(3.5);
        assertThat(values.values()[0]).isEqualTo(0.5);
      }
    }
  }
}
