package org.orrery.storage.chunk;

import java.lang.foreign.MemorySegment;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.StagedRows;

/**
 * Keeps the bodies of log entries with the hot rows that they brought, for {@code SegmentOrder}.
 * Runs on the shard's apply thread.
 */
public final class LogBodies {
  /** Fewer rows take little time to encode again, and their body takes much room for each. */
  public static final int ROWS_MIN = 128;

  private LogBodies() {}

  /**
   * Keeps the body whose rows were applied last.
   *
   * @param transactionId that staged them; 0 for committed rows
   */
  public static void keep(Chunk chunk, long transactionId, int rowCount, byte[] body) {
    ChunkVersion version = chunk.version();
    HotRows rows = version.active().rows();
    if (transactionId != 0) {
      StagedRows.Part[] parts = version.begunBy(transactionId).parts();
      rows = parts[parts.length - 1].rows();
    }
    rows.keep(new HotRows.Body(rows.rowCount() - rowCount, rowCount, MemorySegment.ofArray(body)));
  }

  /** Keeps the bodies of parts whose rows were all appended to a table from {@code firstRow} on. */
  static void copy(StagedRows.Part[] parts, HotRows target, int firstRow) {
    for (StagedRows.Part part : parts) {
      int offset = firstRow + (int) (part.first() - parts[0].first());
      for (HotRows.Body body : part.rows().bodies()) {
        target.keep(new HotRows.Body(offset + body.firstRow(), body.rowCount(), body.bytes()));
      }
    }
  }
}
