package org.orrery.sql.function.time;

import static org.orrery.data.type.BuiltinTypes.DATE;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMP;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;

/**
 * What comparisons of dates and times of two types compare. Unlike casts these conversions never
 * fail. The planner calls them; users cannot.
 */
public final class ComparedTimes {

  private static final FunctionDef DATE_TO_TIMESTAMP =
      function("timestamp", DATE, TIMESTAMP, Volatility.IMMUTABLE, Conversion.LOCAL_MIDNIGHT);

  private static final FunctionDef DATE_TO_TIMESTAMPTZ =
      function("timestamptz", DATE, TIMESTAMPTZ, Volatility.STABLE, Conversion.MIDNIGHT);

  private static final FunctionDef TIMESTAMP_TO_TIMESTAMPTZ =
      function("timestamptz", TIMESTAMP, TIMESTAMPTZ, Volatility.STABLE, Conversion.INSTANT);

  /** Of an instant, a local time before which all local times compare as earlier. */
  public static final FunctionDef EARLIEST_LOCAL =
      function("timestamp", TIMESTAMPTZ, TIMESTAMP, Volatility.STABLE, Conversion.EARLIEST);

  /** Of an instant, a local time after which all local times compare as later. */
  public static final FunctionDef LATEST_LOCAL =
      function("timestamp", TIMESTAMPTZ, TIMESTAMP, Volatility.STABLE, Conversion.LATEST);

  private static final long FAR_MICROS = Timestamps.INFINITY / 2;

  /** Constants, so that a scan whose bounds call them can be sent to other nodes. */
  enum Conversion implements ScalarKernel {
    LOCAL_MIDNIGHT,
    MIDNIGHT,
    INSTANT,
    EARLIEST,
    LATEST,
    FAR_DATE,
    FAR_TIME;

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      long[] times = ((LongVector) arguments[0]).values();
      long[] converted = ((LongVector) result).values();
      ZoneOffsets zone = context.format().timeZone();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        converted[row] =
            switch (this) {
              case LOCAL_MIDNIGHT -> Timestamps.dateToMicrosClamped(times[row]);
              case MIDNIGHT -> Timestamps.dateToMicrosClamped(times[row], zone);
              case INSTANT -> Zones.toUtc(times[row], zone);
              case EARLIEST, LATEST -> local(times[row], zone, this == LATEST);
              case FAR_DATE ->
                  times[row] > FAR_MICROS / Timestamps.DAY ? Timestamps.DATE_INFINITY : times[row];
              case FAR_TIME -> times[row] > FAR_MICROS ? Timestamps.INFINITY : times[row];
            };
      }
    }
  }

  private ComparedTimes() {}

  /** Where clocks change, local times are not in the order of their instants. */
  private static long local(long instant, ZoneOffsets zone, boolean isLatest) {
    if (!Timestamps.isFinite(instant)) {
      return instant;
    }
    long shift = zone.extremeOffsetSeconds(instant, isLatest) * Timestamps.SECOND;
    if (shift > 0 && instant >= Timestamps.INFINITY - shift) {
      return isLatest ? Timestamps.INFINITY : Timestamps.INFINITY - 1;
    }
    return instant + shift;
  }

  private static FunctionDef function(
      String name, SqlType from, SqlType to, Volatility volatility, ScalarKernel kernel) {
    return FunctionDef.internal(0, name, List.of(from), to, true, volatility, kernel);
  }

  /** Makes a date or a timestamp infinite if it is so late that adding to it might overflow. */
  public static FunctionDef infiniteIfFar(SqlType type) {
    Conversion kernel = type == DATE ? Conversion.FAR_DATE : Conversion.FAR_TIME;
    return function("infinite_if_far", type, type, Volatility.IMMUTABLE, kernel);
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
