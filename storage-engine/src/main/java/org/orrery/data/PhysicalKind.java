package org.orrery.data;

import org.jspecify.annotations.Nullable;

/** How the values of a SQL type lie in memory and on disk. */
public enum PhysicalKind {
  /**
   * One {@code long}: bool (0, 1), "char", int2, int4, int8, oid and its aliases, date (days since
   * 1970-01-01), time (µs of the day), timestamp and timestamptz (µs since 1970-01-01, {@code
   * Long.MIN_VALUE} and {@code Long.MAX_VALUE} are -infinity and infinity; a date's are {@code
   * Integer.MIN_VALUE} and {@code Integer.MAX_VALUE}).
   */
  LONG(1),
  /** One {@code double}: float4 (every value is a float's), float8. */
  DOUBLE(2),
  /** Any number of bytes: text types in UTF-8, bytea, uuid (16), json, jsonb, arrays, records. */
  BYTES(3),
  /** A decimal number with its display scale. */
  NUMERIC(4),
  /** Months, days and microseconds. */
  INTERVAL(5);

  private static final PhysicalKind[] ALL = values();

  private final int code;

  PhysicalKind(int code) {
    this.code = code;
  }

  /** The kind's number in the log and in segment files. */
  public int code() {
    return code;
  }

  /** The kind with a {@link #code}; null when there is none. */
  public static @Nullable PhysicalKind ofCode(int code) {
    for (PhysicalKind kind : ALL) {
      if (kind.code == code) {
        return kind;
      }
    }
    return null;
  }
}
