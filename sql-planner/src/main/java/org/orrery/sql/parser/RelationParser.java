package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DdlStatement.CheckOption;
import org.orrery.sql.parser.ast.DdlStatement.OnCommit;
import org.orrery.sql.parser.ast.DdlStatement.PartitionBound;
import org.orrery.sql.parser.ast.DdlStatement.PartitionBy;
import org.orrery.sql.parser.ast.DdlStatement.PartitionOf;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.lexer.TokenCursor;

/** CREATE TABLE, VIEW and MATERIALIZED VIEW, and REFRESH. */
final class RelationParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  RelationParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  // ---- tables

  Statement table(Persistence persistence, int position) {
    cursor.expect(TABLE);
    boolean ifNotExists = cursor.acceptIfNotExists();
    QualifiedName name = cursor.qualifiedName();
    if (isCreateAs()) {
      return tableAs(name, false, persistence, ifNotExists, position);
    }
    QualifiedName ofType = null;
    PartitionOf partitionOf = null;
    List<TableElement> elements;
    if (cursor.accept(OF)) {
      ofType = cursor.anyName();
      elements = cursor.is('(') ? parser.constraints.tableElements(true) : List.of();
    } else if (cursor.accept(PARTITION)) {
      cursor.expect(OF);
      QualifiedName parent = cursor.qualifiedName();
      elements = cursor.is('(') ? parser.constraints.tableElements(true) : List.of();
      partitionOf = new PartitionOf(parent, partitionBound());
    } else {
      elements = parser.constraints.tableElements(false);
    }
    List<QualifiedName> inherits = List.of();
    if (ofType == null && partitionOf == null && cursor.accept(INHERITS)) {
      cursor.expect('(');
      inherits = cursor.qualifiedNameList();
      cursor.expect(')');
    }
    PartitionBy partitionBy = partitionBy();
    String method = cursor.accept(USING) ? cursor.colId() : null;
    List<Option> options = tableOptions();
    OnCommit onCommit = onCommit();
    return new DdlStatement.CreateTable(
        name,
        persistence,
        ifNotExists,
        elements,
        inherits,
        ofType,
        partitionOf,
        partitionBy,
        method,
        options,
        onCommit,
        tablespace(),
        position);
  }

  /** Whether CREATE TABLE name goes on as a CREATE TABLE … AS. */
  private boolean isCreateAs() {
    if (!cursor.is('(')) {
      return cursor.is(AS)
          || cursor.is(USING)
          || cursor.is(WITH)
          || cursor.is(WITHOUT)
          || cursor.is(ON)
          || cursor.is(TABLESPACE);
    }
    int mark = cursor.mark();
    cursor.advance();
    boolean names = cursor.isColId();
    while (names && cursor.isColId()) {
      cursor.advance();
      if (!cursor.accept(',')) {
        break;
      }
    }
    names = names && cursor.accept(')');
    cursor.reset(mark);
    return names;
  }

  private Statement tableAs(
      QualifiedName name,
      boolean materialized,
      Persistence persistence,
      boolean ifNotExists,
      int position) {
    List<String> columns = cursor.optionalColumnList();
    String method = cursor.accept(USING) ? cursor.colId() : null;
    List<Option> options = tableOptions();
    OnCommit onCommit = materialized ? OnCommit.NOT_SET : onCommit();
    String tablespace = tablespace();
    cursor.expect(AS);
    Statement query;
    if (!materialized && cursor.is(EXECUTE)) {
      query = parser.utilities.execute(cursor.position());
    } else {
      query = parser.selects.query();
    }
    return new DdlStatement.CreateTableAs(
        name,
        materialized,
        persistence,
        ifNotExists,
        columns,
        method,
        options,
        onCommit,
        tablespace,
        query,
        withData(),
        position);
  }

  /** WITH [NO] DATA; true when not said. */
  private boolean withData() {
    if (!cursor.accept(WITH)) {
      return true;
    }
    boolean data = !cursor.accept(NO);
    cursor.expect(DATA);
    return data;
  }

  private List<Option> tableOptions() {
    if (cursor.accept(WITHOUT)) {
      cursor.expect(OIDS);
      return List.of();
    }
    return parser.options.optionalWith();
  }

  private OnCommit onCommit() {
    if (!cursor.accept(ON)) {
      return OnCommit.NOT_SET;
    }
    cursor.expect(COMMIT);
    if (cursor.accept(DROP)) {
      return OnCommit.DROP;
    }
    boolean preserve = cursor.accept(PRESERVE);
    if (!preserve) {
      cursor.expect(DELETE);
    }
    cursor.expect(ROWS);
    return preserve ? OnCommit.PRESERVE_ROWS : OnCommit.DELETE_ROWS;
  }

  @Nullable String tablespace() {
    return cursor.accept(TABLESPACE) ? cursor.colId() : null;
  }

  private @Nullable PartitionBy partitionBy() {
    int position = cursor.position();
    if (!cursor.accept(PARTITION)) {
      return null;
    }
    cursor.expect(BY);
    String strategy = cursor.colId();
    return new PartitionBy(strategy, parser.indexElements.list(), position);
  }

  /** PartitionBoundSpec. */
  PartitionBound partitionBound() {
    int start = cursor.position();
    if (cursor.accept(DEFAULT)) {
      return new PartitionBound.Default(start);
    }
    cursor.expect(FOR);
    cursor.expect(VALUES);
    int position = cursor.position();
    if (cursor.accept(IN)) {
      return new PartitionBound.In(bounds(), position);
    }
    if (cursor.accept(FROM)) {
      List<Expression> from = bounds();
      cursor.expect(TO);
      return new PartitionBound.Range(from, bounds(), position);
    }
    cursor.expect(WITH);
    cursor.expect('(');
    Map<String, Integer> numbers = new HashMap<>();
    do {
      int place = cursor.position();
      String name = cursor.nonReservedWord();
      int number = cursor.expectInteger();
      if (!name.equals("modulus") && !name.equals("remainder")) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR,
                "unrecognized hash partition bound specification \"%s\"",
                name)
            .at(place);
      }
      if (numbers.put(name, number) != null) {
        throw OrreryException.of(
                SqlState.DUPLICATE_OBJECT, "%s for hash partition provided more than once", name)
            .at(place);
      }
    } while (cursor.accept(','));
    cursor.expect(')');
    return new PartitionBound.Hash(
        hashNumber(numbers, "modulus"), hashNumber(numbers, "remainder"), position);
  }

  private static int hashNumber(Map<String, Integer> numbers, String name) {
    Integer number = numbers.get(name);
    if (number == null) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "%s for hash partition must be specified", name);
    }
    return number;
  }

  private List<Expression> bounds() {
    cursor.expect('(');
    List<Expression> values = parser.expressions.expressions();
    cursor.expect(')');
    return values;
  }

  // ---- views

  Statement view(Persistence persistence, boolean orReplace, int position) {
    boolean recursive = cursor.accept(RECURSIVE);
    cursor.expect(VIEW);
    QualifiedName name = cursor.qualifiedName();
    List<String> columns = cursor.optionalColumnList();
    if (recursive && columns.isEmpty()) {
      throw cursor.syntaxError();
    }
    List<Option> options = parser.options.optionalWith();
    cursor.expect(AS);
    SelectStatement query = parser.selects.query();
    CheckOption check = checkOption();
    return new DdlStatement.CreateView(
        name,
        orReplace,
        persistence,
        columns,
        options,
        recursive ? recursive(name, columns, query) : query,
        check,
        position);
  }

  /** {@code WITH RECURSIVE name (columns) AS (query) SELECT columns FROM name}. */
  private static SelectStatement recursive(
      QualifiedName name, List<String> columns, SelectStatement query) {
    int position = query.position();
    var table =
        new WithClause.CommonTableExpression(
            name.name(), columns, null, query, null, null, position);
    List<TargetItem> targets =
        columns.stream()
            .map(each -> new Expression.ColumnRef(List.of(each), false, position))
            .map(each -> new TargetItem(each, null, position))
            .toList();
    var from =
        new TableRef.Relation(
            new QualifiedName(List.of(name.name()), position), false, null, null, position);
    return new SelectStatement(
        new WithClause(true, List.of(table), position),
        QueryBody.Select.of(targets, List.of(from), null, position),
        List.of(),
        null,
        false,
        null,
        List.of(),
        position);
  }

  private CheckOption checkOption() {
    if (!cursor.accept(WITH)) {
      return CheckOption.NONE;
    }
    CheckOption option = CheckOption.CASCADED;
    if (cursor.accept(LOCAL)) {
      option = CheckOption.LOCAL;
    } else {
      cursor.accept(CASCADED);
    }
    cursor.expect(CHECK, OPTION);
    return option;
  }

  Statement materializedView(Persistence persistence, int position) {
    cursor.expect(MATERIALIZED, VIEW);
    boolean ifNotExists = cursor.acceptIfNotExists();
    QualifiedName name = cursor.qualifiedName();
    return tableAs(name, true, persistence, ifNotExists, position);
  }

  Statement refresh(int position) {
    cursor.expect(REFRESH);
    cursor.expect(MATERIALIZED, VIEW);
    boolean concurrently = cursor.accept(CONCURRENTLY);
    QualifiedName name = cursor.qualifiedName();
    return new DdlStatement.RefreshMaterializedView(name, concurrently, withData(), position);
  }
}
