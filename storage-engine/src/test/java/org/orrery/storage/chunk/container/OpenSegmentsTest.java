package org.orrery.storage.chunk.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.ShardDouble;
import org.orrery.storage.chunk.Tables;
import org.orrery.storage.chunk.Tables.Row;

/** Segments are open while they are read; of the others one. */
class OpenSegmentsTest {

  private static final int SEGMENTS = 6;
  private static final Snapshot NOW = new Snapshot(1000, 0);

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>(), 1);

  @BeforeEach
  void seal() {
    for (int i = 0; i < SEGMENTS; i++) {
      long time = i * 100L;
      shard.apply(
          (chunk, index) ->
              chunk.applyAppend(index, 10 + time, Tables.batch(new Row(time, "tag", 1.0))));
      shard.seal(10 + time);
    }
  }

  @Test
  void segmentsThatNobodyReadsAreClosedAndOpenedAgain() {
    assertThat(shard.files.openSegments().count()).isOne();

    for (int i = 0; i < 3; i++) {
      assertThat(Tables.rows(shard.chunk, NOW)).hasSize(SEGMENTS);
      shard.files.openSegments().refresh();
      assertThat(shard.files.openSegments().count()).isOne();
    }
    for (SegmentView segment : shard.chunk.version().segments()) {
      assertThat(segment.rows().meta().chunkId()).isEqualTo(42);
      assertThat(segment.rows().hasColumn(1)).isTrue();
    }

    assertThat(shard.files.openSegments().count()).isOne();
  }

  @Test
  void aSegmentThatIsReadStaysOpen() {
    ScanCursor cursor = shard.chunk.cursor(Tables.request(NOW));
    assertThat(shard.files.openSegments().count()).isEqualTo(SEGMENTS);

    assertThat(Tables.rows(shard.chunk, NOW)).hasSize(SEGMENTS);

    assertThat(Tables.drain(cursor)).hasSize(SEGMENTS);
    cursor.close();
    assertThat(Tables.rows(shard.chunk, NOW)).hasSize(SEGMENTS);
    shard.chunk.version().segments()[0].rows().hasColumn(1);
  }

  @Test
  void statisticsOfBlocksStayWithinTheirLimitWhileTheirSegmentsStayOpen() {
    long bytesMax = 20_000;
    var open = new OpenSegments(64, bytesMax);
    var large = new ShardDouble(new SimFileStore(), open);
    for (int block = 0; block < 5 * 40; block++) {
      long time = block;
      List<Row> rows = Collections.nCopies(Batch.ROWS_MAX, new Row(time, "tag", 1.0));
      large.apply((chunk, index) -> chunk.applyAppend(index, 10 + time, Tables.batch(rows)));
      if (block % 40 == 39) {
        large.seal(10 + time);
      }
    }

    for (int round = 0; round < 2; round++) {
      long block = 0;
      for (SegmentView segment : large.chunk.version().segments()) {
        for (ColumnSchema column : Tables.CPU.columns()) {
          assertThat(segment.rows().statistics(column.columnId(), 0)).isNotNull();
          assertThat(open.weighStatistics()).isLessThanOrEqualTo(bytesMax);
        }
        int time = Tables.CPU.columns().getFirst().columnId();
        assertThat(segment.rows().statistics(time, 7))
            .isEqualTo(new BlockStatistics(0, block + 7, block + 7));
        block += 40;
      }
    }

    assertThat(open.weighStatistics()).isPositive();
    assertThat(open.count()).isEqualTo(5);
  }

  @Test
  void pagesThatFillTheirRoomStayUntilARefreshOrUntilSumsNeedIt() {
    var open = new OpenSegments(64, 8_000);

    assertThat(open.admitsPage(3_000)).isTrue();
    assertThat(open.admitsPage(1)).isFalse();
    open.refresh();
    assertThat(open.admitsPage(3_000)).isTrue();
    open.keeps(1_000);
    assertThat(open.admitsPage(1)).isFalse();
    open.keeps(1_000);
    assertThat(open.admitsPage(1_001)).isFalse();
    assertThat(open.admitsPage(1_000)).isTrue();
  }

  @Test
  void aSegmentThatWasClosedIsRemovedWithItsChunk() throws Exception {
    shard.chunk.drop();

    assertThat(shard.files.files().list(ShardDouble.SEGMENTS)).isEmpty();
    assertThat(shard.files.openSegments().count()).isZero();
  }
}
