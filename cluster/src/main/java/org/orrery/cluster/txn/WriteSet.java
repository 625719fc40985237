package org.orrery.cluster.txn;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.log.Durability;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.serial.SerialTransaction;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.lock.SessionLocks;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What a transaction has changed: the shards that hold its intents, and its edits of the catalog.
 * They decide who must hear of an undoing, where the decision to commit is written, and how
 * durably. Thread: the session's.
 */
final class WriteSet {

  private final ClusterContext context;
  private final @Nullable SerialTransaction serial;
  private final CommitProtocol protocol;
  private final StagedSubs subs;
  private final CatalogEdits edits = new CatalogEdits();

  /** Shards that hold intents, the first one touched first. */
  private final Set<Integer> participants = new LinkedHashSet<>();

  /** Whether a crash must keep any of the changes, as it need not keep temporary tables. */
  private boolean isLasting;

  /**
   * No changes.
   *
   * @param serial the notes of a serializable transaction; null for any other
   */
  WriteSet(ClusterContext context, Savepoints savepoints, @Nullable SerialTransaction serial) {
    this.context = context;
    this.serial = serial;
    this.subs = new StagedSubs(context, savepoints);
    this.protocol =
        new CommitProtocol(
            context, serial == null ? context.oracle()::beginCommit : serial::beginCommit);
  }

  /** Rows of a table are about to be written or deleted. */
  void addTable(TableSchema schema) {
    isLasting |= !schema.isTemporary();
  }

  /** A shard is about to get intents. */
  void addShard(int shard) {
    protocol.keepRoom();
    subs.beforeIntents();
    participants.add(shard);
  }

  /**
   * The catalog is edited in a sub-transaction; {@code isTemporary} if only temporary objects are.
   */
  void addEdit(int sub, CatalogEdit edit, boolean isTemporary) {
    // Files go as soon as a decision drops their rows, so no crash may take that decision back.
    isLasting |=
        !isTemporary || !edit.droppedStorages().isEmpty() || !edit.droppedChunks().isEmpty();
    edits.add(sub, edit);
    if (serial != null) {
      serial.changed(edit, context.meta()::place);
    }
  }

  CatalogEdits edits() {
    return edits;
  }

  /** Has the shards make one sub-transaction of all that came after a savepoint. */
  void joinSubs(long transactionId, int savepoint) {
    subs.join(transactionId, savepoint, participants);
  }

  /** Has the shards hide the intents from a sub-transaction on. */
  void hideSubs(long transactionId, int firstSub) {
    subs.hide(transactionId, firstSub, participants);
  }

  /** Whether rows that were not staged would be all that a commit has to decide on. */
  boolean allowsSingleEntry() {
    return serial == null && edits.isEmpty() && participants.isEmpty();
  }

  /** Commits rows of one shard in a single entry; returns the commit timestamp. */
  long commitRows(int shard, List<OwnerWrite> rows, HolderWaits waits, boolean isDurable) {
    return protocol.commitRows(shard, rows, waits, durability(isDurable));
  }

  /**
   * Commits the intents and the edits; returns the commit timestamp.
   *
   * @param transactionId asked only if anything was changed
   */
  long commit(LongSupplier transactionId, boolean isDurable) {
    List<Integer> shards = List.copyOf(participants);
    long timestamp;
    if (!edits.isEmpty()) {
      CatalogEdit merged = edits.merged();
      boolean isSynced = isLasting || !edits.abandoned().isEmpty();
      timestamp =
          protocol.commitCatalog(
              transactionId.getAsLong(),
              merged,
              shards,
              isSynced ? Durability.SYNC : Durability.ASYNC);
      context.conflicts().moved(merged.droppedStorages(), merged.createdStorages());
    } else if (!shards.isEmpty()) {
      timestamp = protocol.commitStaged(transactionId.getAsLong(), shards, durability(isDurable));
    } else {
      if (serial != null) {
        serial.commitReads();
      }
      timestamp = context.oracle().last();
    }
    protocol.dropStorages(edits.abandoned());
    return timestamp;
  }

  private Durability durability(boolean isDurable) {
    return isDurable && isLasting ? Durability.COMMIT : Durability.ASYNC;
  }

  /** Hands the changes and the session's locks over to {@link PreparedEnds}. */
  void prepare(
      long transactionId,
      PreparedTransaction label,
      int countMax,
      SessionLocks locks,
      LongConsumer onEnd) {
    new PreparedEnds(context)
        .prepare(transactionId, label, countMax, participants, edits, locks, serial, onEnd);
  }

  /** Undoes all changes. */
  void abort(long transactionId) {
    protocol.abort(transactionId, List.copyOf(participants), edits.created());
  }

  /** The transaction has ended or is prepared. */
  void close() {
    protocol.close();
    subs.close();
  }
}
