package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.group.GroupedCall;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashAggregate;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.function.FunctionDef;

/**
 * An aggregate over all rows up to the row around, or from it on, such as a balance or a rank by
 * counting. One window computes it for every row of the table. A row around then takes the result
 * of its nearest row, so the work is the sum of both tables, not their product.
 */
final class RunningTotals {
  private final HashAggregate plan;
  private final OuterBounds bounds;
  private final int column;
  private final Operators factory;

  /** For an aggregate that {@link #suits}, whose scan has one edge in a column. */
  RunningTotals(HashAggregate plan, OuterBounds bounds, int column, Operators factory) {
    this.plan = plan;
    this.bounds = bounds;
    this.column = column;
    this.factory = factory;
  }

  /** Whether the results are small, and the same in any order of rows and for any row around. */
  static boolean suits(HashAggregate plan) {
    return plan.keys().isEmpty()
        && plan.groupingSets().size() == 1
        && Each.all(plan.calls(), RunningTotals::suits)
        && RepeatedScans.onlyProjects(plan.input())
        && OuterBounds.servesAllRuns(plan.input())
        && !Plans.has(
            plan.input(),
            node ->
                node instanceof PhysicalPlan.Project project
                    && Exprs.any(project.expressions(), OuterBounds::readsAround));
  }

  private static boolean suits(AggregateCall call) {
    return Oids.isBuiltIn(call.function().oid())
        && call.arguments().size() <= 1
        && call.order().isEmpty()
        && GroupedCall.isFolding(call)
        && !GroupedCall.hasExactForm(call)
        && call.type().kind() != PhysicalKind.BYTES;
  }

  /**
   * The scan's rows with the results in their last columns, the nearest row of each range first.
   * The store's last row is in no group, and has the results of no rows.
   *
   * @return null when they do not fit, or a value fails
   */
  @Nullable KeptScan read() {
    Comparison comparison = bounds.edges(column).getFirst().comparison();
    boolean isUpTo = comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL;
    PhysicalPlan.Window window = window(isUpTo);
    var rows = new RowStore(window.types());
    QueryMemory.Share memory = factory.context().shareOfExecution("A subquery");
    Predicate<Batch> keep =
        batch -> {
          rows.append(batch);
          memory.set(rows.retainedBytes() + OuterBounds.ORDER_BYTES_A_ROW * rows.rowCount());
          return !memory.isTight();
        };
    if (!RowsByKey.read(() -> factory.create(window), keep)
        || !RowsByKey.read(() -> factory.create(ofNoRows(window.input().types())), keep)) {
      memory.close();
      return null;
    }
    int[] order = IntStream.range(0, rows.rowCount()).toArray();
    return new KeptScan(new SortedGroups(rows, order, column, isUpTo, bounds, factory), true, 1);
  }

  private PhysicalPlan.Window window(boolean isUpTo) {
    PhysicalPlan input = bounds.alone();
    int width = input.types().size();
    int shift = 0;
    for (PhysicalPlan link : Pipelines.links(plan.input()).reversed()) {
      if (link instanceof PhysicalPlan.Project project) {
        input = beside(input, width, project.expressions(), shift);
        shift = width;
      }
    }
    int first = shift;
    var calls = new ArrayList<WindowCall>();
    for (AggregateCall each : plan.calls()) {
      AggregateCall call = each.moved(place -> first + place);
      calls.add(
          new WindowCall(
              call.function(),
              call.arguments(),
              call.filter(),
              List.of(),
              WindowFrame.byDefault(),
              call.type()));
    }
    // Columns that storage can look up are ordered without their operator.
    FunctionDef unused = plan.calls().getFirst().function();
    return new PhysicalPlan.Window(
        input,
        Each.mapped(bounds.keyColumns(), key -> new SortKey(key, unused, false, false)),
        List.of(new SortKey(column, unused, !isUpTo, false)),
        calls);
  }

  /** The first {@code width} columns of an input, then some outputs of its later columns. */
  private static PhysicalPlan beside(PhysicalPlan input, int width, List<Expr> outputs, int shift) {
    var all = new ArrayList<Expr>();
    for (SqlType type : input.types().subList(0, width)) {
      all.add(new Expr.Input(all.size(), type));
    }
    UnaryOperator<Expr> moved =
        leaf ->
            leaf instanceof Expr.Input(int index, SqlType type)
                ? new Expr.Input(index + shift, type)
                : leaf;
    outputs.forEach(output -> all.add(Exprs.withLeaves(output, moved)));
    return new PhysicalPlan.Project(input, all);
  }

  /** One row with NULLs of some types, then the results of an empty input. */
  private PhysicalPlan ofNoRows(List<SqlType> before) {
    var all = new ArrayList<Expr>();
    before.forEach(type -> all.add(new Expr.Constant(null, type)));
    plan.types().forEach(type -> all.add(new Expr.Input(all.size() - before.size(), type)));
    var nothing = new PhysicalPlan.Values(List.of(), plan.input().types());
    return new PhysicalPlan.Project(
        new HashAggregate(nothing, plan.keys(), plan.groupingSets(), plan.calls()), all);
  }
}
