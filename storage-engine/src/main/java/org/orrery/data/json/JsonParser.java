package org.orrery.data.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;

/** Parses JSON by recursive descent over {@link JsonLexer}. One object parses one text. */
public final class JsonParser {

  /** The deepest nesting. */
  public static final int DEPTH_MAX = 20_000;

  /** How often the heap is looked at, in values of a tree. */
  private static final int VALUES_A_LOOK = 8192;

  /** What a value takes with its name, roughly: many times its text. */
  private static final long VALUE_BYTES = 256;

  private final JsonLexer lexer;
  private final boolean buildsValues;
  private int depth;
  private int values;

  private JsonParser(String text, boolean buildsValues) {
    this.lexer = new JsonLexer(text, buildsValues);
    this.buildsValues = buildsValues;
  }

  /**
   * Parses a text into a tree.
   *
   * @throws OrreryException {@code 22P02}, or {@code 22P05} for a zero character; {@code 53200}
   *     when the heap has no room for the tree
   */
  public static JsonValue parse(String text) {
    var parser = new JsonParser(text, true);
    return parser.document();
  }

  /**
   * Checks that a text is JSON.
   *
   * @throws OrreryException {@code 22P02}
   */
  static void validate(String text) {
    new JsonParser(text, false).document();
  }

  private JsonValue document() {
    lexer.next();
    JsonValue value = value();
    if (lexer.token() != JsonLexer.Token.END) {
      throw lexer.unexpected("Expected end of input, but found");
    }
    return value;
  }

  private JsonValue value() {
    if (buildsValues && ++values % VALUES_A_LOOK == 0) {
      HeapGuard.require(VALUES_A_LOOK * VALUE_BYTES);
    }
    return switch (lexer.token()) {
      case OPEN_BRACE -> object();
      case OPEN_BRACKET -> array();
      case STRING -> advance(new JsonValue.JsonString(lexer.string()));
      case NUMBER ->
          advance(
              buildsValues
                  ? new JsonValue.JsonNumber(JsonNumbers.parse(lexer.text()))
                  : JsonValue.JsonNull.INSTANCE);
      case TRUE -> advance(new JsonValue.JsonBoolean(true));
      case FALSE -> advance(new JsonValue.JsonBoolean(false));
      case NULL -> advance(JsonValue.JsonNull.INSTANCE);
      case CLOSE_BRACE, CLOSE_BRACKET, COMMA, COLON, END ->
          throw lexer.unexpected("Expected JSON value, but found");
    };
  }

  private JsonValue advance(JsonValue value) {
    lexer.next();
    return value;
  }

  private void enter() {
    if (++depth > DEPTH_MAX) {
      throw OrreryException.tooDeep();
    }
  }

  private JsonValue array() {
    enter();
    lexer.next();
    List<JsonValue> elements = new ArrayList<>();
    if (lexer.token() != JsonLexer.Token.CLOSE_BRACKET) {
      add(elements, value());
      while (lexer.token() == JsonLexer.Token.COMMA) {
        lexer.next();
        add(elements, value());
      }
      if (lexer.token() != JsonLexer.Token.CLOSE_BRACKET) {
        throw lexer.unexpected("Expected \",\" or \"]\", but found");
      }
    }
    depth--;
    return advance(new JsonValue.JsonArray(elements));
  }

  private void add(List<JsonValue> elements, JsonValue element) {
    if (buildsValues) {
      elements.add(element);
    }
  }

  private JsonValue object() {
    enter();
    lexer.next();
    var members = new Members();
    if (lexer.token() != JsonLexer.Token.CLOSE_BRACE) {
      member(members, "Expected string or \"}\", but found");
      while (lexer.token() == JsonLexer.Token.COMMA) {
        lexer.next();
        member(members, "Expected string, but found");
      }
      if (lexer.token() != JsonLexer.Token.CLOSE_BRACE) {
        throw lexer.unexpected("Expected \",\" or \"}\", but found");
      }
    }
    depth--;
    return advance(new JsonValue.JsonObject(members.inOrder()));
  }

  /** Members of an object, which mostly come in jsonb's order. */
  private static final class Members {
    private final LinkedHashMap<String, JsonValue> values = new LinkedHashMap<>();
    private @Nullable String last;
    private boolean isInOrder = true;

    void put(String key, JsonValue value) {
      isInOrder &= last == null || compareKeys(last, key) < 0;
      last = key;
      values.put(key, value);
    }

    SequencedMap<String, JsonValue> inOrder() {
      if (isInOrder) {
        return values;
      }
      var sorted = new TreeMap<String, JsonValue>(JsonParser::compareKeys);
      sorted.putAll(values);
      return new LinkedHashMap<>(sorted);
    }
  }

  private void member(Members members, String expectation) {
    if (lexer.token() != JsonLexer.Token.STRING) {
      throw lexer.unexpected(expectation);
    }
    String key = lexer.string();
    lexer.next();
    if (lexer.token() != JsonLexer.Token.COLON) {
      throw lexer.unexpected("Expected \":\", but found");
    }
    lexer.next();
    JsonValue value = value();
    if (buildsValues) {
      members.put(key, value);
    }
  }

  /** The order of keys in jsonb and hstore: by length in bytes, then by bytes. */
  public static int compareKeys(String a, String b) {
    int order = Integer.compare(utf8Length(a), utf8Length(b));
    for (int i = 0; order == 0 && i < a.length() && i < b.length(); i++) {
      // UTF-8 is in the order of code points, UTF-16 is not.
      if (a.charAt(i) != b.charAt(i)) {
        return Integer.compare(a.codePointAt(i), b.codePointAt(i));
      }
    }
    return order;
  }

  private static int utf8Length(String text) {
    int length = text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      // Each half of a pair takes two bytes.
      length += c < 0x80 ? 0 : c < 0x800 || Character.isSurrogate(c) ? 1 : 2;
    }
    return length;
  }
}
