package org.orrery.sql.node.literal;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.SelectStatement;

/**
 * Takes the literals out of the subqueries in an expression, as in {@code coalesce((SELECT …), 0)}.
 * The expression's own literals stay.
 */
final class InnerQueries {

  /** Deeper operands stay, so that the walk takes little stack. */
  private static final int DEPTH_MAX = 16;

  private final UnaryOperator<SelectStatement> shared;

  InnerQueries(UnaryOperator<SelectStatement> shared) {
    this.shared = shared;
  }

  static boolean areIn(Expression expression) {
    return Operands.anyMatch(
        expression,
        each ->
            each instanceof Expression.Exists
                || each instanceof Expression.ScalarSubquery
                || each instanceof Expression.ArraySubquery
                || each instanceof Expression.InSubquery
                || each instanceof Expression.QuantifiedSubquery);
  }

  SelectStatement of(SelectStatement query) {
    return shared.apply(query);
  }

  Expression of(Expression expression) {
    return of(expression, DEPTH_MAX);
  }

  private Expression of(Expression expression, int depth) {
    return depth == 0 ? expression : query(expression, each -> of(each, depth - 1));
  }

  private Expression query(Expression expression, UnaryOperator<Expression> walk) {
    return switch (expression) {
      case Expression.Exists(var query, int at) -> new Expression.Exists(shared.apply(query), at);
      case Expression.ScalarSubquery(var query, int at) ->
          new Expression.ScalarSubquery(shared.apply(query), at);
      case Expression.ArraySubquery(var query, int at) ->
          new Expression.ArraySubquery(shared.apply(query), at);
      case Expression.InSubquery(var operand, var query, boolean negated, int at) ->
          new Expression.InSubquery(walk.apply(operand), shared.apply(query), negated, at);
      case Expression.QuantifiedSubquery(var left, var operator, boolean all, var query, int at) ->
          new Expression.QuantifiedSubquery(
              walk.apply(left), operator, all, shared.apply(query), at);
      default -> withOperands(expression, walk);
    };
  }

  private static Expression withOperands(Expression expression, UnaryOperator<Expression> walk) {
    return switch (expression) {
      case Expression.TypeCast(var operand, var type, int at) ->
          new Expression.TypeCast(walk.apply(operand), type, at);
      case Expression.FunctionCall call -> SharedValues.withValues(call, walk);
      case Expression.OperatorCall(var operator, var left, var right, int at) ->
          new Expression.OperatorCall(operator, unlessNull(left, walk), walk.apply(right), at);
      case Expression.And(var operands, int at) ->
          new Expression.And(Each.mapped(operands, walk), at);
      case Expression.Or(var operands, int at) ->
          new Expression.Or(Each.mapped(operands, walk), at);
      case Expression.Not(var operand, int at) -> new Expression.Not(walk.apply(operand), at);
      case Expression.NullTest(var operand, boolean negated, int at) ->
          new Expression.NullTest(walk.apply(operand), negated, at);
      case Expression.Coalesce(var arguments, int at) ->
          new Expression.Coalesce(Each.mapped(arguments, walk), at);
      case Expression.MinMax(boolean greatest, var arguments, int at) ->
          new Expression.MinMax(greatest, Each.mapped(arguments, walk), at);
      case Expression.Case(var operand, var whens, var otherwise, int at) ->
          new Expression.Case(
              unlessNull(operand, walk), whens(whens, walk), unlessNull(otherwise, walk), at);
      default -> expression;
    };
  }

  private static List<Expression.When> whens(
      List<Expression.When> whens, UnaryOperator<Expression> walk) {
    return Each.mapped(
        whens,
        each ->
            new Expression.When(
                walk.apply(each.condition()), walk.apply(each.result()), each.position()));
  }

  private static @Nullable Expression unlessNull(
      @Nullable Expression operand, UnaryOperator<Expression> walk) {
    return operand == null ? null : walk.apply(operand);
  }
}
