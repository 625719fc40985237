package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.ChosenPartitions;
import org.orrery.sql.exec.plan.KeyRange;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeptForm;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySpans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanBounds;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.SharedScans;
import org.orrery.storage.api.DerivedValues;

/** All rows of one input after the other. An input starts when the one before it has ended. */
final class AppendOperator implements Operator {

  /** More keys of a join are not compared with the bounds of each partition. */
  private static final int TESTED_KEYS_MAX = 256;

  private final PhysicalPlan.Append append;
  private final OperatorFactory factory;
  private final List<KeyFilter> filters;
  private final Function<PhysicalPlan, Operator> start;
  private @Nullable ChosenPartitions chosen;
  private @Nullable Operator current;
  private int nextInput;
  private boolean isDeferring;
  private @Nullable Supplier<ColumnUse> read;
  private long rejectedByEnded;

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
        if (read != null) {
          current.readOnly(read);
        }
        if (isDeferring) {
          current.defer();
        }
      }
      Batch batch = current.next();
      if (batch != null) {
        return batch;
      }
      rejectedByEnded += current.rejectedCount();
      current.close();
      current = null;
    }
  }

  @Override
  public void readOnly(Supplier<ColumnUse> use) {
    read = use;
  }

  @Override
  public void defer() {
    isDeferring = true;
    if (current != null) {
      current.defer();
    }
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return current == null ? null : current.derived(column);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    if (current != null) {
      current.complete(rows, columns);
    }
  }

  @Override
  public long rejectedCount() {
    return rejectedByEnded + (current == null ? 0 : current.rejectedCount());
  }

  /** The positions of the inputs that are not left out. The operator gives no rows afterwards. */
  List<Integer> chosen() {
    var positions = new ArrayList<Integer>();
    while (hasInput()) {
      positions.add(nextInput++);
    }
    return positions;
  }

  /**
   * The {@link #chosen} inputs if they are scans that threads can share, and large together; else
   * none.
   */
  List<SharedScans.Part> shared() {
    List<PhysicalPlan> inputs = Each.mapped(chosen(), append.inputs()::get);
    double rows = 0;
    for (PhysicalPlan input : inputs) {
      PhysicalPlan.TableScan scan = Pipelines.parallelScan(input);
      if (scan == null) {
        return List.of();
      }
      rows += scan.isByKey() ? 1 : factory.context().rowsOf(scan);
    }
    var parts = new ArrayList<SharedScans.Part>();
    for (int i = 0; rows >= SharedInput.LARGE_ROWS_MIN && i < inputs.size(); i++) {
      // Without joins and subqueries it holds nothing that must be closed.
      var input = new SharedInput(inputs.get(i), factory, filters, null);
      ScanSplits splits = input.splits();
      if (splits == null) {
        return List.of();
      }
      parts.add(new SharedScans.Part(input::start, splits));
    }
    return parts;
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
    if (chosen == null) {
      chosen = new ChosenPartitions(choice, values(choice));
    }
    nextInput = chosen.next(nextInput);
    while (nextInput < append.inputs().size() && hasNoPartner(choice, nextInput)) {
      nextInput = chosen.next(nextInput + 1);
    }
  }

  /** Whether a partition has none of the few keys of a join, or lies outside its ranges. */
  private boolean hasNoPartner(PartitionChoice choice, int input) {
    PhysicalPlan plan = append.inputs().get(input);
    PhysicalPlan.TableScan scan = filters.isEmpty() ? null : Pipelines.scan(plan);
    for (KeyFilter filter : filters) {
      int column = Pipelines.scanColumn(plan, filter.column());
      if (scan == null
          || column < 0
          || KeptForm.maySuit(filter.type())
          || !ScanOrder.isSame(scan.columnTypes().get(column), filter.type())) {
        continue;
      }
      for (KeyRange range : choice.keys().get(input)) {
        if (range.column() == scan.columns().get(column) && excludes(range, filter)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean excludes(KeyRange range, KeyFilter filter) {
    KeySpans spans = filter.extent();
    List<Object> values = filter.listed();
    if (spans != null && (values == null || values.size() > TESTED_KEYS_MAX)) {
      return range.excludes(Comparison.GREATER_OR_EQUAL, spans.low())
          || range.excludes(Comparison.LESS_OR_EQUAL, spans.high());
    }
    return values != null
        && values.size() <= TESTED_KEYS_MAX
        && range.excludesAll(Comparison.EQUAL, values);
  }

  private List<@Nullable List<Object>> values(PartitionChoice choice) {
    var values = new ArrayList<@Nullable List<Object>>();
    for (PartitionChoice.Wanted each : choice.wanted()) {
      values.add(ScanBounds.valuesOf(each, factory.expressions()));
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
