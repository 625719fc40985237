package org.orrery.storage.codec;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;

/**
 * Reads blocks of {@link ColumnEncoder}, which documents the bytes. Owns scratch arrays, allocates
 * nothing per row, not thread-safe. Bytes that no encoder wrote are {@code XX001 data_corrupted}.
 */
public final class ColumnDecoder {

  /** Most bytes of one numeric's mantissa; PostgreSQL's limit is 131,072 + 16,383 digits. */
  private static final int MANTISSA_BYTES_MAX = 1 << 16;

  private final DecodeCursor cursor = new DecodeCursor();
  private final IntegerDecoder integers = new IntegerDecoder();
  private final BytesDecoder bytes;
  private final long[] mask = new long[NullMask.WORDS_MAX];
  private final long[] longs = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] upper = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final Map<PhysicalKind, Vector> pieces = new EnumMap<>(PhysicalKind.class);
  private int rows;
  private int nullMode;
  private boolean isPartial;

  /** A decoder that takes the memory it needs. */
  public ColumnDecoder() {
    this(false);
  }

  private ColumnDecoder(boolean isGuarded) {
    bytes = new BytesDecoder(integers, isGuarded);
  }

  /** Lets go of all that was decoded. */
  public void forget() {
    cursor.open(MemorySegment.NULL, 0, 0);
    bytes.forget();
  }

  /** A decoder that fails with {@code 53200} when the heap has no room for a huge block. */
  public static ColumnDecoder guarded() {
    return new ColumnDecoder(true);
  }

  /**
   * Decodes the block that begins at {@code offset} into rows [0, {@link #rows}) of {@code target},
   * replacing its content. A NULL's value is unspecified.
   *
   * @param length bytes the block may take; more may follow it
   * @return bytes the block took
   */
  public long decode(MemorySegment source, long offset, long length, Vector target) {
    return decode(source, offset, length, null, target);
  }

  /** Decodes a block, of which only the {@code wanted} rows must have values; null for all. */
  public long decode(
      MemorySegment source,
      long offset,
      long length,
      @Nullable RowSelection wanted,
      Vector target) {
    try {
      cursor.open(source, offset, length);
      return decode(length, wanted, target);
    } catch (IndexOutOfBoundsException e) {
      throw Corruption.of("value out of range").causedBy(e);
    }
  }

  /** Decodes a block from a source that reads only the wanted parts, on demand. */
  public long decode(
      RemoteBytes source, long offset, long length, @Nullable RowSelection wanted, Vector target) {
    try {
      cursor.open(source, offset, length);
      return decode(length, wanted, target);
    } catch (IndexOutOfBoundsException e) {
      throw Corruption.of("value out of range").causedBy(e);
    }
  }

  private long decode(long length, @Nullable RowSelection wanted, Vector target) {
    openBlock(target.kind());
    Corruption.check(rows <= target.capacity(), "more rows than there is room for");
    target.clear();
    isPartial = false;
    bytes.isPartial = false;
    if (nullMode == SeriesPieces.MODE) {
      decodePieces(target);
    } else {
      decodeRows(wanted, target);
    }
    return length - cursor.remaining();
  }

  private void decodeRows(@Nullable RowSelection wanted, Vector target) {
    applyNulls(target);
    if (nullMode != NullMask.ALL_NULL) {
      decodeBody(wanted, target);
    }
  }

  private void decodePieces(Vector target) {
    Corruption.check(target.kind() != PhysicalKind.BYTES, "pieces of strings");
    Vector piece =
        pieces.computeIfAbsent(
            target.kind(), kind -> Vector.allocate(kind, BlockLimits.BLOCK_ROWS_MAX));
    int total = rows;
    for (int at = 0; at < total; at += rows) {
      openBlock(target.kind());
      Corruption.check(nullMode != SeriesPieces.MODE && rows <= total - at, "piece of a block");
      piece.clear();
      decodeRows(null, piece);

      BlockRows.copy(piece, 0, target, at, rows);
    }
    piece.clear();
    rows = total;
  }

  /**
   * Decodes blocks that follow each other, one for each vector.
   *
   * @param rowCount the rows that each block must have
   * @return bytes the blocks took
   */
  public long decodeAll(
      MemorySegment source, long offset, long length, int rowCount, Vector[] targets) {
    try {
      cursor.open(source, offset, length);
      for (Vector target : targets) {
        decode(length, null, target);
        Corruption.check(rows == rowCount, "ragged columns");
      }
      return length - cursor.remaining();
    } catch (IndexOutOfBoundsException e) {
      throw Corruption.of("value out of range").causedBy(e);
    }
  }

  /** Whether the block decoded last has the values of all rows, wanted or not. */
  public boolean isWhole() {
    return !isPartial && !bytes.isPartial;
  }

  /** The length of all strings of the block decoded last, if some were left out; else 0. */
  public long bytesOfPartial() {
    return bytes.isPartial ? bytes.framedBytes : 0;
  }

  /** Rows of the block opened last. */
  public int rows() {
    return rows;
  }

  private void openBlock(PhysicalKind kind) {
    Corruption.check(cursor.getByte() == kind.code(), "kind of values");
    rows = cursor.getCount(BlockLimits.BLOCK_ROWS_MAX);
    Corruption.check(rows > 0, "no rows");
    nullMode = cursor.getByte();
    Corruption.check(nullMode <= SeriesPieces.MODE, "null mode");
    if (nullMode == NullMask.BITS) {
      NullMask.decodeBits(cursor, rows, mask);
    } else if (nullMode == NullMask.STRETCHES) {
      NullMask.decodeStretches(cursor, rows, mask);
    } else if (nullMode == NullMask.ALL_NULL) {
      Arrays.fill(mask, -1L);
    }
  }

  private void applyNulls(Vector target) {
    if (nullMode != NullMask.ALL_VALID) {
      target.addNulls(mask, rows);
    }
  }

  private void decodeBody(@Nullable RowSelection wanted, Vector target) {
    switch (target) {
      case LongVector v -> {
        integers.open(cursor, rows);
        integers.decode(v.values(), 0);
      }
      case DoubleVector v -> decodeDoubles(wanted, v);
      case BytesVector v -> bytes.decode(cursor, rows, wanted, v);
      case NumericVector v -> decodeNumerics(v);
      case IntervalVector v -> {
        decodeInts(v.months());
        decodeInts(v.days());
        integers.open(cursor, rows);
        integers.decode(v.micros(), 0);
      }
    }
  }

  private void decodeInts(int[] target) {
    integers.open(cursor, rows);
    integers.decode(target, 0);
  }

  private void decodeDoubles(@Nullable RowSelection wanted, DoubleVector vector) {
    int codec = cursor.getByte();
    if (codec == ColumnEncoder.DOUBLE_DECIMAL) {
      decodeDecimals(wanted, vector);
      return;
    }
    double[] target = vector.values();
    switch (codec) {
      case ColumnEncoder.DOUBLE_CONST ->
          Arrays.fill(target, 0, rows, Double.longBitsToDouble(cursor.getLong()));
      case ColumnEncoder.DOUBLE_RAW -> {
        cursor.getLongs(longs, 0, rows);
        for (int i = 0; i < rows; i++) {
          target[i] = Double.longBitsToDouble(longs[i]);
        }
      }
      case ColumnEncoder.DOUBLE_SPLIT ->
          DoubleSplit.decode(cursor, integers, rows, longs, upper, target);
      case ColumnEncoder.DOUBLE_GRID ->
          GridDoubles.decode(cursor, integers, rows, longs, upper, target);
      default -> throw Corruption.of("unknown double codec");
    }
  }

  private void decodeDecimals(@Nullable RowSelection wanted, DoubleVector vector) {
    int power = cursor.getByte();
    Corruption.check(power <= DoubleVector.EXPONENT_MAX, "decimal exponent");
    integers.open(cursor, rows);
    int exceptions = cursor.getCount(rows);
    if (exceptions == 0 && integers.fitsInts()) {
      int from = wanted == null || wanted.count() == 0 ? 0 : wanted.positions()[0];
      int to =
          wanted == null || wanted.count() == 0 ? rows : wanted.positions()[wanted.count() - 1] + 1;
      isPartial = to - from < rows;
      integers.decodeSome(vector.startDecimals(power, to), from, to);
      return;
    }
    integers.decode(longs, 0);
    if (exceptions == 0 && Extent.of(longs, 0, rows).fitsInts()) {
      int[] mantissas = vector.startDecimals(power, rows);
      for (int i = 0; i < rows; i++) {
        mantissas[i] = (int) longs[i];
      }
      return;
    }
    double[] target = vector.values();
    Decimalizer.toDoubles(longs, rows, power, target, 0);
    for (int i = 0; i < exceptions; i++) {
      int position = (int) cursor.getTruncated(2);
      Corruption.check(position < rows, "exception position");
      longs[i] = position;
    }
    for (int i = 0; i < exceptions; i++) {
      target[(int) longs[i]] = Double.longBitsToDouble(cursor.getLong());
    }
  }

  private void decodeNumerics(NumericVector target) {
    int form = cursor.getByte();
    if (form == DenseNumerics.ALIGNED || form == DenseNumerics.WIDE) {
      DenseNumerics.decode(form, cursor, integers, rows, longs, target);
      return;
    }
    integers.open(form, cursor, rows);
    integers.decode(target.mantissas(), 0);
    decodeInts(target.scales());
    int bigCount = cursor.getCount(rows);
    for (int i = 0; i < bigCount; i++) {
      int row = (int) cursor.getTruncated(2);
      Corruption.check(row < rows, "numeric position");
      switch (cursor.getByte()) {
        case ColumnEncoder.NUMERIC_NAN -> target.setNumeric(row, Numeric.NAN);
        case ColumnEncoder.NUMERIC_INFINITY -> target.setNumeric(row, Numeric.INFINITY);
        case ColumnEncoder.NUMERIC_NEGATIVE_INFINITY ->
            target.setNumeric(row, Numeric.NEGATIVE_INFINITY);
        case ColumnEncoder.NUMERIC_FINITE -> decodeBig(target, row);
        default -> throw Corruption.of("kind of numeric");
      }
    }
  }

  private void decodeBig(NumericVector target, int row) {
    int scale = cursor.getCount(Integer.MAX_VALUE);
    int length = cursor.getCount(MANTISSA_BYTES_MAX);
    Corruption.check(length > 0, "numeric length");
    int highBytes = length - Long.BYTES;
    if (highBytes > 0 && highBytes < Long.BYTES) {
      long high =
          Long.reverseBytes(cursor.getTruncated(highBytes)) >> (Long.SIZE - Byte.SIZE * highBytes);
      target.setWide(row, WideDecimal.ofSigned(high, Long.reverseBytes(cursor.getLong()), scale));
      return;
    }
    byte[] mantissa = new byte[length];
    cursor.getBytes(mantissa, 0, length);
    target.setNumeric(row, Numeric.of(new BigDecimal(new BigInteger(mantissa), scale)));
  }
}
