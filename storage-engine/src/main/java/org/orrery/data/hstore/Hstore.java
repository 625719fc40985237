package org.orrery.data.hstore;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.json.JsonParser;
import org.orrery.data.text.CharacterTypes;

/**
 * A value of {@code hstore}: texts by keys, some of them NULL. In memory and on the wire: int32
 * count, then of each pair int32 length and UTF-8 of the key and of the value, -1 for NULL; short
 * keys first, so that equal values are equal bytes.
 *
 * @param pairs in that order
 * @see <a href="https://www.postgresql.org/docs/15/hstore.html">PostgreSQL, F.18</a>
 */
public record Hstore(TreeMap<String, @Nullable String> pairs) {

  /** Without pairs. */
  public Hstore() {
    this(new TreeMap<>(JsonParser::compareKeys));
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

  /** Reads the text form. */
  private static final class Parser {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    private final String text;
    private int at;
    private boolean wasQuoted;

    Parser(String text) {
      this.text = text;
    }

    Hstore parse() {
      var result = new Hstore();
      skipBlanks();
      for (int count = 1; at < text.length(); count++) {
        HeapGuard.listed(count);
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
      wasQuoted = at < text.length() && text.charAt(at) == '"';
      at += wasQuoted ? 1 : 0;
      int start = at;
      for (; at < text.length() && !isEnd(text.charAt(at), isKey, at == start); at++) {
        if (text.charAt(at) == '\\' && ++at == text.length()) {
          throw unexpected();
        }
      }
      if (at == (wasQuoted ? text.length() : start)) {
        throw unexpected();
      }
      String word = text.substring(start, at);
      at += wasQuoted ? 1 : 0;
      return word.indexOf('\\') < 0 ? word : ESCAPE.matcher(word).replaceAll("$1");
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

  /** Stores a value in a row, which becomes not NULL. */
  public static void store(Hstore value, Vector target, int row) {
    var sink = new ByteSink(256);
    value.write(sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }
}
