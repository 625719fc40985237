package org.orrery.sql.timeseries.bucket;

import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.intervalAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.BytesVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Kernels.RowToLong;
import org.orrery.sql.function.kernel.NamedArgument;
import org.orrery.sql.function.kernel.Steps;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;
import org.orrery.sql.function.time.UuidV7;

/** The overloads of {@code time_bucket}. */
public final class TimeBucketKernels {

  private static final String EXPERIMENTAL = "time_bucket_ng";
  private static final Interval NO_OFFSET = new Interval(0, 0, 0);

  private static final int OFFSET_DAYS_MAX = 1_000;

  private TimeBucketKernels() {}

  public static void bind(OwnFunctions to) {
    bindTimestamps(to, BuiltinTypes.TIMESTAMP);
    bindTimestamps(to, BuiltinTypes.TIMESTAMPTZ);
    bindDates(to);
    bindZone(to);
    bindIntegers(to, BuiltinTypes.INT2, 16);
    bindIntegers(to, BuiltinTypes.INT4, 32);
    bindIntegers(to, BuiltinTypes.INT8, 64);
    bindUuids(to);
  }

  /**
   * {@code timescaledb_experimental.time_bucket_ng} of releases up to 2.24: buckets of any width
   * count from 2000-01-01.
   */
  public static void declareExperimental(FunctionList to) {
    for (SqlType type :
        List.of(BuiltinTypes.DATE, BuiltinTypes.TIMESTAMP, BuiltinTypes.TIMESTAMPTZ)) {
      boolean isDate = type == BuiltinTypes.DATE;
      long origin = isDate ? Dates.POSTGRES_EPOCH_DAYS : Dates.POSTGRES_EPOCH_MICROS;
      List<FunctionList.Parameter> two =
          List.of(required("bucket_width", BuiltinTypes.INTERVAL), required("ts", type));
      to.strict(
          EXPERIMENTAL,
          two,
          type,
          Volatility.IMMUTABLE,
          Kernels.toLong((_, a, row) -> from(width(a, row), longAt(a, 1, row), origin, isDate)));
      to.strict(
          EXPERIMENTAL,
          List.of(two.get(0), two.get(1), required("origin", type)),
          type,
          Volatility.IMMUTABLE,
          Kernels.toLong(
              (_, a, row) -> from(width(a, row), longAt(a, 1, row), longAt(a, 2, row), isDate)));
    }
    List<FunctionList.Parameter> local =
        List.of(
            required("bucket_width", BuiltinTypes.INTERVAL),
            required("ts", BuiltinTypes.TIMESTAMPTZ),
            required("timezone", BuiltinTypes.TEXT));
    to.strict(
        EXPERIMENTAL,
        local,
        BuiltinTypes.TIMESTAMPTZ,
        Volatility.IMMUTABLE,
        Kernels.toLong(
            (context, a, row) ->
                TimeBucket.inZone(
                    width(a, row),
                    longAt(a, 1, row),
                    context.format().zone(Kernels.textAt(a, 2, row)),
                    Dates.POSTGRES_EPOCH_MICROS,
                    NO_OFFSET)));
    to.strict(
        EXPERIMENTAL,
        List.of(
            local.get(0), local.get(1), required("origin", BuiltinTypes.TIMESTAMPTZ), local.get(2)),
        BuiltinTypes.TIMESTAMPTZ,
        Volatility.IMMUTABLE,
        Kernels.toLong(
            (context, a, row) -> {
              ZoneOffsets zone = context.format().zone(Kernels.textAt(a, 3, row));
              long origin = Zones.toLocal(longAt(a, 2, row), zone);
              return TimeBucket.inZone(width(a, row), longAt(a, 1, row), zone, origin, NO_OFFSET);
            }));
  }

  private static long from(TimeBucket.Width width, long time, long origin, boolean isDate) {
    return isDate ? TimeBucket.ofDate(width, time, origin) : TimeBucket.bucket(width, time, origin);
  }

  private static void bindTimestamps(OwnFunctions to, SqlType type) {
    SqlType width = BuiltinTypes.INTERVAL;
    to.strict("time_bucket", List.of(width, type), List.of("bucket_width", "ts"), type, plain());
    to.strict(
        "time_bucket",
        List.of(width, type, type),
        List.of("bucket_width", "ts", "origin"),
        type,
        stepped(
            (_, a, row) -> TimeBucket.bucket(width(a, row), longAt(a, 1, row), longAt(a, 2, row))));
    to.strict(
        "time_bucket",
        List.of(width, type, width),
        List.of("bucket_width", "ts", "offset"),
        type,
        stepped(
            (_, a, row) -> withOffset(width(a, row), longAt(a, 1, row), intervalAt(a, 2, row))));
  }

  private static TimeBucket.Width width(Vector[] arguments, int row) {
    return TimeBucket.Width.of(intervalAt(arguments, 0, row));
  }

  private static long withOffset(TimeBucket.Width width, long micros, Interval offset) {
    if (!Timestamps.isFinite(micros)) {
      return micros;
    }
    long shifted = Timestamps.plus(micros, Timestamps.negate(offset));
    return Timestamps.plus(TimeBucket.bucket(width, shifted), offset);
  }

  /** From the default origin. */
  static ScalarKernel plain() {
    Steps.Kernel any = stepped((_, a, row) -> TimeBucket.bucket(width(a, row), longAt(a, 1, row)));
    return new Steps.Kernel(
        Kernels.withShortcut(
            0,
            any.ofRows(),
            (_, a, selection, count, result) ->
                months(a, selection, count, ((LongVector) result).values())),
        1,
        (context, a, row) -> width(a, row).isFixed() ? any.finder().of(context, a, row) : null);
  }

  /** Most rows lie in the bucket of the row before, even if each is of another day. */
  private static boolean months(Vector[] a, int @Nullable [] selection, int count, long[] target) {
    TimeBucket.Width width = width(a, selection == null ? 0 : selection[0]);
    long[] times = ((LongVector) a[1]).values();
    long start = 0;
    long end = 0;
    for (int i = 0; i < count && !width.isFixed(); i++) {
      int row = selection == null ? i : selection[i];
      long time = times[row];
      if (time >= start && time < end) {
        target[row] = start;
      } else {
        long bucket = TimeBucket.bucket(width, time);
        target[row] = bucket;
        if (Timestamps.isFinite(time) && time < Timestamps.INFINITY / 2) {
          start = bucket;
          end = TimeBucket.next(width, bucket);
        }
      }
    }
    return !width.isFixed();
  }

  /** Buckets of a fixed width follow from any one of them. Those of months are whole days. */
  private static Steps.Kernel stepped(RowToLong bucket) {
    return new Steps.Kernel(
        Kernels.toLong(bucket),
        1,
        (context, a, row) -> {
          long start = bucket.apply(context, a, row);
          boolean isEven =
              !(a[a.length - 1] instanceof IntervalVector offsets)
                  || isShort(offsets.getInterval(row));
          return isEven && Timestamps.isFinite(start)
              ? steps(width(a, row), start, ZoneOffsets.UTC, start)
              : null;
        });
  }

  /**
   * Whether an offset is equally long at all times, and takes none near the limits of timestamps.
   */
  private static boolean isShort(Interval offset) {
    return offset.months() == 0
        && Math.abs((long) offset.days()) + Math.abs(offset.micros() / Timestamps.DAY)
            < OFFSET_DAYS_MAX;
  }

  private static Steps steps(
      TimeBucket.Width width, long localStart, ZoneOffsets zone, long micros) {
    return Steps.local(
        width.isFixed() ? width.micros() : Timestamps.DAY,
        localStart,
        zone,
        micros,
        width.isFixed());
  }

  private static void bindDates(OwnFunctions to) {
    SqlType width = BuiltinTypes.INTERVAL;
    SqlType date = BuiltinTypes.DATE;
    to.strict("time_bucket", List.of(width, date), List.of("bucket_width", "ts"), date, ofDates());
    to.strict(
        "time_bucket",
        List.of(width, date, date),
        List.of("bucket_width", "ts", "origin"),
        date,
        Kernels.toLong(
            (_, a, row) -> TimeBucket.ofDate(width(a, row), longAt(a, 1, row), longAt(a, 2, row))));
    to.strict(
        "time_bucket",
        List.of(width, date, width),
        List.of("bucket_width", "ts", "offset"),
        date,
        Kernels.toLong(TimeBucketKernels::dateWithOffset));
  }

  static ScalarKernel ofDates() {
    return Kernels.toLong(
        (_, a, row) -> {
          TimeBucket.Width w = width(a, row);
          return TimeBucket.ofDate(w, longAt(a, 1, row), TimeBucket.defaultOriginDate(w));
        });
  }

  private static long dateWithOffset(EvaluationContext context, Vector[] a, int row) {
    long date = longAt(a, 1, row);
    if (!Timestamps.isFiniteDate(date)) {
      return date;
    }
    Interval offset = intervalAt(a, 2, row);
    long shifted = Timestamps.plus(Timestamps.dateToMicros(date), Timestamps.negate(offset));
    TimeBucket.Width width = width(a, row);
    long start =
        TimeBucket.ofDate(width, Dates.dayOf(shifted), TimeBucket.defaultOriginDate(width));
    return Dates.dayOf(Timestamps.plus(Timestamps.dateToMicros(start), offset));
  }

  private static void bindZone(OwnFunctions to) {
    to.zoned("time_bucket", BuiltinTypes.TIMESTAMPTZ, inZone(/* isShifted= */ true));
  }

  /** (width, time, timezone, origin, offset), where the last two may be NULL. */
  private static ScalarKernel zoned(RowToLong time) {
    return zoned(time, /* isShifted= */ true);
  }

  /** (width, time, timezone), from the default origin. */
  static ScalarKernel inZone() {
    return inZone(/* isShifted= */ false);
  }

  private static ScalarKernel inZone(boolean isShifted) {
    return new Steps.Kernel(
        zoned((_, a, row) -> longAt(a, 1, row), isShifted),
        1,
        (context, a, row) -> {
          if (a[0].isNull(row)
              || a[2].isNull(row)
              || (isShifted && !(a[3].isNull(row) && a[4].isNull(row)))) {
            return null;
          }
          TimeBucket.Width width = width(a, row);
          return steps(
              width,
              origin(width),
              context.format().zone(Kernels.textAt(a, 2, row)),
              longAt(a, 1, row));
        });
  }

  private static ScalarKernel zoned(RowToLong time, boolean isShifted) {
    return (context, a, selection, count, result) -> {
      NamedArgument<ZoneOffsets> named = NamedArgument.zone(2, context);
      var widths = (IntervalVector) a[0];
      ZonedBuckets buckets = null;
      int known = 0;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (widths.isNull(row) || a[1].isNull(row) || a[2].isNull(row)) {
          result.setNull(row);
          continue;
        }
        if (buckets == null
            || !isSame(widths, row, known)
            || !named.isSame(a, row)
            || (isShifted && !isSameShift(a, row, known))) {
          TimeBucket.Width width = width(a, row);
          ZoneOffsets zone = named.at(a, row);
          long origin =
              isShifted && !a[3].isNull(row)
                  ? Zones.toLocal(longAt(a, 3, row), zone)
                  : origin(width);
          Interval offset = isShifted && !a[4].isNull(row) ? intervalAt(a, 4, row) : NO_OFFSET;
          buckets = new ZonedBuckets(width, zone, origin, offset);
          known = row;
        }
        ((LongVector) result).setLong(row, buckets.of(time.apply(context, a, row)));
      }
    };
  }

  /** Whether two rows have one origin and one offset. */
  private static boolean isSameShift(Vector[] a, int row, int other) {
    return a[3].isNull(row) == a[3].isNull(other)
        && a[4].isNull(row) == a[4].isNull(other)
        && (a[3].isNull(row) || longAt(a, 3, row) == longAt(a, 3, other))
        && (a[4].isNull(row) || isSame((IntervalVector) a[4], row, other));
  }

  private static boolean isSame(IntervalVector values, int row, int other) {
    return values.isConstant()
        || (values.micros()[row] == values.micros()[other]
            && values.days()[row] == values.days()[other]
            && values.months()[row] == values.months()[other]);
  }

  private static long origin(TimeBucket.Width width) {
    return width.isFixed() ? TimeBucket.DEFAULT_ORIGIN : Dates.POSTGRES_EPOCH_MICROS;
  }

  private static void bindIntegers(OwnFunctions to, SqlType type, int bits) {
    to.strict(
        "time_bucket", List.of(type, type), List.of("bucket_width", "ts"), type, ofIntegers(bits));
    to.strict(
        "time_bucket",
        List.of(type, type, type),
        List.of("bucket_width", "ts", "offset"),
        type,
        ofIntegers(bits));
  }

  static ScalarKernel ofIntegers(int bits) {
    RowToLong bucket =
        (_, a, row) ->
            integer(
                longAt(a, 0, row), longAt(a, 1, row), a.length > 2 ? longAt(a, 2, row) : 0, bits);
    return new Steps.Kernel(
        Kernels.toLong(bucket),
        1,
        (context, a, row) ->
            new Steps(
                longAt(a, 0, row),
                bucket.apply(context, a, row),
                -1L << (bits - 1),
                Long.MAX_VALUE,
                true));
  }

  private static long integer(long width, long value, long offset, int bits) {
    TimeBucket.checkPositive(width);
    long start = TimeBucket.floor(width, value, Math.floorMod(offset, width));
    if (start << (64 - bits) >> (64 - bits) != start) {
      throw TimeBucket.outOfRange();
    }
    return start;
  }

  private static void bindUuids(OwnFunctions to) {
    SqlType width = BuiltinTypes.INTERVAL;
    SqlType uuid = BuiltinTypes.UUID;
    SqlType result = BuiltinTypes.TIMESTAMPTZ;
    to.strict(
        "time_bucket",
        List.of(width, uuid),
        List.of("bucket_width", "ts"),
        result,
        Kernels.toLong((_, a, row) -> TimeBucket.bucket(width(a, row), uuidMicros(a, row))));
    to.strict(
        "time_bucket",
        List.of(width, uuid, result),
        List.of("bucket_width", "ts", "origin"),
        result,
        Kernels.toLong(
            (_, a, row) ->
                TimeBucket.bucket(width(a, row), uuidMicros(a, row), longAt(a, 2, row))));
    to.strict(
        "time_bucket",
        List.of(width, uuid, width),
        List.of("bucket_width", "ts", "offset"),
        result,
        Kernels.toLong(
            (_, a, row) -> withOffset(width(a, row), uuidMicros(a, row), intervalAt(a, 2, row))));
    to.zoned("time_bucket", uuid, zoned((_, a, row) -> uuidMicros(a, row)));
  }

  private static long uuidMicros(Vector[] arguments, int row) {
    return UuidV7.millis((BytesVector) arguments[1], row);
  }
}
