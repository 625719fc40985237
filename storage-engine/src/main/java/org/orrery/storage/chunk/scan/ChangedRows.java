package org.orrery.storage.chunk.scan;

import java.util.stream.LongStream;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.hot.VersionRuns;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;
import org.roaringbitmap.RoaringBitmap;

/** Compares what two timestamps see of a chunk, without reading a column. One use, one thread. */
public final class ChangedRows {
  private final LongStream.Builder added = LongStream.builder();
  private final LongStream.Builder gone = LongStream.builder();

  private ChangedRows() {}

  /** The changes of a chunk. A snapshot that is not younger than {@code earlier} must be open. */
  public static RowChanges between(long chunkId, ChunkVersion version, long earlier, long later) {
    var changes = new ChangedRows();
    for (SegmentView segment : version.segments()) {
      changes.add(
          RowIds.sealed(segment.file().container(), 0),
          unseen(segment, earlier),
          unseen(segment, later));
    }
    for (HotView table : version.hot()) {
      changes.add(RowIds.hot(table.firstArrival()), unseen(table, earlier), unseen(table, later));
    }
    return new RowChanges(chunkId, changes.added.build().toArray(), changes.gone.build().toArray());
  }

  /** The rows of one commit, also those that are deleted. An older snapshot must be open. */
  public static long[] addedBy(ChunkVersion version, long csn) {
    LongStream.Builder ids = LongStream.builder();
    for (SegmentView segment : version.segments()) {
      RowVersions versions = segment.versions();
      if (versions != null && segment.file().maxCsn() >= csn) {
        long first = RowIds.sealed(segment.file().container(), 0);
        versions.forEachOf(csn, segment.file().rowCount(), row -> ids.add(first + row));
      }
    }
    for (HotView table : version.hot()) {
      VersionRuns runs = table.runs();
      long first = RowIds.hot(table.firstArrival());
      for (int run = 0; run < runs.count(); run++) {
        if (runs.csn(run) == csn) {
          LongStream.range(first + (run == 0 ? 0 : runs.end(run - 1)), first + runs.end(run))
              .forEach(ids);
        }
      }
    }
    return ids.build().toArray();
  }

  private void add(long firstRowId, RoaringBitmap unseenEarlier, RoaringBitmap unseenLater) {
    RoaringBitmap.andNot(unseenEarlier, unseenLater)
        .forEach((int row) -> added.add(firstRowId + row));
    RoaringBitmap.andNot(unseenLater, unseenEarlier)
        .forEach((int row) -> gone.add(firstRowId + row));
  }

  private static RoaringBitmap unseen(SegmentView segment, long timestamp) {
    RowVersions versions = segment.versions();
    RoaringBitmap younger =
        versions == null || segment.file().maxCsn() <= timestamp
            ? new RoaringBitmap()
            : versions.committedAfter(timestamp, segment.file().rowCount());
    return withDeleted(younger, segment.deletes(), timestamp);
  }

  private static RoaringBitmap unseen(HotView table, long timestamp) {
    var younger = new RoaringBitmap();
    VersionRuns runs = table.runs();
    for (int run = 0; run < runs.count(); run++) {
      if (runs.csn(run) > timestamp) {
        younger.add(run == 0 ? 0L : runs.end(run - 1), (long) runs.end(run));
      }
    }
    return withDeleted(younger, table.deletes(), timestamp);
  }

  private static RoaringBitmap withDeleted(RoaringBitmap rows, DeleteSet deletes, long timestamp) {
    DeletedRows deleted = deletes.visible(timestamp);
    if (deleted != null) {
      rows.or(deleted.rows());
    }
    return rows;
  }
}
