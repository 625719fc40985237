package org.orrery.sql.exec.portion;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.group.GroupedCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.top.KeyBorders;
import org.orrery.sql.exec.window.WindowSlices;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A chain of nodes over a scan in which rows with different values of a column never meet. Its
 * result is the results for the ranges of that column, one after the other.
 *
 * @param lowest the node that collects the scan's rows
 * @param source the filters, projections and joins below that node
 * @param keys the scan's columns that separate the rows
 */
record SeparablePlan(
    PhysicalPlan plan,
    PhysicalPlan lowest,
    PhysicalPlan source,
    PhysicalPlan.TableScan scan,
    List<Key> keys) {

  /**
   * A column of the scan, and the order in which the result has its values.
   *
   * @param borders where a time may be cut of which the plan computes its key; null for anywhere
   */
  record Key(int column, boolean isDescending, boolean nullsFirst, @Nullable KeyBorders borders) {
    static Key of(int column, @Nullable SortKey order, @Nullable KeyBorders borders) {
      return new Key(
          column,
          order != null && order.isDescending(),
          order != null && order.nullsFirst(),
          borders);
    }
  }

  /** The scan of a plan that may be separable; else null. Quick, since each statement asks. */
  static PhysicalPlan.@Nullable TableScan scanOf(PhysicalPlan plan) {
    boolean collects = false;
    boolean isJoined = false;
    for (PhysicalPlan node = plan; node != null; node = below(node)) {
      if (node instanceof PhysicalPlan.TableScan scan) {
        return collects && isWhole(scan) ? scan : null;
      }
      if (isJoined && collects(node)) {
        return null;
      }
      isJoined |= node instanceof PhysicalPlan.HashJoin;
      collects |= collects(node);
    }
    return null;
  }

  private static @Nullable PhysicalPlan below(PhysicalPlan node) {
    return switch (node) {
      case PhysicalPlan.Filter filter -> filter.input();
      case PhysicalPlan.Project project -> project.input();
      case PhysicalPlan.Sort sort when !sort.keys().isEmpty() -> sort.input();
      case PhysicalPlan.Window window -> window.input();
      case PhysicalPlan.DistinctOn(PhysicalPlan.Sort sort, var _) -> sort;
      case PhysicalPlan.HashJoin join when !join.kind().keepsRight() -> join.left();
      case PhysicalPlan.HashAggregate groups when !groups.keys().isEmpty() -> groups.input();
      case GapFill filling -> filling.input();
      default -> null;
    };
  }

  private static boolean collects(PhysicalPlan node) {
    return !(node instanceof PhysicalPlan.Filter
        || node instanceof PhysicalPlan.Project
        || node instanceof PhysicalPlan.HashJoin);
  }

  /** Whether nothing but a range of time leaves storage fewer rows to read. */
  private static boolean isWhole(PhysicalPlan.TableScan scan) {
    for (PhysicalPlan.TableScan.Bound bound : scan.bounds()) {
      if (scan.table().isTime(bound.column())
          ? bound.comparison() == PhysicalPlan.TableScan.Comparison.ANY
              || bound.comparison() == PhysicalPlan.TableScan.Comparison.EQUAL
          : SearchCosts.leadsOrder(scan.table(), bound.column())) {
        return false;
      }
    }
    ScanIndexes.Asked asked = scan.indexes().asked();
    return scan.indexes().optional().isEmpty()
        && asked.terms().isEmpty()
        && asked.nullColumns().isEmpty()
        && asked.oneOf().isEmpty()
        && asked.excluded().isEmpty()
        && asked.tids() == null;
  }

  /** Null unless a column separates the rows, and any thread may run the plan. */
  static @Nullable SeparablePlan of(PhysicalPlan plan, Operators factory) {
    List<PhysicalPlan> links = Pipelines.links(plan);
    List<PhysicalPlan> collecting = collecting(links);
    var keys = new ArrayList<Key>();
    int width = collecting.getFirst().types().size();
    for (int column = 0; column < width; column++) {
      Key key = key(collecting.getFirst(), column, null, factory);
      if (key != null) {
        keys.add(key);
      }
    }
    SeparablePlan separable = withKeys(links, keys);
    if (Each.any(keys, key -> key.borders != null)
        && !separable.mayGainByTimes(factory.context())) {
      separable = withKeys(links, Each.kept(keys, key -> key.borders == null));
    }
    return separable.keys.isEmpty()
            || (collecting.getLast() instanceof PhysicalPlan.Window window
                && window.first() != null)
            || !Each.all(links, SeparablePlan::runsOnAnyThread)
        ? null
        : separable;
  }

  /**
   * Whether portions of many chunks could pay: once groups prove many, or in the place of series.
   */
  private boolean mayGainByTimes(ExecutionContext context) {
    return gainsByTimes(context)
        || (lowest instanceof PhysicalPlan.HashAggregate
            && (folds() || Each.any(keys, key -> key.borders == null)));
  }

  /**
   * Whether even few portions of whole chunks pay. Threads make groups that they can merge faster
   * as a whole, so these gain only where other nodes could not help otherwise.
   */
  boolean gainsByTimes(ExecutionContext context) {
    return !(lowest instanceof PhysicalPlan.DistinctOn)
        && (!(lowest instanceof PhysicalPlan.HashAggregate groups)
            || !Each.all(
                groups.calls(), call -> GroupedCall.isMergeable(call, groups.input().types()))
            || (context.session(ScanSpread.class).nodes() != null && !foldsOnKeepers(context)));
  }

  /** A plan that the leader has found separable, and has cut. */
  static SeparablePlan ofFragment(PhysicalPlan plan) {
    return withKeys(Pipelines.links(plan), List.of());
  }

  private static SeparablePlan withKeys(List<PhysicalPlan> links, List<Key> keys) {
    List<PhysicalPlan> collecting = collecting(links);
    PhysicalPlan lowest = collecting.getLast();
    PhysicalPlan above = collecting.get(Math.max(0, collecting.size() - 2));
    return new SeparablePlan(
        links.getFirst(),
        above instanceof PhysicalPlan.DistinctOn ? above : lowest,
        Plans.inputs(lowest).getFirst(),
        (PhysicalPlan.TableScan) links.getLast(),
        keys);
  }

  private static List<PhysicalPlan> collecting(List<PhysicalPlan> links) {
    return Each.kept(links.subList(0, links.size() - 1), SeparablePlan::collects);
  }

  /** The column of the source whose rows alone make the rows with a value of a column; else -1. */
  @SuppressWarnings("ReferenceEquality") // The node itself.
  int sourceColumn(int column) {
    int at = column;
    for (PhysicalPlan node = plan;
        node != source && at >= 0;
        node = Plans.inputs(node).getFirst()) {
      at =
          switch (node) {
            case PhysicalPlan.Filter _, PhysicalPlan.Sort _ -> at;
            case PhysicalPlan.Project project -> Pipelines.input(project.expressions().get(at));
            case PhysicalPlan.Window window -> KeySources.key(window, at);
            case PhysicalPlan.HashAggregate groups -> KeySources.key(groups, at);
            case PhysicalPlan.DistinctOn first -> KeySources.key(first, at);
            case GapFill filling -> KeySources.key(filling, at);
            default -> -1;
          };
    }
    return at;
  }

  /**
   * Follows a column of a node down to the scan; null if rows that differ in it meet on the way.
   *
   * @param order how the highest node that sorts by the column does so; null for none
   */
  private static @Nullable Key key(
      PhysicalPlan node, int column, @Nullable SortKey order, Operators factory) {
    if (column < 0) {
      return null;
    }
    return switch (node) {
      case PhysicalPlan.TableScan scan ->
          isCut(scan.types().get(column)) ? Key.of(column, order, null) : null;
      case PhysicalPlan.Filter filter -> key(filter.input(), column, order, factory);
      case PhysicalPlan.Project project -> projected(project, column, order, factory);
      case PhysicalPlan.Sort sort ->
          sorted(sort.input(), sort.keys().subList(0, 1), column, order, factory);
      case PhysicalPlan.Window window ->
          sorted(window.input(), window.partition(), column, order, factory);
      case PhysicalPlan.HashAggregate groups ->
          KeySources.key(groups, column) >= 0 && groups.groupingSets().size() == 1
              ? key(groups.input(), groups.keys().get(column), order, factory)
              : null;
      case PhysicalPlan.DistinctOn first ->
          key(first.input(), KeySources.key(first, column), order, factory);
      case PhysicalPlan.HashJoin join -> key(join.left(), leftColumn(join, column), order, factory);
      case GapFill filling -> key(filling.input(), KeySources.key(filling, column), order, factory);
      default -> null;
    };
  }

  private static @Nullable Key projected(
      PhysicalPlan.Project project, int column, @Nullable SortKey order, Operators factory) {
    Expr value = project.expressions().get(column);
    if (value instanceof Expr.Call) {
      KeyBorders borders = KeyBorders.of(project, column, factory);
      return borders == null ? null : Key.of(borders.timeColumn(), order, borders);
    }
    return isCut(value.type())
        ? key(project.input(), Pipelines.input(value), order, factory)
        : null;
  }

  /** The left column that has the values of a join's column; else -1. */
  private static int leftColumn(PhysicalPlan.HashJoin join, int column) {
    int width = join.left().types().size();
    if (column < width) {
      return column;
    }
    PhysicalPlan.HashJoin.Keys equal = join.alternatives().getFirst();
    int key =
        join.kind() == PhysicalPlan.JoinKind.INNER && join.alternatives().size() == 1
            ? equal.right().indexOf(column - width)
            : -1;
    int left = key < 0 ? -1 : equal.left().get(key);
    return left >= 0 && ScanOrder.isSame(join.types().get(left), join.types().get(column))
        ? left
        : -1;
  }

  private static @Nullable Key sorted(
      PhysicalPlan input,
      List<SortKey> keys,
      int column,
      @Nullable SortKey order,
      Operators factory) {
    for (SortKey key : keys) {
      if (key.column() == column) {
        return key(input, column, order == null ? key : order, factory);
      }
    }
    return null;
  }

  private static boolean isCut(SqlType type) {
    return ScanOrder.isKept(type)
        && (type.kind() == PhysicalKind.LONG || type.kind() == PhysicalKind.BYTES);
  }

  private static boolean runsOnAnyThread(PhysicalPlan node) {
    return Each.all(
            Plans.expressions(node),
            each -> Pipelines.isParallelSafe(each) && !Exprs.hasEffects(each))
        && switch (node) {
          case PhysicalPlan.HashAggregate groups ->
              Each.all(
                  groups.calls(),
                  call ->
                      GroupedCall.isMergeable(call, groups.input().types())
                          || GroupedCall.runsOnAnyThread(call, groups.input().types()));
          case PhysicalPlan.Window window ->
              WindowSlices.hasCallsOfAnyThread(window)
                  && (window.first() == null || Pipelines.isParallelSafe(window.first().count()));
          case PhysicalPlan.HashJoin join -> standsAlone(join.right());
          default -> true;
        };
  }

  /** Whether a plan may run twice, and shares nothing with the rest of its statement. */
  private static boolean standsAlone(PhysicalPlan plan) {
    return Plans.isPure(plan)
        && Plans.isClosed(plan)
        && !Plans.hasSubqueries(plan)
        && !Plans.has(plan, PhysicalPlan.Spool.class::isInstance);
  }

  /** Whether the lowest node takes memory for its groups only, which may be few. */
  boolean folds() {
    return lowest instanceof PhysicalPlan.DistinctOn
        || (lowest instanceof PhysicalPlan.HashAggregate groups
            && Each.all(groups.calls(), GroupedCall::isFolding));
  }

  boolean hasJoins() {
    return Pipelines.scan(source) == null;
  }

  /**
   * Whether the table's order or its chunks promise portions. Single chunks may have other orders.
   */
  boolean hasSortedKey() {
    TableSchema table = scan.table();
    int first =
        table.sortColumnIds().isEmpty() ? -1 : table.indexOf(table.sortColumnIds().getFirst());
    return keys.stream()
        .map(key -> scan.columns().get(key.column))
        .anyMatch(position -> position == first || scan.table().isTime(position));
  }

  /**
   * The plan with a work table in the place of its source, so that no short cut reads the table
   * again.
   */
  PhysicalPlan overGivenRows(@Nullable PlanMeasures measures) {
    return overGivenRows(plan, measures);
  }

  @SuppressWarnings("ReferenceEquality") // The node itself.
  private PhysicalPlan overGivenRows(PhysicalPlan node, @Nullable PlanMeasures measures) {
    if (node == source) {
      return new PhysicalPlan.WorkTable(-1, node.types());
    }
    PhysicalPlan copy =
        Plans.withInput(node, overGivenRows(Plans.inputs(node).getFirst(), measures));
    if (measures != null) {
      measures.join(copy, node);
      if (node instanceof PhysicalPlan.DistinctOn first) {
        measures.join(first.input(), first);
      }
    }
    return copy;
  }

  /** Whether other nodes can compute the lowest node over any pieces of the scan. */
  boolean foldsOnKeepers(ExecutionContext context) {
    return lowest instanceof PhysicalPlan.DistinctOn
        || (lowest instanceof PhysicalPlan.HashAggregate groups
            && Each.all(
                groups.calls(),
                call -> GroupedCall.isPortable(call, groups.input().types(), context)));
  }

  /** Whether joins or a filter may leave few rows, which the keepers of the chunks would find. */
  boolean maySift() {
    Expr filter = scan.filter();
    return hasJoins()
        || (filter != null
            && !Exprs.inputs(filter).stream()
                .allMatch(column -> scan.table().isTime(scan.columns().get(column))));
  }
}
