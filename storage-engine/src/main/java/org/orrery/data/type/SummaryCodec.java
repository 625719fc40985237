package org.orrery.data.type;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.time.Dates;

/**
 * Summaries of the {@code timescaledb_toolkit} extension: named values, then any number of items of
 * a few values each. In memory and in binary form each number has 8 bytes, big-endian; a text has
 * its length before it. As text: {@code (version:1,n:3,sum:6,buckets:[(1,2),(3,1)])}, times in UTC
 * and quoted, texts quoted with a backslash before quotes and backslashes.
 */
final class SummaryCodec implements TypeCodec {

  /** What a number is. */
  enum Kind {
    WHOLE,
    FLOAT,
    TIME,
    TEXT
  }

  /** A number of the summary, or of each item. */
  record Field(String name, Kind kind) {}

  /** A value, or the bracket that items begin with, each with its name where it has one. */
  private static final Pattern VALUE =
      Pattern.compile(
          "(?:(\\w+)\\s*:\\s*)?(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\[)|([^\\s,:()\\[\\]\"]+))");

  private static final Pattern ESCAPED = Pattern.compile("\\\\(.)", Pattern.DOTALL);
  private static final Pattern SPECIAL = Pattern.compile("[\"\\\\]");

  private final String type;
  private final List<Field> fields;
  private final @Nullable String items;
  private final List<Field> itemFields;

  /**
   * A summary's form.
   *
   * @param items what the items are called; null when there are none
   * @param itemFields the numbers of an item
   */
  SummaryCodec(String type, List<Field> fields, @Nullable String items, List<Field> itemFields) {
    this.type = type;
    this.fields = List.copyOf(fields);
    this.items = items;
    this.itemFields = List.copyOf(itemFields);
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
    String given = ByteArrays.string(text, offset, length);
    var values = new ArrayList<String>();
    Matcher matcher = VALUE.matcher(given);
    while (matcher.find()) {
      String name = matcher.group(1);
      if (matcher.group(3) != null) {
        if (values.size() != 1 + fields.size() || !Objects.equals(name, items)) {
          throw TypeErrors.invalidSyntax(type, given);
        }
        continue;
      }
      int index = values.size() - 1;
      String expected =
          index < 0 ? "version" : index < fields.size() ? fields.get(index).name() : name;
      if (expected != null && !expected.equals(name)) {
        throw TypeErrors.invalidSyntax(type, given);
      }
      values.add(matcher.group(2) == null ? matcher.group(4) : matcher.group(2));
    }
    int rest = values.size() - 1 - fields.size();
    boolean isWhole = itemFields.isEmpty() ? rest == 0 : rest >= 0 && rest % itemFields.size() == 0;
    if (!isWhole || !values.getFirst().equals("1")) {
      throw TypeErrors.invalidSyntax(type, given);
    }
    var sink = new ByteSink(8 * values.size());
    for (int i = 1; i < values.size(); i++) {
      write(field(i - 1).kind(), values.get(i), sink);
    }
    target.setNotNull(row);
    target.set(row, sink.toByteArray());
  }

  /** The field that a number is, counted from the first. */
  private Field field(int index) {
    return index < fields.size()
        ? fields.get(index)
        : itemFields.get((index - fields.size()) % itemFields.size());
  }

  private static SqlType typeOf(Kind kind) {
    return switch (kind) {
      case WHOLE -> BuiltinTypes.INT8;
      case FLOAT -> BuiltinTypes.FLOAT8;
      case TIME -> BuiltinTypes.TIMESTAMPTZ;
      case TEXT -> BuiltinTypes.TEXT;
    };
  }

  private static void write(Kind kind, String text, ByteSink sink) {
    if (kind == Kind.TEXT) {
      byte[] bytes = ESCAPED.matcher(text).replaceAll("$1").getBytes(StandardCharsets.UTF_8);
      sink.writeLong(bytes.length);
      sink.writeBytes(bytes, 0, bytes.length);
    } else {
      sink.writeLong(parsed(kind, text));
    }
  }

  private static long parsed(Kind kind, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    SqlType type = typeOf(kind);
    Vector vector = Vector.allocate(type.kind(), 1);
    type.codec().parseText(bytes, 0, bytes.length, -1, FormatSettings.DEFAULT, vector, 0);
    return vector instanceof DoubleVector doubles
        ? Double.doubleToRawLongBits(doubles.getDouble(0))
        : ((LongVector) vector).getLong(0);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var bytes = (BytesVector) source;
    ByteBuffer numbers = ByteBuffer.wrap(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
    sink.writeString("(version:1");
    for (Field field : fields) {
      sink.writeString("," + field.name() + ":");
      format(field.kind(), numbers, sink);
    }
    if (items != null) {
      sink.writeString("," + items + ":[");
      String separator = "(";
      while (numbers.hasRemaining()) {
        for (Field field : itemFields) {
          sink.writeString(separator);
          format(field.kind(), numbers, sink);
          separator = ",";
        }
        sink.writeString(")");
        separator = ",(";
      }
      sink.writeString("]");
    }
    sink.writeString(")");
  }

  private static void format(Kind kind, ByteBuffer values, ByteSink sink) {
    long bits = values.getLong();
    if (kind == Kind.TEXT) {
      var text = new byte[(int) bits];
      values.get(text);
      String quoted =
          SPECIAL.matcher(new String(text, StandardCharsets.UTF_8)).replaceAll("\\\\$0");
      sink.writeString("\"" + quoted + "\"");
      return;
    }
    SqlType type = typeOf(kind);
    Vector vector = Vector.allocate(type.kind(), 1);
    if (vector instanceof DoubleVector doubles) {
      doubles.setDouble(0, Double.longBitsToDouble(bits));
    } else {
      ((LongVector) vector).setLong(0, bits);
    }
    String quote = kind == Kind.TIME ? "\"" : "";
    sink.writeString(quote);
    type.codec().formatText(vector, 0, FormatSettings.DEFAULT, sink);
    sink.writeString(quote);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    if (!isWhole(ByteBuffer.wrap(bytes, offset, length))) {
      throw TypeErrors.invalidSyntax(type, "(binary)");
    }
    readStored(bytes, offset, length, target, row);
  }

  private boolean isWhole(ByteBuffer values) {
    boolean isWhole = fields.stream().allMatch(field -> skip(field.kind(), values));
    while (isWhole && values.hasRemaining() && !itemFields.isEmpty()) {
      isWhole = itemFields.stream().allMatch(field -> skip(field.kind(), values));
    }
    return isWhole && !values.hasRemaining();
  }

  /** Checks a value and goes on behind it; whether it is there. */
  private static boolean skip(Kind kind, ByteBuffer values) {
    if (values.remaining() < Long.BYTES) {
      return false;
    }
    long bits = values.getLong();
    if (kind == Kind.TIME) {
      checkTime(bits);
    }
    if (kind != Kind.TEXT) {
      return true;
    }
    if (bits < 0 || bits > values.remaining()) {
      return false;
    }
    var text = new byte[(int) bits];
    values.get(text);
    CharacterTypes.checkUtf8(text, 0, text.length);
    return true;
  }

  /** Refuses a time whose text could not be read again. */
  static void checkTime(long micros) {
    if (Dates.isFinite(micros) && micros < Dates.MICROS_MIN) {
      throw TypeErrors.outOfRange("timestamp");
    }
  }

  @Override
  public void readStored(byte[] bytes, int offset, int length, Vector target, int row) {
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, bytes, offset, length);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
