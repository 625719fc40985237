package org.orrery.sql.exec.top;

import java.util.OptionalLong;

/** Keys that the wanted rows of a top-N may well reach, the boldest first. */
@FunctionalInterface
public interface Guesses {

  /** For a top-N where guessing does not pay. */
  Guesses NONE = _ -> OptionalLong.empty();

  /**
   * The next guess; none once all rows should be read.
   *
   * @param rowsFound how many rows have reached the last guess; 0 before the first
   */
  OptionalLong next(int rowsFound);
}
