package org.orrery.sql.exec;

import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.CatalogStore;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.DamagedSegment;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.PreparedTransactions;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockSpace;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;

/** Tables without locks, indexes or segments. What a test has to say itself fails until it does. */
public abstract class TablesDouble implements TableAccess {

  private static UnsupportedOperationException unexpected() {
    return new UnsupportedOperationException("the test did not expect this call");
  }

  @Override
  public CatalogStore catalog() {
    throw unexpected();
  }

  @Override
  public SequenceStore sequences() {
    throw unexpected();
  }

  @Override
  public LockSpace locks() {
    return new NoLocks();
  }

  @Override
  public PreparedTransactions prepared() {
    return new NonePrepared();
  }

  @Override
  public Transaction begin(Transaction.Isolation isolation, SessionLocks locks) {
    throw unexpected();
  }

  @Override
  public @Nullable ChunkInfo chunk(long chunkId) {
    return null;
  }

  @Override
  public @Nullable ChunkInfo numbered(long storageId, long number) {
    ChunkInfo chunk = chunk(number);
    return chunk != null && chunk.storageId() == storageId ? chunk : null;
  }

  @Override
  public long lastChunkId() {
    return 0;
  }

  @Override
  public List<Slice> slices(long chunkId) {
    return List.of();
  }

  @Override
  public List<Split> splits(ScanRequest request) {
    throw unexpected();
  }

  @Override
  public ScanCursor open(ScanRequest request, Split split) {
    throw unexpected();
  }

  @Override
  public void buildIndexes(TableSchema schema, Runnable checkCancelled, LongConsumer rowsDone) {}

  @Override
  public void renewIndexes(TableSchema schema, Runnable checkCancelled, LongConsumer rowsDone) {}

  @Override
  public @Nullable TimeSpan timeSpan(Split split) {
    return null;
  }

  @Override
  public @Nullable OrderedScan openInOrder(
      ScanRequest request, List<Split> splits, IndexOrder order) {
    return null;
  }

  @Override
  public void dropIndex(long storageId, List<Integer> columnIds) {}

  @Override
  public void checkpoint(Runnable checkCancelled) {}

  @Override
  public double rowsEstimate(long storageId) {
    throw unexpected();
  }

  @Override
  public boolean compact(
      TableSchema schema, long chunkId, MergeScope scope, Runnable checkCancelled) {
    return false;
  }

  @Override
  public List<DamagedSegment> damagedSegments() {
    return List.of();
  }

  @Override
  public ChunkSize size(long chunkId) {
    throw unexpected();
  }

  @Override
  public boolean hasOpenChanges(long chunkId, Snapshot snapshot) {
    return false;
  }
}
