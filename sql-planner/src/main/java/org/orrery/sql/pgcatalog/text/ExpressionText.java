package org.orrery.sql.pgcatalog.text;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;

/** Stored expressions, which are SQL text. */
public final class ExpressionText {

  private ExpressionText() {}

  /** Numbers of the columns that an expression over a table names, in order of appearance. */
  public static List<Integer> columns(String sql, TableEntry table) {
    return columnsAndRow(sql, table).stream().filter(number -> number != 0).toList();
  }

  /** As {@link #columns}, with 0 for the table's whole row. */
  public static List<Integer> columnsAndRow(String sql, TableEntry table) {
    Set<Integer> numbers = new LinkedHashSet<>();
    var names =
        new NamesInQuery() {
          @Override
          public Expression.ColumnRef column(Expression.ColumnRef written) {
            ColumnEntry column = written.star() ? null : table.column(written.names().getLast());
            if (column != null) {
              numbers.add(column.number());
            } else if (written.star() || written.names().equals(List.of(table.name()))) {
              numbers.add(0);
            }
            return written;
          }
        };
    String _ = Deparser.expression(ExpressionSql.parse(sql), names);
    return List.copyOf(numbers);
  }

  /** Whether one pair of parentheses encloses all of an expression. */
  static boolean isParenthesised(String sql) {
    if (sql.length() < 2 || sql.charAt(0) != '(' || sql.charAt(sql.length() - 1) != ')') {
      return false;
    }
    int depth = 0;
    char quote = 0;
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (c == '(') {
        depth++;
      } else if (c == ')' && --depth == 0 && i < sql.length() - 1) {
        return false;
      }
    }
    return true;
  }

  /** A stored expression, or a list of them, as it is shown; pretty text has few parentheses. */
  public static String definition(String sql, boolean isPretty) {
    // A partition's bound is not an expression, and has one layout.
    boolean isBound = sql.startsWith("FOR VALUES ") || sql.equals("DEFAULT");
    return !isBound && (isPretty || sql.contains("CASE "))
        ? ExpressionSql.parseList(sql).stream()
            .map(each -> Deparser.definition(each, isPretty))
            .collect(Collectors.joining(", "))
        : sql;
  }
}
