package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Interval;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.plan.WindowRange;
import org.orrery.sql.exec.top.WindowEnds;
import org.orrery.sql.plan.bounds.ConditionBounds;
import org.orrery.sql.rule.PlanContext;

/**
 * Hands a range of a window's first sort key down to its scan as a {@link WindowRange}. That serves
 * a dashboard's range of time over a view with {@code lag} or a moving average.
 */
final class WindowRanges {

  /** A day of a zone's calendar is never as long as two. */
  private static final int SPARE_DAYS = 2;

  private static final int MONTH_DAYS_MAX = 31;

  private WindowRanges() {}

  /** The input of a filter: the window, maybe with a narrowed scan and a filter of its own. */
  static PhysicalPlan below(Expr condition, PhysicalPlan.Window window, PlanContext context) {
    if (window.order().isEmpty()) {
      return window;
    }
    SortKey key = window.order().getFirst();
    List<Integer> partition = Each.mapped(window.partition(), SortKey::column);
    List<SeriesColumns> way = SeriesColumns.of(window.input(), partition, key.column()).wayDown();
    SeriesColumns series = way.getLast();
    int column = series.time();
    if (!(series.plan() instanceof TableScan scan)
        || !suits(scan, column)
        || !Plans.isPure(window)
        || !Plans.isClosed(scan)) {
      return window;
    }
    var tests = new ArrayList<Expr>();
    var wanted = new ArrayList<TableScan.Bound>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      List<TableScan.Bound> bounds = bounds(conjunct, key.column(), scan, column, context);
      if (wanted.addAll(bounds)) {
        tests.add(conjunct);
      }
    }
    boolean mayCount = scan.table().isTime(scan.columns().get(column)) && series.isSame();
    SqlType type = scan.columnTypes().get(column);
    WindowRange.Reach below = reach(window, key.isDescending(), type, mayCount);
    WindowRange.Reach above = reach(window, !key.isDescending(), type, mayCount);
    if (wanted.isEmpty() || (below == null && above == null)) {
      return window;
    }
    List<Integer> keys = mayCount ? List.copyOf(series.keys()) : List.of();
    var range = new WindowRange(scan, column, keys, wanted, below, above);
    PhysicalPlan rows = scan.withIndexes(scan.indexes().within(range));
    for (SeriesColumns step : way.subList(0, way.size() - 1).reversed()) {
      rows = step.over(rows);
    }
    PhysicalPlan narrowed = Plans.withInput(window, rows);
    // Rows outside the range have wrong results, on which another condition might fail.
    return tests.size() == Exprs.conjuncts(condition).size()
        ? narrowed
        : new PhysicalPlan.Filter(
            narrowed, tests.size() == 1 ? tests.getFirst() : new Expr.And(tests));
  }

  private static boolean suits(TableScan scan, int column) {
    SqlType type = scan.types().get(column);
    return !scan.withRowIds()
        && (type.isInteger() || isTimestamp(type) || type == BuiltinTypes.DATE)
        && scan.table().columns().get(scan.columns().get(column)).isNotNull()
        && scan.indexes().firstOf() == null;
  }

  private static boolean isTimestamp(SqlType type) {
    return type == BuiltinTypes.TIMESTAMPTZ || type == BuiltinTypes.TIMESTAMP;
  }

  /** What a condition on nothing but one of a window's columns says of that column in the scan. */
  private static List<TableScan.Bound> bounds(
      Expr conjunct, int ofWindow, TableScan scan, int ofScan, PlanContext context) {
    var bounds = new ArrayList<TableScan.Bound>();
    if (Exprs.inputs(conjunct).equals(Set.of(ofWindow))
        && Exprs.isFixed(conjunct)
        && Exprs.hasNoTrace(conjunct)) {
      List<Integer> columns =
          IntStream.rangeClosed(0, ofWindow).mapToObj(_ -> scan.columns().get(ofScan)).toList();
      new ConditionBounds(context, columns, ScanIndexes.NONE).addBounds(conjunct, bounds);
    }
    return bounds;
  }

  /** How far a window's calls look in one direction of its order; null if that is not known. */
  private static WindowRange.@Nullable Reach reach(
      PhysicalPlan.Window window, boolean isAhead, SqlType type, boolean mayCount) {
    WindowFrame.BoundKind outward =
        isAhead ? WindowFrame.BoundKind.OFFSET_FOLLOWING : WindowFrame.BoundKind.OFFSET_PRECEDING;
    long rowCount = 0;
    long distance = 0;
    for (WindowCall call : window.calls()) {
      WindowFrame.Bound<Expr> end = isAhead ? call.frame().end() : call.frame().start();
      if (WindowEnds.readsPeers(call) && end.kind() == outward) {
        boolean isByValues = call.frame().unit() == WindowFrame.Unit.RANGE;
        distance = Math.max(distance, isByValues ? distance(end.offset(), type) : Long.MAX_VALUE);
      } else {
        long rows =
            isAhead
                ? WindowEnds.rowsAhead(call, window.input())
                : WindowEnds.rowsBehind(call, window.input());
        rowCount = Math.max(rowCount, rows);
      }
    }
    return rowCount == Long.MAX_VALUE || distance == Long.MAX_VALUE || (rowCount > 0 && !mayCount)
        ? null
        : new WindowRange.Reach(rowCount, distance);
  }

  /** The most that a frame's offset moves a value by; the greatest long if that is not known. */
  private static long distance(@Nullable Expr offset, SqlType type) {
    if (type.isInteger() && offset instanceof Expr.Constant(Long count, var _)) {
      return count;
    }
    if (!isTimestamp(type) || !(offset instanceof Expr.Constant(Interval length, var _))) {
      return Long.MAX_VALUE;
    }
    long days = MONTH_DAYS_MAX * Math.abs((long) length.months()) + Math.abs((long) length.days());
    long ofDays = TimeUnit.DAYS.toMicros(days == 0 ? 0 : days + SPARE_DAYS);
    return WindowEnds.sum(ofDays, Math.max(0, length.micros()));
  }
}
