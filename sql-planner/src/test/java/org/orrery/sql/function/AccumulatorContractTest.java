package org.orrery.sql.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.StateReader;
import org.orrery.sql.exec.fragment.StateWriter;

/**
 * Every aggregate of the registry that takes rows in any order gives one result, however the rows
 * reach it: singly, by groups, from other threads and nodes, or through a moving frame.
 */
class AccumulatorContractTest {

  private static final int ROUNDS = 8;
  private static final int ROWS = 40;

  /** The last one stays empty. */
  private static final int GROUPS = 4;

  /** Summaries whose last digits depend on the order of rows. */
  private static final Set<String> INEXACT = Set.of("statssummary1d", "statssummary2d", "tdigest");

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?(e[-+]\\d+)?");

  static Stream<AggregateCase> aggregates() {
    return AggregateCase.ALL.stream().filter(each -> !each.aggregate().keepsOrder());
  }

  @ParameterizedTest
  @MethodSource("aggregates")
  void rowsMayComeByGroupsOrAsRanges(AggregateCase call) {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Vector[] rows = call.draw(ROWS, draws);
          int[] groups = groups(draws);
          Arrays.sort(groups);
          Accumulator tested = call.accumulator(call.aggregate(), GROUPS);
          for (int first = 0, end; first < ROWS; first = end) {
            end = first;
            while (end < ROWS && groups[end] == groups[first]) {
              end++;
            }
            if (draws.oneIn(2) || !tested.addRange(rows, first, end - first, groups[first])) {
              tested.addToGroup(rows, range(first, end), end - first, groups[first]);
            }
          }

          assertSame(call, tested, whole(call, call.aggregate(), rows, groups));
        });
  }

  @ParameterizedTest
  @MethodSource("aggregates")
  void partsOfOtherThreadsAndNodesAreMerged(AggregateCase call) {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Vector[] rows = call.draw(ROWS, draws);
          int[] groups = groups(draws);
          Accumulator merged = call.accumulator(call.exact(), GROUPS);
          for (List<Integer> run : draws.shuffled(draws.runs(boxed(range(0, ROWS))))) {
            // A part numbers its groups in its own way.
            List<Integer> numbers = draws.shuffled(boxed(range(0, GROUPS)));
            Accumulator part = call.accumulator(call.exact(), GROUPS);
            int[] own = run.stream().mapToInt(row -> numbers.indexOf(groups[row])).toArray();
            part.add(rows, unboxed(run), run.size(), own);
            merged.merge(
                draws.oneIn(2) ? part : sent(call, part), range(0, GROUPS), unboxed(numbers));
          }

          assertSame(call, merged, whole(call, call.exact(), rows, groups));
        });
  }

  @ParameterizedTest
  @MethodSource("aggregates")
  void aRowThatLeavesAFrameLeavesNoTrace(AggregateCase call) {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Vector[] rows = call.draw(ROWS, draws);
          AggregateFunction form = call.aggregate().moving();
          Accumulator moving = call.accumulator(form, GROUPS);
          moving.addToGroup(rows, null, ROWS, 0);
          for (int first = 1; first <= ROWS && moving.remove(rows, first - 1, 0); first++) {
            Accumulator rest = call.accumulator(call.aggregate(), GROUPS);
            rest.addToGroup(rows, range(first, ROWS), ROWS - first, 0);

            assertSame(call, moving, rest);
          }
        });
  }

  private static Accumulator sent(AggregateCase call, Accumulator part) {
    if (!(part instanceof PortableAccumulator portable)) {
      return part;
    }
    var sink = new ByteSink(64);
    var writer = new PortableWriter(sink, AggregateCase.REGISTRY, UnaryOperator.identity());
    portable.transfer(new StateWriter(writer, GROUPS));
    ByteBuffer bytes = ByteBuffer.wrap(sink.toByteArray());
    var received = (PortableAccumulator) call.accumulator(call.exact(), GROUPS);
    received.transfer(new StateReader(new PortableReader(bytes, AggregateCase.REGISTRY), GROUPS));
    assertThat(bytes.remaining()).as("bytes that were not read").isZero();
    return received;
  }

  private static Accumulator whole(
      AggregateCase call, AggregateFunction form, Vector[] rows, int[] groups) {
    Accumulator whole = call.accumulator(form, GROUPS);
    whole.add(rows, null, ROWS, groups);
    return whole;
  }

  private static void assertSame(AggregateCase call, Accumulator tested, Accumulator plain) {
    List<String> actual = call.results(tested, GROUPS);
    List<String> expected = call.results(plain, GROUPS);
    if (INEXACT.contains(call.resultType().name())) {
      assertThat(numbers(actual))
          .usingElementComparator((a, b) -> Math.abs(a - b) <= 1e-6 * (1 + Math.abs(b)) ? 0 : 1)
          .isEqualTo(numbers(expected));
    } else {
      assertThat(actual).isEqualTo(expected);
    }
  }

  private static List<Double> numbers(List<String> summaries) {
    return NUMBER
        .matcher(summaries.toString())
        .results()
        .map(each -> Double.valueOf(each.group()))
        .toList();
  }

  private static int[] groups(Draws draws) {
    return IntStream.range(0, ROWS).map(_ -> draws.between(0, GROUPS - 2)).toArray();
  }

  private static int[] range(int from, int to) {
    return IntStream.range(from, to).toArray();
  }

  private static List<Integer> boxed(int[] numbers) {
    return Arrays.stream(numbers).boxed().toList();
  }

  private static int[] unboxed(List<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).toArray();
  }
}
