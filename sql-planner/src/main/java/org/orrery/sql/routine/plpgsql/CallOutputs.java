package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.parser.ast.Expression;

/** Puts what a called procedure gives into the variables that stand for its output arguments. */
final class CallOutputs {

  private CallOutputs() {}

  /**
   * The variables that take a procedure's output row, in its order.
   *
   * @throws OrreryException {@code 42601} when an output argument is no variable
   */
  static List<PlpgsqlStatement.Target> targets(
      RoutineEntry procedure,
      List<Expression.Argument> arguments,
      VariableScope scope,
      Frame frame) {
    var targets = new ArrayList<PlpgsqlStatement.Target>();
    for (int i = 0; i < procedure.parameters().size(); i++) {
      RoutineEntry.Parameter parameter = procedure.parameters().get(i);
      if (!parameter.isOutput()) {
        continue;
      }
      VariableScope.Found found =
          switch (argument(arguments, i, parameter.name())) {
            case Expression.ColumnRef reference when !reference.star() ->
                scope.find(reference.names());
            case Expression.Parameter given -> scope.find(List.of("$" + given.number()));
            case null, default -> null;
          };
      if (found == null) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR,
            "procedure parameter %s is an output parameter but corresponding argument is not"
                + " writable",
            parameter.name().isEmpty() ? i + 1 : '"' + parameter.name() + '"');
      }
      SimpleStatementParser.checkChangeable(
          frame.variable(found.variable()), OrreryException.NO_POSITION);
      targets.add(
          new PlpgsqlStatement.Target(
              found.variable(),
              found.rest().isEmpty() ? null : found.rest().getFirst(),
              List.of()));
    }
    return targets;
  }

  private static @org.jspecify.annotations.Nullable Expression argument(
      List<Expression.Argument> arguments, int index, String name) {
    for (Expression.Argument argument : arguments) {
      if (name.equals(argument.name())) {
        return argument.value();
      }
    }
    return index < arguments.size() && arguments.get(index).name() == null
        ? arguments.get(index).value()
        : null;
  }
}
