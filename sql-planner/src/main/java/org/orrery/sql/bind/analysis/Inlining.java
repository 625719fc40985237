package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;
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

  /** An argument that the body names several times may have so many steps, as in PostgreSQL. */
  private static final int REPEATED_STEPS_MAX = 10;

  private Inlining() {}

  /** The expression that a call stands for; null when the function has to be called. */
  public static @Nullable RexNode inline(
      Analysis analysis, Clause clause, FunctionDef function, SqlType type, List<RexNode> given) {
    RoutineEntry routine = RoutineFunctions.routineOf(function);
    boolean isCandidate =
        routine != null
            && isPlain(routine)
            && !(routine.isStrict() && given.stream().anyMatch(Inlining::isNull))
            && type != BuiltinTypes.RECORD
            && type != BuiltinTypes.VOID
            && clause.allowsSubqueries();
    if (routine == null || !isCandidate) {
      return null;
    }
    Expression body = RoutineFunctions.onlyExpression(routine);
    RexNode inlined =
        body == null || !analysis.mayInline() ? null : inline(analysis, routine, body, type, given);
    return inlined == null
        ? null
        : bodyOrCall(analysis, clause, inlined, () -> analysis.call(function, type, given));
  }

  /** What a call stands for; the call itself where grouping sets must tell the two apart. */
  public static RexNode bodyOrCall(
      Analysis analysis, Clause clause, RexNode body, Supplier<RexNode> call) {
    if (!analysis.isInGroupingSets || !clause.seesKeys()) {
      return body;
    }
    RexNode kept = call.get();
    analysis.keptCalls.put(kept, body);
    return kept;
  }

  private static @Nullable RexNode inline(
      Analysis analysis, RoutineEntry routine, Expression body, SqlType type, List<RexNode> given) {
    try {
      // The arguments and the result have the call's collation, whatever the body says.
      DerivedCollation ofCall = analysis.collations.of(given);
      if (ofCall != null && ofCall.rival() != null) {
        return null;
      }
      DerivedCollation inside = ofCall == null ? null : ofCall.asColumn(ofCall.position());
      List<RexNode> values =
          given.stream().map(each -> analysis.collations.under(each, inside)).toList();
      Analysis.Arguments arguments = arguments(routine, values);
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
      return value != null
              && arguments.notUsedOnce().stream().allMatch(Inlining::isCheap)
              && isAsDeclared(value.rex(), routine)
              && (!routine.isStrict() || isStrict(value.rex(), values))
          ? analysis.collations.under(value.rex(), ofCall)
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
        || routine.isStrict()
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

  /**
   * Whether an argument may be computed any number of times. A constant that the body names again
   * and again is mostly a switch: a query would decide it, and no longer match an index on the
   * call.
   */
  private static boolean isCheap(RexNode argument) {
    return !(argument instanceof RexCall && Folding.isConstant(argument))
        && Reevaluation.isRepeatable(argument)
        && steps(argument) <= REPEATED_STEPS_MAX;
  }

  private static int steps(RexNode value) {
    if (!(value instanceof RexCall call)) {
      return 0;
    }
    boolean isCostly =
        switch (call.getOperator()) {
          case PgOperator operator -> RoutineFunctions.routineOf(operator.function()) != null;
          // A held value means another one inside a form of the body.
          case PgForm form -> form.form() instanceof PgForm.Held;
          default -> false;
        };
    int own = isCostly ? REPEATED_STEPS_MAX + 1 : Math.min(1, call.getOperands().size());
    return own + call.getOperands().stream().mapToInt(Inlining::steps).sum();
  }

  /**
   * Whether a body is NULL, without failing or calling anything with a NULL, if any argument is.
   */
  private static boolean isStrict(RexNode body, List<RexNode> arguments) {
    var nullable = new ArrayList<>(arguments);
    nullable.removeIf(Folding::isConstant);
    BitSet read = strictlyRead(body, nullable);
    return read != null && read.cardinality() == nullable.size();
  }

  /** The places of the arguments that a part of a body reads; null unless it is strict. */
  @SuppressWarnings("ReferenceEquality") // The body may have an expression like an argument.
  private static @Nullable BitSet strictlyRead(RexNode value, List<RexNode> arguments) {
    var read = new BitSet();
    for (int i = 0; i < arguments.size(); i++) {
      read.set(i, arguments.get(i) == value);
    }
    if (!read.isEmpty() || Folding.isConstant(value) || !(value instanceof RexCall call)) {
      return read;
    }
    boolean isOwnStrict =
        switch (call.getOperator()) {
          case PgOperator operator -> operator.function().isStrict();
          case PgForm form ->
              form.form() instanceof PgForm.Relabel || form.form() instanceof PgForm.TextCast;
          default -> call.isA(SqlKind.NOT);
        };
    for (RexNode operand : call.getOperands()) {
      BitSet ofOperand = isOwnStrict ? strictlyRead(operand, arguments) : null;
      if (ofOperand == null) {
        return null;
      }
      read.or(ofOperand);
    }
    // A part that lacks an argument is computed although that one is NULL.
    boolean isUnguarded = !read.isEmpty() && read.cardinality() < arguments.size();
    return isOwnStrict && (!isUnguarded || Failures.isTotal(call)) ? read : null;
  }

  private static boolean isNull(RexNode argument) {
    return Folding.isConstant(argument) && Folding.value(argument) == null;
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
