package org.orrery.sql.function.json;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.json.JsonWriter;
import org.orrery.data.json.JsonbText;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordFields;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;

/** Writes SQL values as JSON, as {@code to_json} does. Thread: one. */
final class JsonPrinter {

  private final FormatSettings settings;

  /** The session's settings, but with ISO 8601 for dates and times. */
  private final FormatSettings iso;

  private final RecordFields.Room room = RecordFields.Room.reused();

  private JsonPrinter(FormatSettings settings, FormatSettings iso) {
    this.settings = settings;
    this.iso = iso;
  }

  /** A printer for values of a session: dates and times are ISO 8601 whatever the date style. */
  static JsonPrinter of(EvaluationContext context) {
    FormatSettings format = context.format();
    return new JsonPrinter(
        format,
        new FormatSettings(
            format.timeZone(),
            format.zoneAbbreviations(),
            FormatSettings.DateStyle.ISO,
            format.dateOrder(),
            format.intervalStyle(),
            format.extraFloatDigits(),
            format.byteaHex(),
            format.arrayNulls(),
            format.currentMicros(),
            format.names()));
  }

  /** Whether values of a type have parts: {@code json_agg} begins a line for each. */
  static boolean isStructured(SqlType type) {
    return isArray(type) || isRecord(type);
  }

  private static boolean isArray(SqlType type) {
    return type.isArray() || type == BuiltinTypes.RECORD_ARRAY;
  }

  private static boolean isRecord(SqlType type) {
    return type == BuiltinTypes.RECORD || type.variety() == SqlType.Variety.COMPOSITE;
  }

  /** Appends the JSON of a value. */
  void write(SqlType type, Vector vector, int row, ByteSink sink) {
    if (vector.isNull(row)) {
      sink.writeString("null");
    } else if (type == BuiltinTypes.BOOL) {
      sink.writeString(((LongVector) vector).getLong(row) != 0 ? "true" : "false");
    } else if (type == BuiltinTypes.JSON || type == BuiltinTypes.JSONB) {
      type.codec().formatText(vector, row, settings, sink);
    } else if (type == BuiltinTypes.HSTORE) {
      // As its cast to json makes it.
      HstoreCursor.of((BytesVector) vector, row).writeJson(false, sink);
    } else if (type.variety() == SqlType.Variety.DOMAIN) {
      write(type.base(), vector, row, sink);
    } else if (isArray(type)) {
      SqlType element = Objects.requireNonNull(type.element());
      writeArray(ArrayValue.read(element, (BytesVector) vector, row), ",", sink);
    } else if (isRecord(type)) {
      writeRecord(type, vector, row, ",", sink);
    } else {
      writeScalar(type, vector, row, sink);
    }
  }

  private void writeScalar(SqlType type, Vector vector, int row, ByteSink sink) {
    if (type.isInteger()) {
      sink.writeDecimal(((LongVector) vector).getLong(row));
      return;
    }
    if (isFraction(type)) {
      int start = sink.length();
      type.codec().formatText(vector, row, settings, sink);
      if (Ascii.isDigit(sink.array()[sink.length() - 1])) {
        return;
      }
      sink.truncate(start);
    }
    writeQuoted(type, vector, row, sink);
  }

  private static boolean isFraction(SqlType type) {
    return type == BuiltinTypes.FLOAT4
        || type == BuiltinTypes.FLOAT8
        || type == BuiltinTypes.NUMERIC;
  }

  private void writeQuoted(SqlType type, Vector vector, int row, ByteSink sink) {
    sink.writeByte('"');
    int start = sink.length();
    type.codec().formatText(vector, row, type.category() == 'D' ? iso : settings, sink);
    if (type == BuiltinTypes.TIMESTAMP || type == BuiltinTypes.TIMESTAMPTZ) {
      makeStrictIso(sink, start);
    }
    endString(sink, start);
  }

  /** Most texts are JSON as they are, so they are written behind the quote and then looked at. */
  private static void endString(ByteSink sink, int start) {
    if (JsonWriter.isPlain(sink.array(), start, sink.length())) {
      sink.writeByte('"');
      return;
    }
    var text = ByteArrays.string(sink.array(), start, sink.length() - start);
    sink.truncate(start - 1);
    JsonWriter.writeString(text, sink);
  }

  /** ISO 8601 wants a T and the minutes of an offset, which PostgreSQL's own style leaves out. */
  private static void makeStrictIso(ByteSink sink, int start) {
    byte[] text = sink.array();
    int blank = start;
    while (blank < sink.length() && text[blank] != ' ') {
      blank++;
    }
    if (blank == sink.length()) {
      return;
    }
    text[blank] = 'T';
    String era = text[sink.length() - 1] == 'C' ? " BC" : "";
    int end = sink.length() - era.length();
    if (text[end - 3] == '+' || text[end - 3] == '-') {
      sink.truncate(end);
      sink.writeString(":00");
      sink.writeString(era);
    }
  }

  /** Appends a value as the key of an object. */
  void writeKey(SqlType type, Vector vector, int row, ByteSink sink) {
    if (isStructured(type) || type == BuiltinTypes.JSON || type == BuiltinTypes.JSONB) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "key value must be scalar, not array, composite, or json");
    }
    if (type == BuiltinTypes.BOOL) {
      sink.writeString(((LongVector) vector).getLong(row) != 0 ? "\"true\"" : "\"false\"");
    } else {
      writeQuoted(type, vector, row, sink);
    }
  }

  /** Appends an array, with {@code separator} between the elements of its first dimension. */
  void writeArray(ArrayValue array, String separator, ByteSink sink) {
    if (array.dimensions() == 0) {
      sink.writeString("[]");
    } else {
      writeDimension(array, 0, 0, separator, sink);
    }
  }

  /** Appends what one index of the dimensions before {@code dimension} holds. */
  private int writeDimension(
      ArrayValue array, int dimension, int from, String separator, ByteSink sink) {
    boolean isInner = dimension == array.dimensions() - 1;
    int next = from;
    sink.writeByte('[');
    for (int i = 0; i < array.sizes()[dimension]; i++) {
      if (i > 0) {
        sink.writeString(separator);
      }
      if (isInner) {
        write(array.elementType(), array.elements(), next++, sink);
      } else {
        next = writeDimension(array, dimension + 1, next, ",", sink);
      }
    }
    sink.writeByte(']');
    return next;
  }

  /** Appends a record as an object; fields without names are f1, f2 and so on. */
  void writeRecord(SqlType type, Vector records, int row, String separator, ByteSink sink) {
    var fields = new RecordFields((BytesVector) records, row, type);
    sink.writeByte('{');
    for (int i = 0; i < fields.count(); i++) {
      if (i > 0) {
        sink.writeString(separator);
      }
      sink.writeByte('"');
      int start = sink.length();
      fields.writeName(sink);
      endString(sink, start);
      sink.writeByte(':');
      write(fields.type(), fields.next(room), 0, sink);
    }
    sink.writeByte('}');
  }

  /** Appends a text as a string, or null. */
  static void writeText(@Nullable String text, ByteSink sink) {
    if (text == null) {
      sink.writeString("null");
    } else {
      JsonWriter.writeString(text, sink);
    }
  }

  /** Stores a text of JSON as json or, when {@code isBinary}, as jsonb. */
  static void store(ByteSink json, boolean isBinary, Vector target, int row) {
    ((BytesVector) target)
        .setBytes(row, isBinary ? JsonbText.of(json.array(), 0, json.length()) : json);
  }
}
