package org.orrery.cluster.owner;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.BatchEntryCodec;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.key.KeyMatches;

/** The sole writer of one chunk. Runs on its shard's mailbox. */
final class ChunkOwner implements AutoCloseable {

  private final Chunk chunk;
  private final KeyFormatter formatter;
  private final BatchEntryCodec.Reader reader;
  private final RowGuard rows;
  private @Nullable KeyGuard keys;

  /** Whether {@link ShardLocks} lists this owner. */
  boolean isLocking;

  /**
   * An owner that knows nothing yet but the chunk.
   *
   * @param reader for the rows of writes, shared by the owners of the mailbox
   */
  ChunkOwner(Chunk chunk, KeyFormatter formatter, BatchEntryCodec.Reader reader) {
    this.chunk = chunk;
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
  long[] lockKeys(int indexOid, Batch keys, long transactionId, int sub) {
    KeyGuard guard = keys(List.of());
    if (guard == null) {
      throw OwnerErrors.concurrentUpdate();
    }
    while (true) {
      KeyMatches matches = guard.find(indexOid, keys, transactionId);
      long[] rowIds = new long[keys.size()];
      for (int i = 0; i < rowIds.length; i++) {
        boolean isThere = matches.kind(i) != KeyMatches.Kind.NONE;
        rowIds[i] = isThere ? matches.value(i) : KeyGuard.NO_CONFLICT;
      }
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

  /** The guard of the chunk's keys and of a writer's tentative keys, and of no others. */
  private @Nullable KeyGuard keysOf(TableSchema written) {
    List<UniqueKey> tentative = written.tentativeKeys();
    KeyGuard guard = keys;
    if (guard != null && !guard.schema().tentativeKeys().equals(tentative)) {
      guard.awaitProposed();
      guard.close();
      keys = null;
    }
    return keys(tentative);
  }

  /** The guard of the chunk's keys; a new one has the tentative keys too. */
  private @Nullable KeyGuard keys(List<UniqueKey> tentative) {
    TableSchema schema = chunk.schema();
    KeyGuard guard = keys;
    if (guard != null && guard.schema().version() != schema.version()) {
      guard.close();
      guard = null;
    }
    if (guard == null && !(schema.uniqueKeys().isEmpty() && tentative.isEmpty())) {
      guard = new KeyGuard(chunk, schema.withMoreKeys(tentative), formatter, reader);
    }
    keys = guard;
    return guard;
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
