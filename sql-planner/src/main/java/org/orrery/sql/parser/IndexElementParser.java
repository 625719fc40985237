package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;

import java.util.List;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.lexer.TokenCursor;

/** The columns and expressions of indexes, conflict targets, partition keys and EXCLUDE. */
final class IndexElementParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  IndexElementParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  /** (element, …). */
  List<IndexElement> list() {
    return cursor.listInParentheses(this::element);
  }

  /** index_elem: a column, a function call, or an expression in parentheses. */
  IndexElement element() {
    IndexElement bare = bareElement();
    QualifiedName collation = cursor.accept(COLLATE) ? cursor.anyName() : null;
    QualifiedName operatorClass = null;
    List<Option> options = List.of();
    if (cursor.isColId() && !cursor.is(NULLS)) {
      operatorClass = cursor.anyName();
      if (cursor.is('(')) {
        options = parser.options.relationOptions();
      }
    }
    return new IndexElement(
        bare.column(),
        bare.expression(),
        collation,
        operatorClass,
        options,
        parser.selects.direction(),
        parser.selects.nulls(),
        bare.position());
  }

  /** The column or expression of an element, without the words that may follow it. */
  IndexElement bareElement() {
    int position = cursor.position();
    String column = null;
    Expression expression = null;
    if (cursor.accept('(')) {
      expression = parser.expressions.expression();
      cursor.expect(')');
    } else if (cursor.isColId() && !cursor.isAhead(1, '(') && !cursor.isAhead(1, '.')) {
      column = cursor.colId();
    } else {
      expression = parser.tables.functionExpression();
    }
    return new IndexElement(
        column,
        expression,
        null,
        null,
        List.of(),
        SortItem.Direction.DEFAULT,
        SortItem.Nulls.DEFAULT,
        position);
  }
}
