package org.orrery.cluster.placement;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.SuccessiveSplits;
import org.orrery.storage.chunk.Chunk;

/**
 * The chunks of one state of a {@link ChunkIndex}, ready for scans. A chunk that has committed rows
 * is read by all later snapshots, so they share this list and only search it for their range of
 * time. Immutable.
 */
public final class ListedChunks {
  /** So many chunks of a range tell how its rows have changed since the list was made. */
  private static final int SAMPLE_CHUNKS = 8;

  /** A chunk with committed rows, and the rows of all chunks up to it when the list was made. */
  private record Listed(ChunkPlace place, Chunk chunk, long rowsThrough) {
    Split split() {
      return new Split(place.info(), Math.max(0, chunk.rowCount()));
    }
  }

  private final List<Listed> listed = new ArrayList<>();
  private final List<ChunkPlace> uncommitted = new ArrayList<>();
  private final long sinceTimestamp;

  ListedChunks(Iterable<ChunkPlace> byRange, Function<ChunkPlace, @Nullable Chunk> committed) {
    long rows = 0;
    long since = 0;
    for (ChunkPlace place : byRange) {
      Chunk chunk = committed.apply(place);
      if (chunk == null) {
        uncommitted.add(place);
      } else {
        rows += Math.max(0, chunk.rowCount());
        since = Math.max(since, chunk.firstCsn());
        listed.add(new Listed(place, chunk, rows));
      }
    }
    this.sinceTimestamp = since;
  }

  /** Whether a snapshot sees all chunks that are listed. */
  public boolean areSeenAt(long readTimestamp) {
    return sinceTimestamp <= readTimestamp;
  }

  /**
   * Whether a chunk that may hold times of {@code [low, high]} passes a test, but is not listed.
   */
  public boolean lacks(long low, long high, Predicate<ChunkPlace> test) {
    int from = firstWhere(uncommitted, place -> reaches(place, low));
    for (int i = from;
        i < uncommitted.size() && uncommitted.get(i).info().rangeStart() <= high;
        i++) {
      if (test.test(uncommitted.get(i))) {
        return true;
      }
    }
    return false;
  }

  /**
   * The listed chunks that may hold times of {@code [low, high]}, by range.
   *
   * @param isExcluded leaves further chunks out; null for none
   */
  public List<Split> splits(long low, long high, @Nullable Predicate<ChunkPlace> isExcluded) {
    int from = firstWhere(listed, each -> reaches(each.place, low));
    int to = firstWhere(listed, each -> each.place.info().rangeStart() > high);
    if (low > high || from >= to) {
      return List.of();
    }
    if (isExcluded == null && to - from > 2 * SAMPLE_CHUNKS) {
      return new ChunkRange(from, to);
    }
    var splits = new ArrayList<Split>();
    for (Listed each : listed.subList(from, to)) {
      if (isExcluded == null || !isExcluded.test(each.place)) {
        splits.add(each.split());
      }
    }
    return splits;
  }

  private static boolean reaches(ChunkPlace place, long time) {
    return place.info().rangeEnd() > time || place.contains(time);
  }

  /** The first element that passes a test which all later ones pass too; the size for none. */
  private static <T> int firstWhere(List<T> elements, Predicate<T> test) {
    int from = 0;
    int to = elements.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (test.test(elements.get(middle))) {
        to = middle;
      } else {
        from = middle + 1;
      }
    }
    return from;
  }

  /** The rows that the chunks {@code [from, to)} had when the list was made. */
  private long listedRows(int from, int to) {
    return listed.get(to - 1).rowsThrough - (from == 0 ? 0 : listed.get(from - 1).rowsThrough);
  }

  private long growthOf(int index) {
    return listed.get(index).chunk.rowCount() - listedRows(index, index + 1);
  }

  private final class ChunkRange extends AbstractList<Split>
      implements SuccessiveSplits, RandomAccess {
    private final int from;
    private final int to;

    ChunkRange(int from, int to) {
      this.from = from;
      this.to = to;
    }

    @Override
    public Split get(int index) {
      return listed.get(from + Objects.checkIndex(index, size())).split();
    }

    @Override
    public int size() {
      return to - from;
    }

    /** Most new rows go to the newest chunks, so these are counted, and the others sampled. */
    @Override
    public long roughRows() {
      long rows = listedRows(from, to);
      int step = (size() - SAMPLE_CHUNKS) / SAMPLE_CHUNKS;
      for (int i = 0; i < SAMPLE_CHUNKS; i++) {
        rows += growthOf(to - 1 - i) + step * Math.max(0, growthOf(from + i * step));
      }
      return rows;
    }
  }
}
