package org.orrery.sql.exec.plan;

import java.util.List;

/**
 * Where a result names the rows of one item of FROM.
 *
 * @param tableOids the tables whose schemas the rows were read with
 * @param column the row's chunk; its name follows
 * @param isTree whether the item stands for several tables. A third column then has the OID of the
 *     row's table
 */
public record RowIdColumns(List<Integer> tableOids, int column, boolean isTree) {
  public RowIdColumns {
    tableOids = List.copyOf(tableOids);
  }

  /** How many columns they are. */
  public int width() {
    return isTree ? 3 : 2;
  }

  /** The same names from another column on. */
  public RowIdColumns at(int first) {
    return new RowIdColumns(tableOids, first, isTree);
  }
}
