package org.orrery.storage.api;

import org.orrery.storage.api.schema.TableSchema;

/**
 * Locks rows for a statement that can {@link Transaction#restart}; holders are waited for. For a
 * row that another transaction has replaced, it locks the newest version. It finds none that has
 * another {@linkplain TableSchema#identity identity} or lies in another chunk. The locks outlast
 * rollbacks to savepoints that were set within {@link Transaction#keepingTurn}.
 */
public interface RowClaims {

  /**
   * Claims at most a batch of rows of a chunk.
   *
   * @throws org.orrery.base.error.OrreryException {@code 40001} as by {@link Transaction#delete},
   *     when nothing is known of a row any more
   */
  RowClaim[] take(TableSchema schema, long chunkId, long[] rowIds, RowLock lock);

  /** Returns once all newest versions are locked, and the next snapshot sees them. */
  void finish();
}
