package org.orrery.storage.chunk.scan;

import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.container.HotIndex;
import org.orrery.storage.chunk.container.SeenRows;
import org.orrery.storage.chunk.index.DeletedStretches;
import org.orrery.storage.chunk.index.IndexPlace;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;

/** Sorted rows in memory. */
final class HotRun extends SortedRun {

  private final HotColumn[] columns;
  private final int[] sorted;
  private final HotIndex index;

  private HotRun(SeenRows seen, Vector[] keys, HotColumn[] columns, HotIndex index, int[] sorted) {
    super(seen, keys);
    this.index = index;
    this.columns = columns;
    this.sorted = sorted;
  }

  /** A run of rows that are sorted and have all columns. */
  static HotRun of(HotRows rows, SeenRows seen, HotIndex index, int[] sorted) {
    List<Integer> columnIds = index.columnIds();
    var columns = new HotColumn[columnIds.size()];
    var keys = new Vector[columns.length];
    for (int i = 0; i < columns.length; i++) {
      HotColumn column = rows.column(columnIds.get(i));
      if (column == null) {
        throw Invariant.broken("rows lack a column that they are sorted by");
      }
      columns[i] = column;
      keys[i] = Vector.allocate(column.kind(), 1);
    }
    return new HotRun(seen, keys, columns, index, sorted);
  }

  @Override
  int place(IndexPlace place) {
    // Most places are at an end: a reader has no bound there, or the run has none of its rows.
    if (isBefore(sorted.length - 1, place)) {
      return sorted.length;
    }
    return isBefore(0, place) ? placeWithin(place, 1, sorted.length - 1) : 0;
  }

  @Override
  boolean isBefore(int entry, IndexPlace place) {
    int order = HotColumn.order(columns, sorted[entry], place.values(), keys);
    return order == 0 ? place.isBehind() : order < 0;
  }

  @Override
  int rowAt(int entry) {
    return sorted[entry];
  }

  @Override
  DeletedStretches stretches() {
    return index.stretches(sorted);
  }

  @Override
  void read(int entry) {
    for (int i = 0; i < keys.length; i++) {
      keys[i].clear();
      columns[i].readRow(sorted[entry], keys[i], 0);
    }
  }
}
