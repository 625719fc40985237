package org.orrery.storage.codec;

import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.NumberElements;

/**
 * Writes byte strings that are arrays of numbers without NULLs as blocks of numbers; {@link
 * ColumnEncoder} documents the bytes. Storage knows no types, so it checks every byte that it
 * leaves out. Not thread-safe.
 */
final class NumberFrameEncoder {

  /** A run of so many elements gets blocks of its own, since the next may lie in another range. */
  private static final int OWN_BLOCK_ELEMENTS_MIN = 64;

  /** Fewer arrays make runs too short for the order by position. */
  private static final int BY_POSITION_ARRAYS_MIN = 8;

  /** The elements whose neighbours choose the order. */
  private static final int SAMPLES = 128;

  private final ColumnEncoder encoder = new ColumnEncoder();
  private final FramedArrays arrays = new FramedArrays();
  private final int[] headers = new int[BlockLimits.BLOCK_ROWS_MAX];
  private final LongVector longs = new LongVector(BlockLimits.BLOCK_ROWS_MAX);
  private final DoubleVector doubles = new DoubleVector(BlockLimits.BLOCK_ROWS_MAX);

  NumberFrameEncoder() {
    encoder.setDense(true);
  }

  /** Whether a string begins as an array of numbers does. */
  static boolean beginsAsArray(byte[] bytes, int offset, int length) {
    return length >= ArrayValue.HEADER_BYTES
        && Integer.compareUnsigned(Ascii.readInt(bytes, offset), ArrayValue.DIMENSIONS_MAX) <= 0
        && NumberElements.of(Ascii.readInt(bytes, offset + ArrayValue.TYPE_AT)) != null;
  }

  /**
   * Appends a frame of strings that follow each other from {@code offset} on.
   *
   * @param lengths has their lengths at {@code [first, end)}; empty strings do not count
   * @return false, with nothing appended, unless all are arrays of one type of numbers
   */
  boolean encode(byte[] bytes, int offset, long[] lengths, int first, int end, EncodeBuffer frame) {
    int oid = Ascii.readInt(bytes, offset + ArrayValue.TYPE_AT);
    NumberElements elements = FramedArrays.elementsOf(oid);
    if (elements == null) {
      return false;
    }
    arrays.begin(elements);
    for (int row = first, at = offset; row < end; at += (int) lengths[row++]) {
      if (lengths[row] > 0 && !add(bytes, at, (int) lengths[row], oid, elements)) {
        return false;
      }
    }
    Vector values = elements.kind() == longs.kind() ? longs : doubles;
    boolean isByPosition = isSteadierByPosition(bytes, elements, values);
    if (isByPosition) {
      arrays.runByPosition();
    }
    frame.putByte(FramedArrays.MARK);
    frame.putVarint(oid);
    frame.putByte(isByPosition ? 1 : 0);
    writeShapes(bytes, frame);
    writeElements(bytes, elements, values, frame);
    return true;
  }

  private boolean add(byte[] bytes, int at, int length, int oid, NumberElements elements) {
    if (!beginsAsArray(bytes, at, length)
        || Ascii.readInt(bytes, at + ArrayValue.FLAGS_AT) != 0
        || Ascii.readInt(bytes, at + ArrayValue.TYPE_AT) != oid) {
      return false;
    }
    int dimensions = Ascii.readInt(bytes, at);
    int headerBytes = ArrayValue.HEADER_BYTES + 8 * dimensions;
    long count = dimensions == 0 ? 0 : 1;
    for (int i = 0; i < dimensions && headerBytes <= length; i++) {
      int size = Ascii.readInt(bytes, at + ArrayValue.HEADER_BYTES + 8 * i);
      count *= size;
      if (size <= 0 || count > length) {
        return false;
      }
    }
    int firstElementAt = at + headerBytes;
    if (!elements.fill(bytes, firstElementAt, at + length, (int) count)
        || (elements == NumberElements.FLOAT4 && hasOddNan(bytes, firstElementAt, at + length))) {
      return false;
    }
    headers[arrays.arrayCount()] = at;
    arrays.add(firstElementAt, (int) count);
    return true;
  }

  /** Only the usual NaN is sure to keep its bits on the way through a double. */
  private static boolean hasOddNan(byte[] bytes, int first, int end) {
    for (int at = first; at < end; at += NumberElements.FLOAT4.stride()) {
      int bits = Ascii.readInt(bytes, at + Integer.BYTES);
      if (bits != Float.floatToIntBits(Float.intBitsToFloat(bits))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether an element is mostly nearer to the one in its place in the next array than to the next
   * in its own, as the axes of a sensor and the buckets of a histogram are.
   */
  private boolean isSteadierByPosition(byte[] bytes, NumberElements elements, Vector values) {
    int arrayCount = arrays.arrayCount();
    int size = arrays.lengthOf(0);
    if (arrayCount < BY_POSITION_ARRAYS_MIN || size < 2 || !arrays.areAlike()) {
      return false;
    }
    int votes = 0;
    for (int sample = 0; sample < SAMPLES; sample++) {
      int array = sample * (arrayCount - 1) / SAMPLES;
      int position = (int) (sample * 7_919L % (size - 1));
      elements.read(bytes, arrays.placeOf(array, position), arrays.step(), values, 0, 2);
      elements.read(bytes, arrays.placeOf(array + 1, position), arrays.step(), values, 2, 1);
      votes += Integer.signum(Double.compare(distance(values, 1), distance(values, 2)));
    }
    return votes > SAMPLES / 8;
  }

  /** How far a row is from the first. */
  private double distance(Vector values, int row) {
    return Math.abs(
        values instanceof LongVector
            ? (double) longs.getLong(row) - longs.getLong(0)
            : doubles.getDouble(row) - doubles.getDouble(0));
  }

  private void writeShapes(byte[] bytes, EncodeBuffer frame) {
    int count = arrays.arrayCount();
    int dimensionsMax = 0;
    for (int i = 0; i < count; i++) {
      longs.setLong(i, Ascii.readInt(bytes, headers[i]));
      dimensionsMax = Math.max(dimensionsMax, (int) longs.getLong(i));
    }
    var _ = encoder.encode(longs, 0, count, frame);
    for (int word = 0; word < 2 * dimensionsMax; word++) {
      for (int i = 0; i < count; i++) {
        boolean isThere = word < 2 * Ascii.readInt(bytes, headers[i]);
        int at = headers[i] + ArrayValue.HEADER_BYTES + Integer.BYTES * word;
        longs.setLong(i, isThere ? Ascii.readInt(bytes, at) : 1);
      }
      var _ = encoder.encode(longs, 0, count, frame);
    }
  }

  private void writeElements(
      byte[] bytes, NumberElements elements, Vector values, EncodeBuffer frame) {
    int filled = 0;
    for (int run = 0; run < arrays.runCount(); run++) {
      int length = arrays.lengthOf(run);
      for (int done = 0; done < length; ) {
        int count = Math.min(length - done, values.capacity() - filled);
        elements.read(bytes, arrays.placeOf(run, done), arrays.step(), values, filled, count);
        done += count;
        filled += count;
        if (filled == values.capacity() || length >= OWN_BLOCK_ELEMENTS_MIN) {
          var _ = encoder.encode(values, 0, filled, frame);
          filled = 0;
        }
      }
    }
    if (filled > 0) {
      var _ = encoder.encode(values, 0, filled, frame);
    }
  }
}
