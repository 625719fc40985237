package org.orrery.cluster.txn;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.log.KeptRoom;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.shard.EntryBuilder;

/**
 * Tells the shards what becomes of a transaction's sub-transactions. Thread: the session's.
 *
 * <p>Every error inside of a savepoint is followed by a rollback to it, so a full disk must not
 * refuse that rollback. A rollback needs the log only if it has intents to hide, and until the next
 * write that happens at most once for each open savepoint. So a write first keeps that much room.
 */
final class StagedSubs implements AutoCloseable {

  private static final int ENTRY_BYTES_MAX = 32;

  /** Programs that never release their savepoints would else take much of the log. */
  private static final int KEPT_ROLLBACKS_MAX = 16;

  private final ClusterContext context;
  private final Savepoints savepoints;

  /** Each for one rollback. */
  private final Deque<KeptRoom> rooms = new ArrayDeque<>(0);

  /** No later sub-transaction has intents that are not hidden. */
  private int lastSub;

  StagedSubs(ClusterContext context, Savepoints savepoints) {
    this.context = context;
    this.savepoints = savepoints;
  }

  /**
   * The present sub-transaction is about to give a shard intents.
   *
   * @throws OrreryException {@code 53100}
   */
  void beforeIntents() {
    while (rooms.size() < Math.min(savepoints.depth(), KEPT_ROLLBACKS_MAX)) {
      rooms.add(context.log().keepRoom(context.shards().size(), ENTRY_BYTES_MAX));
    }
    lastSub = savepoints.undoing();
  }

  /** Hides the intents from a sub-transaction on. */
  void hide(long transactionId, int firstSub, Collection<Integer> shards) {
    if (firstSub > lastSub) {
      return;
    }
    try (KeptRoom room = rooms.poll()) {
      tell(
          shards,
          shard -> {
            var entry = new EntryBuilder(ENTRY_BYTES_MAX).hideSub(transactionId, firstSub);
            return room == null ? shard.propose(entry) : shard.propose(entry, room);
          });
    }
    lastSub = firstSub - 1;
  }

  /**
   * Makes one sub-transaction of all that came after a savepoint. That only saves memory, so on a
   * full disk it is left to the next join.
   */
  void join(long transactionId, int savepoint, Collection<Integer> shards) {
    try {
      tell(
          shards,
          shard ->
              shard.propose(new EntryBuilder(ENTRY_BYTES_MAX).joinSubs(transactionId, savepoint)));
    } catch (OrreryException e) {
      if (e.state() != SqlState.DISK_FULL) {
        throw e;
      }
    }
  }

  private void tell(
      Collection<Integer> shards, Function<ShardOwners, CompletableFuture<Long>> proposal) {
    List<CompletableFuture<Long>> proposed = new ArrayList<>();
    for (int shard : shards) {
      proposed.add(proposal.apply(context.shard(shard)));
    }
    proposed.forEach(Proposals::await);
  }

  /** Gives the room in the log back. Idempotent. */
  @Override
  public void close() {
    rooms.forEach(KeptRoom::close);
    rooms.clear();
  }
}
