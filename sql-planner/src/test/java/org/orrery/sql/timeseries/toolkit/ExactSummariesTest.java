package org.orrery.sql.timeseries.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.orrery.sql.function.Operand.float8;
import static org.orrery.sql.function.Operand.int4;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.Operand.time;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.exactAggregate;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** Summaries over large tables are the same however their rows are ordered and divided. */
class ExactSummariesTest {
  private static final MathContext PRECISE = new MathContext(200);

  /** The summary of rows, which two draws of order and parts must agree on. */
  private static <T> Operand summary(
      Draws draws, String name, List<T> values, Function<T, List<Operand>> arguments) {
    List<List<Operand>> rows = values.stream().map(arguments).toList();
    Operand summary = exactAggregate(draws, name, rows);
    assertThat(exactAggregate(draws, name, rows).value()).as(name).isEqualTo(summary.value());
    return summary;
  }

  private static <T> Operand rollup(
      Draws draws, String name, List<T> values, Function<T, List<Operand>> arguments) {
    return summary(
        draws, "rollup", draws.runs(values), run -> List.of(summary(draws, name, run, arguments)));
  }

  private static BigDecimal mean(List<BigDecimal> values) {
    return values.stream()
        .reduce(BigDecimal.ZERO, BigDecimal::add)
        .divide(new BigDecimal(values.size()), PRECISE);
  }

  private static double central(List<Double> values, int power) {
    BigDecimal mean = mean(values.stream().map(BigDecimal::new).toList());
    return mean(values.stream()
            .map(x -> new BigDecimal(x).subtract(mean).pow(power, PRECISE))
            .toList())
        .doubleValue();
  }

  private static void assertMoments(
      Operand summary, String suffix, List<Double> values, double error) {
    Operand all = text("population");
    double variance = central(values, 2);
    assertThat(call("variance" + suffix, summary, all).asDouble() / variance)
        .isCloseTo(1, within(error));
    assertThat(call("skewness" + suffix, summary, all).asDouble())
        .isCloseTo(central(values, 3) / Math.pow(variance, 1.5), within(error));
    assertThat(call("kurtosis" + suffix, summary, all).asDouble())
        .isCloseTo(central(values, 4) / variance / variance, within(10 * error));
  }

  @Test
  void momentsKeepTheirDigitsFarFromZero() {
    Draws.repeat(
        20,
        draws -> {
          double scale = draws.oneOf(1.0, -1e-40, 1e40);
          double offset = draws.oneOf(-0.5, 1e3, 1e12);
          List<Double> values = draws.list(33, 99, () -> scale * (offset + draws.fraction()));

          assertMoments(
              summary(draws, "stats_agg", values, x -> List.of(float8(x))), "", values, 1e-13);
        });
  }

  @Test
  void fewRowsPairsAndRollupsHaveTheMomentsOfTheirValues() {
    Draws.repeat(
        20,
        draws -> {
          List<Double> values = draws.list(3, 70, () -> 100 * draws.fraction() - 30);
          Function<Double, List<Operand>> single = x -> List.of(float8(x));
          Function<Double, List<Operand>> pair = x -> List.of(float8(7 - 3 * x), float8(x));

          assertMoments(summary(draws, "stats_agg", values, single), "", values, 1e-9);
          assertMoments(rollup(draws, "stats_agg", values, single), "", values, 1e-9);
          for (Operand line :
              List.of(
                  summary(draws, "stats_agg", values, pair),
                  rollup(draws, "stats_agg", values, pair))) {
            assertMoments(line, "_x", values, 1e-9);
            assertMoments(line, "_y", values.stream().map(x -> 7 - 3 * x).toList(), 1e-9);
            Series.assertNear(call("slope", line), -3);
            Series.assertNear(call("intercept", line), 7);
          }
        });
  }

  @Test
  void anInfiniteValueLeavesOnlyTheSum() {
    Draws.repeat(
        5,
        draws -> {
          List<Double> values = draws.list(40, 50, draws::fraction);
          values.set(0, Double.NEGATIVE_INFINITY);

          Operand moments = summary(draws, "stats_agg", values, x -> List.of(float8(x)));

          for (Operand each :
              List.of(moments, summary(draws, "rollup", List.of(moments), List::of))) {
            assertThat(call("sum", each).asDouble()).isEqualTo(Double.NEGATIVE_INFINITY);
            assertThat(call("variance", each, text("sample")).asDouble()).isNaN();
          }
        });
  }

  @Test
  void sketchesAndCandlesticksRoundTheirSumsOnce() {
    Draws.repeat(
        10,
        draws -> {
          List<Double> values = draws.list(1, 99, () -> Math.exp(40 * draws.fraction() - 20));
          double sum =
              values.stream()
                  .map(BigDecimal::new)
                  .reduce(BigDecimal.ZERO, BigDecimal::add)
                  .doubleValue();

          Operand sketch = summary(draws, "percentile_agg", values, x -> List.of(float8(x)));
          Operand candle =
              summary(
                  draws,
                  "candlestick_agg",
                  IntStream.range(0, values.size()).boxed().toList(),
                  i -> List.of(time(i), float8(i / 7.0), float8(values.get(i))));

          assertThat(call("total", sketch).asDouble()).isEqualTo(sum);
          assertThat(call("volume", candle).asDouble()).isEqualTo(sum);
        });
  }

  @Test
  void aDigestsPercentilesAreNearTheirRanks() {
    Draws.repeat(
        6,
        draws -> {
          double offset = draws.oneOf(0.0, -20.0, 1e9);
          List<Double> values =
              draws.list(3000, 5000, () -> offset + Math.exp(5 * draws.fraction()));
          values.set(0, -1e300);
          Function<Double, List<Operand>> row = x -> List.of(int4(100), float8(x));
          Collections.sort(values);

          for (Operand digest :
              List.of(
                  summary(draws, "tdigest", values, row), rollup(draws, "tdigest", values, row))) {
            assertThat(call("num_vals", digest).asDouble()).isEqualTo(values.size());
            assertThat(call("min_val", digest).asDouble()).isEqualTo(values.getFirst());
            assertThat(call("max_val", digest).asDouble()).isEqualTo(values.getLast());
            for (double part : new double[] {0.02, 0.25, 0.5, 0.9, 0.999}) {
              double percentile = call("approx_percentile", float8(part), digest).asDouble();
              assertThat(
                      values.stream().filter(x -> x <= percentile).count() / (double) values.size())
                  .isCloseTo(part, within(0.04 * Math.sqrt(part * (1 - part))));
            }
          }
        });
  }

  @Test
  void aDigestOfFewDifferentValuesGivesTheseValues() {
    Draws.repeat(
        3,
        draws -> {
          List<Integer> values = IntStream.range(0, 900).map(i -> i % 3).boxed().toList();

          Operand digest = summary(draws, "tdigest", values, x -> List.of(int4(100), float8(x)));

          assertThat(call("approx_percentile", float8(0.25), digest).asDouble()).isEqualTo(0);
          assertThat(call("approx_percentile", float8(0.6), digest).asDouble()).isEqualTo(1);
        });
  }
}
