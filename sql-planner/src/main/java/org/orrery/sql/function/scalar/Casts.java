package org.orrery.sql.function.scalar;

import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.numericAt;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.text.CharCodec;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.time.TimePrecision;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.SmallNumerics;
import org.orrery.sql.function.kernel.SmallRoundings;
import org.orrery.sql.function.kernel.Steps;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.kernel.Zones;
import org.orrery.sql.function.time.TimeArithmetic;

/** The functions of {@code pg_cast}, and the functions that apply a type modifier. */
public final class Casts {

  private Casts() {}

  static void bind(Bindings to) {
    bindIntegers(to);
    bindFloats(to);
    bindNumerics(to);
    bindBooleansAndOids(to);
    bindText(to);
    bindTimes(to);
    bindModifiers(to);
  }

  private static void bindIntegers(Bindings to) {
    ScalarKernel same = Kernels.identity();
    to.scalar(same, "int4(int2)", "int8(int2)", "int8(int4)", "int8(oid)");
    to.scalar(Kernels.longs(a -> narrow(a, 16, "smallint")), "int2(int4)", "int2(int8)");
    to.scalar(Kernels.longs(a -> narrow(a, 32, "integer")), "int4(int8)");
    to.scalar(Kernels.longs(Casts::oid), "oid(int8)");
    to.scalar(Kernels.doubleToLong(a -> round(a, 16, "smallint")), "int2(float4)", "int2(float8)");
    to.scalar(Kernels.doubleToLong(a -> round(a, 32, "integer")), "int4(float4)", "int4(float8)");
    to.scalar(Kernels.doubleToLong(a -> round(a, 64, "bigint")), "int8(float4)", "int8(float8)");
    to.scalar(SmallRoundings.toLong(16, "smallint"), "int2(numeric)");
    to.scalar(SmallRoundings.toLong(32, "integer"), "int4(numeric)");
    to.scalar(SmallRoundings.toLong(64, "bigint"), "int8(numeric)");
  }

  /** The value, or {@code 22003} when it needs more than {@code bits} bits. */
  private static long narrow(long value, int bits, String title) {
    int unused = 64 - bits;
    if (value << unused >> unused != value) {
      throw Errors.outOfRange(title);
    }
    return value;
  }

  private static long oid(long value) {
    if (value < 0 || value > 0xffff_ffffL) {
      throw Errors.outOfRange("OID");
    }
    return value;
  }

  /** Rounds half to even; {@code 22003} when it needs more than {@code bits} bits. */
  private static long round(double value, int bits, String title) {
    double whole = Math.rint(value);
    double limit = bits == 64 ? 0x1p63 : 1L << (bits - 1);
    if (!(whole >= -limit && whole < limit)) {
      throw Errors.outOfRange(title);
    }
    return (long) whole;
  }

  private static void bindFloats(Bindings to) {
    to.scalar(
        Kernels.longToDouble(a -> (double) a), "float8(int2)", "float8(int4)", "float8(int8)");
    to.scalar(Kernels.longToDouble(a -> (float) a), "float4(int2)", "float4(int4)", "float4(int8)");
    to.scalar(Kernels.identity(), "float8(float4)");
    to.scalar(Kernels.doubles(Casts::single), "float4(float8)");
    to.scalar(SmallNumerics.toDouble(), "float8(numeric)");
    to.scalar(Kernels.toDouble((_, a, row) -> single(numericAt(a, 0, row))), "float4(numeric)");
  }

  /** Rounds to a float as the number's text is read: once, and with the errors of that text. */
  public static double single(Numeric number) {
    double near = number.isFinite() ? number.value().doubleValue() : Numerics.toDouble(number);
    float rounded = (float) near;
    boolean isTie = (float) Math.nextDown(near) != (float) Math.nextUp(near);
    if (!isTie && Float.isFinite(rounded) && (rounded != 0 || number.value().signum() == 0)) {
      return rounded;
    }
    byte[] text = number.toString().getBytes(StandardCharsets.UTF_8);
    var read = new DoubleVector(1);
    BuiltinTypes.FLOAT4
        .codec()
        .parseText(text, 0, text.length, -1, FormatSettings.DEFAULT, read, 0);
    return read.getDouble(0);
  }

  /** Rounds to a float. */
  private static double single(double value) {
    float rounded = (float) value;
    if (Float.isInfinite(rounded) && !Double.isInfinite(value)) {
      throw Errors.floatOverflow();
    }
    if (rounded == 0 && value != 0) {
      throw Errors.floatUnderflow();
    }
    return rounded;
  }

  private static void bindNumerics(Bindings to) {
    to.scalar(SmallNumerics.ofInteger(), "numeric(int2)", "numeric(int4)", "numeric(int8)");
    to.scalar(SmallNumerics.ofFloating(Numerics.FLOAT8_DIGITS), "numeric(float8)");
    to.scalar(SmallNumerics.ofFloating(Numerics.FLOAT4_DIGITS), "numeric(float4)");
  }

  private static void bindBooleansAndOids(Bindings to) {
    to.scalar(Kernels.longs(a -> a != 0 ? 1 : 0), "bool(int4)");
    to.scalar(Kernels.identity(), "int4(bool)");
    to.scalar(Kernels.longs(a -> (byte) a), "int4(char)");
    to.scalar(Kernels.longs(Casts::character), "char(int4)");
  }

  private static long character(long value) {
    if (value != (byte) value) {
      throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "\"char\" out of range");
    }
    return value & 0xff;
  }

  private static void bindText(Bindings to) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              var from = (BytesVector) a[0];
              int start = from.offsets()[row];
              int length = CharacterTypes.trimmedLength(from.data(), start, from.lengths()[row]);
              ((BytesVector) result).setBytes(row, from.data(), start, length);
            }),
        "text(bpchar)");
    to.scalar(Kernels.identity(), "text(name)", "bpchar(name)", "varchar(name)");
    to.scalar(Kernels.toText((_, a, row) -> boolAt(a, 0, row) ? "true" : "false"), "text(bool)");
    to.scalar(
        Kernels.rows(
            (context, a, row, result) -> {
              byte[] name = Kernels.bytesAt(a, 0, row);
              BuiltinTypes.REGCLASS
                  .codec()
                  .parseText(name, 0, name.length, Typmods.NONE, context.format(), result, row);
            }),
        "regclass(text)");
    ScalarKernel toName =
        Kernels.rows(
            (_, a, row, result) -> {
              var from = (BytesVector) a[0];
              int start = from.offsets()[row];
              int length =
                  CharacterTypes.clip(
                      from.data(), start, from.lengths()[row], Typmods.NAME_BYTES_MAX);
              ((BytesVector) result).setBytes(row, from.data(), start, length);
            });
    to.scalar(toName, "name(text)", "name(varchar)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              var from = (BytesVector) a[0];
              int start = from.offsets()[row];
              int clipped =
                  CharacterTypes.clip(
                      from.data(), start, from.lengths()[row], Typmods.NAME_BYTES_MAX);
              int length = CharacterTypes.trimmedLength(from.data(), start, clipped);
              ((BytesVector) result).setBytes(row, from.data(), start, length);
            }),
        "name(bpchar)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> fromCharacter(a, row, result)),
        "text(char)",
        "bpchar(char)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              var from = (BytesVector) a[0];
              return CharCodec.value(from.data(), from.offsets()[row], from.lengths()[row]);
            }),
        "char(text)");
  }

  private static void fromCharacter(Vector[] a, int row, Vector result) {
    byte value = (byte) longAt(a, 0, row);
    if (value == 0) {
      ((BytesVector) result).setBytes(row, new byte[0], 0, 0);
    } else if (value > 0) {
      ((BytesVector) result).setBytes(row, new byte[] {value}, 0, 1);
    } else {
      ((BytesVector) result).setString(row, "\\" + Integer.toOctalString(value & 0xff));
    }
  }

  private static void bindTimes(Bindings to) {
    to.scalar(
        Kernels.toLong(
            (context, a, row) ->
                Zones.toUtc(
                    TimeArithmetic.atTime(longAt(a, 0, row), longAt(a, 1, row)),
                    context.format().timeZone())),
        "timestamptz(date,time)");
    to.scalar(Kernels.longs(Timestamps::dateToMicros), "timestamp(date)");
    to.scalar(
        Kernels.toLong(
            (context, a, row) ->
                Zones.toUtc(
                    Timestamps.dateToMicros(longAt(a, 0, row)), context.format().timeZone())),
        "timestamptz(date)");
    to.scalar(toDate(_ -> ZoneOffsets.UTC), "date(timestamp)");
    to.scalar(toDate(context -> context.format().timeZone()), "date(timestamptz)");
    to.scalar(inSessionZone(false), "timestamptz(timestamp)");
    to.scalar(inSessionZone(true), "timestamp(timestamptz)");
    to.scalar(timeOf(Kernels.identity()), "time(timestamp)");
    to.scalar(timeOf(inSessionZone(true)), "time(timestamptz)");
    to.scalar(
        Kernels.toInterval((_, a, row) -> new Interval(0, 0, longAt(a, 0, row))), "interval(time)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> Math.floorMod(Kernels.intervalAt(a, 0, row).micros(), Timestamps.DAY)),
        "time(interval)");
  }

  private static ScalarKernel inSessionZone(boolean isToLocal) {
    return (context, a, selection, count, result) -> {
      ZoneOffsets zone = context.format().timeZone();
      long[] times = ((LongVector) a[0]).values();
      long[] target = ((LongVector) result).values();
      if (count > 1 && Zones.convertAll(isToLocal, zone, times, selection, count, target)) {
        return;
      }
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = isToLocal ? Zones.toLocal(times[row], zone) : Zones.toUtc(times[row], zone);
      }
    };
  }

  /** The times of day of the local timestamps that a kernel gives. */
  private static ScalarKernel timeOf(ScalarKernel local) {
    return (context, a, selection, count, result) -> {
      local.evaluate(context, a, selection, count, result);
      long[] times = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (!Timestamps.isFinite(times[row])) {
          result.setNull(row);
        }
        times[row] = Math.floorMod(times[row], Timestamps.DAY);
      }
    };
  }

  private static void bindModifiers(Bindings to) {
    to.scalar(SmallRoundings.toModifier(), "numeric(numeric,int4)");
    to.scalar(
        Kernels.longs((value, typmod) -> TimePrecision.roundTimestamp(value, (int) typmod)),
        "timestamp(timestamp,int4)",
        "timestamptz(timestamptz,int4)");
    to.scalar(
        Kernels.longs((value, typmod) -> TimePrecision.round(value, (int) typmod)),
        "time(time,int4)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> fitVarchar(a, row, result)),
        "varchar(varchar,int4,bool)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> fitChar(a, row, result)), "bpchar(bpchar,int4,bool)");
  }

  private static void fitVarchar(Vector[] a, int row, Vector result) {
    var from = (BytesVector) a[0];
    int start = from.offsets()[row];
    int typmod = intAt(a, 1, row);
    int length = explicitLength(from, row, typmod, boolAt(a, 2, row));
    int kept = CharacterTypes.fit(from.data(), start, length, typmod, "character varying");
    ((BytesVector) result).setBytes(row, from.data(), start, kept);
  }

  private static void fitChar(Vector[] a, int row, Vector result) {
    var from = (BytesVector) a[0];
    int typmod = intAt(a, 1, row);
    int length = explicitLength(from, row, typmod, boolAt(a, 2, row));
    CharacterTypes.pad(from.data(), from.offsets()[row], length, typmod, (BytesVector) result, row);
  }

  /** An explicit cast cuts silently. */
  private static int explicitLength(BytesVector from, int row, int typmod, boolean isExplicit) {
    int length = from.lengths()[row];
    if (!isExplicit || typmod < Typmods.HEADER) {
      return length;
    }
    return CharacterTypes.prefixLength(
        from.data(), from.offsets()[row], length, typmod - Typmods.HEADER);
  }

  private static ScalarKernel toDate(Function<EvaluationContext, ZoneOffsets> zone) {
    return new Steps.Kernel(
        Kernels.toLong(
            (context, a, row) ->
                Timestamps.microsToDate(Zones.toLocal(longAt(a, 0, row), zone.apply(context)))),
        0,
        (context, a, row) ->
            Steps.local(Timestamps.DAY, 0, zone.apply(context), longAt(a, 0, row), false));
  }
}
