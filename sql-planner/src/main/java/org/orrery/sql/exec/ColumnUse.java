package org.orrery.sql.exec;

import java.util.BitSet;

/**
 * What a reader does with the columns of its input. Nobody changes the sets.
 *
 * @param read the columns that it has a use for
 * @param values those of them of which it asks more than whether they are NULL
 */
public record ColumnUse(BitSet read, BitSet values) {

  /** The values of these columns are read, and nothing of the others. */
  public static ColumnUse of(BitSet columns) {
    return new ColumnUse(columns, columns);
  }

  /** This use, and that of the values of further columns. */
  public ColumnUse and(BitSet columns) {
    return new ColumnUse(union(read, columns), union(values, columns));
  }

  private static BitSet union(BitSet some, BitSet others) {
    var all = (BitSet) some.clone();
    all.or(others);
    return all;
  }
}
