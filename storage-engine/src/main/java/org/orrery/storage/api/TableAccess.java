package org.orrery.storage.api;

import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.lock.LockSpace;
import org.orrery.storage.api.lock.LockWaits;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.TableSchema;

/** All tables of the database, wherever their chunks are. Thread-safe. */
public interface TableAccess extends ChunkLookup {

  /** The catalog's storage. */
  CatalogStore catalog();

  /** Values of sequences. */
  SequenceStore sequences();

  /** Locks. */
  LockSpace locks();

  /** Transactions that wait for their second phase. */
  PreparedTransactions prepared();

  /** Starts a transaction of a session, whose transaction locks are released when it ends. */
  Transaction begin(Transaction.Isolation isolation, SessionLocks locks);

  /** Starts a transaction that belongs to no session. */
  default Transaction begin(Transaction.Isolation isolation) {
    return begin(isolation, locks().open(LockWaits.UNLIMITED));
  }

  /**
   * The chunks of a storage, by range, that hold rows which {@code snapshot} sees, or saw before
   * they were deleted. Uses an interval index: the cost grows with the answer.
   */
  List<ChunkInfo> chunks(long storageId, Snapshot snapshot);

  /**
   * The chunks that a scan must read, by range, after exclusion by the request's time range. The
   * list must not be changed; a long one may be {@link SuccessiveSplits}.
   */
  List<Split> splits(ScanRequest request);

  /** Opens a split of {@link #splits}. The snapshot of the request must stay in use meanwhile. */
  ScanCursor open(ScanRequest request, Split split);

  /** How often this node has asked others for bytes of segments, for all statements together. */
  default long awayReads() {
    return 0;
  }

  /** Whether a read of this thread has waited long for this node's disk since it last asked. */
  default boolean takeDiskWait() {
    return false;
  }

  /**
   * What a scan has learnt of its first splits.
   *
   * @param readsBlocks false if statistics may be enough
   * @param isDiskSlow whether this node's own segments are worth preparing too
   * @param onDiskWait is run by a thread whose preparing has waited for the disk
   */
  record Outlook(boolean readsBlocks, boolean isDiskSlow, Runnable onDiskWait) {}

  /**
   * Says that a split will soon be opened. What is slow to read of it is then fetched in the
   * background. Never waits or fails.
   *
   * @param isStillWanted is asked on another thread
   */
  default void prepare(
      ScanRequest request, Split split, Outlook outlook, BooleanSupplier isStillWanted) {}

  /**
   * Opens the splits of one scan that has {@link ScanRequest#firstOf}, in any thread. A split may
   * lack the rows that are worse than rows of the splits before it, so the best should come first.
   */
  default Function<Split, ScanCursor> firstRows(ScanRequest request) {
    return split -> open(request, split);
  }

  /**
   * Turns ids of {@link ScanCursor#rowIds()} into the ids that the chunk's rows had at one moment,
   * even after they have moved. It serves any thread, while the caller's transaction is open.
   *
   * @param timestamp of a snapshot that this transaction holds; {@code Long.MAX_VALUE} for now
   */
  default LongUnaryOperator lastingIds(long chunkId, long timestamp) {
    return LongUnaryOperator.identity();
  }

  /**
   * Holds a split in place of opening it, which touches no file.
   *
   * @return null when only {@link #open} can read the split
   */
  default @Nullable HeldScan hold(ScanRequest request, Split split) {
    return null;
  }

  /**
   * Builds the indexes of a table's schema for the sealed rows. The schema may be uncommitted.
   * Other rows are indexed when they are sealed, or in the background.
   *
   * @param checkCancelled throws to stop the work; called often, on any thread
   * @param rowsDone takes the rows of each segment that is done, on any thread
   */
  void buildIndexes(TableSchema schema, Runnable checkCancelled, LongConsumer rowsDone);

  /**
   * Writes the existing files of a schema's indexes anew. A file is replaced only by a whole one,
   * so a failure leaves none missing. The arguments are those of {@link #buildIndexes}.
   */
  void renewIndexes(TableSchema schema, Runnable checkCancelled, LongConsumer rowsDone);

  /**
   * Opens splits to be read together in the order of an index. All rows that the cursor gives are
   * visible, and none has statistics. Rows are looked up one by one: a few cost little, but a whole
   * table costs more than a scan and a sort.
   *
   * @return null when a split has not the order at hand
   */
  @Nullable OrderedScan openInOrder(ScanRequest request, List<Split> splits, IndexOrder order);

  /**
   * Ascending values of a column that cut the rows of some splits into portions, which cost little
   * more to read one by one than together. None if the rows are in another order.
   *
   * @param column position in {@link TableSchema#columns()}
   * @param portionRows the least size of a portion, roughly
   */
  default List<Object> cuts(ScanRequest request, List<Split> splits, int column, long portionRows) {
    return List.of();
  }

  /** The times of the rows in a hypertable's chunk; null when they are not known. */
  @Nullable TimeSpan timeSpan(Split split);

  /**
   * Removes the index by some columns of a table; it is built anew if it turns out to be needed.
   */
  void dropIndex(long storageId, List<Integer> columnIds);

  /**
   * Moves all committed rows into sealed files, so that the next start begins from the newest
   * state. Blocks until done.
   *
   * @param checkCancelled throws to end the wait; what was begun goes on then
   */
  void checkpoint(Runnable checkCancelled);

  /**
   * Waits until the rows of a storage are sealed that the background is sealing, or is about to.
   *
   * @param checkCancelled as for {@link #checkpoint}
   * @throws org.orrery.base.error.OrreryException {@code 53100}, {@code 53200}
   */
  default void awaitSealing(long storageId, Runnable checkCancelled) {}

  /**
   * Seals a chunk's committed rows and merges its sealed files, sorted as the schema says. Blocks
   * until done. Rows that an older open snapshot tells apart stay where they are.
   *
   * @param schema the table's, which the chunk has from now on if its own is older
   * @param checkCancelled called now and then; throws to give up
   * @return whether there was anything to do
   * @throws org.orrery.base.error.OrreryException {@code 53100}, {@code XX001}
   */
  boolean compact(TableSchema schema, long chunkId, MergeScope scope, Runnable checkCancelled);

  /** The position up to which the log is durable, in bytes since its first entry. */
  default long durableLsn() {
    return 0;
  }

  /** The sealed files in which damage was found since the start. */
  Collection<DamagedSegment> damagedSegments();

  /** Size of a chunk. */
  ChunkSize size(long chunkId);

  /** Whether a snapshot's transaction has changed rows of a chunk and not committed yet. */
  boolean hasOpenChanges(long chunkId, Snapshot snapshot);

  /**
   * Bytes of the files by which a chunk's sealed rows are looked up by some columns; 0 where they
   * are sorted by them.
   */
  default long indexBytes(long chunkId, List<Integer> columnIds) {
    return 0;
  }

  /**
   * Whether writes may have {@linkplain TableSchema#isTentative tentative} schemas, which older
   * nodes do not know.
   */
  default boolean takesTentativeSchemas() {
    return false;
  }

  /**
   * The greatest {@link TableSchema#lastProvisionalId} of the chunks that a storage's readers may
   * meet.
   */
  default int lastProvisionalId(long storageId) {
    return 0;
  }

  /** About how many committed rows a storage has. Looks at a few chunks, however many there are. */
  double rowsEstimate(long storageId);

  /**
   * The same with the rows that an open transaction has added.
   *
   * @param transactionId as {@link Snapshot#transactionId}
   */
  default double rowsEstimate(long storageId, long transactionId) {
    return rowsEstimate(storageId);
  }

  /**
   * How big a chunk is.
   *
   * @param rowCount rows, less those deleted
   * @param deletedCount rows deleted that files or memory still hold
   * @param hotBytes memory of rows not yet sealed
   * @param segmentBytes bytes of sealed files
   */
  record ChunkSize(long rowCount, long deletedCount, long hotBytes, long segmentBytes) {}
}
