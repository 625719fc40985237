package org.orrery.storage.codec;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;

/**
 * Writes one column of 1 to 1,024 rows as a self-describing block; {@link ColumnDecoder} reads it.
 * Decoding gives back the very bits of every value that is not NULL. Segments and log entries hold
 * such blocks. Owns scratch arrays (about 100 KiB), allocates nothing per row, not thread-safe.
 *
 * <p>Layout, little-endian; varint = unsigned LEB128, zigzag = varint of a zig-zag number:
 *
 * <pre>
 * block    u8 kind (1 LONG, 2 DOUBLE, 3 BYTES, 4 NUMERIC, 5 INTERVAL), varint rows,
 *          u8 null mode (0 none, 1 all, 2 bits) [ceil(rows / 8) bytes of bits, set = NULL],
 *          body (absent when all are NULL)
 * LONG     integers
 * DOUBLE   u8 0: one u64 of raw bits, all rows equal
 *          u8 1: rows × u64
 *          u8 2: u8 exponent, integers (mantissas), varint n, n × u16 row, n × u64: the values at
 *                these rows; every other value is mantissa / 10^exponent
 *          u8 3: u8 bits, integers (upper 64 − bits bits of the raw bits), integers (the others)
 * BYTES    u8 0: integers (lengths), the bytes
 *          u8 1: integers (lengths), varint total, u32 length of the zstd frame, the frame
 *          u8 2: varint n, n × varint length, the n entries' bytes, integers (codes)
 *          u8 3: integers (lengths), varint n, n × (varint rows, varint bytes), n times these bytes:
 *                a zstd frame with the values of so many rows, or the values when it is no smaller
 * NUMERIC  integers (mantissas), integers (scales), varint n, n × (u16 row,
 *          u8 0 -Infinity, 1 finite, 2 Infinity, 3 NaN; when finite: varint scale, varint length, big-endian two's complement mantissa)
 * INTERVAL integers (months), integers (days), integers (microseconds)
 * integers u8 0 CONST: zigzag value
 *          u8 1 FOR: u8 width, zigzag base, varint n [u8 bytes], packed words, n × u16 row,
 *                n × zig-zag distance from base in that many bytes
 *          u8 2 DELTA-FOR: u8 width, zigzag first value, then as FOR over v[i] - v[i - 1]
 *          u8 3 RAW: u8 bytes, zigzag base, rows × distance from base in that many bytes
 *          u8 4 LINEAR-FOR: u8 width, zigzag first, zigzag step, varint fraction ({@link Line}),
 *                then as FOR over the distances from the line
 *          u8 5 FACTOR: zigzag base, varint factor, integers (distance from base / factor)
 * </pre>
 *
 * Only {@linkplain #setDense dense} blocks have these forms:
 *
 * <pre>
 * block    null mode 3: varints up to the last row, by turns the rows with a value and without
 *          null mode 4: no body, but blocks with the rows in turn; not nested, and not for BYTES
 * DOUBLE   u8 4: u8 zeros, f64 step [f64 origin, integers (places), unless step is 0],
 *                integers (corrections). The raw bits of origin + place × step are shifted right
 *                by zeros, rounding half up; the correction is added; the sum is shifted back
 * NUMERIC  u8 16: integers (scales), zigzag exponent, integers (value × 10^exponent)
 *          u8 17: integers (scales), integers (upper 64 bits of the mantissa's magnitude,
 *                inverted if it is negative), integers (lower 64 bits)
 * integers u8 6 DICTIONARY: varint n, integers (n values), integers (codes)
 *          u8 7 CHANGES: ceil(rows / 8) bytes of bits, set = differs from the row before,
 *                integers (the values of the first row and of these rows)
 * BYTES    in the place of a zstd frame, for values that are empty or arrays of numbers:
 *          u8 1, varint OID of the elements' type, u8 order, LONG block (each array's dimensions),
 *          for each dimension two LONG blocks (sizes, lower bounds; 1 where an array lacks it),
 *          LONG or DOUBLE blocks with all elements. Order 0 is array by array. Order 1 is the
 *          first element of each array, then the second. A long value keeps such a frame
 *          when it goes on into another block
 * </pre>
 *
 * Packed words are {@link BitPack32}'s for widths up to 32, else {@link BitPack64}'s. A NULL's slot
 * repeats its neighbour, which packs best.
 */
public final class ColumnEncoder {

  static final int DOUBLE_CONST = 0;
  static final int DOUBLE_RAW = 1;
  static final int DOUBLE_DECIMAL = 2;
  static final int DOUBLE_SPLIT = 3;
  static final int DOUBLE_GRID = 4;

  /** Fewer rows are not worth the trials of a dense block. */
  static final int DENSE_ROWS_MIN = 16;

  /**
   * Doubles with more decimals, and more than an int's digits, are often decimals only by chance.
   */
  private static final int WRITTEN_DECIMALS_MAX = 6;

  /** A form that takes longer to decode may have so many hundredths of the bytes. */
  private static final int SLOWER_PERCENT_MAX = 90;

  static final int NUMERIC_NEGATIVE_INFINITY = 0;
  static final int NUMERIC_FINITE = 1;
  static final int NUMERIC_INFINITY = 2;
  static final int NUMERIC_NAN = 3;

  private final IntegerEncoder integers = new IntegerEncoder();
  private final BytesEncoder bytes = new BytesEncoder(integers);
  private final Decimalizer decimalizer = new Decimalizer();
  private final DoubleSplit split = new DoubleSplit();
  private final long[] mask = new long[NullMask.WORDS_MAX];
  private final long[] longs = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final double[] doubles = new double[BlockLimits.BLOCK_ROWS_MAX];
  private int decimalExponent = Decimalizer.NOT_DECIMAL;
  private boolean hasMantissas;
  private boolean hasOneDouble;
  private boolean isQuick;
  private boolean isDense;
  private boolean hasShortDecimals;
  private @Nullable Dense dense;

  /** The encoders that only dense blocks need. */
  private record Dense(RepeatedIntegers integers, GridDoubles doubles, DenseNumerics numerics) {}

  /**
   * Says whether the next blocks are to last. They then try further forms, which take longer to
   * find.
   */
  public void setDense(boolean isWanted) {
    isDense = isWanted;
    bytes.isDense = isWanted;
  }

  /** Null unless a block of so many rows is dense. */
  private @Nullable Dense dense(int rows) {
    if (!isDense || rows < DENSE_ROWS_MIN) {
      return null;
    }
    if (dense == null) {
      var repeated = new RepeatedIntegers(integers);
      dense = new Dense(repeated, new GridDoubles(repeated), new DenseNumerics());
    }
    return dense;
  }

  /**
   * Whether the last block was dense and had doubles that queries can sum as ints. No other form is
   * worth losing that.
   */
  public boolean hasShortDecimals() {
    return hasShortDecimals;
  }

  /**
   * Says whether the next blocks only travel to another node, and are not stored. Such blocks do
   * without the steps that cost more than the bytes they save: compressing short strings, and
   * looking for a trend in decimals.
   */
  public void setQuick(boolean isWanted) {
    isQuick = isWanted;
  }

  /**
   * Says whether single rows of the next blocks will be read, and not only whole blocks. Their
   * strings are then compressed in smaller frames.
   */
  public void setLookedUp(boolean isWanted) {
    bytes.isLookedUp = isWanted;
  }

  /**
   * Appends rows {@code [from, from + rows)} of a vector to {@code target}.
   *
   * @param rows 1 to 1,024
   * @return what the values were stored as
   */
  public BlockCodec encode(Vector vector, int from, int rows, EncodeBuffer target) {
    Invariant.check(
        rows > 0 && rows <= BlockLimits.BLOCK_ROWS_MAX && from + rows <= vector.capacity(),
        "rows of a block");
    decimalExponent = Decimalizer.NOT_DECIMAL;
    hasMantissas = false;
    hasOneDouble = false;
    hasShortDecimals = false;
    target.putByte(vector.kind().code());
    target.putVarint(rows);
    long[] nulls = vector.nulls();
    int mode = NullMask.ALL_VALID;
    if (nulls == null) {
      target.putByte(mode);
    } else {
      NullMask.copy(nulls, from, rows, mask);
      mode = NullMask.encode(mask, rows, isDense, target);
    }
    if (mode == NullMask.ALL_NULL) {
      return BlockCodec.ALL_NULL;
    }
    long[] present = mode == NullMask.ALL_VALID ? null : mask;
    return switch (vector) {
      case LongVector v -> encodeLongs(v.values(), from, rows, present, target);
      case DoubleVector v -> encodeDoubles(v.values(), from, rows, present, target);
      case BytesVector v -> bytes.encode(v, from, rows, present, isQuick, target);
      case NumericVector v -> encodeNumerics(v, from, rows, present, target);
      case IntervalVector v -> encodeIntervals(v, from, rows, present, target);
    };
  }

  /**
   * After a DOUBLE block: the exponent under which every value is a decimal without exceptions, so
   * that sums can be exact, or {@link Decimalizer#NOT_DECIMAL}.
   */
  public int decimalExponent() {
    return hasOneDouble ? Decimalizer.leastExponent(doubles[0]) : decimalExponent;
  }

  /**
   * After a DOUBLE block: the mantissas of all its rows under {@link #decimalExponent}, from index
   * 0, until the next block; null when some row has none or they are not at hand.
   */
  public long @Nullable [] mantissas() {
    return hasMantissas ? longs : null;
  }

  private BlockCodec encodeLongs(
      long[] values, int from, int rows, long @Nullable [] nulls, EncodeBuffer target) {
    System.arraycopy(values, from, longs, 0, rows);
    NullMask.fill(nulls, longs, rows);
    return BlockCodec.of(encodeIntegers(rows, target));
  }

  private BlockCodec encodeInts(
      int[] values, int from, int rows, long @Nullable [] nulls, EncodeBuffer target) {
    for (int i = 0; i < rows; i++) {
      longs[i] = values[from + i];
    }
    NullMask.fill(nulls, longs, rows);
    return BlockCodec.of(encodeIntegers(rows, target));
  }

  private IntegerCodec encodeIntegers(int rows, EncodeBuffer target) {
    Dense forms = dense(rows);
    return forms == null
        ? integers.encode(longs, rows, target)
        : forms.integers.encode(longs, rows, target);
  }

  private BlockCodec encodeDoubles(
      double[] values, int from, int rows, long @Nullable [] nulls, EncodeBuffer target) {
    System.arraycopy(values, from, doubles, 0, rows);
    NullMask.fill(nulls, doubles, rows);
    if (isConstant(rows)) {
      hasOneDouble = true;
      target.putByte(DOUBLE_CONST);
      target.putLong(Double.doubleToRawLongBits(doubles[0]));
      return BlockCodec.CONST;
    }
    int start = target.size();
    int exponent = decimalizer.toMantissas(doubles, rows, longs);
    decimalExponent = decimalizer.exceptionCount() == 0 ? exponent : Decimalizer.NOT_DECIMAL;
    if (exponent != Decimalizer.NOT_DECIMAL) {
      BlockCodec codec = encodeDecimals(exponent, rows, target);
      if (target.size() - start <= 1 + rows * Double.BYTES) {
        hasMantissas = nulls == null && decimalExponent != Decimalizer.NOT_DECIMAL;
        return replacesDecimals(start, rows, target) ? BlockCodec.GRID : codec;
      }
      target.truncate(start);
    }
    Dense forms = dense(rows);
    if (forms == null) {
      return encodeBits(rows, target);
    }
    if (forms.doubles.encode(doubles, rows, target)) {
      return BlockCodec.GRID;
    }
    int trial = target.size();
    BlockCodec codec = encodeBits(rows, target);
    return target.keepSmaller(start, trial, 100) ? codec : BlockCodec.GRID;
  }

  /** Tries a grid in the place of the decimals from {@code start} on. */
  private boolean replacesDecimals(int start, int rows, EncodeBuffer target) {
    Dense forms = dense(rows);
    if (forms == null) {
      return false;
    }
    if (decimalExponent != Decimalizer.NOT_DECIMAL) {
      hasShortDecimals = Extent.of(longs, 0, rows).fitsInts();
      if (hasShortDecimals || decimalExponent <= WRITTEN_DECIMALS_MAX) {
        return false;
      }
    }
    int trial = target.size();
    forms.doubles.encode(doubles, rows, target);
    return target.keepSmaller(start, trial, SLOWER_PERCENT_MAX);
  }

  private BlockCodec encodeBits(int rows, EncodeBuffer target) {
    int start = target.size();
    for (int i = 0; i < rows; i++) {
      longs[i] = Double.doubleToRawLongBits(doubles[i]);
    }
    target.putByte(DOUBLE_SPLIT);
    Dense forms = dense(rows);
    if (forms == null) {
      split.encode(longs, rows, integers, target);
    } else {
      split.encodeDensely(longs, rows, forms.integers, target);
    }
    if (target.size() - start <= 1 + rows * Double.BYTES) {
      return BlockCodec.SPLIT;
    }
    target.truncate(start);
    target.putByte(DOUBLE_RAW);
    target.putLongs(longs, 0, rows);
    return BlockCodec.RAW;
  }

  private boolean isConstant(int rows) {
    long first = Double.doubleToRawLongBits(doubles[0]);
    for (int i = 1; i < rows; i++) {
      if (Double.doubleToRawLongBits(doubles[i]) != first) {
        return false;
      }
    }
    return true;
  }

  private BlockCodec encodeDecimals(int exponent, int rows, EncodeBuffer target) {
    target.putByte(DOUBLE_DECIMAL);
    target.putByte(exponent);
    BlockCodec codec =
        BlockCodec.of(
            isQuick ? integers.encodeQuickly(longs, rows, target) : encodeIntegers(rows, target));
    int exceptions = decimalizer.exceptionCount();
    int[] positions = decimalizer.exceptionPositions();
    target.putVarint(exceptions);
    for (int i = 0; i < exceptions; i++) {
      target.putShort(positions[i]);
    }
    for (int i = 0; i < exceptions; i++) {
      target.putLong(Double.doubleToRawLongBits(doubles[positions[i]]));
    }
    return codec;
  }

  private BlockCodec encodeNumerics(
      NumericVector vector, int from, int rows, long @Nullable [] nulls, EncodeBuffer target) {
    int bigCount = 0;
    for (int i = 0; i < rows; i++) {
      bigCount += isBig(vector, from, i, nulls) ? 1 : 0;
    }
    Dense forms = dense(rows);
    int start = target.size();
    // A big value takes about 16 bytes in the plain form.
    if (forms != null && bigCount > rows / 2) {
      IntegerCodec codec = forms.numerics.encode(vector, from, rows, nulls, forms.integers, target);
      if (codec != null) {
        return BlockCodec.of(codec);
      }
    }
    BlockCodec codec = encodeLongs(vector.mantissas(), from, rows, nulls, target);
    boolean hasOneScale =
        encodeInts(vector.scales(), from, rows, nulls, target) == BlockCodec.CONST;
    target.putVarint(bigCount);
    for (int i = 0; bigCount > 0 && i < rows; i++) {
      if (isBig(vector, from, i, nulls)) {
        target.putShort(i);
        encodeBig(vector.getNumeric(from + i), target);
      }
    }
    if (forms == null || (hasOneScale && bigCount == 0)) {
      return codec;
    }
    int trial = target.size();
    IntegerCodec other = forms.numerics.encode(vector, from, rows, nulls, forms.integers, target);
    return other != null && target.keepSmaller(start, trial, SLOWER_PERCENT_MAX)
        ? BlockCodec.of(other)
        : codec;
  }

  private static boolean isBig(NumericVector vector, int from, int row, long @Nullable [] nulls) {
    return vector.isBig(from + row) && !NullMask.isNull(nulls, row);
  }

  private static int numericCode(Numeric.Kind kind) {
    return switch (kind) {
      case NEGATIVE_INFINITY -> NUMERIC_NEGATIVE_INFINITY;
      case FINITE -> NUMERIC_FINITE;
      case INFINITY -> NUMERIC_INFINITY;
      case NAN -> NUMERIC_NAN;
    };
  }

  private static void encodeBig(Numeric value, EncodeBuffer target) {
    target.putByte(numericCode(value.kind()));
    WideDecimal wide = value.wide();
    if (wide != null) {
      int highBytes = (wide.bits() - Long.SIZE) / Byte.SIZE + 1;
      target.putVarint(wide.scale());
      target.putVarint(highBytes + (long) Long.BYTES);
      target.putTruncated(
          Long.reverseBytes(wide.signedHigh() << (Long.SIZE - Byte.SIZE * highBytes)), highBytes);
      target.putLong(Long.reverseBytes(wide.signedLow()));
    } else if (value.isFinite()) {
      BigDecimal number = value.value();
      byte[] mantissa = number.unscaledValue().toByteArray();
      target.putVarint(number.scale());
      target.putVarint(mantissa.length);
      target.putBytes(mantissa, 0, mantissa.length);
    }
  }

  private BlockCodec encodeIntervals(
      IntervalVector vector, int from, int rows, long @Nullable [] nulls, EncodeBuffer target) {
    encodeInts(vector.months(), from, rows, nulls, target);
    encodeInts(vector.days(), from, rows, nulls, target);
    return encodeLongs(vector.micros(), from, rows, nulls, target);
  }
}
