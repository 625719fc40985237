package org.orrery.sql.function.scalar;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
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
    }
    var binary = new ByteSink(64);
    type.codec().formatBinary(value, row, binary);
    if (type == BuiltinTypes.NUMERIC) {
      return numeric(binary);
    } else if (type == BuiltinTypes.JSONB) {
      String text = new String(binary.array(), 1, binary.length() - 1, StandardCharsets.UTF_8);
      return jsonb(JsonParser.parse(text));
    }
    // The binary form of an address also says whether it is a cidr, and how long it is.
    boolean isAddress = type == BuiltinTypes.INET || type == BuiltinTypes.CIDR;
    return (long) LENGTH_BYTES + binary.length() - (isAddress ? 2 : 0);
  }

  /** Weight and scale share two bytes if they are small; two bytes hold four digits. */
  private static long numeric(ByteSink binary) {
    var fields = ByteBuffer.wrap(binary.array());
    int groups = Short.toUnsignedInt(fields.getShort(0));
    int weight = fields.getShort(2);
    boolean isSmall = weight >= -64 && weight < 64 && fields.getShort(6) < 64;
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
  private static long jsonb(JsonValue value) {
    boolean isContainer =
        value instanceof JsonValue.JsonArray || value instanceof JsonValue.JsonObject;
    return after(LENGTH_BYTES, isContainer ? value : new JsonValue.JsonArray(List.of(value)));
  }

  private static long after(long end, JsonValue value) {
    return switch (value) {
      case JsonValue.JsonNull _, JsonValue.JsonBoolean _ -> end;
      case JsonValue.JsonString(String text) -> end + bytes(text);
      case JsonValue.JsonNumber(var number) -> {
        var binary = new ByteSink(32);
        Vector vector = Vector.allocate(BuiltinTypes.NUMERIC.kind(), 1);
        byte[] text = number.toString().getBytes(StandardCharsets.UTF_8);
        BuiltinTypes.NUMERIC
            .codec()
            .parseText(text, 0, text.length, Typmods.NONE, FormatSettings.DEFAULT, vector, 0);
        BuiltinTypes.NUMERIC.codec().formatBinary(vector, 0, binary);
        yield aligned(end, 4) + numeric(binary);
      }
      case JsonValue.JsonArray(var elements) -> container(end, List.of(), elements);
      case JsonValue.JsonObject(var members) -> container(end, members.keySet(), members.values());
    };
  }

  /** Four bytes for the count and for each key and value, then the keys, then the values. */
  private static long container(long start, Collection<String> keys, Collection<JsonValue> values) {
    long end = aligned(start, 4) + 4L * (1 + keys.size() + values.size());
    end += keys.stream().mapToLong(DatumSizes::bytes).sum();
    for (JsonValue each : values) {
      end = after(end, each);
    }
    return end;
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
