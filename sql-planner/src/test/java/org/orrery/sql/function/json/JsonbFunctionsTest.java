package org.orrery.sql.function.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.JsonTrees.elements;
import static org.orrery.sql.function.JsonTrees.jsonb;
import static org.orrery.sql.function.JsonTrees.members;
import static org.orrery.sql.function.JsonTrees.print;
import static org.orrery.sql.function.Operand.array;
import static org.orrery.sql.function.Operand.bool;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.TypedCalls.assertRefused;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.JsonTrees;
import org.orrery.sql.function.Operand;

/** The functions, which work on the text of a {@code jsonb}, do what a walk of its tree does. */
class JsonbFunctionsTest {
  private static final int ROUNDS = 400;

  private static boolean contains(Object outer, Object inner) {
    if (outer instanceof Map<?, ?> map && inner instanceof Map<?, ?>) {
      return members(inner).entrySet().stream()
          .allMatch(
              each ->
                  map.containsKey(each.getKey())
                      && contains(at(outer, List.of(each.getKey())), each.getValue()));
    }
    if (outer instanceof List<?> all && inner instanceof List<?> wanted) {
      return wanted.stream().allMatch(each -> all.stream().anyMatch(one -> contains(one, each)));
    }
    return JsonTrees.isSame(outer, inner);
  }

  /** A value without some of its parts, and now and then with another part. */
  private static Object thinned(Draws draws, Object value) {
    if (value instanceof List<?>) {
      return draws.shuffled(elements(value)).stream()
          .filter(_ -> !draws.oneIn(3))
          .map(each -> thinned(draws, each))
          .toList();
    } else if (value instanceof Map<?, ?>) {
      Map<String, Object> members = members(value);
      members.keySet().removeIf(_ -> draws.oneIn(3));
      members.replaceAll((_, member) -> thinned(draws, member));
      return members;
    }
    return draws.oneIn(5) ? JsonTrees.draw(draws, 1) : value;
  }

  /** The steps to a part that exists. An element is counted from either end. */
  private static List<String> path(Draws draws, Object value) {
    List<String> steps =
        value instanceof List<?> list
            ? IntStream.range(-list.size(), list.size()).mapToObj(String::valueOf).toList()
            : List.copyOf(members(value).keySet());
    var path = new ArrayList<String>();
    if (!steps.isEmpty() && !draws.oneIn(5)) {
      path.add(draws.oneOf(steps));
      path.addAll(path(draws, at(value, path)));
    }
    return path;
  }

  private static Object at(Object value, List<String> path) {
    Object part = value;
    for (String step : path) {
      part =
          part instanceof List<?> list
              ? list.get(Math.floorMod(Integer.parseInt(step), list.size()))
              : Objects.requireNonNull(members(part).get(step));
    }
    return part;
  }

  /** A value with other parts in the place of one: none, or in an array several. */
  private static Object with(Object value, List<String> path, List<Object> parts) {
    List<Object> placed =
        path.size() == 1
            ? parts
            : List.of(with(at(value, path.subList(0, 1)), path.subList(1, path.size()), parts));
    if (value instanceof List<?> list) {
      int index = Math.floorMod(Integer.parseInt(path.getFirst()), list.size());
      List<Object> elements = elements(value);
      elements.remove(index);
      elements.addAll(index, placed);
      return elements;
    }
    Map<String, Object> members = members(value);
    members.remove(path.getFirst());
    placed.forEach(part -> members.put(path.getFirst(), part));
    return members;
  }

  private static Object withoutNulls(Object value) {
    if (value instanceof Map<?, ?>) {
      Map<String, Object> members = members(value);
      members.values().removeIf(JsonTrees.NULL::equals);
      members.replaceAll((_, member) -> withoutNulls(member));
      return members;
    }
    return value instanceof List<?>
        ? elements(value).stream().map(JsonbFunctionsTest::withoutNulls).toList()
        : value;
  }

  @Test
  void strippingLeavesNullsOnlyInArrays() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object value = JsonTrees.draw(draws, 3);

          assertThat(call("jsonb_strip_nulls", jsonb(value)))
              .hasToString(print(withoutNulls(value)));
        });
  }

  @Test
  void aMemberIsAddedInTheOrderOfKeysAndAnElementAtTheNearerEnd() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object value = JsonTrees.draw(draws, 3);
          Object added = JsonTrees.draw(draws, 1);
          var path = new ArrayList<>(path(draws, value));
          Object part = at(value, path);
          Map<String, Object> members = members(part);
          List<Object> elements = elements(part);
          String step =
              part instanceof List<?> ? draws.oneOf(List.of("-99", "99")) : JsonTrees.key(draws);
          members.put(step, added);
          elements.add(step.equals("99") ? elements.size() : 0, added);
          Object grown =
              part instanceof List<?> ? elements : part instanceof Map<?, ?> ? members : part;
          if (path.isEmpty()) {
            return;
          }
          Object expected = with(value, path, List.of(grown));
          path.add(step);

          assertThat(call("jsonb_set", jsonb(value), array("text", path), jsonb(added), bool(true)))
              .hasToString(print(expected));
        });
  }

  @Test
  void theTextIsCanonicalHoweverItWasLaidOut() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object value = JsonTrees.draw(draws, 3);

          assertThat(jsonb(value)).hasToString(print(value));
          assertThat(Operand.of("jsonb", call("jsonb_pretty", jsonb(value))))
              .hasToString(print(value));
        });
  }

  @Test
  void containmentIgnoresOrderAndRepetition() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object outer = JsonTrees.draw(draws, 3);
          Object inner = draws.oneIn(4) ? JsonTrees.draw(draws, 1) : thinned(draws, outer);
          boolean isElement =
              outer instanceof List<?> && !(inner instanceof List<?> || inner instanceof Map<?, ?>);
          boolean expected = contains(outer, isElement ? List.of(inner) : inner);

          assertThat(operate(jsonb(outer), "@>", jsonb(inner)).isTrue())
              .as("%s @> %s", print(outer), print(inner))
              .isEqualTo(expected);
          assertThat(operate(jsonb(inner), "<@", jsonb(outer)).isTrue()).isEqualTo(expected);
        });
  }

  @Test
  void concatenationMergesObjectsAndJoinsAllElse() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object left = JsonTrees.draw(draws, 2);
          Object right = JsonTrees.draw(draws, 2);
          Map<String, Object> merged = members(left);
          merged.putAll(members(right));
          List<Object> joined = elements(left);
          joined.addAll(elements(right));

          assertThat(operate(jsonb(left), "||", jsonb(right)))
              .hasToString(
                  print(left instanceof Map<?, ?> && right instanceof Map<?, ?> ? merged : joined));
        });
  }

  @Test
  void aKeyIsAMembersNameOrAStringAmongTheElements() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object value = JsonTrees.draw(draws, 2);
          String key = JsonTrees.key(draws);
          Map<String, Object> members = members(value);
          List<Object> elements = elements(value);
          boolean isThere = members.remove(key) != null || elements.removeIf(key::equals);

          assertThat(operate(jsonb(value), "?", text(key)).isTrue()).isEqualTo(isThere);
          if (value instanceof Map<?, ?> || value instanceof List<?>) {
            assertThat(operate(jsonb(value), "-", text(key)))
                .hasToString(print(value instanceof List<?> ? elements : members));
          } else {
            assertRefused("22023", () -> operate(jsonb(value), "-", text(key)));
          }
        });
  }

  @Test
  void aPathReadsAndChangesOnePart() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Object value = JsonTrees.draw(draws, 3);
          Object other = JsonTrees.draw(draws, 1);
          List<String> path = path(draws, value);
          Operand steps = array("text", path);
          Object part = at(value, path);

          assertThat(operate(jsonb(value), "#>", steps)).hasToString(print(part));
          assertThat(operate(Operand.of("json", print(value)), "#>", steps))
              .hasToString(print(part));
          if (path.isEmpty()) {
            return;
          }
          assertThat(operate(jsonb(value), "#-", steps))
              .hasToString(print(with(value, path, List.of())));
          assertThat(call("jsonb_set", jsonb(value), steps, jsonb(other), bool(false)))
              .hasToString(print(with(value, path, List.of(other))));
          if (at(value, path.subList(0, path.size() - 1)) instanceof List<?>) {
            assertThat(call("jsonb_insert", jsonb(value), steps, jsonb(other), bool(true)))
                .hasToString(print(with(value, path, List.of(part, other))));
          }
        });
  }
}
