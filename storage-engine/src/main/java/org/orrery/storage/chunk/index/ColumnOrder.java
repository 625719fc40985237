package org.orrery.storage.chunk.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;

/**
 * Rows in the order of columns: ascending, NULLs last, equal rows as they were. Hot rows are sealed
 * so, and indexes hold rows so. Every column becomes a column of 64-bit ranks, and the rows are
 * sorted by radix from the last column to the first.
 */
public final class ColumnOrder {

  /** From so many rows on, a pass over them costs more than the counters of a wider digit. */
  private static final int MANY_ROWS = 4_096;

  private static final int WIDE_DIGIT_BITS = 11;

  /** The greatest rank. */
  private static final long OF_NULL = -1L;

  private ColumnOrder() {}

  /** A column to sort by. */
  public interface Column {

    /** How its values lie in memory. */
    PhysicalKind kind();

    /** Reads rows {@code [from, from + count)}, of one block, as its first is. */
    void read(int from, int count, Vector target);
  }

  private record OfHot(HotColumn column, int first) implements Column {
    @Override
    public PhysicalKind kind() {
      return column.kind();
    }

    @Override
    public void read(int from, int count, Vector target) {
      if (first % Batch.ROWS_MAX == 0) {
        column.read(first + from, count, target);
        return;
      }
      target.clear();
      for (int row = 0; row < count; row++) {
        column.readRow(first + from + row, target, row);
      }
    }
  }

  /** The kept rows in order; {@code rows} are ascending and belong to the caller no more. */
  public static int[] of(HotRows hot, int rowCount, int[] rows, TableSchema schema) {
    return of(columns(hot, 0, schema.sortColumnIds()), rowCount, rows);
  }

  /** Columns of hot rows from {@code first} on. */
  public static List<Column> columns(HotRows hot, int first, List<Integer> columnIds) {
    var columns = new ArrayList<Column>();
    for (int columnId : columnIds) {
      HotColumn column = hot.column(columnId);
      if (column == null) {
        throw Invariant.broken("sort column is not in the hot table");
      }
      columns.add(new OfHot(column, first));
    }
    return columns;
  }

  /**
   * Rows in order.
   *
   * @param rowCount how many rows the columns have
   * @param rows some of them, ascending; they belong to the caller no more
   */
  public static int[] of(List<Column> columns, int rowCount, int[] rows) {
    if (rows.length < 2) {
      return rows;
    }
    int[] order = rows;
    for (Column column : columns.reversed()) {
      var greatest = new BitSet(0);
      long[] ranks = ranks(column, rowCount, greatest);
      order = sort(order, ranks);
      if (!greatest.isEmpty()) {
        Arrays.setAll(ranks, row -> ranks[row] == OF_NULL && !greatest.get(row) ? 1 : 0);
        order = sort(order, ranks);
      }
    }
    return order;
  }

  private static int[] sort(int[] order, long[] ranks) {
    long varying = varyingBits(order, ranks);
    int[] from = order;
    int[] to = varying == 0 ? order : new int[order.length];
    int bits = order.length < MANY_ROWS ? Byte.SIZE : WIDE_DIGIT_BITS;
    int mask = (1 << bits) - 1;
    while (varying != 0) {
      int shift = Long.numberOfTrailingZeros(varying);
      varying &= ~((long) mask << shift);
      distribute(from, ranks, shift, mask, to);
      int[] swap = from;
      from = to;
      to = swap;
    }
    return from;
  }

  /**
   * The bits in which ranks differ; none when the rows are in order, as by time they mostly are.
   */
  private static long varyingBits(int[] order, long[] ranks) {
    long varying = 0;
    boolean isAscending = true;
    long last = ranks[order[0]];
    for (int row : order) {
      varying |= ranks[row] ^ last;
      isAscending &= Long.compareUnsigned(last, ranks[row]) <= 0;
      last = ranks[row];
    }
    return isAscending ? 0 : varying;
  }

  private static void distribute(int[] from, long[] ranks, int shift, int mask, int[] to) {
    int[] starts = new int[mask + 2];
    for (int row : from) {
      starts[((int) (ranks[row] >>> shift) & mask) + 1]++;
    }
    for (int i = 0; i <= mask; i++) {
      starts[i + 1] += starts[i];
    }
    for (int row : from) {
      to[starts[(int) (ranks[row] >>> shift) & mask]++] = row;
    }
  }

  /**
   * A number for each row that orders unsigned as the values do.
   *
   * @param greatest takes the rows with the greatest long, such as an infinite time. That value has
   *     the rank of NULL, so one more pass must put the NULLs behind it
   */
  private static long[] ranks(Column column, int rowCount, BitSet greatest) {
    return switch (column.kind()) {
      case LONG, DOUBLE -> numberRanks(column, rowCount, greatest);
      case BYTES -> TextRanks.of(column, rowCount);
      case NUMERIC, INTERVAL -> objectRanks(column, rowCount);
    };
  }

  private static long[] numberRanks(Column column, int rowCount, BitSet greatest) {
    var ranks = new long[rowCount];
    Vector vector = Vector.allocate(column.kind(), Math.min(Batch.ROWS_MAX, rowCount));
    for (int from = 0; from < rowCount; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rowCount - from);
      column.read(from, count, vector);
      for (int i = 0; i < count; i++) {
        long signed =
            switch (vector) {
              case LongVector v -> v.getLong(i);
              case DoubleVector v -> DoubleVector.sortable(v.getDouble(i));
              default -> throw Invariant.broken("kind of a number");
            };
        ranks[from + i] = vector.isNull(i) ? OF_NULL : signed ^ Long.MIN_VALUE;
        if (signed == Long.MAX_VALUE && !vector.isNull(i)) {
          greatest.set(from + i);
        }
      }
    }
    return ranks;
  }

  private static long[] objectRanks(Column column, int rowCount) {
    Vector vector = Vector.allocate(column.kind(), Math.min(Batch.ROWS_MAX, rowCount));
    var values = new Object[rowCount];
    var order = new Integer[rowCount];
    int present = 0;
    var ranks = new long[rowCount];
    for (int row = 0; row < rowCount; row++) {
      if (row % Batch.ROWS_MAX == 0) {
        column.read(row, Math.min(Batch.ROWS_MAX, rowCount - row), vector);
      }
      Object value = vector.get(row % Batch.ROWS_MAX);
      ranks[row] = OF_NULL;
      if (value != null) {
        values[row] = value;
        order[present++] = row;
      }
    }
    Arrays.sort(order, 0, present, (a, b) -> PlainOrder.compare(values[a], values[b]));
    long rank = 0;
    for (int i = 0; i < present; i++) {
      if (i > 0 && PlainOrder.compare(values[order[i - 1]], values[order[i]]) != 0) {
        rank++;
      }
      ranks[order[i]] = rank;
    }
    return ranks;
  }
}
