package org.orrery.storage.chunk.index;

import org.orrery.data.Vector;
import org.orrery.storage.segment.SortColumn;
import org.orrery.storage.segment.StoredOrder;

/**
 * A place between the entries of an index, which are ascending with NULLs last.
 *
 * @param values what the entries around it begin with, each a vector of one row
 * @param isBehind whether it is behind the entries that begin so, or before them
 */
public record IndexPlace(Vector[] values, boolean isBehind) {

  /** Ascending, NULLs last. */
  public static final SortColumn ASCENDING = new SortColumn(0, false, false);

  /** The entries between two places. */
  public record Window(IndexPlace start, IndexPlace end) {}

  /** Whether an entry lies before this place. */
  public boolean isAfter(Vector[] keys, int row) {
    for (int i = 0; i < values.length; i++) {
      int order = StoredOrder.compare(ASCENDING, keys[i], row, values[i], 0);
      if (order != 0) {
        return order < 0;
      }
    }
    return isBehind;
  }

  /** Which of two places comes first. */
  int compare(IndexPlace other) {
    int order = compareValues(other, Math.min(values.length, other.values.length));
    if (order != 0) {
      return order;
    } else if (values.length == other.values.length) {
      return Boolean.compare(isBehind, other.isBehind);
    }
    // The place with fewer values is at an end of the entries around the other.
    boolean isLater = values.length < other.values.length ? isBehind : !other.isBehind;
    return isLater ? 1 : -1;
  }

  /** Compares the first values of two places. */
  int compareValues(IndexPlace other, int count) {
    int order = 0;
    for (int i = 0; i < count && order == 0; i++) {
      order = StoredOrder.compare(ASCENDING, values[i], 0, other.values[i], 0);
    }
    return order;
  }
}
