package org.orrery.sql.exec.write;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Evaluator;

/** Other views of a batch. They share its vectors, so that each row keeps its position. */
public final class BatchViews {

  private BatchViews() {}

  /** The same selection over other columns. */
  static Batch withColumns(Batch rows, Vector[] columns) {
    var view = new Batch(columns, rows.rowCount());
    view.select(rows.selection(), rows.size());
    return view;
  }

  /** The selected rows from index {@code from} to before index {@code to}. */
  static Batch range(Batch rows, int from, int to) {
    return to - from == rows.size() ? rows : rows.range(from, to);
  }

  /** The selected rows whose positions pass a test. */
  public static Batch where(Batch rows, IntPredicate test) {
    int[] positions = new int[rows.size()];
    int count = 0;
    for (int i = 0; i < rows.size(); i++) {
      if (test.test(rows.position(i))) {
        positions[count++] = rows.position(i);
      }
    }
    return count == rows.size() ? rows : rows.at(positions, count);
  }

  /** The selected rows for which a condition is true. */
  public static Batch holding(Batch rows, Evaluator condition) {
    var holds = (LongVector) condition.evaluate(rows, rows.selection(), rows.size());
    return where(rows, position -> !holds.isNull(position) && holds.getLong(position) != 0);
  }

  /** A copy of one row, whose vectors have room for no other. */
  public static Batch single(Batch rows, int position) {
    var columns = new Vector[rows.columns().length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = Vector.allocate(rows.column(i).kind(), 1);
      columns[i].copyFrom(rows.column(i), position, 0);
    }
    return new Batch(columns, 1);
  }

  /**
   * Passes the selected rows on in groups.
   *
   * @param groupOf the group of the row at a position
   * @param keepsOrder whether a group ends where a row of another comes; if not, each group comes
   *     once, the least first
   */
  static void split(
      Batch rows, IntUnaryOperator groupOf, boolean keepsOrder, ObjIntConsumer<Batch> consumer) {
    long[] keys = new long[rows.size()];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = (long) groupOf.applyAsInt(rows.position(i)) << Integer.SIZE | rows.position(i);
    }
    if (!keepsOrder) {
      Arrays.sort(keys);
    }
    int from = 0;
    while (from < keys.length) {
      int group = (int) (keys[from] >> Integer.SIZE);
      int to = from + 1;
      while (to < keys.length && (int) (keys[to] >> Integer.SIZE) == group) {
        to++;
      }
      consumer.accept(to - from == keys.length ? rows : at(rows, keys, from, to), group);
      from = to;
    }
  }

  private static Batch at(Batch rows, long[] keys, int from, int to) {
    int[] positions = new int[to - from];
    Arrays.setAll(positions, i -> (int) keys[from + i]);
    return rows.at(positions, positions.length);
  }

  /** A column that has one OID or transaction number for all rows. */
  static LongVector filled(Batch rows, int unsigned) {
    var vector = new LongVector(rows.rowCount());
    Arrays.fill(vector.values(), Integer.toUnsignedLong(unsigned));
    return vector;
  }
}
