package org.orrery.data;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;

/**
 * Up to {@link #ROWS_MAX} rows as column vectors, with an optional selection: the ascending
 * positions of the rows that count. Without a selection all {@code rowCount} rows count.
 */
public final class Batch {

  /** Rows of a batch, and of a block on disk. */
  public static final int ROWS_MAX = 1024;

  private final Vector[] columns;
  private int rowCount;
  private int @Nullable [] selection;
  private int selectedCount;
  private @Nullable BitSet lacking;

  /** A batch over {@code columns}, which it keeps, with all {@code rowCount} rows selected. */
  public Batch(Vector[] columns, int rowCount) {
    Invariant.check(rowCount >= 0, "a batch has a negative count of rows");
    this.columns = columns;
    this.rowCount = rowCount;
    this.selectedCount = rowCount;
  }

  /** A batch without columns, the input of expressions that read none. */
  public static Batch withoutColumns(int rowCount) {
    return new Batch(new Vector[0], rowCount);
  }

  /** The column vectors; each has room for at least {@link #rowCount()} rows. */
  public Vector[] columns() {
    return columns;
  }

  /** One column. */
  public Vector column(int index) {
    return columns[index];
  }

  /** The columns at some indexes, in a new array. */
  public Vector[] columns(List<Integer> indexes) {
    var chosen = new Vector[indexes.size()];
    for (int i = 0; i < chosen.length; i++) {
      chosen[i] = columns[indexes.get(i)];
    }
    return chosen;
  }

  /** Rows that lie in the vectors, selected or not. */
  public int rowCount() {
    return rowCount;
  }

  /**
   * The positions of the selected rows, ascending, the first {@link #size()} valid; null for all.
   */
  public int @Nullable [] selection() {
    return selection;
  }

  /** How many rows are selected. */
  public int size() {
    return selectedCount;
  }

  /** The position of the {@code index}th selected row. */
  public int position(int index) {
    return selection == null ? index : selection[index];
  }

  /**
   * The indexes of the columns that were added to a table after these rows, and whose vectors only
   * repeat the missing value; null for none.
   */
  public @Nullable BitSet lacking() {
    return lacking;
  }

  /** Sets {@link #lacking()}; returns this batch. */
  public Batch lacking(@Nullable BitSet indexes) {
    lacking = indexes;
    return this;
  }

  /** Starts over with {@code newRowCount} rows, all selected. */
  public void reset(int newRowCount) {
    Invariant.check(newRowCount >= 0, "a batch has a negative count of rows");
    rowCount = newRowCount;
    selection = null;
    selectedCount = newRowCount;
  }

  /** Selects the first {@code count} positions of {@code positions}; null selects all rows. */
  public void select(int @Nullable [] positions, int count) {
    Invariant.check(
        positions == null || (count >= 0 && count <= positions.length),
        "a batch selects more rows than it has positions");
    selection = positions;
    selectedCount = positions == null ? rowCount : count;
  }

  /** A view of the rows at the first {@code count} of some ascending positions. Shares vectors. */
  public Batch at(int[] positions, int count) {
    var view = new Batch(columns, rowCount);
    view.select(positions, count);
    return view;
  }

  /** A view of the selected rows from index {@code from} to before index {@code to}. */
  public Batch range(int from, int to) {
    var positions = new int[to - from];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = position(from + i);
    }
    return at(positions, positions.length);
  }

  /** The same positions of other columns. */
  public Batch withColumns(Vector[] others) {
    var view = new Batch(others, rowCount);
    view.select(selection, selectedCount);
    return view;
  }
}
