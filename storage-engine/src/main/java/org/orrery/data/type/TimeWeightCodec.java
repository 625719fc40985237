package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.TypeErrors;

/**
 * {@code timeweightsummary} as the toolkit writes it, times in UTC: {@code
 * (version:1,first:(ts:"2020-01-01 00:00:00+00",val:10),last:(…),weighted_sum:0,method:Linear)}.
 */
final class TimeWeightCodec implements TypeCodec {

  private static final String POINT = "\\(\\s*ts:\\s*\"([^\"]+)\"\\s*,\\s*val:\\s*([^,)]+)\\)";
  private static final Pattern TEXT =
      Pattern.compile(
          "\\s*\\(version:\\s*1\\s*,\\s*first:\\s*"
              + POINT
              + "\\s*,\\s*last:\\s*"
              + POINT
              + "\\s*,\\s*weighted_sum:\\s*([^,]+),\\s*method:\\s*(\\w+)\\s*\\)\\s*");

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
    Matcher parts = TEXT.matcher(given);
    if (!parts.matches()) {
      throw TypeErrors.invalidSyntax("timeweightsummary", given);
    }
    var value =
        new TimeWeight(
            TimeWeight.Method.of(parts.group(6)),
            time(parts.group(1)),
            number(parts.group(2)),
            time(parts.group(3)),
            number(parts.group(4)),
            number(parts.group(5)));
    target.setNotNull(row);
    target.set(row, value.encode());
  }

  private static long time(String text) {
    var vector = new LongVector(1);
    parse(BuiltinTypes.TIMESTAMPTZ, text, vector);
    return vector.getLong(0);
  }

  private static double number(String text) {
    var vector = new DoubleVector(1);
    parse(BuiltinTypes.FLOAT8, text.strip(), vector);
    return vector.getDouble(0);
  }

  private static void parse(SqlType type, String text, Vector target) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    type.codec().parseText(bytes, 0, bytes.length, -1, FormatSettings.DEFAULT, target, 0);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    var bytes = (BytesVector) source;
    TimeWeight value = TimeWeight.decode(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
    sink.writeString("(version:1,first:");
    point(value.firstTime(), value.firstValue(), sink);
    sink.writeString(",last:");
    point(value.lastTime(), value.lastValue(), sink);
    sink.writeString(",weighted_sum:");
    number(value.area(), sink);
    sink.writeString(",method:" + value.method().text() + ")");
  }

  private static void point(long time, double value, ByteSink sink) {
    var times = new LongVector(1);
    times.setLong(0, time);
    sink.writeString("(ts:\"");
    BuiltinTypes.TIMESTAMPTZ.codec().formatText(times, 0, FormatSettings.DEFAULT, sink);
    sink.writeString("\",val:");
    number(value, sink);
    sink.writeString(")");
  }

  private static void number(double value, ByteSink sink) {
    var numbers = new DoubleVector(1);
    numbers.setDouble(0, value);
    BuiltinTypes.FLOAT8.codec().formatText(numbers, 0, FormatSettings.DEFAULT, sink);
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    TimeWeight value = TimeWeight.decode(bytes, offset, length);
    SummaryCodec.checkTime(value.firstTime());
    SummaryCodec.checkTime(value.lastTime());
    readStored(bytes, offset, length, target, row);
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
