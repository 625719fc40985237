package org.orrery.storage.chunk.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.chunk.container.HotBlocks;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedRows;

/** Rows of a hot table, or a transaction's own staged rows. */
abstract class HotSource extends BlockSource {

  private final HotBlocks blocks;

  private HotSource(HotBlocks blocks, @Nullable DeletedRows hidden, @Nullable WantedRows wanted) {
    super(blocks.rowCount(), hidden, wanted);
    this.blocks = blocks;
  }

  @Override
  int nextUnpruned(int block) {
    int next = block;
    while (next < blockCount() && !blocks.isUnpruned(next)) {
      next++;
    }
    return next;
  }

  @Override
  @Nullable BlockStatistics statistics(int columnId, int block) {
    return blocks.statistics(columnId, block);
  }

  @Override
  int vectorRows() {
    return blockCount() == 0 ? 0 : rows(0);
  }

  @Override
  boolean hasColumn(int columnId) {
    return blocks.hasColumn(columnId);
  }

  @Override
  void read(int columnId, int block, @Nullable RowSelection wanted, Vector target) {
    blocks.column(columnId).read(block * Batch.ROWS_MAX, rows(block), wanted, target);
  }

  /** Committed rows. */
  static final class Committed extends HotSource {
    private final HotView table;
    private final ScanRequest request;
    private final long readTimestamp;

    Committed(HotView table, ScanRequest request, @Nullable DeletedRows hidden) {
      super(new HotBlocks(table.rows(), table.rowCount(), request), hidden, null);
      this.table = table;
      this.request = request;
      this.readTimestamp = request.snapshot().readTimestamp();
    }

    @Override
    BlockSource again() {
      return new Committed(table, request, deleted());
    }

    @Override
    boolean allCommitted(int from, int to) {
      return table.runs().allVisible(readTimestamp, from, to);
    }

    @Override
    void markCommitted(int from, int to, long[] mask) {
      table.runs().mark(readTimestamp, from, to, mask);
    }

    @Override
    void rowIds(int block, long[] target) {
      rowIds(RowIds.hot(table.firstArrival()), block, target);
    }
  }

  /** A part of the reader's own rows. */
  static final class Staged extends HotSource {
    private final StagedRows staged;
    private final StagedRows.Part part;
    private final ScanRequest request;

    Staged(
        StagedRows staged,
        StagedRows.Part part,
        ScanRequest request,
        @Nullable DeletedRows hidden,
        @Nullable WantedRows wanted) {
      super(new HotBlocks(part.rows(), part.count(), request), hidden, wanted);
      this.staged = staged;
      this.part = part;
      this.request = request;
    }

    @Override
    BlockSource again() {
      return new Staged(staged, part, request, deleted(), wantedAgain());
    }

    @Override
    boolean allCommitted(int from, int to) {
      return false;
    }

    @Override
    void markCommitted(int from, int to, long[] mask) {
      staged.mark(part.first() + from, part.first() + to, mask);
    }

    @Override
    void rowIds(int block, long[] target) {
      rowIds(RowIds.staged(part.first()), block, target);
    }
  }
}
