package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Tables.Named;
import org.orrery.storage.chunk.Tables.Row;

/** Short times in a segment that is sorted by series, with a block for each. */
class TimeLookupTest {

  private static final int SERIES = 32;
  private static final int ROWS = SERIES * Batch.ROWS_MAX;
  private static final TableSchema SCHEMA = Tables.sortedBy(2, 2, 1).indexedBy(List.of());
  private static final long NOW = 100;

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>());

  /** The value of a row is its number. */
  private void load(IntToLongFunction time) {
    shard.apply((chunk, _) -> chunk.applySchema(SCHEMA));
    for (int from = 0; from < ROWS; from += Batch.ROWS_MAX) {
      Batch batch =
          Tables.batch(
              IntStream.range(from, from + Batch.ROWS_MAX)
                  .mapToObj(i -> new Row(time.applyAsLong(i), "tag" + i % SERIES, (double) i))
                  .toList());
      shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
    }
    shard.seal(10);
  }

  private List<Named> scan(long readTimestamp, ColumnRange... ranges) {
    var snapshot = new Snapshot(readTimestamp, 0);
    var request = new ScanRequest(SCHEMA, new int[] {0, 1, 2}, snapshot, List.of(ranges), null);
    try (ScanCursor cursor = shard.chunk.cursor(request)) {
      return Tables.drain(cursor);
    }
  }

  private static List<Named> within(List<Named> rows, long low, long high) {
    return rows.stream()
        .filter(each -> each.row().time() >= low && each.row().time() <= high)
        .toList();
  }

  @Test
  void aMomentIsLookedUpFromItsSecondScanOn() {
    load(i -> i * 7L);
    var moment = new ColumnRange(0, 7000L, 7000L);

    assertThat(scan(NOW, moment)).hasSize(ROWS);
    assertThat(scan(NOW, moment)).hasSizeLessThan(16).anyMatch(each -> each.row().time() == 7000);
    assertThat(shard.chunk.timeSpan()).isEqualTo(new TimeSpan(0, 7L * (ROWS - 1), ROWS));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1, 1",
    "-50000, 13, 1",
    "0, 1, 32",
    "-9223372036854775808, 1000003, 1",
    "9223372036854743040, 1, 1",
    "-4611686018427387904, 281474976710656, 1"
  })
  void rangesGiveTheRowsOfAWholeScanInItsOrder(long first, long step, int rowsATime) {
    IntToLongFunction time = i -> first + (i / rowsATime) * step;
    load(time);
    List<Named> all = scan(NOW);
    var random = new Random(first);

    for (int round = 0; round < 40; round++) {
      int from = round == 0 ? 0 : round == 1 ? ROWS - 1 : random.nextInt(ROWS);
      long low = time.applyAsLong(from);
      long high = time.applyAsLong(Math.min(ROWS - 1, from + random.nextInt(300)));
      var _ = scan(NOW, new ColumnRange(0, low, high));
      List<Named> found = scan(NOW, new ColumnRange(0, low, high));

      assertThat(within(found, low, high)).isEqualTo(within(all, low, high));
      assertThat(found).hasSizeLessThanOrEqualTo(Batch.ROWS_MAX);
    }
  }

  @Test
  void listedTimesOfOneCellGiveItsRowsOnce() {
    load(i -> i);
    var listed = new ColumnRange(0, -5L, 9000L, List.of(-5L, 4000L, 4001L, 9000L));
    var _ = scan(NOW, listed);

    assertThat(scan(NOW, listed))
        .extracting(each -> each.row().time())
        .contains(4000L, 4001L, 9000L)
        .doesNotHaveDuplicates()
        .hasSizeLessThan(32);
  }

  @Test
  void aDeletedRowIsFoundForOlderSnapshotsOnly() {
    load(i -> i);
    var moment = new ColumnRange(0, 7000L, 7000L);
    Named row = within(scan(NOW, moment), 7000, 7000).getFirst();

    shard.apply((chunk, index) -> Tables.delete(chunk, index, 50, new long[] {row.rowId()}));

    assertThat(scan(49, moment)).contains(row).hasSizeLessThan(16);
    assertThat(scan(50, moment)).doesNotContain(row);
  }

  @Test
  void timesThatCrowdInOneSliceAreScanned() {
    load(i -> i == 0 ? 1L << 40 : i);
    var moment = new ColumnRange(0, 7000L, 7000L);
    var _ = scan(NOW, moment);

    assertThat(scan(NOW, moment)).hasSize(ROWS);
  }
}
