package org.orrery.data.hstore;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.json.JsonWriter;
import org.orrery.data.text.CharacterTypes;

/**
 * A value of {@code hstore}: texts by keys, some of them NULL. In memory and on the wire: int32
 * count, then of each pair int32 length and UTF-8 of the key and of the value, -1 for NULL; short
 * keys first, so that equal values are equal bytes.
 *
 * @param pairs in that order
 * @see <a href="https://www.postgresql.org/docs/15/hstore.html">PostgreSQL, F.18</a>
 */
public record Hstore(TreeMap<String, @Nullable String> pairs) implements Comparable<Hstore> {

  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

  private static final Comparator<String> ORDER =
      (a, b) -> {
        byte[] left = a.getBytes(StandardCharsets.UTF_8);
        byte[] right = b.getBytes(StandardCharsets.UTF_8);
        return left.length == right.length
            ? Arrays.compareUnsigned(left, right)
            : Integer.compare(left.length, right.length);
      };

  /** Without pairs. */
  public Hstore() {
    this(new TreeMap<>(ORDER));
  }

  /**
   * PostgreSQL's order, which has no meaning: by all keys and values written in a row, then by the
   * number of pairs, then by the lengths of the texts.
   */
  @Override
  public int compareTo(Hstore other) {
    int order = Arrays.compareUnsigned(joined(), other.joined());
    order = order == 0 ? Integer.compare(pairs.size(), other.pairs.size()) : order;
    return Integer.signum(order == 0 ? Arrays.compare(lengths(), other.lengths()) : order);
  }

  private Stream<@Nullable String> texts() {
    return pairs.entrySet().stream().flatMap(pair -> Stream.of(pair.getKey(), pair.getValue()));
  }

  private byte[] joined() {
    return texts()
        .filter(Objects::nonNull)
        .collect(Collectors.joining())
        .getBytes(StandardCharsets.UTF_8);
  }

  /** NULL comes between the empty text and all others. */
  private int[] lengths() {
    return texts().mapToInt(text -> text == null ? 1 : 2 * text.length()).toArray();
  }

  /** Takes the bytes of a value apart. */
  public static Hstore read(byte[] bytes, int offset, int length) {
    ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
    var result = new Hstore();
    int count = in.remaining() < Integer.BYTES ? -1 : in.getInt();
    for (int i = 0; i < count; i++) {
      String key = text(in);
      if (key == null) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for hstore key");
      }
      result.pairs.put(key, text(in));
    }
    if (count < 0 || in.hasRemaining()) {
      throw malformed();
    }
    return result;
  }

  private static @Nullable String text(ByteBuffer in) {
    int length = in.remaining() < Integer.BYTES ? Integer.MAX_VALUE : in.getInt();
    if (length > in.remaining()) {
      throw malformed();
    }
    if (length < 0) {
      return null;
    }
    int start = in.arrayOffset() + in.position();
    in.position(in.position() + length);
    CharacterTypes.checkUtf8(in.array(), start, length);
    return new String(in.array(), start, length, StandardCharsets.UTF_8);
  }

  private static OrreryException malformed() {
    return OrreryException.of(
        SqlState.INVALID_BINARY_REPRESENTATION, "incorrect binary data format of hstore");
  }

  /** Appends the bytes of the value. */
  void write(ByteSink sink) {
    sink.writeInt(pairs.size());
    for (Map.Entry<String, @Nullable String> pair : pairs.entrySet()) {
      write(pair.getKey(), sink);
      write(pair.getValue(), sink);
    }
  }

  private static void write(@Nullable String text, ByteSink sink) {
    int lengthAt = sink.length();
    sink.writeInt(-1);
    if (text != null) {
      sink.writeString(text);
      sink.putInt(lengthAt, sink.length() - lengthAt - Integer.BYTES);
    }
  }

  /** Reads {@code "a"=>"1", b=>NULL}; of equal keys the first counts. */
  static Hstore parse(String text) {
    return new Parser(text).parse();
  }

  /** The text form: {@code "a"=>"1", "b"=>NULL}. */
  @Override
  public String toString() {
    var text = new StringBuilder();
    for (Map.Entry<String, @Nullable String> pair : pairs.entrySet()) {
      text.append(text.isEmpty() ? "" : ", ");
      quote(pair.getKey(), text);
      text.append("=>");
      String value = pair.getValue();
      if (value == null) {
        text.append("NULL");
      } else {
        quote(value, text);
      }
    }
    return text.toString();
  }

  private static void quote(String value, StringBuilder text) {
    text.append('"').append(value.replace("\\", "\\\\").replace("\"", "\\\"")).append('"');
  }

  /** Reads the text form. */
  private static final class Parser {
    private final String text;
    private int at;
    private boolean wasQuoted;

    Parser(String text) {
      this.text = text;
    }

    Hstore parse() {
      var result = new Hstore();
      skipBlanks();
      while (at < text.length()) {
        String key = word(true);
        skipBlanks();
        if (!text.startsWith("=>", at)) {
          throw unexpected();
        }
        at += 2;
        skipBlanks();
        String value = word(false);
        boolean isNull = !wasQuoted && value.equalsIgnoreCase("null");
        if (!result.pairs.containsKey(key)) {
          result.pairs.put(key, isNull ? null : value);
        }
        skipBlanks();
        if (at < text.length() && text.charAt(at++) != ',') {
          at--;
          throw unexpected();
        }
        skipBlanks();
      }
      return result;
    }

    private void skipBlanks() {
      while (at < text.length() && Ascii.isSpace(text.charAt(at))) {
        at++;
      }
    }

    private String word(boolean isKey) {
      var word = new StringBuilder();
      wasQuoted = at < text.length() && text.charAt(at) == '"';
      at += wasQuoted ? 1 : 0;
      while (at < text.length() && !isEnd(text.charAt(at), isKey, word.isEmpty())) {
        if (text.charAt(at) == '\\' && ++at == text.length()) {
          throw unexpected();
        }
        word.append(text.charAt(at++));
      }
      if (wasQuoted ? at == text.length() : word.isEmpty()) {
        throw unexpected();
      }
      at += wasQuoted ? 1 : 0;
      return word.toString();
    }

    /** Without quotes, a key may hold commas, and a value arrows and a leading comma. */
    private boolean isEnd(char c, boolean isKey, boolean isFirst) {
      return wasQuoted
          ? c == '"'
          : Ascii.isSpace(c) || (isKey ? text.startsWith("=>", at) : c == ',' && !isFirst);
    }

    private OrreryException unexpected() {
      return at >= text.length()
          ? OrreryException.of(SqlState.SYNTAX_ERROR, "Unexpected end of string")
          : OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "Syntax error near \"%s\" at position %d",
              Character.toString(text.codePointAt(at)),
              text.substring(0, at).getBytes(StandardCharsets.UTF_8).length);
    }
  }

  /**
   * The pairs as a JSON object.
   *
   * @param isLoose whether texts that look like numbers or booleans become such
   */
  public String toJson(boolean isLoose) {
    var sink = new ByteSink(64);
    sink.writeByte('{');
    String separator = "";
    for (Map.Entry<String, @Nullable String> pair : pairs.entrySet()) {
      sink.writeString(separator);
      JsonWriter.writeString(pair.getKey(), sink);
      sink.writeString(": ");
      String text = pair.getValue();
      if (text == null) {
        sink.writeString("null");
      } else if (isLoose && (text.equals("t") || text.equals("f"))) {
        sink.writeString(text.equals("t") ? "true" : "false");
      } else if (isLoose && NUMBER.matcher(text).matches()) {
        sink.writeString(text);
      } else {
        JsonWriter.writeString(text, sink);
      }
      separator = ", ";
    }
    sink.writeByte('}');
    return sink.toString();
  }

  /** Stores a value in a row, which becomes not NULL. */
  public static void store(Hstore value, Vector target, int row) {
    var sink = new ByteSink(64);
    value.write(sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }
}
