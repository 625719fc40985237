package org.orrery.cluster.txn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.cluster.placement.SpacePoint;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.Slice;

/**
 * How open transactions see chunks that they have dropped or placed, which others see as they were.
 * Thread-safe.
 */
public final class ChunkViews {

  private final Map<Long, View> views = new ConcurrentHashMap<>();

  /**
   * The chunks that one transaction has dropped and placed.
   *
   * @param dropped chunks that are not there
   * @param placed chunks by what they hold once it commits
   */
  public record View(Set<Long> dropped, List<ChunkPlace> placed) {

    /** Nothing. */
    static final View NONE = new View(Set.of(), List.of());

    public View {
      dropped = Set.copyOf(dropped);
      placed = List.copyOf(placed);
    }

    /** Whether the transaction sees chunks as all others do. */
    public boolean isNone() {
      return dropped.isEmpty() && placed.isEmpty();
    }

    /** The placed chunk that holds a row; null when none does. */
    @Nullable ChunkPlace find(long storageId, long time, SpacePoint point) {
      for (ChunkPlace place : placed) {
        if (place.info().storageId() == storageId
            && place.contains(time)
            && place.contains(point)) {
          return place;
        }
      }
      return null;
    }

    /**
     * The chunks that the transaction sees, by range.
     *
     * @param places what others see of a storage in a range of time
     */
    public List<ChunkPlace> seen(long storageId, Slice time, List<ChunkPlace> places) {
      if (isNone()) {
        return places;
      }
      Set<Long> replaced = new HashSet<>(dropped);
      placed.forEach(place -> replaced.add(place.info().chunkId()));
      List<ChunkPlace> seen = new ArrayList<>(places);
      seen.removeIf(place -> replaced.contains(place.info().chunkId()));
      for (ChunkPlace place : placed) {
        ChunkInfo info = place.info();
        if (info.storageId() == storageId
            && Slice.ofTime(info.rangeStart(), info.rangeEnd()).overlaps(time)) {
          seen.add(place);
        }
      }
      seen.sort(Comparator.comparingLong(place -> place.info().rangeStart()));
      return seen;
    }
  }

  /** How a transaction sees chunks. */
  public View of(long transactionId) {
    return views.isEmpty() ? View.NONE : views.getOrDefault(transactionId, View.NONE);
  }

  /**
   * Where a chunk will be that an open transaction has made; {@code place} for others. Until then
   * it is in another storage, under which nobody would find it.
   */
  public @Nullable ChunkPlace named(@Nullable ChunkPlace place) {
    if (place == null || views.isEmpty()) {
      return place;
    }
    for (View view : views.values()) {
      for (ChunkPlace placed : view.placed()) {
        if (placed.info().chunkId() == place.info().chunkId()) {
          return placed.info().storageId() == place.info().storageId() ? place : placed;
        }
      }
    }
    return place;
  }

  /** The chunks that open transactions put into a storage. */
  public Stream<ChunkPlace> placedIn(long storageId) {
    return views.values().stream()
        .flatMap(view -> view.placed().stream())
        .filter(placed -> placed.info().storageId() == storageId);
  }

  /** The chunk that an open transaction gives a number in a storage; null for none. */
  public @Nullable ChunkPlace numbered(long storageId, long number) {
    return placedIn(storageId)
        .filter(placed -> placed.info().number() == number)
        .findFirst()
        .orElse(null);
  }

  void set(long transactionId, View view) {
    if (view.isNone()) {
      views.remove(transactionId);
    } else {
      views.put(transactionId, view);
    }
  }
}
