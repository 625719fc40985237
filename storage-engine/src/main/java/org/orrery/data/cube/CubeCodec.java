package org.orrery.data.cube;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.number.FloatCodec;
import org.orrery.data.number.FloatText;

/**
 * {@code cube}: a {@link Cube}. Its text is a point, as {@code (1, 2)} or {@code 1, 2}, or two
 * points in parentheses with a comma between them and optional brackets around them.
 */
public final class CubeCodec implements TypeCodec {
  private static final String CORNER = "\\s*+\\(([^()]*+)\\)\\s*+";
  private static final Pattern POINT = Pattern.compile(CORNER);
  private static final Pattern BOX = Pattern.compile(CORNER + "," + CORNER);
  private static final Pattern NUMBER =
      Pattern.compile("(?i)[+-]?((\\d++\\.?\\d*+|\\.\\d++)(e[+-]?\\d++)?|inf(inity)?)|nan");
  private static final FloatCodec DOUBLES = new FloatCodec(false);

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    target.set(row, parse(ByteArrays.string(text, offset, length).strip()).bytes());
  }

  private static Cube parse(String text) {
    boolean hasBrackets = text.startsWith("[") && text.endsWith("]");
    Matcher box = BOX.matcher(hasBrackets ? text.substring(1, text.length() - 1) : text);
    if (box.matches()) {
      double[] first = corner(box.group(1));
      double[] second = corner(box.group(2));
      if (first.length != second.length) {
        throw invalid(
            "Different point dimensions in (%s) and (%s).".formatted(box.group(1), box.group(2)));
      }
      return new Cube(first, second);
    } else if (text.isEmpty()) {
      throw invalid("syntax error at end of input");
    }
    Matcher point = POINT.matcher(text);
    double[] corner = corner(point.matches() ? point.group(1) : text);
    return new Cube(corner, corner);
  }

  private static double[] corner(String list) {
    String[] numbers = list.isBlank() ? new String[0] : list.split(",", Cube.DIMENSIONS_MAX + 1);
    if (numbers.length > Cube.DIMENSIONS_MAX) {
      throw invalid("A cube cannot have more than " + Cube.DIMENSIONS_MAX + " dimensions.");
    }
    var coordinates = new DoubleVector(numbers.length);
    for (int i = 0; i < numbers.length; i++) {
      String number = numbers[i].strip();
      if (!NUMBER.matcher(number).matches()) {
        throw invalid("syntax error at or near \"" + number + "\"");
      }
      byte[] bytes = number.getBytes(StandardCharsets.UTF_8);
      DOUBLES.parseText(bytes, 0, bytes.length, -1, FormatSettings.DEFAULT, coordinates, i);
    }
    return Arrays.copyOf(coordinates.values(), numbers.length);
  }

  private static OrreryException invalid(String detail) {
    return OrreryException.of(SqlState.INVALID_TEXT_REPRESENTATION, "invalid input syntax for cube")
        .withDetail(detail);
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    Cube cube = Cube.read(source, row);
    for (int corner = 0; corner < (cube.isPoint() ? 1 : 2); corner++) {
      sink.writeString(corner == 0 ? "(" : ",(");
      for (int i = 0; i < cube.dimensions(); i++) {
        sink.writeString(i == 0 ? "" : ", ");
        FloatText.writeDouble(
            corner == 0 ? cube.first(i) : cube.second(i), settings.extraFloatDigits(), sink);
      }
      sink.writeByte(')');
    }
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    target.set(row, Cube.read(bytes, offset, length).bytes());
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }
}
