package org.orrery.cluster.keepers;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentWriter;

/** Real segment files of random numbers. */
public final class SampleSegments {

  private SampleSegments() {}

  /** The bytes of a segment with two columns; the same for the same arguments. */
  public static byte[] of(long seed, int rows) {
    var random = new SplittableRandom(seed);
    Vector[] vectors = {new LongVector(rows), new LongVector(rows)};
    for (Vector vector : vectors) {
      Arrays.setAll(((LongVector) vector).values(), _ -> random.nextLong());
    }
    var meta =
        new SegmentMeta(
            new UUID(1, 1), 1, 1, 1, 0, 1, 1, 1, 1, List.of(), SegmentMeta.NO_TIME_COLUMN);
    var columns =
        List.of(new SegmentColumn(1, PhysicalKind.LONG), new SegmentColumn(2, PhysicalKind.LONG));
    var files = new SimFileStore();
    Path path = Path.of("segment");
    try (var writer = new SegmentWriter(files, path, meta, columns, /* isDense= */ true)) {
      writer.append(vectors, 0, rows, 1);
      var _ = writer.finish();
    }
    return files.content(path);
  }
}
