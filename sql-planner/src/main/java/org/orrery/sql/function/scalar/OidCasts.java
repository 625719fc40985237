package org.orrery.sql.function.scalar;

import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Casts between integers and OIDs. PostgreSQL keeps the 32 bits and needs no function. Here a value
 * has 64 bits in memory, with the sign of an integer and without one for an OID.
 */
public final class OidCasts {

  private static final FunctionDef TO_OID =
      function(-992, "oid", BuiltinTypes.INT4, BuiltinTypes.OID, value -> value & 0xffff_ffffL);
  private static final FunctionDef TO_INTEGER =
      function(-993, "int4", BuiltinTypes.OID, BuiltinTypes.INT4, value -> (int) value);

  private OidCasts() {}

  private static FunctionDef function(
      int oid, String name, SqlType from, SqlType to, LongUnaryOperator change) {
    return FunctionDef.internal(
            oid,
            name,
            List.of(from),
            to,
            true,
            FunctionDef.Volatility.IMMUTABLE,
            Kernels.longs(change))
        .asLeakproof();
  }

  /**
   * The function for a built-in cast between an integer and an OID of any type; null for others.
   */
  public static @Nullable FunctionDef of(CastDef cast) {
    if (!Oids.isBuiltIn(cast.oid())) {
      return null;
    }
    boolean isFromInteger =
        cast.source() == BuiltinTypes.INT4 || cast.source() == BuiltinTypes.INT2;
    if (isFromInteger && isOid(cast.target())) {
      return TO_OID;
    }
    return cast.target() == BuiltinTypes.INT4 && isOid(cast.source()) ? TO_INTEGER : null;
  }

  private static boolean isOid(SqlType type) {
    return type == BuiltinTypes.OID || type.name().startsWith("reg");
  }
}
