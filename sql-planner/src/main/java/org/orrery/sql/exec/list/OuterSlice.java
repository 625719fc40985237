package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.sort.RadixSort;
import org.orrery.sql.exec.sort.SortedRows;

/**
 * The outer rows whose lists are being made, and the budget for these lists.
 *
 * <p>The first column of each batch of lists is the row's <i>owner</i>: the index of its outer row
 * in the slice. Owners ascend.
 */
final class OuterSlice {
  /**
   * The most rows that functions or tables may give for an outer row, on average. Longer lists are
   * better left to single runs, which compute an expression of the outer row only once.
   */
  static final int ROWS_MAX = 32;

  /** A scan passes so many rows in the time of a single run. */
  private static final int SEARCHED_MAX = 2_048;

  /** The most that one step may hold of a slice's lists. */
  static final long BYTES_MAX = 4L << 20;

  private Batch outer = Batch.withoutColumns(0);

  private long outerCount;

  /** The rows of all lists so far. */
  private long madeCount;

  /** The same, and the unused budgets of slices long ago. */
  private long spentCount;

  private long searchesLeft;
  private boolean isGivenUp;

  /** Turns to the rows that a batch selects. */
  void begin(Batch rows) {
    outer = rows;
    // What earlier slices have left allows for a long list, but not for a huge one.
    spentCount = Math.max(spentCount, ROWS_MAX * (outerCount - Batch.ROWS_MAX));
    outerCount += rows.size();
    searchesLeft = (long) SEARCHED_MAX * (rows.size() + Subplans.LOOKED_UP_MIN);
  }

  /** Lets go of the outer rows. */
  void end() {
    outer = Batch.withoutColumns(0);
  }

  int size() {
    return outer.size();
  }

  /** The outer rows of all slices so far. */
  long outerCount() {
    return outerCount;
  }

  /** How many rows the lists so far have had, on average. */
  double listLength() {
    return (double) madeCount / Math.max(1, outerCount);
  }

  /** Counts rows that a function or a table has given; false if no more are wanted. */
  boolean admits(int rowCount) {
    madeCount += rowCount;
    spentCount += rowCount;
    isGivenUp |= spentCount > ROWS_MAX * outerCount + Batch.ROWS_MAX;
    return !isGivenUp;
  }

  /** Counts rows that a scan has looked at. */
  void searched(long rowCount) {
    searchesLeft -= rowCount;
    isGivenUp |= searchesLeft < 0;
  }

  /** Tells how many bytes a step holds. */
  void holds(long bytes) {
    isGivenUp |= bytes > BYTES_MAX;
  }

  void giveUp() {
    isGivenUp = true;
  }

  /** Whether the lists may lack rows, and must not be used. */
  boolean isGivenUp() {
    return isGivenUp;
  }

  /** A column with each owner once. */
  LongVector allOwners() {
    var owners = new long[size()];
    Arrays.setAll(owners, i -> i);
    return new LongVector(owners);
  }

  static List<SqlType> withOwner(List<SqlType> types) {
    var all = new ArrayList<>(types);
    all.addFirst(BuiltinTypes.INT8);
    return all;
  }

  static long[] owners(Batch rows) {
    return ((LongVector) rows.column(0)).values();
  }

  static Batch withoutOwners(Batch rows) {
    return like(rows, Arrays.copyOfRange(rows.columns(), 1, rows.columns().length));
  }

  /** The first {@code width} columns of some rows, and then columns of their outer rows. */
  Batch withOuter(Batch rows, int width, List<Expr.Outer> wanted) {
    long[] owners = owners(rows);
    var positions = new int[rows.rowCount()];
    for (int row = 0; row < positions.length; row++) {
      positions[row] = outer.position((int) owners[row]);
    }
    Vector[] columns = Arrays.copyOf(rows.columns(), width + wanted.size());
    for (int i = 0; i < wanted.size(); i++) {
      columns[width + i] =
          VectorCopy.picked(outer.column(wanted.get(i).index()), positions, positions.length);
    }
    return like(rows, columns);
  }

  /** The {@code width} columns behind the owners, and then these. */
  static Batch withOwnersLast(Batch rows, int width) {
    Vector[] columns = Arrays.copyOfRange(rows.columns(), 1, width + 2);
    columns[width] = rows.column(0);
    return like(rows, columns);
  }

  /** Moves the owners from some column back to the front. */
  static Batch withOwnersFirst(Batch rows, int column) {
    Vector[] columns = rows.columns().clone();
    System.arraycopy(columns, 0, columns, 1, column);
    columns[0] = rows.column(column);
    return like(rows, columns);
  }

  /** A stable sort by the integers in the first column. */
  static SortedRows byFirstColumn(RowStore rows) {
    var order = new int[rows.rowCount()];
    var ranks = new LongVector(order.length);
    Arrays.setAll(order, row -> row);
    rows.paged(0).copy(order, null, order.length, ranks);
    new RadixSort(order, ranks.values()).sort(0, order.length);
    return new SortedRows(rows, order);
  }

  /** The same rows of other columns. */
  static Batch like(Batch rows, Vector[] columns) {
    var same = new Batch(columns, rows.rowCount());
    same.select(rows.selection(), rows.size());
    return same;
  }

  /** Gives one row for each outer row. */
  Operator rows() {
    return new Operator() {
      private boolean hasGiven;

      @Override
      public @Nullable Batch next() {
        if (hasGiven) {
          return null;
        }
        hasGiven = true;
        return new Batch(new Vector[] {allOwners()}, size());
      }

      @Override
      public boolean rewind() {
        hasGiven = false;
        return true;
      }

      @Override
      public void close() {}
    };
  }
}
