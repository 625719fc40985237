package org.orrery.sql.plan.estimate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.join.SystemSizes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanValues;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Rough sizes of results, to choose the order of joins and the side that each keeps in memory.
 * Columns are taken to be independent, and keys of one table to be what other tables refer to.
 */
public final class RowEstimates {

  private static final double GROUP_SHARE = 0.1;

  /** A column of which nothing is known has so many values, or a tenth of the rows. */
  private static final double VALUES_MIN = 200;

  /** A number or a time that is computed may have so few values. */
  private static final double CLASSES = 10;

  /** An anti-join leaves at least this share of its rows. */
  private static final double UNMATCHED_SHARE_MIN = 0.25;

  /** So many rows are read in the time of starting a look-up. */
  private static final double FEW_ROWS_A_VALUE = 32;

  /** So many rows are joined and sorted in the time of a run that joins only the first ones. */
  private static final double MANY_ROWS_A_VALUE = 256;

  /** With fewer rows for a value, a hash table of the values costs more than it saves a sort. */
  private static final double NEARLY_UNIQUE_ROWS_A_VALUE = 2;

  /** The rows of a recursion's round, and of a whole recursion for each of its first rows. */
  private static final double ROUND_ROWS = 1_000;

  private final Catalog catalog;
  private final TableStatistics statistics;
  private final Map<Integer, Double> rowCounts = new HashMap<>();

  /** The estimates so far, by identity: a plan is a graph, whose parts may have several readers. */
  private final IdentityHashMap<PhysicalPlan, Double> known = new IdentityHashMap<>();

  /** Estimates for one statement. */
  public RowEstimates(Catalog catalog, TableStatistics statistics) {
    this.catalog = catalog;
    this.statistics = statistics;
  }

  /** Rows of a table, roughly. */
  public double rowsOf(int tableOid) {
    return rowCounts.computeIfAbsent(
        tableOid,
        oid ->
            catalog.relation(oid) instanceof TableEntry table ? statistics.rowCount(table) : 0.0);
  }

  /** Takes a better estimate of a plan than its nodes alone give. */
  public void assume(PhysicalPlan plan, double rows) {
    known.put(plan, rows);
  }

  private double rowsOfScan(PhysicalPlan.TableScan scan) {
    double all = rowsOf(scan.table().tableOid());
    if (scan.filter() == null) {
      return all;
    }
    double least = Math.min(all, 1);
    return scan.isByKey() ? least : Math.max(least, all * share(scan, scan.filter()));
  }

  /**
   * The rows of a plan, or all rows of its table where a costly condition is computed for each, as
   * for a pattern or a member of a document.
   */
  public double rowsTested(PhysicalPlan plan) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    Expr filter = scan == null ? null : scan.filter();
    return scan != null
            && filter != null
            && scan.bounds().isEmpty()
            && scan.indexes().asked().equals(ScanIndexes.NONE.asked())
            && Exprs.has(filter, Exprs::isCostlyCall)
        ? rowsOf(scan.table().tableOid())
        : rows(plan);
  }

  /**
   * How many pairs the joins of a subquery may make for all outer rows, if these tie keys of
   * several tables; else 0. Such a join is written for the few rows of one outer row, and may pair
   * all others by their day or their class.
   */
  public double pairsAcrossKeys(PhysicalPlan plan, List<Expr> keys) {
    if (keys.size() < 2 || !Plans.has(plan, PhysicalPlan.HashJoin.class::isInstance)) {
      return 0;
    }
    Set<PhysicalPlan> tables = Collections.newSetFromMap(new IdentityHashMap<>());
    keys.forEach(
        key ->
            sources(plan, List.copyOf(Exprs.inputs(key))).forEach(each -> tables.add(each.plan())));
    return tables.size() < 2 ? 0 : pairsAtMost(plan);
  }

  /**
   * The pairs of a plan's largest join, if what is computed of times and numbers has few values.
   */
  private double pairsAtMost(PhysicalPlan plan) {
    double pairs = 0;
    if (plan instanceof PhysicalPlan.HashJoin join && join.kind().givesPairs()) {
      PhysicalPlan.HashJoin.Keys keys = join.alternatives().getFirst();
      pairs =
          rows(join.left())
              * rows(join.right())
              / Math.max(
                  valuesAtLeast(join.left(), keys.left()),
                  valuesAtLeast(join.right(), keys.right()));
    }
    for (PhysicalPlan input :
        plan instanceof PhysicalPlan.Spool ? List.<PhysicalPlan>of() : Plans.inputs(plan)) {
      pairs = Math.max(pairs, pairsAtMost(input));
    }
    return pairs;
  }

  private double valuesAtLeast(PhysicalPlan plan, List<Integer> columns) {
    var stored = new ArrayList<>(sources(plan, columns));
    boolean hasComputed =
        stored.removeIf(
            each ->
                each.plan() instanceof PhysicalPlan.Project
                    && each.plan().types().get(each.column()).kind() != PhysicalKind.BYTES);
    return Math.max(values(stored), hasComputed ? CLASSES : 1);
  }

  /**
   * What the correlated subqueries and the users' functions in a plan cost, in rows that go into a
   * hash table.
   */
  public double costOfCalls(PhysicalPlan plan) {
    List<Expr> own = Plans.expressions(plan);
    boolean callsRoutine =
        Exprs.any(
            own,
            each ->
                Exprs.has(each, node -> Exprs.runsStatements(node) && !ScanValues.isCall(node)));
    double aRow =
        callsRoutine
            ? MANY_ROWS_A_VALUE
            : Exprs.any(own, each -> Exprs.has(each, RowEstimates::runsForEachRow))
                ? FEW_ROWS_A_VALUE
                : 0;
    double cost = plan instanceof PhysicalPlan.TableScan ? aRow * rows(plan) : 0;
    for (PhysicalPlan input :
        plan instanceof PhysicalPlan.Spool ? List.<PhysicalPlan>of() : Plans.inputs(plan)) {
      cost += costOfCalls(input) + aRow * rows(input);
    }
    return cost;
  }

  private static boolean runsForEachRow(Expr node) {
    return node instanceof Expr.Subquery subquery
        && subquery.correlation() >= 0
        && subquery.membership() == null
        && !(subquery.plan() instanceof PhysicalPlan.KeyedRows);
  }

  private double share(PhysicalPlan input, Expr condition) {
    return new Selectivity(this, catalog.functions(), input).of(condition);
  }

  private static List<ColumnSource> sources(PhysicalPlan plan, List<Integer> columns) {
    return Each.mapped(columns, column -> ColumnSource.of(plan, column));
  }

  /** How many combinations of values some columns of a plan have before any filter. */
  public double values(PhysicalPlan plan, List<Integer> columns) {
    return values(sources(plan, columns));
  }

  /** How many combinations of values some columns have before any filter; at least 1. */
  double values(List<ColumnSource> columns) {
    var bySource = new IdentityHashMap<PhysicalPlan, List<ColumnSource>>();
    var groups = new ArrayList<List<ColumnSource>>();
    for (ColumnSource column : columns) {
      List<ColumnSource> group = bySource.computeIfAbsent(column.plan(), _ -> new ArrayList<>());
      if (group.isEmpty()) {
        groups.add(group);
      }
      group.add(column);
    }
    double values = 1;
    for (List<ColumnSource> group : groups) {
      values *= Math.max(1, valuesOfOneSource(group));
    }
    return values;
  }

  private double valuesOfOneSource(List<ColumnSource> columns) {
    PhysicalPlan source = columns.getFirst().plan();
    double rows =
        source instanceof PhysicalPlan.TableScan scan
            ? rowsOf(scan.table().tableOid())
            : rows(source);
    if (isKey(columns)) {
      return rows;
    }
    double values = 1;
    for (ColumnSource each : columns) {
      double counted =
          switch (source) {
            case PhysicalPlan.TableScan scan when each.column() < scan.columns().size() ->
                statistics.valueCount(
                    scan.table(),
                    scan.columns().get(each.column()),
                    scan.types().get(each.column()));
            case PhysicalPlan.SystemScan scan -> SystemSizes.values(scan, each.column());
            default -> 0;
          };
      values *= counted > 0 ? counted : Math.max(VALUES_MIN, rows * GROUP_SHARE);
    }
    return Math.min(rows, values);
  }

  /** The share of a table's rows in which a column is NULL; 0 when it is not known. */
  double nullShare(ColumnSource column) {
    return column.plan() instanceof PhysicalPlan.TableScan scan
            && column.column() < scan.columns().size()
        ? statistics.nullShare(
            scan.table(), scan.columns().get(column.column()), scan.types().get(column.column()))
        : 0;
  }

  @SuppressWarnings("ReferenceEquality") // two equal scans are different sources
  private static boolean isKey(List<ColumnSource> columns) {
    if (columns.getFirst().plan() instanceof PhysicalPlan.SystemScan system) {
      return Each.all(columns, each -> each.plan() == system)
          && Each.any(columns, each -> SystemSizes.isKey(system, each.column()));
    }
    return columns.getFirst().plan() instanceof PhysicalPlan.TableScan scan
        && Each.all(columns, each -> each.plan() == scan && each.column() < scan.columns().size())
        && scan.table()
            .hasKeyAmong(Each.mapped(columns, each -> scan.columns().get(each.column()))::contains);
  }

  /**
   * Whether a subquery's rows are best looked up for many values of some keys together: one of the
   * keys is a column of a plain table with few rows for each value. A union goes by its largest
   * input.
   *
   * @param mayEndEarly whether a run for one value needs only the first rows. In a single table it
   *     then stays cheap even for a rare value with many rows
   */
  public boolean isListable(PhysicalPlan plan, List<Expr> keys, boolean mayEndEarly) {
    if (mayEndEarly && !Plans.readsSeveral(plan)) {
      return false;
    }
    for (Expr key : keys) {
      ColumnSource source = ColumnSource.of(plan, key);
      while (source != null
          && source.plan() instanceof PhysicalPlan.Append union
          && !union.inputs().isEmpty()) {
        PhysicalPlan largest =
            Collections.max(union.inputs(), Comparator.comparingDouble(this::rows));
        source = ColumnSource.of(largest, source.column());
      }
      if (source != null
          && source.plan() instanceof PhysicalPlan.TableScan scan
          && scan.table().partitioning() == null
          && rowsOf(scan.table().tableOid()) <= FEW_ROWS_A_VALUE * values(List.of(source))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a plan has so many rows for a value of its keys that a run for the first ones pays.
   *
   * @param run the plan for one value, in which an index must find these rows in order
   */
  public boolean hasLargeKeys(PhysicalPlan plan, List<Expr> keys, PhysicalPlan run) {
    return keys.stream().allMatch(key -> rows(plan) * valueShare(plan, key) > MANY_ROWS_A_VALUE)
        && Plans.has(
            run, node -> SearchCosts.isLookedUpInOrder(node) && rows(node) > MANY_ROWS_A_VALUE);
  }

  /**
   * Whether some columns of tables have a value for nearly each row, both of these tables and of a
   * plan, as where duplicates are looked for. Computed columns count as repeating.
   */
  public boolean areNearlyUnique(PhysicalPlan plan, List<Integer> columns) {
    List<ColumnSource> sources = sources(plan, columns);
    double rows = rows(plan);
    for (ColumnSource source : sources) {
      if (!(source.plan() instanceof PhysicalPlan.TableScan scan)) {
        return false;
      }
      // A time and a series name a row. A sample would miss the times of most chunks.
      if (sources.size() > 1 && isTime(scan, source.column())) {
        return true;
      }
      rows = Math.max(rows, rowsOf(scan.table().tableOid()));
    }
    return rows < NEARLY_UNIQUE_ROWS_A_VALUE * values(sources);
  }

  private static boolean isTime(PhysicalPlan.TableScan scan, int column) {
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    return partitioning != null
        && column < scan.columns().size()
        && scan.columns().get(column) == scan.table().indexOf(partitioning.timeColumnId());
  }

  /** The share of all pairs of rows in which some columns are equal to some others. */
  double equalShare(List<ColumnSource> left, List<ColumnSource> right) {
    if (left.isEmpty()) {
      return 1;
    }
    boolean isLeftKey = isKey(left);
    if (isLeftKey != isKey(right)) {
      return 1 / values(isLeftKey ? left : right);
    }
    // Columns of one key go together more often than their numbers of values say.
    return left.size() > 1 && !isLeftKey
        ? 1 / Math.min(values(left), values(right))
        : 1 / Math.max(values(left), values(right));
  }

  /** The share of all pairs of rows in which expressions over two plans are equal. */
  public double equalShare(
      PhysicalPlan left, List<Expr> leftKeys, PhysicalPlan right, List<Expr> rightKeys) {
    return equalShare(sourcesOf(left, leftKeys), sourcesOf(right, rightKeys));
  }

  /** The share of a plan's rows in which an expression has one value. */
  public double valueShare(PhysicalPlan plan, Expr value) {
    return 1 / values(sourcesOf(plan, List.of(value)));
  }

  /**
   * How many rows a look-up of a short range decodes, if an expression is the time of a hypertable
   * whose segments are sorted by series: a block of each series. Else 0.
   */
  public double rowsAroundTime(PhysicalPlan plan, Expr value) {
    ColumnSource source = ColumnSource.of(plan, value);
    if (source == null
        || !(source.plan() instanceof PhysicalPlan.TableScan scan)
        || !isTime(scan, source.column())
        || !(catalog.relation(scan.table().tableOid()) instanceof TableEntry entry)) {
      return 0;
    }
    TableSchema table = scan.table();
    if (table.sortColumnIds().isEmpty()) {
      return 0;
    }
    int time = scan.columns().get(source.column());
    int series = table.indexOf(table.sortColumnIds().getFirst());
    if (series == time
        || series >= entry.columns().size()
        || scan.bounds().stream().anyMatch(bound -> bound.column() == series)) {
      return 0;
    }
    return statistics.valueCount(table, series, entry.columns().get(series).type())
        * Batch.ROWS_MAX;
  }

  private static List<ColumnSource> sourcesOf(PhysicalPlan plan, List<Expr> expressions) {
    return sources(
        new PhysicalPlan.Project(plan, expressions),
        IntStream.range(0, expressions.size()).boxed().toList());
  }

  /** How many rows are in at least one of some pairs, if the pairs choose their rows by chance. */
  private static double matched(double rows, double pairs) {
    return rows == 0 ? 0 : -rows * Math.expm1(-pairs / rows);
  }

  private double rowsOfJoin(PhysicalPlan.HashJoin join) {
    double left = rows(join.left());
    double right = rows(join.right());
    double share = 0;
    for (PhysicalPlan.HashJoin.Keys keys : join.alternatives()) {
      share += equalShare(sources(join.left(), keys.left()), sources(join.right(), keys.right()));
    }
    double pairs = left * right * share * (join.residual() == null ? 1 : Selectivity.UNKNOWN);
    return switch (join.kind()) {
      case INNER -> Math.max(1, pairs);
      case LEFT -> Math.max(left, pairs);
      case RIGHT -> Math.max(right, pairs);
      case FULL -> Math.max(Math.max(left, right), pairs);
      case SEMI -> matched(left, pairs);
      case RIGHT_SEMI -> matched(right, pairs);
      case ANTI -> Math.max(left * UNMATCHED_SHARE_MIN, left - matched(left, pairs));
      case RIGHT_ANTI -> Math.max(right * UNMATCHED_SHARE_MIN, right - matched(right, pairs));
    };
  }

  /** The right rows of a loop. Those of functions that take a left row apart go by its length. */
  private double rowsOfRun(PhysicalPlan.NestedLoop join) {
    PhysicalPlan bottom = join.right();
    while (bottom instanceof PhysicalPlan.Filter || bottom instanceof PhysicalPlan.Project) {
      bottom = Plans.inputs(bottom).getFirst();
    }
    List<Expr.Call> calls =
        switch (bottom) {
          case PhysicalPlan.FunctionScan scan -> scan.calls();
          case PhysicalPlan.ProjectSet sets when rows(sets.input()) == 1 -> sets.calls();
          default -> List.of();
        };
    return join.correlation() < 0 || calls.isEmpty()
        ? rows(join.right())
        : rows(join.right()) / rows(bottom) * partsOfRow(join.left(), calls, join.correlation());
  }

  /** The rows that calls make of a row, which they read as their input or by a correlation. */
  private double partsOfRow(PhysicalPlan rows, List<Expr.Call> calls, int correlation) {
    return FunctionSizes.ofEachRow(
        calls,
        call -> {
          var strings = new ArrayList<Integer>();
          Exprs.visit(
              call,
              node -> {
                if (node.type().kind() == PhysicalKind.BYTES) {
                  if (node instanceof Expr.Input input && correlation < 0) {
                    strings.add(input.index());
                  } else if (node instanceof Expr.Outer outer
                      && outer.correlation() == correlation) {
                    strings.add(outer.index());
                  }
                }
              });
          return sources(rows, strings).stream().mapToDouble(this::length).max().orElse(-1);
        });
  }

  /** The average length of a column's strings; 0 when it is not known. */
  private double length(ColumnSource column) {
    return column.plan() instanceof PhysicalPlan.TableScan scan
            && column.column() < scan.columns().size()
        ? statistics.length(scan.table(), scan.columns().get(column.column()))
        : 0;
  }

  /** Rows that a plan may give, roughly. */
  public double rows(PhysicalPlan plan) {
    Double estimated = known.get(plan);
    if (estimated == null) {
      estimated = estimated(plan);
      known.put(plan, estimated);
    }
    return estimated;
  }

  private double estimated(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Values values -> values.rows().size();
      case PhysicalPlan.TableScan scan -> rowsOfScan(scan);
      case PhysicalPlan.SystemScan scan -> SystemSizes.rows(scan);
      case PhysicalPlan.FunctionScan scan -> FunctionSizes.of(scan.calls());
      case PhysicalPlan.Filter filter ->
          rows(filter.input()) * share(filter.input(), filter.condition());
      case PhysicalPlan.Project project -> rows(project.input());
      case PhysicalPlan.ProjectSet set ->
          rows(set.input()) * partsOfRow(set.input(), set.calls(), -1);
      case PhysicalPlan.HashAggregate aggregate ->
          aggregate.keys().isEmpty()
              ? 1
              : Math.min(
                  rows(aggregate.input()), values(sources(aggregate.input(), aggregate.keys())));
      case PhysicalPlan.Sort sort -> rows(sort.input());
      case PhysicalPlan.Limit limit ->
          limit.fetch() instanceof Expr.Constant(Long count, var _)
              ? Math.min(count, rows(limit.input()))
              : rows(limit.input());
      case PhysicalPlan.LockRows lock -> rows(lock.input());
      case PhysicalPlan.DistinctOn distinct -> rows(distinct.input()) * GROUP_SHARE;
      case PhysicalPlan.Window window -> rows(window.input());
      case PhysicalPlan.HashJoin join -> rowsOfJoin(join);
      case PhysicalPlan.NestedLoop join -> rows(join.left()) * Math.max(1, rowsOfRun(join));
      case PhysicalPlan.Append append -> append.inputs().stream().mapToDouble(this::rows).sum();
      case PhysicalPlan.SetOperation operation -> rows(operation.left());
      case PhysicalPlan.Spool spool -> rows(spool.input());
      case PhysicalPlan.KeyedRows keyed -> rows(keyed.each());
      case PhysicalPlan.RecursiveUnion union -> rows(union.initial()) * ROUND_ROWS;
      case PhysicalPlan.WorkTable _ -> ROUND_ROWS;
      case PhysicalPlan.WithRows with -> rows(with.input());
      case PhysicalPlan.WithInits with -> rows(with.input());
      case PhysicalPlan.WithWrites with -> rows(with.input());
      case Modify modify -> rows(modify.input());
      case GapFill gapFill -> rows(gapFill.input());
    };
  }
}
