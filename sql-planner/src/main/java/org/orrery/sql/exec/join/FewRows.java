package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.term.TermKind;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.KeptForm;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.LookupBudget;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Guesses at run time whether a plan gives few rows, because indexes find them: by the plan's own
 * equalities, or by the keys of {@link KeyFilter}s, which the planner did not know of.
 *
 * @param isRare whether the own equalities of a scan count, or the right keys of a join
 * @param isShort whether the ranges of a scan, or of all parts of a union, leave few rows
 */
public record FewRows(
    ExecutionContext context, Predicate<PhysicalPlan> isRare, Predicate<PhysicalPlan> isShort) {
  /** A table with fewer rows is read as fast as it is asked by an index. */
  static final int SMALL_ROWS = 2 * Batch.ROWS_MAX;

  /** An index's entries may be of deleted rows, and another index may rule most of them out. */
  private static final int ENTRIES_A_COUNTED_ROW = 2;

  /** Takes each value that an index is asked for to be rare. */
  public FewRows(ExecutionContext context) {
    this(context, _ -> true, _ -> false);
  }

  /** Asks storage whether a value is rare, which costs a look-up: {@code state = 'done'} is not. */
  public static FewRows counted(Operators factory) {
    return new FewRows(
        factory.context(),
        plan -> !(plan instanceof PhysicalPlan.TableScan scan && factory.findsMany(scan)),
        _ -> false);
  }

  /** The same guesses, and the rows of a scan or a union are few too if it passes a test. */
  public FewRows or(Predicate<PhysicalPlan> test) {
    return new FewRows(context, isRare, isShort.or(test));
  }

  /** The same guesses, but the own equalities of some scans, partitions or joins do not count. */
  public FewRows ignoring(List<PhysicalPlan> plans) {
    return new FewRows(context, plan -> !plans.contains(plan) && isRare.test(plan), isShort);
  }

  public boolean of(PhysicalPlan plan, List<KeyFilter> filters) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan ->
          Each.any(filters, each -> each.listed() != null && finds(scan, each.column()))
              || isLookup(scan)
              || isShort.test(scan);
      case PhysicalPlan.SystemScan scan ->
          Each.any(
                  filters,
                  each -> each.listed() != null && SystemSizes.selectsFew(scan, each.column()))
              || Each.any(
                  scan.bounds(),
                  bound ->
                      isEquality(bound)
                          && SystemSizes.selectsFew(scan, scan.columns().indexOf(bound.column())));
      case PhysicalPlan.Values _, PhysicalPlan.Limit _ -> true;
      case PhysicalPlan.Filter filter -> of(filter.input(), filters);
      case PhysicalPlan.Sort sort -> of(sort.input(), filters);
      case PhysicalPlan.Project project ->
          Each.any(filters, each -> each.listed() != null && isKept(project, each.column()))
              || of(
                  project.input(),
                  KeyFilter.moved(filters, i -> Pipelines.input(project.expressions().get(i))));
      case PhysicalPlan.ProjectSet sets ->
          of(sets.input(), KeyFilter.moved(filters, i -> KeySources.inputColumn(sets, i)));
      case PhysicalPlan.HashAggregate groups ->
          of(groups.input(), KeyFilter.moved(filters, i -> KeySources.key(groups, i)));
      case PhysicalPlan.Window window ->
          of(window.input(), KeyFilter.moved(filters, i -> KeySources.key(window, i)));
      case PhysicalPlan.DistinctOn first ->
          of(first.input(), KeyFilter.moved(filters, i -> KeySources.key(first, i)));
      case PhysicalPlan.Append append -> {
        FewRows within = within(append);
        yield Each.all(append.inputs(), input -> within.of(input, filters)) || isShort.test(append);
      }
      case PhysicalPlan.NestedLoop join ->
          join.correlation() >= 0
              && of(join.left(), KeyFilter.moved(filters, i -> KeySources.leftColumn(join, i)));
      case PhysicalPlan.HashJoin join -> of(join, JoinFilters.of(join, filters));
      default -> false;
    };
  }

  /** Partitions are too many to be counted, and most may be left out. */
  private FewRows within(PhysicalPlan.Append append) {
    if (append.choice() == null) {
      return this;
    }
    boolean areRare = isRare.test(append);
    return new FewRows(context, _ -> areRare, _ -> false);
  }

  private boolean of(PhysicalPlan.HashJoin join, JoinFilters filters) {
    PhysicalPlan.HashJoin.Keys keys = join.alternatives().getFirst();
    return switch (join.kind()) {
      case LEFT, ANTI -> of(join.left(), filters.left());
      case RIGHT, RIGHT_ANTI -> of(join.right(), filters.right());
      case FULL -> false;
      case INNER, SEMI, RIGHT_SEMI ->
          (of(join.left(), filters.left())
                  && (join.kind() == JoinKind.SEMI || finds(join.right(), keys.right())))
              || (of(join.right(), filters.right())
                  && (join.kind() == JoinKind.RIGHT_SEMI
                      || (finds(join.left(), keys.left()) && isRare.test(join))));
    };
  }

  private boolean isLookup(PhysicalPlan.TableScan scan) {
    return scan.table().partitioning() == null
        && Each.any(
            scan.bounds(), bound -> isEquality(bound) && isIndexed(scan.table(), bound.column()))
        && isRare.test(scan);
  }

  /** Whether a scan asks an index or the order of its rows for single values. */
  public static boolean asksForValues(PhysicalPlan.TableScan scan) {
    return Each.any(
        scan.bounds(),
        bound -> isEquality(bound) && SearchCosts.leadsOrder(scan.table(), bound.column()));
  }

  /** Whether a bound gives its column one value or a list. */
  public static boolean isEquality(Bound bound) {
    return bound.comparison() == Comparison.EQUAL || bound.comparison() == Comparison.ANY;
  }

  /** Whether a plan gives few rows for few values of some columns. */
  public boolean finds(PhysicalPlan plan, List<Integer> columns) {
    for (int column : columns) {
      List<KeySources.Source> sources = KeySources.ofWholeTables(plan, column);
      if (isKept(plan, column) || (!sources.isEmpty() && Each.all(sources, this::finds))) {
        return true;
      }
    }
    return false;
  }

  private boolean finds(KeySources.Source source) {
    return switch (source.scan()) {
      case PhysicalPlan.TableScan scan -> finds(scan, source.column());
      case PhysicalPlan.Append partitions ->
          Each.all(partitions.inputs(), each -> finds(each, List.of(source.column())));
      default -> true;
    };
  }

  /**
   * Whether a column is an expression that leads an index of a large table, or of each large part
   * of a union.
   */
  public boolean isKept(PhysicalPlan plan, int column) {
    PhysicalPlan.Append union = Pipelines.inParts(plan, column);
    if (union != null) {
      List<PhysicalPlan> large =
          union.inputs().stream()
              .filter(part -> !isSmall(Objects.requireNonNullElse(Pipelines.scan(part), part)))
              .toList();
      return !large.isEmpty() && large.stream().allMatch(part -> isKept(part, column));
    }
    int kept = plan instanceof PhysicalPlan.TableScan ? -1 : KeptForm.askedColumn(plan, column);
    PhysicalPlan.TableScan scan = kept < 0 ? null : Pipelines.scan(plan);
    return scan != null && isIndexed(scan, kept) && !isSmall(scan);
  }

  private boolean finds(PhysicalPlan.TableScan scan, int column) {
    if (column >= scan.columns().size()) {
      return false;
    }
    int asked = KeptForm.askedColumn(scan, column);
    return (asked >= 0 && isIndexed(scan, asked)) || isSmall(scan);
  }

  /** Whether the blocks that a scan's ranges leave have at most so many rows. Decodes none. */
  public boolean hasAtMost(ScanSplits splits, long rowsMax) {
    return count(splits, rowsMax) <= rowsMax;
  }

  /** The rows of these blocks, counted until they are more than {@code rowsMax}. */
  long count(ScanSplits splits, long rowsMax) {
    long entriesMax = Math.min(rowsMax, Integer.MAX_VALUE) * ENTRIES_A_COUNTED_ROW + SMALL_ROWS;
    return sum(splits, rowsMax, entriesMax, ScanCursor::visibleCount);
  }

  /** Whether reading these blocks costs at most as much as scanning so many rows. */
  public boolean costsAtMost(ScanSplits splits, long rowsMax) {
    ToIntFunction<ScanCursor> cost =
        block -> block.rowCount() * (block.isGathered() ? LookupBudget.LOOKUP_COST : 1);
    return sum(splits, rowsMax, rowsMax / LookupBudget.LOOKUP_COST, cost) <= rowsMax;
  }

  private long sum(
      ScanSplits splits, long rowsMax, long entriesMax, ToIntFunction<ScanCursor> rowsOfBlock) {
    ScanRequest request = splits.request();
    if (request == null) {
      return 0;
    }
    long rows = 0;
    for (Split split : splits.all()) {
      try (ScanCursor blocks = context.access().open(request.countingUpTo(entriesMax), split)) {
        while (rows <= rowsMax && blocks.next()) {
          rows += rowsOfBlock.applyAsInt(blocks);
        }
      }
      if (rows > rowsMax) {
        break;
      }
    }
    return rows;
  }

  /** Whether a column leads an index. In a hypertable only a time stands for few rows. */
  public static boolean isIndexed(TableSchema table, int column) {
    return table.partitioning() == null
        ? SearchCosts.leadsOrder(table, column)
        : table.partitioning().timeColumnId() == table.columns().get(column).columnId();
  }

  /**
   * Whether a column leads an index, or follows columns of which a scan wants one value.
   *
   * @param column its position in the schema
   */
  public static boolean isIndexed(PhysicalPlan.TableScan scan, int column) {
    TableSchema table = scan.table();
    boolean isFirst = isIndexed(table, column);
    if (isFirst || table.partitioning() != null) {
      return isFirst;
    }
    var fixed = new HashSet<>(scan.indexes().asked().nullColumns());
    for (Bound bound : scan.bounds()) {
      if (bound.comparison() == Comparison.EQUAL) {
        fixed.add(bound.column());
      }
    }
    for (List<Integer> index : orders(table)) {
      int next = 0;
      while (next < index.size() && fixed.contains(table.indexOf(index.get(next)))) {
        next++;
      }
      if (next < index.size() && table.indexOf(index.get(next)) == column) {
        return true;
      }
    }
    return false;
  }

  /** The ids of the columns of each order that storage has a table's rows in. */
  public static List<List<Integer>> orders(TableSchema table) {
    List<List<Integer>> indexes = new ArrayList<>(table.indexes());
    indexes.add(table.sortColumnIds());
    indexes.removeIf(index -> index.isEmpty() || TermKind.of(index) != null);
    return indexes;
  }

  public boolean isSmall(PhysicalPlan scan) {
    return scan instanceof PhysicalPlan.TableScan table && context.rowsOf(table) < SMALL_ROWS;
  }
}
