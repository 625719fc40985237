package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** Cheaper plans for aggregates with DISTINCT. */
final class DistinctCalls {
  /** Aggregates of one argument to which the order of the values means nothing. */
  private static final Set<String> IN_ANY_ORDER = Set.of("count", "sum", "avg");

  /** Equal values of these types have the same bytes. */
  static final Set<SqlType> PLAIN_STRINGS =
      Set.of(BuiltinTypes.TEXT, BuiltinTypes.VARCHAR, BuiltinTypes.UUID);

  private DistinctCalls() {}

  /** A plan with the rows of a grouping that has one set. */
  static PhysicalPlan of(PhysicalPlan.HashAggregate plan) {
    return Each.any(plan.calls(), AggregateCall::isDistinct)
        ? distinctFirst(withoutRecords(plan))
        : plan;
  }

  /**
   * {@code count(DISTINCT (a, b))} without a record for each row. It counts a constant, and gets
   * the fields as further arguments, which only DISTINCT looks at.
   */
  private static PhysicalPlan.HashAggregate withoutRecords(PhysicalPlan.HashAggregate plan) {
    if (!(plan.input() instanceof PhysicalPlan.Project project)) {
      return plan;
    }
    var outputs = new ArrayList<>(project.expressions());
    List<AggregateCall> calls = plan.calls();
    for (int column = 0; column < project.expressions().size(); column++) {
      if (outputs.get(column) instanceof Expr.RowOf row
          && hasPlainFields(row)
          && isOnlyCounted(column, plan)) {
        var arguments = new ArrayList<>(List.of(column));
        outputs.set(column, new Expr.Constant(1L, BuiltinTypes.BOOL));
        for (Expr field : row.fields()) {
          arguments.add(outputs.size());
          outputs.add(field);
        }
        calls =
            Each.mapped(
                calls,
                call ->
                    call.arguments().contains(arguments.getFirst())
                        ? new AggregateCall(
                            call.function(), arguments, call.filter(), true, List.of(), call.type())
                        : call);
      }
    }
    return calls.equals(plan.calls())
        ? plan
        : new PhysicalPlan.HashAggregate(
            new PhysicalPlan.Project(project.input(), outputs),
            plan.keys(),
            plan.groupingSets(),
            calls);
  }

  private static boolean hasPlainFields(Expr.RowOf row) {
    return row.type() == BuiltinTypes.RECORD
        && !Exprs.isVolatile(row)
        && Each.all(
            row.fields(),
            field ->
                field.type().kind() != PhysicalKind.BYTES || PLAIN_STRINGS.contains(field.type()));
  }

  private static boolean isOnlyCounted(int column, PhysicalPlan.HashAggregate plan) {
    return !plan.keys().contains(column)
        && Each.all(
            plan.calls(),
            call ->
                call.order().isEmpty()
                    && (!call.arguments().contains(column)
                        || (call.isDistinct()
                            && Oids.isBuiltIn(call.function().oid())
                            && call.function().name().equals("count"))));
  }

  /**
   * Aggregates of the distinct values of one column, as two groupings. Threads and nodes can share
   * the first grouping, which finds the values of each group.
   */
  private static PhysicalPlan distinctFirst(PhysicalPlan.HashAggregate plan) {
    int width = plan.keys().size();
    var calls = new ArrayList<AggregateCall>();
    for (var call : plan.calls()) {
      if (!call.isDistinct()
          || call.filter() >= 0
          || !call.order().isEmpty()
          || !Oids.isBuiltIn(call.function().oid())
          || !IN_ANY_ORDER.contains(call.function().name())
          || !call.arguments().equals(plan.calls().getFirst().arguments())) {
        return plan;
      }
      calls.add(
          new AggregateCall(call.function(), List.of(width), -1, false, List.of(), call.type()));
    }
    var keys = new ArrayList<>(plan.keys());
    keys.addAll(plan.calls().getFirst().arguments());
    List<Integer> all = IntStream.range(0, keys.size()).boxed().toList();
    return new PhysicalPlan.HashAggregate(
        new PhysicalPlan.HashAggregate(plan.input(), keys, List.of(all), List.of()),
        all.subList(0, width),
        plan.groupingSets(),
        calls);
  }
}
