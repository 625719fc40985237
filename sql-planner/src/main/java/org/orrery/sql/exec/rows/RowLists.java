package org.orrery.sql.exec.rows;

import java.util.List;
import org.orrery.data.Batch;
import org.orrery.data.Vector;

/** Lists of rows, numbered from 0. Each is a range of one store. */
public final class RowLists {

  private final RowStore rows;
  private final int[] starts;
  private final int[] sizes;

  private RowLists(RowStore rows, int[] starts, int[] sizes) {
    this.rows = rows;
    this.starts = starts;
    this.sizes = sizes;
  }

  /** Lists that follow each other. */
  public static RowLists of(RowStore rows, int[] sizes) {
    var starts = new int[sizes.length];
    for (int list = 1; list < sizes.length; list++) {
      starts[list] = starts[list - 1] + sizes[list - 1];
    }
    return new RowLists(rows, starts, sizes);
  }

  /** The lists with some numbers, which may repeat. */
  public RowLists picked(int[] numbers) {
    var picked = new RowLists(rows, new int[numbers.length], new int[numbers.length]);
    for (int i = 0; i < numbers.length; i++) {
      picked.starts[i] = starts[numbers[i]];
      picked.sizes[i] = sizes[numbers[i]];
    }
    return picked;
  }

  public RowStore rows() {
    return rows;
  }

  /** How many lists there are. */
  public int count() {
    return starts.length;
  }

  /** The number of a list's first row in {@link #rows}. */
  public int start(int list) {
    return starts[list];
  }

  /** How many rows a list has. */
  public int size(int list) {
    return sizes[list];
  }

  /** A copy of a list's first column. */
  public Vector values(int list) {
    Vector values = Vector.allocate(rows.types().getFirst().kind(), size(list));
    for (int row = starts[list]; row < starts[list] + sizes[list]; row++) {
      values.copyFrom(rows.columnOf(row, 0), RowStore.positionOf(row), row - starts[list]);
    }
    return values;
  }

  /**
   * For each of the {@link #rows}, the number that some of its columns have as a key; negative for
   * none.
   */
  public int[] numbersIn(KeyTable keys, List<Integer> columns) {
    var numbers = new int[rows.rowCount()];
    var found = new int[Math.min(Batch.ROWS_MAX, numbers.length)];
    for (int row = 0; row < numbers.length; row += found.length) {
      var page = new Batch(rows.pageOf(row), Math.min(found.length, numbers.length - row));
      keys.find(page.columns(columns), null, page.size(), found);
      System.arraycopy(found, 0, numbers, row, page.size());
    }
    return numbers;
  }
}
