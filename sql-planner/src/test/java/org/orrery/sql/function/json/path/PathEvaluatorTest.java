package org.orrery.sql.function.json.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.JsonTrees.elements;
import static org.orrery.sql.function.JsonTrees.jsonb;
import static org.orrery.sql.function.JsonTrees.members;
import static org.orrery.sql.function.JsonTrees.print;
import static org.orrery.sql.function.Operand.bool;
import static org.orrery.sql.function.TypedCalls.call;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.JsonTrees;
import org.orrery.sql.function.Operand;

/** A lax path finds what its steps find one after the other, also after it was printed and read. */
class PathEvaluatorTest {
  private record Step(String source, Function<Object, Stream<Object>> apply) {}

  private static Step step(Draws draws) {
    String key = JsonTrees.key(draws);
    int from = draws.between(0, 2);
    int count = draws.between(1, 3);
    Object scalar = JsonTrees.draw(draws, 0);
    Function<Object, Stream<Object>> member =
        item ->
            elements(item).stream()
                .map(JsonTrees::members)
                .flatMap(each -> Stream.ofNullable(each.get(key)));
    return draws.oneOf(
        new Step("." + print(key), member),
        new Step(
            ".*", item -> elements(item).stream().flatMap(each -> members(each).values().stream())),
        new Step("[*]", item -> elements(item).stream()),
        new Step("[last]", item -> elements(item).reversed().stream().limit(1)),
        new Step(
            "[%d to %d]".formatted(from, from + count - 1),
            item -> elements(item).stream().skip(from).limit(count)),
        new Step(".size()", item -> Stream.of(new BigDecimal(elements(item).size()))),
        new Step(
            " ? (exists (@." + print(key) + "))",
            item ->
                elements(item).stream().filter(each -> member.apply(each).findAny().isPresent())),
        new Step(
            " ? (@ == " + print(scalar) + ")",
            item ->
                elements(item).stream()
                    .filter(
                        each ->
                            elements(each).stream()
                                .anyMatch(one -> JsonTrees.isSame(one, scalar)))));
  }

  private static Operand query(Object value, Operand path) {
    return call("jsonb_path_query_array", jsonb(value), path, jsonb(Map.of()), bool(false));
  }

  @Test
  void laxStepsUnwrapAndWrapArrays() {
    Draws.repeat(
        1000,
        draws -> {
          Object value = JsonTrees.draw(draws, 3);
          var source = new StringBuilder("$");
          List<Object> found = List.of(value);
          for (Step step : draws.list(1, 3, () -> step(draws))) {
            source.append(step.source);
            found = found.stream().flatMap(step.apply).toList();
          }

          Operand path = Operand.of("jsonpath", Operand.of("jsonpath", source));

          assertThat(query(value, path))
              .as("%s of %s", source, print(value))
              .hasToString(print(found));
        });
  }

  private record Term(String source, long value) {
    static Term draw(Draws draws, int depth) {
      if (depth == 0 || draws.oneIn(4)) {
        int value = draws.between(-9, 9);
        return draws.oneIn(4) ? new Term("$", 7) : new Term("(" + value + ")", value);
      }
      Term a = draw(draws, depth - 1);
      Term b = draw(draws, depth - 1);
      String both = "(" + a.source + " %s " + b.source + ")";
      return draws.oneOf(
          new Term(both.formatted("+"), a.value + b.value),
          new Term(both.formatted("-"), a.value - b.value),
          new Term(both.formatted("*"), a.value * b.value),
          new Term("(-" + a.source + ")", -a.value),
          new Term(a.source + ".abs()", Math.abs(a.value)));
    }
  }

  @Test
  void printingKeepsTheParenthesesThatMatter() {
    Draws.repeat(
        500,
        draws -> {
          Term term = Term.draw(draws, 3);

          Operand path = Operand.of("jsonpath", Operand.of("jsonpath", term.source));

          assertThat(query(7, path))
              .as("%s as %s", term.source, path)
              .hasToString("[" + term.value + "]");
        });
  }
}
