package org.orrery.sql.function;

import org.orrery.data.BytesVector;
import org.orrery.data.Vector;

/**
 * Gives the parts of values as rows, for a {@link SetFunction} of one argument such as {@code
 * unnest}. It reads each value where it lies and writes into its caller's vectors, so a call
 * allocates nothing. One thread; moved from value to value.
 */
public interface Splitter {
  /** Goes to a value that is not NULL, and that stays unchanged while its parts are read. */
  void start(BytesVector values, int row);

  /**
   * Writes the next parts into fresh rows, with a column for each output of the function.
   *
   * @return how many rows; fewer than {@code rowsMax} only at the value's end
   */
  int read(Vector[] columns, int firstColumn, int firstRow, int rowsMax);
}
