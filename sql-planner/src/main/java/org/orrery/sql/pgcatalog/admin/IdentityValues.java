package org.orrery.sql.pgcatalog.admin;

import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.FunctionDef;

/**
 * The next value of an identity column. A role that may insert rows gets it, also without a right
 * on the sequence that {@code nextval} asks for; therefore no statement can call this function.
 */
public final class IdentityValues {

  /** {@code nextval} without a row in {@code pg_proc}; its argument is the sequence. */
  public static final FunctionDef NEXT =
      FunctionDef.internal(
          Integer.MIN_VALUE + 6,
          "nextval",
          List.of(BuiltinTypes.REGCLASS),
          BuiltinTypes.INT8,
          true,
          FunctionDef.Volatility.VOLATILE,
          SequenceFunctions.drawing(false));

  private IdentityValues() {}
}
