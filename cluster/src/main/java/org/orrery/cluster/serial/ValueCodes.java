package org.orrery.cluster.serial;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

/**
 * Values as longs of a fixed size. Equal values have equal codes. A greater number or time never
 * has a lesser code; codes of strings have no order.
 */
final class ValueCodes {

  private ValueCodes() {}

  /** Whether codes of a kind are in the order of its values. */
  static boolean isOrdered(PhysicalKind kind) {
    return switch (kind) {
      case LONG, DOUBLE, NUMERIC -> true;
      case BYTES, INTERVAL -> false;
    };
  }

  /** The code of a row's value; NULL may have any code. */
  static long of(Vector vector, int row) {
    return vector.isNull(row)
        ? 0
        : switch (vector) {
          case LongVector longs -> longs.getLong(row);
          case DoubleVector doubles -> of(doubles.getDouble(row));
          case NumericVector numerics -> of(numerics.getNumeric(row));
          case BytesVector bytes -> of(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
          case IntervalVector _ -> 0;
        };
  }

  /** The code of a value as given by {@link Vector#get}. */
  static long of(@Nullable Object value) {
    return switch (value) {
      case Long number -> number;
      case Double number -> of(number.doubleValue());
      case Numeric number -> of(number);
      case byte[] bytes -> of(bytes, 0, bytes.length);
      case Interval _ -> 0;
      case null, default -> throw Invariant.broken("a bound without a value");
    };
  }

  private static long of(double value) {
    // Adding 0 makes one zero of the two. Negative numbers sort by their bits in reverse.
    long bits = Double.doubleToLongBits(value + 0.0);
    return bits ^ ((bits >> 63) & Long.MAX_VALUE);
  }

  private static long of(Numeric value) {
    return of(
        switch (value.kind()) {
          case NEGATIVE_INFINITY -> Double.NEGATIVE_INFINITY;
          case FINITE -> value.value().doubleValue();
          case INFINITY -> Double.POSITIVE_INFINITY;
          case NAN -> Double.NaN;
        });
  }

  private static long of(byte[] data, int offset, int length) {
    long hash = length;
    for (int i = offset; i < offset + length; i++) {
      hash = hash * 0x100000001B3L + data[i];
    }
    return hash * 0x9E3779B97F4A7C15L;
  }
}
