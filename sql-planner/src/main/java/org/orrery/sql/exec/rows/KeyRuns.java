package org.orrery.sql.exec.rows;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Cuts the rows of a batch into runs of equal keys. Stored rows come sorted, so a batch has a few
 * runs, and what costs per key is paid once a run. May cut between keys that are equal (such as 0
 * and -0, bytes in two dictionaries, or rows with a gap between them), never joins keys that are
 * not.
 */
public final class KeyRuns {

  /** The runs that {@link #findVeryLong} finds have so many rows on average. */
  public static final int COSTLY_RUN_ROWS = 128;

  /** When so many first rows have short runs only, the others are not compared. */
  private static final int SAMPLE_ROWS = 64;

  /**
   * A few equal neighbours, as frequent values have by chance, do not pay for comparing all rows.
   */
  private static final int SAMPLE_RUNS_MAX = SAMPLE_ROWS * 3 / 4;

  /** For integers, floats and codes, which are looked up in a few nanoseconds for each column. */
  private static final int CHEAP_RUN_ROWS_MIN = 6;

  /** Runs from this length on are cut sooner by searching for their ends. */
  private static final int LONG_RUN_ROWS = 32;

  /** So many runs may be shorter, as where a batch or a series begins. */
  private static final int SHORT_RUNS_MAX = 3;

  private static final int[] NONE = {};

  /** For each key column the row behind the run of its value that was looked at last. */
  private int[] ends = NONE;

  private long[] differences = new long[0];

  /** First row of each run, as an index into the selected rows. */
  private int[] starts = NONE;

  private int[] firstRows = NONE;
  private int count;

  /** Runs found. */
  public int count() {
    return count;
  }

  /** For each run the index, among the selected rows, of its first row; then their number. */
  public int[] starts() {
    return starts;
  }

  /** The position of each run's first row, in the selection whose runs were found. */
  public int[] firstRows(int @Nullable [] selection) {
    if (selection == null) {
      return starts;
    }
    firstRows = firstRows.length < count ? new int[starts.length] : firstRows;
    for (int run = 0; run < count; run++) {
      firstRows[run] = selection[starts[run]];
    }
    return firstRows;
  }

  /** Finds the runs of {@code rowCount} selected rows, at least one. */
  void find(Vector[] key, int @Nullable [] selection, int rowCount) {
    find(key, selection, rowCount, runRowsMin(key));
  }

  /** The same. Each row is a run unless the first runs are longer than {@code runRowsMin}. */
  public void find(Vector[] key, int @Nullable [] selection, int rowCount, int runRowsMin) {
    // Runs without gaps are ranges, which aggregates add sooner.
    if ((selection != null && cutLongRuns(key, selection, rowCount, true))
        || findLong(key, selection, rowCount)) {
      return;
    }
    if (differences.length < rowCount) {
      differences = new long[rowCount <= 16 ? 16 : Batch.ROWS_MAX];
    }
    ensureRuns(differences.length);
    cut(key, selection, Math.min(rowCount, SAMPLE_ROWS));
    if (rowCount > SAMPLE_ROWS && (count * runRowsMin >= SAMPLE_ROWS || count > SAMPLE_RUNS_MAX)) {
      RangeKernels.select(null, 0, rowCount, starts, 0);
      count = rowCount;
    } else if (rowCount > SAMPLE_ROWS) {
      cut(key, selection, rowCount);
    }
    starts[count] = rowCount;
  }

  /** Finds the runs if they are long; else returns false after a look at a few rows. */
  public boolean findLong(Vector[] key, int @Nullable [] selection, int rowCount) {
    return cutLongRuns(key, selection, rowCount, false);
  }

  /** The same for runs that are worth a subquery's run of their own. */
  public boolean findVeryLong(Vector[] key, int @Nullable [] selection, int rowCount) {
    return findLong(key, selection, rowCount) && count * COSTLY_RUN_ROWS <= rowCount;
  }

  /** Looks for the end of each run instead of at each row; false when runs prove short. */
  private boolean cutLongRuns(
      Vector[] key, int @Nullable [] selection, int rowCount, boolean cutsAtGaps) {
    if (rowCount <= SAMPLE_ROWS || rowCount > Batch.ROWS_MAX) {
      return false;
    }
    ensureRuns(SHORT_RUNS_MAX + Batch.ROWS_MAX / LONG_RUN_ROWS);
    ends = ends.length < key.length ? new int[key.length] : ends;
    Arrays.fill(ends, 0);
    int limit = selection == null ? rowCount : selection[rowCount - 1] + 1;
    count = 0;
    for (int index = 0; index < rowCount; ) {
      if (count >= SHORT_RUNS_MAX + index / LONG_RUN_ROWS) {
        return false;
      }
      starts[count++] = index;
      int row = selection == null ? index : selection[index];
      int end =
          selection != null && cutsAtGaps
              ? row + RangeKernels.adjoining(selection, index, rowCount)
              : limit;
      for (int i = 0; i < key.length && end > row + 1; i++) {
        if (ends[i] <= row) {
          ends[i] = Runs.end(key[i], row, limit);
        }
        end = Math.min(end, ends[i]);
      }
      index = RangeKernels.indexFrom(selection, index, rowCount, end);
    }
    starts[count] = rowCount;
    return true;
  }

  private void ensureRuns(int runs) {
    starts = starts.length <= runs ? new int[runs + 1] : starts;
  }

  /** Runs must be longer than this on average, or looking each row up costs less than cutting. */
  private static int runRowsMin(Vector[] key) {
    for (Vector column : key) {
      if (!(column instanceof LongVector
          || column instanceof DoubleVector
          || (column instanceof BytesVector strings && strings.dictionary() != null))) {
        return 1;
      }
    }
    return Math.max(2, CHEAP_RUN_ROWS_MIN / Math.max(1, key.length));
  }

  private void cut(Vector[] key, int @Nullable [] selection, int rowCount) {
    Runs.fill(differences, 0, rowCount, 0);
    for (Vector column : key) {
      compare(column, selection, rowCount);
      if (column.mayHaveNulls()) {
        compareNulls(column, selection, rowCount);
      }
    }
    int found = 1;
    starts[0] = 0;
    for (int i = 1; i < rowCount; i++) {
      starts[found] = i;
      found += (int) ((differences[i] | -differences[i]) >>> (Long.SIZE - 1));
    }
    count = found;
  }

  private void compare(Vector column, int @Nullable [] selection, int rowCount) {
    switch (column) {
      case LongVector longs -> compare(longs.values(), selection, rowCount);
      case DoubleVector doubles -> compare(doubles.valuesToRead(), selection, rowCount);
      case BytesVector bytes -> compare(bytes, selection, rowCount);
      case NumericVector numerics -> {
        if (numerics.big() != null) {
          Arrays.fill(differences, 0, rowCount, 1);
          return;
        }
        compare(numerics.mantissas(), selection, rowCount);
        compare(numerics.scales(), selection, rowCount);
      }
      case IntervalVector intervals -> {
        compare(intervals.micros(), selection, rowCount);
        compare(intervals.days(), selection, rowCount);
        compare(intervals.months(), selection, rowCount);
      }
    }
  }

  private void compare(long[] values, int @Nullable [] selection, int rowCount) {
    if (selection == null) {
      for (int i = 1; i < rowCount; i++) {
        differences[i] |= values[i] ^ values[i - 1];
      }
      return;
    }
    for (int i = 1; i < rowCount; i++) {
      differences[i] |= values[selection[i]] ^ values[selection[i - 1]];
    }
  }

  private void compare(int[] values, int @Nullable [] selection, int rowCount) {
    if (selection == null) {
      for (int i = 1; i < rowCount; i++) {
        differences[i] |= values[i] ^ values[i - 1];
      }
      return;
    }
    for (int i = 1; i < rowCount; i++) {
      differences[i] |= values[selection[i]] ^ values[selection[i - 1]];
    }
  }

  private void compare(double[] values, int @Nullable [] selection, int rowCount) {
    for (int i = 1; i < rowCount; i++) {
      int row = selection == null ? i : selection[i];
      int before = selection == null ? i - 1 : selection[i - 1];
      differences[i] |=
          Double.doubleToRawLongBits(values[row]) ^ Double.doubleToRawLongBits(values[before]);
    }
  }

  private void compare(BytesVector column, int @Nullable [] selection, int rowCount) {
    Dictionary dictionary = column.dictionary();
    int[] codes = column.codes();
    if (dictionary != null && codes != null) {
      if (dictionary.size() > 1) {
        compare(codes, selection, rowCount);
      }
      return;
    }
    byte[] data = column.data();
    int[] offsets = column.offsets();
    int[] lengths = column.lengths();
    for (int i = 1; i < rowCount; i++) {
      int row = selection == null ? i : selection[i];
      int before = selection == null ? i - 1 : selection[i - 1];
      if (differences[i] == 0 && !column.isNull(row) && !column.isNull(before)) {
        int a = offsets[row];
        int b = offsets[before];
        boolean isSame =
            lengths[row] == lengths[before]
                && (a == b || Arrays.equals(data, a, a + lengths[row], data, b, b + lengths[row]));
        differences[i] = isSame ? 0 : 1;
      }
    }
  }

  /** What lies under NULLs is no matter: two make a run, one makes none. */
  private void compareNulls(Vector column, int @Nullable [] selection, int rowCount) {
    for (int i = 1; i < rowCount; i++) {
      boolean isNull = column.isNull(selection == null ? i : selection[i]);
      boolean wasNull = column.isNull(selection == null ? i - 1 : selection[i - 1]);
      if (isNull != wasNull) {
        differences[i] = 1;
      }
    }
  }
}
