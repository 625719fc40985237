package org.orrery.storage.chunk;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Tables.Named;
import org.orrery.storage.chunk.Tables.Row;

/** Hot rows have statistics, and give the rows of series before a time as sealed rows do. */
class HotBlocksTest {
  private static final int SERIES = 10;
  private static final int ROWS = 8 * Batch.ROWS_MAX;
  private static final TableSchema SCHEMA = Tables.sortedBy(2, 2, 1).indexedBy(List.of());
  private static final FirstOf NEWEST = new FirstOf(List.of(1), 1, 0, FirstOf.End.GREATEST);
  private static final long NOW = 100;

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>());

  HotBlocksTest() {
    shard.apply((chunk, _) -> chunk.applySchema(SCHEMA));
  }

  private void append(int count, IntFunction<Row> row) {
    for (int from = 0; from < count; from += Batch.ROWS_MAX) {
      Batch batch =
          Tables.batch(
              IntStream.range(from, Math.min(count, from + Batch.ROWS_MAX)).mapToObj(row).toList());
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }
  }

  private void loadSeries(boolean isSealed) {
    append(ROWS, i -> new Row(i, "tag" + i % SERIES, (double) i));
    if (isSealed) {
      shard.seal(10);
    }
  }

  private static ScanRequest request(long readTimestamp, ColumnRange... ranges) {
    return new ScanRequest(
        SCHEMA, new int[] {0, 1, 2}, new Snapshot(readTimestamp, 0), List.of(ranges), null);
  }

  private List<Named> scan(ScanRequest request) {
    try (ScanCursor cursor = shard.chunk.cursor(request)) {
      return Tables.drain(cursor);
    }
  }

  private List<Long> newestTimes(long readTimestamp, ColumnRange... ranges) {
    return scan(request(readTimestamp, ranges).with(NEWEST)).stream()
        .map(each -> each.row().time())
        .sorted()
        .toList();
  }

  private List<BlockStatistics> statisticsOfValues() {
    var all = new ArrayList<BlockStatistics>();
    try (ScanCursor cursor = shard.chunk.cursor(request(NOW))) {
      while (cursor.next()) {
        all.add(requireNonNull(cursor.statistics(2)));
      }
    }
    return all;
  }

  @Test
  void rangesLeaveOutTheBlocksThatEndBeforeThemOrBeginBehind() {
    loadSeries(false);

    assertThat(scan(request(NOW, new ColumnRange(2, 1023.0, 1024.0)))).hasSize(2 * Batch.ROWS_MAX);
    assertThat(scan(request(NOW, new ColumnRange(2, 1024.0, 2047.0)))).hasSize(Batch.ROWS_MAX);
    assertThat(scan(request(NOW, new ColumnRange(0, null, -1L)))).isEmpty();
    assertThat(shard.chunk.timeSpan()).isEqualTo(new TimeSpan(0, ROWS - 1, ROWS));
  }

  @Test
  void statisticsKnowNullsAndNanAndFollowTheLastBlock() {
    append(Batch.ROWS_MAX, i -> new Row(i, "a", null));
    append(Batch.ROWS_MAX, i -> new Row(i, "a", i % 2 == 0 ? Double.NaN : i));
    append(1, i -> new Row(i, "a", Double.NaN));

    assertThat(statisticsOfValues())
        .containsExactly(
            new BlockStatistics(Batch.ROWS_MAX, null, null),
            new BlockStatistics(0, 1.0, Double.NaN),
            new BlockStatistics(0, Double.NaN, Double.NaN));

    append(1, i -> new Row(i, "a", -5.0));

    assertThat(statisticsOfValues()).last().isEqualTo(new BlockStatistics(0, -5.0, Double.NaN));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyTheAskedSeriesGiveTheirRowsBeforeATime(boolean isSealed) {
    loadSeries(isSealed);
    var before = new ColumnRange(0, null, 4_097L);
    var some = new ColumnRange(1, Tables.utf8("tag5"), Tables.utf8("tag9"));

    assertThat(newestTimes(NOW, before, some))
        .containsExactly(4_088L, 4_089L, 4_095L, 4_096L, 4_097L);
    assertThat(newestTimes(NOW, before)).hasSize(SERIES).startsWith(4_088L).endsWith(4_097L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theRowBeforeADeletedOneTakesItsPlace(boolean isSealed) {
    loadSeries(isSealed);
    var before = new ColumnRange(0, null, 5_000L);
    long[] deleted =
        scan(request(NOW)).stream()
            .filter(each -> each.row().time() == 5_000)
            .mapToLong(Named::rowId)
            .toArray();
    shard.apply((chunk, index) -> Tables.delete(chunk, index, 50, deleted));

    assertThat(newestTimes(49, before)).hasSize(SERIES).startsWith(4_991L).endsWith(5_000L);
    assertThat(newestTimes(50, before)).hasSize(SERIES).startsWith(4_990L).endsWith(4_999L);
  }
}
