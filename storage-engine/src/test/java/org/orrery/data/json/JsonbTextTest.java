package org.orrery.data.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Draws;

/** The pass over bytes gives the text of the parser's tree, or the parser's error. */
class JsonbTextTest {
  private static final int ROUNDS = 4000;
  private static final List<String> KEYS =
      List.of("", "a", "b", "ab", "a!", "é", "z", "😀", "a b c");
  private static final List<String> SCALARS =
      List.of(
          "true",
          "false",
          "null",
          "0",
          "-7",
          "10",
          "1.50",
          "-0.25",
          "0.00",
          "\"\"",
          "\"é, {\"",
          "\"\\\"\\\\\\n\"");
  private static final List<String> RARE =
      List.of(
          "-0",
          "-0.0",
          "1e3",
          "1.5E-2",
          "1e999999",
          "\"\\/\"",
          "\"\\u00e9\"",
          "\"\\u0000\"",
          "{\"\\n\":1,\"b\":2}");

  @Test
  void anyLayoutAndOrderOfKeys() {
    Draws.repeat(ROUNDS, draws -> assertSame(value(draws, 4)));
  }

  @Test
  void damagedTexts() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          var text = new StringBuilder(value(draws, 2).replace("😀", "x"));
          int at = draws.between(0, text.length());
          text.replace(at, at + draws.between(0, 2), draws.word("{}[],:\"\\.-0e1t \n\f", 0, 2));
          assertSame(
              draws.oneIn(8) ? text.substring(0, Math.min(at, text.length())) : text.toString());
        });
  }

  @Test
  void valuesBeyondThePass() {
    assertSame("{\"b\":1,\"a\":[".repeat(40) + "]}".repeat(40));
    assertSame("9".repeat(140_000));
    assertSame(
        IntStream.range(0, 3000)
            .mapToObj(i -> "\"" + i * 7919 % 2000 + "\":" + i)
            .collect(Collectors.joining(",", "{", "}")));
  }

  private static void assertSame(String text) {
    byte[] bytes = ("1" + text + "1").getBytes(StandardCharsets.UTF_8);

    assertThat(outcome(() -> JsonbText.of(bytes, 1, bytes.length - 1).toString()))
        .as(text)
        .isEqualTo(outcome(() -> JsonParser.parse(text).toText()));
  }

  private static String outcome(Supplier<String> text) {
    try {
      return text.get();
    } catch (OrreryException e) {
      return "refused: " + e.getMessage();
    }
  }

  private static String value(Draws draws, int depth) {
    String value;
    if (depth == 0 || draws.oneIn(3)) {
      value = draws.oneOf(draws.oneIn(30) ? RARE : SCALARS);
    } else if (draws.oneIn(3)) {
      value = "[" + String.join(",", draws.list(0, 3, () -> value(draws, depth - 1))) + "]";
    } else {
      value = "{" + String.join(",", draws.list(0, 5, () -> member(draws, depth))) + "}";
    }
    return draws.word(" \t\r\n", 0, 1) + value + draws.word(" ", 0, 1);
  }

  private static String member(Draws draws, int depth) {
    return "\"" + draws.oneOf(KEYS) + "\"" + draws.word(" ", 0, 1) + ":" + value(draws, depth - 1);
  }
}
