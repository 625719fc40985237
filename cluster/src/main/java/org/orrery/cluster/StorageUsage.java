package org.orrery.cluster;

import java.util.List;
import org.orrery.cluster.log.LogUsage;
import org.orrery.cluster.log.ReplicatedLog;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.txn.ClusterContext;
import org.orrery.storage.chunk.Chunk;

/**
 * The sizes of a node's storage at one time.
 *
 * @param chunkCount of hypertables, and one for each plain table that was written to
 * @param hotBytes heap for rows that are not sealed yet
 */
public record StorageUsage(LogUsage log, int chunkCount, long segmentBytes, long hotBytes) {

  static StorageUsage of(ReplicatedLog log, ClusterContext context) {
    List<ChunkPlace> places = context.meta().places();
    long segmentBytes = 0;
    for (ChunkPlace place : places) {
      Chunk chunk = context.shard(place.shard()).shard().chunk(place.info().chunkId());
      segmentBytes += chunk == null ? 0 : chunk.size().segmentBytes();
    }
    return new StorageUsage(log.usage(), places.size(), segmentBytes, context.hotMemory().bytes());
  }
}
