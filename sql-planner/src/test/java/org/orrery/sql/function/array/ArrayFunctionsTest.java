package org.orrery.sql.function.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.array;
import static org.orrery.sql.function.Operand.int4;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.operate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Operand;

/** Arrays of one dimension behave as lists whose subscripts begin anywhere. */
class ArrayFunctionsTest {
  private static final int ROUNDS = 300;

  private static @Nullable Integer element(Draws draws) {
    return draws.oneIn(5) ? null : (Integer) draws.between(0, 5);
  }

  private static List<@Nullable Integer> elements(Draws draws) {
    return draws.<@Nullable Integer>list(0, draws.oneIn(5) ? 40 : 6, () -> element(draws));
  }

  private static Operand from(int low, List<@Nullable Integer> elements) {
    Operand plain = array("int4", elements);
    return elements.isEmpty()
        ? plain
        : Operand.of("_int4", "[%d:%d]=%s".formatted(low, low + elements.size() - 1, plain));
  }

  private static void assertIs(Operand actual, int low, List<@Nullable Integer> expected) {
    assertThat(actual).hasToString(from(low, expected).toString());
  }

  @Test
  void changesKeepTheLowerBound() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<@Nullable Integer> list = elements(draws);
          List<@Nullable Integer> more = elements(draws);
          int low = list.isEmpty() ? 1 : draws.between(-3, 3);
          Integer element = element(draws);
          Operand given = from(low, list);
          Operand value = Operand.of("int4", element);

          var replaced = new ArrayList<@Nullable Integer>(list);
          replaced.replaceAll(each -> Objects.equals(each, element) ? (Integer) 9 : each);
          assertIs(call("array_replace", given, value, int4(9)), low, replaced);
          replaced.removeIf(each -> Objects.equals(each, 9));
          assertIs(call("array_remove", given, value), low, replaced);
          list.add(element);
          Operand appended = call("array_append", given, value);
          assertIs(appended, low, list);
          list.addFirst(element);
          Operand prepended = call("array_prepend", value, appended);
          assertIs(prepended, low, list);
          list.addAll(more);
          assertIs(call("array_cat", prepended, from(7, more)), low, list);
        });
  }

  @Test
  void searchesGiveSubscriptsAndFindNulls() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<@Nullable Integer> list = elements(draws);
          int low = draws.between(-3, 3);
          int start = draws.between(-5, 8);
          Integer element = element(draws);
          Operand value = Operand.of("int4", element);
          List<Integer> found =
              IntStream.range(0, list.size())
                  .filter(i -> Objects.equals(list.get(i), element))
                  .mapToObj(i -> i + low)
                  .toList();

          assertThat(call("array_positions", from(low, list), value))
              .hasToString(array("int4", found).toString());
          assertThat(call("array_position", from(low, list), value, int4(start)))
              .hasToString(
                  found.stream()
                      .filter(i -> i >= start)
                      .findFirst()
                      .map(String::valueOf)
                      .orElse("NULL"));
        });
  }

  @Test
  void noArrayContainsNull() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<@Nullable Integer> a = elements(draws);
          List<@Nullable Integer> b = elements(draws);
          long shared = b.stream().filter(each -> each != null && a.contains(each)).count();

          assertThat(operate(from(0, a), "@>", from(3, b)).isTrue()).isEqualTo(shared == b.size());
          assertThat(operate(from(0, b), "<@", from(3, a)).isTrue()).isEqualTo(shared == b.size());
          assertThat(operate(from(0, a), "&&", from(3, b)).isTrue()).isEqualTo(shared > 0);
        });
  }

  @Test
  void aSliceIsCutToTheBoundsAndBeginsAtOne() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<@Nullable Integer> list = elements(draws);
          int low = draws.between(-3, 3);
          int first = draws.between(-5, 8);
          int last = draws.between(-5, 8);
          List<Boolean> isGiven = List.of(!draws.oneIn(4), !draws.oneIn(4));
          int from = isGiven.getFirst() ? Math.clamp(first - low, 0, list.size()) : 0;
          int to = isGiven.getLast() ? Math.clamp(last - low + 1, from, list.size()) : list.size();

          Operand slice =
              call(
                  ArraySlices.function(BuiltinTypes.INT4_ARRAY, isGiven),
                  from(low, list),
                  int4(first),
                  int4(last));

          assertIs(slice, 1, list.subList(from, to));
        });
  }

  @Test
  void aTextIsSplitWhereItWasJoined() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<String> words = draws.list(2, 5, () -> draws.word("aä\"\\{ ,", 0, 3));
          String separator = draws.oneOf(";", "→", "<>");

          Operand joined = call("array_to_string", array("text", words), text(separator));

          assertThat(joined).hasToString(String.join(separator, words));
          assertThat(call("string_to_array", joined, text(separator)))
              .hasToString(array("text", words).toString());
        });
  }
}
