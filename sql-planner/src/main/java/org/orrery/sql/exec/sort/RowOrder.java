package org.orrery.sql.exec.sort;

import java.util.List;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.SortKey;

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

  /** Marks each of a page's rows from the second on that differs from the row before. */
  public void markChanges(Vector[] page, int rowCount, boolean[] differs) {
    for (int key = 0; key < columns.length; key++) {
      Vector column = page[columns[key]];
      if (column instanceof LongVector longs && !column.mayHaveNulls()) {
        long[] values = longs.values();
        for (int row = 1; row < rowCount; row++) {
          differs[row] |= values[row] != values[row - 1];
        }
      } else {
        for (int row = 1; row < rowCount; row++) {
          differs[row] = differs[row] || compareKey(key, column, row - 1, column, row) != 0;
        }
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
