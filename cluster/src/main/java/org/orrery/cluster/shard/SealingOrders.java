package org.orrery.cluster.shard;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.orrery.base.actor.Crew;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.remote.OrderedSegment;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.chunk.seal.Sealer;
import org.orrery.storage.mvcc.GcHorizon;

/**
 * Seals a shard's frozen rows: by the node that has an order for them, else here. Orders stay open
 * between rounds of housekeeping, so several nodes seal at once, also for one chunk.
 *
 * <p>Threads: the housekeeper's; several may {@link #seal} different rows at once.
 */
final class SealingOrders {
  private final Workshops workshops;
  private final SegmentFiles files;
  private final GcHorizon horizon;
  private final Sealer sealer;
  private final Map<SegmentKey, OrderedSegment<SealedHot>> hot = new ConcurrentHashMap<>();
  private final Map<SegmentKey, OrderedSegment<SealedStaged>> staged = new ConcurrentHashMap<>();

  /** A segment that is to be. */
  record SegmentKey(long chunkId, int container) {
    static SegmentKey of(FrozenHot rows) {
      return new SegmentKey(rows.chunkId(), rows.container());
    }

    static SegmentKey of(FrozenStaged rows) {
      return new SegmentKey(rows.chunkId(), rows.container());
    }
  }

  SealingOrders(Workshops workshops, SegmentFiles files, GcHorizon horizon, Crew crew) {
    this.workshops = workshops;
    this.files = files;
    this.horizon = horizon;
    this.sealer = new Sealer(files, horizon, crew);
  }

  /** See {@link Workshops#bytesMin}. */
  long bytesMin() {
    return workshops.bytesMin();
  }

  /** Gives rows to another node, unless one has them or none is free. */
  void order(FrozenHot rows) {
    hot.computeIfAbsent(
        SegmentKey.of(rows), _ -> OrderedSegment.of(rows, horizon.timestamp(), files, workshops));
  }

  /** See {@link #order(FrozenHot)}. */
  void order(FrozenStaged rows) {
    staged.computeIfAbsent(SegmentKey.of(rows), _ -> OrderedSegment.of(rows, files, workshops));
  }

  /** The chunks that have orders. */
  Set<Long> chunkIds() {
    return Stream.concat(hot.keySet().stream(), staged.keySet().stream())
        .map(SegmentKey::chunkId)
        .collect(Collectors.toSet());
  }

  /** Whether another node is still at work on a segment. */
  boolean isRunning(SegmentKey key) {
    OrderedSegment<?> order = hot.containsKey(key) ? hot.get(key) : staged.get(key);
    return order != null && !order.isDone();
  }

  /** Cancels the orders for rows that have gone with their transaction or their chunk. */
  void retain(Predicate<SegmentKey> isWanted) {
    for (Map<SegmentKey, ? extends OrderedSegment<?>> orders : List.of(hot, staged)) {
      orders.forEach(
          (key, order) -> {
            if (!isWanted.test(key)) {
              orders.remove(key);
              order.cancel();
            }
          });
    }
  }

  /** As {@link Sealer#seal}. */
  SealedHot seal(FrozenHot rows) {
    OrderedSegment<SealedHot> order = hot.remove(SegmentKey.of(rows));
    SealedHot taken = order == null ? null : order.take(() -> false);
    return taken != null ? taken : sealer.seal(rows);
  }

  /** As {@link Sealer#sealStaged}. */
  SealedStaged seal(FrozenStaged rows) {
    OrderedSegment<SealedStaged> order = staged.remove(SegmentKey.of(rows));
    SealedStaged taken = order == null ? null : order.take(() -> false);
    return taken != null ? taken : sealer.sealStaged(rows);
  }
}
