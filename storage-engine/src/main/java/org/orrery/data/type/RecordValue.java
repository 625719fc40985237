package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.form.Typmods;

/**
 * A row value taken apart. In memory it is PostgreSQL's binary form: int32 number of fields; per
 * field int32 OID of its type, int32 length (-1 for NULL) and the binary form. Behind them, unless
 * the fields have no names: per field int32 length and the name in UTF-8; in memory only, not on
 * the wire. Behind the names of an anonymous record that a routine gives, there may be per field
 * int32 OID of the user's type that it was {@linkplain SqlType#recorded recorded} from, or 0.
 *
 * @param types each field's type
 * @param names each field's name; empty when the fields have no names
 * @param values one vector per field, the value in row 0
 * @param origins OIDs of the users' types that the fields had; empty when the record does not say
 */
public record RecordValue(
    List<SqlType> types, List<String> names, List<Vector> values, List<Integer> origins) {

  static final int FIELD_HEADER_BYTES = 8;

  /** Takes apart a row of a column of records. */
  public static RecordValue read(BytesVector source, int row) {
    return read(source.data(), source.offsets()[row], source.lengths()[row], false);
  }

  /** Takes a record apart; one that a client has sent is checked, and its fields made canonical. */
  static RecordValue read(byte[] bytes, int offset, int length, boolean isSent) {
    if (length < 4) {
      throw TypeErrors.insufficientData();
    }
    int end = offset + length;
    int count = Ascii.readInt(bytes, offset);
    List<SqlType> types = new ArrayList<>();
    List<Vector> values = new ArrayList<>();
    int at = offset + 4;
    for (int i = 0; i < count; i++) {
      int size = sizeOfField(bytes, at, end);
      SqlType type = typeOfField(bytes, at);
      types.add(type);
      values.add(valueOfField(type, bytes, at, size, isSent));
      at += FIELD_HEADER_BYTES + Math.max(0, size);
    }
    List<String> names = new ArrayList<>();
    at = readNames(bytes, at, end, at == end ? 0 : count, names);
    if (at != end && (isSent || end - at != 4 * count)) {
      throw TypeErrors.badBinary();
    }
    List<Integer> origins = at == end ? List.of() : new ArrayList<>();
    for (; at < end; at += 4) {
      origins.add(Ascii.readInt(bytes, at));
    }
    return new RecordValue(types, names, values, origins);
  }

  /** As {@link #field} of the record in a row, without decoding its other fields. */
  public static Vector readField(BytesVector source, int row, int index, SqlType type) {
    byte[] bytes = source.data();
    int at = source.offsets()[row];
    int end = at + source.lengths()[row];
    if (end - at < 4) {
      throw TypeErrors.insufficientData();
    }
    int count = Ascii.readInt(bytes, at);
    at += 4;
    for (int i = 0; i < count; i++) {
      int size = sizeOfField(bytes, at, end);
      if (i == index) {
        SqlType recorded = typeOfField(bytes, at);
        return converted(recorded, type, valueOfField(recorded, bytes, at, size, false), 0);
      }
      at += FIELD_HEADER_BYTES + Math.max(0, size);
    }
    return missing(type);
  }

  /** The bytes of the value behind a field's header; -1 for NULL. */
  static int sizeOfField(byte[] bytes, int at, int end) {
    if (end - at < FIELD_HEADER_BYTES) {
      throw TypeErrors.insufficientData();
    }
    int size = Ascii.readInt(bytes, at + 4);
    if (size > end - at - FIELD_HEADER_BYTES || size < -1) {
      throw TypeErrors.badBinary();
    }
    return size;
  }

  static SqlType typeOfField(byte[] bytes, int at) {
    SqlType type = BuiltinTypes.find(Ascii.readInt(bytes, at));
    if (type == null) {
      throw TypeErrors.badBinary();
    }
    return type;
  }

  private static Vector valueOfField(SqlType type, byte[] bytes, int at, int size, boolean isSent) {
    if (size < 0) {
      return missing(type);
    }
    Vector value = Vector.allocate(type.kind(), 1);
    if (isSent) {
      type.codec().parseBinary(bytes, at + FIELD_HEADER_BYTES, size, Typmods.NONE, value, 0);
    } else {
      type.codec().readStored(bytes, at + FIELD_HEADER_BYTES, size, value, 0);
    }
    return value;
  }

  private static Vector missing(SqlType type) {
    Vector missing = Vector.allocate(type.kind(), 1);
    missing.setNull(0);
    return missing;
  }

  /** Adds names to a list; returns where they end. */
  private static int readNames(byte[] bytes, int from, int end, int count, List<String> names) {
    int at = from;
    for (int i = 0; i < count; i++) {
      int size = sizeOfName(bytes, at, end);
      names.add(new String(bytes, at + 4, size, StandardCharsets.UTF_8));
      at += 4 + size;
    }
    return at;
  }

  static int sizeOfName(byte[] bytes, int at, int end) {
    int size = end - at < 4 ? -1 : Ascii.readInt(bytes, at);
    if (size < 0 || size > end - at - 4) {
      throw TypeErrors.badBinary();
    }
    return size;
  }

  /**
   * A field as a value of its type, which {@link SqlType#recorded} may have made another; in row 0.
   * A field that the record does not have is NULL.
   */
  public Vector field(int index, SqlType type) {
    return index < values.size()
        ? converted(types.get(index), type, values.get(index), 0)
        : missing(type);
  }

  /** A value seen as another type with the same text form; in row 0 unless nothing has changed. */
  static Vector converted(SqlType from, SqlType to, Vector value, int row) {
    if (from == to || (!isRecordedAsText(from) && !isRecordedAsText(to))) {
      return value;
    }
    Vector target = Vector.allocate(to.kind(), 1);
    if (value.isNull(row)) {
      target.setNull(0);
      return target;
    }
    var text = new ByteSink(32);
    from.codec().formatText(value, row, FormatSettings.DEFAULT, text);
    to.codec()
        .parseText(text.array(), 0, text.length(), Typmods.NONE, FormatSettings.STORED, target, 0);
    return target;
  }

  private static boolean isRecordedAsText(SqlType type) {
    if (!type.base().isDefined()) {
      return false;
    }
    SqlType recorded = type.recorded();
    return recorded == BuiltinTypes.TEXT || recorded == BuiltinTypes.TEXT_ARRAY;
  }

  /** With the fields that a type has now, which may be others than when the row was stored. */
  public RecordValue named(SqlType type) {
    return type.attributes().isEmpty() ? this : with(type.attributes());
  }

  RecordValue with(List<SqlType.Attribute> attributes) {
    var current = new ArrayList<Vector>();
    var currentTypes = new ArrayList<SqlType>(attributes.size());
    var currentNames = new ArrayList<String>(attributes.size());
    for (SqlType.Attribute attribute : attributes) {
      current.add(field(current.size(), attribute.type()));
      currentTypes.add(attribute.type());
      currentNames.add(attribute.name());
    }
    return new RecordValue(currentTypes, currentNames, current, List.of());
  }

  /** Appends a value as other values hold it: records with the names of their fields. */
  static void writeStored(SqlType type, Vector value, int row, ByteSink sink) {
    if (type == BuiltinTypes.RECORD || type == BuiltinTypes.RECORD_ARRAY) {
      ((BytesVector) value).writeTo(row, sink);
    } else {
      type.codec().formatBinary(value, row, sink);
    }
  }

  /** Appends the binary form, which has no names. */
  void writeSent(ByteSink sink) {
    sink.writeInt(types.size());
    for (int i = 0; i < types.size(); i++) {
      sink.writeInt(types.get(i).oid());
      int lengthAt = sink.length();
      sink.writeInt(-1);
      if (!values.get(i).isNull(0)) {
        types.get(i).codec().formatBinary(values.get(i), 0, sink);
        sink.putInt(lengthAt, sink.length() - lengthAt - 4);
      }
    }
  }

  /** Appends names behind the fields of a record. */
  public static void writeNames(List<String> names, ByteSink sink) {
    for (String name : names) {
      int lengthAt = sink.length();
      sink.writeInt(0);
      sink.writeString(name);
      sink.putInt(lengthAt, sink.length() - lengthAt - 4);
    }
  }

  /** Appends behind the names which fields have users' types, if any has. */
  public static void writeOrigins(List<SqlType> types, ByteSink sink) {
    if (types.stream().anyMatch(type -> type.base().isDefined())) {
      types.forEach(type -> sink.writeInt(type.base().isDefined() ? type.base().oid() : 0));
    }
  }

  /**
   * Appends the binary form of a record of one row of each column.
   *
   * @param types each column's type
   * @param columns each column
   */
  public static void write(
      List<SqlType> types, List<? extends Vector> columns, int row, ByteSink sink) {
    sink.writeInt(types.size());
    for (int i = 0; i < types.size(); i++) {
      SqlType type = types.get(i).recorded();
      sink.writeInt(type.oid());
      if (columns.get(i).isNull(row)) {
        sink.writeInt(-1);
        continue;
      }
      int lengthAt = sink.length();
      sink.writeInt(0);
      Vector column = columns.get(i);
      Vector value =
          type == BuiltinTypes.RECORD || type == BuiltinTypes.RECORD_ARRAY
              ? RecordShapes.completed(types.get(i).base(), column, row)
              : converted(types.get(i), type, column, row);
      writeStored(type, value, value == column ? row : 0, sink);
      sink.putInt(lengthAt, sink.length() - lengthAt - 4);
    }
  }
}
