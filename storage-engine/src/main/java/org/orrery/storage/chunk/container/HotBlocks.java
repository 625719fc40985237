package org.orrery.storage.chunk.container;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;

/** The first rows of a hot table as blocks, of which a scan's ranges rule some out. One thread. */
public final class HotBlocks implements FirstRowsWithin.Blocks {
  /** So few rows are read as fast as their statistics are computed. */
  private static final int ROWS_MIN = 2 * Batch.ROWS_MAX;

  private record Wanted(HotColumn column, ColumnRange range) {}

  private final HotRows rows;
  private final int rowCount;
  private final List<Wanted> wanted = new ArrayList<>(0);

  /** The blocks of so many published rows. */
  public HotBlocks(HotRows rows, int rowCount, ScanRequest request) {
    this.rows = rows;
    this.rowCount = rowCount;
    for (int i = 0; rowCount >= ROWS_MIN && i < request.ranges().size(); i++) {
      ColumnRange range = request.ranges().get(i);
      ColumnSchema asked = request.schema().columns().get(range.column());
      HotColumn column = rows.column(asked.columnId());
      if (column != null && column.kind() == asked.kind()) {
        wanted.add(new Wanted(column, range));
      }
    }
  }

  @Override
  public int rowCount() {
    return rowCount;
  }

  public boolean hasColumn(int columnId) {
    return rows.column(columnId) != null;
  }

  /** A column that the table has. */
  public HotColumn column(int columnId) {
    HotColumn column = rows.column(columnId);
    if (column == null) {
      throw Invariant.broken("column of a hot table is gone while it is read");
    }
    return column;
  }

  @Override
  public boolean isUnpruned(int block) {
    for (int i = 0; i < wanted.size(); i++) {
      if (!wanted.get(i).column.mayHold(wanted.get(i).range, block, rowCount)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public @Nullable BlockStatistics statistics(int columnId, int block) {
    return rowCount < ROWS_MIN ? null : column(columnId).statistics(block, rowCount);
  }

  @Override
  public void read(int columnId, int block, Vector target) {
    int from = block * Batch.ROWS_MAX;
    column(columnId).read(from, Math.min(Batch.ROWS_MAX, rowCount - from), target);
  }

  @Override
  public Vector values(FirstRows some, ColumnSchema column) {
    Vector values = Vector.allocate(column.kind(), some.count());
    HotColumn source = column(column.columnId());
    for (int i = 0; i < some.count(); i++) {
      source.readRow(some.row(i), values, i);
    }
    return values;
  }
}
