package org.orrery.sql.exec.rows;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Cuts the rows of a batch into runs of equal keys. Stored rows come sorted, so a batch has a few
 * runs, and what costs per key is paid once a run. May cut between keys that are equal (such as 0
 * and -0, bytes in two dictionaries, or rows with a gap between them), never joins keys that are
 * not.
 */
final class KeyRuns {

  /** When so many first rows have short runs only, the others are not compared. */
  private static final int SAMPLE_ROWS = 64;

  /** For integers and codes, which are looked up in a few nanoseconds for each column. */
  private static final int CHEAP_RUN_ROWS_MIN = 6;

  /** Runs from this length on are cut sooner by searching for their ends. */
  private static final int LONG_RUN_ROWS = 32;

  /** For each key column the row behind the run of its value that was looked at last. */
  private int[] ends = new int[0];

  private long[] differences = new long[0];

  /** First row of each run, as an index into the selected rows. */
  private int[] starts = new int[0];

  private int count;

  /** Runs found. */
  int count() {
    return count;
  }

  /** For each run the index, among the selected rows, of its first row. */
  int[] starts() {
    return starts;
  }

  /** Finds the runs of {@code rowCount} selected rows, at least one. */
  void find(Vector[] key, int @Nullable [] selection, int rowCount) {
    if (differences.length < rowCount) {
      int capacity = rowCount <= 16 ? 16 : Batch.ROWS_MAX;
      differences = new long[capacity];
      starts = new int[capacity + 1];
    }
    if (rowCount > SAMPLE_ROWS) {
      if (cutLongRuns(key, selection, rowCount)) {
        return;
      }
      cut(key, selection, SAMPLE_ROWS);
      if (count * runRowsMin(key) >= SAMPLE_ROWS) {
        cutEverywhere(rowCount);
        return;
      }
    }
    cut(key, selection, rowCount);
  }

  /** Looks for the end of each run instead of at each row; false when runs prove short. */
  private boolean cutLongRuns(Vector[] key, int @Nullable [] selection, int rowCount) {
    for (Vector column : key) {
      boolean isCoded = column instanceof BytesVector bytes && bytes.codes() != null;
      if (column.mayHaveNulls() || !(isCoded || column instanceof LongVector)) {
        return false;
      }
    }
    if (ends.length < key.length) {
      ends = new int[key.length];
    }
    Arrays.fill(ends, 0);
    count = 0;
    for (int index = 0; index < rowCount; ) {
      if (count > 2 + index / LONG_RUN_ROWS) {
        return false;
      }
      starts[count++] = index;
      int row = selection == null ? index : selection[index];
      int end =
          row
              + (selection == null
                  ? rowCount - index
                  : RangeKernels.adjoining(selection, index, rowCount));
      int limit = selection == null ? rowCount : selection[rowCount - 1] + 1;
      for (int i = 0; i < key.length; i++) {
        if (ends[i] <= row) {
          ends[i] = endOfRun(key[i], row, limit);
        }
        end = Math.min(end, ends[i]);
      }
      index += end - row;
    }
    return true;
  }

  private static int endOfRun(Vector column, int row, int limit) {
    int same;
    if (column instanceof LongVector longs) {
      same = Arrays.mismatch(longs.values(), row, limit - 1, longs.values(), row + 1, limit);
    } else {
      int[] codes = Objects.requireNonNull(((BytesVector) column).codes());
      same = Arrays.mismatch(codes, row, limit - 1, codes, row + 1, limit);
    }
    return same < 0 ? limit : row + same + 1;
  }

  /** Runs must be longer than this on average, or looking each row up costs less than cutting. */
  private static int runRowsMin(Vector[] key) {
    for (Vector column : key) {
      if (!(column instanceof LongVector
          || (column instanceof BytesVector strings && strings.dictionary() != null))) {
        return 1;
      }
    }
    return Math.max(2, CHEAP_RUN_ROWS_MIN / Math.max(1, key.length));
  }

  private void cutEverywhere(int rowCount) {
    for (int i = 0; i < rowCount; i++) {
      starts[i] = i;
    }
    count = rowCount;
  }

  private void cut(Vector[] key, int @Nullable [] selection, int rowCount) {
    Arrays.fill(differences, 0, rowCount, 0);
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
      found += differences[i] != 0 ? 1 : 0;
    }
    count = found;
  }

  private void compare(Vector column, int @Nullable [] selection, int rowCount) {
    switch (column) {
      case LongVector longs -> compare(longs.values(), selection, rowCount);
      case DoubleVector doubles -> compare(doubles.values(), selection, rowCount);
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
