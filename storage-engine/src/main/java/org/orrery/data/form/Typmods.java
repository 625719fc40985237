package org.orrery.data.form;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Numeric;

/**
 * Type modifiers as PostgreSQL encodes them in {@code atttypmod}: -1 is none; lengths are n + 4;
 * numeric(p, s) is {@code (p << 16 | s in 11 bits) + 4}; interval holds a mask of fields in its
 * upper and the precision in its lower 16 bits; other times hold the precision.
 */
public final class Typmods {

  /** No modifier. */
  public static final int NONE = -1;

  /** Added to declared lengths. */
  public static final int HEADER = 4;

  /** Bytes of the longest identifier. */
  public static final int NAME_BYTES_MAX = 63;

  /** The largest precision of times and intervals. */
  public static final int TIME_PRECISION_MAX = 6;

  /** The largest precision that numeric(p, s) may declare. */
  public static final int NUMERIC_PRECISION_MAX = 1000;

  private static final int LENGTH_MAX = 10_485_760;
  private static final int BITS_MAX = 83_886_080;

  private Typmods() {}

  /**
   * The modifier that numbers behind a built-in type's name stand for; for {@code interval} they
   * are its precision.
   *
   * @param type as in {@code pg_type.typname}
   * @return {@link #NONE} if the type takes no modifier
   * @throws OrreryException {@code 22023}
   */
  public static int of(String type, List<Integer> modifiers) {
    return switch (type) {
      case "varchar" -> ofLength(modifiers, "varchar");
      case "bpchar" -> ofLength(modifiers, "char");
      case "bit", "varbit" -> ofBits(modifiers, type);
      case "numeric" -> ofNumeric(modifiers);
      case "time", "timetz" -> ofPrecision(modifiers, "TIME", type);
      case "timestamp", "timestamptz" -> ofPrecision(modifiers, "TIMESTAMP", type);
      case "interval" -> ofPrecision(modifiers, "INTERVAL", type);
      default -> NONE;
    };
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s", message);
  }

  private static int ofBits(List<Integer> modifiers, String spelling) {
    if (modifiers.size() != 1) {
      throw invalid("invalid type modifier");
    }
    int length = modifiers.getFirst();
    if (length < 1) {
      throw invalid("length for type " + spelling + " must be at least 1");
    }
    if (length > BITS_MAX) {
      throw invalid("length for type " + spelling + " cannot exceed " + BITS_MAX);
    }
    return length;
  }

  private static int ofLength(List<Integer> modifiers, String spelling) {
    if (modifiers.size() != 1) {
      throw invalid("invalid type modifier");
    }
    int length = modifiers.getFirst();
    if (length < 1) {
      throw invalid("length for type " + spelling + " must be at least 1");
    }
    if (length > LENGTH_MAX) {
      throw invalid("length for type " + spelling + " cannot exceed " + LENGTH_MAX);
    }
    return length(length);
  }

  private static int ofNumeric(List<Integer> modifiers) {
    if (modifiers.size() > 2) {
      throw invalid("invalid NUMERIC type modifier");
    }
    int precision = modifiers.getFirst();
    int scale = modifiers.size() > 1 ? modifiers.get(1) : 0;
    if (precision < 1 || precision > NUMERIC_PRECISION_MAX) {
      throw invalid(
          "NUMERIC precision " + precision + " must be between 1 and " + NUMERIC_PRECISION_MAX);
    }
    if (Math.abs(scale) > NUMERIC_PRECISION_MAX) {
      throw invalid("NUMERIC scale " + scale + " must be between -1000 and 1000");
    }
    return numeric(precision, scale);
  }

  private static int ofPrecision(List<Integer> modifiers, String spelling, String type) {
    if (modifiers.size() != 1) {
      throw invalid("invalid type modifier");
    }
    if (modifiers.getFirst() < 0) {
      throw invalid(
          spelling
              + "("
              + modifiers.getFirst()
              + ")"
              + (type.endsWith("tz") ? " WITH TIME ZONE" : "")
              + " precision must not be negative");
    }
    return Math.min(modifiers.getFirst(), TIME_PRECISION_MAX);
  }

  /** varchar(n), char(n). */
  public static int length(int characters) {
    return characters + HEADER;
  }

  /** numeric(p, s). */
  public static int numeric(int precision, int scale) {
    return (precision << 16 | (scale & 0x7ff)) + HEADER;
  }

  /** The p of numeric(p, s). */
  public static int numericPrecision(int typmod) {
    return (typmod - HEADER) >> 16 & 0xffff;
  }

  /** The s of numeric(p, s), which may be negative. */
  public static int numericScale(int typmod) {
    return (((typmod - HEADER) & 0x7ff) ^ 1024) - 1024;
  }

  /**
   * Rounds to numeric(p, s).
   *
   * @throws OrreryException {@code 22003} when the number needs more digits than p
   */
  public static Numeric applyNumeric(Numeric value, int typmod) {
    if (typmod < HEADER || value.kind() == Numeric.Kind.NAN) {
      return value;
    }
    int precision = numericPrecision(typmod);
    int scale = numericScale(typmod);
    if (!value.isFinite()) {
      throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "numeric field overflow")
          .withDetail(
              "A field with precision "
                  + precision
                  + ", scale "
                  + scale
                  + " cannot hold an infinite value.");
    }
    BigDecimal rounded = value.value().setScale(scale, RoundingMode.HALF_UP);
    if (rounded.unscaledValue().abs().compareTo(BigInteger.TEN.pow(precision)) >= 0) {
      throw numericOverflow(precision, scale);
    }
    return Numeric.of(rounded);
  }

  /** {@code 22003}: the number does not fit numeric(p, s). */
  public static OrreryException numericOverflow(int precision, int scale) {
    int digits = precision - scale;
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "numeric field overflow")
        .withDetail(
            "A field with precision "
                + precision
                + ", scale "
                + scale
                + " must round to an absolute value less than "
                + (digits == 0 ? "1" : "10^" + digits)
                + ".");
  }
}
