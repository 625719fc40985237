package org.orrery.sql.bind.analysis;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;

/** Functions that the binder makes for SQL's own forms. They have no row in {@code pg_proc}. */
public enum InternalFunction {
  RECORD_IS_NULL(0),
  RECORD_IS_NOT_NULL(1),
  /** Its argument: an expression that stands in FROM as a function does. */
  IDENTITY(2),
  /** Stands for a system column that cannot be read where it is; fails only if it is computed. */
  UNAVAILABLE(3),
  ROWS_NEEDED(4),
  ORDER_LABEL(5),
  /** {@code pg_column_size} of a value that is not a column's. */
  COMPUTED_SIZE(6),
  /** Fails unless the parameters of ON CONFLICT lead to the index that was bound. */
  CONFIRMS_INDEX(7),
  /** The statement's parameter at a place, counted from 0. */
  PARAMETER(8),
  XMLCONCAT(20),
  XMLELEMENT(21),
  XMLFOREST(22),
  XMLPARSE(23),
  XMLPI(24),
  XMLROOT(25),
  XMLSERIALIZE(26),
  IS_DOCUMENT(27),
  XMLTABLE(28);

  /** Far from the numbers of the selectors of fields, which count down from -1. */
  private static final int FIRST_OID = Integer.MIN_VALUE + 1_000;

  private final int number;

  InternalFunction(int number) {
    this.number = number;
  }

  int oid() {
    return FIRST_OID + number;
  }

  /** An immutable function that is called for NULL too. */
  public FunctionDef of(List<SqlType> arguments, SqlType result, ScalarKernel kernel) {
    return of(arguments, result, new FunctionDef.Implementation.Scalar(kernel));
  }

  /** A stable function that gives NULL for NULL. */
  public FunctionDef stable(List<SqlType> arguments, SqlType result, ScalarKernel kernel) {
    return FunctionDef.internal(
        oid(),
        name().toLowerCase(Locale.ROOT),
        arguments,
        result,
        true,
        FunctionDef.Volatility.STABLE,
        kernel);
  }

  /** Defines the function with any implementation. */
  public FunctionDef of(
      List<SqlType> arguments, SqlType result, FunctionDef.Implementation implementation) {
    return new FunctionDef(
        oid(),
        "pg_catalog",
        name().toLowerCase(Locale.ROOT),
        arguments,
        Collections.nCopies(arguments.size(), ""),
        List.of(),
        false,
        result,
        List.of(),
        false,
        FunctionDef.Volatility.IMMUTABLE,
        false,
        implementation);
  }
}
