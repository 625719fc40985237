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

  private ValueErrors() {}

  /** Whether a value has caused an error, so that other rows may be computed without it. */
  public static boolean isOfValue(OrreryException error) {
    return OF_VALUES.contains(error.code().substring(0, 2))
        || CODES_OF_VALUES.contains(error.code());
  }
}
