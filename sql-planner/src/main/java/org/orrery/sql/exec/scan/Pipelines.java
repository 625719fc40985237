package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.PhysicalKind;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.eval.SettledSubqueries;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.function.FunctionDef;

/** Chains of filters and projections over one table scan, which several threads may run at once. */
public final class Pipelines {

  private Pipelines() {}

  /** The scan at the bottom of such a chain; null when the plan is something else. */
  public static PhysicalPlan.@Nullable TableScan parallelScan(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> hasSafeFilter(scan, _ -> false) ? scan : null;
      case PhysicalPlan.Filter filter ->
          isParallelSafe(filter.condition()) ? parallelScan(filter.input()) : null;
      case PhysicalPlan.Project project ->
          project.expressions().stream().allMatch(Pipelines::isParallelSafe)
              ? parallelScan(project.input())
              : null;
      default -> null;
    };
  }

  /**
   * Whether threads may share a scan. A condition that a bound says is computed once, before any
   * thread reads.
   *
   * @param isSafeLater is asked about the other conjuncts that are not {@link #isParallelSafe}
   */
  public static boolean hasSafeFilter(PhysicalPlan.TableScan scan, Predicate<Expr> isSafeLater) {
    Expr filter = scan.filter();
    if (filter != null) {
      for (Expr conjunct : Exprs.conjuncts(filter)) {
        if (!isParallelSafe(conjunct)
            && LongBounds.saying(conjunct, scan) == null
            && !isSafeLater.test(conjunct)) {
          return false;
        }
      }
    }
    return true;
  }

  /** The scan below filters and projections; null when the plan is something else. */
  public static PhysicalPlan.@Nullable TableScan scan(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> scan;
      case PhysicalPlan.Filter filter -> scan(filter.input());
      case PhysicalPlan.Project project -> scan(project.input());
      default -> null;
    };
  }

  /** Whether a plan is a sort, maybe below projections, which keep the number of rows. */
  public static boolean isOverSort(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Sort _ -> true;
      case PhysicalPlan.Project project -> isOverSort(project.input());
      default -> false;
    };
  }

  /**
   * The scan below filters, projections, {@link #expands expansions} and the left inputs of joins;
   * else null.
   */
  public static PhysicalPlan.@Nullable TableScan joinedScan(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> scan;
      case PhysicalPlan.Filter filter -> joinedScan(filter.input());
      case PhysicalPlan.Project project -> joinedScan(project.input());
      case PhysicalPlan.HashJoin join -> joinedScan(join.left());
      case PhysicalPlan.NestedLoop join when join.correlation() < 0 -> joinedScan(join.left());
      default -> expands(plan) ? joinedScan(Plans.inputs(plan).getFirst()) : null;
    };
  }

  /**
   * Whether a node makes rows of each row of its first input and of nothing else, as {@code unnest}
   * does in a select list or in FROM, and any thread may do so.
   */
  public static boolean expands(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.ProjectSet sets ->
          sets.calls().stream().allMatch(call -> isPure(call) && isParallelSafe(call));
      case PhysicalPlan.NestedLoop join ->
          join.correlation() >= 0
              && isListOf(join.correlation(), join.right())
              && Plans.expressions(join).stream().allMatch(Pipelines::isParallelSafe);
      default -> false;
    };
  }

  private static boolean isListOf(int correlation, PhysicalPlan rows) {
    boolean isList =
        switch (rows) {
          case PhysicalPlan.Filter filter -> isListOf(correlation, filter.input());
          case PhysicalPlan.Project project -> isListOf(correlation, project.input());
          case PhysicalPlan.ProjectSet sets ->
              sets.calls().stream().allMatch(Pipelines::isPure)
                  && isListOf(correlation, sets.input());
          case PhysicalPlan.FunctionScan scan -> scan.calls().stream().allMatch(Pipelines::isPure);
          case PhysicalPlan.Values _ -> true;
          default -> false;
        };
    Predicate<Expr> isOfOthers =
        node ->
            node instanceof Expr.Outer outer
                ? outer.correlation() != correlation
                : node instanceof Expr.Subquery || isOfOneThread(node);
    return isList
        && Plans.expressions(rows).stream().noneMatch(each -> Exprs.has(each, isOfOthers));
  }

  /** Other functions that give sets may use the session, which belongs to its own thread. */
  private static boolean isPure(Expr.Call call) {
    FunctionDef function = call.function();
    return function.volatility() == FunctionDef.Volatility.IMMUTABLE && !function.isSetOfUser();
  }

  /** The nodes of a plan along its first inputs, down to a table scan. */
  public static List<PhysicalPlan> links(PhysicalPlan plan) {
    var links = new ArrayList<>(List.of(plan));
    while (!(links.getLast() instanceof PhysicalPlan.TableScan)) {
      links.add(Plans.inputs(links.getLast()).getFirst());
    }
    return links;
  }

  /** The nodes that run once for each left row of the {@link #expands expansions} among links. */
  public static List<PhysicalPlan> repeated(List<PhysicalPlan> links) {
    var nodes = new ArrayList<PhysicalPlan>();
    for (PhysicalPlan link : links) {
      if (link instanceof PhysicalPlan.NestedLoop join && join.correlation() >= 0) {
        Plans.visit(join.right(), nodes::add);
      }
    }
    return nodes;
  }

  /** Whether the scan among links gives row ids that something may read. */
  public static boolean readsRowIds(List<PhysicalPlan> links) {
    var scan = (PhysicalPlan.TableScan) links.getLast();
    if (!scan.withRowIds() || links.size() == 1) {
      return scan.withRowIds();
    }
    // They come with the ids of chunks, which are all that tableoid needs.
    int column = scan.types().size() - 1;
    return !(links.get(links.size() - 2) instanceof PhysicalPlan.Project project)
        || Stream.concat(Plans.expressions(scan).stream(), project.expressions().stream())
            .anyMatch(each -> Exprs.hasSubquery(each) || Exprs.inputs(each).contains(column));
  }

  /** Whether some rows of such a chain may be computed twice, or never. */
  public static boolean mayReadAgain(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> scan.filter() == null || isStable(scan.filter());
      case PhysicalPlan.Filter filter ->
          isStable(filter.condition()) && mayReadAgain(filter.input());
      case PhysicalPlan.Project project ->
          !Exprs.any(project.expressions(), Exprs::isVolatile) && mayReadAgain(project.input());
      default -> false;
    };
  }

  /** Whether an expression may be computed for more or fewer rows without a visible effect. */
  public static boolean isStable(Expr expression) {
    return !Exprs.isVolatile(expression);
  }

  /** What a top-N by a first key may skip by; null unless that is an integer or time of a scan. */
  public static @Nullable TopBound topBound(PhysicalPlan plan, SortKey key) {
    TopBound bound = TopBound.ofChain(plan, key);
    return bound != null && bound.isOfLongs() ? bound : null;
  }

  /** The column of the scan that a column of the chain is; -1 when it is something else. */
  public static int scanColumn(PhysicalPlan plan, int column) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> column < scan.columns().size() ? column : -1;
      case PhysicalPlan.SystemScan _ -> column;
      case PhysicalPlan.Filter filter -> scanColumn(filter.input(), column);
      case PhysicalPlan.Project project ->
          project.expressions().get(column) instanceof Expr.Input(int index, var _)
              ? scanColumn(project.input(), index)
              : -1;
      default -> -1;
    };
  }

  /**
   * The position in the schema of the hidden column that has a computed column of a chain; else -1.
   */
  public static int keptColumn(PhysicalPlan plan, int column) {
    KeptExpression kept = kept(plan, column);
    return kept == null ? -1 : kept.column();
  }

  /**
   * A projection of a union as one for each part, if a column is the expression of an index of some
   * part; else null. Parts need not be alike: a parent lacks the indexes of its children.
   */
  public static PhysicalPlan.@Nullable Append inParts(PhysicalPlan plan, int column) {
    if (!(plan instanceof PhysicalPlan.Project(PhysicalPlan.Append union, List<Expr> outputs))
        || input(outputs.get(column)) >= 0
        || Exprs.any(outputs, Exprs::isVolatile)) {
      return null;
    }
    List<PhysicalPlan> parts = union.inputs().stream().map(part -> with(plan, part)).toList();
    return parts.stream().anyMatch(part -> kept(part, column) != null)
        ? new PhysicalPlan.Append(parts, plan.types(), union.choice())
        : null;
  }

  /** The expression of an index that a column of a chain is; null for none. */
  static @Nullable KeptExpression kept(PhysicalPlan plan, int column) {
    if (plan instanceof PhysicalPlan.Filter filter) {
      return kept(filter.input(), column);
    }
    PhysicalPlan.TableScan scan = scan(plan);
    if (scan == null
        || scan.indexes().kept().isEmpty()
        || !(plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs))) {
      return null;
    }
    if (outputs.get(column) instanceof Expr.Input(int index, var _)) {
      return kept(input, index);
    }
    IntUnaryOperator inSchema =
        index -> {
          int scanned = scanColumn(input, index);
          return scanned < 0 ? -1 : scan.columns().get(scanned);
        };
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.is(outputs.get(column), inSchema)) {
        return kept;
      }
    }
    // A sort's key may be made of a value that is computed itself.
    if (input instanceof PhysicalPlan.Project(PhysicalPlan below, List<Expr> values)) {
      Expr whole = Exprs.withInputs(outputs.get(column), each -> values.get(each.index()));
      return whole == null ? null : kept(new PhysicalPlan.Project(below, List.of(whole)), 0);
    }
    return null;
  }

  /** Whether threads of the compute pool may compute an expression. */
  public static boolean isParallelSafe(Expr expression) {
    return !Exprs.has(expression, node -> node instanceof Expr.Subquery || isOfOneThread(node));
  }

  /** Whether they may do so once its subqueries are {@link SettledSubqueries settled}. */
  public static boolean isSafeOnceSettled(Expr expression) {
    return !Exprs.has(
        expression,
        node ->
            node instanceof Expr.Subquery subquery
                ? !SettledSubqueries.maySettle(subquery)
                : isOfOneThread(node));
  }

  private static boolean isOfOneThread(Expr node) {
    return node instanceof Expr.Outer || Exprs.isVolatileCall(node) || Exprs.runsStatements(node);
  }

  /** Operators of a chain over shared splits. */
  public static Operator create(PhysicalPlan plan, Operators factory, ScanSplits splits) {
    return MeasuredOperator.of(plan, operator(plan, factory, splits), factory.context(), splits);
  }

  private static Operator operator(PhysicalPlan plan, Operators factory, ScanSplits splits) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> new TableScanOperator(scan, factory, splits);
      case PhysicalPlan.Filter filter ->
          new FilterOperator(
              create(filter.input(), factory, splits), filter.condition(), factory.expressions());
      case PhysicalPlan.Project project ->
          new ProjectOperator(
              create(project.input(), factory, splits),
              project.expressions(),
              factory.expressions());
      default -> throw Invariant.broken("not a parallel pipeline");
    };
  }

  /**
   * Runs the chain over rows of the scan's table that come from elsewhere, and tests them by the
   * scan's filter.
   */
  public static Operator over(PhysicalPlan plan, Operators factory, Operator rows) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan ->
          scan.filter() == null
              ? rows
              : new FilterOperator(rows, scan.filter(), factory.expressions());
      case PhysicalPlan.Filter filter ->
          new FilterOperator(
              over(filter.input(), factory, rows), filter.condition(), factory.expressions());
      case PhysicalPlan.Project project ->
          new ProjectOperator(
              over(project.input(), factory, rows), project.expressions(), factory.expressions());
      default -> throw Invariant.broken("not a pipeline");
    };
  }

  /** The same filters and projections over another input. */
  public static PhysicalPlan with(PhysicalPlan plan, PhysicalPlan input) {
    return switch (plan) {
      case PhysicalPlan.Filter filter ->
          new PhysicalPlan.Filter(with(filter.input(), input), filter.condition());
      case PhysicalPlan.Project project ->
          new PhysicalPlan.Project(with(project.input(), input), project.expressions());
      default -> input;
    };
  }

  /**
   * The input column that an expression is; -1 when it computes something, or gives a column a type
   * with another equality, as a cast between {@code citext} and {@code text} does.
   */
  public static int input(Expr expression) {
    return switch (expression) {
      case Expr.Input(int index, var _) -> index;
      case Expr.Relabel(Expr operand, var type)
          when type.kind() != PhysicalKind.BYTES
              || ScanOrder.isSame(operand.type().base(), type.base()) ->
          input(operand);
      default -> -1;
    };
  }
}
