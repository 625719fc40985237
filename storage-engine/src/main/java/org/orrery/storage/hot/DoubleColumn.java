package org.orrery.storage.hot;

import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

/** Floating-point numbers. */
final class DoubleColumn extends HotColumn {

  private final DoubleSlabs values = new DoubleSlabs();

  DoubleColumn(int columnId) {
    super(columnId);
  }

  @Override
  public PhysicalKind kind() {
    return PhysicalKind.DOUBLE;
  }

  @Override
  void append(int at, Vector source, int @Nullable [] positions, int from, int count) {
    double[] array = ((DoubleVector) source).values();
    if (positions == null) {
      values.append(at, array, from, count);
    } else {
      values.appendSelected(at, array, positions, from, count);
    }
    nulls.append(at, source, positions, from, count);
  }

  @Override
  void copy(HotColumn source, int row, int at) {
    values.set(at, ((DoubleColumn) source).getDouble(row));
    if (source.isNull(row)) {
      nulls.set(at);
    }
  }

  /** The value of a row that is not NULL. */
  double getDouble(int row) {
    return values.get(row);
  }

  @Override
  public void read(int from, int count, Vector target) {
    // The target may still stand for a segment's block that was to be read later.
    target.clear();
    values.copyTo(from, count, ((DoubleVector) target).values());
    nulls.copyTo(from, count, target);
  }

  @Override
  public void gather(int[] rows, int from, int count, Vector target) {
    values.gather(rows, from, count, ((DoubleVector) target).values());
    nulls.gather(rows, from, count, target);
  }

  @Override
  public void readRow(int row, Vector target, int targetRow) {
    if (isNull(row)) {
      target.setNull(targetRow);
    } else {
      target.setNotNull(targetRow);
      ((DoubleVector) target).setDouble(targetRow, values.get(row));
    }
  }

  @Override
  long bytes() {
    return 8 * values.capacity() + nulls.bytes();
  }
}
