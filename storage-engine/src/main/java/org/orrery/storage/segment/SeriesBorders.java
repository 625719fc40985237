package org.orrery.storage.segment;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.codec.SeriesPieces;

/** Finds the series in sorted rows: a series has one value in each key before the time. */
final class SeriesBorders {
  private final int[] keys;

  private SeriesBorders(int[] keys) {
    this.keys = keys;
  }

  /** Null if the rows are not sorted by series. A plain table's last key counts as its time. */
  static @Nullable SeriesBorders of(SegmentMeta meta, List<SegmentColumn> columns) {
    List<Integer> ids = columns.stream().map(SegmentColumn::columnId).toList();
    int[] keys =
        meta.sortColumns().stream()
            .limit(Math.max(0, meta.sortColumns().size() - 1))
            .map(SortColumn::columnId)
            .takeWhile(id -> id != meta.timeColumnId() && ids.contains(id))
            .mapToInt(ids::indexOf)
            .toArray();
    return keys.length == 0 ? null : new SeriesBorders(keys);
  }

  /**
   * The first row of each series, and then {@code end}; empty for more than {@link
   * SeriesPieces#PIECES_MAX} series.
   */
  int[] find(Vector[] vectors, int from, int end) {
    int[] borders = new int[SeriesPieces.PIECES_MAX + 1];
    borders[0] = from;
    for (int count = 1; count < borders.length; count++) {
      borders[count] = endOfSeries(vectors, borders[count - 1], end);
      if (borders[count] == end) {
        return Arrays.copyOf(borders, count + 1);
      }
    }
    return new int[0];
  }

  private int endOfSeries(Vector[] vectors, int first, int end) {
    int inside = first;
    int outside = end;
    while (outside - inside > 1) {
      int middle = (inside + outside) >>> 1;
      if (haveSameKeys(vectors, first, middle)) {
        inside = middle;
      } else {
        outside = middle;
      }
    }
    return outside;
  }

  private boolean haveSameKeys(Vector[] vectors, int a, int b) {
    for (int column : keys) {
      Vector key = vectors[column];
      if (key.isNull(a) != key.isNull(b)
          || (!key.isNull(a) && PlainOrder.compare(key, a, key, b) != 0)) {
        return false;
      }
    }
    return true;
  }
}
