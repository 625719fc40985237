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
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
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

  /**
   * The storage that takes the place of a dropped one, and whether the dropped rows may be read.
   */
  private record Heir(long storageId, boolean isReadable) {}

  /** The chunks of a storage that the commit at {@code timestamp} has replaced. */
  private record Move(long from, Heir to, List<ChunkPlace> places, long timestamp) {}

  private final List<Drop> drops = new CopyOnWriteArrayList<>();
  private final List<Move> moves = new CopyOnWriteArrayList<>();

  /** The storages that open transactions replace. */
  private final Map<Long, Heir> heirs = new ConcurrentHashMap<>();

  /**
   * Notes that a transaction replaces a storage.
   *
   * @return what takes the note back
   */
  public Runnable bequeath(long storageId, long heirId, boolean isReadable) {
    var heir = new Heir(heirId, isReadable);
    heirs.put(storageId, heir);
    return () -> heirs.remove(storageId, heir);
  }

  /** Keeps the chunks of a storage if it has an heir; to be called before the storage goes. */
  void addStorage(long storageId, @Nullable ChunkIndex chunks, long timestamp) {
    Heir heir = heirs.remove(storageId);
    if (heir != null) {
      List<ChunkPlace> places = new ArrayList<>();
      if (chunks != null) {
        chunks.all().forEach(places::add);
      }
      moves.add(new Move(storageId, heir, places, timestamp));
    }
  }

  /**
   * The chunks that held a table's rows at a time, if its storage has been replaced since.
   *
   * @throws OrreryException {@code 40001} when they cannot be read any more
   */
  public List<ChunkPlace> former(long storageId, long readTimestamp) {
    if (moves.isEmpty()) {
      return List.of();
    }
    List<ChunkPlace> former = new ArrayList<>();
    for (Move move : moves) {
      if (move.to.storageId == storageId && move.timestamp > readTimestamp) {
        if (!move.to.isReadable) {
          throw OrreryException.of(
              SqlState.SERIALIZATION_FAILURE,
              "could not serialize access due to concurrent update");
        }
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
