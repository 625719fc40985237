package org.orrery.sql.timeseries.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.float8;
import static org.orrery.sql.function.Operand.int4;
import static org.orrery.sql.function.Operand.int8;
import static org.orrery.sql.function.Operand.text;
import static org.orrery.sql.function.Operand.time;
import static org.orrery.sql.function.TypedCalls.aggregate;
import static org.orrery.sql.function.TypedCalls.assertRefused;
import static org.orrery.sql.function.TypedCalls.call;
import static org.orrery.sql.function.TypedCalls.rows;
import static org.orrery.sql.timeseries.toolkit.Series.assertNear;
import static org.orrery.sql.timeseries.toolkit.Series.seconds;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;
import org.orrery.sql.timeseries.toolkit.Series.Reading;

/**
 * Summaries of series say what a walk along the readings finds, in whatever order the rows come and
 * however they are rolled up.
 */
class SeriesSummariesTest {
  private static final int ROUNDS = 100;

  private static List<Operand> point(Reading reading) {
    return List.of(time(reading.second()), float8(reading.value()));
  }

  private static Operand weights(Draws draws, Series series, String method) {
    return series.summary(
        draws,
        "time_weight",
        each -> List.of(text(method), time(each.second()), float8(each.value())));
  }

  /** The area under the readings between two seconds, added up second by second. */
  private static double area(Series series, boolean isLinear, long from, long to) {
    double area = 0;
    for (long second = from; second < to; second++) {
      Reading left = series.between(0, second + 1).last();
      Reading right = series.between(second + 1, Long.MAX_VALUE).first();
      double share = (second + 0.5 - left.second()) / (right.second() - left.second());
      area += left.value() + (isLinear ? share * (right.value() - left.value()) : 0);
    }
    return area;
  }

  @ParameterizedTest
  @ValueSource(strings = {"Linear", "LOCF"})
  void aTimeWeightIsTheAreaUnderTheReadings(String method) {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 2, 12);
          long from = series.first().second();
          long to = series.last().second();
          double area = area(series, method.equals("Linear"), from, to);

          Operand summary = weights(draws, series, method);

          assertNear(call("integral", summary, text("second")), area);
          assertNear(call("average", summary), area / (to - from));
          assertNear(call("first_val", summary), series.first().value());
          assertThat(call("last_time", summary).asSeconds()).isEqualTo(to);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"Linear", "LOCF"})
  void aBucketBetweenItsNeighboursHasTheAreaOfItsWholeTime(String method) {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 20, 25);
          long from = series.first().second() + draws.between(1, 5);
          long to = from + draws.between(9, 14);

          Operand integral =
              call(
                  "interpolated_integral",
                  weights(draws, series.between(from, to), method),
                  time(from),
                  seconds(to - from),
                  weights(draws, series.between(0, from), method),
                  weights(draws, series.between(to, Long.MAX_VALUE), method),
                  text("second"));

          assertNear(integral, area(series, method.equals("Linear"), from, to));
        });
  }

  @Test
  void timeWeightsOfTheSameTimeOrOfTwoMethodsAreNotRolledUp() {
    Draws.repeat(
        5,
        draws -> {
          Series series = Series.draw(draws, 2, 5);
          long cut = series.last().second();
          List<Operand> early = List.of(weights(draws, series.between(0, cut), "LOCF"));
          List<Operand> late = List.of(weights(draws, series.between(cut, cut + 1), "Linear"));

          assertRefused("22023", () -> aggregate(draws, "rollup", List.of(early, early)));
          assertRefused("22023", () -> aggregate(draws, "rollup", List.of(early, late)));
        });
  }

  @Test
  void aCounterBeginsAtZeroAfterEachFall() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 2, 12);
          double[] values = series.values();
          double[] steps =
              IntStream.range(1, values.length)
                  .mapToDouble(
                      i -> values[i] < values[i - 1] ? values[i] : values[i] - values[i - 1])
                  .toArray();
          double delta = DoubleStream.of(steps).sum();

          Operand counter = series.summary(draws, "counter_agg", SeriesSummariesTest::point);

          assertNear(call("delta", counter), delta);
          assertNear(
              call("rate", counter), delta / (series.last().second() - series.first().second()));
          assertNear(call("idelta_left", counter), steps[0]);
          assertNear(call("idelta_right", counter), steps[steps.length - 1]);
          assertThat(call("num_resets", counter).asLong())
              .isEqualTo(
                  IntStream.range(1, values.length).filter(i -> values[i] < values[i - 1]).count());
          assertThat(call("num_changes", counter).asLong())
              .isEqualTo(
                  IntStream.range(1, values.length)
                      .filter(i -> values[i] != values[i - 1])
                      .count());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"counter_agg", "gauge_agg"})
  void theInterpolatedDeltasOfAllBucketsAddUpToTheWhole(String name) {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 2, 15);
          Operand whole = series.summary(draws, name, SeriesSummariesTest::point);
          long start = series.first().second();
          var none = new Operand(whole.type(), null);
          var buckets = new ArrayList<>(List.of(none));
          for (long from = start; from <= series.last().second(); from += 10) {
            buckets.add(
                series.between(from, from + 10).summary(draws, name, SeriesSummariesTest::point));
          }
          buckets.add(none);

          double sum = 0;
          for (int i = 1; i < buckets.size() - 1; i++) {
            sum +=
                call(
                        "interpolated_delta",
                        buckets.get(i),
                        time(start + 10L * (i - 1)),
                        seconds(10),
                        buckets.get(i - 1),
                        buckets.get(i + 1))
                    .asDouble();
          }

          assertNear(call("delta", whole), sum);
        });
  }

  @Test
  void aCandlestickHasTheEarliestOfItsExtremePrices() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 1, 20);
          Comparator<Reading> byPrice = Comparator.comparingDouble(Reading::value);
          Reading low = series.readings().stream().sorted(byPrice).toList().getFirst();
          Reading high = series.readings().stream().sorted(byPrice.reversed()).toList().getFirst();

          Operand candle =
              series.summary(
                  draws,
                  "candlestick_agg",
                  each -> List.of(time(each.second()), float8(each.value()), float8(2)));

          Map.of("open", series.first(), "high", high, "low", low, "close", series.last())
              .forEach(
                  (name, expected) ->
                      assertThat(
                              new Reading(
                                  call(name + "_time", candle).asSeconds(),
                                  call(name, candle).asDouble()))
                          .as(name)
                          .isEqualTo(expected));
          assertNear(
              call("vwap", candle), DoubleStream.of(series.values()).average().orElseThrow());
        });
  }

  @Test
  void aStateLastsUntilTheNextReading() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 2, 12);
          long from = series.first().second() + draws.between(0, 10);
          long to = from + draws.between(0, 40);
          long state = draws.between(0, 2);
          LongPredicate isIn =
              second -> (long) series.between(0, second + 1).last().value() % 3 == state;

          Operand states =
              series.summary(
                  draws,
                  "state_agg",
                  each -> List.of(time(each.second()), int8((long) each.value() % 3)));

          assertThat(
                  call("duration_in", states, int8(state), time(from), seconds(to - from))
                      .asSeconds())
              .isEqualTo(
                  LongStream.range(from, Math.min(to, series.last().second()))
                      .filter(isIn)
                      .count());
          assertThat(call("state_at_int", states, time(from)).asLong() == state)
              .isEqualTo(isIn.test(from));
        });
  }

  @Test
  void aSystemIsAliveWhileAHeartbeatHolds() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 1, 10);
          int window = 100;
          int liveness = draws.between(1, 20);
          var alive = new BitSet();
          for (Reading each : series.readings()) {
            int second = (int) (each.second() - Series.START);
            alive.set(second, second + liveness);
          }
          int from = draws.between(0, window);
          int to = draws.oneIn(5) ? from : draws.between(from, window);

          Operand beats =
              series.summary(
                  draws,
                  "heartbeat_agg",
                  each ->
                      List.of(
                          time(each.second()),
                          time(Series.START),
                          seconds(window),
                          seconds(liveness)));
          Operand trimmed = call("trim_to", beats, time(Series.START + from), seconds(to - from));

          int up = alive.get(from, to).cardinality();
          assertThat(call("uptime", trimmed).asSeconds()).isEqualTo(up);
          assertThat(call("downtime", trimmed).asSeconds()).isEqualTo(to - from - up);
          assertThat(call("live_at", beats, time(Series.START + from)).isTrue())
              .isEqualTo(alive.get(from));
          assertThat(call("num_live_ranges", beats).asLong())
              .isEqualTo(alive.stream().filter(second -> !alive.get(second + 1)).count());
        });
  }

  @Test
  void downsamplingKeepsBothEndsAndAsManyPointsAsAsked() {
    Draws.repeat(
        ROUNDS,
        draws -> {
          Series series = Series.draw(draws, 1, 60);
          int count = draws.between(3, 40);

          Operand all = series.summary(draws, "timevector", SeriesSummariesTest::point);
          List<Reading> kept =
              rows("unnest", call("lttb", all, int4(count))).stream()
                  .map(row -> new Reading(row.getFirst().asSeconds(), row.getLast().asDouble()))
                  .toList();

          assertThat(kept)
              .hasSize(Math.min(count, series.readings().size()))
              .startsWith(series.first())
              .endsWith(series.last());
          assertThat(series.readings()).containsSubsequence(kept);
        });
  }
}
