package org.orrery.sql.exec.rows;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.kernel.CanonicalValue;
import org.orrery.storage.kernel.NullKernels;

/**
 * Turns the values of a key column into longs that are equal exactly when PostgreSQL's {@code =}
 * holds: numbers and times as they are, doubles with one zero and one NaN, everything else
 * interned.
 */
final class KeyNormalizer {

  /** What an unknown value becomes when nothing may be added; equals no known value's number. */
  private static final long UNKNOWN = -1;

  /** Marks a code whose first row is about to be looked up. */
  private static final int CHOSEN = -2;

  private static final int ROWS_SMALL_MAX = 16;
  private static final int SCALE_BITS = 5;

  private final boolean isTrimmed;
  private final SqlType type;
  private final boolean isCanonical;

  /** Null for integers, times and floats. */
  private final @Nullable BytesInterner interner;

  private long[] normalized = new long[0];
  private int[] notNull = new int[0];
  private int[] firstRows = new int[0];

  KeyNormalizer(SqlType type) {
    this(
        type,
        type.kind() == PhysicalKind.LONG || type.kind() == PhysicalKind.DOUBLE
            ? null
            : new BytesInterner());
  }

  /** The values of another normalizer, for another thread to look up. Neither may add any more. */
  KeyNormalizer(KeyNormalizer complete) {
    this(complete.type, complete.interner == null ? null : new BytesInterner(complete.interner));
  }

  private KeyNormalizer(SqlType type, @Nullable BytesInterner interner) {
    this.interner = interner;
    this.isTrimmed = type.oid() == BuiltinTypes.BPCHAR.oid();
    this.type = type;
    this.isCanonical = CanonicalValue.isNeeded(type);
  }

  /**
   * The longs of the selected rows, at the rows' positions; 0 for NULLs.
   *
   * @param isAdding whether new values may be interned; unknown ones become {@link #UNKNOWN}, which
   *     only interned kinds have
   */
  long[] normalize(Vector vector, int @Nullable [] selection, int count, boolean isAdding) {
    long[] nulls = vector.nulls();
    int extent = selection == null || count == 0 ? count : selection[count - 1] + 1;
    if (nulls != null || !(vector instanceof LongVector)) {
      ensureRows(extent);
    }
    long[] values = longs(vector, selection, count, isAdding);
    if (nulls == null || count == 0) {
      return values;
    }
    int first = selection == null ? 0 : selection[0];
    if (vector instanceof LongVector) {
      System.arraycopy(values, first, normalized, first, extent - first);
    }
    NullKernels.mark(nulls, first, extent, 0, 0, normalized);
    return normalized;
  }

  /**
   * Like {@link #normalize}, but with a hash in the place of each interned value's number. So all
   * normalizers agree, and unequal values may get the same long.
   */
  long[] hashes(Vector vector, int @Nullable [] selection, int count) {
    if (vector instanceof LongVector || vector instanceof DoubleVector) {
      return normalize(vector, selection, count, false);
    }
    ensureRows(Batch.ROWS_MAX);
    if (vector instanceof BytesVector strings && !isCanonical) {
      return hashStrings(strings, selection, count);
    }
    boolean isString = vector instanceof BytesVector;
    long[] hashes = isString ? normalized : normalize(vector, selection, count, false);
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (isString || hashes[row] == UNKNOWN) {
        hashes[row] = KeyHash.value(vector, type, row);
      }
    }
    return hashes;
  }

  private long[] hashStrings(BytesVector strings, int @Nullable [] selection, int count) {
    byte[] data = strings.data();
    int[] offsets = strings.offsets();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      normalized[row] =
          strings.isNull(row)
              ? 0
              : ByteWords.hash(data, offsets[row], BytesInterner.length(strings, row, isTrimmed));
    }
    return normalized;
  }

  /** Whether equal values are the same, so that {@link #values} can give them back. */
  boolean isReversible() {
    return type.kind() == PhysicalKind.LONG
        || (type.kind() == PhysicalKind.BYTES && !isTrimmed && !isCanonical);
  }

  /** The values that have become these longs. */
  Vector values(LongVector longs, int count) {
    return type.kind() == PhysicalKind.LONG ? longs : interner().strings(longs, count);
  }

  void expectLike(KeyNormalizer other) {
    if (interner != null) {
      interner.expectLike(other.interner());
    }
  }

  private BytesInterner interner() {
    return Objects.requireNonNull(interner);
  }

  /** Whether some values were interned. */
  boolean hasInterned() {
    return interner != null && interner.count() > 0;
  }

  private long[] longs(Vector vector, int @Nullable [] selection, int count, boolean isAdding) {
    return switch (vector) {
      case LongVector longs -> longs.values();
      case DoubleVector doubles -> doubles(doubles.values(), selection, count);
      case BytesVector bytes -> bytes(bytes, selection, count, isAdding);
      case NumericVector numerics -> {
        for (int i = 0; i < count; i++) {
          int row = selection == null ? i : selection[i];
          if (!vector.isNull(row)) {
            normalized[row] = numeric(numerics, row, isAdding);
          }
        }
        yield normalized;
      }
      case IntervalVector intervals -> {
        for (int i = 0; i < count; i++) {
          int row = selection == null ? i : selection[i];
          if (!vector.isNull(row)) {
            normalized[row] = interval(intervals.getInterval(row), isAdding);
          }
        }
        yield normalized;
      }
    };
  }

  /**
   * An even long with the digits and the scale of a number without zeros at the end of its
   * fraction, where they fit; else an odd one with the number of the interned value.
   */
  private long numeric(NumericVector vector, int row, boolean isAdding) {
    if (!vector.isBig(row)) {
      return numeric(vector.mantissas()[row], vector.scales()[row], isAdding);
    }
    WideDecimal wide = vector.wide(row);
    WideDecimal shortened = wide == null ? null : wide.shortened();
    if (shortened != null && shortened.fitsLong()) {
      return numeric(shortened.signedLow(), shortened.scale(), isAdding);
    }
    Numeric number = vector.getNumeric(row);
    if (!number.isFinite()) {
      return intern(number.toString(), isAdding) << 1 | 1;
    }
    // Whole numbers keep their zeros, which spares them all divisions.
    BigDecimal value = number.value();
    BigDecimal trimmed =
        value.scale() == 0 ? value : Numeric.of(value.stripTrailingZeros()).value();
    BigInteger digits = trimmed.unscaledValue();
    return digits.bitLength() < Long.SIZE
        ? numeric(digits.longValue(), trimmed.scale(), isAdding)
        : interned(digits, trimmed.scale(), isAdding);
  }

  private long numeric(long allDigits, int fullScale, boolean isAdding) {
    long digits = allDigits;
    int scale = fullScale;
    while (scale > 0 && digits % 10 == 0) {
      digits /= 10;
      scale--;
    }
    long shifted = digits << (SCALE_BITS + 1);
    return scale < 1 << SCALE_BITS && shifted >> (SCALE_BITS + 1) == digits
        ? shifted | (long) scale << 1
        : interned(BigInteger.valueOf(digits), scale, isAdding);
  }

  /** An even long with the microseconds, where they fit; else an odd one, as for a numeric. */
  private long interval(Interval value, boolean isAdding) {
    long micros = value.clampedMicros();
    return micros << 1 >> 1 == micros
        ? micros << 1
        : intern(CanonicalValue.of(value), isAdding) << 1 | 1;
  }

  private long interned(BigInteger digits, int scale, boolean isAdding) {
    byte[] bytes = digits.toByteArray();
    byte[] key = ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(scale).put(bytes).array();
    return intern(key, isAdding) << 1 | 1;
  }

  /** Selects the rows whose strings were known or NULL; returns their number. */
  static int selectKnown(long[] ofStrings, int @Nullable [] selection, int count, int[] target) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[kept] = row;
      kept += ofStrings[row] == UNKNOWN ? 0 : 1;
    }
    return kept;
  }

  /** Has {@link #normalize} give an array with room for so many positions. */
  void ensureRows(int extent) {
    if (normalized.length >= extent) {
      return;
    }
    if (extent <= ROWS_SMALL_MAX) {
      normalized = new long[ROWS_SMALL_MAX];
    } else {
      // A key may have over a thousand columns, and the first batch fills all their tables.
      HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
      normalized = new long[Math.max(extent, Batch.ROWS_MAX)];
    }
  }

  private long[] doubles(double[] values, int @Nullable [] selection, int count) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      // Adding zero makes one zero of the two; doubleToLongBits makes one NaN of all.
      normalized[row] = Double.doubleToLongBits(values[row] + 0.0);
    }
    return normalized;
  }

  private long[] bytes(
      BytesVector vector, int @Nullable [] selection, int count, boolean isAdding) {
    if (notNull.length < count) {
      notNull = new int[normalized.length];
    }
    long[] nulls = vector.nulls();
    int[] rows = nulls == null ? selection : notNull;
    int left = nulls == null ? count : NullKernels.select(nulls, false, selection, count, notNull);
    Dictionary dictionary = vector.dictionary();
    int[] codes = vector.codes();
    int[] ids = dictionary == null || codes == null ? null : interner().idsOf(dictionary, count);
    if (ids == null || codes == null) {
      internAll(vector, rows, left, isAdding);
      return normalized;
    }
    int unknown = 0;
    for (int i = 0; i < left; i++) {
      int row = rows == null ? i : rows[i];
      int id = ids[codes[row]];
      normalized[row] = id;
      unknown |= id;
    }
    if (unknown < 0) {
      internCodes(vector, rows, left, ids, isAdding);
    }
    return normalized;
  }

  private void internAll(BytesVector vector, int @Nullable [] rows, int count, boolean isAdding) {
    if (!isCanonical) {
      interner().ids(vector, rows, count, isTrimmed, isAdding, normalized);
      return;
    }
    for (int i = 0; i < count; i++) {
      int row = rows == null ? i : rows[i];
      normalized[row] = intern(CanonicalValue.of(type, vector, row), isAdding);
    }
  }

  /** Looks up the first row of each code that has no number, and numbers the rows anew. */
  private void internCodes(
      BytesVector vector, int @Nullable [] rows, int count, int[] ids, boolean isAdding) {
    int[] codes = Objects.requireNonNull(vector.codes());
    if (firstRows.length < count) {
      firstRows = new int[notNull.length];
    }
    int found = 0;
    for (int i = 0; i < count; i++) {
      int row = rows == null ? i : rows[i];
      if (ids[codes[row]] == UNKNOWN) {
        ids[codes[row]] = CHOSEN;
        firstRows[found++] = row;
      }
    }
    internAll(vector, firstRows, found, isAdding);
    for (int i = 0; i < found; i++) {
      ids[codes[firstRows[i]]] = (int) normalized[firstRows[i]];
    }
    for (int i = 0; i < count; i++) {
      int row = rows == null ? i : rows[i];
      normalized[row] = ids[codes[row]];
    }
  }

  private long intern(String canonical, boolean isAdding) {
    return intern(canonical.getBytes(StandardCharsets.UTF_8), isAdding);
  }

  private long intern(byte[] bytes, boolean isAdding) {
    int id = interner().id(bytes, 0, bytes.length, isAdding);
    return id < 0 ? UNKNOWN : id;
  }

  long retainedBytes() {
    return (interner == null ? 0 : interner.retainedBytes()) + 8L * normalized.length;
  }
}
