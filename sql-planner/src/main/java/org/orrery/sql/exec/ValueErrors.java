package org.orrery.sql.exec;

import java.util.Set;
import org.orrery.base.error.OrreryException;

/** Tells the errors that one value causes from those that end a statement whatever its rows. */
public final class ValueErrors {
  /**
   * Classes of SQLSTATE that a value causes: several rows, bad data, and broken rules of domains.
   */
  private static final Set<String> OF_VALUES = Set.of("21", "22", "23");

  /** The same of other classes: an unknown unit, bad text of a type such as tsquery, a size. */
  private static final Set<String> CODES_OF_VALUES = Set.of("0A000", "42601", "54000");

  /**
   * Classes of SQLSTATE that tell of the connection, the transaction, resources, locks, a cancel or
   * the server. A user's function may raise any other.
   */
  private static final Set<String> OF_CIRCUMSTANCES =
      Set.of("08", "25", "40", "53", "54", "55", "57", "58", "72", "XX");

  private ValueErrors() {}

  /** Whether a value has caused an error, so that other rows may be computed without it. */
  public static boolean isOfValue(OrreryException error) {
    return OF_VALUES.contains(error.code().substring(0, 2))
        || CODES_OF_VALUES.contains(error.code());
  }

  /**
   * Whether an error in work that is done ahead of the rows may be left to the row that needs the
   * work: doing it again gives the same error.
   */
  public static boolean mayWaitForRow(OrreryException error) {
    return isOfValue(error) || !OF_CIRCUMSTANCES.contains(error.code().substring(0, 2));
  }
}
