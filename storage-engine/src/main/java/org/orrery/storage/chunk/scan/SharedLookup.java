package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;

/**
 * Lets other threads read the rows that a look-up has found in a chunk's segments. A second look-up
 * might find them otherwise, so they get those of the first. Rows in memory stay with its cursor.
 *
 * @param found the sources of that cursor, which begin with one for each segment
 */
record SharedLookup(
    ChunkVersion version, ScanRequest request, List<BlockSource> found, Stripes stripes)
    implements ChunkCursor.Sharing {
  /** Null when there is nothing to share. */
  static @Nullable SharedLookup of(
      ChunkVersion version, ScanRequest request, List<BlockSource> found, Stripes stripes) {
    return request.firstOf() == null && stripes.areSeveral()
        ? new SharedLookup(version, request, found, stripes)
        : null;
  }

  @Override
  public @Nullable ScanCursor join() {
    SegmentView[] segments = version.segments();
    Stripes sealed = stripes.within(found.subList(0, segments.length));
    var readers = new ArrayList<SealedRows.Reader>();
    var sources = new ArrayList<BlockSource>();
    ScanCursor cursor = null;
    try {
      for (int i = 0; i < segments.length; i++) {
        SealedRows.Reader reader = sealed.hasMore() ? segments[i].rows().open() : null;
        if (reader == null) {
          return null;
        }
        readers.add(reader);
        sources.add(again(found.get(i), segments[i], reader));
      }
      cursor =
          sources.isEmpty()
              ? null
              : new ChunkCursor(
                  request, sources, Batch.ROWS_MAX, version.translations(), sealed, this);
      return cursor;
    } finally {
      if (cursor == null) {
        readers.forEach(SealedRows.Reader::close);
      }
    }
  }

  private BlockSource again(BlockSource first, SegmentView segment, SealedRows.Reader reader) {
    if (first instanceof FoundRowsSource gathered) {
      return gathered.with(reader);
    }
    long readTimestamp = request.snapshot().readTimestamp();
    return new SegmentSource(
        segment, reader, readTimestamp, request, first.deleted(), first.wantedAgain());
  }
}
