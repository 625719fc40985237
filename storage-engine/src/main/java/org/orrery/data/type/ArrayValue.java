package org.orrery.data.type;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.form.Typmods;

/**
 * An array taken apart: its dimensions and its elements in row-major order.
 *
 * <p>In memory an array is PostgreSQL's binary form: int32 number of dimensions, int32 1 when an
 * element is NULL, int32 OID of the element type; per dimension int32 size and int32 lower bound;
 * per element int32 length (-1 for NULL) and the element's binary form. Elements of types that
 * users define are there as {@link SqlType#stored} says; on the wire they are as their type has it.
 *
 * @param elementType the elements' type
 * @param sizes size of each dimension; none for an empty array
 * @param lowerBounds first index of each dimension
 * @param elements one row per element
 */
public record ArrayValue(SqlType elementType, int[] sizes, int[] lowerBounds, Vector elements) {

  /** The most dimensions an array may have. */
  public static final int DIMENSIONS_MAX = 6;

  /** The most elements an array may have. */
  public static final int ELEMENTS_MAX = 134_217_727;

  /** The bytes before the sizes and lower bounds of the dimensions. */
  public static final int HEADER_BYTES = 12;

  /** Where an array says whether it has a NULL. */
  public static final int FLAGS_AT = 4;

  /** Where it has the OID of its elements' type. */
  public static final int TYPE_AT = 8;

  private static final Vector NO_ELEMENTS = new BytesVector(0);

  /** A one-dimensional array from index 1 over the first {@code count} rows of a vector. */
  public static ArrayValue of(SqlType elementType, Vector elements, int count) {
    return count == 0
        ? empty(elementType)
        : new ArrayValue(elementType, new int[] {count}, new int[] {1}, elements);
  }

  /** An array without elements and dimensions. */
  public static ArrayValue empty(SqlType elementType) {
    return new ArrayValue(
        elementType, new int[0], new int[0], Vector.allocate(elementType.kind(), 0));
  }

  /** Takes apart a row of a column whose type is an array of {@code elementType}. */
  public static ArrayValue read(SqlType elementType, BytesVector source, int row) {
    return read(elementType, source.data(), source.offsets()[row], source.lengths()[row]);
  }

  /** The boxed elements of a boxed array, in row-major order; none for NULL. */
  public static List<@Nullable Object> elementsOf(SqlType elementType, @Nullable Object array) {
    var boxed = new ArrayList<@Nullable Object>();
    if (array instanceof byte[] bytes) {
      ArrayValue value = read(elementType, bytes, 0, bytes.length);
      for (int i = 0; i < value.count(); i++) {
        boxed.add(value.elements.get(i));
      }
    }
    return boxed;
  }

  /** The number of elements of an array as it is in memory. */
  public static int count(byte[] array) {
    return count(array, 0);
  }

  static int count(byte[] array, int offset) {
    int dimensions = Ascii.readInt(array, offset);
    int count = dimensions == 0 ? 0 : 1;
    for (int i = 0; i < dimensions; i++) {
      count *= Ascii.readInt(array, offset + HEADER_BYTES + 8 * i);
    }
    return count;
  }

  /** Takes apart an array as it is in memory. */
  public static ArrayValue read(SqlType elementType, byte[] bytes, int offset, int length) {
    ArrayValue value = read(elementType.stored(), bytes, offset, length, false, Typmods.NONE);
    return new ArrayValue(elementType, value.sizes, value.lowerBounds, value.elements);
  }

  /** The dimensions of an array in memory that begins at {@code offset}, without its elements. */
  public static ArrayValue shapeOf(SqlType elementType, byte[] bytes, int offset) {
    int dimensions = Ascii.readInt(bytes, offset);
    int[] sizes = new int[dimensions];
    int[] lowerBounds = new int[dimensions];
    for (int i = 0, at = offset + HEADER_BYTES; i < dimensions; i++, at += 8) {
      sizes[i] = Ascii.readInt(bytes, at);
      lowerBounds[i] = Ascii.readInt(bytes, at + 4);
    }
    return new ArrayValue(elementType, sizes, lowerBounds, NO_ELEMENTS);
  }

  /**
   * Takes apart an array's binary form, and fits its elements to a modifier.
   *
   * @throws OrreryException {@code 22P03}, {@code 42804}, or an element's error
   */
  static ArrayValue readSent(
      SqlType elementType, byte[] bytes, int offset, int length, int typmod) {
    return read(elementType, bytes, offset, length, true, typmod);
  }

  private static ArrayValue read(
      SqlType elementType, byte[] bytes, int offset, int length, boolean isSent, int typmod) {
    int end = offset + length;
    int count = checkHeader(elementType, bytes, offset, length, isSent);
    ArrayValue shape = shapeOf(elementType, bytes, offset);
    int at = ArrayElementReader.first(bytes, offset);
    Vector elements = Vector.allocate(elementType.kind(), count);
    NumberElements numbers = NumberElements.of(elementType.oid());
    // A timestamp that a client sends is checked and rounded.
    if (numbers != null
        && !(isSent && numbers == NumberElements.TIMESTAMP)
        && numbers.fill(bytes, at, end, count)) {
      numbers.read(bytes, at, numbers.stride(), elements, 0, count);
      return new ArrayValue(elementType, shape.sizes, shape.lowerBounds, elements);
    }
    for (int i = 0; i < count; i++) {
      if (end - at < 4) {
        throw TypeErrors.insufficientData();
      }
      int size = Ascii.readInt(bytes, at);
      at += 4;
      if (size == -1) {
        elements.setNull(i);
      } else if (size < 0 || size > end - at) {
        throw TypeErrors.insufficientData();
      } else {
        if (isSent) {
          elementType.codec().parseBinary(bytes, at, size, typmod, elements, i);
        } else {
          elementType.codec().readStored(bytes, at, size, elements, i);
        }
        at += size;
      }
    }
    if (at != end) {
      throw TypeErrors.badBinary();
    }
    return new ArrayValue(elementType, shape.sizes, shape.lowerBounds, elements);
  }

  /** Checks everything before the elements and counts them. */
  static int checkHeader(
      SqlType elementType, byte[] bytes, int offset, int length, boolean isSent) {
    if (length < HEADER_BYTES) {
      throw TypeErrors.insufficientData();
    }
    int dimensions = Ascii.readInt(bytes, offset);
    if (dimensions < 0) {
      throw OrreryException.of(
          SqlState.INVALID_BINARY_REPRESENTATION, "invalid number of dimensions: %d", dimensions);
    }
    if (dimensions > DIMENSIONS_MAX) {
      throw tooManyDimensions(dimensions);
    }
    int flags = Ascii.readInt(bytes, offset + 4);
    if (flags != 0 && flags != 1) {
      throw OrreryException.of(SqlState.INVALID_BINARY_REPRESENTATION, "invalid array flags");
    }
    int elementOid = Ascii.readInt(bytes, offset + 8);
    if (isSent
        ? Oids.areOtherTypes(elementOid, elementType.oid())
        : elementOid != elementType.oid()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "binary data has array element type %d (%s) instead of expected %d (%s)",
          elementOid & 0xffff_ffffL,
          TypeNames.formatOid(elementOid),
          elementType.oid() & 0xffff_ffffL,
          TypeNames.format(elementType, Typmods.NONE));
    }
    if (length < HEADER_BYTES + 8 * dimensions) {
      throw TypeErrors.insufficientData();
    }
    long count = dimensions == 0 ? 0 : 1;
    for (int i = 0; i < dimensions; i++) {
      int size = Ascii.readInt(bytes, offset + HEADER_BYTES + 8 * i);
      if (size < 0) {
        throw TypeErrors.badBinary();
      }
      count *= size;
      checkCount(count);
    }
    // Every element has a length of its own, so more cannot be there.
    if (count > (length - HEADER_BYTES) / 4) {
      throw TypeErrors.insufficientData();
    }
    return (int) count;
  }

  /** Refuses more elements than an array can hold with {@code 54000}. */
  public static void checkCount(long count) {
    if (count > ELEMENTS_MAX) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "array size exceeds the maximum allowed (%d)",
          ELEMENTS_MAX);
    }
  }

  /** Refuses a dimension that reaches the greatest integer with {@code 54000}. */
  public static void checkBounds(long lowerBound, long size) {
    if (lowerBound + size > Integer.MAX_VALUE) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "array lower bound is too large: %d", lowerBound);
    }
  }

  public static OrreryException tooManyDimensions(int dimensions) {
    return OrreryException.of(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        "number of array dimensions (%d) exceeds the maximum allowed (%d)",
        dimensions,
        DIMENSIONS_MAX);
  }

  /** Number of elements in all dimensions. */
  public int count() {
    if (sizes.length == 1) {
      return sizes[0];
    }
    int count = sizes.length == 0 ? 0 : 1;
    for (int size : sizes) {
      count *= size;
    }
    return count;
  }

  /** Number of dimensions; 0 when the array is empty. */
  public int dimensions() {
    return sizes.length;
  }

  /** Appends the form in memory. */
  public void write(ByteSink sink) {
    write(elementType.stored(), RecordValue::writeStored, sink);
  }

  /** Appends the binary form. */
  void writeSent(ByteSink sink) {
    write(elementType, (type, value, row, to) -> type.codec().formatBinary(value, row, to), sink);
  }

  /** Writes an element. */
  @FunctionalInterface
  private interface ElementWriter {
    void write(SqlType type, Vector elements, int row, ByteSink sink);
  }

  /** Appends the form in memory up to the elements, which need not be there. */
  public void writeHeader(ByteSink sink) {
    writeHeader(elementType.stored(), false, sink);
  }

  private void writeHeader(SqlType writtenType, boolean hasNulls, ByteSink sink) {
    int dimensions = count() == 0 ? 0 : sizes.length;
    if (dimensions > DIMENSIONS_MAX) {
      throw tooManyDimensions(dimensions);
    }
    sink.writeInt(dimensions);
    sink.writeInt(hasNulls ? 1 : 0);
    sink.writeInt(writtenType.oid());
    for (int i = 0; i < dimensions; i++) {
      sink.writeInt(sizes[i]);
      sink.writeInt(lowerBounds[i]);
    }
  }

  private void write(SqlType writtenType, ElementWriter writer, ByteSink sink) {
    int count = count();
    boolean hasNulls = false;
    for (int i = 0; elements.mayHaveNulls() && i < count && !hasNulls; i++) {
      hasNulls = elements.isNull(i);
    }
    writeHeader(writtenType, hasNulls, sink);
    NumberElements numbers = hasNulls || count == 0 ? null : NumberElements.of(writtenType.oid());
    if (numbers != null) {
      sink.ensure(count * numbers.stride());
      numbers.write(elements, 0, count, sink.array(), sink.length(), numbers.stride());
      sink.advance(count * numbers.stride());
      return;
    }
    for (int i = 0; i < count; i++) {
      if (elements.isNull(i)) {
        sink.writeInt(-1);
        continue;
      }
      int lengthAt = sink.length();
      sink.writeInt(0);
      writer.write(writtenType, elements, i, sink);
      sink.putInt(lengthAt, sink.length() - lengthAt - 4);
    }
  }

  /** Stores the array in a row, which becomes not NULL. */
  public void store(BytesVector target, int row) {
    for (int i = 0; i < sizes.length; i++) {
      checkBounds(lowerBounds[i], sizes[i]);
    }
    var sink = new ByteSink(64);
    if (elements instanceof BytesVector strings) {
      sink.ensure(roomFor(strings));
    }
    write(sink);
    target.setNotNull(row);
    target.setBytes(row, sink);
  }

  /** About the bytes of an array of strings: growing to them would copy them several times. */
  private int roomFor(BytesVector strings) {
    long bytes = 12 + 8L * sizes.length;
    for (int i = count() - 1; i >= 0; i--) {
      // A length, and the version that a jsonb gets.
      bytes += 5 + (strings.isNull(i) ? 0L : strings.lengths()[i]);
    }
    return bytes > ByteArrays.BYTES_MAX ? 0 : (int) bytes;
  }
}
