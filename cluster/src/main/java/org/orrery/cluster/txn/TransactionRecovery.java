package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.orrery.cluster.log.Proposals;
import org.orrery.cluster.meta.Prepared;
import org.orrery.cluster.owner.ShardOwners;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.shard.EntryBuilder;
import org.orrery.storage.chunk.Chunk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers transactions once all logs are replayed, before sessions connect. A transaction with a
 * commit record is resolved wherever it still has intents. Prepared transactions get their locks
 * back, and all others are aborted. Storages that no transaction made are removed.
 */
public final class TransactionRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(TransactionRecovery.class);

  private final ClusterContext context;

  public TransactionRecovery(ClusterContext context) {
    this.context = context;
  }

  /** Does it, durably. */
  public void run() {
    List<Prepared> prepared = context.meta().prepared();
    resolve(prepared.stream().map(Prepared::transactionId).toList());
    sweep(prepared);
    var ends = new PreparedEnds(context);
    prepared.forEach(ends::recover);
  }

  private void resolve(List<Long> prepared) {
    Map<Long, Long> decisions = new HashMap<>();
    context
        .meta()
        .commits()
        .forEach((transactionId, commit) -> decisions.put(transactionId, commit.timestamp()));
    for (ShardOwners owners : context.shards()) {
      owners
          .shard()
          .commits()
          .forEach((transactionId, commit) -> decisions.put(transactionId, commit.timestamp()));
    }
    List<CompletableFuture<Long>> ended = new ArrayList<>();
    for (ShardOwners owners : context.shards()) {
      List<Long> open = new ArrayList<>(owners.shard().openTransactions());
      open.removeAll(prepared);
      for (long transactionId : open) {
        Long timestamp = decisions.get(transactionId);
        LOG.info("transaction.recovered transaction={} commit={}", transactionId, timestamp);
        var entry = new EntryBuilder(32);
        ended.add(
            owners.propose(
                timestamp == null
                    ? entry.abort(transactionId)
                    : entry.resolve(transactionId, timestamp)));
      }
    }
    ended.forEach(Proposals::await);
    for (long transactionId : decisions.keySet()) {
      context.meta().forget(transactionId);
      context.shards().forEach(each -> each.shard().forget(transactionId));
    }
  }

  private void sweep(List<Prepared> prepared) {
    var protocol = new CommitProtocol(context, context.oracle()::beginCommit);
    List<Long> storages =
        context.meta().placedStorages().stream()
            .filter(storageId -> !context.meta().isStorage(storageId) && !hasRows(storageId))
            .filter(storageId -> prepared.stream().noneMatch(each -> each.uses(storageId)))
            .toList();
    protocol.dropStorages(storages);
  }

  /** Whether a commit ever put rows into a storage: such a one is never swept. */
  private boolean hasRows(long storageId) {
    ChunkIndex index = context.meta().index(storageId);
    if (index == null) {
      return false;
    }
    for (ChunkPlace place : index.all()) {
      Chunk chunk = context.shard(place.shard()).shard().chunk(place.info().chunkId());
      if (chunk != null && chunk.hasCommittedRows(Long.MAX_VALUE - 1)) {
        return true;
      }
    }
    return false;
  }
}
