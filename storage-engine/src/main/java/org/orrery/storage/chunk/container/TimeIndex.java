package org.orrery.storage.chunk.container;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.chunk.index.WantedRows;

/**
 * A segment's rows by their time, in memory. Where rows are sorted by series, a moment lies in a
 * block of each series, and statistics cannot find it.
 *
 * <p>The segment's time is cut into up to 64 equal <i>slices</i>, and these into <i>cells</i> of a
 * few rows. A slice is sorted when it is asked for the second time, which costs about two scans of
 * its times. It then takes five or six bytes a row. Any thread.
 */
public final class TimeIndex {

  private static final int SLICE_BITS = 6;

  /** A cell has at least 2<sup>this</sup> rows on average. */
  private static final int CELL_ROW_BITS = 1;

  /** Each slice may decode all blocks, so one search sorts only so many. */
  private static final int SORTED_AT_ONCE_MAX = 2;

  /** A slice with more than this part of the rows has cells that are too full to be of use. */
  private static final int CROWDED_SHARE = 4;

  private static final Slice CROWDED = new Slice(new int[0], new int[0]);

  private final SealedRows rows;
  private final int columnId;
  private final TimeSpan span;
  private final OpenSegments memory;

  /** A slice is 2<sup>this</sup> units of time long. */
  private final int sliceShift;

  private final int cellShift;
  private final AtomicReferenceArray<@Nullable Slice> slices =
      new AtomicReferenceArray<>(1 << SLICE_BITS);

  /** A bit for each slice. */
  private final AtomicLong asked = new AtomicLong();

  /** The rows of cell {@code i} are {@code rows[starts[i], starts[i + 1])}. */
  private record Slice(int[] starts, int[] rows) {}

  /** An index without slices. The span's length must fit a long. */
  TimeIndex(SealedRows rows, TimeSpan span, OpenSegments memory) {
    this.rows = rows;
    this.columnId = rows.meta().timeColumnId();
    this.span = span;
    this.memory = memory;
    int timeBits = bits(span.last() - span.first());
    this.sliceShift = Math.max(0, timeBits - SLICE_BITS);
    this.cellShift =
        Math.clamp(timeBits - (bits(span.rowCount()) - 1L) + CELL_ROW_BITS, 0, sliceShift);
  }

  private static int bits(long value) {
    return Long.SIZE - Long.numberOfLeadingZeros(value);
  }

  /** The times of the whole segment. */
  public TimeSpan span() {
    return span;
  }

  /** Whether so many blocks of columns can stay decoded for the next look-up. */
  public boolean keepsDecoded(long blockCount) {
    return memory.decoded().hasRoomFor(blockCount);
  }

  /**
   * The rows in some ranges of time, and a few beside them.
   *
   * @param lows where the ranges begin; they ascend and do not overlap
   * @param highs their last times
   * @return null when there are over {@code limit} rows, or a slice is not sorted yet
   */
  public @Nullable WantedRows find(long[] lows, long[] highs, int limit, SealedRows.Reader reader) {
    int[] ranges =
        IntStream.range(0, lows.length)
            .filter(i -> lows[i] <= span.last() && highs[i] >= span.first())
            .toArray();
    long wanted = 0;
    for (int i : ranges) {
      wanted |=
          (-1L << (offset(lows[i]) >> sliceShift)) & ~(-2L << (offset(highs[i]) >> sliceShift));
    }
    sortMissing(wanted, reader);
    var found = new int[0];
    int count = 0;
    int cellBits = sliceShift - cellShift;
    int cell = 0;
    for (int i : ranges) {
      int end = (int) (offset(highs[i]) >> cellShift) + 1;
      cell = Math.max(cell, (int) (offset(lows[i]) >> cellShift));
      while (cell < end) {
        Slice slice = slices.get(cell >> cellBits);
        if (slice == null || slice.starts.length == 0) {
          return null;
        }
        int first = cell & ~(-1 << cellBits);
        int cellCount = Math.min(end - cell, (1 << cellBits) - first);
        int more = slice.starts[first + cellCount] - slice.starts[first];
        if (more > limit - count) {
          return null;
        }
        found = count + more > found.length ? Arrays.copyOf(found, 2 * count + more) : found;
        System.arraycopy(slice.rows, slice.starts[first], found, count, more);
        count += more;
        cell += cellCount;
      }
    }
    return new WantedRows(found, count);
  }

  private long offset(long time) {
    return Math.clamp(time, span.first(), span.last()) - span.first();
  }

  /** Threads may sort the same slice twice. */
  private void sortMissing(long wanted, SealedRows.Reader reader) {
    long due = wanted & asked.getAndAccumulate(wanted, (a, b) -> a | b);
    for (int sorted = 0; due != 0 && sorted < SORTED_AT_ONCE_MAX; due &= due - 1) {
      int number = Long.numberOfTrailingZeros(due);
      if (slices.get(number) == null) {
        Slice slice = sort(number, reader);
        memory.keeps((long) Integer.BYTES * (slice.starts.length + slice.rows.length));
        slices.set(number, slice);
        sorted++;
      }
    }
  }

  private Slice sort(int number, SealedRows.Reader reader) {
    long low = span.first() + ((long) number << sliceShift);
    long high = low + Math.min(span.last() - low, (1L << sliceShift) - 1);
    var times = new LongVector(Batch.ROWS_MAX);
    var entries = new long[Batch.ROWS_MAX + (rows.rowCount() >> SLICE_BITS)];
    int count = 0;
    for (int start = 0; start < rows.rowCount(); start += Batch.ROWS_MAX) {
      if (isOutside(rows.statistics(columnId, start / Batch.ROWS_MAX), low, high)) {
        continue;
      }
      reader.read(columnId, start / Batch.ROWS_MAX, times);
      if (count + Batch.ROWS_MAX > entries.length) {
        entries = Arrays.copyOf(entries, 2 * entries.length);
      }
      count = collect(times.values(), start, low, high, entries, count);
      if (count > rows.rowCount() / CROWDED_SHARE) {
        return CROWDED;
      }
    }
    return byCells(entries, count);
  }

  private static boolean isOutside(@Nullable BlockStatistics block, long low, long high) {
    return block != null
        && block.min() instanceof Long min
        && block.max() instanceof Long max
        && (min > high || max < low);
  }

  /** Adds an entry for each row of a block that lies in a slice: the cell above the row. */
  private int collect(long[] times, int start, long low, long high, long[] entries, int before) {
    int count = before;
    int end = Math.min(Batch.ROWS_MAX, rows.rowCount() - start);
    for (int i = 0; i < end; i++) {
      if (times[i] >= low && times[i] <= high) {
        entries[count++] = (((times[i] - low) >> cellShift) << Integer.SIZE) | (start + i);
      }
    }
    return count;
  }

  /** A counting sort. */
  private Slice byCells(long[] entries, int count) {
    var starts = new int[(1 << (sliceShift - cellShift)) + 1];
    for (int i = 0; i < count; i++) {
      starts[(int) (entries[i] >> Integer.SIZE)]++;
    }
    for (int cell = 1; cell < starts.length; cell++) {
      starts[cell] += starts[cell - 1];
    }
    var sorted = new int[count];
    for (int i = count - 1; i >= 0; i--) {
      sorted[--starts[(int) (entries[i] >> Integer.SIZE)]] = (int) entries[i];
    }
    return new Slice(starts, sorted);
  }
}
