package org.orrery.storage.chunk;

import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.mvcc.StagedRows;

/** Ids of rows that a transaction has staged. */
public final class StagedRowIds {

  private StagedRowIds() {}

  /** The chunk's version, for a transaction that may learn the ids of its staged rows from it. */
  static ChunkVersion lasting(Chunk chunk, long transactionId) {
    ChunkVersion version = chunk.version();
    StagedRows staged = version.stagedOf(transactionId);
    if (staged == null) {
      return version;
    }
    staged.numbers().keep();
    return chunk.version();
  }

  /** The chunk's version, for the transaction of a scan. */
  static ChunkVersion lasting(Chunk chunk, ScanRequest request) {
    return lasting(chunk, request.snapshot().transactionId());
  }

  /** Whether a transaction has staged a row in a sub-transaction or a later one. */
  public static boolean isSince(Chunk chunk, long transactionId, long rowId, int sub) {
    StagedRows staged = RowIds.isStaged(rowId) ? chunk.version().stagedOf(transactionId) : null;
    return staged != null && staged.subOf(RowIds.number(rowId)) >= sub;
  }

  /** The ids of the rows that a transaction has staged last in a chunk, at most a batch. */
  public static long[] last(Chunk chunk, long transactionId, int count) {
    ChunkVersion version = lasting(chunk, transactionId);
    StagedRows staged = version.stagedOf(transactionId);
    if (staged == null || staged.rowCount() < count || count > Batch.ROWS_MAX) {
      throw Invariant.broken("the transaction has not staged such a batch in the chunk");
    }
    long[] rowIds = new long[count];
    for (int i = 0; i < count; i++) {
      long row = staged.rowCount() - count + i;
      boolean isSealed = row < staged.sealedRows();
      rowIds[i] =
          RowIds.staged(isSealed ? version.pendingOf(transactionId, row).numberOf(row) : row);
    }
    return rowIds;
  }
}
