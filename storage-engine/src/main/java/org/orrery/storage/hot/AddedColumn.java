package org.orrery.storage.hot;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.ColumnSchema;

/**
 * A column that is younger than the first rows of its table. These have its missing value and take
 * no memory: a log entry that adds a column must not need memory for rows that are there.
 */
final class AddedColumn extends HotColumn {

  /** The missing value, in one row. */
  private final Vector missing;

  /** The rows from {@link #olderRows} on. */
  private final HotColumn younger;

  /** Grows only while {@link #younger} is empty, so it never changes what a reader sees. */
  private volatile int olderRows;

  AddedColumn(ColumnSchema column, int olderRows) {
    super(column.columnId());
    this.olderRows = olderRows;
    younger = create(column.columnId(), column.kind());
    missing = Vector.allocate(column.kind(), 1);
    if (column.missingValue() instanceof byte[] text && text.length >= LargeValues.BYTES_MIN) {
      ((BytesVector) missing).setPacked(0, LargeValues.shared(text));
    } else {
      missing.set(0, column.missingValue());
    }
  }

  /** How many rows have no value of their own. */
  int olderRows() {
    return olderRows;
  }

  /** Takes more such rows from row {@code at} on; false when others have come between. */
  boolean appendOlder(int at, int count) {
    if (at != olderRows) {
      return false;
    }
    olderRows = at + count;
    return true;
  }

  @Override
  public PhysicalKind kind() {
    return younger.kind();
  }

  @Override
  public boolean isNull(int row) {
    int first = olderRows;
    return row < first ? missing.isNull(0) : younger.isNull(row - first);
  }

  @Override
  void append(int at, Vector source, int @Nullable [] positions, int from, int count) {
    younger.append(at - olderRows, source, positions, from, count);
  }

  @Override
  public void read(int from, int count, Vector target) {
    target.clear();
    int[] rows = new int[count];
    for (int i = 0; i < count; i++) {
      rows[i] = from + i;
    }
    gather(rows, 0, count, target);
  }

  @Override
  public void read(int from, int count, @Nullable RowSelection wanted, Vector target) {
    if (wanted == null || wanted.count() == count || !(target instanceof BytesVector)) {
      read(from, count, target);
      return;
    }
    // Strings may be long, and only those that are wanted are worth their memory.
    target.clear();
    for (int i = 0; i < count; i++) {
      target.setNull(i);
    }
    for (int i = 0; i < wanted.count(); i++) {
      readRow(from + wanted.positions()[i], target, wanted.positions()[i]);
    }
  }

  @Override
  public void gather(int[] rows, int from, int count, Vector target) {
    int first = olderRows;
    int[] own = new int[count];
    for (int i = 0; i < count; i++) {
      own[i] = rows[from + i] - first;
      if (own[i] < 0) {
        gatherSingly(rows, from, count, target);
        return;
      }
    }
    younger.gather(own, 0, count, target);
  }

  /** A missing string is copied once. */
  private void gatherSingly(int[] rows, int from, int count, Vector target) {
    int first = olderRows;
    int copied = -1;
    for (int i = 0; i < count; i++) {
      boolean isMissing = rows[from + i] < first && !missing.isNull(0);
      if (isMissing && copied >= 0 && target instanceof BytesVector strings) {
        strings.repeat(copied, i);
      } else {
        readRow(rows[from + i], target, i);
        copied = isMissing ? i : copied;
      }
    }
  }

  @Override
  public void readRow(int row, Vector target, int targetRow) {
    int first = olderRows;
    if (row < first) {
      target.copyFrom(missing, 0, targetRow);
    } else {
      younger.readRow(row - first, target, targetRow);
    }
  }

  @Override
  long bytes() {
    return younger.bytes();
  }
}
