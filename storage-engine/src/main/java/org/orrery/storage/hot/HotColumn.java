package org.orrery.storage.hot;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.PlainOrder;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * One column of {@link HotRows}. One thread appends; any thread reads rows that were published to
 * it.
 */
public abstract sealed class HotColumn
    permits LongColumn, DoubleColumn, BytesColumn, NumericColumn, IntervalColumn, AddedColumn {

  private final int columnId;
  final NullSlabs nulls = new NullSlabs();
  private volatile @Nullable HotStatistics statistics;

  HotColumn(int columnId) {
    this.columnId = columnId;
  }

  static HotColumn create(int columnId, PhysicalKind kind) {
    return switch (kind) {
      case LONG -> new LongColumn(columnId);
      case DOUBLE -> new DoubleColumn(columnId);
      case BYTES -> new BytesColumn(columnId);
      case NUMERIC -> new NumericColumn(columnId);
      case INTERVAL -> new IntervalColumn(columnId);
    };
  }

  /** The column's number in its table. */
  final int columnId() {
    return columnId;
  }

  /** Whether a row is NULL. */
  public boolean isNull(int row) {
    return nulls.isNull(row);
  }

  /** How the values lie in memory. */
  public abstract PhysicalKind kind();

  /**
   * Stores rows of a vector from row {@code at} on.
   *
   * @param positions the rows' positions from {@code positions[from]} on; null for {@code from} on
   */
  abstract void append(int at, Vector source, int @Nullable [] positions, int from, int count);

  /** Stores a row of a column of the same kind as row {@code at}. */
  void copy(HotColumn source, int row, int at) {
    copyByVector(source, row, at);
  }

  /** The same for a column that may lie in memory in another way. */
  final void copyByVector(HotColumn source, int row, int at) {
    Vector one = Vector.allocate(kind(), 1);
    source.readRow(row, one, 0);
    append(at, one, null, 0, 1);
  }

  /**
   * Replaces the content of {@code target} with rows {@code [from, from + count)}. {@code from} is
   * a multiple of 1,024 and {@code count} at most 1,024.
   */
  public abstract void read(int from, int count, Vector target);

  /** Reads rows, of which only the {@code wanted} rows must have values; null for all. */
  public void read(int from, int count, @Nullable RowSelection wanted, Vector target) {
    read(from, count, target);
  }

  /**
   * Copies {@code rows[from, from + count)} to the start of {@code target}, which is clear; at most
   * 1,024.
   */
  public void gather(int[] rows, int from, int count, Vector target) {
    for (int i = 0; i < count; i++) {
      readRow(rows[from + i], target, i);
    }
  }

  /** Copies one row to a row of {@code target}. */
  public abstract void readRow(int row, Vector target, int targetRow);

  /**
   * Compares a row with a value in {@link PlainOrder}. Neither is NULL.
   *
   * @param room has room for one row, and may be overwritten
   */
  public int compare(int row, Vector values, int valueRow, Vector room) {
    room.clear();
    readRow(row, room, 0);
    return PlainOrder.compare(room, 0, values, valueRow);
  }

  /**
   * The statistics of a block, deleted rows included; null for a kind of column that has none.
   *
   * @param publishedRows how many rows the reader knows of the whole column
   */
  public final @Nullable BlockStatistics statistics(int block, int publishedRows) {
    if (!(this instanceof LongColumn || this instanceof DoubleColumn)) {
      return null;
    }
    HotStatistics known = statistics;
    if (known == null) {
      known = new HotStatistics();
      statistics = known;
    }
    return known.of(this, block, Math.min(Batch.ROWS_MAX, publishedRows - block * Batch.ROWS_MAX));
  }

  /**
   * Whether a block may have a value from the low to the high end of a range. See {@link
   * #statistics}.
   */
  public final boolean mayHold(ColumnRange range, int block, int publishedRows) {
    BlockStatistics known = statistics(block, publishedRows);
    return known == null
        || (known.min() != null
            && known.max() != null
            && (range.low() == null || PlainOrder.compare(known.max(), range.low()) >= 0)
            && (range.high() == null || PlainOrder.compare(known.min(), range.high()) <= 0));
  }

  /** Heap taken. */
  abstract long bytes();

  /** As {@link #compare}, where either may be NULL, which comes last. */
  public final int order(int row, Vector values, int valueRow, Vector room) {
    boolean isRowNull = isNull(row);
    boolean isValueNull = values.isNull(valueRow);
    return isRowNull || isValueNull
        ? Boolean.compare(isRowNull, isValueNull)
        : compare(row, values, valueRow, room);
  }

  /** Compares a row with a key for its first columns, each value being a vector of one row. */
  public static int order(HotColumn[] columns, int row, Vector[] key, Vector[] room) {
    int order = 0;
    for (int i = 0; i < key.length && order == 0; i++) {
      order = columns[i].order(row, key[i], 0, room[i]);
    }
    return order;
  }
}
