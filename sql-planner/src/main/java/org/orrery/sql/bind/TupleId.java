package org.orrery.sql.bind;

import java.util.List;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.storage.api.TupleIds;

/** {@code ctid}: storage's name of a row as a {@code tid}. */
final class TupleId {

  /** Takes the row's name; it has no row in {@code pg_proc}. */
  static final FunctionDef FUNCTION =
      FunctionDef.internal(
          Integer.MIN_VALUE + 2,
          "ctid",
          List.of(BuiltinTypes.INT8),
          BuiltinTypes.TID,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.toLong(
              (_, arguments, row) -> TupleIds.of(((LongVector) arguments[0]).getLong(row))));

  private TupleId() {}
}
