package org.orrery.sql.timeseries.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

class PointsTest {
  @Test
  void stretchesOfAnyDirectionAreSortedAndEqualTimesKeepTheirOrder() {
    Draws.repeat(
        300,
        draws -> {
          var points = new Points();
          var times = new ArrayList<Long>();
          for (int stretches = draws.between(1, 6); stretches > 0; stretches--) {
            var part = new Points();
            long time = 100L * draws.between(0, 20);
            int step = draws.oneOf(-1, 0, 1, 100);
            for (int left = draws.oneOf(0, 1, 100, 101, 400); left > 0; left--, time += step) {
              part.add(time, times.size());
              times.add(time);
            }
            points.addAll(part);
          }

          Points sorted = points.sorted();

          List<Integer> order =
              IntStream.range(0, times.size())
                  .boxed()
                  .sorted(Comparator.comparing(times::get))
                  .toList();
          assertThat(
                  IntStream.range(0, sorted.count()).mapToObj(i -> (int) sorted.value(i)).toList())
              .isEqualTo(order);
          assertThat(IntStream.range(0, sorted.count()).mapToObj(sorted::time).toList())
              .isEqualTo(order.stream().map(times::get).toList());
        });
  }
}
