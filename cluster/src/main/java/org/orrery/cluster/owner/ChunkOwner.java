package org.orrery.cluster.owner;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.Chunk;

/** The sole writer of one chunk. Runs on its shard's mailbox. */
final class ChunkOwner implements AutoCloseable {

  private final Chunk chunk;
  private final KeyFormatter formatter;
  private final BatchEntryCodec.Reader reader;
  private final RowGuard rows;
  private @Nullable KeyGuard keys;

  /** The chunk's schema when {@link #keys} was chosen. */
  private TableSchema layout;

  /** Whether {@link ShardLocks} lists this owner. */
  boolean isLocking;

  /**
   * An owner that knows nothing yet but the chunk.
   *
   * @param reader for the rows of writes, shared by the owners of the mailbox
   */
  ChunkOwner(Chunk chunk, KeyFormatter formatter, BatchEntryCodec.Reader reader) {
    this.chunk = chunk;
    this.layout = chunk.schema();
    this.reader = reader;
    this.formatter = formatter;
    this.rows = new RowGuard(chunk);
  }

  Chunk chunk() {
    return chunk;
  }

  /** Checks keys; {@link #proposed} must follow when the rows are proposed. */
  void checkRows(OwnerWrite write, long transactionId) {
    KeyGuard guard = keysOf(write.schema());
    if (guard != null) {
      guard.check(write, transactionId);
    }
  }

  /**
   * Finds the rows that block some of the new rows; {@link #proposed} must follow when the others
   * are proposed.
   *
   * @param arbiters OIDs of the indexes that decide
   * @return for each row an id or {@link KeyGuard#NO_CONFLICT}
   */
  long[] checkRows(OwnerWrite write, long transactionId, List<Integer> arbiters) {
    KeyGuard guard = arbiterOf(write.schema());
    return guard.check(write, transactionId, indexes(guard, arbiters));
  }

  /** Finds the rows that block some of the new rows, none of which is to be proposed now. */
  long[] conflicts(TableSchema schema, Batch rows, long transactionId, List<Integer> arbiters) {
    KeyGuard guard = arbiterOf(schema);
    return guard.conflicts(schema, rows, transactionId, indexes(guard, arbiters));
  }

  private KeyGuard arbiterOf(TableSchema written) {
    KeyGuard guard = keysOf(written);
    if (guard == null) {
      throw Invariant.broken("the table of an ON CONFLICT has no keys");
    }
    return guard;
  }

  /** Where the guard has the keys of these indexes. */
  private static Set<Integer> indexes(KeyGuard guard, List<Integer> arbiters) {
    List<UniqueKey> known = guard.schema().uniqueKeys();
    Set<Integer> indexes = new LinkedHashSet<>();
    for (int index = 0; index < known.size(); index++) {
      if (arbiters.contains(known.get(index).indexOid())) {
        indexes.add(index);
      }
    }
    if (indexes.size() != arbiters.size()) {
      // An index was dropped since the statement was planned.
      throw OwnerErrors.concurrentUpdate();
    }
    return indexes;
  }

  /**
   * Looks up keys among the newest rows and locks those found FOR KEY SHARE.
   *
   * @param indexOid the key's index
   * @param keys the key's columns, in its order
   * @return for each selected row the id of the row that has its key, {@link KeyGuard#NO_CONFLICT}
   *     for none
   * @throws org.orrery.base.error.OrreryException {@code 40001} caused by {@link HeldByOther}
   */
  long[] lockKeys(TableSchema schema, int indexOid, Batch keys, long transactionId, int sub) {
    KeyGuard guard = guardOf(schema, indexOid);
    while (true) {
      long[] rowIds = guard.find(indexOid, keys, transactionId);
      try {
        rows.checkShared(rowIds, transactionId);
        for (int i = 0; i < rowIds.length; i++) {
          if (rowIds[i] != KeyGuard.NO_CONFLICT) {
            long hash = guard.hash(indexOid, keys, i);
            rows.keyLocks().take(indexOid, hash, transactionId, sub);
          }
        }
        return rowIds;
      } catch (OrreryException e) {
        if (!(e.getCause() instanceof ConcurrentChange)) {
          throw e;
        }
        // A row found has just gone; another one may have its key now.
      }
    }
  }

  /**
   * Locks rows, or the newest versions of those that others have changed.
   *
   * @throws org.orrery.base.error.OrreryException as {@link RowGuard#lock}
   */
  RowClaim[] claim(TableSchema schema, RowLockRequest request, Successors successors) {
    var versions = new NewestVersions(rows, request);
    return switch (successors) {
      case Successors.Skipped(var commits) -> versions.lockSkipping(commits);
      case Successors.ByKey(boolean areInPlace) ->
          versions.lockByKeys(ids -> withKeysOf(schema, ids, request.transactionId()), areInPlace);
    };
  }

  /** The present rows that have the identities of deleted ones. */
  private long[] withKeysOf(TableSchema schema, long[] rowIds, long transactionId) {
    UniqueKey key = Objects.requireNonNull(schema.identity());
    Batch values = chunk.read(schema.columnsOf(key), transactionId, rowIds, rowIds.length);
    return guardOf(schema, key.indexOid()).find(key.indexOid(), values, transactionId);
  }

  private KeyGuard guardOf(TableSchema schema, int indexOid) {
    KeyGuard guard = guards(indexOid) ? keys : keysOf(schema);
    if (guard == null) {
      throw OwnerErrors.concurrentUpdate();
    }
    return guard;
  }

  /** Whether the present guard finds a key. It may be that of a writer with further keys. */
  private boolean guards(int indexOid) {
    return keys != null
        && layout.hasLayoutOf(chunk.schema())
        && Each.any(keys.schema().uniqueKeys(), key -> key.indexOid() == indexOid);
  }

  /** The guard of the chunk's keys, or of the writer's if these are tentative; null for no keys. */
  private @Nullable KeyGuard keysOf(TableSchema written) {
    TableSchema own = chunk.schema();
    TableSchema guarded = written.isTentative() ? written : own;
    KeyGuard guard = keys;
    if (guard != null
        && (guard.schema().version() != guarded.version() || !layout.hasLayoutOf(own))) {
      guard.awaitProposed();
      guard.close();
      keys = null;
    }
    if (keys == null && !guarded.uniqueKeys().isEmpty()) {
      keys = new KeyGuard(chunk, guarded.laidOutAs(own), formatter, reader);
      layout = own;
    }
    return keys;
  }

  /** The rows checked last are on their way. */
  void proposed(CompletableFuture<?> applied) {
    KeyGuard guard = keys;
    if (guard != null) {
      guard.proposed(applied);
    }
  }

  /** Whether another owner would know as much as this one. */
  boolean isIdle() {
    KeyGuard guard = keys;
    return rows.isIdle() && (guard == null || guard.isIdle());
  }

  /** The guard that decides which transaction may delete and lock a row. */
  RowGuard rows() {
    return rows;
  }

  @Override
  public void close() {
    KeyGuard guard = keys;
    if (guard != null) {
      guard.close();
    }
  }
}
