package org.orrery.sql.exec.sort;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;

/** Compares rows by sort keys. */
public final class RowOrder {

  private final int[] columns;
  private final ValueOrder[] orders;
  private final boolean[] isDescending;
  private final boolean[] nullsFirst;
  private final List<SortKey> keys;

  public RowOrder(List<SortKey> keys, List<SqlType> types) {
    int count = keys.size();
    columns = new int[count];
    orders = new ValueOrder[count];
    isDescending = new boolean[count];
    nullsFirst = new boolean[count];
    for (int i = 0; i < count; i++) {
      SortKey key = keys.get(i);
      columns[i] = key.column();
      orders[i] = ValueOrder.of(types.get(key.column()), key.lessThan());
      isDescending[i] = key.isDescending();
      nullsFirst[i] = key.nullsFirst();
    }
    this.keys = keys;
  }

  List<SortKey> keys() {
    return keys;
  }

  /** Negative when the row at {@code rowA} of columns {@code a} comes first. */
  public int compare(Vector[] a, int rowA, Vector[] b, int rowB) {
    for (int i = 0; i < columns.length; i++) {
      int order = compareKey(i, a[columns[i]], rowA, b[columns[i]], rowB);
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  /** Compares two rows of a store. */
  public int compare(RowStore rows, int a, int b) {
    return compare(rows.pageOf(a), RowStore.positionOf(a), rows.pageOf(b), RowStore.positionOf(b));
  }

  /** The first row of a store, and the rows that differ from the row before. */
  public BitSet runs(RowStore rows) {
    return Objects.requireNonNull(runs(rows, 0));
  }

  /** Like {@link #runs(RowStore)}; null once the runs prove shorter than this, on average. */
  @Nullable BitSet runs(RowStore rows, int lengthMin) {
    var words = new long[rows.rowCount() / Long.SIZE + 1];
    long found = 0;
    for (int first = 0; first < rows.rowCount(); first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rows.rowCount() - first);
      int word = first / Long.SIZE;
      words[word] = first == 0 || compare(rows, first - 1, first) != 0 ? 1 : 0;
      for (int key = 0; key < columns.length; key++) {
        markChanges(key, rows.columnOf(first, columns[key]), count, words, word);
      }
      for (int i = 0; i * Long.SIZE < count; i++) {
        found += Long.bitCount(words[word + i]);
      }
      if (found * lengthMin > first + count) {
        return null;
      }
    }
    return BitSet.valueOf(words);
  }

  /** Marks each of a page's rows from the second on that differs from the row before. */
  private void markChanges(int key, Vector column, int count, long[] words, int firstWord) {
    if (column instanceof LongVector longs && !column.mayHaveNulls()) {
      long[] values = longs.values();
      int same = Arrays.mismatch(values, 0, count - 1, values, 1, count);
      for (int row = same + 1; same >= 0 && row < count; row++) {
        long difference = values[row] ^ values[row - 1];
        words[firstWord + (row >> 6)] |= ((difference | -difference) >>> 63) << row;
      }
      return;
    }
    BytesVector strings =
        column instanceof BytesVector each && !column.mayHaveNulls() ? each : null;
    for (int row = 1; row < count; row++) {
      if ((words[firstWord + (row >> 6)] & 1L << row) == 0
          && (strings == null || !strings.repeats(row))
          && compareKey(key, column, row - 1, column, row) != 0) {
        words[firstWord + (row >> 6)] |= 1L << row;
      }
    }
  }

  private int compareKey(int key, Vector a, int rowA, Vector b, int rowB) {
    boolean isNullA = a.isNull(rowA);
    boolean isNullB = b.isNull(rowB);
    if (isNullA || isNullB) {
      if (isNullA && isNullB) {
        return 0;
      }
      return isNullA == nullsFirst[key] ? -1 : 1;
    }
    int order = orders[key].compare(a, rowA, b, rowB);
    return isDescending[key] ? -order : order;
  }
}
