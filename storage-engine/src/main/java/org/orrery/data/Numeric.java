package org.orrery.data;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * PostgreSQL's numeric: a decimal number with a display scale (the {@link BigDecimal}'s scale,
 * never negative), NaN or an infinity. Order is PostgreSQL's: -Infinity, numbers, Infinity, NaN;
 * NaN equals itself. {@code equals} compares values, not scales.
 */
public final class Numeric implements Comparable<Numeric> {
  private static final int FEW_ZEROS = 100;

  /** Not a number. */
  public static final Numeric NAN = new Numeric(Kind.NAN, null);

  /** Positive infinity. */
  public static final Numeric INFINITY = new Numeric(Kind.INFINITY, null);

  /** Negative infinity. */
  public static final Numeric NEGATIVE_INFINITY = new Numeric(Kind.NEGATIVE_INFINITY, null);

  /** Zero with scale 0. */
  public static final Numeric ZERO = of(BigDecimal.ZERO);

  /** What a numeric is; declared in sort order. */
  public enum Kind {
    NEGATIVE_INFINITY,
    FINITE,
    INFINITY,
    NAN
  }

  private final Kind kind;

  /** Null for what is not finite, and until it is needed if there are {@link #wide} digits. */
  private @Nullable BigDecimal value;

  /** The digits, which a {@link BigDecimal} gives only as a new object; 0 when not known. */
  final long mantissa;

  private final @Nullable WideDecimal wide;

  private Numeric(Kind kind, @Nullable BigDecimal value) {
    this(kind, value, 0, null);
  }

  private Numeric(
      Kind kind, @Nullable BigDecimal value, long mantissa, @Nullable WideDecimal wide) {
    this.kind = kind;
    this.value = value;
    this.mantissa = mantissa;
    this.wide = wide;
  }

  /** The number {@code mantissa / 10^scale}. */
  static Numeric of(long mantissa, int scale) {
    BigDecimal value = BigDecimal.valueOf(mantissa, scale);
    return scale < 0 ? of(value) : new Numeric(Kind.FINITE, value, mantissa, null);
  }

  /** A number whose digits do not fit one long. */
  static Numeric of(WideDecimal wide) {
    return new Numeric(Kind.FINITE, null, 0, wide);
  }

  /** A number; a negative scale becomes 0. */
  public static Numeric of(BigDecimal value) {
    if (value.scale() < -FEW_ZEROS) {
      // A short text such as 1e100000 takes 40 kB, and an array or a document may have many.
      HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
    }
    return new Numeric(Kind.FINITE, value.scale() < 0 ? value.setScale(0) : value);
  }

  /** A whole number with scale 0. */
  public static Numeric of(long value) {
    return new Numeric(Kind.FINITE, BigDecimal.valueOf(value));
  }

  /** Whether it is a number, an infinity or NaN. */
  public Kind kind() {
    return kind;
  }

  /** Whether {@link #value()} may be called. */
  public boolean isFinite() {
    return kind == Kind.FINITE;
  }

  /**
   * The number.
   *
   * @throws IllegalStateException for NaN and the infinities
   */
  public BigDecimal value() {
    // Threads may each make the value, which is immutable.
    BigDecimal known = value;
    if (known == null) {
      if (wide == null) {
        throw new IllegalStateException("not a finite numeric");
      }
      known = wide.toBigDecimal();
      value = known;
    }
    return known;
  }

  /** The digits, if the number was made of two longs; else null. */
  public @Nullable WideDecimal wide() {
    return wide;
  }

  @Override
  public int compareTo(Numeric other) {
    if (wide != null && other.wide != null) {
      return WideDecimal.compare(wide, other.wide);
    }
    if (isFinite() && other.isFinite()) {
      return value().compareTo(other.value());
    }
    return kind.compareTo(other.kind);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Numeric numeric && compareTo(numeric) == 0;
  }

  @Override
  public int hashCode() {
    return isFinite() ? value().stripTrailingZeros().hashCode() : kind.hashCode();
  }

  @Override
  public String toString() {
    return switch (kind) {
      case NAN -> "NaN";
      case INFINITY -> "Infinity";
      case NEGATIVE_INFINITY -> "-Infinity";
      case FINITE -> value().toPlainString();
    };
  }
}
