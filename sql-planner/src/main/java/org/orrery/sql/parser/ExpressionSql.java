package org.orrery.sql.parser;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.list.Each;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;

/** Expressions that the catalog keeps as text. */
public final class ExpressionSql {

  /** What stands before an expression that is parsed. */
  public static final String PREFIX = "SELECT ";

  private ExpressionSql() {}

  /** A stored expression; its places count from {@link #PREFIX}. */
  public static Expression parse(String sql) {
    List<Expression> all = parseList(sql);
    if (all.size() != 1) {
      throw notStored();
    }
    return all.getFirst();
  }

  /** Stored expressions with commas between them, as the keys of an index are. */
  public static List<Expression> parseList(String sql) {
    if (PgParser.parseStored(PREFIX + sql).getFirst().statement() instanceof SelectStatement select
        && select.body() instanceof QueryBody.Select body) {
      return Each.mapped(body.targets(), each -> each.expression());
    }
    throw notStored();
  }

  /** Only a text that a client passes to {@code pg_get_expr} can fail to be an expression. */
  private static OrreryException notStored() {
    return OrreryException.notSupported("cannot accept a value of type pg_node_tree");
  }
}
