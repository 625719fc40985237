package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FirstOfKeys;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.PlanContext;

/**
 * A subquery by which a hypertable's row asks whether it is the last or first of its series: {@code
 * time = (SELECT max(time) …)}, the same by IN or LIMIT 1, or NOT EXISTS of a later row. Storage
 * knows these rows, so the subquery runs for them alone.
 */
final class SeriesEnds {

  /** Shorter series are read whole as fast. */
  private static final double ROWS_A_SERIES_MIN = 32;

  /** A join tests so many rows in the time of one run. */
  private static final double ROWS_A_RUN = 1_000;

  private final PlanContext context;
  private final TableScan outer;
  private final List<Expr> conditions;
  private final Expr.Subquery subquery;

  /** The columns of the outer scan that name a series. */
  private final List<Integer> keys = new ArrayList<>();

  /** What the subquery's rows satisfy, as conditions of the outer scan. */
  private final List<Expr> shared = new ArrayList<>();

  /** The keys whose NULL lets any row pass, because it is in no series. */
  private List<Integer> nullable = List.of();

  private int time = -1;
  private boolean isLast;

  /** Whether a join would compare the rows with one time of each series. */
  private boolean mayJoin;

  private SeriesEnds(TableScan outer, Expr.Subquery subquery, PlanContext context) {
    this.context = context;
    this.outer = outer;
    this.conditions = conjuncts(outer);
    this.subquery = subquery;
  }

  /** Whether a condition on a scan is worth lowering for {@link #candidates}. */
  static boolean maySuit(TableScan scan, RexNode condition) {
    if (scan.table().partitioning() == null || !(condition instanceof RexCall call)) {
      return false;
    }
    boolean isAbove = call.isA(SqlKind.NOT) || call.isA(SqlKind.EQUALS);
    return Each.any(
        isAbove ? call.getOperands() : List.of(condition), each -> readsAgain(each, scan));
  }

  private static boolean readsAgain(RexNode value, TableScan scan) {
    return value instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.Subquery inner
        && inner.correlation() >= 0
        && Rels.has(
            inner.plan(),
            node ->
                node instanceof ScanRel table && table.relation().oid() == scan.table().tableOid());
  }

  /**
   * Some rows of a scan, among them all that pass a test.
   *
   * @param areFew whether runs of the subquery for them cost less than a join
   */
  record Candidates(PhysicalPlan rows, boolean areFew) {}

  /** Null unless only ends of series pass a test. */
  static @Nullable Candidates candidates(TableScan scan, Expr test, PlanContext context) {
    var subqueries = new ArrayList<Expr.Subquery>(1);
    Exprs.visit(
        test,
        node -> {
          if (node instanceof Expr.Subquery subquery) {
            subqueries.add(subquery);
          }
        });
    if (subqueries.size() != 1) {
      return null;
    }
    var ends = new SeriesEnds(scan, subqueries.getFirst(), context);
    return ends.asksForEnd(test) ? ends.told() : null;
  }

  private boolean asksForEnd(Expr test) {
    return switch (subquery.kind()) {
      case SCALAR ->
          test instanceof Expr.Call(FunctionDef function, List<Expr> sides, var _)
              && context.isEquality(function)
              && sides.contains(subquery)
              && isAtEnd(sides.get(1 - sides.indexOf(subquery)));
      case ANY ->
          test.equals(subquery)
              && subquery.operands().size() == 1
              && context.isEquality(subquery.operators().getFirst())
              && isAtEnd(subquery.operands().getFirst());
      case EXISTS -> test.equals(new Expr.Not(subquery)) && hasNoLaterRow();
      case ALL, ARRAY -> false;
    };
  }

  /** Whether a value is the outer row's time, and the subquery an end of its series. */
  private boolean isAtEnd(Expr value) {
    TableScan inner = scanOfEnd(subquery.plan(), 0, false);
    time = Pipelines.input(value);
    return inner != null
        && position(outer, value) >= 0
        && outer.table().isTime(position(outer, value))
        && Each.all(withoutSeries(inner), each -> addTimes(each, inner));
  }

  /**
   * The scan whose least or greatest time a column is; notes which.
   *
   * @param isOneRow whether only the plan's first row is read
   */
  private @Nullable TableScan scanOfEnd(PhysicalPlan plan, int column, boolean isOneRow) {
    return switch (plan) {
      case PhysicalPlan.KeyedRows keyed -> scanOfEnd(keyed.each(), column, isOneRow);
      case PhysicalPlan.Project project -> {
        int input = Pipelines.input(project.expressions().get(column));
        yield input < 0 ? null : scanOfEnd(project.input(), input, isOneRow);
      }
      case PhysicalPlan.HashAggregate total
          when total.keys().isEmpty() && total.calls().get(column).arguments().size() == 1 -> {
        FirstOfKeys.Edge edge = FirstOfKeys.edge(total.calls().get(column));
        isLast = edge.isLast();
        yield scanOfTime(total.input(), edge.column());
      }
      case PhysicalPlan.Limit limit when limit.offset() == null ->
          Long.valueOf(1).equals(limit.fetch() instanceof Expr.Constant one ? one.value() : null)
              ? scanOfEnd(limit.input(), column, true)
              : null;
      case PhysicalPlan.Sort sort when isOneRow && sort.keys().getFirst().column() == column -> {
        isLast = sort.keys().getFirst().isDescending();
        yield scanOfTime(sort.input(), column);
      }
      default -> null;
    };
  }

  private @Nullable TableScan scanOfTime(PhysicalPlan plan, int column) {
    TableScan scan = sameTable(plan);
    int scanned = scan == null || column < 0 ? -1 : Pipelines.scanColumn(plan, column);
    return scan != null && scanned >= 0 && scan.table().isTime(scan.columns().get(scanned))
        ? scan
        : null;
  }

  /** The scan below projections if it reads all chunks of the outer scan's table; else null. */
  private @Nullable TableScan sameTable(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> sameTable(project.input());
      case TableScan scan
          when scan.table().storageId() == outer.table().storageId() && scan.chunks() == null ->
          scan;
      default -> null;
    };
  }

  /** Whether the subquery finds every later row of the outer row's series, or every earlier one. */
  private boolean hasNoLaterRow() {
    TableScan inner = sameTable(subquery.plan());
    if (inner == null) {
      return false;
    }
    List<Expr> rest = withoutSeries(inner);
    isLast = Each.all(rest, each -> holdsBeyond(each, inner, true));
    mayJoin = rest.size() == 1 && rest.getFirst() instanceof Expr.Call;
    nullable =
        Each.kept(keys, key -> !outer.table().columns().get(outer.columns().get(key)).isNotNull());
    return !rest.isEmpty()
        && Each.all(rest, each -> holdsBeyond(each, inner, isLast))
        && nullable.size() <= 1;
  }

  /** The conditions of the inner scan, apart from keys and shared ones, which are noted. */
  private List<Expr> withoutSeries(TableScan inner) {
    List<Expr> rest = new ArrayList<>(conjuncts(inner));
    rest.removeIf(each -> addKey(each, inner) || addShared(each, inner));
    return rest;
  }

  /** Whether a condition holds for all rows after the outer row's time, or for all before it. */
  private boolean holdsBeyond(Expr condition, TableScan inner, boolean isAfter) {
    if (condition instanceof Expr.Or(List<Expr> branches)) {
      return Each.any(branches, each -> holdsBeyond(each, inner, isAfter));
    }
    int column = comparedColumn(condition, inner);
    if (column < 0 || !outer.table().isTime(outer.columns().get(column))) {
      return false;
    }
    var call = (Expr.Call) condition;
    boolean isInnerFirst = Pipelines.input(call.arguments().getFirst()) >= 0;
    // A cast that keeps the bytes may have another order, as one to oid has.
    if (call.arguments().getFirst().type() != outer.columnTypes().get(column)) {
      return false;
    }
    time = column;
    return switch (context.ordering(call.function())) {
      case GREATER, GREATER_OR_EQUAL -> isInnerFirst == isAfter;
      case LESS, LESS_OR_EQUAL -> isInnerFirst != isAfter;
      case null, default -> false;
    };
  }

  /** The outer scan's column that a condition compares with the same one of the inner; else -1. */
  private int comparedColumn(Expr condition, TableScan inner) {
    if (!(condition instanceof Expr.Call(FunctionDef function, List<Expr> both, var _))
        || both.size() != 2
        || !Oids.isBuiltIn(function.oid())) {
      return -1;
    }
    for (List<Expr> sides : List.of(both, both.reversed())) {
      Expr other =
          sides.getLast() instanceof Expr.Relabel(Expr operand, var _) ? operand : sides.getLast();
      if (other instanceof Expr.Outer(int correlation, int index, var _)
          && correlation == subquery.correlation()) {
        Expr own = subquery.captures().get(index);
        int position = position(outer, own);
        return position >= 0 && position == position(inner, sides.getFirst())
            ? Pipelines.input(own)
            : -1;
      }
    }
    return -1;
  }

  private boolean addKey(Expr condition, TableScan inner) {
    int column = comparedColumn(condition, inner);
    return column >= 0
        && context.isEquality(((Expr.Call) condition).function())
        && ScanOrder.isKept(outer.columnTypes().get(column))
        && keys.add(column);
  }

  /** Notes a condition that the outer scan has too. */
  private boolean addShared(Expr condition, TableScan inner) {
    Expr ofOuter = ofOuter(condition, inner);
    return ofOuter != null && conditions.contains(ofOuter) && shared.add(ofOuter);
  }

  /** Notes a bound of the inner time, which holds for an equal outer one. */
  private boolean addTimes(Expr condition, TableScan inner) {
    Expr ofOuter = boundsTime(condition, inner) ? ofOuter(condition, inner) : null;
    return ofOuter != null && Exprs.isFixed(ofOuter) && shared.add(ofOuter);
  }

  /** A condition of the inner scan over the outer one; null if it may differ for the same row. */
  private @Nullable Expr ofOuter(Expr condition, TableScan inner) {
    IntUnaryOperator places = i -> outer.columns().indexOf(inner.columns().get(i));
    return Exprs.isRepeatable(condition)
            && !inner.withRowIds()
            && Exprs.inputs(condition).stream().allMatch(i -> places.applyAsInt(i) >= 0)
        ? Exprs.withInputs(
            condition, each -> new Expr.Input(places.applyAsInt(each.index()), each.type()))
        : null;
  }

  /** The outer rows among the ends of series; null unless these are few, and the shortest way. */
  private @Nullable Candidates told() {
    RowEstimates estimates = context.estimates();
    if (keys.isEmpty() || outer.withRowIds() || isLookedUp()) {
      return null;
    }
    List<Integer> all = IntStream.range(0, keys.size()).boxed().toList();
    double seriesCount =
        estimates.rows(new PhysicalPlan.HashAggregate(outer, keys, List.of(all), List.of()));
    // Other conditions are tested above, or storage would find the ends among their rows.
    var rest = new ArrayList<>(conditions);
    var own = new ArrayList<>(shared);
    rest.removeIf(each -> shared.contains(each) || (choosesSeries(each) && own.add(each)));
    TableScan bare =
        outer.withBounds(List.of()).withFilter(null).withIndexes(outer.indexes().unasked());
    PhysicalPlan rows =
        own.isEmpty() ? bare : new ScanLowering(context).filterFirst(bare, and(own));
    if (seriesCount * ROWS_A_SERIES_MIN > estimates.rows(outer)
        || !(FirstOfKeys.below(rows, keys, time, isLast, false) instanceof TableScan told)
        || told.indexes().firstOf() == null) {
      return null;
    }
    boolean areFew = !mayJoin || seriesCount * ROWS_A_RUN <= estimates.rows(outer);
    if (areFew) {
      estimates.assume(told, seriesCount);
    }
    return new Candidates(withNulls(told, rest), areFew);
  }

  /** The ends that pass further conditions, and all rows that are in no series. */
  private PhysicalPlan withNulls(TableScan ends, List<Expr> further) {
    if (nullable.isEmpty()) {
      return further.isEmpty() ? ends : new PhysicalPlan.Filter(ends, and(further));
    }
    var key = new Expr.Input(nullable.getFirst(), outer.columnTypes().get(nullable.getFirst()));
    var tests = new ArrayList<>(further);
    tests.addFirst(new Expr.IsNull(key, true));
    return new PhysicalPlan.Append(
        List.of(
            new PhysicalPlan.Filter(ends, and(tests)),
            new ScanLowering(context).filterFirst(outer, new Expr.IsNull(key, false))),
        outer.types(),
        null);
  }

  /** Whether an index finds the outer rows by something else than series and time. */
  private boolean isLookedUp() {
    ScanIndexes.Asked asked = outer.indexes().asked();
    return !asked.terms().isEmpty()
        || !asked.oneOf().isEmpty()
        || Each.any(
            outer.bounds(),
            bound ->
                outer.table().isTime(bound.column())
                    ? FewRows.isEquality(bound)
                    : !keys.contains(outer.columns().indexOf(bound.column()))
                        && SearchCosts.leadsOrder(outer.table(), bound.column()));
  }

  /** Whether a condition leaves whole series, or a range of their times. */
  private boolean choosesSeries(Expr condition) {
    return boundsTime(condition, outer)
        || (keys.containsAll(Exprs.inputs(condition))
            && Exprs.all(condition, Failures::isHarmless));
  }

  private static boolean boundsTime(Expr condition, TableScan scan) {
    TableScan.Bound bound = LongBounds.saying(condition, scan);
    return bound != null && scan.table().isTime(bound.column());
  }

  /** The position in the schema of a value that is a column of a scan; else -1. */
  private static int position(TableScan scan, Expr value) {
    int column = Pipelines.input(value);
    return column < 0 || column >= scan.columns().size() ? -1 : scan.columns().get(column);
  }

  private static List<Expr> conjuncts(TableScan scan) {
    return scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter());
  }

  private static Expr and(List<Expr> conjuncts) {
    return conjuncts.size() == 1 ? conjuncts.getFirst() : new Expr.And(conjuncts);
  }
}
