package org.orrery.storage.chunk.scan;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.hot.HotColumn;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedRows;

/**
 * The visible rows in memory that an index has found, gathered into blocks. A few scattered rows
 * thus cost no whole blocks.
 */
final class GatheredSource extends BlockSource {

  private final HotRows table;
  private final long firstRowId;
  private final int[] rows;

  private GatheredSource(HotRows table, long firstRowId, int[] rows) {
    super(rows.length, null, null);
    this.table = table;
    this.firstRowId = firstRowId;
    this.rows = rows;
  }

  /** The rows among those found; {@code hidden} ones are not seen whatever their commit. */
  static GatheredSource of(
      HotView table, long readTimestamp, @Nullable DeletedRows hidden, WantedRows found) {
    int[] rows = found.toArray();
    int count = 0;
    for (int row : rows) {
      boolean isVisible =
          (hidden == null || !hidden.rows().contains(row))
              && table.runs().allVisible(readTimestamp, row, row + 1);
      if (isVisible) {
        rows[count++] = row;
      }
    }
    return new GatheredSource(
        table.rows(), RowIds.hot(table.firstArrival()), Arrays.copyOf(rows, count));
  }

  /** A source of a few rows from a part of the reader's own rows. */
  static GatheredSource of(StagedRows own, StagedRows.Part part, WantedRows found) {
    int[] rows = found.toArray();
    int count = 0;
    for (int row : rows) {
      long number = part.first() + row;
      if (!own.deletes().contains(RowIds.staged(number)) && !own.isHidden(number)) {
        rows[count++] = row;
      }
    }
    return new GatheredSource(part.rows(), RowIds.staged(part.first()), Arrays.copyOf(rows, count));
  }

  @Override
  BlockSource again() {
    return this;
  }

  @Override
  boolean isWhole() {
    return false;
  }

  @Override
  int vectorRows() {
    return blockCount() == 0 ? 0 : rows(0);
  }

  @Override
  boolean allCommitted(int from, int to) {
    return true;
  }

  @Override
  void markCommitted(int from, int to, long[] mask) {
    throw Invariant.broken("rows that are all visible are not marked");
  }

  @Override
  boolean hasColumn(int columnId) {
    return table.column(columnId) != null;
  }

  @Override
  void read(int columnId, int block, @Nullable RowSelection wanted, Vector target) {
    HotColumn column = table.column(columnId);
    if (column == null) {
      throw Invariant.broken("column of a hot table is gone while it is read");
    }
    target.clear();
    column.gather(rows, block * Batch.ROWS_MAX, rows(block), target);
  }

  @Override
  void rowIds(int block, long[] target) {
    int from = block * Batch.ROWS_MAX;
    for (int i = 0; i < rows(block); i++) {
      target[i] = firstRowId + rows[from + i];
    }
  }
}
