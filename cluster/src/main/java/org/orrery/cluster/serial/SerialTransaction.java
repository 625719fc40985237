package org.orrery.cluster.serial;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.tso.TimestampOracle.Commit;
import org.orrery.data.Batch;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.ReadWatch;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * What a serializable transaction has read and written. Thread: the session's; reads are noted by
 * any. The server's own tables are not noted, as PostgreSQL does not note its catalogs.
 */
public final class SerialTransaction implements ReadWatch {

  private final SerialConflicts conflicts;
  private final boolean isReadOnly;
  private final boolean isDeferrable;
  private final ReentrantLock readsLock = new ReentrantLock();

  @GuardedBy("readsLock")
  private final RowNotes reads = new RowNotes();

  private final RowNotes writes = new RowNotes();
  private boolean hasUncheckedWrites;

  /** Whether reads need not be noted any more: no commit of others can do harm. */
  private volatile boolean isSafe;

  // ---- Guarded by the lock of SerialConflicts.

  private long readTimestamp;

  /** The number by which others wait for the transaction's end; 0 for a read-only one. */
  private long id;

  /** Transactions that this read-only one did not see and that may still write. */
  private final Set<SerialTransaction> writers = new LinkedHashSet<>();

  /** Whether one of them has committed so that this one may have to fail. */
  private boolean isUnsafe;

  /** The number of such a one that snapshots may not see yet; 0 for none. */
  private long decided;

  /** Whether it may have overlooked a commit before the node's restart, of which no notes are. */
  private boolean mayHaveOverlooked;

  private @Nullable Ended ended;

  SerialTransaction(SerialConflicts conflicts, boolean isReadOnly, boolean isDeferrable) {
    this.conflicts = conflicts;
    this.isReadOnly = isReadOnly;
    this.isDeferrable = isDeferrable;
  }

  // ---------------------------------------------------------------- notes

  @Override
  public void reads(ScanRequest request, Slice time) {
    if (isSafe || isOwn(request.schema())) {
      return;
    }
    readsLock.lock();
    try {
      reads.addRequest(request, time);
    } finally {
      readsLock.unlock();
    }
    conflicts.checkReader(this);
  }

  /** Whether a table is the server's own. */
  private static boolean isOwn(TableSchema schema) {
    return Integer.compareUnsigned(schema.tableOid(), SerialConflicts.OID_FIRST) < 0;
  }

  /**
   * Notes that keys were looked up.
   *
   * @param columnIds the columns of {@code rows}
   */
  public void readKeys(TableSchema schema, UniqueKey key, List<Integer> columnIds, Batch rows) {
    if (isSafe || isOwn(schema)) {
      return;
    }
    List<Integer> ofKey =
        columnIds.stream().map(id -> key.columnIds().contains(id) ? id : NO_COLUMN).toList();
    readsLock.lock();
    try {
      reads.addRows(schema, ofKey, rows);
    } finally {
      readsLock.unlock();
    }
  }

  /**
   * Notes that rows were not inserted as others have their keys.
   *
   * @param rows rows with the schema's columns
   */
  public void foundKeys(TableSchema schema, List<UniqueKey> keys, Batch rows) {
    List<Integer> columnIds = columnIds(schema);
    keys.forEach(key -> readKeys(schema, key, columnIds, rows));
  }

  private static List<Integer> columnIds(TableSchema schema) {
    return schema.columns().stream().map(ColumnSchema::columnId).toList();
  }

  private static final int NO_COLUMN = -1;

  /** The columns, by position in the schema, that {@link #deleted} wants to see. */
  private int[] keyColumns(TableSchema schema) {
    return writes.columnIds(schema).stream().mapToInt(schema::indexOf).toArray();
  }

  /**
   * It has deleted rows of a chunk.
   *
   * @param read gives some columns of these rows
   */
  public void deleted(TableSchema schema, ChunkInfo chunk, int count, Function<int[], Batch> read) {
    if (count > Batch.ROWS_MAX) {
      deletedMany(schema, Slice.ofTime(chunk.rangeStart(), chunk.rangeEnd()));
    } else {
      deleted(schema, read.apply(keyColumns(schema)));
    }
  }

  /** Notes rows before they are deleted; they have {@link #keyColumns}. */
  private void deleted(TableSchema schema, Batch rows) {
    if (!isOwn(schema)) {
      writes.addRows(schema, writes.columnIds(schema), rows);
      hasUncheckedWrites = true;
    }
  }

  /** Notes that many rows of a chunk are deleted. */
  private void deletedMany(TableSchema schema, Slice time) {
    if (!isOwn(schema)) {
      writes.addTimes(schema, time);
      hasUncheckedWrites = true;
    }
  }

  /** Notes rows of the schema's columns before they are written. */
  public void wrote(TableSchema schema, Batch rows) {
    if (!isOwn(schema) && rows.size() > 0) {
      writes.addRows(schema, columnIds(schema), rows);
      hasUncheckedWrites = true;
    }
  }

  /** Tables whose rows go away, or get another place, change as a whole. */
  public void changed(CatalogEdit edit, LongFunction<@Nullable ChunkPlace> places) {
    edit.createdStorages().forEach(this::wroteTable);
    edit.droppedStorages().forEach(this::wroteTable);
    for (long chunkId : edit.droppedChunks()) {
      ChunkPlace place = places.apply(chunkId);
      if (place != null) {
        wroteTable(place.info().storageId());
      }
    }
    checkWrites();
  }

  /** Notes that all rows of a table change. */
  private void wroteTable(long storageId) {
    writes.addTable(storageId);
    hasUncheckedWrites = true;
  }

  // ---------------------------------------------------------------- life

  /** Whether the transaction writes nothing that others see. */
  public boolean isReadOnly() {
    return isReadOnly;
  }

  /**
   * Opens the transaction's snapshot.
   *
   * @param locks waits for others, for a deferrable transaction
   * @param number by which others wait for this transaction's end; any for a read-only one
   * @return its read timestamp, which the caller closes
   */
  public long openSnapshot(SessionLocks locks, long number) {
    id = number;
    conflicts.open(this);
    boolean isKept = false;
    try {
      while (isDeferrable && !isSafe) {
        long writer = conflicts.writerOf(this);
        if (writer != 0) {
          locks.awaitTransaction(writer);
        } else if (!isSafe) {
          conflicts.closeSnapshot(this);
          conflicts.open(this);
        }
      }
      isKept = true;
    } finally {
      if (!isKept) {
        // The statement was cancelled while it waited.
        conflicts.closeSnapshot(this);
      }
    }
    return readTimestamp;
  }

  /** Lets others {@link #join} the transaction's snapshot. */
  public void share() {
    conflicts.share(this);
  }

  /**
   * Makes a shared snapshot the one of this transaction.
   *
   * @param number as for {@link #openSnapshot}
   * @return false when no open transaction has it
   * @throws OrreryException {@code 0A000} when it is not of a serializable transaction, or of one
   *     that was to write less than this one
   */
  public boolean join(long timestamp, long number) {
    id = number;
    return conflicts.join(this, timestamp);
  }

  /**
   * Takes the commit's timestamp.
   *
   * @throws OrreryException {@code 40001} when no serial order is left
   */
  public Commit beginCommit() {
    return conflicts.commit(this);
  }

  /**
   * Promises that the transaction can commit: others fail instead from now on.
   *
   * @return what it has read and written
   * @throws OrreryException as {@link #beginCommit}
   */
  public SerialNotes prepare() {
    conflicts.prepare(this);
    return new SerialNotes(readsAtEnd().toKeep(), writes.toKeep());
  }

  /** Takes the timestamp of the commit of a prepared transaction. */
  public Commit beginPreparedCommit() {
    return conflicts.commitPrepared(this);
  }

  /** Commits a transaction that has written nothing; throws as {@link #beginCommit}. */
  public void commitReads() {
    conflicts.commitReads(this);
  }

  /** The transaction has ended, whatever became of it. */
  public void end(boolean isCommitted) {
    conflicts.end(this, isCommitted);
  }

  /** To be called after a statement: one that has written may have made the commit impossible. */
  public void checkWrites() {
    if (hasUncheckedWrites) {
      hasUncheckedWrites = false;
      conflicts.checkWriter(this);
    }
  }

  /**
   * What to tell of an error: where another has just written a key that this transaction had found
   * free, it is not the key that is wrong.
   */
  public OrreryException explain(OrreryException error) {
    return error.state() == SqlState.UNIQUE_VIOLATION && conflicts.isDoomed(this)
        ? SerialConflicts.error(SerialConflicts.PIVOT_WRITES).causedBy(error)
        : error;
  }

  // ---------------------------------------------------------------- for SerialConflicts

  /** Takes over what a transaction had noted before the node's restart. */
  void recover(long number, SerialNotes notes) {
    id = number;
    mayHaveOverlooked = !notes.reads().isEmpty();
    writes.addKept(notes.writes());
    readsLock.lock();
    try {
      reads.addKept(notes.reads());
    } finally {
      readsLock.unlock();
    }
  }

  long id() {
    return id;
  }

  boolean mayHaveOverlooked() {
    return mayHaveOverlooked;
  }

  /** Whether its reads need not be noted any more. */
  public boolean isSafe() {
    return isSafe;
  }

  long readTimestamp() {
    return readTimestamp;
  }

  RowNotes writes() {
    return writes;
  }

  @Nullable Ended ended() {
    return ended;
  }

  void setEnded(Ended value) {
    ended = value;
  }

  /**
   * The transaction has a snapshot.
   *
   * @param concurrent transactions that it does not see and that may still write
   * @param danger the number of one that has committed so that this one may have to fail; or 0
   */
  void opened(long timestamp, Set<SerialTransaction> concurrent, long danger) {
    readTimestamp = timestamp;
    writers.clear();
    writers.addAll(concurrent);
    decided = danger;
    isUnsafe = danger != 0;
    settle();
  }

  /** Another transaction has joined a snapshot, and so may have begun before this one after all. */
  void joined(SerialTransaction other) {
    if (isReadOnly && !other.isReadOnly && other.readTimestamp < readTimestamp) {
      writers.add(other);
    }
  }

  /** A transaction that this read-only one did not see has ended. */
  void writerEnded(SerialTransaction writer, long firstOverwriter) {
    if (writers.remove(writer)) {
      isUnsafe |= firstOverwriter <= readTimestamp;
      settle();
    }
  }

  private void settle() {
    if (isReadOnly && writers.isEmpty() && !isUnsafe) {
      isSafe = true;
      readsLock.lock();
      try {
        reads.clear();
      } finally {
        readsLock.unlock();
      }
    }
  }

  /** The number of a transaction whose end decides more; 0 when there is none. */
  long writer() {
    if (isUnsafe) {
      long last = decided;
      decided = 0;
      return last;
    }
    return writers.isEmpty() ? 0 : writers.iterator().next().id;
  }

  /** Whether a row that others write may be among those read. */
  boolean hasRead(RowNotes written) {
    readsLock.lock();
    try {
      return reads.meets(written);
    } finally {
      readsLock.unlock();
    }
  }

  /** The reads, once there are no more to come. */
  RowNotes readsAtEnd() {
    readsLock.lock();
    try {
      return reads;
    } finally {
      readsLock.unlock();
    }
  }

  void move(Collection<Long> from, Collection<Long> to) {
    readsLock.lock();
    try {
      reads.move(from, to);
    } finally {
      readsLock.unlock();
    }
  }
}
