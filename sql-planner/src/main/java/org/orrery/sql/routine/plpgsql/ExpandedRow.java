package org.orrery.sql.routine.plpgsql;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.routine.GrowingArray;
import org.orrery.sql.routine.Row;

/**
 * A row that one variable owns. Its fields may be arrays and texts that change in place, so that a
 * loop over {@code r.a[i]} does not copy the array each time.
 */
final class ExpandedRow {

  private final Row shape;

  /**
   * As given by {@link org.orrery.data.Vector#get}, or an {@link ExpandedArray}, {@link
   * GrowingArray} or {@link GrowingText}.
   */
  final @Nullable Object[] fields;

  ExpandedRow(Row row) {
    this.shape = row.empty();
    this.fields = row.values().clone();
  }

  /** A row of NULLs with the same fields. */
  Row shape() {
    return shape;
  }

  /** A copy of the row as it is now. */
  Row toRow() {
    var values = new @Nullable Object[fields.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = plain(fields, i);
    }
    return shape.with(values);
  }

  /** A variable's or field's value as given by {@link org.orrery.data.Vector#get}. */
  static @Nullable Object plain(@Nullable Object[] values, int index) {
    Object value = values[index];
    if (value instanceof GrowingText growing) {
      value = growing.toBytes();
      values[index] = value;
    } else if (value instanceof GrowingArray growing) {
      value = growing.toBytes();
      values[index] = value;
    }
    return value instanceof ExpandedArray array ? array.toBytes() : value;
  }
}
