package org.orrery.sql.exec.write;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.storage.api.Transaction;

/**
 * Compares the unique keys of a statement's updated rows with those of the rows that they replace.
 * An update that keeps them does not wait for a lock FOR KEY SHARE, whatever it assigns to.
 */
final class FormerKeys {

  private final TableTarget target;
  private final Transaction transaction;
  private final int[] columns;

  /** Once a key has changed, further rows are not read: the statement is about keys. */
  private boolean hasChanged;

  FormerKeys(TableTarget target, Transaction transaction) {
    this.target = target;
    this.transaction = transaction;
    this.columns = new int[target.keyColumns().size()];
    Arrays.setAll(columns, target.keyColumns()::get);
  }

  /**
   * Whether a key has a generated column, so that rows cannot be compared before it is computed.
   */
  boolean areComputed() {
    return IntStream.of(columns).anyMatch(target::isComputed);
  }

  /**
   * Whether rows have the very keys of the rows that they name.
   *
   * @param former those rows one after the other, if they have been read
   */
  boolean areKept(Batch rows, @Nullable Batch former) {
    if (hasChanged || columns.length == 0) {
      return !hasChanged;
    }
    int width = target.columnTypes().size();
    Batch old = former != null ? former : FormerRows.of(target, transaction, rows, width, columns);
    for (int column : columns) {
      for (int i = 0; i < rows.size() && !hasChanged; i++) {
        hasChanged = !isSame(old.column(column), i, rows.column(column), rows.position(i));
      }
    }
    return !hasChanged;
  }

  static boolean isSame(Vector a, int rowA, Vector b, int rowB) {
    if (a.isNull(rowA) || b.isNull(rowB)) {
      return a.isNull(rowA) && b.isNull(rowB);
    }
    if (a instanceof LongVector longs && b instanceof LongVector others) {
      return longs.getLong(rowA) == others.getLong(rowB);
    }
    if (a instanceof DoubleVector doubles && b instanceof DoubleVector others) {
      return Double.compare(doubles.getDouble(rowA), others.getDouble(rowB)) == 0;
    }
    Object value = a.get(rowA);
    Object other = b.get(rowB);
    // A new form of an equal value is a change too, which ON UPDATE CASCADE passes on.
    return Objects.deepEquals(value, other)
        && (!(value instanceof Numeric) || value.toString().equals(String.valueOf(other)));
  }
}
