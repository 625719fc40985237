package org.orrery.sql.exec.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.orrery.data.PlainOrder;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * Leaves out partitions by values that are known when execution starts, such as parameters.
 *
 * @param wanted what wanted rows satisfy
 * @param tests for each partition what must not exclude it
 * @param keys for each partition the values of its columns, which the keys of a join may exclude
 * @param orderedCount so many of the first partitions have tests of the same comparisons, each with
 *     one range of values, and these ranges ascend from partition to partition
 */
public record PartitionChoice(
    List<Wanted> wanted, List<List<Test>> tests, List<List<KeyRange>> keys, int orderedCount) {

  public PartitionChoice {
    wanted = List.copyOf(wanted);
    keys = List.copyOf(keys);
    tests = tests.stream().map(List::copyOf).toList();
  }

  /** A choice that finds out how many partitions are in order. */
  public PartitionChoice(List<Wanted> wanted, List<List<Test>> tests, List<List<KeyRange>> keys) {
    this(wanted, tests, keys, orderedCount(tests));
  }

  private static int orderedCount(List<List<Test>> tests) {
    int count = 0;
    while (count < tests.size() && follows(tests.get(count), tests.get(Math.max(0, count - 1)))) {
      count++;
    }
    return count;
  }

  private static boolean follows(List<Test> tests, List<Test> before) {
    boolean follows = tests.size() == before.size();
    for (int i = 0; follows && i < tests.size(); i++) {
      KeyRange range = tests.get(i).range();
      follows =
          tests.get(i).wanted() == before.get(i).wanted()
              && !range.isDefault()
              && range.values().size() == 1
              && follows(range.values().getFirst(), before.get(i).range().values().getFirst());
    }
    return follows;
  }

  private static boolean follows(ColumnRange range, ColumnRange before) {
    return Objects.compare(before.low(), range.low(), Comparator.nullsFirst(PlainOrder::compare))
            <= 0
        && Objects.compare(before.high(), range.high(), Comparator.nullsLast(PlainOrder::compare))
            <= 0;
  }

  /** A comparison of some column with an expression that reads no row. */
  public record Wanted(Comparison comparison, Expr value) {}

  /**
   * A comparison with a column of which a partition has some values.
   *
   * @param wanted position of the comparison
   */
  public record Test(int wanted, KeyRange range) {}
}
