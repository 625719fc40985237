package org.orrery.sql.exec;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.system.TransactionSnapshot;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.KeyConflicts;
import org.orrery.storage.api.PlacedChunk;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.api.RowClaims;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * A transaction that nobody else meets: every row can be locked. What a test has to say itself
 * fails until it does.
 */
public abstract class TransactionDouble implements Transaction {

  private static UnsupportedOperationException unexpected() {
    return new UnsupportedOperationException("the test did not expect this call");
  }

  @Override
  public long id() {
    return 1;
  }

  @Override
  public long number() {
    return 1;
  }

  @Override
  public Numbers numbers() {
    return new Numbers(id(), number(), 0);
  }

  @Override
  public @Nullable Boolean hasCommitted(long number) {
    return null;
  }

  @Override
  public TransactionSnapshot seenBy(Snapshot snapshot) {
    throw unexpected();
  }

  @Override
  public RowChanges changes(long storageId, long earlier, long later) {
    throw unexpected();
  }

  @Override
  public Snapshot newest() {
    return snapshot();
  }

  @Override
  public KeyConflicts insert(
      TableSchema schema, Batch rows, List<UniqueKey> arbiters, @Nullable RowLock lock) {
    throw unexpected();
  }

  @Override
  public List<ChunkInfo> place(List<PlacedChunk> wanted) {
    throw unexpected();
  }

  @Override
  public long[] chunkIds(TableSchema schema, Batch rows) {
    throw unexpected();
  }

  @Override
  public Batch read(TableSchema schema, long chunkId, int[] columns, long[] rowIds, int count) {
    throw unexpected();
  }

  @Override
  public long[] lastStaged(long chunkId, int count) {
    throw unexpected();
  }

  @Override
  public boolean isAppendedSince(int savepoint, long chunkId, long rowId) {
    throw unexpected();
  }

  @Override
  public RowClaims claims(Snapshot snapshot, boolean keepsOrder) {
    throw new AssertionError("no statement runs again");
  }

  @Override
  public boolean[] lock(
      TableSchema schema,
      Snapshot snapshot,
      long chunkId,
      long[] rowIds,
      int count,
      RowLock lock,
      RowWait wait) {
    boolean[] locked = new boolean[count];
    Arrays.fill(locked, true);
    return locked;
  }

  @Override
  public boolean[] lockKeys(TableSchema schema, UniqueKey key, Batch keys) {
    throw unexpected();
  }

  @Override
  public long share() {
    throw unexpected();
  }

  @Override
  public boolean join(long readTimestamp) {
    throw unexpected();
  }

  @Override
  public void flush() {}

  @Override
  public void change(CatalogEdit edit) {
    throw unexpected();
  }

  @Override
  public void prepare(PreparedTransaction label, int countMax) {
    throw unexpected();
  }

  @Override
  public int fence() {
    return savepoint();
  }

  @Override
  public void removeFence(int fence) {}

  @Override
  public @Nullable Snapshot restart() {
    return null;
  }
}
