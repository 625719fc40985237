package org.orrery.sql.exec.join;

import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RadixSort;

/**
 * The right rows of a join with a {@link Band}; each key's rows are sorted by their starts. The
 * candidates for a left row are one range, found by two binary searches: it ends with the last row
 * that starts early enough, and begins with the first row that reaches far enough. The join still
 * tests its whole condition. Immutable.
 */
final class BandIndex {

  /** Keys with fewer rows, on average, are tested sooner than searched. */
  private static final int ROWS_A_KEY_MIN = 8;

  private static final int ROW_BYTES = Integer.BYTES + 2 * Long.BYTES;

  /** The class of errors that values of single rows lead to. */
  private static final String DATA_EXCEPTION = "22";

  private final Band band;

  /** For each key, and after the last, the index of its first row. */
  private final int[] firstOfKey;

  private final int[] rows;
  private final long[] starts;

  /** The greatest end of this row and of the rows of its key before it. */
  private final long[] reaches;

  private BandIndex(Band band, JoinTable table, long[] startOf, long[] endOf, BitSet nulls) {
    this.band = band;
    this.firstOfKey = new int[table.keyCount() + 1];
    this.rows = new int[startOf.length];
    this.starts = new long[rows.length];
    this.reaches = new long[rows.length];
    var sort = new RadixSort(rows, starts);
    int next = 0;
    for (int key = 0; key < table.keyCount(); key++) {
      for (int row = table.first(key); row != JoinTable.NONE; row = table.next(row)) {
        if (!nulls.get(row)) {
          starts[next] = startOf[row];
          rows[next++] = row;
        }
      }
      sort.sort(firstOfKey[key], next);
      long reach = Long.MIN_VALUE;
      for (int i = firstOfKey[key]; i < next; i++) {
        reach = Math.max(reach, endOf[rows[i]]);
        reaches[i] = reach;
      }
      firstOfKey[key + 1] = next;
    }
  }

  /** The index of a join's only table; null when it is of no use. */
  static @Nullable BandIndex of(
      HashJoin join, JoinTable table, RowStore rows, ExpressionCompiler expressions) {
    if (join.residual() == null || rows.rowCount() <= (long) ROWS_A_KEY_MIN * table.keyCount()) {
      return null;
    }
    int leftWidth = join.left().types().size();
    Band band = Band.of(join.residual(), leftWidth);
    if (band == null) {
      return null;
    }
    HeapGuard.require(2L * ROW_BYTES * rows.rowCount());
    var nulls = new BitSet();
    long[] starts = values(band.below(), rows, leftWidth, expressions, nulls);
    long[] ends = values(band.above(), rows, leftWidth, expressions, nulls);
    if ((band.below() != null && starts == null) || (band.above() != null && ends == null)) {
      return null;
    }
    long[] sorted = Objects.requireNonNull(starts == null ? ends : starts);
    return new BandIndex(band, table, sorted, ends == null ? sorted : ends, nulls);
  }

  /** A limit's value for each right row; null without a limit, or when a row makes it fail. */
  private static long @Nullable [] values(
      Band.@Nullable Limit limit,
      RowStore rows,
      int leftWidth,
      ExpressionCompiler expressions,
      BitSet nulls) {
    if (limit == null) {
      return null;
    }
    Evaluator evaluator = expressions.compile(limit.ofRight());
    var all = new long[rows.rowCount()];
    var columns = new Vector[leftWidth + rows.types().size()];
    for (int first = 0; first < all.length; first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, all.length - first);
      System.arraycopy(rows.pageOf(first), 0, columns, leftWidth, rows.types().size());
      LongVector values = evaluated(evaluator, new Batch(columns, count), null, count);
      if (values == null) {
        return null;
      }
      System.arraycopy(values.values(), 0, all, first, count);
      for (int i = 0; values.mayHaveNulls() && i < count; i++) {
        if (values.isNull(i)) {
          nulls.set(first + i);
        }
      }
    }
    return all;
  }

  /**
   * Null when a value makes the expression fail. The join's condition may guard against that value;
   * if it does not, testing the condition raises the error.
   */
  private static @Nullable LongVector evaluated(
      Evaluator evaluator, Batch rows, int @Nullable [] selection, int count) {
    try {
      return (LongVector) evaluator.evaluate(rows, selection, count);
    } catch (OrreryException e) {
      if (!e.code().startsWith(DATA_EXCEPTION)) {
        throw e;
      }
      return null;
    }
  }

  /** How many rows have no NULL in their key and limits. */
  int rowCount() {
    return firstOfKey[firstOfKey.length - 1];
  }

  /** The right row at an index. */
  int row(int index) {
    return rows[index];
  }

  long retainedBytes() {
    return (long) ROW_BYTES * rows.length + (long) Integer.BYTES * firstOfKey.length;
  }

  /** Finds the ranges for one left batch after the other. Used by one thread. */
  final class Search {
    private final @Nullable Evaluator latestStart;
    private final @Nullable Evaluator earliestEnd;
    private @Nullable LongVector latestStarts;
    private @Nullable LongVector earliestEnds;

    Search(ExpressionCompiler expressions) {
      latestStart = band.below() == null ? null : expressions.compile(band.below().ofLeft());
      earliestEnd = band.above() == null ? null : expressions.compile(band.above().ofLeft());
    }

    /** Begins with the left rows at some positions. */
    void begin(Batch left, int[] positions, int count) {
      if (count > 0) {
        latestStarts = latestStart == null ? null : evaluated(latestStart, left, positions, count);
        earliestEnds = earliestEnd == null ? null : evaluated(earliestEnd, left, positions, count);
      }
    }

    /** The index of the first candidate for a left row with a key. */
    int from(int position, int key) {
      if (earliestEnds == null) {
        return firstOfKey[key];
      }
      return earliestEnds.isNull(position)
          ? firstOfKey[key + 1]
          : behind(reaches, key, earliestEnds.getLong(position), false);
    }

    /** The index behind the last candidate. */
    int to(int position, int key) {
      if (latestStarts == null) {
        return firstOfKey[key + 1];
      }
      return latestStarts.isNull(position)
          ? firstOfKey[key]
          : behind(starts, key, latestStarts.getLong(position), true);
    }

    /** The index behind a key's values that are less than a value, or also equal to it. */
    private int behind(long[] ascending, int key, long value, boolean orEqual) {
      int low = firstOfKey[key];
      int high = firstOfKey[key + 1];
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (orEqual ? ascending[middle] <= value : ascending[middle] < value) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }
  }
}
