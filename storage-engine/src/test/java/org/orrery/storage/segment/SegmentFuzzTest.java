package org.orrery.storage.segment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Fuzzer;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

class SegmentFuzzTest {

  private static final Path PATH = Path.of("1.oseg");

  private static final SegmentMeta META =
      new SegmentMeta(
          new UUID(7, 11),
          16384,
          3,
          1,
          0,
          10,
          20,
          5,
          6,
          List.of(new SortColumn(1, true, false)),
          1);

  private static byte[] segment(List<SegmentColumn> columns, int rows) {
    var files = new SimFileStore();
    var vectors = new Vector[columns.size()];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = Vector.allocate(columns.get(i).kind(), rows);
      for (int row = 0; row < rows; row++) {
        if (vectors[i] instanceof LongVector times) {
          times.setLong(row, (rows - row) * 10L);
        } else if (row % 3 > 0) {
          vectors[i].setNull(row);
        }
      }
    }
    try (var writer = new SegmentWriter(files, PATH, META, columns, /* isDense= */ true)) {
      writer.append(vectors, 0, rows / 2, 5);
      writer.append(vectors, rows / 2, rows - rows / 2, 6);
      writer.finish();
    }
    return files.content(PATH);
  }

  @Test
  void aDamagedSegmentIsReportedAndNothingElseHappens() {
    List<SegmentColumn> columns = new ArrayList<>();
    List<byte[]> seeds = new ArrayList<>();
    for (PhysicalKind kind : PhysicalKind.values()) {
      columns.add(new SegmentColumn(columns.size() + 1, kind));
      seeds.add(SegmentFuzz.input(segment(columns, 40)));
    }

    Fuzzer.run(SegmentFuzz.class, seeds);
  }
}
