package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/** Composite types: text {@code (1,"a b",)}; in memory a {@link RecordValue} with names. */
final class CompositeCodec implements TypeCodec {

  private final List<SqlType.Attribute> attributes;
  private final List<SqlType> types;
  private final List<String> names;
  private final boolean hasDefinedFields;

  CompositeCodec(List<SqlType.Attribute> attributes) {
    this.attributes = List.copyOf(attributes);
    this.hasDefinedFields = Each.any(attributes, each -> each.type().isDefined());
    this.types = Each.mapped(attributes, SqlType.Attribute::type);
    this.names = Each.mapped(attributes, SqlType.Attribute::name);
  }

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    List<@Nullable String> fields =
        new Reader(ByteArrays.string(text, offset, length), attributes.size()).read();
    var values = new ArrayList<Vector>();
    for (int i = 0; i < fields.size(); i++) {
      SqlType.Attribute attribute = attributes.get(i);
      Vector value = Vector.allocate(attribute.type().kind(), 1);
      String field = fields.get(i);
      if (field == null) {
        value.setNull(0);
      } else {
        byte[] bytes = field.getBytes(StandardCharsets.UTF_8);
        attribute
            .type()
            .codec()
            .parseText(bytes, 0, bytes.length, attribute.typmod(), settings, value, 0);
      }
      values.add(value);
    }
    store(values, target, row);
  }

  private void store(List<Vector> values, Vector target, int row) {
    var sink = new ByteSink(64);
    RecordValue.write(types, values, 0, sink);
    RecordValue.writeNames(names, sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    RecordValue value = RecordValue.read((BytesVector) source, row);
    if (hasDefinedFields) {
      value = value.with(attributes);
    }
    RecordCodec.formatText(value, attributes.size(), settings, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    int end = offset + length;
    int count = length < 4 ? -1 : Ascii.readInt(bytes, offset);
    if (count != attributes.size()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "wrong number of columns: %d, expected %d",
          count,
          attributes.size());
    }
    int at = offset + 4;
    var values = new ArrayList<Vector>();
    for (SqlType.Attribute attribute : attributes) {
      int size = end - at < 8 ? Integer.MAX_VALUE : Ascii.readInt(bytes, at + 4);
      at += 8;
      if (size < -1 || size > end - at) {
        throw TypeErrors.insufficientData();
      }
      int sent = Ascii.readInt(bytes, at - 8);
      if (size >= 0 && wouldBeMisread(sent, attribute)) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "binary data has type %d (%s) instead of expected %d (%s) in record column %d",
            sent,
            TypeNames.formatOid(sent),
            attribute.declaredOid(),
            TypeNames.formatOid(attribute.declaredOid()),
            values.size() + 1);
      }
      Vector value = Vector.allocate(attribute.type().kind(), 1);
      if (size < 0) {
        value.setNull(0);
      } else {
        attribute.type().codec().parseBinary(bytes, at, size, attribute.typmod(), value, 0);
        at += size;
      }
      values.add(value);
    }
    if (at != end) {
      throw TypeErrors.badBinary();
    }
    store(values, target, row);
  }

  /** Whether a field was sent as another type. One that names none is not, nor any string. */
  private static boolean wouldBeMisread(int sentOid, SqlType.Attribute attribute) {
    if (sentOid == 0 || !Oids.areOtherTypes(sentOid, attribute.declaredOid())) {
      return false;
    }
    SqlType sent = BuiltinTypes.find(sentOid);
    return sent == null || !isString(sent) || !isString(attribute.type());
  }

  /** Whether a type's binary form is its text. */
  private static boolean isString(SqlType type) {
    return type.category() == 'S' || type == BuiltinTypes.UNKNOWN || type == BuiltinTypes.JSON;
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    RecordValue record = RecordValue.read((BytesVector) source, row);
    sink.writeInt(types.size());
    for (int i = 0; i < types.size(); i++) {
      sink.writeInt(attributes.get(i).declaredOid());
      Vector value = record.field(i, types.get(i));
      if (value.isNull(0)) {
        sink.writeInt(-1);
        continue;
      }
      int lengthAt = sink.length();
      sink.writeInt(0);
      types.get(i).codec().formatBinary(value, 0, sink);
      sink.putInt(lengthAt, sink.length() - lengthAt - 4);
    }
  }

  /** Takes the text form apart. */
  private static final class Reader {

    private final String text;
    private final int count;
    private int at;

    Reader(String text, int count) {
      this.text = text;
      this.count = count;
    }

    /** The fields' texts, null for NULL. */
    List<@Nullable String> read() {
      skipBlanks();
      if (at == text.length() || text.charAt(at) != '(') {
        throw malformed("Missing left parenthesis.");
      }
      at++;
      var fields = new ArrayList<@Nullable String>();
      for (int i = 0; i < count; i++) {
        if (i > 0) {
          if (peek() != ',') {
            throw malformed("Too few columns.");
          }
          at++;
        }
        fields.add(peek() == ',' || peek() == ')' ? null : field());
      }
      if (peek() != ')') {
        throw malformed("Too many columns.");
      }
      at++;
      skipBlanks();
      if (at < text.length()) {
        throw malformed("Junk after right parenthesis.");
      }
      return fields;
    }

    private char peek() {
      if (at == text.length()) {
        throw malformed("Unexpected end of input.");
      }
      return text.charAt(at);
    }

    private void skipBlanks() {
      while (at < text.length() && Ascii.isSpace(text.charAt(at))) {
        at++;
      }
    }

    private String field() {
      var value = new StringBuilder();
      boolean isQuoted = false;
      while (isQuoted || (peek() != ',' && peek() != ')')) {
        char c = peek();
        at++;
        if (c == '\\') {
          value.append(peek());
          at++;
        } else if (c != '"') {
          value.append(c);
        } else if (isQuoted && peek() == '"') {
          value.append('"');
          at++;
        } else {
          isQuoted = !isQuoted;
        }
      }
      return value.toString();
    }

    private OrreryException malformed(String detail) {
      return OrreryException.of(
              SqlState.INVALID_TEXT_REPRESENTATION, "malformed record literal: \"%s\"", text)
          .withDetail(detail);
    }
  }
}
