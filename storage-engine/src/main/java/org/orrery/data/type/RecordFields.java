package org.orrery.data.type;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.TypeErrors;

/**
 * The fields of a record as {@link RecordValue#named} has them, each decoded only when its turn
 * comes.
 */
public final class RecordFields {

  /** Gives an empty vector of one row for a field. */
  @FunctionalInterface
  public interface Room {
    Vector of(PhysicalKind kind);

    /** A room whose vectors take one field after the other. Thread: one. */
    static Room reused() {
      Map<PhysicalKind, Vector> vectors = new EnumMap<>(PhysicalKind.class);
      return kind -> {
        Vector vector = vectors.computeIfAbsent(kind, each -> Vector.allocate(each, 1));
        vector.clear();
        return vector;
      };
    }
  }

  private static final Room NEW_VECTORS = kind -> Vector.allocate(kind, 1);

  private final byte[] bytes;
  private final int end;
  private final int storedCount;
  private final List<SqlType.Attribute> attributes;
  private int at;
  private int index;

  /** Where the next name is, once the first has been looked for. */
  private int nameAt = -1;

  /** The fields of a row's record of a type. */
  public RecordFields(BytesVector source, int row, SqlType type) {
    bytes = source.data();
    at = source.offsets()[row] + 4;
    end = source.offsets()[row] + source.lengths()[row];
    if (end < at) {
      throw TypeErrors.insufficientData();
    }
    storedCount = Ascii.readInt(bytes, at - 4);
    attributes = type.attributes();
  }

  /** How many fields there are. */
  public int count() {
    return attributes.isEmpty() ? storedCount : attributes.size();
  }

  /** The type of the next field. */
  public SqlType type() {
    if (!attributes.isEmpty()) {
      return attributes.get(index).type();
    }
    int _ = RecordValue.sizeOfField(bytes, at, end);
    return RecordValue.typeOfField(bytes, at);
  }

  /** Appends the next field's name, or f1, f2 and so on. Call it once for each field, or never. */
  public void writeName(ByteSink sink) {
    if (!attributes.isEmpty()) {
      sink.writeString(attributes.get(index).name());
      return;
    }
    if (nameAt < 0) {
      nameAt = at;
      for (int i = 0; i < storedCount; i++) {
        nameAt = behind(nameAt, RecordValue.sizeOfField(bytes, nameAt, end));
      }
    }
    if (nameAt == end) {
      sink.writeByte('f');
      sink.writeDecimal(index + 1L);
      return;
    }
    int size = RecordValue.sizeOfName(bytes, nameAt, end);
    sink.writeBytes(bytes, nameAt + 4, size);
    nameAt += 4 + size;
  }

  /** The next field, in row 0. It is valid until the room takes another, unless it is a record. */
  public Vector next(Room room) {
    SqlType type = type();
    int size = nextSize();
    int start = at;
    int from = skip(size);
    if (size < 0) {
      Vector missing = room.of(type.kind());
      missing.setNull(0);
      return missing;
    }
    SqlType recorded = RecordValue.typeOfField(bytes, start);
    Vector value = (recorded == BuiltinTypes.RECORD ? NEW_VECTORS : room).of(recorded.kind());
    recorded.codec().readStored(bytes, from, size, value, 0);
    return RecordValue.converted(recorded, type, value, 0);
  }

  /** Orders the next fields of two records, which have one type; NULL is last. */
  int compareNext(RecordFields other) {
    SqlType type = type();
    boolean isText = type == BuiltinTypes.TEXT || type == BuiltinTypes.VARCHAR;
    int size = isText || isSigned(type) ? sizeAs(type) : -1;
    int otherSize = size < 0 ? -1 : other.sizeAs(type);
    if (otherSize < 0) {
      return TypeOrder.compareNullable(type, next(NEW_VECTORS), other.next(NEW_VECTORS), 0);
    }
    int from = skip(size);
    int otherFrom = other.skip(otherSize);
    return isText || bytes[from] == other.bytes[otherFrom]
        ? Arrays.compareUnsigned(bytes, from, at, other.bytes, otherFrom, other.at)
        : Byte.compare(bytes[from], other.bytes[otherFrom]);
  }

  /** Whether a type's binary form is a big-endian integer in the order of the values. */
  private static boolean isSigned(SqlType type) {
    return type == BuiltinTypes.INT2
        || type == BuiltinTypes.INT4
        || type == BuiltinTypes.INT8
        || type == BuiltinTypes.DATE
        || type == BuiltinTypes.TIMESTAMP
        || type == BuiltinTypes.TIMESTAMPTZ;
  }

  /** The bytes of the next field; -1 if it is NULL or was recorded as another type. */
  private int sizeAs(SqlType type) {
    int size = nextSize();
    return size >= 0 && Ascii.readInt(bytes, at) == type.oid() ? size : -1;
  }

  private int nextSize() {
    return index < storedCount ? RecordValue.sizeOfField(bytes, at, end) : -1;
  }

  /** Passes the next field, and returns where its value begins. */
  private int skip(int size) {
    index++;
    at = behind(at, size);
    return at - size;
  }

  private static int behind(int field, int size) {
    return field + RecordValue.FIELD_HEADER_BYTES + Math.max(0, size);
  }
}
