package org.orrery.sql.function.json.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.JsonTrees.jsonb;
import static org.orrery.sql.function.JsonTrees.print;
import static org.orrery.sql.function.Operand.bool;
import static org.orrery.sql.function.TypedCalls.call;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.json.path.JsonPath;
import org.orrery.sql.function.JsonTrees;
import org.orrery.sql.function.Operand;

/** A path that is followed through a text finds what it finds in the tree. */
class TextPathTest {
  private static final List<String> COMPARISONS =
      List.of(" == ", " != ", " < ", " <= ", " > ", " >= ");

  private static String path(Draws draws, String start, int depth) {
    return start + String.join("", draws.list(0, 2, () -> accessor(draws, depth)));
  }

  private static String accessor(Draws draws, int depth) {
    return depth > 0 && draws.oneIn(2)
        ? " ? (" + predicate(draws, "@", depth - 1) + ")"
        : draws.oneOf("." + print(JsonTrees.key(draws)), "[*]", "[" + draws.between(0, 2) + "]");
  }

  private static String predicate(Draws draws, String start, int depth) {
    return switch (depth == 0 ? 0 : draws.between(0, 3)) {
      case 0 ->
          path(draws, start, depth) + draws.oneOf(COMPARISONS) + print(JsonTrees.draw(draws, 0));
      case 1 -> "exists (" + path(draws, start, depth) + ")";
      case 2 -> "!(" + predicate(draws, start, depth - 1) + ")";
      default ->
          predicate(draws, start, depth - 1)
              + draws.oneOf(" && ", " || ")
              + predicate(draws, start, depth - 1);
    };
  }

  /** A call with variables builds the tree. */
  private static void assertSameAsInTree(String function, Object value, String path) {
    Operand parsed = Operand.of("jsonpath", path);
    assertThat(call(function, jsonb(value), parsed, jsonb(Map.of()), bool(false)))
        .as("%s of %s in %s", function, path, print(value))
        .hasToString(
            call(function, jsonb(value), parsed, jsonb(Map.of("a", true)), bool(false)).toString());
  }

  @Test
  void pathsFindTheSameItems() {
    Draws.repeat(
        2000,
        draws -> {
          Object value = JsonTrees.draw(draws, draws.between(0, 3));
          String path = path(draws, "$", 2);

          assertThat(TextPath.array(JsonPath.parse(path))).as(path).isNotNull();
          assertSameAsInTree("jsonb_path_query_array", value, path);
          assertSameAsInTree("jsonb_path_query_first", value, path);
          assertSameAsInTree("jsonb_path_exists", value, path);
        });
  }

  @Test
  void predicatesHaveTheSameOfThreeValues() {
    Draws.repeat(
        3000,
        draws -> {
          String predicate = predicate(draws, "$", 2);

          assertThat(TextPath.match(JsonPath.parse(predicate))).as(predicate).isNotNull();
          assertSameAsInTree(
              "jsonb_path_match", JsonTrees.draw(draws, draws.between(0, 2)), predicate);
        });
  }

  @Test
  void numbersCompareByTheirValues() {
    Draws.repeat(
        2000,
        draws ->
            assertSameAsInTree(
                "jsonb_path_match", number(draws), "$" + draws.oneOf(COMPARISONS) + number(draws)));
  }

  private static BigDecimal number(Draws draws) {
    return new BigDecimal(
        draws.oneOf("", "-") + draws.word("019", 1, 3) + "e" + draws.between(-3, 1));
  }
}
