package org.orrery.sql.plan;

import java.util.List;
import java.util.stream.IntStream;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.rule.PlanContext;

/**
 * Keeps a table's columns in their order when a query without ORDER BY joins {@code pg_attribute}
 * to other catalogs. PostgreSQL walks an index of {@code pg_attribute} there, and drivers rely on
 * that order. A hash join that keeps the columns would give them in the order of its other input.
 */
final class AttributeOrder {

  private static final SqlType NUMBER = BuiltinTypes.INT8;

  private final PlanContext context;

  AttributeOrder(PlanContext context) {
    this.context = context;
  }

  /** The plan of a statement, with the joins whose order reaches the client sorted. */
  PhysicalPlan kept(PhysicalPlan plan) {
    return readsColumns(plan) && !Plans.scansStorage(plan) ? inOrder(plan) : plan;
  }

  private PhysicalPlan inOrder(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs) ->
          new PhysicalPlan.Project(inOrder(input), outputs);
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
          new PhysicalPlan.Filter(inOrder(input), condition);
      case HashJoin join when readsColumns(join.left()) ->
          join.with(inOrder(join.left()), join.right());
      case HashJoin join when join.kind().givesPairs() && readsColumns(join.right()) ->
          byKeptRows(join);
      default -> plan;
    };
  }

  private PhysicalPlan byKeptRows(HashJoin join) {
    List<SqlType> types = join.types();
    FunctionDef rowNumber = context.catalog().functions().functions("row_number").getFirst();
    var number =
        new WindowCall(rowNumber, List.of(), -1, List.of(), WindowFrame.byDefault(), NUMBER);
    var numbered =
        new PhysicalPlan.Window(inOrder(join.right()), List.of(), List.of(), List.of(number));
    var key = new SortKey(types.size(), context.comparison("<", NUMBER, NUMBER), false, false);

    return new PhysicalPlan.Project(
        new PhysicalPlan.Sort(join.with(join.left(), numbered), List.of(key)),
        IntStream.range(0, types.size())
            .<Expr>mapToObj(i -> new Expr.Input(i, types.get(i)))
            .toList());
  }

  private static boolean readsColumns(PhysicalPlan plan) {
    return Plans.has(
        plan,
        node -> node instanceof PhysicalPlan.SystemScan scan && scan.name().equals("pg_attribute"));
  }
}
