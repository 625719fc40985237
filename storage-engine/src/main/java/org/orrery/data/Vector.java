package org.orrery.data;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * The values of one column for up to {@link #capacity()} rows. Which rows are NULL is a bitmap (bit
 * set = NULL) that exists only once a NULL was set; the value under a NULL is unspecified.
 */
public abstract sealed class Vector
    permits LongVector, DoubleVector, BytesVector, NumericVector, IntervalVector {

  /** What a row of the widest kind takes. */
  private static final int ROW_BYTES_MAX = 16;

  private final int capacity;
  private long @Nullable [] nulls;
  private @Nullable Block block;

  /** A vector's first rows as storage encodes them. */
  public record Block(int rowCount, byte[] bytes, int offset, int length) {}

  Vector(int capacity) {
    this.capacity = capacity;
  }

  /**
   * A vector of {@code kind} with room for {@code capacity} rows, none of them NULL.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200} when the heap has no room for it
   */
  public static Vector allocate(PhysicalKind kind, int capacity) {
    long bytes = (long) capacity * ROW_BYTES_MAX;
    return bytes < HeapGuard.REQUEST_BYTES_MIN
        ? create(kind, capacity)
        : HeapGuard.allocate(bytes, () -> create(kind, capacity));
  }

  /** A vector of one row, whose value is boxed as {@link #get} gives it. */
  public static Vector of(PhysicalKind kind, @Nullable Object value) {
    Vector vector = allocate(kind, 1);
    vector.set(0, value);
    return vector;
  }

  /** A vector whose rows all have one value. A string is held once. */
  public static Vector repeated(PhysicalKind kind, @Nullable Object value, int rowCount) {
    Vector vector = allocate(kind, rowCount);
    vector.fill(value, rowCount);
    return vector;
  }

  /** Sets the first rows to one value of the classes that {@link #get} returns, or to NULL. */
  public final void fill(@Nullable Object value, int rowCount) {
    for (int row = 0; row < rowCount; row++) {
      if (row > 0 && value != null && this instanceof BytesVector strings) {
        strings.repeat(0, row);
      } else {
        set(row, value);
      }
    }
  }

  private static Vector create(PhysicalKind kind, int capacity) {
    return switch (kind) {
      case LONG -> new LongVector(capacity);
      case DOUBLE -> new DoubleVector(capacity);
      case BYTES -> new BytesVector(capacity);
      case NUMERIC -> new NumericVector(capacity);
      case INTERVAL -> new IntervalVector(capacity);
    };
  }

  /** Rows there is room for. */
  public final int capacity() {
    return capacity;
  }

  /** How the values lie in memory. */
  public abstract PhysicalKind kind();

  /** Whether any row may be NULL. False is certain, true is not. */
  public final boolean mayHaveNulls() {
    return nulls != null;
  }

  /** The NULL bitmap, row {@code i} at bit {@code i & 63} of word {@code i >> 6}; null for none. */
  public final long @Nullable [] nulls() {
    return nulls;
  }

  /** Whether {@code row} is NULL. */
  public final boolean isNull(int row) {
    return nulls != null && (nulls[row >> 6] & (1L << row)) != 0;
  }

  /** Makes {@code row} NULL. */
  public final void setNull(int row) {
    if (nulls == null) {
      nulls = new long[(capacity + 63) >> 6];
    }
    nulls[row >> 6] |= 1L << row;
  }

  /** Makes {@code row} not NULL; its value must be set too. */
  public final void setNotNull(int row) {
    if (nulls != null) {
      nulls[row >> 6] &= ~(1L << row);
    }
  }

  /** Takes over a NULL bitmap of at least {@code capacity} bits; null for no NULLs. */
  public final void setNulls(long @Nullable [] bitmap) {
    nulls = bitmap;
  }

  /** Makes those of the first {@code rowCount} rows NULL that are NULL in a bitmap. */
  public final void addNulls(long[] bitmap, int rowCount) {
    if (nulls == null) {
      nulls = new long[(capacity + 63) >> 6];
    }
    for (int word = 0; word << 6 < rowCount; word++) {
      int rest = rowCount - (word << 6);
      nulls[word] |= bitmap[word] & (rest >= Long.SIZE ? -1L : (1L << rest) - 1);
    }
  }

  /** Makes the rows NULL whose bits are set in one word of a bitmap. */
  public final void addNulls(int word, long bits) {
    if (nulls == null) {
      nulls = new long[(capacity + 63) >> 6];
    }
    nulls[word] |= bits;
  }

  /** Makes the first {@code rowCount} rows NULL. */
  public final void setAllNull(int rowCount) {
    if (nulls == null && rowCount > 0) {
      nulls = new long[(capacity + 63) >> 6];
    }
    for (int word = 0; nulls != null && word << 6 < rowCount; word++) {
      int rest = rowCount - (word << 6);
      nulls[word] |= rest >= Long.SIZE ? -1L : (1L << rest) - 1;
    }
  }

  /**
   * Copies rows {@code [from, from + count)} to {@code to}, which is not behind {@code from}, with
   * their NULLs.
   */
  public final void moveDown(int from, int to, int count) {
    moveValues(from, to, count);
    if (nulls != null) {
      for (int i = 0; i < count; i++) {
        if (isNull(from + i)) {
          setNull(to + i);
        } else {
          setNotNull(to + i);
        }
      }
    }
  }

  abstract void moveValues(int from, int to, int count);

  /** The block that the values came from, if {@link #keep} was told of it. */
  public final @Nullable Block block() {
    return block;
  }

  /** Spares the log encoding the values again. They must not change before {@link #clear}. */
  public final void keep(Block source) {
    block = source;
  }

  /** Forgets all NULLs and values, for reuse. */
  public void clear() {
    block = null;
    if (nulls != null) {
      Arrays.fill(nulls, 0);
      nulls = null;
    }
  }

  /**
   * Copies a value or NULL of a vector of the same kind.
   *
   * @throws ClassCastException when the kinds differ
   */
  public abstract void copyFrom(Vector source, int sourceRow, int targetRow);

  /** Loads a row's value into the processor's cache, NULL or not. The result means nothing. */
  public abstract long touch(int row);

  /**
   * The value as an object, or null: {@link Long}, {@link Double}, {@code byte[]} (a copy), {@link
   * Numeric}, {@link Interval} by {@link #kind()}. Not for hot paths.
   */
  public abstract @Nullable Object get(int row);

  /** Sets a value of the classes that {@link #get} returns, or NULL. Not for hot paths. */
  public abstract void set(int row, @Nullable Object value);

  /** Bytes of heap this vector holds, roughly; what memory budgets count. */
  public abstract long retainedBytes();

  /** Heap that vectors take together. */
  public static long retainedBytes(Vector[] vectors) {
    long bytes = 0;
    for (Vector each : vectors) {
      bytes += each.retainedBytes();
    }
    return bytes;
  }
}
