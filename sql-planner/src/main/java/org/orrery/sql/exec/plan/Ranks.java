package org.orrery.sql.exec.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.term.Spans;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermList;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.GeometricTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.SmallNumerics;
import org.orrery.sql.function.time.ComparedTimes;

/**
 * Values as longs that never descend where the values ascend. Different values may have one rank,
 * so ranks can only name candidates.
 */
final class Ranks {
  private static final ScalarKernel OF_VALUE =
      Kernels.toLong((_, arguments, row) -> rank(arguments[0], row));

  private Ranks() {}

  /** The rank of a value that is compared with values of another type. */
  static Expr of(Expr value, SqlType other) {
    FunctionDef conversion = ComparedTimes.conversion(value.type(), other);
    if (conversion != null) {
      return Expr.Call.of(conversion, value);
    }
    return value.type().kind() == PhysicalKind.LONG ? value : call(OF_VALUE, value);
  }

  /**
   * Where a range or a network begins or ends; null for types that have no such ranks. An empty
   * range begins after everything and ends before it.
   */
  static @Nullable Expr ofEnd(Expr value, boolean isLast) {
    TermKind kind =
        value.type() == GeometricTypes.POINT ? TermKind.POINT : TermKind.of(value.type(), null);
    if (kind == null || !kind.isSpan()) {
      return null;
    }
    return call(
        (_, arguments, selection, count, result) -> {
          var values = (BytesVector) arguments[0];
          var span = new TermList(kind);
          for (int i = 0; i < count; i++) {
            int row = selection == null ? i : selection[i];
            span.clear();
            kind.read(values.data(), values.offsets()[row], values.lengths()[row], span);
            ((LongVector) result).values()[row] = isLast ? span.lasts()[0] : span.firsts()[0];
          }
        },
        value);
  }

  /** The rank of a value among the ends of ranges, which hold their bounds as they are sent. */
  static Expr ofElement(Expr value) {
    SqlType type = value.type();
    if (type.kind() != PhysicalKind.LONG) {
      return call(OF_VALUE, value);
    }
    return call(
        (_, arguments, selection, count, result) -> {
          var sent = new ByteSink(Long.BYTES);
          for (int i = 0; i < count; i++) {
            int row = selection == null ? i : selection[i];
            ((LongVector) result).values()[row] = Spans.whole(type, arguments[0], row, sent);
          }
        },
        value);
  }

  /** The earlier or later of the two times of a period of OVERLAPS, of which one may be NULL. */
  static Expr ofPeriod(List<Expr> times, boolean isLast) {
    ScalarKernel kernel = isLast ? Kernels.longs(Math::max) : Kernels.longs(Math::min);
    return new Expr.Coalesce(
        List.of(call(kernel, times.get(0), times.get(1)), times.get(0), times.get(1)),
        BuiltinTypes.INT8);
  }

  /** The least or greatest rank of the texts that begin as a text or a pattern of LIKE does. */
  static Expr ofPrefix(Expr prefix, boolean isPattern, boolean isLast) {
    return call(
        Kernels.toLong(
            (_, arguments, row) -> {
              var texts = (BytesVector) arguments[0];
              int known = 0;
              while (known < Math.min(Long.BYTES, texts.lengths()[row])
                  && !(isPattern && isSpecial(texts.data()[texts.offsets()[row] + known]))) {
                known++;
              }
              long open = known == Long.BYTES ? 0 : -1L >>> (Byte.SIZE * known);
              long leading = rank(texts, row) ^ Long.MIN_VALUE;
              return (isLast ? leading | open : leading & ~open) ^ Long.MIN_VALUE;
            }),
        prefix);
  }

  private static boolean isSpecial(byte symbol) {
    return symbol == '%' || symbol == '_' || symbol == '\\';
  }

  /** A rank, or another one where it is NULL. */
  static Expr orElse(Expr rank, long ofNull) {
    return new Expr.Coalesce(
        List.of(rank, new Expr.Constant(ofNull, BuiltinTypes.INT8)), BuiltinTypes.INT8);
  }

  /** The rank that a kernel computes; NULL where an argument is. */
  static Expr call(ScalarKernel kernel, Expr... arguments) {
    List<Expr> all = List.of(arguments);
    SqlType type = BuiltinTypes.INT8;
    return new Expr.Call(
        FunctionDef.internal(0, "rank", Exprs.types(all), type, true, Volatility.IMMUTABLE, kernel),
        all,
        type);
  }

  private static long rank(Vector values, int row) {
    return switch (values) {
      case LongVector longs -> longs.getLong(row);
      case DoubleVector doubles -> DoubleVector.sortable(doubles.getDouble(row));
      case NumericVector numerics ->
          numerics.isBig(row)
              ? Spans.number(numerics.getNumeric(row))
              : DoubleVector.sortable(
                  SmallNumerics.toDouble(numerics.mantissas()[row], numerics.scales()[row]));
      case IntervalVector intervals -> {
        // Milliseconds: the microseconds of the longest intervals do not fit a long.
        Interval interval = intervals.getInterval(row);
        yield interval.wholeDays() * (Dates.MICROS_PER_DAY / 1000) + interval.microsOfDay() / 1000;
      }
      case BytesVector strings -> {
        long leading = 0;
        for (int i = 0; i < Math.min(Long.BYTES, strings.lengths()[row]); i++) {
          long each = strings.data()[strings.offsets()[row] + i] & 0xffL;
          leading |= each << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        yield leading ^ Long.MIN_VALUE;
      }
    };
  }
}
