package org.orrery.sql.timeseries.bucket;

import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.data.type.BuiltinTypes.UUID;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.util.List;
import org.orrery.data.BytesVector;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.time.UuidV7;

/** UUIDs that hold a time. */
public final class UuidFunctions {

  /**
   * For bounds of the planner: what {@code uuid_timestamp} gives for UUIDs of version 7, and for
   * others the time of the first after them. Users cannot call it.
   */
  public static final FunctionDef LEADING_TIME =
      FunctionDef.internal(
          0,
          "uuid_timestamp",
          List.of(UUID),
          TIMESTAMPTZ,
          true,
          Volatility.IMMUTABLE,
          Kernels.toLong((_, a, row) -> UuidV7.leading((BytesVector) a[0], row)));

  private UuidFunctions() {}

  /** Declares all. */
  public static void declare(FunctionList list) {
    List<FunctionList.Parameter> time = List.of(required("ts", TIMESTAMPTZ));
    List<FunctionList.Parameter> uuid = List.of(required("uuid", UUID));
    list.strict(
        "generate_uuidv7",
        List.of(),
        UUID,
        Volatility.VOLATILE,
        Kernels.rows(
            (context, _, row, result) ->
                result.set(
                    row, UuidV7.of(context.clock().wallMicros(), context.rng().nextLong()))));
    list.strict(
        "to_uuidv7",
        time,
        UUID,
        Volatility.VOLATILE,
        Kernels.rows(
            (context, a, row, result) ->
                result.set(row, UuidV7.of(longAt(a, 0, row), context.rng().nextLong()))));
    list.strict(
        "to_uuidv7_boundary",
        time,
        UUID,
        Volatility.IMMUTABLE,
        Kernels.rows((_, a, row, result) -> result.set(row, UuidV7.of(longAt(a, 0, row), 0))));
    list.strict(
        "uuid_timestamp",
        uuid,
        TIMESTAMPTZ,
        Volatility.IMMUTABLE,
        Kernels.toLong((_, a, row) -> UuidV7.millis((BytesVector) a[0], row)));
    list.strict(
        "uuid_timestamp_micros",
        uuid,
        TIMESTAMPTZ,
        Volatility.IMMUTABLE,
        Kernels.toLong((_, a, row) -> UuidV7.micros((BytesVector) a[0], row)));
    list.strict(
        "uuid_version",
        uuid,
        INT4,
        Volatility.IMMUTABLE,
        Kernels.toLong((_, a, row) -> UuidV7.version((BytesVector) a[0], row)));
  }
}
