package org.orrery.sql.pgcatalog.text;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.orrery.base.error.Invariant;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.deparse.Deparser;

/** Finds the columns that expressions of the catalog name. */
public final class ColumnReferences {

  private ColumnReferences() {}

  /** Names of the columns, in the order of their first mention. */
  public static Set<String> of(Expression expression) {
    var names = new LinkedHashSet<String>();
    visit(expression, column -> names.add(column.names().getLast()));
    return names;
  }

  /** An expression of the catalog with a column under another name. */
  public static String renamed(String sql, String name, String newName) {
    var places = new TreeSet<Integer>();
    visit(
        ExpressionSql.parse(sql),
        column -> {
          if (column.names().getLast().equals(name)) {
            // A qualifier such as OLD stands before the name.
            int before =
                Deparser.qualifiedName(column.names()).length()
                    - Deparser.identifier(name).length();
            places.add(column.position() - ExpressionSql.PREFIX.length() + before);
          }
        });
    String before = Deparser.identifier(name);
    var text = new StringBuilder(sql);
    for (int place : places.descendingSet()) {
      Invariant.check(sql.startsWith(before, place), "a column is not where the parser says it is");
      text.replace(place, place + before.length(), Deparser.identifier(newName));
    }
    return text.toString();
  }

  /** Shows each column that an expression without subqueries names. */
  public static void visit(Expression expression, Consumer<Expression.ColumnRef> columns) {
    if (expression instanceof Expression.ColumnRef column && !column.star()) {
      columns.accept(column);
    }
    Operands.of(expression).forEach(operand -> visit(operand, columns));
  }

  /** Whether an expression without subqueries names a whole row as {@code t.*}. */
  public static boolean hasStar(Expression expression) {
    return (expression instanceof Expression.ColumnRef column && column.star())
        || Operands.of(expression).stream().anyMatch(ColumnReferences::hasStar);
  }

  /** Names of the columns that a stored expression reads. */
  public static Set<String> of(String sql) {
    return of(ExpressionSql.parse(sql));
  }
}
