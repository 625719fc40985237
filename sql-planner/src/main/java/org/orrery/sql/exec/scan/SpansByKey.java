package org.orrery.sql.exec.scan;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The ranges in which each key of a join has partners, such as the minutes before each device's
 * events. All keys' ranges together may cover a table of which each key wants few rows.
 *
 * <p>Two {@link KeyFilter}s carry it, one of the keys and one of the values; a scan that gets both
 * tests them together. Each thread has a {@link Finder} of its own.
 */
public final class SpansByKey {

  /** Which of the two columns a filter is of. */
  public record Part(SpansByKey spans, boolean isOfKey) {}

  /** A scan of fewer rows for each range is over before sorting the ranges pays. */
  private static final int ROWS_A_RANGE_MIN = 32;

  /** Shorter runs of a key, on average, cost more here than single values do in a hash table. */
  private static final int RUN_ROWS_MIN = 8;

  private final RowStore rows;
  private final int keyColumn;
  private final long[] lows;
  private final long[] highs;
  private final boolean areSingleValues;
  private final AtomicLong rowsSeen = new AtomicLong();
  private @Nullable Index index;

  /** The spans of each key by its number; a key may have none. */
  private record Index(KeyTable keys, KeySpans[] spans) {}

  /**
   * The ranges of some rows. It keeps the arrays.
   *
   * @param lows for each row; greater than its high end if the row has no partner
   */
  public SpansByKey(RowStore rows, int keyColumn, long[] lows, long[] highs) {
    this.rows = rows;
    this.keyColumn = keyColumn;
    this.lows = lows;
    this.highs = highs;
    boolean areSingle = true;
    for (int row = 0; row < lows.length; row++) {
      areSingle &= lows[row] >= highs[row];
    }
    this.areSingleValues = areSingle;
  }

  /** Counts the rows of a block; whether the scans have seen enough rows to test them. */
  boolean isWorth(int rowCount) {
    long enough = (long) ROWS_A_RANGE_MIN * lows.length;
    return rowsSeen.get() >= enough || rowsSeen.addAndGet(rowCount) >= enough;
  }

  private synchronized Index index() {
    if (index == null) {
      index = newIndex();
    }
    return index;
  }

  private Index newIndex() {
    var keys = new KeyTable(List.of(rows.types().get(keyColumn)));
    var numbers = new int[Batch.ROWS_MAX];
    // A key's number in the high half, a row in the low one.
    var byKey = new long[lows.length];
    int count = 0;
    for (int first = 0; first < lows.length; first += Batch.ROWS_MAX) {
      int size = Math.min(Batch.ROWS_MAX, lows.length - first);
      keys.assign(new Vector[] {rows.columnOf(first, keyColumn)}, null, size, numbers);
      for (int i = 0; i < size; i++) {
        if (lows[first + i] <= highs[first + i]) {
          byKey[count++] = (long) numbers[i] << Integer.SIZE | (first + i);
        }
      }
    }
    Arrays.sort(byKey, 0, count);
    var spans = new KeySpans[keys.count()];
    var ownLows = new long[count];
    var ownHighs = new long[count];
    for (int key = 0, next = 0; key < spans.length; key++) {
      int own = 0;
      for (; next < count && byKey[next] >> Integer.SIZE == key; next++) {
        ownLows[own] = lows[(int) byKey[next]];
        ownHighs[own++] = highs[(int) byKey[next]];
      }
      spans[key] = KeySpans.union(ownLows, ownHighs, own);
    }
    return new Index(keys, spans);
  }

  /** Tests the rows of one block after the other. Used by one thread. */
  final class Finder {
    private final Index known = index();
    private final KeyTable keys = known.keys().forFinding();
    private final int[] starts = new int[Batch.ROWS_MAX + 1];
    private final int[] numbers = new int[Batch.ROWS_MAX];
    private int runCount;

    /** Looks up the keys of some rows, at least one; false when testing them does not pay. */
    boolean find(Vector key, int @Nullable [] selection, int count) {
      runCount = keys.findRuns(new Vector[] {key}, selection, count, starts, numbers);
      starts[runCount] = count;
      return !areSingleValues || runCount <= count / RUN_ROWS_MIN;
    }

    /** Whether one of the keys has a range with a value from {@code low} to {@code high}. */
    boolean overlap(long low, long high) {
      for (int run = 0; run < runCount; run++) {
        if (numbers[run] >= 0 && known.spans()[numbers[run]].overlap(low, high)) {
          return true;
        }
      }
      return false;
    }

    /**
     * Selects those of the same rows whose value lies in a range of their key. NULLs may pass.
     *
     * @param target may be {@code selection} itself
     */
    int select(LongVector values, int @Nullable [] selection, int[] target) {
      int kept = 0;
      for (int run = 0; run < runCount; run++) {
        if (numbers[run] >= 0) {
          KeySpans spans = known.spans()[numbers[run]];
          kept =
              spans.select(values.values(), selection, starts[run], starts[run + 1], target, kept);
        }
      }
      return kept;
    }
  }
}
