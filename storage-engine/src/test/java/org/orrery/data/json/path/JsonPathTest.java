package org.orrery.data.json.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.json.JsonValue;

/** A path is stored as the text that it prints, so that text must parse to the same path. */
class JsonPathTest {

  private static String string(Draws draws) {
    return new JsonValue.JsonString(draws.word("a \"\\\n\t\u0001$.é😀", 0, 3)).toText();
  }

  private static String value(Draws draws, int depth) {
    String start =
        switch (draws.between(depth > 0 ? 0 : 3, 5)) {
          case 0 ->
              "("
                  + value(draws, depth - 1)
                  + draws.oneOf("+", "-", " * ", " / ", "%")
                  + value(draws, depth - 1)
                  + ")";
          case 1 -> "(" + draws.oneOf("-", "+") + value(draws, depth - 1) + ")";
          case 2 -> "(" + predicate(draws, depth - 1) + ")" + accessor(draws, 0);
          case 3 -> draws.oneOf("(0)", "(1.50)", "(2e3)", "(.5e-2)", "true", "null", string(draws));
          case 4 -> "$" + string(draws);
          default -> "($)";
        };
    return start + String.join("", draws.list(0, 2, () -> accessor(draws, depth)));
  }

  private static String accessor(Draws draws, int depth) {
    return switch (draws.between(depth > 0 ? 0 : 2, 5)) {
      case 0 -> "?(" + predicate(draws, depth - 1) + ")";
      case 1 -> "[" + value(draws, depth - 1) + draws.oneOf("", " to last", ", last - 1") + "]";
      case 2 -> "." + string(draws);
      case 3 -> ".**" + draws.oneOf("", "{0}", "{1 to 3}", "{2 to last}", "{last}", "{last to 1}");
      case 4 -> ".datetime(" + draws.oneOf("", string(draws)) + ")";
      default -> draws.oneOf(".*", "[*]", ".size()", ".keyvalue()", "?(@ > 1)");
    };
  }

  private static String predicate(Draws draws, int depth) {
    return switch (draws.between(depth > 0 ? 0 : 3, 6)) {
      case 0 ->
          "("
              + predicate(draws, depth - 1)
              + draws.oneOf("&&", "||")
              + predicate(draws, depth - 1)
              + ")";
      case 1 -> "!(" + predicate(draws, depth - 1) + ")";
      case 2 -> "(" + predicate(draws, depth - 1) + ") is unknown";
      case 3 -> "exists(" + value(draws, depth) + ")";
      case 4 -> value(draws, depth) + " starts with " + string(draws);
      case 5 -> value(draws, depth) + " like_regex \"a+\"" + draws.oneOf("", " flag \"qi\"");
      default -> value(draws, depth) + draws.oneOf("==", "<>", "<", ">=") + value(draws, depth);
    };
  }

  private static String path(Draws draws) {
    return draws.oneOf("", "lax ", "strict ")
        + (draws.oneIn(2) ? value(draws, 2) : predicate(draws, 2));
  }

  @Test
  void aPrintedPathParsesToItself() {
    Draws.repeat(
        1_000,
        draws -> {
          String text = path(draws);
          JsonPath path = JsonPath.parse(text);
          assertThat(JsonPath.parse(path.toString())).as(text).isEqualTo(path);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\\x00\"", "$.a\\x00", "\"\\u{0}\""})
  void aPathHasNoZeroCharacter(String path) {
    assertThatThrownBy(() -> JsonPath.parse(path))
        .hasMessage("unsupported Unicode escape sequence");
  }

  @Test
  void aDamagedPathIsRefusedOrStillParsesToItself() {
    Draws.repeat(
        2_000,
        draws -> {
          var text = new StringBuilder(path(draws).replace("😀", ""));
          int at = draws.between(0, text.length() - 1);
          text.replace(at, at + draws.between(0, 2), draws.word("()[]{}\"\\.$@-e1u", 0, 2));
          JsonPath path;
          try {
            path = JsonPath.parse(text.toString());
          } catch (OrreryException e) {
            assertThat(e.code()).as("%s", text).isIn("42601", "22P02", "22P05", "2201B");
            return;
          }
          assertThat(JsonPath.parse(path.toString())).as("%s", text).isEqualTo(path);
        });
  }
}
