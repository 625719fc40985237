package org.orrery.sql.exec.top;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * The first rows of a sort whose filter reads the clock, as in a queue's {@code WHERE visible_at <=
 * clock_timestamp() ORDER BY id LIMIT 5}. A sort filters all rows before it gives one, so it may as
 * well do so at one instant. Then rows may be read twice, and an index can give the first ones.
 */
public final class SettledClock implements Operator {

  private static final int CLOCK_TIMESTAMP = 2649;

  private final PhysicalPlan.Sort sort;
  private final ExecutionContext context;
  private final Function<PhysicalPlan.Sort, Operator> operatorOfSort;
  private @Nullable Operator rows;

  private SettledClock(
      PhysicalPlan.Sort sort,
      ExecutionContext context,
      Function<PhysicalPlan.Sort, Operator> operatorOfSort) {
    this.sort = sort;
    this.context = context;
    this.operatorOfSort = operatorOfSort;
  }

  /** The operator of a sort, in whose filter the clock stands still if nothing else is volatile. */
  public static Operator of(
      PhysicalPlan.Sort sort,
      ExecutionContext context,
      Function<PhysicalPlan.Sort, Operator> operatorOfSort) {
    PhysicalPlan.TableScan scan = Pipelines.scan(sort.input());
    boolean suits =
        scan != null
            && scan.filter() != null
            && Exprs.has(scan.filter(), SettledClock::isClock)
            // A sort that runs for each outer row keeps what it learns, by the identity of its
            // plan.
            && !Plans.readsAround(sort)
            && Pipelines.mayReadAgain(at(sort.input(), 0));
    return suits ? new SettledClock(sort, context, operatorOfSort) : operatorOfSort.apply(sort);
  }

  private static boolean isClock(Expr node) {
    return node instanceof Expr.Call call && call.function().oid() == CLOCK_TIMESTAMP;
  }

  private static PhysicalPlan at(PhysicalPlan chain, long micros) {
    return switch (chain) {
      case PhysicalPlan.TableScan scan when scan.filter() != null ->
          scan.withFilter(at(scan.filter(), micros));
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> columns) ->
          new PhysicalPlan.Project(at(input, micros), columns);
      default -> chain;
    };
  }

  private static Expr at(Expr node, long micros) {
    return switch (node) {
      case Expr.Call call when isClock(call) -> new Expr.Constant(micros, call.type());
      case Expr.Call call ->
          new Expr.Call(call.function(), at(call.arguments(), micros), call.type());
      case Expr.And(List<Expr> operands) -> new Expr.And(at(operands, micros));
      case Expr.Or(List<Expr> operands) -> new Expr.Or(at(operands, micros));
      default -> node;
    };
  }

  private static List<Expr> at(List<Expr> nodes, long micros) {
    return nodes.stream().map(each -> at(each, micros)).toList();
  }

  @Override
  public @Nullable Batch next() {
    if (rows == null) {
      // Not before: the statement may have waited or slept since its operators were made.
      PhysicalPlan input = at(sort.input(), context.clock().wallMicros());
      rows = operatorOfSort.apply(new PhysicalPlan.Sort(input, sort.keys()));
    }
    return rows.next();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
