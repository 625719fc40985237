package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.KeyRange;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanBounds;

/** All rows of one input after the other. An input starts when the one before it has ended. */
final class AppendOperator implements Operator {

  /** More keys of a join are not compared with the bounds of each partition. */
  private static final int TESTED_KEYS_MAX = 256;

  private final PhysicalPlan.Append append;
  private final OperatorFactory factory;
  private final List<KeyFilter> filters;
  private final Function<PhysicalPlan, Operator> start;
  private @Nullable List<@Nullable List<Object>> wanted;
  private @Nullable Operator current;
  private int nextInput;

  /** The partitions from here to the last one in order are left out. */
  private int endOfOrdered;

  /** An operator that may leave out the rows that fail some filters. */
  AppendOperator(PhysicalPlan.Append append, OperatorFactory factory, List<KeyFilter> filters) {
    this(
        append,
        factory,
        filters,
        filters.isEmpty() ? factory::create : input -> SharedInput.alone(input, factory, filters));
  }

  /** An operator whose inputs another starts. */
  AppendOperator(
      PhysicalPlan.Append append, OperatorFactory factory, Function<PhysicalPlan, Operator> start) {
    this(append, factory, List.of(), start);
  }

  private AppendOperator(
      PhysicalPlan.Append append,
      OperatorFactory factory,
      List<KeyFilter> filters,
      Function<PhysicalPlan, Operator> start) {
    this.start = start;
    this.filters = filters;
    this.append = append;
    this.factory = factory;
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      if (current == null) {
        if (!hasInput()) {
          return null;
        }
        current = start.apply(append.inputs().get(nextInput++));
      }
      Batch batch = current.next();
      if (batch != null) {
        return batch;
      }
      current.close();
      current = null;
    }
  }

  /** The positions of the inputs that are not left out. The operator gives no rows afterwards. */
  List<Integer> chosen() {
    var chosen = new ArrayList<Integer>();
    while (hasInput()) {
      chosen.add(nextInput++);
    }
    return chosen;
  }

  /** Goes to the next input that is not left out; false when there is none. */
  private boolean hasInput() {
    PartitionChoice choice = append.choice();
    if (choice != null && nextInput < append.inputs().size()) {
      skipLeftOut(choice);
    }
    return nextInput < append.inputs().size();
  }

  private void skipLeftOut(PartitionChoice choice) {
    if (wanted == null) {
      wanted = values(choice);
      search(choice, wanted);
    }
    while (true) {
      nextInput =
          nextInput >= endOfOrdered ? Math.max(nextInput, choice.orderedCount()) : nextInput;
      if (nextInput == append.inputs().size()
          || !(isLeftOut(choice, wanted, nextInput) || hasNoPartner(choice, nextInput))) {
        return;
      }
      nextInput++;
    }
  }

  /** Finds the first and the last of the ordered partitions that may have wanted rows. */
  private void search(PartitionChoice choice, List<@Nullable List<Object>> values) {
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
        nextInput =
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
    int low = nextInput;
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

  private static boolean isLeftOut(
      PartitionChoice choice, List<@Nullable List<Object>> wanted, int input) {
    for (PartitionChoice.Test test : choice.tests().get(input)) {
      Comparison comparison = choice.wanted().get(test.wanted()).comparison();
      List<Object> values = wanted.get(test.wanted());
      if (values != null && excludes(test.range(), comparison, values)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a partition has none of the few keys of a join. */
  private boolean hasNoPartner(PartitionChoice choice, int input) {
    PhysicalPlan plan = append.inputs().get(input);
    PhysicalPlan.TableScan scan = filters.isEmpty() ? null : Pipelines.scan(plan);
    for (KeyFilter filter : filters) {
      List<Object> values = filter.listed();
      int column = Pipelines.scanColumn(plan, filter.column());
      if (scan == null
          || column < 0
          || values == null
          || values.size() > TESTED_KEYS_MAX
          || !ScanOrder.isSame(scan.columnTypes().get(column), filter.type())) {
        continue;
      }
      for (KeyRange range : choice.keys().get(input)) {
        if (range.column() == scan.columns().get(column)
            && excludes(range, Comparison.EQUAL, values)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean excludes(KeyRange range, Comparison comparison, List<Object> values) {
    Comparison each = comparison == Comparison.ANY ? Comparison.EQUAL : comparison;
    for (Object value : values) {
      if (!range.excludes(each, value)) {
        return false;
      }
    }
    return true;
  }

  /**
   * What each comparison is with; nothing where that is NULL, to which no row compares. Null where
   * it fails, which is left to the scans.
   */
  private List<@Nullable List<Object>> values(PartitionChoice choice) {
    var values = new ArrayList<@Nullable List<Object>>();
    for (PartitionChoice.Wanted each : choice.wanted()) {
      Object value = ScanBounds.valueOf(each.value(), factory.expressions());
      if (value instanceof ScanBounds.Failure) {
        values.add(null);
      } else if (value == null) {
        values.add(List.of());
      } else if (each.comparison() == Comparison.ANY) {
        values.add(ScanBounds.elements(each.value().type(), (byte[]) value));
      } else {
        values.add(List.of(value));
      }
    }
    return values;
  }

  @Override
  public void close() {
    if (current != null) {
      current.close();
      current = null;
    }
    nextInput = append.inputs().size();
  }
}
