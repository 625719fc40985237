package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.codec.BlockRows;
import org.orrery.storage.codec.SampleSeries;

/** Segments with short series of different sorts, as tables of one value a row have them. */
class DenseSegmentTest {
  private static final int ROWS = 20 * Batch.ROWS_MAX;
  private static final int VALUE = 2;

  private final Random random = new Random(Long.getLong("orrery.seed", 5));
  private final SimFileStore files = new SimFileStore();

  private Vector[] rows(PhysicalKind kind) {
    List<SampleSeries> sorts =
        Stream.of(SampleSeries.values()).filter(each -> each.kind() == kind).toList();
    Vector[] columns = {
      new LongVector(ROWS),
      new LongVector(LongStream.range(0, ROWS).toArray()),
      Vector.allocate(kind, ROWS)
    };
    for (int first = 0; first < ROWS; ) {
      int count = Math.min(ROWS - first, random.nextInt(9) == 0 ? 1 : random.nextInt(100, 700));
      Vector series =
          sorts.get(random.nextInt(sorts.size())).draw(count, random.nextInt(9_999), random);
      BlockRows.copy(series, 0, columns[VALUE], first, count);
      Arrays.fill(((LongVector) columns[0]).values(), first, first + count, first);
      first += count;
    }
    return columns;
  }

  private SegmentSummary write(Path path, Vector[] rows, boolean isDense) {
    var key = List.of(new SortColumn(1, false, false), new SortColumn(2, false, false));
    var meta = new SegmentMeta(new UUID(1, 2), 16384, 1, 1, 0, 1, 2, 9, 9, key, 2);
    List<SegmentColumn> columns =
        IntStream.range(0, rows.length)
            .mapToObj(i -> new SegmentColumn(i + 1, rows[i].kind()))
            .toList();
    try (var writer = new SegmentWriter(files, path, meta, columns, isDense)) {
      writer.append(rows, 0, ROWS, 9);
      return writer.finish();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LONG", "DOUBLE", "NUMERIC"})
  void eachSeriesKeepsItsValuesInLessThanHalfTheRoom(PhysicalKind kind) {
    Vector[] rows = rows(kind);
    Path path = Path.of("dense.oseg");
    assertThat(write(path, rows, true).bytes())
        .isLessThan(write(Path.of("older.oseg"), rows, false).bytes() / 2);

    Vector block = Vector.allocate(kind, Batch.ROWS_MAX);
    var decoder = new BlockDecoder();
    try (SegmentReader reader = SegmentReader.open(files, path)) {
      for (int row = 0; row < ROWS; row++) {
        if (row % Batch.ROWS_MAX == 0) {
          reader.decode(VALUE, row / Batch.ROWS_MAX, block, decoder);
        }
        assertThat(SampleSeries.exactly(block, row % Batch.ROWS_MAX))
            .isEqualTo(SampleSeries.exactly(rows[VALUE], row));
      }
    }
  }
}
