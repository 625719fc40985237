package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.stream.LateError;
import org.orrery.storage.api.ScanRequest;

/**
 * Bounds are computed before any row is read, so one may fail although no row would reach its
 * condition, such as by a subquery with several rows. The error counts only if a row passes the
 * other conditions.
 */
public final class FailedBounds {

  private FailedBounds() {}

  /** The splits of a scan one of whose bounds has raised {@code error}. */
  static ScanSplits splits(
      PhysicalPlan.TableScan scan,
      Operators factory,
      List<ScanRequest.ColumnRange> further,
      OrreryException error) {
    // A user's function must not run again after it has failed.
    if (!LateError.isOfValue(error) || Plans.hasEffects(scan)) {
      throw error;
    }
    var bounds = new ArrayList<>(scan.bounds());
    if (!bounds.removeIf(bound -> failsLate(bound, factory.expressions()))) {
      throw error;
    }
    PhysicalPlan.TableScan rest = scan.withBounds(bounds);
    ScanSplits splits = TableScanOperator.splits(rest, factory, further);
    var tested =
        new ArrayList<>(scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter()));
    // The filter raises the error itself, unless it leaves a conjunct to the failed bound.
    if (!tested.removeIf(
        each -> LongBounds.saying(each, scan) != null && LongBounds.saying(each, rest) == null)) {
      return splits;
    }
    Expr others = tested.isEmpty() ? null : new Expr.And(tested);
    try (var rows = new TableScanOperator(rest.withFilter(others), factory, splits)) {
      if (rows.next() != null) {
        throw error;
      }
    }
    return new ScanSplits(null, List.of(), null, splits.reads());
  }

  /**
   * Whether the error of a bound's value counts only if a row reaches its condition. An outer row
   * or a subquery has caused it, and no user's function was cut short.
   */
  public static boolean waitsForRow(OrreryException error, Expr value) {
    return LateError.isOfValue(error)
        && !Exprs.isFixed(value)
        && !Exprs.hasEffects(value)
        && !Exprs.has(
            value, node -> node instanceof Expr.Subquery query && Plans.hasEffects(query.plan()));
  }

  /** Whether a bound fails with an error that {@link #waitsForRow}; other errors are thrown. */
  private static boolean failsLate(Bound bound, ExpressionCompiler expressions) {
    try {
      var _ = ExpressionCompiler.evaluateOnce(expressions.compile(bound.value()));
      return false;
    } catch (OrreryException e) {
      if (!waitsForRow(e, bound.value())) {
        throw e;
      }
      return true;
    }
  }
}
