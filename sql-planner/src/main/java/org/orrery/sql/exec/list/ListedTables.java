package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.Subplans.Need;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.list.ListDemand.WantedKey;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashAggregate;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.ColumnSamples;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.RowWidths;
import org.orrery.sql.exec.top.KeptScan;
import org.orrery.sql.exec.top.SortedGroups;
import org.orrery.storage.api.schema.TableSchema;

/** Decides which inputs of a subquery become {@link LookedUpLists} or {@link KeptLists}. */
final class ListedTables {

  /** Where a single run may end at its first row, it costs as much as so many listed rows. */
  private static final int EARLY_ROWS_MAX = 16;

  /** The same in a table of {@link #CACHED_ROWS_MAX} or more, where each row decodes blocks. */
  private static final int UNCACHED_ROWS_MAX = 3;

  private static final int CACHED_ROWS_MAX = 1 << 22;

  /** A single run with joins or subqueries costs as much as so many runs of a scan. */
  private static final int COMPOUND_RUNS = 6;

  /**
   * A derived table without an index is read once for all lists, if its tables have at most so many
   * rows.
   */
  private static final int WHOLE_ROWS_MAX = 1 << 16;

  private final ListPlanner planner;
  private final IdentityHashMap<PhysicalPlan, KeptScan> kept;

  ListedTables(ListPlanner planner, IdentityHashMap<PhysicalPlan, KeptScan> kept) {
    this.planner = planner;
    this.kept = kept;
  }

  /** Whether a chain over a scan has its first rows in memory, in their order. */
  boolean areFirstKept(PhysicalPlan chain) {
    KeptScan rows = kept.get(Pipelines.scan(chain));
    return rows != null && rows.isFirst();
  }

  @Nullable ListPlan of(TableScan scan, ListDemand demand) {
    Expr filter = scan.filter();
    List<Expr> all = filter == null ? List.of() : Exprs.conjuncts(filter);
    List<Expr> conditions = all.stream().filter(ListExpressions::varies).toList();
    if (scan.withRowIds()
        || !ListExpressions.isQuiet(scan)
        || (conditions.isEmpty()
            && Each.any(scan.bounds(), bound -> ListExpressions.varies(bound.value())))) {
      return null;
    }
    KeptScan inMemory = kept.get(scan);
    if (inMemory != null) {
      return Plans.hasSubqueries(scan) ? null : ofKept(inMemory, scan.types().size(), conditions);
    }
    TableScan keyed = withComputedKeys(scan);
    List<WantedKey> keys = keys(keyed, demand);
    boolean isSearched =
        !keys.isEmpty()
            && !Each.any(keys, key -> isIndexed(keyed, keyed.columns().get(key.column())));
    double rows = isSearched && !maySearch(scan, demand) ? -1 : rowsOfKey(keyed, keys, demand);
    boolean areSpare = demand.mayEndEarly() && rows > 1;
    if (rows < 0
        || (areSpare && planner.isCostly(scan, rows))
        || !planner.expressions().suit(Each.mapped(keys, WantedKey::value), false)
        || !planner.expressions().suit(conditions, areSpare)) {
      return null;
    }
    List<Expr> own = all.stream().filter(each -> !ListExpressions.varies(each)).toList();
    TableScan alone =
        keyed
            .withBounds(
                scan.bounds().stream()
                    .filter(bound -> !ListExpressions.varies(bound.value()))
                    .toList())
            .withFilter(own.isEmpty() ? null : own.size() == 1 ? own.getFirst() : new Expr.And(own))
            .withIndexes(scan.indexes().unasked());
    ExecutionContext context = planner.factory().context();
    WholeInput whole = isSearched ? WholeInput.of(scan, keys, context) : null;
    var lists =
        new ListPlan(
            rows,
            rows,
            isSearched ? context.rowsOf(scan) : 0,
            operators ->
                operators.filter(
                    new LookedUpLists(alone, keys, whole, operators),
                    scan.types().size(),
                    conditions));
    return demand.need() == Need.ANY_ROW
            && planner.isCompound()
            && rows > 2 * ExistsTrial.TRIED_ROWS
        ? lists
            .then((input, operators) -> operators.trial().cut(input))
            .withRows(ExistsTrial.TRIED_ROWS)
        : lists;
  }

  private @Nullable ListPlan ofKept(KeptScan rows, int width, List<Expr> conditions) {
    List<Expr> asked = rows.groups().asked();
    if (!planner.expressions().suit(asked, false)
        || !planner.expressions().suit(conditions, false)) {
      return null;
    }
    return new ListPlan(
        ListPlanner.GUESSED_ROWS,
        ListPlanner.GUESSED_ROWS,
        0,
        operators -> {
          var lists = new KeptLists(rows, operators.ofOwners(asked), operators.slice());
          return lists.checked(operators.filter(lists, width, conditions));
        });
  }

  /** Whether the results of some aggregate are kept for all outer rows. */
  boolean hasTotals() {
    return Each.any(List.copyOf(kept.keySet()), HashAggregate.class::isInstance);
  }

  /** The lists of an aggregate whose results are kept; else null. */
  @Nullable ListPlan ofTotals(HashAggregate plan) {
    KeptScan totals = kept.get(plan);
    if (totals == null || !planner.expressions().suit(totals.groups().asked(), false)) {
      return null;
    }
    SortedGroups groups = totals.groups();
    return new ListPlan(
        1,
        1,
        0,
        operators ->
            new TotalLists(
                groups, plan.types(), operators.ofOwners(groups.asked()), operators.slice()));
  }

  /** A scan that also reads the indexed expressions to which it gives one value. */
  private static TableScan withComputedKeys(TableScan scan) {
    var columns = new ArrayList<>(scan.columns());
    var types = new ArrayList<>(scan.columnTypes());
    for (KeptExpression each : scan.indexes().kept()) {
      if (scan.isFixed(each.column()) && !columns.contains(each.column())) {
        columns.add(each.column());
        types.add(each.type());
      }
    }
    return new TableScan(
        scan.table(),
        columns,
        types,
        scan.bounds(),
        scan.filter(),
        scan.chunks(),
        false,
        scan.indexes());
  }

  /** The columns that must be equal to values of outer rows, each once. */
  private static List<WantedKey> keys(TableScan scan, ListDemand demand) {
    var keys = new LinkedHashMap<Integer, WantedKey>();
    for (TableScan.Bound bound : scan.bounds()) {
      int column = scan.columns().indexOf(bound.column());
      if (column >= 0
          && bound.comparison() == TableScan.Comparison.EQUAL
          && ScanOrder.isKept(scan.types().get(column))
          && ListExpressions.varies(bound.value())) {
        keys.putIfAbsent(column, new WantedKey(column, bound.value()));
      }
    }
    for (WantedKey key : demand.keys()) {
      if (key.column() < scan.columns().size()
          && KeyFilter.canList(scan.types().get(key.column()))) {
        keys.putIfAbsent(key.column(), key);
      }
    }
    return List.copyOf(keys.values());
  }

  /**
   * How many rows an outer row looks up, roughly; 1 only for a unique key. Negative if they are too
   * many.
   */
  private double rowsOfKey(TableScan scan, List<WantedKey> keys, ListDemand demand) {
    ExecutionContext context = planner.factory().context();
    TableSchema table = scan.table();
    double rows = context.access().rowsEstimate(table.storageId());
    if (keys.isEmpty()) {
      return planner.isCompound() && rows <= ListPlanner.ROWS_MAX ? Math.max(2, rows) : -1;
    }

    boolean isSmall = new FewRows(context).isSmall(scan);
    List<Integer> columns = Each.mapped(keys, key -> scan.columns().get(key.column()));

    // Storage knows the first rows of a hypertable's series, but not those of a time.
    if (demand.mayEndEarly()
        && table.partitioning() != null
        && !planner.isCompound()
        && !Each.any(columns, column -> FewRows.isIndexed(table, column))) {
      return -1;
    }
    if (table.hasKeyAmong(column -> columns.contains(column) || scan.isFixed(column))) {
      return 1;
    }
    // No sample tells how many rows a range of time has, but the first slice does.
    if (isSmall || (planner.isCompound() && hasFixedTime(scan))) {
      return ListPlanner.GUESSED_ROWS;
    }
    double rowsAKey = rows;
    for (int i = 0; i < keys.size(); i++) {
      rowsAKey /=
          Math.max(
              1,
              ColumnSamples.of(context)
                  .valueCount(table, columns.get(i), scan.types().get(keys.get(i).column())));
    }
    return rowsAKey <= rowsMax(scan, rows, demand) ? Math.max(2, rowsAKey) : -1;
  }

  private static boolean isIndexed(TableScan scan, int column) {
    return FewRows.isIndexed(scan, column) || SearchCosts.leadsOrder(scan.table(), column);
  }

  /** Whether a single run would have to search as many rows as a slice does. */
  private boolean maySearch(TableScan scan, ListDemand demand) {
    return new FewRows(planner.factory().context()).isSmall(scan)
        || (planner.isCompound()
            && (scan.table().partitioning() == null || !demand.mayEndEarly())
            && scan.indexes().optional().isEmpty()
            && scan.indexes().ofPartial() == 0
            && isUnasked(scan.indexes().asked())
            && !Each.any(
                scan.bounds(),
                bound -> ListExpressions.varies(bound.value()) && isIndexed(scan, bound.column())));
  }

  private static boolean isUnasked(ScanIndexes.Asked asked) {
    return asked.terms().isEmpty() && asked.oneOf().isEmpty() && asked.tids() == null;
  }

  private static boolean hasFixedTime(TableScan scan) {
    return scan.table().partitioning() != null
        && Each.any(
            scan.bounds(),
            bound ->
                FewRows.isIndexed(scan.table(), bound.column())
                    && !ListExpressions.varies(bound.value()));
  }

  private double rowsMax(TableScan scan, double tableRows, ListDemand demand) {
    if (!demand.mayEndEarly()) {
      return planner.isCompound() ? ListPlanner.COMPOUND_ROWS_MAX : ListPlanner.ROWS_MAX;
    }
    return (tableRows < CACHED_ROWS_MAX ? EARLY_ROWS_MAX : UNCACHED_ROWS_MAX)
        * (planner.isCompound() ? COMPOUND_RUNS : 1)
        / Math.max(1, RowWidths.of(scan, planner.factory().context()));
  }

  /**
   * The lists of any input of a join that reads no outer row, run by the usual operators; null if
   * that costs too much.
   */
  @Nullable ListPlan ofClosed(PhysicalPlan plan, ListDemand demand) {
    Operators factory = planner.factory();
    if (!planner.isCompound()
        || !factory.context().hasTables()
        || !Plans.isClosed(plan)
        || !ListExpressions.isQuiet(plan)
        || Plans.isRecursive(plan)) {
      return null;
    }
    var few = new FewRows(factory.context());
    List<WantedKey> keys = demand.keys();
    boolean isByExpression = Each.any(keys, key -> few.isKept(plan, key.column()));
    boolean isWhole =
        keys.isEmpty()
            ? hasOneRow(plan)
            : plan instanceof PhysicalPlan.Spool
                || (!(plan instanceof TableScan)
                    && Plans.tableRows(plan, factory.context()) <= WHOLE_ROWS_MAX
                    && !few.finds(plan, Each.mapped(keys, WantedKey::column)));
    if (!isByExpression && !isWhole) {
      return null;
    }
    double rows = keys.isEmpty() ? 1 : ListPlanner.GUESSED_ROWS;
    return new ListPlan(
        rows,
        ListPlanner.ROWS_MAX,
        0,
        operators ->
            new LookedUpLists(
                plan,
                keys,
                isByExpression ? null : WholeInput.of(plan, keys, factory.context()),
                operators));
  }

  private static boolean hasOneRow(PhysicalPlan plan) {
    return switch (plan) {
      case TableScan scan -> scan.isByKey();
      case PhysicalPlan.HashAggregate groups -> groups.keys().isEmpty();
      case PhysicalPlan.Project _, PhysicalPlan.Spool _ -> hasOneRow(Plans.inputs(plan).getFirst());
      default -> false;
    };
  }
}
