package org.orrery.sql.exec.eval;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.LongVector;

/** Selections are narrowed in place as lists of positions are filtered. */
class SelectionsTest {
  @Test
  void trueRowsAndTheRestDivideASelection() {
    Draws.repeat(
        200,
        draws -> {
          int rowCount = draws.between(1, 130);
          boolean hasNulls = draws.oneIn(2);
          var values = new LongVector(rowCount);
          for (int row = 0; row < rowCount; row++) {
            values.setLong(row, draws.between(0, 1));
            if (hasNulls && draws.oneIn(3)) {
              values.setNull(row);
            }
          }
          boolean isWhole = draws.oneIn(2);
          int[] given =
              IntStream.range(0, rowCount).filter(_ -> isWhole || draws.oneIn(2)).toArray();
          IntPredicate isTrue = row -> Objects.equals(values.get(row), 1L);
          int[] chosen = given.clone();
          int[] rest = given.clone();

          int count = Selections.whereTrue(values, isWhole ? null : chosen, given.length, chosen);
          int restCount =
              Selections.minus(isWhole ? null : rest, given.length, chosen, count, rest);

          assertThat(Arrays.copyOf(chosen, count))
              .isEqualTo(IntStream.of(given).filter(isTrue).toArray());
          assertThat(Arrays.copyOf(rest, restCount))
              .isEqualTo(IntStream.of(given).filter(isTrue.negate()).toArray());
        });
  }
}
