package org.orrery.sql.function.scalar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.int4;
import static org.orrery.sql.function.TypedCalls.aggregate;
import static org.orrery.sql.function.TypedCalls.assertRefused;
import static org.orrery.sql.function.TypedCalls.operate;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Ranges and multiranges of integers behave as the sets of their members. */
class RangeFunctionsTest {
  /** Bounds lie between 0 and this number, so each of these two stands for an infinity. */
  private static final int END = 12;

  private record Drawn(Operand operand, BitSet members) {
    int low() {
      return members.nextSetBit(0);
    }

    int high() {
      return members.length() - 1;
    }

    boolean isRange() {
      return operand.type().name().equals("int4range");
    }
  }

  private static Drawn range(Draws draws) {
    int low = draws.between(2, END - 2);
    int high = draws.between(low, END - 2);
    String left = draws.oneOf("(", "[" + low, "[" + low, "(" + low, "(" + low);
    String right = draws.oneOf(")", high + "]", high + "]", high + ")", high + ")");
    int from = left.length() == 1 ? 0 : left.startsWith("[") ? low : low + 1;
    int to = right.length() == 1 ? END + 1 : right.endsWith("]") ? high + 1 : high;
    var members = new BitSet();
    members.set(from, Math.max(from, to));
    return new Drawn(Operand.of("int4range", left + "," + right), members);
  }

  private static Drawn multirange(Draws draws) {
    var members = new BitSet();
    var literal = new StringJoiner(",", "{", "}");
    for (Drawn range : draws.list(0, 4, () -> range(draws))) {
      members.or(range.members);
      literal.add(range.operand.toString());
    }
    return new Drawn(Operand.of("int4multirange", literal), members);
  }

  /** The canonical texts of a set's runs. */
  private static List<String> runs(BitSet members) {
    var runs = new ArrayList<String>();
    for (int from = members.nextSetBit(0); from >= 0; ) {
      int to = members.nextClearBit(from);
      runs.add((from == 0 ? "(" : "[" + from) + "," + (to > END ? "" : to) + ")");
      from = members.nextSetBit(to);
    }
    return runs;
  }

  private static BitSet combined(Drawn a, String symbol, Drawn b) {
    var members = (BitSet) a.members.clone();
    switch (symbol) {
      case "+" -> members.or(b.members);
      case "*" -> members.and(b.members);
      default -> members.andNot(b.members);
    }
    return members;
  }

  @Test
  void relationsHoldAsBetweenSets() {
    Draws.repeat(
        600,
        draws -> {
          Drawn a = draws.oneIn(2) ? range(draws) : multirange(draws);
          Drawn b = draws.oneIn(2) ? range(draws) : multirange(draws);
          boolean hasBoth = !a.members.isEmpty() && !b.members.isEmpty();

          Map.of(
                  "@>", combined(b, "-", a).isEmpty(),
                  "<@", combined(a, "-", b).isEmpty(),
                  "&&", a.members.intersects(b.members),
                  "<<", hasBoth && a.high() < b.low(),
                  ">>", hasBoth && a.low() > b.high(),
                  "&<", hasBoth && a.high() <= b.high(),
                  "&>", hasBoth && a.low() >= b.low(),
                  "-|-", hasBoth && (a.high() + 1 == b.low() || b.high() + 1 == a.low()))
              .forEach(
                  (symbol, expected) ->
                      assertThat(operate(a.operand, symbol, b.operand).isTrue())
                          .as("%s %s %s", a.operand, symbol, b.operand)
                          .isEqualTo(expected));
          int member = draws.between(0, END);
          assertThat(operate(a.operand, "@>", int4(member)).isTrue())
              .isEqualTo(a.members.get(member));
        });
  }

  @Test
  void unionsIntersectionsAndDifferencesHaveTheirMembers() {
    Draws.repeat(
        600,
        draws -> {
          Drawn a = draws.oneIn(2) ? range(draws) : multirange(draws);
          Drawn b = a.isRange() ? range(draws) : multirange(draws);
          String symbol = draws.oneOf("+", "*", "-");
          List<String> runs = runs(combined(a, symbol, b));
          String listed = String.join(",", runs);

          if (a.isRange() && runs.size() > 1) {
            assertRefused("22000", () -> operate(a.operand, symbol, b.operand));
          } else {
            assertThat(operate(a.operand, symbol, b.operand))
                .as("%s %s %s", a.operand, symbol, b.operand)
                .hasToString(!a.isRange() ? "{" + listed + "}" : runs.isEmpty() ? "empty" : listed);
          }
        });
  }

  @Test
  void rangesAreOrderedByTheirLowerBoundsFirst() {
    Draws.repeat(
        300,
        draws -> {
          Drawn a = range(draws);
          Drawn b = range(draws);
          int order =
              Comparator.comparingInt(Drawn::low).thenComparingInt(Drawn::high).compare(a, b);

          assertThat(operate(a.operand, "<", b.operand).isTrue()).isEqualTo(order < 0);
          assertThat(operate(a.operand, "=", b.operand).isTrue()).isEqualTo(order == 0);
        });
  }

  @Test
  void theAggregateOfRangesIsTheirUnion() {
    Draws.repeat(
        100,
        draws -> {
          List<Drawn> ranges = draws.list(1, 5, () -> range(draws));
          var members = new BitSet();
          ranges.forEach(each -> members.or(each.members));

          assertThat(
                  aggregate(
                      draws,
                      "range_agg",
                      ranges.stream().map(each -> List.of(each.operand)).toList()))
              .hasToString("{" + String.join(",", runs(members)) + "}");
        });
  }
}
