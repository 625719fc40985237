package org.orrery.sql.bind.analysis;

import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.routine.RoutineFunctions;

/**
 * Puts the body of a short SQL function in the place of a call, where PostgreSQL does. The
 * expression or query is then planned and run like any other.
 */
public final class Inlining {

  private Inlining() {}

  /** The expression that a call stands for; null when the function has to be called. */
  public static @Nullable RexNode inline(
      Analysis analysis, Clause clause, FunctionDef function, SqlType type, List<RexNode> given) {
    RoutineEntry routine = RoutineFunctions.routineOf(function);
    boolean isCandidate =
        routine != null
            && isPlain(routine)
            && type != BuiltinTypes.RECORD
            && type != BuiltinTypes.VOID
            && clause.allowsSubqueries();
    if (routine == null || !isCandidate) {
      return null;
    }
    Expression body = RoutineFunctions.onlyExpression(routine);
    return body == null || !analysis.mayInline()
        ? null
        : inline(analysis, routine, body, type, given);
  }

  private static @Nullable RexNode inline(
      Analysis analysis, RoutineEntry routine, Expression body, SqlType type, List<RexNode> given) {
    Analysis.Arguments arguments = arguments(routine, given);
    try {
      Bound.Value value =
          analysis.with(
              arguments,
              path(analysis, routine),
              () ->
                  analysis.coercion.tryConvert(
                      // As in checks, subqueries and with them calls of itself stay outside.
                      analysis.binders.expression(Scope.inside(analysis, null), Clause.CHECK, body),
                      type,
                      -1,
                      Context.ASSIGNMENT));
      return value != null && arguments.areCheap() && isAsDeclared(value.rex(), routine)
          ? value.rex()
          : null;
    } catch (OrreryException _) {
      // The call says what is wrong, and where, unless the statement is to end.
      analysis.checkCancelled();
      return null;
    }
  }

  /**
   * The query that a call in FROM stands for; null when the function has to be called. Calls inside
   * of such a query stay calls, so that recursion ends.
   */
  public static @Nullable BoundQuery query(
      Analysis analysis, FunctionDef function, List<RexNode> given) {
    RoutineEntry routine = RoutineFunctions.routineOf(function);
    if (routine == null
        || !isPlain(routine)
        || !(function.implementation() instanceof FunctionDef.Implementation.SetReturning)
        || routine.volatility() == Volatility.VOLATILE
        || analysis.arguments() != null
        || analysis.storedNames != null
        || !given.stream().allMatch(Inlining::isFixed)) {
      return null;
    }
    SelectStatement body = RoutineFunctions.onlyQuery(routine);
    if (body == null || !body.locking().isEmpty() || !analysis.mayInline()) {
      return null;
    }
    try {
      // A function reads with the rights of the statement's role, also when a view calls it.
      return analysis.accesses.as(
          0,
          () ->
              analysis.with(
                  arguments(routine, given),
                  path(analysis, routine),
                  () -> analysis.binders.query(analysis, body, Scope.inside(analysis, null))));
    } catch (OrreryException _) {
      // The call says what is wrong, and where, unless the statement is to end.
      analysis.checkCancelled();
      return null;
    }
  }

  /** Whether an argument has one value for a whole call, however often it is computed. */
  private static boolean isFixed(RexNode value) {
    return switch (value) {
      case RexLiteral _, RexDynamicParam _ -> true;
      case RexFieldAccess field -> field.getReferenceExpr() instanceof RexCorrelVariable;
      case RexCall call ->
          RexUtil.isDeterministic(call)
              && !SubqueryFinder.hasSubquery(call)
              && call.getOperands().stream().allMatch(Inlining::isFixed);
      default -> false;
    };
  }

  /** Whether a call of a routine does nothing but run its body in SQL. */
  private static boolean isPlain(RoutineEntry routine) {
    return routine.language().equals(RoutineEntry.SQL)
        && !routine.isProcedure()
        && !routine.isStrict()
        && !routine.isSecurityDefiner()
        && routine.settings().isEmpty()
        && routine.types().stream().allMatch(each -> each == each.base());
  }

  private static Analysis.Arguments arguments(RoutineEntry routine, List<RexNode> given) {
    List<SqlType> types = given.stream().map(each -> PgRelType.typeOf(each.getType())).toList();
    return new Analysis.Arguments(RoutineFunctions.argumentNames(routine, types), given);
  }

  private static SearchPath path(Analysis analysis, RoutineEntry routine) {
    SearchPath path = analysis.context.searchPath();
    return routine.body() == null ? path : path.ofCatalog();
  }

  /** Whether an expression changes no more often than the function was said to. */
  private static boolean isAsDeclared(RexNode value, RoutineEntry routine) {
    Volatility[] most = {Volatility.IMMUTABLE};
    RexNode _ =
        value.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall call) {
                if (call.getOperator() instanceof PgOperator operator
                    && operator.function().volatility().compareTo(most[0]) > 0) {
                  most[0] = operator.function().volatility();
                }
                return super.visitCall(call);
              }
            });
    return most[0].compareTo(routine.volatility()) <= 0;
  }
}
