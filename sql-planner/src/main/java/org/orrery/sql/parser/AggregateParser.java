package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DdlStatement.DefinitionItem;
import org.orrery.sql.parser.ast.DdlStatement.FunctionParameter;
import org.orrery.sql.parser.ast.DdlStatement.ParameterMode;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.lexer.PgKeyword;
import org.orrery.sql.parser.lexer.TokenBuffer;
import org.orrery.sql.parser.lexer.TokenCursor;

/** CREATE AGGREGATE and CREATE OPERATOR. */
final class AggregateParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  AggregateParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  Statement create(boolean orReplace, int position) {
    cursor.expect(AGGREGATE);
    QualifiedName name = parser.tables.functionName();
    boolean isOldStyle = cursor.is('(') && cursor.isAhead(2, '=');
    var parameters = new ArrayList<FunctionParameter>();
    int directCount = isOldStyle ? -1 : parameters(parameters);
    return new DdlStatement.CreateAggregate(
        name,
        orReplace,
        isOldStyle ? null : List.copyOf(parameters),
        directCount,
        definition(),
        position);
  }

  Statement createOperator(int position) {
    cursor.expect(OPERATOR);
    QualifiedName name = parser.objects.operatorName();
    return new DdlStatement.CreateOperator(name, definition(), position);
  }

  /**
   * aggr_args: {@code (*)} is none.
   *
   * @return how many come before ORDER BY; -1 without it
   */
  int parameters(List<FunctionParameter> to) {
    cursor.expect('(');
    int directCount = -1;
    if (!cursor.accept('*')) {
      do {
        if (directCount < 0 && cursor.accept(ORDER)) {
          cursor.expect(PgKeyword.BY);
          directCount = to.size();
        }
        to.add(parameter());
      } while (cursor.accept(',') || (directCount < 0 && cursor.is(ORDER)));
    }
    cursor.expect(')');
    if (directCount > 0 && to.get(directCount - 1).mode() == ParameterMode.VARIADIC) {
      dropSecondVariadic(to, directCount);
    }
    return directCount;
  }

  /** A variadic direct argument is written again behind ORDER BY, and counts once. */
  private static void dropSecondVariadic(List<FunctionParameter> all, int directCount) {
    FunctionParameter second = all.get(directCount);
    if (all.size() > directCount + 1
        || second.mode() != ParameterMode.VARIADIC
        || !second.type().names().equals(all.get(directCount - 1).type().names())) {
      throw OrreryException.notSupported(
              "an ordered-set aggregate with a VARIADIC direct argument must have one VARIADIC"
                  + " aggregated argument of the same data type")
          .at(second.type().position());
    }
    all.removeLast();
  }

  private FunctionParameter parameter() {
    FunctionParameter parameter = parser.routines.parameter(false);
    return switch (parameter.mode()) {
      case IN, VARIADIC -> parameter;
      case OUT, INOUT, TABLE ->
          throw OrreryException.notSupported("aggregates cannot have output arguments")
              .at(parameter.position());
    };
  }

  /** Items in parentheses, each a name with or without a value. */
  List<DefinitionItem> definition() {
    cursor.expect('(');
    var items = new ArrayList<DefinitionItem>();
    do {
      int position = cursor.position();
      String name = cursor.colLabel();
      items.add(
          cursor.accept('=')
              ? item(name, position)
              : new DefinitionItem(name, null, null, null, position));
    } while (cursor.accept(','));
    cursor.expect(')');
    return List.copyOf(items);
  }

  /** def_arg. */
  private DefinitionItem item(String name, int position) {
    if (cursor.isString()) {
      return new DefinitionItem(name, null, cursor.expectString(), null, position);
    }
    if (cursor.kind() == TokenBuffer.INTEGER || cursor.kind() == TokenBuffer.NUMBER) {
      String number = cursor.text();
      cursor.advance();
      return new DefinitionItem(name, null, number, null, position);
    }
    if (cursor.accept(OPERATOR)) {
      return new DefinitionItem(name, null, null, cursor.qualifiedOperator(), position);
    }
    if (cursor.isSymbol()) {
      return new DefinitionItem(name, null, null, OperatorName.of(cursor.symbol()), position);
    }
    if (cursor.accept(PgKeyword.NONE)) {
      return new DefinitionItem(name, null, "none", null, position);
    }
    boolean isName = cursor.isTypeFunctionName() || cursor.isColId();
    return isName
        ? new DefinitionItem(name, parser.types.functionType(), null, null, position)
        : new DefinitionItem(name, null, cursor.colLabel(), null, position);
  }
}
