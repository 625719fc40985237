package org.orrery.sql.function.time;

import static org.orrery.data.type.BuiltinTypes.DATE;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMP;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;

/**
 * What comparisons of dates and times of two types compare. Unlike casts these conversions never
 * fail. The planner calls them; users cannot.
 */
public final class ComparedTimes {

  private static final FunctionDef DATE_TO_TIMESTAMP =
      function(
          "timestamp",
          DATE,
          TIMESTAMP,
          Volatility.IMMUTABLE,
          Kernels.longs(date -> Timestamps.dateToMicrosClamped(date)));

  private static final FunctionDef DATE_TO_TIMESTAMPTZ =
      function(
          "timestamptz",
          DATE,
          TIMESTAMPTZ,
          Volatility.STABLE,
          Kernels.toLong(
              (context, arguments, row) ->
                  Timestamps.dateToMicrosClamped(
                      Kernels.longAt(arguments, 0, row), context.format().timeZone())));

  private static final FunctionDef TIMESTAMP_TO_TIMESTAMPTZ =
      function(
          "timestamptz",
          TIMESTAMP,
          TIMESTAMPTZ,
          Volatility.STABLE,
          Kernels.toLong(
              (context, arguments, row) ->
                  Zones.toUtc(Kernels.longAt(arguments, 0, row), context.format().timeZone())));

  /** Of an instant, a local time before which all local times compare as earlier. */
  public static final FunctionDef EARLIEST_LOCAL = local(false);

  /** Of an instant, a local time after which all local times compare as later. */
  public static final FunctionDef LATEST_LOCAL = local(true);

  private ComparedTimes() {}

  /** Where clocks change, local times are not in the order of their instants. */
  private static FunctionDef local(boolean isLatest) {
    return function(
        "timestamp",
        TIMESTAMPTZ,
        TIMESTAMP,
        Volatility.STABLE,
        Kernels.toLong(
            (context, arguments, row) -> {
              long instant = Kernels.longAt(arguments, 0, row);
              if (!Timestamps.isFinite(instant)) {
                return instant;
              }
              int offset = context.format().timeZone().extremeOffsetSeconds(instant, isLatest);
              long shift = offset * Timestamps.SECOND;
              if (shift > 0 && instant >= Timestamps.INFINITY - shift) {
                return isLatest ? Timestamps.INFINITY : Timestamps.INFINITY - 1;
              }
              return instant + shift;
            }));
  }

  private static FunctionDef function(
      String name, SqlType from, SqlType to, Volatility volatility, ScalarKernel kernel) {
    return FunctionDef.internal(0, name, List.of(from), to, true, volatility, kernel);
  }

  /** Converts values of a type as comparisons with {@code other} do; null when they do not. */
  public static @Nullable FunctionDef conversion(SqlType type, SqlType other) {
    if (type == DATE) {
      return other == TIMESTAMP
          ? DATE_TO_TIMESTAMP
          : other == TIMESTAMPTZ ? DATE_TO_TIMESTAMPTZ : null;
    }
    return type == TIMESTAMP && other == TIMESTAMPTZ ? TIMESTAMP_TO_TIMESTAMPTZ : null;
  }
}
