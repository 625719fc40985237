package org.orrery.storage.segment;

import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;

/** The order of rows by one sort column. */
public final class StoredOrder {

  private StoredOrder() {}

  /** Compares rows under a direction and a place for NULLs. */
  public static int compare(SortColumn order, Vector a, int rowA, Vector b, int rowB) {
    boolean isNullA = a.isNull(rowA);
    boolean isNullB = b.isNull(rowB);
    if (isNullA || isNullB) {
      int nullsLast = Boolean.compare(isNullA, isNullB);
      return order.isNullsFirst() ? -nullsLast : nullsLast;
    }
    int ascending = PlainOrder.compare(a, rowA, b, rowB);
    return order.isDescending() ? -ascending : ascending;
  }
}
