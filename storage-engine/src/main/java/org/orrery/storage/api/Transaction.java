package org.orrery.storage.api;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.system.TransactionSnapshot;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * A transaction of one session; used by one thread at a time. Costs nothing until it writes. Writes
 * are staged at chunk owners and visible to this transaction only until {@link #commit} returns; a
 * failed call leaves the transaction usable for {@link #rollbackTo} and {@link #rollback} only.
 */
public interface Transaction extends AutoCloseable {

  /** How statements get snapshots. */
  enum Isolation {
    /** Each statement sees what is committed when it starts. */
    READ_COMMITTED,
    /** All statements see what the first one saw; a write conflict is {@code 40001}. */
    REPEATABLE_READ,
    /**
     * As {@link #REPEATABLE_READ}, and the commit fails with {@code 40001} unless all such
     * transactions could have run one after the other.
     */
    SERIALIZABLE,
    /** As {@link #SERIALIZABLE}, for a transaction that writes nothing that others see. */
    SERIALIZABLE_READ_ONLY,
    /**
     * As {@link #SERIALIZABLE_READ_ONLY}; the first snapshot waits until it is certain that the
     * commit will not fail.
     */
    SERIALIZABLE_DEFERRABLE;

    /** Whether all statements see what the first one saw. */
    public boolean isRepeatable() {
      return this != READ_COMMITTED;
    }
  }

  /** The transaction's number, which is given when it first writes or is asked for it. */
  long id();

  /**
   * The number that users see, given when it is first asked for. Numbers ascend, also over
   * restarts.
   */
  long number();

  /**
   * What an open transaction is known by; each is 0 until the transaction has it.
   *
   * @param id as {@link #id}
   * @param own as {@link #number}
   * @param oldestUnseen its snapshots see all transactions of lesser numbers
   */
  record Numbers(long id, long own, long oldestUnseen) {

    public static final Numbers NONE = new Numbers(0, 0, 0);
  }

  /** Its numbers so far; asking gives it none. Any thread. */
  Numbers numbers();

  /** The transactions that a snapshot of this one sees. */
  TransactionSnapshot seenBy(Snapshot snapshot);

  /** Whether the ended transaction of a number has committed; null when that is not known. */
  @Nullable Boolean hasCommitted(long number);

  /** Snapshot for a statement that starts now. Includes this transaction's writes so far. */
  Snapshot snapshot();

  /** Snapshot for a statement that only appends. It may lack this transaction's latest rows. */
  default Snapshot snapshotToAppend() {
    return snapshot();
  }

  /**
   * Appends the selected rows of a batch that has the schema's columns, in order. May return before
   * the rows are staged: errors surface here, in {@link #flush} or in {@link #commit}.
   *
   * @throws org.orrery.base.error.OrreryException {@code 23502} NULL in a NOT NULL column, {@code
   *     23505} duplicate key, {@code 53100}, {@code 53200}; a key that another open transaction
   *     holds is waited for
   */
  void append(TableSchema schema, Batch rows);

  /**
   * Like {@link #append}, for rows that each have all unique keys of a row that this transaction
   * has deleted. No other transaction can hold these keys, so they are not checked.
   */
  default void appendSuccessors(TableSchema schema, Batch rows) {
    append(schema, rows);
  }

  /**
   * Appends the selected rows whose keys are free. For each other row it gives the id of a row with
   * that key, which this transaction can {@link #read} and {@link #delete}. It may be newer than
   * any snapshot. Keys must differ within the batch; a key with NULL is free.
   *
   * @param arbiters the keys that decide; others are enforced as by {@link #append}
   * @param lock how the rows found are locked, so that they stay; null for not at all
   * @throws org.orrery.base.error.OrreryException as {@link #append}; {@code 40001} when a row
   *     found is newer than a snapshot that all statements share
   */
  KeyConflicts insert(
      TableSchema schema, Batch rows, List<UniqueKey> arbiters, @Nullable RowLock lock);

  /**
   * The chunk that each of the selected rows is in or goes to. A missing chunk is made; no reader
   * sees it before it has rows.
   *
   * @param rows the schema's columns first
   */
  long[] chunkIds(TableSchema schema, Batch rows);

  /**
   * Reads rows of a chunk by the first {@code count} ids, in the ids' order. A snapshot older than
   * the rows' deletion must be open.
   *
   * @param columns which columns of the schema, by position; the batch has these, in this order
   * @throws org.orrery.base.error.OrreryException {@code 40001} when the chunk was dropped
   */
  Batch read(TableSchema schema, long chunkId, int[] columns, long[] rowIds, int count);

  /**
   * The ids of the rows that this transaction has appended last to a chunk, at most a batch of
   * them, in their order. Waits until they are staged.
   */
  long[] lastStaged(long chunkId, int count);

  /**
   * Whether a row that {@link #insert} has found is this transaction's own, from after an open
   * savepoint.
   */
  boolean isAppendedSince(int savepoint, long chunkId, long rowId);

  /**
   * Deletes rows of a chunk that this statement's snapshot sees.
   *
   * @param rowIds ids from {@link ScanCursor#rowIds()}; the first {@code count} are used
   * @return rows deleted; those this transaction itself deleted before do not count
   * @throws org.orrery.base.error.OrreryException {@code 40001}, caused by {@link
   *     ConcurrentChange}, when another transaction has changed a row since the snapshot; what an
   *     open one holds is waited for
   */
  int delete(TableSchema schema, Snapshot snapshot, long chunkId, long[] rowIds, int count);

  /**
   * Like {@link #delete}, for rows that are replaced by rows with the same keys. This neither
   * blocks nor waits for a lock FOR KEY SHARE.
   */
  default int replace(
      TableSchema schema, Snapshot snapshot, long chunkId, long[] rowIds, int count) {
    return delete(schema, snapshot, chunkId, rowIds, count);
  }

  /**
   * Does {@link #replace} and {@link #appendSuccessors} for one row, which may take a single step.
   *
   * @param successor one selected row
   * @return false, with nothing appended, when this transaction has deleted the row before
   */
  default boolean replaceRow(
      TableSchema schema, Snapshot snapshot, long chunkId, long rowId, Batch successor) {
    if (replace(schema, snapshot, chunkId, new long[] {rowId}, 1) == 0) {
      return false;
    }
    appendSuccessors(schema, successor);
    return true;
  }

  /**
   * Locks rows of a chunk that this statement's snapshot sees, until the transaction ends or is
   * rolled back to before.
   *
   * @param rowIds ids from {@link ScanCursor#rowIds()}; the first {@code count} are used
   * @return for each row whether it is locked: not when another holds it and {@code wait} says to
   *     skip it, or this transaction has deleted it
   * @throws org.orrery.base.error.OrreryException {@code 40001} as by {@link #delete}; {@code
   *     55P03}
   */
  boolean[] lock(
      TableSchema schema,
      Snapshot snapshot,
      long chunkId,
      long[] rowIds,
      int count,
      RowLock lock,
      RowWait wait);

  /**
   * Begins to claim rows that a snapshot sees.
   *
   * @param keepsOrder whether they come in an order that others lock them in too
   */
  RowClaims claims(Snapshot snapshot, boolean keepsOrder);

  /**
   * Looks up keys among the newest rows, committed or this transaction's own. Locks the rows found
   * FOR KEY SHARE until the transaction ends or is rolled back to before. Waits for a transaction
   * that holds a row or is about to delete it. Other transactions' uncommitted rows are not found.
   * From {@link Isolation#REPEATABLE_READ} on, neither are rows newer than the snapshot.
   *
   * @param key one of the table's keys
   * @param keys the key's columns, in its order, then the partitioning columns of a hypertable that
   *     it lacks, in the order of the dimensions; a key with NULL is never there
   * @return for each selected row whether its key is there
   * @throws org.orrery.base.error.OrreryException {@code 40P01}, {@code 55P03}, {@code 57014}
   */
  boolean[] lockKeys(TableSchema schema, UniqueKey key, Batch keys);

  /** Snapshot of what is committed now, whatever the isolation, with this transaction's writes. */
  Snapshot newest();

  /** As {@link #newest()}, to read one table. It may lack the latest own rows of other tables. */
  default Snapshot newest(TableSchema schema) {
    return newest();
  }

  /**
   * Gives other transactions a snapshot of what is committed, for {@link #join}, until this one
   * ends.
   *
   * @return its read timestamp
   */
  long share();

  /**
   * Adopts a shared snapshot. The transaction must have no snapshot yet and be {@link
   * Isolation#isRepeatable}.
   *
   * @return false when no open transaction has it
   */
  boolean join(long readTimestamp);

  /** Waits until everything written so far is staged. Statements end with it. */
  void flush();

  /** Adds to the catalog changes that {@link #commit} applies atomically with the rows. */
  void change(CatalogEdit edit);

  /** As {@link #change}, for an edit that only makes or changes a session's own objects. */
  default void changeTemporary(CatalogEdit edit) {
    change(edit);
  }

  /**
   * Says that this transaction fills a new storage with the rows of another. After the commit,
   * older snapshots that scan the new storage read the rows of the other one. They fail with {@code
   * 40001} where only the new rows would do.
   *
   * @param isReadable whether the other storage is dropped and its rows still mean what they did;
   *     else all such scans fail
   */
  default void bequeath(long storageId, long heirId, boolean isReadable) {}

  /**
   * Fills a new storage with the newest rows of another. If the transaction keeps its snapshot, it
   * goes on seeing the rows of that snapshot, and cannot change those that others have changed.
   *
   * @param heir the table in the new storage
   * @param copy appends the rows that a snapshot sees of the other storage; called up to 3 times
   */
  default void copyRows(long storageId, TableSchema heir, Consumer<Snapshot> copy) {
    copy.accept(newest());
  }

  /**
   * What others have committed to a plain table between the timestamps of two of this transaction's
   * snapshots. The rows can be {@link #read}.
   */
  RowChanges changes(long storageId, long earlier, long later);

  /** Whether a storage was {@linkplain #bequeath put in another's place} after a snapshot. */
  default boolean isYoungerThan(long storageId, Snapshot snapshot) {
    return false;
  }

  /**
   * A snapshot that sees the rows which this transaction has {@linkplain #bequeath moved} into a
   * storage. One from before the move is advanced to its end, and so sees earlier own writes too.
   */
  default Snapshot withMovedRows(long storageId, Snapshot snapshot) {
    return snapshot;
  }

  /**
   * From now on each write and row lock uses the schema that {@code settled} makes of the given
   * one. Chunks adopt what is {@linkplain TableSchema#lasting lasting} of these schemas, and no
   * rollback undoes that.
   */
  default void settleSchemas(UnaryOperator<TableSchema> settled) {}

  /**
   * Says which rows of a hypertable a chunk holds: for this transaction from now on, for others
   * from its commit on. Chunks that are in the way must have been dropped by this transaction, and
   * no other transaction may use the table meanwhile.
   *
   * @param storageId the hypertable's storage
   * @param chunkId a chunk of it or of a plain table, which keeps its rows; 0 for a new one
   * @param number the number in its name, which no other chunk of the hypertable has
   * @param time its range of time
   * @param slices its slices of the dimensions beside time; the chunk covers a missing dimension
   *     whole
   * @param createdMicros when it counts as made, µs since 1970; 0 for when it was made
   * @return the chunk
   */
  default ChunkInfo place(
      long storageId,
      long chunkId,
      long number,
      Slice time,
      List<Slice> slices,
      long createdMicros) {
    var wanted = new ChunkInfo(chunkId, storageId, time.start(), time.end(), createdMicros, number);
    return place(List.of(new PlacedChunk(wanted, slices))).getFirst();
  }

  /**
   * Places many chunks at the cost of one; their ids, numbers and times of creation may be 0 too.
   */
  List<ChunkInfo> place(List<PlacedChunk> wanted);

  /** Places a chunk that keeps its time of creation. */
  default ChunkInfo place(
      long storageId, long chunkId, long number, Slice time, List<Slice> slices) {
    return place(storageId, chunkId, number, time, slices, 0);
  }

  /**
   * Begins a sub-transaction; returns its number for {@link #rollbackTo}. Earlier writes that fail
   * do so here, before it has begun.
   */
  int savepoint();

  /**
   * Undoes the writes and catalog changes since {@code savepoint}, which stays usable, and releases
   * the row locks taken since.
   */
  void rollbackTo(int savepoint);

  /**
   * Promises that there will be no rollback to {@code savepoint} or to a later one. The work since
   * then belongs to the enclosing sub-transaction, which keeps transactions with many savepoints
   * fast.
   */
  default void release(int savepoint) {}

  /**
   * Begins a sub-transaction that only serves to {@linkplain Snapshot#before hide} later writes
   * from a snapshot. Unlike a savepoint, a fence outlasts the release of earlier savepoints.
   */
  int fence();

  /** Says that no snapshot needs a {@link #fence} any more. Later savepoints stay. */
  void removeFence(int fence);

  /**
   * The snapshot on which a statement runs again after a {@link ConcurrentChange}; null when the
   * transaction's snapshot stays as it is. What the statement wrote must have been undone.
   */
  @Nullable Snapshot restart();

  /**
   * Does all runs of a statement that may {@link #restart}. From one run to the next, the statement
   * keeps its turn at a row that was changed while it waited.
   */
  default <T extends @Nullable Object> T keepingTurn(Supplier<T> runs) {
    return runs.get();
  }

  /**
   * Makes everything durable and visible at once.
   *
   * @throws org.orrery.base.error.OrreryException as {@link #append}; {@code 40001} when a catalog
   *     object was changed by another, or no serial order is left; {@code 08007} when the outcome
   *     is unknown
   */
  default void commit() {
    commit(true);
  }

  /**
   * Makes everything visible at once.
   *
   * @param isDurable whether to wait until it is durable; else the machine may lose the commit when
   *     it crashes within a few seconds, with all that came after it. Changes of the catalog wait
   *     in any case
   * @throws org.orrery.base.error.OrreryException as {@link #commit()}
   */
  void commit(boolean isDurable);

  /**
   * Makes everything durable, but visible only after {@link PreparedTransactions#end}, which fails
   * only if the node fails. The session has no transaction any more; the locks stay held.
   *
   * @param label says what the transaction is called from now on; it has {@link #number}
   * @param countMax how many prepared transactions there may be
   * @throws org.orrery.base.error.OrreryException as {@link #commit()}; {@code 42710} when another
   *     has the name, {@code 53200} when there are as many as there may be; the transaction is
   *     rolled back
   */
  void prepare(PreparedTransaction label, int countMax);

  /** Undoes everything. Idempotent; harmless after {@link #commit}. */
  void rollback();

  /** Same as {@link #rollback}. */
  @Override
  default void close() {
    rollback();
  }

  /** Called with the commit timestamp once {@link #commit} has succeeded. */
  void onCommit(LongConsumer action);

  /**
   * Registers an action that runs once when the work done until now is undone, by any kind of
   * rollback.
   */
  void onRollback(Runnable action);
}
