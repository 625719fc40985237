package org.orrery.sql.contrib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.orrery.sql.function.Operand.array;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.operate;
import static org.orrery.sql.function.TypedCalls.rows;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** The types of extensions behave as the maps, sets, paths and boxes that they stand for. */
class ContainersTest {
  private static final int ROUNDS = 200;

  private static String word(Draws draws) {
    return draws.oneOf("a", "b", "", "NULL", "a b", "\"", "=>", "\\", ",", "ä");
  }

  private static Map<String, @Nullable String> pairs(Draws draws) {
    var pairs = new LinkedHashMap<String, @Nullable String>();
    for (String key : draws.list(0, 5, () -> word(draws))) {
      pairs.put(key, draws.oneIn(4) ? null : draws.oneOf("a", word(draws)));
    }
    return pairs;
  }

  /** An {@code hstore} that has been through its text. */
  private static Operand hstore(Map<String, @Nullable String> pairs) {
    return Operand.of(
        "hstore", call("hstore", array("text", pairs.keySet()), array("text", pairs.values())));
  }

  private static void assertHas(Operand hstore, Map<String, @Nullable String> expected) {
    var pairs = new HashMap<String, @Nullable String>();
    for (List<Operand> row : rows("each", hstore)) {
      pairs.put(
          row.getFirst().toString(), row.getLast().isNull() ? null : row.getLast().toString());
    }
    assertThat(pairs).isEqualTo(expected);
  }

  @Test
  void anHstoreIsAMap() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Map<String, @Nullable String> a = pairs(draws);
          Map<String, @Nullable String> b = pairs(draws);
          String key = word(draws);
          var merged = new HashMap<String, @Nullable String>(a);
          merged.putAll(b);
          var rest = new HashMap<String, @Nullable String>(a);
          rest.entrySet().removeAll(b.entrySet());

          assertHas(operate(hstore(a), "||", hstore(b)), merged);
          assertHas(operate(hstore(a), "-", hstore(b)), rest);
          assertThat(operate(hstore(a), "<@", hstore(b)).isTrue()).isEqualTo(rest.isEmpty());
          assertThat(operate(hstore(a), "?", text(key)).isTrue()).isEqualTo(a.containsKey(key));
          assertThat(call("defined", hstore(a), text(key)).isTrue()).isEqualTo(a.get(key) != null);
        });
  }

  @Test
  void arraysOfIntegersCombineAsSortedSets() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<Integer> a = draws.list(0, 8, () -> draws.between(-3, 5));
          List<Integer> b = draws.list(0, 8, () -> draws.between(-3, 5));

          Map.<String, IntPredicate>of(
                  "|", each -> a.contains(each) || b.contains(each),
                  "&", each -> a.contains(each) && b.contains(each),
                  "-", each -> a.contains(each) && !b.contains(each))
              .forEach(
                  (symbol, isMember) ->
                      assertThat(operate(array("int4", a), symbol, array("int4", b)))
                          .hasToString(
                              array(
                                      "int4",
                                      IntStream.rangeClosed(-3, 5)
                                          .filter(isMember)
                                          .boxed()
                                          .toList())
                                  .toString()));
        });
  }

  private static Operand ltree(List<String> labels) {
    return Operand.of("ltree", String.join(".", labels));
  }

  @Test
  void pathsAreOrderedAndNestedLabelByLabel() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<String> a = draws.list(1, 4, () -> draws.oneOf("a", "a", "a_", "a0", "b"));
          List<String> b = draws.list(1, 4, () -> draws.oneOf("a", "a", "a_", "a0", "b"));
          int mismatch = Arrays.mismatch(a.toArray(), b.toArray());
          int shared = mismatch < 0 ? a.size() : mismatch;

          assertThat(operate(ltree(a), "<", ltree(b)).isTrue())
              .isEqualTo(Arrays.compare(a.toArray(String[]::new), b.toArray(String[]::new)) < 0);
          assertThat(operate(ltree(a), "@>", ltree(b)).isTrue()).isEqualTo(shared == a.size());
          assertThat(call("index", ltree(a), ltree(b)).asLong())
              .isEqualTo(Collections.indexOfSubList(a, b));
          assertThat(call("lca", ltree(a), ltree(b)))
              .hasToString(
                  String.join(
                      ".", a.subList(0, Math.min(shared, Math.min(a.size(), b.size()) - 1))));
        });
  }

  /** A rectangle by two corners in any order, with its points on a grid. */
  private record Rectangle(int x1, int y1, int x2, int y2) {
    static Rectangle draw(Draws draws) {
      return new Rectangle(
          draws.between(-3, 3), draws.between(-3, 3), draws.between(-3, 3), draws.between(-3, 3));
    }

    Operand cube() {
      return Operand.of("cube", Operand.of("cube", "(%d,%d),(%d,%d)".formatted(x1, y1, x2, y2)));
    }

    List<List<Integer>> points() {
      return IntStream.rangeClosed(Math.min(x1, x2), Math.max(x1, x2))
          .boxed()
          .flatMap(
              x ->
                  IntStream.rangeClosed(Math.min(y1, y2), Math.max(y1, y2))
                      .mapToObj(y -> List.of(x, y)))
          .toList();
    }
  }

  @Test
  void cubesRelateAsTheirPoints() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Rectangle a = Rectangle.draw(draws);
          Rectangle b = Rectangle.draw(draws);
          List<List<Integer>> inner = b.points();
          double nearest =
              a.points().stream()
                  .flatMapToDouble(
                      p ->
                          inner.stream()
                              .mapToDouble(
                                  q ->
                                      Math.hypot(
                                          p.getFirst() - q.getFirst(), p.getLast() - q.getLast())))
                  .min()
                  .orElseThrow();

          assertThat(operate(a.cube(), "<->", b.cube()).asDouble())
              .isCloseTo(nearest, within(1e-12));
          assertThat(operate(a.cube(), "&&", b.cube()).isTrue()).isEqualTo(nearest == 0);
          assertThat(operate(a.cube(), "@>", b.cube()).isTrue())
              .isEqualTo(a.points().containsAll(inner));
          assertThat(operate(call("cube_union", a.cube(), b.cube()), "@>", b.cube()).isTrue())
              .isTrue();
        });
  }
}
