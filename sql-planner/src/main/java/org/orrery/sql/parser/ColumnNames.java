package org.orrery.sql.parser;

import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TargetItem;

/** Names of result columns without an alias, as PostgreSQL chooses them. */
public final class ColumnNames {

  /** What a column is called that has no name. */
  public static final String ANONYMOUS = "?column?";

  private ColumnNames() {}

  /** A name, and whether it gives way to the name of a type around it. */
  private record Choice(String name, boolean isWeak) {}

  /** The name of an entry of a select list. */
  public static String of(TargetItem item) {
    return of(item, _ -> null);
  }

  /**
   * The name of an entry of a select list that has been bound.
   *
   * @param subqueries what their columns are called, which a star does not say
   */
  public static String of(
      TargetItem item, Function<Expression.ScalarSubquery, @Nullable String> subqueries) {
    String alias = item.alias();
    return alias == null ? name(choose(item.expression(), subqueries)) : alias;
  }

  /** The name that an expression kept in the catalog has as a column. */
  public static String ofStored(String sql) {
    return of(ExpressionSql.parse(sql));
  }

  public static String of(Expression expression) {
    return name(choose(expression, _ -> null));
  }

  private static String name(@Nullable Choice choice) {
    return choice == null ? ANONYMOUS : choice.name();
  }

  private static @Nullable Choice choose(
      Expression expression, Function<Expression.ScalarSubquery, @Nullable String> subqueries) {
    return switch (expression) {
      case Expression.ColumnRef reference -> strong(reference.names().getLast());
      case Expression.FunctionCall call -> strong(call.name().getLast());
      case Expression.TypeCast cast -> {
        Choice inner = choose(cast.operand(), subqueries);
        yield inner == null || inner.isWeak() ? new Choice(cast.type().name(), true) : inner;
      }
      case Expression.Collate collate -> choose(collate.operand(), subqueries);
      case Expression.Subscript subscript -> choose(subscript.operand(), subqueries);
      case Expression.FieldSelection selection -> {
        String field = selection.field();
        yield field == null ? choose(selection.operand(), subqueries) : strong(field);
      }
      case Expression.AtTimeZone _ -> strong("timezone");
      case Expression.Grouping _ -> strong("grouping");
      case Expression.Exists _ -> strong("exists");
      case Expression.ArraySubquery _, Expression.ArrayConstructor _ -> strong("array");
      case Expression.ScalarSubquery subquery -> {
        String bound = subqueries.apply(subquery);
        yield bound == null ? ofQuery(subquery.query()) : strong(bound);
      }
      case Expression.Case branches -> {
        Expression otherwise = branches.otherwise();
        Choice inner = otherwise == null ? null : choose(otherwise, subqueries);
        yield inner == null || inner.isWeak() ? new Choice("case", true) : inner;
      }
      case Expression.Row _ -> strong("row");
      case Expression.Coalesce _ -> strong("coalesce");
      case Expression.MinMax minMax -> strong(minMax.greatest() ? "greatest" : "least");
      case Expression.Xml xml when xml.kind() != Expression.XmlKind.IS_DOCUMENT ->
          strong(xml.kind().name().toLowerCase(Locale.ROOT));
      case Expression.XmlTable _ -> strong("xmltable");
      case Expression.NullIf _ -> strong("nullif");
      case Expression.SqlValueFunction function ->
          strong(function.kind().name().toLowerCase(Locale.ROOT));
      default -> null;
    };
  }

  private static Choice strong(String name) {
    return new Choice(name, false);
  }

  private static @Nullable Choice ofQuery(SelectStatement query) {
    QueryBody body = query.body();
    while (true) {
      switch (body) {
        case QueryBody.Select select -> {
          if (select.targets().isEmpty()) {
            return null;
          }
          TargetItem first = select.targets().getFirst();
          if (first.expression() instanceof Expression.ColumnRef reference && reference.star()) {
            return null;
          }
          return strong(of(first));
        }
        case QueryBody.Values _ -> {
          return strong("column1");
        }
        case QueryBody.SetOperation operation -> body = operation.left();
        case QueryBody.Nested nested -> body = nested.query().body();
      }
    }
  }
}
