package org.orrery.storage.chunk.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.segment.BlockDecoder;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentReader;
import org.orrery.storage.segment.SegmentWriter;

/** Merged runs are in the order of a stable sort, also where keys begin alike. */
class IndexRunMergeTest {

  private static final SegmentMeta META =
      new SegmentMeta(
          new UUID(7, 11), 16384, 3, 1, 0, 10, 20, 0, 0, List.of(), SegmentMeta.NO_TIME_COLUMN);
  private static final Path RUNS = Path.of("runs");
  private static final Path MERGED = Path.of("merged");

  private record Entry(@Nullable Object key, long ordinal) {}

  private static final Comparator<Entry> BY_KEY =
      (a, b) ->
          a.key == null || b.key == null
              ? Boolean.compare(a.key == null, b.key == null)
              : PlainOrder.compare(a.key, b.key);

  private static Object key(PhysicalKind kind, Draws draws) {
    if (kind == PhysicalKind.LONG) {
      return draws.anyLong();
    }
    if (kind == PhysicalKind.DOUBLE) {
      return draws.oneOf(-0.0, 0.0, Double.NaN, Double.POSITIVE_INFINITY, (double) draws.anyLong());
    }
    var text = new StringBuilder(draws.oneOf("", "sixsix", "\377".repeat(7)));
    for (int i = draws.between(0, 3); i > 0; i--) {
      text.append(draws.oneOf("\0", "a", "\377"));
    }
    return text.toString().getBytes(ISO_8859_1);
  }

  @ParameterizedTest
  @EnumSource(names = {"LONG", "DOUBLE", "BYTES"})
  void entriesComeByKeyAndThenByOrdinal(PhysicalKind kind) {
    Draws.repeat(20, draws -> check(kind, draws));
  }

  private static void check(PhysicalKind kind, Draws draws) {
    var files = new SimFileStore();
    var columns = List.of(new SegmentColumn(1, kind), new SegmentColumn(2, PhysicalKind.LONG));
    var all = new ArrayList<Entry>();
    var starts = new ArrayList<Integer>();
    try (var writer = new SegmentWriter(files, RUNS, META, columns, /* isDense= */ false)) {
      for (int runs = draws.between(2, 5); runs > 0; runs--) {
        int first = all.size();
        starts.add(first / Batch.ROWS_MAX);
        for (int i = runs == 1 ? draws.between(1, 3000) : 2 * Batch.ROWS_MAX; i > 0; i--) {
          all.add(new Entry(draws.oneIn(20) ? null : key(kind, draws), all.size()));
        }
        all.stream().skip(first).sorted(BY_KEY).forEach(entry -> append(entry, kind, writer));
      }
      writer.finish();
    }

    try (SegmentReader source = SegmentReader.open(files, RUNS);
        var writer = new SegmentWriter(files, MERGED, META, columns, /* isDense= */ false)) {
      IndexRunMerge.merge(source, starts, writer);
      writer.finish();
    }

    assertThat(ordinals(files)).isEqualTo(all.stream().sorted(BY_KEY).map(Entry::ordinal).toList());
  }

  private static void append(Entry entry, PhysicalKind kind, SegmentWriter writer) {
    Vector[] row = {Vector.allocate(kind, 1), new LongVector(1)};
    row[0].set(0, entry.key);
    row[1].set(0, entry.ordinal);
    writer.append(row, 0, 1, 0);
  }

  private static List<Long> ordinals(SimFileStore files) {
    var ordinals = new ArrayList<Long>();
    var values = new LongVector(Batch.ROWS_MAX);
    try (SegmentReader reader = SegmentReader.open(files, MERGED)) {
      for (int block = 0; block < reader.blockCount(); block++) {
        reader.decode(1, block, values, new BlockDecoder());
        for (int row = 0; row < reader.blockRows(block); row++) {
          ordinals.add(values.getLong(row));
        }
      }
    }
    return ordinals;
  }
}
