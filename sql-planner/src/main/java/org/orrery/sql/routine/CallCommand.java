package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.Variables;

/**
 * CALL. A user's procedure runs by itself, so that it may end transactions; a built-in one as the
 * one row of a query.
 */
public final class CallCommand {

  private final SessionAccess session;

  public CallCommand(SessionAccess session) {
    this.session = session;
  }

  /**
   * Plans a call.
   *
   * @param parameterTypes declared types of $1, $2, …; null where the type is to be inferred
   * @param variables the variables of the routine that the call is in; null for none
   */
  public PlannedStatement plan(
      UtilityStatement.Call statement,
      List<@Nullable SqlType> parameterTypes,
      @Nullable Variables variables) {
    FunctionCall call = statement.call();
    return session
        .planner()
        .plan(
            SelectStatement.of(call),
            parameterTypes,
            session.planning().forCall(call.position()).with(variables));
  }

  /** The user's procedure that a plan calls; null for a built-in one. */
  public static @Nullable RoutineEntry procedure(PlannedStatement plan) {
    return Plans.onlyExpression(plan.plan()) instanceof Expr.Call call
        ? RoutineFunctions.routineOf(call.function())
        : null;
  }

  /** Runs a call inside of another statement. */
  public void run(UtilityStatement.Call statement) {
    Row _ = run(plan(statement, List.of(), null), List.of(), !session.mayCommit());
  }

  /**
   * Runs a planned call.
   *
   * @param isAtomic whether the procedure may not end transactions
   * @return the procedure's output arguments; null when it has none
   */
  public @Nullable Row run(
      PlannedStatement plan, List<@Nullable Object> parameters, boolean isAtomic) {
    if (plan.parameterTypes().size() > parameters.size()) {
      throw OrreryException.of(
          SqlState.UNDEFINED_PARAMETER, "there is no parameter $%d", parameters.size() + 1);
    }
    session.authorize(plan);
    RoutineEntry procedure = procedure(plan);
    if (procedure == null
        || !(Plans.onlyExpression(plan.plan()) instanceof Expr.Call(var _, var given, var _))) {
      Executor.run(plan.plan(), session.execution(parameters, session.snapshot()), _ -> {});
      return null;
    }
    var arguments = new ArrayList<@Nullable Object>();
    try (ExecutionContext context = session.execution(parameters, session.snapshot())) {
      ExpressionCompiler compiler = new OperatorFactory(context).expressions();
      for (Expr argument : given) {

        boolean isInput = procedure.parameters().get(arguments.size()).isInput();
        arguments.add(isInput ? compiler.valueOf(argument) : null);
      }
    }
    List<SqlType> types = given.stream().map(Expr::type).toList();
    RoutineCall.Result outputs = RoutineCall.Result.of(procedure, types);
    var call =
        new RoutineCall(session, procedure, types, 0, outputs, arguments.toArray(), null, isAtomic);
    return Routines.of(session).value(call) instanceof byte[] record
        ? Row.ofRecord(record, outputs.types())
        : null;
  }
}
