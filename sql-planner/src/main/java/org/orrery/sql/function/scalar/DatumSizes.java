package org.orrery.sql.function.scalar;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.json.JsonWriter;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeBound;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code pg_column_size}: the bytes that PostgreSQL would need for a value, uncompressed. A value
 * of varying length begins with four bytes of length, or with one if it is short and lies in a row.
 */
public final class DatumSizes {

  private static final int LENGTH_BYTES = 4;
  private static final int SHORT_BYTES_MAX = 127;
  private static final int ROW_HEADER_BYTES = 23;
  private static final int ARRAY_HEADER_BYTES = 16;

  /** Types of varying length whose values begin at multiples of eight bytes. */
  private static final Set<String> OF_DOUBLES = Set.of("path", "polygon");

  private DatumSizes() {}

  /** The size of a column's values. */
  static ScalarKernel stored(SqlType type) {
    return Kernels.toLong((_, a, row) -> inRow(type, size(type, a[0], row)));
  }

  /** The size of values that an expression computes. */
  public static ScalarKernel computed(SqlType type) {
    return Kernels.toLong((_, a, row) -> size(type, a[0], row));
  }

  /** Whether the length of a type's stored bytes tells a value's size. */
  public static boolean isByLength(SqlType type) {
    return type == BuiltinTypes.TEXT
        || type == BuiltinTypes.VARCHAR
        || type == BuiltinTypes.BYTEA
        || type == BuiltinTypes.JSON;
  }

  private static long inRow(SqlType type, long size) {
    long shortened = size - LENGTH_BYTES + 1;
    return type.base().length() < 0 && shortened <= SHORT_BYTES_MAX ? shortened : size;
  }

  private static long size(SqlType declared, Vector value, int row) {
    SqlType type = declared.base();
    SqlType element = type.isArray() ? type.element() : null;
    if (type.length() > 0) {
      return type.length();
    } else if (element != null) {
      return array(ArrayValue.read(element, (BytesVector) value, row));
    } else if (type.isRow()) {
      return row(RecordValue.read((BytesVector) value, row).named(type));
    } else if (type.variety() == SqlType.Variety.RANGE) {
      return range(type.boundType(), RangeValue.read(type.boundType(), value, row));
    } else if (isByLength(type)) {
      return (long) LENGTH_BYTES + ((BytesVector) value).lengths()[row];
    } else if (type == BuiltinTypes.JSONB) {
      return jsonb((BytesVector) value, row);
    }
    var binary = new ByteSink(64);
    type.codec().formatBinary(value, row, binary);
    if (type == BuiltinTypes.NUMERIC) {
      return numeric(binary);
    }
    // The binary form of an address also says whether it is a cidr, and how long it is.
    boolean isAddress = type == BuiltinTypes.INET || type == BuiltinTypes.CIDR;
    return (long) LENGTH_BYTES + binary.length() - (isAddress ? 2 : 0);
  }

  private static long numeric(ByteSink binary) {
    var fields = ByteBuffer.wrap(binary.array());
    return numeric(Short.toUnsignedInt(fields.getShort(0)), fields.getShort(2), fields.getShort(6));
  }

  /** Of a number in a {@code jsonb}, which has no exponent. */
  private static long numeric(byte[] text, int from, int to) {
    int point = to;
    int first = -1;
    int last = -1;
    for (int at = from; at < to; at++) {
      if (text[at] == '.') {
        point = at;
      } else if (text[at] > '0') {
        first = first < 0 ? at : first;
        last = at;
      }
    }
    int scale = Math.max(0, to - point - 1);
    if (first < 0) {
      return numeric(0, 0, scale);
    }
    int weight = weight(first, point);
    return numeric(weight - weight(last, point) + 1, weight, scale);
  }

  /** The power of 10,000 that a digit belongs to. */
  private static int weight(int digit, int point) {
    return Math.floorDiv(digit < point ? point - digit - 1 : point - digit, 4);
  }

  /** Weight and scale share two bytes if they are small; two bytes hold a group of four digits. */
  private static long numeric(int groups, int weight, int scale) {
    boolean isSmall = weight >= -64 && weight < 64 && scale < 64;
    return LENGTH_BYTES + (isSmall ? 2 : 4) + 2L * groups;
  }

  private static long array(ArrayValue array) {
    long bytes = 0;
    boolean hasNulls = false;
    for (int i = 0; i < array.count(); i++) {
      if (array.elements().isNull(i)) {
        hasNulls = true;
      } else {
        long size = size(array.elementType(), array.elements(), i);
        bytes += aligned(size, alignment(array.elementType()));
      }
    }
    long nulls = hasNulls ? Math.ceilDiv(array.count(), 8) : 0;
    return aligned(ARRAY_HEADER_BYTES + 8L * array.dimensions() + nulls, 8) + bytes;
  }

  private static long row(RecordValue row) {
    boolean hasNulls = row.values().stream().anyMatch(each -> each.isNull(0));
    long end = aligned(ROW_HEADER_BYTES + (hasNulls ? Math.ceilDiv(row.types().size(), 8L) : 0), 8);
    for (int i = 0; i < row.types().size(); i++) {
      if (!row.values().get(i).isNull(0)) {
        end = after(end, row.types().get(i), row.values().get(i));
      }
    }
    return end;
  }

  /** The OID of the type, the bounds, and a byte of flags. */
  private static long range(SqlType subtype, RangeValue range) {
    long end = LENGTH_BYTES + Integer.BYTES;
    for (RangeBound bound : List.of(range.lower(), range.upper())) {
      if (!range.isEmpty() && !bound.isInfinite()) {
        Vector value = Vector.allocate(subtype.kind(), 1);
        value.set(0, bound.value());
        end = after(end, subtype, value);
      }
    }
    return end + 1;
  }

  /** Where a value ends that is put into a row. One with a single byte of length is not aligned. */
  private static long after(long end, SqlType type, Vector value) {
    long size = size(type, value, 0);
    long stored = inRow(type, size);
    return (stored < size ? end : aligned(end, alignment(type))) + stored;
  }

  /** A scalar is kept as an array of one element. */
  private static long jsonb(BytesVector value, int row) {
    var cursor = new JsonCursor();
    cursor.resetCanonical(value, row);
    boolean isContainer = cursor.isArray() || cursor.isObject();
    return after(LENGTH_BYTES + (isContainer ? 0 : 2L * Integer.BYTES), cursor);
  }

  private static long after(long end, JsonCursor value) {
    if (value.isString()) {
      return end + (value.hasEscapes() ? bytes(value.text()) : value.end() - value.start() - 2);
    } else if (value.isNumber()) {
      return aligned(end, 4) + numeric(value.data(), value.start(), value.end());
    }
    return value.isArray() || value.isObject() ? container(end, value) : end;
  }

  /** Four bytes for the count and for each key and value, then the keys, then the values. */
  private static long container(long start, JsonCursor whole) {
    long end = aligned(start, 4) + Integer.BYTES;
    var part = new JsonCursor();
    part.reset(whole);
    for (boolean isThere = part.enter(); isThere; isThere = part.next()) {
      end += Integer.BYTES + (whole.isObject() ? Integer.BYTES + keyBytes(part) : 0);
    }
    part.reset(whole);
    for (boolean isThere = part.enter(); isThere; isThere = part.next()) {
      end = after(end, part);
    }
    return end;
  }

  private static long keyBytes(JsonCursor member) {
    boolean isPlain = JsonWriter.isPlain(member.data(), member.keyStart(), member.keyEnd());
    return isPlain ? member.keyEnd() - member.keyStart() : bytes(member.key());
  }

  private static long bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static int alignment(SqlType declared) {
    SqlType type = declared.base();
    SqlType part = type.isArray() ? type.element() : type.subtype();
    if (part != null) {
      return Math.max(4, alignment(part));
    } else if (type == BuiltinTypes.NAME || type == BuiltinTypes.UUID) {
      return 1;
    } else if (type.length() < 0) {
      return type.isRow() || OF_DOUBLES.contains(type.name()) ? 8 : 4;
    }
    return type.length() >= 8 ? 8 : Integer.highestOneBit(type.length());
  }

  private static long aligned(long offset, int alignment) {
    return Math.ceilDiv(offset, alignment) * alignment;
  }
}
