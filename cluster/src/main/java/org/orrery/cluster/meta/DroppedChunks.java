package org.orrery.cluster.meta;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.Slice;

/**
 * Chunks that were dropped while older snapshots may still read them; their owners keep the rows as
 * long. Nothing of it outlives the process, as no snapshot does. Thread-safe.
 */
public final class DroppedChunks {

  /** Chunks that went with the commit at {@code timestamp}. */
  private record Drop(List<ChunkPlace> places, long timestamp) {}

  /** The chunks of a storage whose rows the commit at {@code timestamp} has copied to another. */
  private record Move(long from, long to, List<ChunkPlace> places, long timestamp) {}

  private final List<Drop> drops = new CopyOnWriteArrayList<>();
  private final List<Move> moves = new CopyOnWriteArrayList<>();

  /** The storages whose rows open transactions have copied, each with the storage of the copies. */
  private final Map<Long, Long> heirs = new ConcurrentHashMap<>();

  /**
   * Notes that a transaction has copied the rows of a storage that it drops.
   *
   * @return what takes the note back
   */
  public Runnable bequeath(long storageId, long heirId) {
    heirs.put(storageId, heirId);
    return () -> heirs.remove(storageId, heirId);
  }

  /** Keeps the chunks of a storage if it has an heir; to be called before the storage goes. */
  void addStorage(long storageId, @Nullable ChunkIndex chunks, long timestamp) {
    Long heirId = heirs.remove(storageId);
    if (heirId != null) {
      List<ChunkPlace> places = new ArrayList<>();
      if (chunks != null) {
        chunks.all().forEach(places::add);
      }
      moves.add(new Move(storageId, heirId, places, timestamp));
    }
  }

  /** The chunks that held a storage's rows at a time, if the rows have been copied since. */
  public List<ChunkPlace> former(long storageId, long readTimestamp) {
    if (moves.isEmpty()) {
      return List.of();
    }
    List<ChunkPlace> former = new ArrayList<>();
    for (Move move : moves) {
      if (move.to == storageId && move.timestamp > readTimestamp) {
        former.addAll(
            seen(
                move.from,
                Slice.ofTime(Long.MIN_VALUE, Long.MAX_VALUE),
                readTimestamp,
                move.places));
        former.addAll(former(move.from, readTimestamp));
      }
    }
    return former;
  }

  /** Keeps chunks for snapshots before {@code timestamp}; to be called before they go. */
  void add(List<ChunkPlace> places, long timestamp) {
    if (!places.isEmpty()) {
      drops.add(new Drop(List.copyOf(places), timestamp));
    }
  }

  /** Forgets what no snapshot from {@code horizon} on can read. */
  public void forget(long horizon) {
    drops.removeIf(drop -> drop.timestamp <= horizon);
    moves.removeIf(move -> move.timestamp <= horizon);
  }

  /**
   * The chunks of a storage that a snapshot sees in a range of time, by range.
   *
   * @param present those that are there, looked up before this call; returned if they are all
   */
  public List<ChunkPlace> seen(
      long storageId, Slice time, long readTimestamp, List<ChunkPlace> present) {
    if (drops.isEmpty()) {
      return present;
    }
    Set<ChunkPlace> seen = new HashSet<>(present);
    for (Drop drop : drops) {
      if (drop.timestamp > readTimestamp) {
        for (ChunkPlace place : drop.places) {
          ChunkInfo info = place.info();
          if (info.storageId() == storageId
              && Slice.ofTime(info.rangeStart(), info.rangeEnd()).overlaps(time)) {
            seen.add(place);
          }
        }
      }
    }
    if (seen.size() == present.size()) {
      return present;
    }
    List<ChunkPlace> byRange = new ArrayList<>(seen);
    byRange.sort(Comparator.comparingLong(place -> place.info().rangeStart()));
    return byRange;
  }
}
