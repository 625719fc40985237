package org.orrery.sql.exec.plan;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.collation.OrderKeys;

/**
 * An expression of an index whose values storage keeps beside the rows, so that it can look them
 * up.
 *
 * @param column position in the table's schema of the column that keeps them
 * @param type the type of the values
 * @param value the expression over the table's columns
 */
public record KeptExpression(int column, SqlType type, Expr value) {

  /**
   * Whether an expression is this one.
   *
   * @param columns position in the table of each of the expression's inputs
   */
  public boolean is(Expr expression, IntUnaryOperator columns) {
    return isSame(expression, value, columns);
  }

  /**
   * Whether this is the {@linkplain OrderKeys order key} of an expression.
   *
   * @param columns position in the table of each of the expression's inputs
   */
  public boolean orders(Expr expression, IntUnaryOperator columns) {
    return value instanceof Expr.Call key
        && OrderKeys.isKey(key.function())
        && isSame(expression, key.arguments().getFirst(), columns);
  }

  /**
   * Whether two expressions are the same.
   *
   * @param b one over the table's columns
   * @param columns position in the table of each of the inputs of {@code a}
   */
  public static boolean isSame(Expr a, Expr b, IntUnaryOperator columns) {
    List<Expr> parts = Exprs.children(a);
    List<Expr> others = Exprs.children(b);
    boolean isSame = isAlike(a, b, columns) && parts.size() == others.size();
    for (int i = 0; isSame && i < parts.size(); i++) {
      isSame = isSame(parts.get(i), others.get(i), columns);
    }
    return isSame;
  }

  /** Whether two expressions are the same apart from their operands. */
  public static boolean isAlike(Expr a, Expr b, IntUnaryOperator columns) {
    return switch (a) {
      case Expr.Input(int index, SqlType type) ->
          b instanceof Expr.Input(int other, SqlType otherType)
              && columns.applyAsInt(index) == other
              && type == otherType;
      case Expr.Constant constant -> constant.equals(b);
      case Expr.Call call ->
          b instanceof Expr.Call other
              && call.function().equals(other.function())
              && call.type() == other.type();
      case Expr.TextCast cast ->
          b instanceof Expr.TextCast other
              && cast.type() == other.type()
              && cast.typmod() == other.typmod();
      case Expr.ArrayCast cast ->
          b instanceof Expr.ArrayCast other
              && cast.type() == other.type()
              && cast.element().equals(other.element());
      case Expr.Relabel relabel ->
          b instanceof Expr.Relabel other && relabel.type() == other.type();
      case Expr.Coalesce coalesce ->
          b instanceof Expr.Coalesce other && coalesce.type() == other.type();
      case Expr.IsNull test ->
          b instanceof Expr.IsNull other && test.isNegated() == other.isNegated();
      case Expr.Not _ -> b instanceof Expr.Not;
      case Expr.And _ -> b instanceof Expr.And;
      case Expr.Or _ -> b instanceof Expr.Or;
      case Expr.Case branches -> b instanceof Expr.Case other && branches.type() == other.type();
      case Expr.Subscript _ -> b instanceof Expr.Subscript;
      case Expr.IsBoolean test ->
          b instanceof Expr.IsBoolean other
              && test.value() == other.value()
              && test.isNegated() == other.isNegated();
      case Expr.IsDistinct test ->
          b instanceof Expr.IsDistinct other
              && test.equality().equals(other.equality())
              && test.isNegated() == other.isNegated();
      case Expr.In in ->
          b instanceof Expr.In other
              && in.hasNull() == other.hasNull()
              && Arrays.deepEquals(in.values().toArray(), other.values().toArray());
      case Expr.Quantified any ->
          b instanceof Expr.Quantified other
              && any.operator().equals(other.operator())
              && any.isAll() == other.isAll();
      case Expr.ArrayOf array ->
          b instanceof Expr.ArrayOf other
              && array.isNested() == other.isNested()
              && array.type() == other.type();
      case Expr.RowOf row ->
          b instanceof Expr.RowOf other
              && row.names().equals(other.names())
              && row.type() == other.type();
      case Expr.Let _ -> b instanceof Expr.Let;
      case Expr.Held held -> held.equals(b);
      case Expr.Parameter _, Expr.Outer _, Expr.Constrained _, Expr.Subquery _ -> false;
    };
  }
}
