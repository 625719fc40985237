package org.orrery.sql.timeseries.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.orrery.sql.function.Operand.float8;
import static org.orrery.sql.function.Operand.int4;
import static org.orrery.sql.function.Operand.int8;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.TypedCalls.aggregate;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.rows;
import static org.orrery.sql.timeseries.toolkit.Series.assertNear;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Summaries of values are exact, or keep the bounds that their papers promise. */
class ValueSummariesTest {
  private static final int ROUNDS = 60;

  private static <T> Operand summary(
      Draws draws, String name, List<T> values, Function<T, List<Operand>> arguments) {
    return Series.summary(draws, name, values.stream().map(arguments).toList());
  }

  /** Values of both signs and six magnitudes, ascending. */
  private static List<Double> spread(Draws draws, int least, int most) {
    List<Double> values =
        draws.list(
            least,
            most,
            () -> draws.oneOf(-1, 0, 1, 1, 1) * Math.pow(10, 6 * draws.fraction() - 3));
    Collections.sort(values);
    return values;
  }

  /** Numbers up to 200, small ones far more often. */
  private static List<Long> skewed(Draws draws) {
    return draws.list(1, 300, () -> (long) (200 * Math.pow(draws.fraction(), 6)));
  }

  private static <T> double mean(List<T> values, ToDoubleFunction<T> term) {
    return values.stream().mapToDouble(term).average().orElseThrow();
  }

  @Test
  void momentsAreThoseOfTwoPassesOverTheValues() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<Double> values = draws.list(3, 30, () -> 1000 + 10 * draws.fraction());
          double mean = mean(values, x -> x);
          double variance = mean(values, x -> Math.pow(x - mean, 2));
          Operand population = text("population");

          Operand moments = summary(draws, "stats_agg", values, x -> List.of(float8(x)));

          assertNear(call("average", moments), mean);
          assertNear(call("variance", moments, population), variance);
          assertNear(
              call("variance", moments, text("sample")),
              variance * values.size() / (values.size() - 1));
          assertNear(
              call("skewness", moments, population),
              mean(values, x -> Math.pow(x - mean, 3)) / Math.pow(variance, 1.5));
          assertNear(
              call("kurtosis", moments, population),
              mean(values, x -> Math.pow(x - mean, 4)) / Math.pow(variance, 2));
        });
  }

  @Test
  void theLineThroughPairsHasTheLeastSquares() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<double[]> pairs =
              draws.list(3, 30, () -> new double[] {draws.fraction(), draws.fraction()});

          Operand moments =
              summary(draws, "stats_agg", pairs, pair -> List.of(float8(pair[1]), float8(pair[0])));

          double slope = call("slope", moments).asDouble();
          double intercept = call("intercept", moments).asDouble();
          ToDoubleFunction<double[]> residual = pair -> pair[1] - slope * pair[0] - intercept;
          assertNear(float8(mean(pairs, residual)), 0);
          assertNear(float8(mean(pairs, pair -> pair[0] * residual.applyAsDouble(pair))), 0);
          assertNear(call("x_intercept", moments), -intercept / slope);
        });
  }

  private static Operand sketch(Draws draws, int size, double error, List<Double> values) {
    return summary(draws, "uddsketch", values, x -> List.of(int4(size), float8(error), float8(x)));
  }

  private static void assertWithinErrors(int times, Operand sketch, List<Double> ascending) {
    double error = Math.pow(1 + call("error", sketch).asDouble(), times) - 1 + 1e-9;
    for (int i = 0; i < ascending.size(); i++) {
      double exact = ascending.get(i);
      assertThat(call("approx_percentile", float8((i + 0.5) / ascending.size()), sketch).asDouble())
          .isCloseTo(exact, within(error * Math.abs(exact)));
    }
  }

  @Test
  void aSketchsPercentilesAreWithinTheErrorThatItReports() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<Double> values = spread(draws, 1, 80);

          assertWithinErrors(
              1, sketch(draws, draws.between(1, 60), draws.oneOf(0.001, 0.02), values), values);
        });
  }

  @Test
  void aRollupOfSketchesOfUnlikeErrorsIsWithinBothErrors() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<Double> values = spread(draws, 2, 40);
          List<Operand> low = List.of(sketch(draws, 100, 0.001, values.subList(0, 1)));
          List<Operand> high =
              List.of(
                  sketch(
                      draws,
                      100,
                      draws.oneOf(0.0003, 0.002, 0.01),
                      values.subList(1, values.size())));

          assertWithinErrors(2, aggregate(draws, "rollup", List.of(low, high)), values);
        });
  }

  @Test
  void aDigestsPercentilesAscendAndAreNearTheirRanks() {
    Draws.repeat(
        10,
        draws -> {
          List<Double> values = draws.list(500, 1200, () -> Math.exp(5 * draws.fraction()));
          Collections.sort(values);

          Operand digest = summary(draws, "tdigest", values, x -> List.of(int4(100), float8(x)));

          List<Double> percentiles =
              IntStream.rangeClosed(0, 20)
                  .mapToObj(i -> call("approx_percentile", float8(i / 20.0), digest).asDouble())
                  .toList();
          assertThat(percentiles)
              .isSorted()
              .startsWith(values.getFirst())
              .endsWith(values.getLast());
          for (int i = 0; i <= 20; i++) {
            double percentile = percentiles.get(i);
            assertThat(mean(values, x -> x <= percentile ? 1 : 0))
                .isCloseTo(i / 20.0, within(0.04));
            assertThat(call("approx_percentile_rank", float8(percentile), digest).asDouble())
                .isCloseTo(i / 20.0, within(0.002));
          }
        });
  }

  @Test
  void aCountOfDifferentValuesIsWithinFiveStandardErrors() {
    Draws.repeat(
        10,
        draws -> {
          List<String> words = draws.list(1, 2000, () -> draws.word("abcdefgh", 0, 5));
          double exact = Set.copyOf(words).size();

          Operand sketch =
              summary(draws, "hyperloglog", words, word -> List.of(int4(256), text(word)));

          assertThat((double) call("distinct_count", sketch).asLong())
              .isCloseTo(exact, within(5 * call("stderror", sketch).asDouble() * exact));
        });
  }

  @Test
  void theFrequencyOfEachValueLiesBetweenItsBounds() {
    Draws.repeat(
        20,
        draws -> {
          List<Long> values = skewed(draws);

          Operand common = summary(draws, "mcv_agg", values, x -> List.of(int4(1), int8(x)));

          for (long value = 0; value < 200; value += 1 + value / 4) {
            assertThat((double) Collections.frequency(values, value) / values.size())
                .isBetween(
                    call("min_frequency", common, int8(value)).asDouble(),
                    call("max_frequency", common, int8(value)).asDouble());
          }
        });
  }

  @Test
  void aCountMinSketchNeverCountsTooFew() {
    Draws.repeat(
        20,
        draws -> {
          List<Long> values = skewed(draws);

          Operand sketch =
              aggregate(
                  draws,
                  "count_min_sketch",
                  values.stream()
                      .map(x -> List.of(text(x.toString()), float8(0.1), float8(0.0001)))
                      .toList());

          for (long value : new TreeSet<>(values)) {
            long exact = Collections.frequency(values, value);
            assertThat(call("approx_count", text(Long.toString(value)), sketch).asLong())
                .isBetween(exact, exact + values.size() / 10);
          }
        });
  }

  @Test
  void theFewLeastAndGreatestAreTheEndsOfTheSortedValues() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          List<Double> values = spread(draws, 1, 30);
          int count = draws.between(1, 12);

          Map.of("min_n", values, "max_n", values.reversed())
              .forEach(
                  (name, sorted) -> {
                    Operand few =
                        summary(draws, name, values, x -> List.of(float8(x), int8(count)));

                    assertThat(
                            rows("into_values", few).stream().map(row -> row.getFirst().asDouble()))
                        .containsExactlyElementsOf(
                            sorted.subList(0, Math.min(count, sorted.size())));
                  });
        });
  }
}
