package org.orrery.sql.bind.expression;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AggregateParts;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.routine.RoutineFunctions;

/** The rules for calls with and without WITHIN GROUP. */
final class OrderedSets {
  /** The built-in ordered-set aggregates, with the number of their direct arguments. */
  private static final Map<String, Integer> DIRECT_ARGUMENTS =
      Map.of("mode", 0, "percentile_cont", 1, "percentile_disc", 1);

  private OrderedSets() {}

  /** Refuses a call that does not have the form which its aggregate takes. */
  static void check(Expression.FunctionCall call, FunctionDef aggregate) {
    Integer direct =
        aggregate.schema().equals("pg_catalog") ? DIRECT_ARGUMENTS.get(aggregate.name()) : null;
    AggregateParts parts = RoutineFunctions.partsOf(aggregate);
    if (parts != null) {
      direct = parts.directCount() < 0 ? null : parts.directCount();
    }
    if (direct == null && call.withinGroup()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "%s is not an ordered-set aggregate, so it cannot have WITHIN GROUP",
              CallBinder.name(call))
          .at(call.position());
    }
    if (direct != null && !call.withinGroup()) {
      throw withinGroupRequired(call);
    }
    if (direct != null && direct != call.arguments().size()) {
      throw notFound(call, aggregate.argumentTypes())
          .withHint(
              "There is an ordered-set aggregate %s, but it requires %d direct argument%s, not %d."
                  .formatted(
                      CallBinder.name(call),
                      direct,
                      direct == 1 ? "" : "s",
                      call.arguments().size()));
    }
  }

  static OrreryException withinGroupRequired(Expression.FunctionCall call) {
    return OrreryException.of(
            SqlState.WRONG_OBJECT_TYPE,
            "WITHIN GROUP is required for ordered-set aggregate %s",
            CallBinder.name(call))
        .at(call.position());
  }

  static OrreryException notFound(Expression.FunctionCall call, List<SqlType> types) {
    String names =
        types.stream().map(type -> TypeNames.format(type, -1)).collect(Collectors.joining(", "));
    return OrreryException.of(
            SqlState.UNDEFINED_FUNCTION,
            "function %s(%s) does not exist",
            CallBinder.name(call),
            names)
        .at(call.position());
  }
}
