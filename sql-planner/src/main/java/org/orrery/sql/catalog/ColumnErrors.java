package org.orrery.sql.catalog;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** The errors about columns' names that many statements share. */
public final class ColumnErrors {

  private ColumnErrors() {}

  /** {@code 42703}, where the statement leaves no doubt about the relation. */
  public static OrreryException undefined(String column) {
    return OrreryException.of(SqlState.UNDEFINED_COLUMN, "column \"%s\" does not exist", column);
  }

  /** {@code 42703}, with the name of the relation or composite type. */
  public static OrreryException undefined(String column, String relation) {
    return OrreryException.of(
        SqlState.UNDEFINED_COLUMN,
        "column \"%s\" of relation \"%s\" does not exist",
        column,
        relation);
  }

  /** {@code 42701}, for a list that has a name twice. */
  public static OrreryException repeated(String column) {
    return OrreryException.of(
        SqlState.DUPLICATE_COLUMN, "column \"%s\" specified more than once", column);
  }

  /** {@code 42701}, for a new name that is taken. */
  public static OrreryException exists(String column, String relation) {
    return OrreryException.of(
        SqlState.DUPLICATE_COLUMN,
        "column \"%s\" of relation \"%s\" already exists",
        column,
        relation);
  }
}
