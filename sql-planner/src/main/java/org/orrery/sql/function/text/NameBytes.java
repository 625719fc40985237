package org.orrery.sql.function.text;

import java.util.List;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;

/** {@code name[i]}: PostgreSQL lets names be subscripted as arrays of 64 bytes, from 0 on. */
public final class NameBytes {

  private static final int LENGTH = 64;

  /** A name and an int4 to a {@code "char"}; it has no row in {@code pg_proc}. */
  public static final FunctionDef SUBSCRIPT =
      FunctionDef.internal(
          -999,
          "name_subscript",
          List.of(BuiltinTypes.NAME, BuiltinTypes.INT4),
          BuiltinTypes.CHAR,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.rows((_, a, row, result) -> subscript(a, row, (LongVector) result)));

  private NameBytes() {}

  private static void subscript(Vector[] a, int row, LongVector result) {
    byte[] name = (byte[]) ((BytesVector) a[0]).get(row);
    long index = ((LongVector) a[1]).getLong(row);
    if (name == null || index < 0 || index >= LENGTH) {
      result.setNull(row);
    } else {
      result.setLong(row, index < name.length ? name[(int) index] & 0xff : 0);
    }
  }
}
