package org.orrery.storage.chunk;

import java.util.Arrays;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.manifest.ChunkState;

/**
 * How much of the log a chunk's durable state holds already, so that a replay skips it. Only the
 * apply thread changes it; any thread may ask for {@link #replayFrom}.
 */
final class ReplayBounds {

  private long rowsIndex;
  private long deletesIndex;
  private long sealedArrivals;
  private volatile long replayFrom;

  /** Of a chunk that the log entry with this index creates. */
  ReplayBounds(long index) {
    this.rowsIndex = index - 1;
    this.deletesIndex = index - 1;
    this.replayFrom = index;
  }

  /** As the manifest has it. */
  ReplayBounds(ChunkState state) {
    this.rowsIndex = state.coveredIndex();
    this.deletesIndex = state.deletesIndex();
    this.replayFrom = state.replayFrom();
    this.sealedArrivals = state.sealedArrivals();
  }

  /** Segments hold the committed rows of all entries up to this index. */
  long rowsIndex() {
    return rowsIndex;
  }

  /** The first log index that a restart needs. */
  long replayFrom() {
    return replayFrom;
  }

  /** The segment of a hot table is in the manifest. */
  void sealed(FrozenHot source) {
    sealedArrivals = source.table().firstArrival() + source.table().rowCount();
    rowsIndex = source.index();
    deletesIndex = source.index();
    replayFrom = source.replayFrom();
  }

  /** A checkpoint's state is in the manifest. */
  void checkpointed(ChunkState state) {
    rowsIndex = Math.max(rowsIndex, state.coveredIndex());
    replayFrom = Math.max(replayFrom, state.replayFrom());
  }

  /**
   * The present ids of rows, without the rows whose deletion the recovered state holds already.
   *
   * @param sealedRows how many of the transaction's staged rows are in pending segments
   */
  long[] presentIds(
      ChunkVersion version, long chunkId, long index, long[] rowIds, long sealedRows) {
    long[] current = new long[rowIds.length];
    int count = 0;
    for (long rowId : rowIds) {
      boolean isSealed =
          RowIds.isHot(rowId)
              ? RowIds.arrival(rowId) < sealedArrivals
              : !RowIds.isStaged(rowId) || RowIds.number(rowId) < sealedRows;
      if (isSealed && index <= deletesIndex) {
        continue;
      }
      long id = version.translate(rowId);
      if (isSealed && RowIds.isHot(id)) {
        throw OrreryException.of(
            SqlState.DATA_CORRUPTED, "former row ids of chunk %d are lost", chunkId);
      }
      if (id != RowIds.NONE) {
        current[count++] = id;
      }
    }
    return Arrays.copyOf(current, count);
  }
}
