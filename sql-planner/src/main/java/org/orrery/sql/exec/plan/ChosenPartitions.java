package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;

/** The partitions that a {@link PartitionChoice} leaves, once its values are known. */
public final class ChosenPartitions {

  private final PartitionChoice choice;
  private final List<@Nullable List<Object>> values;

  /** Of the partitions in order, those outside this range are left out. */
  private int startOfOrdered;

  private int endOfOrdered;

  /**
   * Searches the partitions.
   *
   * @param values what each comparison is with: nothing for NULL, null where it is not known
   */
  public ChosenPartitions(PartitionChoice choice, List<@Nullable List<Object>> values) {
    this.choice = choice;
    this.values = values;
    search();
  }

  /** The first partition from a position on that is not left out, or the number of all. */
  public int next(int from) {
    int input = Math.max(from, startOfOrdered);
    while (true) {
      input = input >= endOfOrdered ? Math.max(input, choice.orderedCount()) : input;
      if (input == choice.tests().size() || !isLeftOut(input)) {
        return input;
      }
      input++;
    }
  }

  /** Finds the first and the last of the ordered partitions that may have wanted rows. */
  private void search() {
    endOfOrdered = choice.orderedCount();
    int testCount = endOfOrdered == 0 ? 0 : choice.tests().getFirst().size();
    for (int i = 0; i < testCount; i++) {
      int test = i;
      int number = choice.tests().getFirst().get(test).wanted();
      Comparison comparison = choice.wanted().get(number).comparison();
      List<Object> listed = values.get(number);
      if (listed == null || listed.size() != 1) {
        continue;
      }
      Object value = listed.getFirst();
      IntFunction<KeyRange> range = input -> choice.tests().get(input).get(test).range();
      if (comparison != Comparison.LESS && comparison != Comparison.LESS_OR_EQUAL) {
        startOfOrdered =
            first(input -> !range.apply(input).excludes(Comparison.GREATER_OR_EQUAL, value));
      }
      if (comparison != Comparison.GREATER && comparison != Comparison.GREATER_OR_EQUAL) {
        endOfOrdered = first(input -> range.apply(input).excludes(Comparison.LESS_OR_EQUAL, value));
      }
    }
  }

  /**
   * The first of the remaining ordered partitions from which on a condition holds, or their end.
   */
  private int first(IntPredicate condition) {
    int low = startOfOrdered;
    int high = endOfOrdered;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (condition.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private boolean isLeftOut(int input) {
    for (PartitionChoice.Test test : choice.tests().get(input)) {
      Comparison comparison = choice.wanted().get(test.wanted()).comparison();
      List<Object> listed = values.get(test.wanted());
      if (listed != null && test.range().excludesAll(comparison, listed)) {
        return true;
      }
    }
    return false;
  }
}
