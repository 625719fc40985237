package org.orrery.sql.exec.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.storage.api.ScanRequest.ColumnRange;

class KeyRangeTest {

  private static boolean holds(long value, Comparison comparison, long other) {
    return switch (comparison) {
      case LESS -> value < other;
      case LESS_OR_EQUAL -> value <= other;
      case EQUAL, ANY -> value == other;
      case GREATER_OR_EQUAL -> value >= other;
      case GREATER -> value > other;
    };
  }

  @Test
  void aPartitionIsLeftOutExactlyWhenNoneOfItsValuesPasses() {
    Draws.repeat(
        2_000,
        draws -> {
          var ranges = new ArrayList<ColumnRange>();
          var values = new TreeSet<Long>();
          for (int left = draws.between(0, 3); left > 0; left--) {
            long low = draws.between(-6, 6);
            long high = draws.between((int) low, 6);
            // The ends stand for open sides; they lie beyond every value that is compared.
            ranges.add(new ColumnRange(0, low == -6 ? null : low, high == 6 ? null : high));
            LongStream.rangeClosed(low, high).forEach(values::add);
          }
          Comparison comparison = draws.oneOf(Comparison.values());
          long other = draws.between(-5, 5);

          assertThat(new KeyRange(0, false, ranges, null, false).excludes(comparison, other))
              .isEqualTo(values.stream().noneMatch(value -> holds(value, comparison, other)));
          // A default partition has all other values, so only an equality can rule it out.
          assertThat(new KeyRange(0, true, ranges, null, false).excludes(comparison, other))
              .isEqualTo(comparison == Comparison.EQUAL && values.contains(other));
        });
  }
}
