package org.orrery.sql.exec.join;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.ElementKey;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Finds the right rows of a nested loop whose value is an element of a left row's array. Unlike a
 * hash join by the unnested elements, it has each left row once, as outer, semi and anti joins
 * need. Used by one thread.
 */
public final class ElementPartners {
  private static final int NONE = -1;

  private final SqlType elementType;
  private final Evaluator array;
  private final KeyTable values;

  /** For each value its last row, and for each row the row before it with the same value. */
  private final int[] lastRow;

  private final int[] rowBefore;

  /** Marks the rows in {@link #found} while an array is looked up. */
  private final boolean[] isFound;

  /** As many elements of the current array as are looked up at once. */
  private final Vector[] slice;

  private final int[] keys = new int[Batch.ROWS_MAX];
  private BytesVector arrays = new BytesVector(0);
  private int[] found = new int[16];

  /** Indexes the complete right input. */
  public ElementPartners(ElementKey key, RowStore right, Operators factory) {
    this.elementType = Objects.requireNonNull(key.array().type().element());
    this.array = factory.expressions().compile(key.array());
    this.values = new KeyTable(List.of(right.types().get(key.column())));
    this.slice = new Vector[] {Vector.allocate(elementType.kind(), Batch.ROWS_MAX)};
    this.lastRow = new int[right.rowCount()];
    this.rowBefore = new int[right.rowCount()];
    this.isFound = new boolean[right.rowCount()];
    Arrays.fill(lastRow, NONE);
    RowStore.Reader pages = right.reader();
    int row = 0;
    for (Batch page = pages.next(); page != null; page = pages.next()) {
      factory.context().checkCancelled();
      values.assign(new Vector[] {page.column(key.column())}, null, page.size(), keys);
      for (int i = 0; i < page.size(); i++, row++) {
        rowBefore[row] = lastRow[keys[i]];
        lastRow[keys[i]] = row;
      }
    }
  }

  /** Computes the arrays of a left batch. */
  public void begin(Batch left) {
    arrays = (BytesVector) array.evaluate(left, left.selection(), left.size());
  }

  /** Finds the partners of the left row at a position; returns how many there are. */
  public int find(int position) {
    if (arrays.isNull(position)) {
      return 0;
    }
    ArrayValue value = ArrayValue.read(elementType, arrays, position);
    int count = 0;
    for (int next = 0; next < value.count(); ) {
      slice[0].clear();
      int size = 0;
      for (; next < value.count() && size < Batch.ROWS_MAX; next++) {
        if (!value.elements().isNull(next)) {
          slice[0].copyFrom(value.elements(), next, size++);
        }
      }
      values.find(slice, null, size, keys);
      for (int i = 0; i < size; i++) {
        count = keys[i] < 0 ? count : add(lastRow[keys[i]], count);
      }
    }
    Arrays.sort(found, 0, count);
    for (int i = 0; i < count; i++) {
      isFound[found[i]] = false;
    }
    return count;
  }

  /** Adds the rows of a value, unless the array has had it before; returns the new count. */
  private int add(int last, int countBefore) {
    int count = countBefore;
    for (int row = last; row != NONE && !isFound[row]; row = rowBefore[row]) {
      if (count == found.length) {
        found = Arrays.copyOf(found, 2 * count);
      }
      isFound[row] = true;
      found[count++] = row;
    }
    return count;
  }

  /** One of the partners that were found last, which are in the order of the right rows. */
  public int row(int index) {
    return found[index];
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    return values.retainedBytes() + (2L * Integer.BYTES + 1) * lastRow.length;
  }
}
