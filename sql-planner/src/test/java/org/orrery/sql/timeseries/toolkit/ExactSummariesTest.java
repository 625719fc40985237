package org.orrery.sql.timeseries.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.Operand.float8;
import static org.orrery.sql.function.Operand.time;
import static org.orrery.sql.function.TypedCalls.aggregate;
import static org.orrery.sql.function.TypedCalls.call;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** The sums in summaries are the same however their rows are ordered and divided. */
class ExactSummariesTest {

  /** The summary of rows, which two draws of order and parts must agree on. */
  private static <T> Operand summary(
      Draws draws, String name, List<T> values, Function<T, List<Operand>> arguments) {
    List<List<Operand>> rows = values.stream().map(arguments).toList();
    Operand summary = aggregate(draws, name, rows);
    assertThat(aggregate(draws, name, rows).value()).as(name).isEqualTo(summary.value());
    return summary;
  }

  @Test
  void sketchesAndCandlesticksRoundTheirSumsOnce() {
    Draws.repeat(
        10,
        draws -> {
          List<Double> values =
              draws.list(1, 99, () -> draws.oneOf(1, 1, -1) * Math.exp(40 * draws.fraction() - 20));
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
}
