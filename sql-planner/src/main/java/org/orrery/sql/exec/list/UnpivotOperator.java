package org.orrery.sql.exec.list;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.stream.ProjectSetOperator;

/**
 * Turns each row of an input into several, as {@code LATERAL (VALUES …)} does. The input's first
 * column, the owner, is repeated. Its other columns hold the new rows, one row after the other.
 */
final class UnpivotOperator implements Operator {
  private final Operator input;
  private final List<SqlType> types;
  private final int rowsEach;
  private @Nullable Batch batch;
  private int index;

  /** Makes {@code rowsEach} rows, at most a batch, with columns of these types. */
  UnpivotOperator(Operator input, List<SqlType> types, int rowsEach) {
    this.input = input;
    this.types = types;
    this.rowsEach = rowsEach;
  }

  @Override
  public @Nullable Batch next() {
    while (batch == null || index == batch.size()) {
      batch = input.next();
      index = 0;
      if (batch == null) {
        return null;
      }
    }
    var positions = new int[Math.min(batch.size() - index, Batch.ROWS_MAX / rowsEach) * rowsEach];
    for (int row = 0; row < positions.length; index++) {
      for (int i = 0; i < rowsEach; i++) {
        positions[row++] = batch.position(index);
      }
    }
    Vector[] made = VectorCopy.allocate(types, positions.length);
    for (int cell = 0; cell < rowsEach * made.length; cell++) {
      Vector source = batch.column(1 + cell);
      copy(source, positions, cell / made.length, made[cell % made.length]);
    }
    return ProjectSetOperator.beside(batch, 1, positions, made, positions.length);
  }

  private void copy(Vector source, int[] positions, int firstRow, Vector target) {
    for (int row = firstRow; row < positions.length; row += rowsEach) {
      target.copyFrom(source, positions[row], row);
    }
  }

  @Override
  public boolean rewind() {
    batch = null;
    return input.rewind();
  }

  @Override
  public void close() {
    input.close();
  }
}
