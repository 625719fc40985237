package org.orrery.sql.copy;

import org.orrery.data.number.FloatCodec;
import org.orrery.data.number.NearestDouble;

/**
 * Reads numbers of the usual form, {@code -123.45}, while it looks for the end of their field, so
 * that each byte is touched once. Gives what the types' codecs give. Every other form, and every
 * error, is left to the codecs. Allocates nothing.
 */
final class PlainNumbers {

  /** The field is of another form. */
  static final int OTHER = -1;

  /** So many digits fit a long. */
  private static final int INTEGER_DIGITS_MAX = 18;

  private PlainNumbers() {}

  /** Whether a byte may be part of such a number, and so must have no other meaning in the data. */
  static boolean isPart(byte c) {
    return c == '-' || c == '.' || (c >= '0' && c <= '9');
  }

  /**
   * Reads an integer of at most {@code max}, either way from 0, into {@code target[row]}.
   *
   * @param from below {@code limit}
   * @return the place behind it, or {@link #OTHER}
   */
  static int readInteger(byte[] data, int from, int limit, long max, long[] target, int row) {
    boolean isNegative = data[from] == '-';
    int first = isNegative ? from + 1 : from;
    int at = first;
    long value = 0;
    for (; at < limit && (char) (data[at] - '0') <= 9; at++) {
      value = value * 10 + (data[at] - '0');
    }
    target[row] = isNegative ? -value : value;
    return at == first || at - first > INTEGER_DIGITS_MAX || value > max ? OTHER : at;
  }

  /** As {@link #readInteger}, of a float8. */
  static int readDouble(byte[] data, int from, int limit, double[] target, int row) {
    boolean isNegative = data[from] == '-';
    int first = isNegative ? from + 1 : from;
    int at = first;
    long mantissa = 0;
    for (; at < limit && (char) (data[at] - '0') <= 9; at++) {
      mantissa = mantissa * 10 + (data[at] - '0');
    }
    int whole = at - first;
    int decimals = 0;
    if (at < limit && data[at] == '.') {
      for (at++; at < limit && (char) (data[at] - '0') <= 9; at++) {
        mantissa = mantissa * 10 + (data[at] - '0');
        decimals++;
      }
    }
    if (whole == 0 || whole + decimals > INTEGER_DIGITS_MAX) {
      return OTHER;
    }
    double value = decimals == 0 ? (double) mantissa : NearestDouble.of(mantissa, decimals);
    target[row] = isNegative ? -value : value;
    return at;
  }

  /** As {@link #readInteger}, of a float4. */
  static int readSingle(byte[] data, int from, int limit, double[] target, int row) {
    int end = readDouble(data, from, limit, target, row);
    if (end == OTHER || FloatCodec.isBetweenSingles(target[row])) {
      return OTHER;
    }
    target[row] = (float) target[row];
    return end;
  }
}
