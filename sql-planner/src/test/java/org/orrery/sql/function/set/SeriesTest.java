package org.orrery.sql.function.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.function.TypedCalls.assertRefused;
import static org.orrery.sql.function.TypedCalls.rows;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.function.Operand;

/** A series has the values of a loop that cannot overflow. */
class SeriesTest {
  private static List<String> loop(BigDecimal start, BigDecimal stop, BigDecimal step) {
    return Stream.iterate(start, each -> each.compareTo(stop) != step.signum(), step::add)
        .map(BigDecimal::toPlainString)
        .toList();
  }

  private static List<String> series(String type, Object... arguments) {
    return rows(
            "generate_series",
            Stream.of(arguments).map(each -> Operand.of(type, each)).toArray(Operand[]::new))
        .stream()
        .map(row -> row.getFirst().toString())
        .toList();
  }

  @Test
  void integersEndAtTheEndsOfTheirType() {
    Draws.repeat(
        300,
        draws -> {
          long start = draws.anyLong();
          long stop = draws.anyLong();
          // At most 1,500 rows, which are more than a batch.
          long size =
              Math.max(1, Math.abs(stop / 2 - start / 2) / draws.oneOf(1, 2, 7, 7, 7, 7, 7, 375));
          long step = draws.oneIn(2) ? size : -size;

          assertThat(series("int8", start, stop, step))
              .isEqualTo(loop(new BigDecimal(start), new BigDecimal(stop), new BigDecimal(step)));
        });
  }

  @Test
  void numericsAddTheirStepExactly() {
    Draws.repeat(
        100,
        draws -> {
          var start = BigDecimal.valueOf(draws.between(-50, 50), 1);
          var stop = BigDecimal.valueOf(draws.between(-5, 5));
          var step = BigDecimal.valueOf(draws.oneOf(-125, -10, 30, 100), 2);

          assertThat(series("numeric", start, stop, step)).isEqualTo(loop(start, stop, step));
        });
  }

  @Test
  void aStepOfZeroIsRefused() {
    assertRefused("22023", () -> series("int4", 1, 2, 0));
    assertRefused("22023", () -> series("numeric", 1, 2, 0));
  }
}
