package org.orrery.storage.kernel;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.time.Dates;
import org.orrery.data.type.SqlType;

/**
 * How a column's values are hashed for a space dimension: as PostgreSQL hashes its type, without
 * the sign, so that results are from 0 to 2³¹ - 1. The names of constants are part of no format.
 *
 * @see <a href="http://burtleburtle.net/bob/hash/doobs.html">Jenkins, lookup3, which PostgreSQL's
 *     {@code hash_bytes} is</a>
 */
public enum PartitionHash {
  /** 16 and 32 bit integers, {@code oid}, {@code boolean}, {@code "char"}. */
  INTEGER,
  /** 64 bit integers and times of day. */
  BIGINT,
  /** Days since 1970, hashed as days since 2000. */
  DATE,
  /** Microseconds since 1970, hashed as microseconds since 2000. */
  TIMESTAMP,
  /** Floating point; 4 bytes as 8. */
  FLOAT,
  /** Bytes of any length. */
  BYTES,
  /** Text whose trailing blanks do not count. */
  PADDED,
  /** Decimal numbers, whatever their scale. */
  NUMERIC,
  /** Intervals, by their length with 30 days a month. */
  INTERVAL,
  /** Network addresses: the family, the length of the network, then the address. */
  NETWORK,
  /** 32 bit integers that are hashes already; a negative one counts as 0. */
  GIVEN;

  private static final BigInteger DIGIT_BASE = BigInteger.valueOf(10_000);
  private static final int SEED = 0x9e3779b9 + 3923095;
  private static final long DAYS_TO_2000 = 10_957;
  private static final long MICROS_TO_2000 = 946_684_800_000_000L;
  private static final int POSITIVE = Integer.MAX_VALUE;

  /** How values of a type are hashed; null when they cannot be. */
  public static @Nullable PartitionHash of(SqlType type) {
    if (type.variety() == SqlType.Variety.ENUM) {
      // PostgreSQL hashes the OID of the label, which no other server has.
      return BIGINT;
    }
    return switch (type.name()) {
      case "inet", "cidr" -> NETWORK;
      case "int2", "int4", "oid", "bool", "char" -> INTEGER;
      case "int8", "time" -> BIGINT;
      case "date" -> DATE;
      case "timestamp", "timestamptz" -> TIMESTAMP;
      case "float4", "float8" -> FLOAT;
      case "text", "varchar", "name", "bytea", "uuid" -> BYTES;
      case "bpchar" -> PADDED;
      case "numeric" -> NUMERIC;
      case "interval" -> INTERVAL;
      default -> null;
    };
  }

  /** The hash of a row's value, from 0 to 2³¹ - 1; 0 for NULL. */
  public int of(Vector vector, int row) {
    return vector.isNull(row) ? 0 : (int) of(vector, row, 0) & POSITIVE;
  }

  /** The hash of a value as given by {@link Vector#get}; 0 for null. */
  public int of(@Nullable Object value) {
    return value == null ? 0 : (int) extended(value, 0) & POSITIVE;
  }

  /** PostgreSQL's extended hash of a value as given by {@link Vector#get}. */
  public long extended(Object value, long seed) {
    return switch (value) {
      case Long number -> of(number.longValue(), seed);
      case Double number -> of(number.doubleValue(), seed);
      case byte[] bytes -> of(bytes, 0, bytes.length, seed);
      case Numeric number -> of(number, seed);
      case Interval span -> span(span.months(), span.days(), span.micros(), seed);
      default -> throw Invariant.broken("a hash of a kind without one");
    };
  }

  /**
   * PostgreSQL's extended hash of a row's value, which is not NULL. With seed 0 its lower half is
   * the plain one.
   */
  public long of(Vector vector, int row, long seed) {
    return switch (vector) {
      case LongVector longs -> of(longs.getLong(row), seed);
      case DoubleVector doubles -> of(doubles.getDouble(row), seed);
      case BytesVector bytes -> of(bytes.data(), bytes.offsets()[row], bytes.lengths()[row], seed);
      case NumericVector numbers -> of(numbers.getNumeric(row), seed);
      case IntervalVector spans ->
          span(spans.months()[row], spans.days()[row], spans.micros()[row], seed);
      default -> throw Invariant.broken("a hash of a kind without one");
    };
  }

  private long of(long value, long seed) {
    return switch (this) {
      case GIVEN -> Math.max(value, 0);
      case INTEGER -> uint32((int) value, seed);
      case DATE -> uint32((int) (value - DAYS_TO_2000), seed);
      case TIMESTAMP -> int64(value - MICROS_TO_2000, seed);
      case BIGINT, FLOAT, BYTES, PADDED, NUMERIC, INTERVAL, NETWORK -> int64(value, seed);
    };
  }

  private static long of(double value, long seed) {
    // Zeros are equal, and so are NaNs.
    if (value == 0) {
      return seed;
    }
    long bits = Double.doubleToLongBits(value);
    var bytes = new byte[Double.BYTES];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) (bits >>> (8 * i));
    }
    return bytes(bytes, 0, bytes.length, seed);
  }

  private long of(byte[] data, int offset, int length, long seed) {
    if (this == NETWORK) {
      // The family, the network, its length in bits, the address: see InetValue.
      int size = (length - 2) / 2;
      byte[] parts = Arrays.copyOfRange(data, offset + size, offset + length);
      parts[0] = (byte) (data[offset] == 4 ? 2 : 3);
      return bytes(parts, 0, parts.length, seed);
    }
    int end = offset + length;
    while (this == PADDED && end > offset && data[end - 1] == ' ') {
      end--;
    }
    return bytes(data, offset, end - offset, seed);
  }

  /** The digits to the base 10,000 without zeros at either end, and the weight of the first. */
  private static long of(Numeric number, long seed) {
    if (!number.isFinite()) {
      return seed;
    }
    if (number.value().signum() == 0) {
      return seed - 1;
    }
    BigDecimal value = number.value().abs().stripTrailingZeros();
    int fractionDigits = Math.ceilDiv(value.scale(), 4);
    int count = Math.ceilDiv(value.precision() - value.scale(), 4) + fractionDigits;
    BigInteger rest = value.setScale(4 * fractionDigits, RoundingMode.UNNECESSARY).unscaledValue();
    var digits = new byte[Short.BYTES * count];
    for (int i = count - 1; i >= 0; i--) {
      BigInteger[] divided = rest.divideAndRemainder(DIGIT_BASE);
      digits[2 * i] = (byte) divided[1].intValue();
      digits[2 * i + 1] = (byte) (divided[1].intValue() >> 8);
      rest = divided[0];
    }
    return bytes(digits, 0, digits.length, seed) ^ (count - fractionDigits - 1);
  }

  private static long span(int months, int days, long micros, long seed) {
    return int64((months * 30L + days) * Dates.MICROS_PER_DAY + micros, seed);
  }

  /**
   * PostgreSQL's {@code hashint8}: equal to the hash of a smaller integer type with the same value.
   */
  private static long int64(long value, long seed) {
    int low = (int) value;
    int high = (int) (value >>> 32);
    return uint32(low ^ (value >= 0 ? high : ~high), seed);
  }

  /** PostgreSQL's {@code hash_bytes_uint32_extended}. */
  private static long uint32(int value, long seed) {
    var state = new State(Integer.BYTES, seed);
    state.a += value;
    return state.finish();
  }

  /** PostgreSQL's {@code hash_bytes_extended} of a little-endian machine. */
  private static long bytes(byte[] data, int offset, int length, long seed) {
    var state = new State(length, seed);
    int at = offset;
    int left = length;
    while (left >= 12) {
      state.a += word(data, at, 4);
      state.b += word(data, at + 4, 4);
      state.c += word(data, at + 8, 4);
      state.mix();
      at += 12;
      left -= 12;
    }
    // The lowest byte of c is kept for the length.
    state.c += word(data, at + 8, left - 8) << 8;
    state.b += word(data, at + 4, Math.min(4, left - 4));
    state.a += word(data, at, Math.min(4, left));
    return state.finish();
  }

  private static int word(byte[] data, int at, int count) {
    int word = 0;
    for (int i = 0; i < count; i++) {
      word |= (data[at + i] & 0xff) << (8 * i);
    }
    return word;
  }

  /** The three words of lookup3. */
  private static final class State {
    private int a;
    private int b;
    private int c;

    State(int length, long seed) {
      a = SEED + length;
      b = a;
      c = a;
      if (seed != 0) {
        a += (int) (seed >>> 32);
        b += (int) seed;
        mix();
      }
    }

    private void mix() {
      a -= c;
      a ^= Integer.rotateLeft(c, 4);
      c += b;
      b -= a;
      b ^= Integer.rotateLeft(a, 6);
      a += c;
      c -= b;
      c ^= Integer.rotateLeft(b, 8);
      b += a;
      a -= c;
      a ^= Integer.rotateLeft(c, 16);
      c += b;
      b -= a;
      b ^= Integer.rotateLeft(a, 19);
      a += c;
      c -= b;
      c ^= Integer.rotateLeft(b, 4);
      b += a;
    }

    private long finish() {
      c ^= b;
      c -= Integer.rotateLeft(b, 14);
      a ^= c;
      a -= Integer.rotateLeft(c, 11);
      b ^= a;
      b -= Integer.rotateLeft(a, 25);
      c ^= b;
      c -= Integer.rotateLeft(b, 16);
      a ^= c;
      a -= Integer.rotateLeft(c, 4);
      b ^= a;
      b -= Integer.rotateLeft(a, 14);
      c ^= b;
      c -= Integer.rotateLeft(b, 24);
      return ((long) b << 32) | (c & 0xffff_ffffL);
    }
  }
}
