package org.orrery.storage.codec;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Runs;

/**
 * Reads streams of {@link IntegerEncoder}. {@link #open} parses the header and copies the packed
 * words; then the values may be decoded, or a few {@linkplain #pickFrom picked}. Allocates nothing
 * after construction. Not thread-safe.
 */
final class IntegerDecoder {

  /** A loop in which each value follows from the one so far before it compiles to vector code. */
  private static final int STRIDE = 64;

  /**
   * Between jumps that come more often, adding up all differences is quicker than a loop for each
   * run.
   */
  private static final int STEP_ROWS_MIN = 32;

  /** The packed words of a block add up to less than 2^32 if they have at most so many bits. */
  private static final int SUMMED_WIDTH_MAX = 22;

  private final int[] intWords = new int[BlockLimits.BLOCK_ROWS_MAX];
  private final int[] ints = new int[BlockLimits.BLOCK_ROWS_MAX];

  /** Zeros; while differences are added up, the exceptions at their places. */
  private final int[] extras = new int[BlockLimits.BLOCK_ROWS_MAX];

  private final long[] longWords = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] longs = new long[BlockLimits.BLOCK_ROWS_MAX];
  private final int[] positions = new int[BlockLimits.BLOCK_ROWS_MAX];
  private final long[] distances = new long[BlockLimits.BLOCK_ROWS_MAX];

  /** Reads the stream that a stream is made of; made when first needed. */
  private @Nullable IntegerDecoder parts;

  /** The rows that streams give in the place of all their {@link #streamCount}; null for all. */
  private int @Nullable [] picked;

  private int streamCount;
  private IntegerCodec codec = IntegerCodec.CONST;
  private FittedLine line = new FittedLine(0, 0, 0);
  private long factor;
  private int count;
  private int width;
  private long first;
  private long base;
  private int exceptionCount;

  /**
   * Has the following streams give only some of their values, as if they had no others. They are
   * then opened with the number of these.
   *
   * @param rows in any order; null to give all values again
   * @param valueCount of each stream
   */
  void pickFrom(int @Nullable [] rows, int valueCount) {
    picked = rows;
    streamCount = valueCount;
  }

  /** Parses a stream of {@code newCount} values (1 to 1,024) and moves the cursor behind it. */
  void open(DecodeCursor cursor, int newCount) {
    open(cursor.getByte(), cursor, newCount);
  }

  /** Parses a stream whose first byte was read already. */
  void open(int code, DecodeCursor cursor, int newCount) {
    Corruption.check(newCount > 0 && newCount <= BlockLimits.BLOCK_ROWS_MAX, "row count");
    count = newCount;
    streamCount = picked == null ? newCount : streamCount;
    exceptionCount = 0;
    base = 0;
    codec = IntegerCodec.ofCode(code);
    switch (codec) {
      case CONST -> base = cursor.getZigZag();
      case RAW, FOR, DELTA_FOR, LINEAR_FOR -> openPacked(cursor);
      case FACTOR -> openMultiples(cursor);
      case DICTIONARY -> openDictionary(cursor);
      case CHANGES -> openChanges(cursor);
    }
  }

  private void openPacked(DecodeCursor cursor) {
    int pickedCount = count;
    count = streamCount;
    if (codec == IntegerCodec.RAW) {
      openRaw(cursor);
    } else {
      openWindow(cursor);
    }
    if (picked != null) {
      keepOnly(picked, pickedCount);
    }
  }

  /** Makes the stream a plain one of some of its values. */
  private void keepOnly(int[] rows, int rowCount) {
    if (codec == IntegerCodec.RAW
        || (codec == IntegerCodec.DELTA_FOR && width > SUMMED_WIDTH_MAX)) {
      decode(longWords, 0);
      for (int i = 0; i < rowCount; i++) {
        longs[i] = longWords[rows[i]];
      }
    } else {
      for (int i = 0; i < rowCount; i++) {
        longs[i] = codec == IntegerCodec.DELTA_FOR ? sumAt(rows[i]) : valueAt(rows[i]);
      }
    }
    codec = IntegerCodec.RAW;
    count = rowCount;
    exceptionCount = 0;
    base = 0;
  }

  private long valueAt(int row) {
    long distance =
        width <= Integer.SIZE
            ? Integer.toUnsignedLong(BitPack32.get(intWords, row, width))
            : BitPack64.get(longWords, row, width);
    for (int i = 0; i < exceptionCount; i++) {
      distance = positions[i] == row ? distances[i] : distance;
    }
    return base + distance + (codec == IntegerCodec.LINEAR_FOR ? line.at(row) : 0);
  }

  /** The value that the differences up to a row give; see {@link #sumUp}. */
  private long sumAt(int row) {
    long value = first + base * row;
    if (width > 0) {
      int summed = row - row % BitPack32.LANES;
      value += Integer.toUnsignedLong(BitPack32.sum(intWords, summed, width));
      for (int i = summed; i <= row; i++) {
        value += BitPack32.get(intWords, i, width);
      }
    }
    for (int i = 0; i < exceptionCount; i++) {
      value += positions[i] <= row ? distances[i] : 0;
    }
    return value;
  }

  private void decodePart(DecodeCursor cursor, int partCount, long[] target) {
    decodePart(cursor, partCount, null, partCount, target);
  }

  /**
   * Reads a stream inside this one, or some of its rows. Its codec has a lower number, which bounds
   * the depth.
   */
  private void decodePart(
      DecodeCursor cursor, int partCount, int @Nullable [] rows, int rowCount, long[] target) {
    int code = cursor.getByte();
    Corruption.check(code < codec.code(), "order of nested streams");
    if (parts == null) {
      parts = new IntegerDecoder();
    }
    parts.pickFrom(rows, partCount);
    parts.open(code, cursor, rowCount);
    parts.decode(target, 0);
  }

  private void openDictionary(DecodeCursor cursor) {
    int entryCount = cursor.getCount(streamCount);
    decodePart(cursor, entryCount, distances);
    decodePart(cursor, streamCount, picked, count, longs);
    Extent codes = Extent.of(longs, 0, count);
    Corruption.check(codes.min() >= 0 && codes.max() < entryCount, "dictionary code");
    for (int i = 0; i < count; i++) {
      longs[i] = distances[(int) longs[i]];
    }
  }

  private void openChanges(DecodeCursor cursor) {
    NullMask.decodeBits(cursor, streamCount, longWords);
    int partCount = NullMask.count(longWords, streamCount) + 1;
    if (picked != null) {
      for (int i = 0; i < count; i++) {
        int row = picked[i];
        positions[i] =
            NullMask.count(longWords, row & -Long.SIZE)
                + Long.bitCount(longWords[row >> 6] << ~row);
      }
      Corruption.check(partCount <= streamCount, "row count");
      decodePart(cursor, partCount, positions, count, longs);
      return;
    }
    decodePart(cursor, partCount, distances);
    int last = 0;
    for (int i = 0; i < count; i++) {
      last += (int) (longWords[i >> 6] >>> i) & 1;
      longs[i] = distances[last];
    }
  }

  /** Fills {@link #longs} with the distances from the base. */
  private void openMultiples(DecodeCursor cursor) {
    base = cursor.getZigZag();
    factor = cursor.getVarint();
    decodePart(cursor, streamCount, picked, count, longs);
    multiply(longs, count, factor);
  }

  private static void multiply(long[] values, int count, long factor) {
    for (int i = 0; i < count; i++) {
      values[i] *= factor;
    }
  }

  private void openRaw(DecodeCursor cursor) {
    int bytes = cursor.getByte();
    Corruption.check(bytes > 0 && bytes <= Long.BYTES, "raw width");
    base = cursor.getZigZag();
    cursor.getAllTruncated(bytes, longs, count);
  }

  private void openWindow(DecodeCursor cursor) {
    width = cursor.getByte();
    Corruption.check(width <= Long.SIZE, "bit width");
    first = codec == IntegerCodec.DELTA_FOR ? cursor.getZigZag() : 0;
    if (codec == IntegerCodec.LINEAR_FOR) {
      line =
          new FittedLine(
              cursor.getZigZag(),
              cursor.getZigZag(),
              cursor.getCount((1 << FittedLine.FRACTION_BITS) - 1));
    }
    base = cursor.getZigZag();
    exceptionCount = cursor.getCount(count);
    int exceptionBytes = exceptionCount == 0 ? 0 : cursor.getByte();
    Corruption.check(exceptionBytes <= Long.BYTES, "exception width");
    if (width <= Integer.SIZE) {
      cursor.getInts(intWords, BitPack32.wordCount(count, width));
    } else {
      cursor.getLongs(longWords, 0, BitPack64.wordCount(count, width));
    }
    if (exceptionCount > 0) {
      readExceptions(cursor, exceptionBytes);
    }
  }

  private void readExceptions(DecodeCursor cursor, int exceptionBytes) {
    cursor.getAllTruncated(2, distances, exceptionCount);
    for (int i = 0; i < exceptionCount; i++) {
      positions[i] = (int) distances[i];
      Corruption.check(positions[i] < count, "exception position");
    }
    cursor.getAllTruncated(exceptionBytes, distances, exceptionCount);
    for (int i = 0; i < exceptionCount; i++) {
      distances[i] = EncodeBuffer.unZigZag(distances[i]);
    }
  }

  /** Decodes all values into {@code target[at..at + count)}. */
  void decode(long[] target, int at) {
    switch (codec) {
      case CONST -> Arrays.fill(target, at, at + count, base);
      case RAW, FACTOR, DICTIONARY, CHANGES -> addBase(longs, base, target, at, count);
      case FOR -> {
        unpackTo(target, at);
        patch(target, at);
      }
      case DELTA_FOR -> decodeDeltas(target, at);
      case LINEAR_FOR -> {
        if (width == 0 && exceptionCount == 0 && line.fraction() == 0) {
          progress(line.first() + base, line.step(), target, at, at + count);
        } else {
          unpackTo(target, at);
          patch(target, at);
          line.addTo(target, at, count);
        }
      }
    }
  }

  /** Decodes all values into ints, which must hold them. */
  void decode(int[] target, int at) {
    if (codec == IntegerCodec.CONST) {
      Arrays.fill(target, at, at + count, (int) base);
      return;
    }
    if (areSmallDifferences()) {
      sumUp(at == 0 ? target : ints, 0, count);
      if (at > 0) {
        System.arraycopy(ints, 0, target, at, count);
      }
      return;
    }
    if (width <= Integer.SIZE && codec == IntegerCodec.FOR) {
      BitPack32.unpack(intWords, count, width, ints);
      for (int i = 0; i < exceptionCount; i++) {
        ints[positions[i]] = (int) distances[i];
      }
      addBase(ints, (int) base, target, at, count);
      return;
    }
    decode(longWords, 0);
    for (int i = 0; i < count; i++) {
      target[at + i] = (int) longWords[i];
    }
  }

  /** Decodes at least the values {@code [from, to)} into their places in ints that hold them. */
  void decodeSome(int[] target, int from, int to) {
    if (areSmallDifferences()) {
      sumUp(target, from - from % BitPack32.LANES, to);
    } else {
      decode(target, 0);
    }
  }

  private boolean areSmallDifferences() {
    return codec == IntegerCodec.DELTA_FOR && width > 0 && width <= Integer.SIZE;
  }

  /** Whether the header alone shows that every value is this one. */
  boolean areAll(long value) {
    return codec == IntegerCodec.CONST && base == value;
  }

  /** Whether the header alone shows that every value fits an int. */
  boolean fitsInts() {
    if (codec == IntegerCodec.CONST) {
      return base == (int) base;
    }
    if (width >= Integer.SIZE || base != (int) base) {
      return false;
    }
    long widest = Math.abs(base) + (1L << width);
    for (int i = 0; i < exceptionCount; i++) {
      if (distances[i] != (int) distances[i]) {
        return false;
      }
      widest = Math.max(widest, Math.abs(base) + Math.abs(distances[i]));
    }
    return switch (codec) {
      case FOR -> widest <= Integer.MAX_VALUE;
      case DELTA_FOR ->
          first == (int) first && Math.abs(first) + count * widest <= Integer.MAX_VALUE;
      case CONST, RAW, LINEAR_FOR, FACTOR, DICTIONARY, CHANGES -> false;
    };
  }

  private void unpackTo(long[] target, int at) {
    if (width == 0) {
      Runs.fill(target, at, at + count, base);
    } else if (width <= Integer.SIZE) {
      BitPack32.unpack(intWords, count, width, ints);
      widen(ints, base, target, at, count);
    } else {
      BitPack64.unpack(longWords, count, width, longs);
      addBase(longs, base, target, at, count);
    }
  }

  private void patch(long[] target, int at) {
    for (int i = 0; i < exceptionCount; i++) {
      target[at + positions[i]] = base + distances[i];
    }
  }

  /** Values in steps of one size, such as times or a sort key, with a jump at each exception. */
  private void decodeSteps(long[] target, int at) {
    int from = 0;
    long value = first;
    for (int i = 0; i < exceptionCount; i++) {
      int end = positions[i];
      Corruption.check(end > from, "order of exceptions");
      progress(value, base, target, at + from, at + end);
      value += base * (end - from) + distances[i];
      from = end;
    }
    progress(value, base, target, at + from, at + count);
  }

  private static void progress(long first, long step, long[] target, int from, int to) {
    if (step == 0) {
      Runs.fill(target, from, to, first);
      return;
    }
    int head = Math.min(to, from + STRIDE);
    long value = first;
    for (int i = from; i < head; i++) {
      target[i] = value;
      value += step;
    }
    long leap = STRIDE * step;
    for (int i = head; i < to; i++) {
      target[i] = target[i - STRIDE] + leap;
    }
  }

  private void decodeDeltas(long[] target, int at) {
    if (width == 0 && exceptionCount <= count / STEP_ROWS_MIN) {
      decodeSteps(target, at);
      return;
    }
    if (width <= Integer.SIZE && exceptionCount == 0) {
      BitPack32.unpack(intWords, count, width, ints);
      prefixSum(ints, first, base, target, at, count);
      return;
    }
    unpackTo(target, at);
    patch(target, at);
    long value = first;
    target[at] = value;
    for (int i = 1; i < count; i++) {
      value += target[at + i];
      target[at + i] = value;
    }
  }

  private static void prefixSum(
      int[] packed, long first, long base, long[] target, int at, int count) {
    long value = first;
    target[at] = value;
    for (int i = 1; i < count; i++) {
      value += base + (packed[i] & 0xFFFF_FFFFL);
      target[at + i] = value;
    }
  }

  private static void widen(int[] packed, long base, long[] target, int at, int count) {
    for (int i = 0; i < count; i++) {
      target[at + i] = base + (packed[i] & 0xFFFF_FFFFL);
    }
  }

  private static void addBase(int[] packed, int base, int[] target, int at, int count) {
    for (int i = 0; i < count; i++) {
      target[at + i] = base + packed[i];
    }
  }

  /**
   * The first value and the exceptions have 0 as their packed words. What overflows on the way is
   * made good at the end: ints are numbers modulo 2^32.
   */
  private void sumUp(int[] target, int from, int to) {
    int before = (int) (first + base * (from - 1)) + BitPack32.sum(intWords, from, width);
    for (int i = 0; i < exceptionCount; i++) {
      extras[positions[i]] = (int) distances[i];
      before += positions[i] < from ? (int) distances[i] : 0;
    }
    BitPack32.sumUp(intWords, from, to, width, extras, before, (int) base, target);
    for (int i = 0; i < exceptionCount; i++) {
      extras[positions[i]] = 0;
    }
  }

  private static void addBase(long[] packed, long base, long[] target, int at, int count) {
    for (int i = 0; i < count; i++) {
      target[at + i] = base + packed[i];
    }
  }
}
