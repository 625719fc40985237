package org.orrery.sql.exec.scan;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.rows.KeySteps;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.kernel.RangeKernels;

/** Ranges of integers or times that ascend and do not overlap. Their ends are included. */
public final class KeySpans {

  /** The range of a column is cut into 2 to the power of so many parts. */
  private static final int PART_BITS = 6;

  private final long[] lows;
  private final long[] highs;

  private KeySpans(long[] lows, long[] highs) {
    this.lows = lows;
    this.highs = highs;
  }

  /** One range. */
  public static KeySpans of(long low, long high) {
    return new KeySpans(new long[] {low}, new long[] {high});
  }

  /**
   * A few ranges that hold all values of a column of longs. A late row among many new ones gets a
   * range of its own.
   */
  public static KeySpans around(RowStore rows, int column) {
    KeySteps all = KeySteps.ofOne(rows, column);
    int shift =
        Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(all.max() - all.min()) - PART_BITS);
    var lows = new long[1 << PART_BITS];
    var highs = new long[lows.length];
    Arrays.fill(lows, all.max());
    Arrays.fill(highs, all.min());
    RowStore.Reader reader = rows.reader();
    for (Batch page = reader.next(); page != null; page = reader.next()) {
      var values = (LongVector) page.column(column);
      for (int row = 0; row < page.size(); row++) {
        long value = values.isNull(row) ? all.min() : values.getLong(row);
        int part = (int) ((value - all.min()) >>> shift);
        lows[part] = Math.min(lows[part], value);
        highs[part] = Math.max(highs[part], value);
      }
    }
    int count = 0;
    for (int part = 0; part < lows.length; part++) {
      if (lows[part] <= highs[part]) {
        lows[count] = lows[part];
        highs[count++] = highs[part];
      }
    }
    return union(lows, highs, count);
  }

  /** The union of the first {@code count} ranges, none of which is empty. Overwrites the arrays. */
  public static KeySpans union(long[] lows, long[] highs, int count) {
    // A gap lies wherever as many ranges have ended as have begun, so the ends are sorted apart.
    Arrays.sort(lows, 0, count);
    Arrays.sort(highs, 0, count);
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (kept == 0 || lows[i] > highs[kept - 1]) {
        lows[kept++] = lows[i];
      }
      highs[kept - 1] = highs[i];
    }
    return new KeySpans(Arrays.copyOf(lows, kept), Arrays.copyOf(highs, kept));
  }

  /** The least value, if there is a range. */
  public long low() {
    return lows[0];
  }

  /** The greatest value, if there is a range. */
  public long high() {
    return highs[highs.length - 1];
  }

  /** Whether a value from {@code low} to {@code high} lies in a range. */
  boolean overlap(long low, long high) {
    int span = firstReaching(low);
    return span < lows.length && lows[span] <= high;
  }

  /**
   * Selects the rows whose value lies in a range, of the selected ones from {@code first} up to
   * {@code end}.
   *
   * @param target takes the rows' positions; may be {@code selection} itself
   * @param keptBefore how many positions {@code target} has already
   * @return how many it has now
   */
  int select(
      long[] values, int @Nullable [] selection, int first, int end, int[] target, int keptBefore) {
    int kept = keptBefore;
    // Times mostly ascend, so a value is likely to be in the range, or the gap, of the one before.
    long from = Long.MAX_VALUE;
    long to = Long.MIN_VALUE;
    long begin = 0;
    boolean isBeyond = false;
    for (int i = first; i < end; i++) {
      int row = selection == null ? i : selection[i];
      long value = values[row];
      if (value < from || value > to) {
        int span = firstReaching(value);
        isBeyond = span == lows.length;
        from = span == 0 ? Long.MIN_VALUE : highs[span - 1] + 1;
        to = isBeyond ? Long.MAX_VALUE : highs[span];
        begin = isBeyond ? Long.MAX_VALUE : lows[span];
        if (selection == null
            && value < begin
            && i + 1 < end
            && values[i + 1] >= value
            && values[i + 1] < begin) {
          i = RangeKernels.endOfInside(values, i, end, value, begin - 1) - 1;
          continue;
        }
      }
      target[kept] = row;
      kept += !isBeyond && value >= begin ? 1 : 0;
    }
    return kept;
  }

  /** How many ranges end from {@code low} to below {@code high}. */
  int countWithin(long low, long high) {
    return firstReaching(high) - firstReaching(low);
  }

  /** The first range that does not end before a value. */
  private int firstReaching(long value) {
    int found = Arrays.binarySearch(highs, value);
    return found < 0 ? -found - 1 : found;
  }
}
