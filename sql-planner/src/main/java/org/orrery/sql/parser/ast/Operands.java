package org.orrery.sql.parser.ast;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of expressions, for code that walks a syntax tree. */
public final class Operands {

  private Operands() {}

  /**
   * Whether an expression or a part of it at any depth passes a test; subqueries are not entered.
   */
  public static boolean anyMatch(Expression expression, Predicate<Expression> test) {
    return test.test(expression) || of(expression).stream().anyMatch(each -> anyMatch(each, test));
  }

  /** The expressions that an expression is made of, in the order of the text; not its subquery. */
  public static List<Expression> of(Expression expression) {
    return switch (expression) {
      case Expression.TypeCast cast -> List.of(cast.operand());
      case Expression.FunctionCall call -> of(call);
      case Expression.OperatorCall call -> present(call.left(), call.right());
      case Expression.And and -> and.operands();
      case Expression.Or or -> or.operands();
      case Expression.Not not -> List.of(not.operand());
      case Expression.NullTest test -> List.of(test.operand());
      case Expression.BooleanTest test -> List.of(test.operand());
      case Expression.DistinctTest test -> List.of(test.left(), test.right());
      case Expression.Between between -> List.of(between.operand(), between.low(), between.high());
      case Expression.InList in ->
          Stream.concat(Stream.of(in.operand()), in.values().stream()).toList();
      case Expression.InSubquery in -> List.of(in.operand());
      case Expression.PatternMatch match ->
          present(match.operand(), match.pattern(), match.escape());
      case Expression.QuantifiedArray test -> List.of(test.left(), test.array());
      case Expression.QuantifiedSubquery test -> List.of(test.left());
      case Expression.ArrayConstructor array -> array.elements();
      case Expression.Row row -> row.fields();
      case Expression.Case choice -> {
        List<Expression> parts = present(choice.operand());
        choice.whens().forEach(when -> parts.addAll(List.of(when.condition(), when.result())));
        parts.addAll(present(choice.otherwise()));
        yield parts;
      }
      case Expression.Coalesce coalesce -> coalesce.arguments();
      case Expression.Xml xml -> xml.operands();
      case Expression.XmlTable table -> {
        List<Expression> parts = present(table.rows(), table.document());
        parts.addAll(table.namespaces());
        table.columns().forEach(column -> parts.addAll(present(column.path(), column.otherwise())));
        yield parts;
      }
      case Expression.NullIf nullIf -> List.of(nullIf.left(), nullIf.right());
      case Expression.MinMax extreme -> extreme.arguments();
      case Expression.Subscript subscript -> {
        List<Expression> parts = present(subscript.operand());
        subscript.indexes().forEach(index -> parts.addAll(present(index.lower(), index.upper())));
        yield parts;
      }
      case Expression.FieldSelection selection -> List.of(selection.operand());
      case Expression.Collate collate -> List.of(collate.operand());
      case Expression.AtTimeZone at -> List.of(at.operand(), at.zone());
      case Expression.Grouping grouping -> grouping.arguments();
      case Expression.ColumnRef _,
          Expression.Parameter _,
          Expression.IntegerLiteral _,
          Expression.NumericLiteral _,
          Expression.StringLiteral _,
          Expression.BitStringLiteral _,
          Expression.BooleanLiteral _,
          Expression.NullLiteral _,
          Expression.Exists _,
          Expression.ScalarSubquery _,
          Expression.ArraySubquery _,
          Expression.SqlValueFunction _,
          Expression.SetToDefault _,
          Expression.CurrentOf _ ->
          List.of();
    };
  }

  private static List<Expression> of(Expression.FunctionCall call) {
    var parts = new ArrayList<Expression>();
    call.arguments().forEach(argument -> parts.add(argument.value()));
    call.orderBy().forEach(item -> parts.add(item.expression()));
    parts.addAll(present(call.filter()));
    if (call.over() != null) {
      parts.addAll(of(call.over()));
    }
    return parts;
  }

  /** The expressions of a window. */
  public static List<Expression> of(WindowDefinition window) {
    var parts = new ArrayList<>(window.partitionBy());
    window.orderBy().forEach(item -> parts.add(item.expression()));
    if (window.frame() != null) {
      parts.addAll(present(window.frame().start().offset(), window.frame().end().offset()));
    }
    return parts;
  }

  /** The expressions of an element of GROUP BY. */
  public static List<Expression> of(QueryBody.GroupingElement element) {
    return switch (element) {
      case QueryBody.GroupingElement.GroupingExpression one -> List.of(one.expression());
      case QueryBody.GroupingElement.EmptyGroupingSet _ -> List.of();
      case QueryBody.GroupingElement.Rollup rollup -> rollup.expressions();
      case QueryBody.GroupingElement.Cube cube -> cube.expressions();
      case QueryBody.GroupingElement.GroupingSets sets ->
          sets.sets().stream().flatMap(each -> of(each).stream()).toList();
    };
  }

  /** The query that is an operand of an expression; null for none. */
  public static @Nullable SelectStatement subquery(Expression expression) {
    return switch (expression) {
      case Expression.InSubquery in -> in.query();
      case Expression.QuantifiedSubquery test -> test.query();
      case Expression.Exists exists -> exists.query();
      case Expression.ScalarSubquery scalar -> scalar.query();
      case Expression.ArraySubquery array -> array.query();
      default -> null;
    };
  }

  private static List<Expression> present(@Nullable Expression... expressions) {
    var parts = new ArrayList<Expression>();
    for (Expression each : expressions) {
      if (each != null) {
        parts.add(each);
      }
    }
    return parts;
  }
}
