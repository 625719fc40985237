package org.orrery.storage.chunk.container;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.schema.ColumnSchema;

/**
 * The first rows of each key in a container among those up to an edge, such as the newest of each
 * device before a time. Where the first of all rows of a key lies behind the edge, blocks are
 * looked through from the edge on until each such key was met. One use, one thread.
 */
public final class FirstRowsWithin {

  /** How many of them a segment keeps. */
  private static final int KEPT_MAX = 16;

  private final FirstOf wanted;
  private final long edge;

  /** Turns a time into its rank. */
  private final long flip;

  private final Blocks blocks;
  private final ScanRequest request;
  private final List<ColumnSchema> keys;
  private final ColumnSchema order;
  private final KeyNumbers numbers;
  private final BestRows best;

  /** For each key by its number whether its first row is still to be found. */
  private boolean[] isOpen = new boolean[64];

  /** The best time met of each such key; {@link #isMet} says whether there is one. */
  private long[] times = new long[64];

  private boolean[] isMet = new boolean[64];
  private int openCount;
  private int metCount;

  /** The latest searches in a segment, kept because queries repeat them. Any thread. */
  public static final class Kept {

    /** A search for the keys that have these first rows. */
    private record Key(FirstOf wanted, long edge, IntBuffer firstRows) {}

    private final Map<Key, FirstRows> all = new ConcurrentHashMap<>();

    public @Nullable FirstRows get(FirstOf wanted, long edge, FirstRows first) {
      return all.get(new Key(wanted, edge, first.ordinals()));
    }

    /** Whether many of the kept searches, which are for different keys, went up to an edge. */
    public boolean isAskedOften(FirstOf wanted, long edge) {
      return all.keySet().stream()
              .filter(key -> key.edge == edge && key.wanted.equals(wanted))
              .count()
          >= KEPT_MAX / 2;
    }

    long retainedBytes() {
      return all.values().stream().mapToLong(FirstRows::retainedBytes).sum();
    }

    public void put(FirstOf wanted, long edge, FirstRows first, FirstRows rows) {
      if (all.size() >= KEPT_MAX) {
        all.clear();
      }
      all.put(new Key(wanted, edge, first.ordinals()), rows);
    }
  }

  /** The rows of a segment or a hot table, which has the columns that are asked for. */
  public interface Blocks {
    int rowCount();

    /** Whether a block may have wanted rows; asked in ascending order. */
    boolean isUnpruned(int block);

    @Nullable BlockStatistics statistics(int columnId, int block);

    void read(int columnId, int block, Vector target);

    /** A column's values in some rows; not to be changed. */
    Vector values(FirstRows some, ColumnSchema column);
  }

  public FirstRowsWithin(long edge, Blocks blocks, ScanRequest request, FirstOf wanted) {
    this.edge = edge;
    this.flip = wanted.isDescending() ? 0 : -1;
    this.blocks = blocks;
    this.request = request;
    this.wanted = wanted;
    this.keys = wanted.keys().stream().map(request.schema().columns()::get).toList();
    this.order = request.schema().columns().get(wanted.column());
    this.numbers = new KeyNumbers(wanted);
    this.best = new BestRows(wanted.end(), Integer.MAX_VALUE);
  }

  /**
   * The rows.
   *
   * @param first the first of all rows of the keys that are wanted
   * @param last the last of all, which tell keys without any row up to the edge; null when unknown
   * @return null if more than about {@code rowsMax} rows would have to be searched
   */
  public @Nullable FirstRows find(
      FirstRows first, @Nullable FirstRows last, SeenRows seen, long rowsMax) {
    int[] kept = keep(first);
    if (last != null) {
      close(last.ofKeys(request, wanted, blocks));
    }
    if (!search(seen, rowsMax)) {
      return null;
    }
    int[] found = best.rows();
    int[] all = Arrays.copyOf(kept, kept.length + found.length);
    System.arraycopy(found, 0, all, kept.length, found.length);
    Arrays.sort(all);
    return new FirstRows(seen.readTimestamp(), all);
  }

  /** The first rows that are within the edge; opens the keys of the others. */
  private int[] keep(FirstRows first) {
    var kept = new int[first.count()];
    int[] count = new int[1];
    forEach(
        first,
        (key, row, isBeyond) -> {
          if (!isBeyond) {
            kept[count[0]++] = row;
          } else if (key >= isOpen.length || !isOpen[key]) {
            grow(key);
            isOpen[key] = true;
            openCount++;
          }
        });
    return Arrays.copyOf(kept, count[0]);
  }

  /** Closes the keys all of whose rows are beyond the edge. */
  private void close(FirstRows last) {
    forEach(
        last,
        (key, _, isBeyond) -> {
          if (isBeyond && key < isOpen.length && isOpen[key]) {
            isOpen[key] = false;
            openCount--;
          }
        });
  }

  private interface RowTaker {
    void take(int key, int row, boolean isBeyond);
  }

  private void forEach(FirstRows some, RowTaker taker) {
    List<Vector> all = keys.stream().map(key -> blocks.values(some, key)).toList();
    Vector times = blocks.values(some, order);
    for (int from = 0; from < some.count(); from += Batch.ROWS_MAX) {
      int size = Math.min(Batch.ROWS_MAX, some.count() - from);
      int[] numbered = numbers.of(all, from, size);
      for (int row = 0; row < size; row++) {
        boolean isBeyond =
            !times.isNull(from + row)
                && FirstRows.isBeyond(((LongVector) times).getLong(from + row), edge, wanted);
        taker.take(numbered[row], some.row(from + row), isBeyond);
      }
    }
  }

  private List<Vector> allocate() {
    return keys.stream().map(key -> Vector.allocate(key.kind(), Batch.ROWS_MAX)).toList();
  }

  private void grow(int key) {
    if (key >= isOpen.length) {
      int length = Math.max(2 * isOpen.length, key + 1);
      isOpen = Arrays.copyOf(isOpen, length);
      isMet = Arrays.copyOf(isMet, length);
      times = Arrays.copyOf(times, length);
    }
  }

  /** A block and how good its best row within the edge may be; greater is better. */
  private record Candidate(int block, long rank) {}

  private boolean search(SeenRows seen, long rowsMax) {
    long searched = 0;
    List<Vector> values = allocate();
    var blockTimes = new LongVector(Batch.ROWS_MAX);
    for (Candidate each : candidates()) {
      if (metCount == openCount && each.rank() < worstMet()) {
        break;
      }
      if (searched > rowsMax) {
        return false;
      }
      for (int column = 0; column < values.size(); column++) {
        blocks.read(keys.get(column).columnId(), each.block(), values.get(column));
      }
      blocks.read(order.columnId(), each.block(), blockTimes);
      int first = each.block() * Batch.ROWS_MAX;
      int size = Math.min(Batch.ROWS_MAX, blocks.rowCount() - first);
      offer(numbers.of(values, 0, size), blockTimes, first, size, seen);
      searched += size;
    }
    return true;
  }

  /** Offers the rows of a block, series by series. */
  private void offer(int[] ofRows, LongVector blockTimes, int first, int size, SeenRows seen) {
    for (int from = 0, to; from < size; from = to) {
      to = KeyNumbers.runEnd(ofRows, from, size);
      int key = ofRows[from];
      if (key >= isOpen.length || !isOpen[key]) {
        continue;
      }
      long[] all = blockTimes.values();
      long nearest = nearest(all, from, to);
      for (int row = from; row < to; row++) {
        if (all[row] == nearest) {
          offer(key, blockTimes, row, first, seen);
        }
      }
      // The nearest rows may be deleted.
      if (rank(nearest) <= rank(edge) && (!isMet[key] || rank(times[key]) < rank(nearest))) {
        for (int row = to - 1; row >= from; row--) {
          offer(key, blockTimes, row, first, seen);
        }
      }
    }
  }

  /** The best of some times up to the edge; one beyond the edge if all are. */
  private long nearest(long[] all, int from, int to) {
    // As unsigned numbers, the distances of times beyond the edge are the greatest.
    long origin = rank(edge) + Long.MIN_VALUE;
    long distance = Long.MAX_VALUE;
    for (int row = from; row < to; row++) {
      distance = Math.min(distance, origin - rank(all[row]));
    }
    return (origin - distance) ^ flip;
  }

  private void offer(int key, LongVector blockTimes, int row, int first, SeenRows seen) {
    long time = blockTimes.getLong(row);
    if (rank(time) <= rank(edge)
        && (!isMet[key] || rank(time) >= rank(times[key]))
        && !blockTimes.isNull(row)
        && seen.sees(first + row)) {
      take(key, first + row, time);
    }
  }

  private void take(int key, int row, long time) {
    if (!isMet[key]) {
      isMet[key] = true;
      metCount++;
    }
    times[key] = time;
    best.add(key, row, false, time);
  }

  /** Greater for better times. */
  private long rank(long time) {
    return time ^ flip;
  }

  private long worstMet() {
    long worst = Long.MAX_VALUE;
    for (int key = 0; key < isMet.length; key++) {
      worst = isMet[key] ? Math.min(worst, rank(times[key])) : worst;
    }
    return worst;
  }

  /** The blocks with rows within the edge, best first. */
  private List<Candidate> candidates() {
    List<Candidate> candidates = new ArrayList<>();
    int blockCount = (blocks.rowCount() + Batch.ROWS_MAX - 1) / Batch.ROWS_MAX;
    for (int block = 0; openCount > 0 && block < blockCount; block++) {
      if (!blocks.isUnpruned(block)) {
        continue;
      }
      BlockStatistics known = blocks.statistics(order.columnId(), block);
      Object low = known == null ? null : known.min();
      Object high = known == null ? null : known.max();
      if (low == null || high == null) {
        candidates.add(new Candidate(block, rank(edge)));
        continue;
      }
      long worst = wanted.isDescending() ? (Long) low : (Long) high;
      long top = wanted.isDescending() ? (Long) high : (Long) low;
      if (!FirstRows.isBeyond(worst, edge, wanted)) {
        candidates.add(new Candidate(block, Math.min(rank(top), rank(edge))));
      }
    }
    candidates.sort(Comparator.comparingLong(Candidate::rank).reversed());
    return candidates;
  }
}
