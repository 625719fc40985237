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

  /** More rows are sooner taken from the whole block. */
  private static final int PICKED_ROWS_MAX = 16;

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

  /** The rows that are being decoded as if the block had no others; null for all. */
  private @Nullable RowSelection picked;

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
    open(source, offset, length);
    decode(null, target);
    return length - cursor.remaining();
  }

  /** Goes to a block that may take so many bytes. */
  public void open(MemorySegment source, long offset, long length) {
    cursor.open(source, offset, length);
  }

  /** Where the next block begins, for bytes that lie between blocks. */
  DecodeCursor cursor() {
    return cursor;
  }

  /** Goes to a block of a source that reads only the wanted parts, on demand. */
  public void open(RemoteBytes source, long offset, long length) {
    cursor.open(source, offset, length);
  }

  /**
   * Decodes the open block, of which only the {@code wanted} rows must have values; null for all.
   */
  public void decode(@Nullable RowSelection wanted, Vector target) {
    boolean _ = decode(wanted, false, target);
  }

  /**
   * Decodes some rows of the open block, if it can without the others.
   *
   * @return true if they are the first rows of {@code target}, false if they are at their places
   */
  public boolean pick(RowSelection wanted, Vector target) {
    return decode(wanted, wanted.count() > 0 && wanted.count() <= PICKED_ROWS_MAX, target);
  }

  private boolean decode(@Nullable RowSelection wanted, boolean mayPick, Vector target) {
    try {
      openBlock(target.kind());
      Corruption.check(rows <= target.capacity(), "more rows than there is room for");
      target.clear();
      isPartial = false;
      bytes.isPartial = false;
      if (nullMode == SeriesPieces.MODE) {
        decodePieces(target);
      } else if (mayPick && wanted != null && canPick(target.kind())) {
        decodePicked(wanted, target);
        return true;
      } else {
        decodeRows(wanted, target);
      }
      return false;
    } catch (IndexOutOfBoundsException e) {
      throw Corruption.of("value out of range").causedBy(e);
    }
  }

  /** A string outside a dictionary is found by the lengths of all before it. */
  private boolean canPick(PhysicalKind kind) {
    return nullMode != NullMask.ALL_NULL
        && (kind != PhysicalKind.BYTES || cursor.peekByte() == BytesEncoder.DICT);
  }

  private void decodePicked(RowSelection wanted, Vector target) {
    int[] positions = wanted.positions();
    long nulls = 0;
    for (int i = 0; i < wanted.count(); i++) {
      Corruption.check(positions[i] < rows, "rows of a block");
      nulls |= (mask[positions[i] >> 6] >>> positions[i] & 1) << i;
    }
    mask[0] = nulls;
    isPartial = true;
    picked = wanted;
    integers.pickFrom(positions, rows);
    try {
      decodeRows(null, target);
    } finally {
      picked = null;
      integers.pickFrom(null, 0);
    }
  }

  /** How many values are decoded. */
  private int count() {
    return picked == null ? rows : picked.count();
  }

  /** Where a row of the block is among the decoded values; negative if it is none of them. */
  private int placeOf(int row) {
    return picked == null ? row : Arrays.binarySearch(picked.positions(), 0, picked.count(), row);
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
    open(source, offset, length);
    for (Vector target : targets) {
      decode(null, target);
      Corruption.check(rows == rowCount, "ragged columns");
    }
    return length - cursor.remaining();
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
      target.addNulls(mask, count());
    }
  }

  private void decodeBody(@Nullable RowSelection wanted, Vector target) {
    switch (target) {
      case LongVector v -> {
        integers.open(cursor, count());
        integers.decode(v.values(), 0);
      }
      case DoubleVector v -> decodeDoubles(wanted, v);
      case BytesVector v -> bytes.decode(cursor, count(), wanted, v);
      case NumericVector v -> decodeNumerics(v);
      case IntervalVector v -> {
        decodeInts(v.months());
        decodeInts(v.days());
        integers.open(cursor, count());
        integers.decode(v.micros(), 0);
      }
    }
  }

  private void decodeInts(int[] target) {
    integers.open(cursor, count());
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
          Arrays.fill(target, 0, count(), Double.longBitsToDouble(cursor.getLong()));
      case ColumnEncoder.DOUBLE_RAW -> {
        cursor.getLongs(longs, 0, rows);
        for (int i = 0; picked != null && i < picked.count(); i++) {
          longs[i] = longs[picked.positions()[i]];
        }
        for (int i = 0, count = count(); i < count; i++) {
          target[i] = Double.longBitsToDouble(longs[i]);
        }
      }
      case ColumnEncoder.DOUBLE_SPLIT ->
          DoubleSplit.decode(cursor, integers, count(), longs, upper, target);
      case ColumnEncoder.DOUBLE_GRID ->
          GridDoubles.decode(cursor, integers, count(), longs, upper, target);
      default -> throw Corruption.of("unknown double codec");
    }
  }

  private void decodeDecimals(@Nullable RowSelection wanted, DoubleVector vector) {
    int power = cursor.getByte();
    Corruption.check(power <= DoubleVector.EXPONENT_MAX, "decimal exponent");
    integers.open(cursor, count());
    int exceptions = cursor.getCount(rows);
    int count = count();
    if (exceptions == 0 && integers.fitsInts()) {
      int from = wanted == null || wanted.count() == 0 ? 0 : wanted.positions()[0];
      int to =
          wanted == null || wanted.count() == 0
              ? count
              : wanted.positions()[wanted.count() - 1] + 1;
      isPartial = to - from < rows;
      integers.decodeSome(vector.startDecimals(power, to), from, to);
      return;
    }
    integers.decode(longs, 0);
    if (exceptions == 0 && Extent.of(longs, 0, count).fitsInts()) {
      int[] mantissas = vector.startDecimals(power, count);
      for (int i = 0; i < count; i++) {
        mantissas[i] = (int) longs[i];
      }
      return;
    }
    double[] target = vector.values();
    Decimalizer.toDoubles(longs, count, power, target, 0);
    for (int i = 0; i < exceptions; i++) {
      int position = (int) cursor.getTruncated(2);
      Corruption.check(position < rows, "exception position");
      longs[i] = placeOf(position);
    }
    for (int i = 0; i < exceptions; i++) {
      double value = Double.longBitsToDouble(cursor.getLong());
      if (longs[i] >= 0) {
        target[(int) longs[i]] = value;
      }
    }
  }

  private void decodeNumerics(NumericVector target) {
    int form = cursor.getByte();
    if (form == DenseNumerics.ALIGNED || form == DenseNumerics.WIDE) {
      DenseNumerics.decode(form, cursor, integers, count(), longs, target);
      return;
    }
    integers.open(form, cursor, count());
    integers.decode(target.mantissas(), 0);
    decodeInts(target.scales());
    int bigCount = cursor.getCount(rows);
    for (int i = 0; i < bigCount; i++) {
      int row = (int) cursor.getTruncated(2);
      Corruption.check(row < rows, "numeric position");
      // A value that is not picked is read into the first place that no picked one has.
      row = placeOf(row) < 0 ? count() : placeOf(row);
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
