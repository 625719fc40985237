package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * The outer rows whose lists are being made, and the budget for these lists. As an operator it
 * gives one row for each outer row.
 *
 * <p>The first column of each batch above it is the row's <i>owner</i>: the index of its outer row
 * in the slice. Owners ascend.
 */
final class OuterSlice implements Operator {
  /**
   * The most rows that functions may make of an outer row, on average. Longer lists are better left
   * to single runs, which compute an expression of the outer row only once.
   */
  private static final int ROWS_MAX = 32;

  /** The most that one step may hold of a slice's lists. */
  private static final long BYTES_MAX = 4L << 20;

  private Batch outer = Batch.withoutColumns(0);
  private boolean hasGiven;
  private long outerCount;
  private long madeCount;
  private boolean isGivenUp;

  /** Turns to the rows that a batch selects. */
  void begin(Batch rows) {
    outer = rows;
    // What earlier slices have left of their budgets allows for a long list, but not for a huge
    // one.
    madeCount = Math.max(madeCount, ROWS_MAX * (outerCount - Batch.ROWS_MAX));
    outerCount += rows.size();
  }

  int size() {
    return outer.size();
  }

  /** The outer rows of all slices so far. */
  long outerCount() {
    return outerCount;
  }

  /** Counts rows that a function has made; false if no more are wanted. */
  boolean admits(int rowCount) {
    madeCount += rowCount;
    isGivenUp |= madeCount > ROWS_MAX * outerCount + Batch.ROWS_MAX;
    return !isGivenUp;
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

  private static Batch like(Batch rows, Vector[] columns) {
    var same = new Batch(columns, rows.rowCount());
    same.select(rows.selection(), rows.size());
    return same;
  }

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
  public void close() {
    outer = Batch.withoutColumns(0);
  }
}
