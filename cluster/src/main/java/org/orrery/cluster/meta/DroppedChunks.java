package org.orrery.cluster.meta;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.cluster.placement.ChunkIndex;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.Slice;

/**
 * Chunks that were dropped while older snapshots may still read them; their owners keep the rows as
 * long. Nothing of it outlives the process, as no snapshot does. Thread-safe.
 */
public final class DroppedChunks {

  /** Chunks that went with the commit at {@code timestamp}, and the ids of those that it placed. */
  private record Drop(List<ChunkPlace> places, Set<Long> placed, long timestamp) {}

  /** The storage whose rows a new one gets, and whether they may still be read there. */
  private record Source(long storageId, boolean isReadable) {}

  /** A storage that the commit at {@code timestamp} has filled, and the chunks of its source. */
  private record Move(Source from, long to, List<ChunkPlace> places, long timestamp) {}

  private final List<Drop> drops = new CopyOnWriteArrayList<>();
  private final List<Move> moves = new CopyOnWriteArrayList<>();

  /** The sources of the storages that open transactions fill. */
  private final Map<Long, Source> sources = new ConcurrentHashMap<>();

  /** Storages that open transactions have filled without the rows of their own snapshots. */
  private final Map<Long, Long> unreadableAt = new ConcurrentHashMap<>();

  /**
   * Notes that a new storage cannot be read at a time, which is its maker's snapshot.
   *
   * @return what takes the note back
   */
  public Runnable refuseReads(long storageId, long readTimestamp) {
    unreadableAt.put(storageId, readTimestamp);
    return () -> unreadableAt.remove(storageId);
  }

  private boolean isUnreadable(long storageId, long readTimestamp) {
    return !unreadableAt.isEmpty() && readTimestamp <= unreadableAt.getOrDefault(storageId, -1L);
  }

  /** Whether a storage's present chunks may lack rows that the table had at a time. */
  public boolean hasLostRowsSince(long storageId, long readTimestamp) {
    return isUnreadable(storageId, readTimestamp)
        || isHeirSince(storageId, readTimestamp)
        || drops.stream()
            .filter(drop -> drop.timestamp > readTimestamp)
            .flatMap(drop -> drop.places.stream())
            .anyMatch(place -> place.info().storageId() == storageId);
  }

  private static OrreryException concurrentUpdate() {
    return OrreryException.of(
        SqlState.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update");
  }

  /**
   * Notes that a transaction fills a new storage with the rows of another.
   *
   * @return what takes the note back
   */
  public Runnable bequeath(long storageId, long heirId, boolean isReadable) {
    var source = new Source(storageId, isReadable);
    sources.put(heirId, source);
    return () -> sources.remove(heirId, source);
  }

  /** Keeps what a commit drops and replaces, for older snapshots; to be called before it goes. */
  void add(CatalogEdit edit, MetaState state, long timestamp) {
    List<ChunkPlace> places = state.places(edit.droppedChunks());
    if (!places.isEmpty() || !edit.placedChunks().isEmpty()) {
      Set<Long> placed = new HashSet<>();
      edit.placedChunks().forEach(chunk -> placed.add(chunk.info().chunkId()));
      drops.add(new Drop(places, placed, timestamp));
    }
    // A storage that was made and dropped again has passed its rows on.
    edit.droppedStorages().forEach(storageId -> addMove(storageId, state, timestamp));
    edit.createdStorages().forEach(storageId -> addMove(storageId, state, timestamp));
  }

  private void addMove(long heirId, MetaState state, long timestamp) {
    Source source = sources.remove(heirId);
    if (source != null) {
      List<ChunkPlace> places = new ArrayList<>();
      ChunkIndex chunks = source.isReadable ? state.index(source.storageId) : null;
      if (chunks != null) {
        chunks.all().forEach(places::add);
      }
      moves.add(new Move(source, heirId, places, timestamp));
    }
  }

  /** Whether a storage has got the rows of another after a time. */
  public boolean isHeirSince(long storageId, long readTimestamp) {
    return !moves.isEmpty()
        && moves.stream().anyMatch(move -> move.to == storageId && move.timestamp > readTimestamp);
  }

  /** Whether a chunk has been given its range after a time, as by a split or a merge. */
  public boolean isPlacedSince(long chunkId, long readTimestamp) {
    return !drops.isEmpty()
        && drops.stream()
            .anyMatch(drop -> drop.timestamp > readTimestamp && drop.placed.contains(chunkId));
  }

  /**
   * The chunks that held a table's rows at a time, if its storage has been replaced since.
   *
   * @throws OrreryException {@code 40001} when they cannot be read any more
   */
  public List<ChunkPlace> former(long storageId, long readTimestamp) {
    if (isUnreadable(storageId, readTimestamp)) {
      throw concurrentUpdate();
    }
    if (moves.isEmpty()) {
      return List.of();
    }
    List<ChunkPlace> former = new ArrayList<>();
    for (Move move : moves) {
      if (move.to == storageId && move.timestamp > readTimestamp) {
        if (!move.from.isReadable) {
          throw concurrentUpdate();
        }
        former.addAll(
            seen(
                move.from.storageId,
                Slice.ofTime(Long.MIN_VALUE, Long.MAX_VALUE),
                readTimestamp,
                move.places));
        former.addAll(former(move.from.storageId, readTimestamp));
      }
    }
    return former;
  }

  /**
   * A storage's chunks, and all that an older snapshot may read in their place, now or after a
   * commit.
   */
  public List<ChunkPlace> withAllFormer(
      long storageId, LongFunction<@Nullable ChunkIndex> present) {
    List<ChunkPlace> all = new ArrayList<>();
    ChunkIndex index = present.apply(storageId);
    if (index != null) {
      index.all().forEach(all::add);
    }
    for (Drop drop : drops) {
      all.addAll(Each.kept(drop.places, place -> place.info().storageId() == storageId));
    }
    Source source = sources.get(storageId);
    for (Move move : moves) {
      if (move.to == storageId) {
        all.addAll(move.places);
        source = move.from;
      }
    }
    if (source != null && source.isReadable) {
      all.addAll(withAllFormer(source.storageId, present));
    }
    return all;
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
