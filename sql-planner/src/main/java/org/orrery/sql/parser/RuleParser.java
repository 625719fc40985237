package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.ALSO;
import static org.orrery.sql.parser.lexer.PgKeyword.ALWAYS;
import static org.orrery.sql.parser.lexer.PgKeyword.AND;
import static org.orrery.sql.parser.lexer.PgKeyword.AS;
import static org.orrery.sql.parser.lexer.PgKeyword.DELETE;
import static org.orrery.sql.parser.lexer.PgKeyword.DISABLE;
import static org.orrery.sql.parser.lexer.PgKeyword.DO;
import static org.orrery.sql.parser.lexer.PgKeyword.ENABLE;
import static org.orrery.sql.parser.lexer.PgKeyword.EXECUTE;
import static org.orrery.sql.parser.lexer.PgKeyword.FUNCTION;
import static org.orrery.sql.parser.lexer.PgKeyword.IN;
import static org.orrery.sql.parser.lexer.PgKeyword.INSERT;
import static org.orrery.sql.parser.lexer.PgKeyword.INSTEAD;
import static org.orrery.sql.parser.lexer.PgKeyword.MERGE;
import static org.orrery.sql.parser.lexer.PgKeyword.NOTHING;
import static org.orrery.sql.parser.lexer.PgKeyword.NOTIFY;
import static org.orrery.sql.parser.lexer.PgKeyword.ON;
import static org.orrery.sql.parser.lexer.PgKeyword.PROCEDURE;
import static org.orrery.sql.parser.lexer.PgKeyword.REPLICA;
import static org.orrery.sql.parser.lexer.PgKeyword.RULE;
import static org.orrery.sql.parser.lexer.PgKeyword.SELECT;
import static org.orrery.sql.parser.lexer.PgKeyword.TO;
import static org.orrery.sql.parser.lexer.PgKeyword.UPDATE;
import static org.orrery.sql.parser.lexer.PgKeyword.WHEN;

import java.util.ArrayList;
import java.util.List;
import org.orrery.sql.parser.ast.AlterTableCommand.Firing;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.EventFilter;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.lexer.TokenCursor;

/** Rules and event triggers. */
final class RuleParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  RuleParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  /** CREATE RULE, from RULE on. */
  Statement rule(boolean orReplace, int position) {
    cursor.expect(RULE);
    String name = cursor.colId();
    cursor.expect(AS, ON);
    if (!cursor.is(SELECT) && !cursor.is(INSERT) && !cursor.is(UPDATE) && !cursor.is(DELETE)) {
      throw cursor.syntaxError();
    }
    String event = cursor.colLabel();
    cursor.expect(TO);
    QualifiedName table = cursor.qualifiedName();
    Expression where = parser.expressions.optionalWhere();
    cursor.expect(DO);
    boolean isInstead = !cursor.accept(ALSO) && cursor.accept(INSTEAD);
    return new ObjectStatement.CreateRule(
        name, orReplace, event, table, where, isInstead, actions(), position);
  }

  private List<Statement> actions() {
    if (cursor.accept(NOTHING)) {
      return List.of();
    }
    int mark = cursor.mark();
    if (!cursor.accept('(')) {
      return List.of(action());
    }
    var actions = new ArrayList<Statement>();
    do {
      if (!cursor.is(';') && !cursor.is(')')) {
        actions.add(action());
      }
    } while (cursor.accept(';'));
    cursor.expect(')');
    if (actions.size() == 1
        && actions.getFirst() instanceof SelectStatement
        && !cursor.isEnd()
        && !cursor.is(';')) {
      // The parentheses belong to a query that goes on.
      cursor.reset(mark);
      return List.of(action());
    }
    return List.copyOf(actions);
  }

  private Statement action() {
    if (cursor.is(NOTIFY)) {
      return parser.utilities.notification(cursor.position());
    }
    if (!parser.startsPreparable() || cursor.is(MERGE)) {
      throw cursor.syntaxError();
    }
    return parser.preparable();
  }

  /** CREATE EVENT TRIGGER, from the name on. */
  Statement eventTrigger(int position) {
    String name = cursor.colId();
    cursor.expect(ON);
    String event = cursor.colLabel();
    var filters = new ArrayList<EventFilter>();
    if (cursor.accept(WHEN)) {
      do {
        filters.add(filter());
      } while (cursor.accept(AND));
    }
    cursor.expect(EXECUTE);
    if (!cursor.accept(FUNCTION)) {
      cursor.expect(PROCEDURE);
    }
    QualifiedName function = parser.tables.functionName();
    cursor.expect('(');
    cursor.expect(')');
    return new ObjectStatement.CreateEventTrigger(
        name, event, List.copyOf(filters), function, position);
  }

  private EventFilter filter() {
    String variable = cursor.colId();
    cursor.expect(IN);
    List<String> values = cursor.listInParentheses(cursor::expectString);
    return new EventFilter(variable, values);
  }

  /** ALTER EVENT TRIGGER, from behind the name. */
  Statement alterEventTrigger(String name, int position) {
    Firing firing = Firing.DISABLE;
    if (!cursor.accept(DISABLE)) {
      cursor.expect(ENABLE);
      firing =
          cursor.accept(REPLICA)
              ? Firing.REPLICA
              : cursor.accept(ALWAYS) ? Firing.ALWAYS : Firing.ENABLE;
    }
    return new ObjectStatement.AlterEventTrigger(name, firing, position);
  }
}
