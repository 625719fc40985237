package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.orrery.base.error.OrreryException;
import org.orrery.cluster.owner.OwnerErrors;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.storage.api.RowSieve;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.DeleteConflict;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.mvcc.StagedRows;

/**
 * Copies a table for a transaction that keeps its snapshot. The copy must commit the newest rows,
 * but show those of the snapshot until then. So it gets the snapshot's rows, and what others have
 * deleted and added since is repeated in {@link StagedRows#LATE}, which the snapshot does not see.
 * One use, on the session's thread, while no other transaction can write the table.
 */
final class TableCopy {

  private static final int DELETED_AT_ONCE = 1 << 16;

  private final ClusterContext context;
  private final ClusterTransaction transaction;
  private final WriteBuffers buffers;
  private final Savepoints savepoints;
  private final Snapshot kept;
  private final Consumer<Snapshot> copy;

  /** The table's chunks by id, and those of them that have changed since the snapshot. */
  private final Map<Long, Chunk> chunks = new HashMap<>();

  private final Map<Long, Chunk> changed = new HashMap<>();

  TableCopy(
      ClusterContext context,
      ClusterTransaction transaction,
      WriteBuffers buffers,
      Savepoints savepoints,
      Consumer<Snapshot> copy) {
    this.context = context;
    this.transaction = transaction;
    this.buffers = buffers;
    this.savepoints = savepoints;
    this.kept = transaction.snapshot();
    this.copy = copy;
  }

  /** See {@link org.orrery.storage.api.Transaction#copyRows}. */
  void run(long storageId, TableSchema heir) {
    long time = kept.readTimestamp();
    Snapshot newest = transaction.newest();
    if (context.meta().dropped().hasLostRowsSince(storageId, time)) {
      stageLate(() -> copy.accept(newest));
      Runnable forget = context.meta().dropped().refuseReads(heir.storageId(), time);
      transaction.onRollback(forget);
      transaction.onCommit(_ -> forget.run());
      return;
    }
    boolean hasGone = false;
    for (Chunk chunk : chunksOf(storageId)) {
      ChunkVersion version = chunk.version();
      StagedRows own = version.stagedOf(kept.transactionId());
      boolean mayLack = version.hasDeletesAfter(time) || (own != null && own.hasLate());
      hasGone |= mayLack;
      chunks.put(chunk.info().chunkId(), chunk);
      if (mayLack || version.hasRowsAfter(time)) {
        changed.put(chunk.info().chunkId(), chunk);
      }
    }
    if (changed.isEmpty()) {
      copy.accept(newest);
      return;
    }
    if (hasGone) {
      copyGone(heir);
    }
    copy.accept(newest.through(sieve(true, (chunk, id) -> chunk.isVisible(id, kept))));
    stageLate(
        () -> copy.accept(newest.through(sieve(false, (chunk, id) -> !chunk.isVisible(id, kept)))));
  }

  /** Copies and deletes the rows that only the snapshot sees, while the copy has no others. */
  private void copyGone(TableSchema heir) {
    try {
      transaction.stageUnchecked(() -> copy.accept(kept.through(sieve(false, this::isGone))));
    } catch (OrreryException e) {
      // Such a row need not fit a constraint or an expression that the table has got since.
      boolean isOfRow = List.of("22", "23", "P0").contains(e.state().code().substring(0, 2));
      throw isOfRow ? OwnerErrors.concurrentUpdate() : e;
    }
    Snapshot own = transaction.newest();
    stageLate(() -> chunksOf(heir.storageId()).forEach(chunk -> deleteAll(heir, own, chunk)));
  }

  /** Stages some writes so that the transaction's own snapshot does not see them. */
  private void stageLate(Runnable writes) {
    buffers.stage();
    savepoints.setLate(true);
    try {
      writes.run();
      buffers.stage();
    } finally {
      savepoints.setLate(false);
    }
  }

  private void deleteAll(TableSchema heir, Snapshot own, Chunk chunk) {
    StagedRows staged = chunk.version().stagedOf(own.transactionId());
    if (staged == null) {
      return;
    }
    staged.numbers().keep();
    for (long from = 0; from < staged.rowCount(); from += DELETED_AT_ONCE) {
      long to = Math.min(staged.rowCount(), from + DELETED_AT_ONCE);
      long[] ids = LongStream.range(from, to).map(RowIds::staged).toArray();
      int _ = transaction.delete(heir, own, chunk.info().chunkId(), ids, ids.length);
    }
  }

  private boolean isGone(Chunk chunk, long rowId) {
    ChunkVersion version = chunk.version();
    return version.checkDelete(version.translate(rowId), kept) instanceof DeleteConflict.Deleted;
  }

  private interface RowTest {
    boolean test(Chunk chunk, long rowId);
  }

  /** The rows of changed chunks that pass a test, and all or none of the table's other rows. */
  private RowSieve sieve(boolean wantsOthers, RowTest test) {
    return chunkId -> {
      Chunk chunk = changed.get(chunkId);
      if (chunk != null) {
        return rowId -> test.test(chunk, rowId);
      }
      return wantsOthers || !chunks.containsKey(chunkId) ? null : _ -> false;
    };
  }

  private List<Chunk> chunksOf(long storageId) {
    return chunksOf(context, transaction.id(), storageId);
  }

  /** The chunks of a storage, as a transaction sees them. */
  static List<Chunk> chunksOf(ClusterContext context, long transactionId, long storageId) {
    ChunkIndex index = context.meta().index(storageId);
    List<ChunkPlace> shared =
        index == null ? List.of() : index.overlapping(Long.MIN_VALUE, Long.MAX_VALUE);
    var always = Slice.ofTime(Long.MIN_VALUE, Long.MAX_VALUE);
    List<Chunk> found = new ArrayList<>();
    for (ChunkPlace place :
        context.chunkViews().of(transactionId).seen(storageId, always, shared)) {
      Chunk chunk = context.shard(place.shard()).shard().chunk(place.info().chunkId());
      if (chunk != null) {
        found.add(chunk);
      }
    }
    return found;
  }
}
