package org.orrery.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

class RunsTest {
  @Test
  void runsEndWhereTheyWereWrittenTo() {
    Draws.repeat(
        300,
        draws -> {
          PhysicalKind kind = draws.oneOf(PhysicalKind.values());
          Vector column = Vector.allocate(kind, Batch.ROWS_MAX);
          var ends = new int[Batch.ROWS_MAX];
          var values = new @Nullable Object[Batch.ROWS_MAX];
          for (int row = 0, run = 0; row < ends.length; row = ends[row], run++) {
            int end = Math.min(ends.length, row + draws.between(1, draws.oneOf(3, 70, 600)));
            Object value = run % 2 == 0 && draws.oneIn(3) ? null : value(kind, run % 2);
            column.set(row, value);
            Runs.repeat(column, row, end);
            Arrays.fill(ends, row, end, end);
            Arrays.fill(values, row, end, value);
          }

          assertThat(
                  IntStream.range(0, ends.length)
                      .map(row -> Runs.end(column, row, ends.length))
                      .toArray())
              .isEqualTo(ends);
          assertThat(
                  IntStream.range(0, ends.length)
                      .filter(row -> !Objects.deepEquals(column.get(row), values[row])))
              .isEmpty();
        });
  }

  /** Two values that a function can tell apart, although SQL may call them equal. */
  private static Object value(PhysicalKind kind, int which) {
    return switch (kind) {
      case LONG -> Long.valueOf(which);
      case DOUBLE -> Double.valueOf(which == 0 ? 0.0 : -0.0);
      case BYTES -> new byte[which];
      case NUMERIC -> Numeric.of(BigDecimal.valueOf(0, which));
      case INTERVAL -> new Interval(which, 30 - 30 * which, 0);
    };
  }
}
