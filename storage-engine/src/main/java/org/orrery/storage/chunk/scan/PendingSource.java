package org.orrery.storage.chunk.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedRows;

/** The reader's own rows in a pending segment. */
final class PendingSource extends SegmentSource {

  private final StagedRows staged;
  private final PendingSegment pending;

  /** Rows of {@code pending}; closes {@code reader}. */
  PendingSource(
      PendingSegment pending,
      StagedRows staged,
      SealedRows.Reader reader,
      ScanRequest request,
      @Nullable DeletedRows hidden,
      @Nullable WantedRows found) {
    super(
        pending.rows(),
        null,
        RowIds.staged(pending.first()),
        reader,
        request.snapshot().readTimestamp(),
        request,
        hidden,
        found);
    this.staged = staged;
    this.pending = pending;
  }

  @Override
  PendingSource with(SealedRows.Reader own, ScanRequest same) {
    return new PendingSource(pending, staged, own, same, deleted(), wantedAgain());
  }

  @Override
  boolean allCommitted(int from, int to) {
    return false;
  }

  @Override
  void markCommitted(int from, int to, long[] mask) {
    staged.mark(pending.first() + from, pending.first() + to, mask);
  }
}
