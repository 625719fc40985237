package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.bind.analysis.ConstantColumn;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.AtTimeZone;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.parser.ast.Expression.NullIf;
import org.orrery.sql.parser.ast.Expression.OperatorCall;
import org.orrery.sql.parser.ast.Expression.Parameter;
import org.orrery.sql.parser.ast.Expression.StringLiteral;
import org.orrery.sql.parser.ast.Expression.TypeCast;
import org.orrery.sql.parser.ast.TypeName;

/**
 * The expression that all rows of VALUES have in one column, apart from its <em>gaps</em>: the
 * parameters, and the literals that differ.
 *
 * @param expression has {@code $1} for the first gap, and so on
 * @param gaps for each gap what the rows have in it: all parameters, all strings or all numbers
 */
record ColumnPattern(Expression expression, List<List<Expression>> gaps) {

  /** Functions that make large values of small ones. A batch of those may not fit into memory. */
  private static final Set<String> INFLATING = Set.of("repeat", "lpad", "rpad", "array_fill");

  /** Null if the values differ in more, or are more than casts, operators and plain calls. */
  static @Nullable ColumnPattern of(List<Expression> values) {
    var gaps = new ArrayList<List<Expression>>();
    Expression common = common(values, gaps);
    return common == null ? null : new ColumnPattern(common, gaps);
  }

  private static @Nullable Expression common(List<Expression> values, List<List<Expression>> gaps) {
    Expression first = values.getFirst();
    if (!Each.all(values, each -> areAlike(first, each))) {
      return null;
    }
    String text = literal(first);
    if (text != null && Each.all(values, each -> text.equals(literal(each)))) {
      return first;
    }
    if (text != null || first instanceof Parameter) {
      gaps.add(values);
      return new Parameter(gaps.size(), first.position());
    }
    List<List<Expression>> operands = Each.mapped(values, ColumnPattern::operands);
    var parts = new ArrayList<Expression>();
    while (parts.size() < operands.getFirst().size()) {
      Expression part = common(Each.mapped(operands, each -> each.get(parts.size())), gaps);
      if (part == null) {
        return null;
      }
      parts.add(part);
    }
    return with(first, parts);
  }

  /** The text of a string or number; null for other values. */
  static @Nullable String literal(Expression value) {
    return value instanceof StringLiteral(String text, int _) ? text : ConstantColumn.number(value);
  }

  private static boolean isNumber(Expression value) {
    return value instanceof Expression.IntegerLiteral
        || value instanceof Expression.NumericLiteral
        || (value instanceof OperatorCall call && call.isNegativeNumber());
  }

  /** Whether two nodes differ at most in their operands, or can stand in one gap. */
  private static boolean areAlike(Expression one, Expression other) {
    if (isNumber(one) || isNumber(other)) {
      return isNumber(one) && isNumber(other);
    }
    return switch (one) {
      case Parameter _, StringLiteral _, AtTimeZone _, NullIf _ ->
          one.getClass() == other.getClass();
      case TypeCast cast -> other instanceof TypeCast that && areSame(cast.type(), that.type());
      case OperatorCall call ->
          other instanceof OperatorCall that
              && call.operator().equals(that.operator())
              && (call.left() == null) == (that.left() == null);
      case FunctionCall call ->
          other instanceof FunctionCall that
              && isPlain(that)
              && call.name().equals(that.name())
              && call.arguments().size() == that.arguments().size();
      default -> false;
    };
  }

  private static boolean areSame(TypeName one, TypeName other) {
    boolean areSame =
        one.names().equals(other.names())
            && one.arrayBounds().equals(other.arrayBounds())
            && one.intervalFields() == other.intervalFields()
            && one.setOf() == other.setOf()
            && one.modifiers().size() == other.modifiers().size();
    for (int i = 0; areSame && i < one.modifiers().size(); i++) {
      String number = ConstantColumn.number(one.modifiers().get(i));
      areSame = number != null && number.equals(ConstantColumn.number(other.modifiers().get(i)));
    }
    return areSame;
  }

  /** A call of one string is not plain: it is a cast if it names a type. */
  private static boolean isPlain(FunctionCall call) {
    return !INFLATING.contains(call.name().getLast())
        && !call.star()
        && !call.distinct()
        && call.orderBy().isEmpty()
        && call.filter() == null
        && call.over() == null
        && Each.all(call.arguments(), each -> each.name() == null && !each.variadic())
        && !(call.arguments().size() == 1
            && call.arguments().getFirst().value() instanceof StringLiteral);
  }

  private static List<Expression> operands(Expression node) {
    return switch (node) {
      case TypeCast cast -> List.of(cast.operand());
      case OperatorCall(var _, var left, var right, int _) ->
          left == null ? List.of(right) : List.of(left, right);
      case FunctionCall call -> Each.mapped(call.arguments(), Expression.Argument::value);
      case AtTimeZone(var time, var zone, int _) -> List.of(time, zone);
      case NullIf(var value, var other, int _) -> List.of(value, other);
      default -> List.of();
    };
  }

  private static Expression with(Expression node, List<Expression> parts) {
    return switch (node) {
      case TypeCast cast -> new TypeCast(parts.getFirst(), cast.type(), node.position());
      case OperatorCall call ->
          new OperatorCall(
              call.operator(),
              parts.size() == 1 ? null : parts.getFirst(),
              parts.getLast(),
              node.position());
      case FunctionCall call -> FunctionCall.of(call.name(), parts, node.position());
      case AtTimeZone _ -> new AtTimeZone(parts.getFirst(), parts.getLast(), node.position());
      case NullIf _ -> new NullIf(parts.getFirst(), parts.getLast(), node.position());
      default -> node;
    };
  }

  /**
   * Whether all parameters in a value pass a test; false if it may have some that cannot be seen.
   */
  static boolean allParameters(Expression value, IntPredicate test) {
    return switch (value) {
      case Parameter(int number, int _) -> test.test(number);
      case StringLiteral _,
          Expression.IntegerLiteral _,
          Expression.NumericLiteral _,
          Expression.NullLiteral _,
          Expression.BooleanLiteral _,
          Expression.SetToDefault _,
          Expression.SqlValueFunction _ ->
          true;
      case TypeCast cast -> allParameters(cast.operand(), test);
      case OperatorCall _, FunctionCall _, AtTimeZone _, NullIf _ ->
          Each.all(operands(value), each -> allParameters(each, test));
      default -> false;
    };
  }
}
