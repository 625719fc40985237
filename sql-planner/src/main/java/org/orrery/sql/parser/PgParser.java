package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;
import static org.orrery.sql.parser.lexer.PgKeyword.FOREIGN;
import static org.orrery.sql.parser.lexer.PgKeyword.TABLE;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.parser.ast.DdlStatement.FunctionBody;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.lexer.PgLexer;
import org.orrery.sql.parser.lexer.TokenBuffer;
import org.orrery.sql.parser.lexer.TokenCursor;

/**
 * PostgreSQL's grammar by recursive descent: one parser a statement family over one token cursor.
 *
 * <p>A syntax error is {@code 42601} at the first token that does not fit, in PostgreSQL's words;
 * nesting beyond {@value TokenCursor#DEPTH_MAX} levels is {@code 54001}. Cost: a few microseconds
 * for a short query; linear in the text.
 */
public final class PgParser {

  final TokenCursor cursor;
  final ExpressionParser expressions;
  final PrimaryParser primaries;
  final FunctionParser functions;
  final TypeParser types;
  final SelectParser selects;
  final WindowParser windows;
  final TableRefParser tables;
  final IndexElementParser indexElements;
  final OptionParser options;
  final DmlParser dml;
  final DdlParser ddl;
  final RelationParser relations;
  final AlterParser alters;
  final AlterTableParser alterTables;
  final ConstraintParser constraints;
  final SequenceParser sequences;
  final RoutineParser routines;
  final AggregateParser aggregates;
  final ObjectParser objects;
  final RoleParser roles;
  final PolicyParser policies;
  final RuleParser rules;
  final PublicationParser publications;
  final ForeignDataParser foreignData;
  final OperatorClassParser operatorClasses;
  final TextObjectParser textObjects;
  final SettingParser settings;
  final TransactionParser transactions;
  final CopyParser copies;
  final UtilityParser utilities;
  final Dialect dialect;

  private PgParser(String sql) {
    this(PgLexer.tokenize(sql), Dialect.STANDARD);
  }

  private PgParser(TokenBuffer tokens, Dialect dialect) {
    this.dialect = dialect;
    cursor = new TokenCursor(tokens);
    expressions = new ExpressionParser(this, cursor);
    primaries = new PrimaryParser(this, cursor);
    functions = new FunctionParser(this, cursor);
    types = new TypeParser(this, cursor);
    selects = new SelectParser(this, cursor);
    windows = new WindowParser(this, cursor);
    tables = new TableRefParser(this, cursor);
    indexElements = new IndexElementParser(this, cursor);
    options = new OptionParser(this, cursor);
    dml = new DmlParser(this, cursor);
    ddl = new DdlParser(this, cursor);
    relations = new RelationParser(this, cursor);
    alters = new AlterParser(this, cursor);
    alterTables = new AlterTableParser(this, cursor);
    constraints = new ConstraintParser(this, cursor);
    sequences = new SequenceParser(this, cursor);
    routines = new RoutineParser(this, cursor);
    aggregates = new AggregateParser(this, cursor);
    objects = new ObjectParser(this, cursor);
    roles = new RoleParser(this, cursor);
    policies = new PolicyParser(this, cursor);
    rules = new RuleParser(this, cursor);
    publications = new PublicationParser(this, cursor);
    foreignData = new ForeignDataParser(this, cursor);
    operatorClasses = new OperatorClassParser(this, cursor);
    textObjects = new TextObjectParser(this, cursor);
    settings = new SettingParser(this, cursor);
    transactions = new TransactionParser(cursor);
    copies = new CopyParser(this, cursor);
    utilities = new UtilityParser(this, cursor);
  }

  /**
   * Parses a query string of any number of statements; empty ones are skipped.
   *
   * @throws OrreryException with the offset of the offending token in {@code sql}
   */
  public static List<ParsedStatement> parse(String sql) {
    return new PgParser(sql).statements();
  }

  /** Parses a user's text, to which the session's settings may give another meaning. */
  public static List<ParsedStatement> parse(String sql, Dialect dialect) {
    var tokens =
        PgLexer.tokenize(
            sql,
            PgLexer.IDENTIFIER_BYTES_MAX,
            new PgLexer.Escapes(
                dialect.hasBackslashes(),
                dialect.warnsOfEscapes(),
                dialect.refusesEscapedQuotes()));
    return new PgParser(tokens, dialect).statements();
  }

  /**
   * Parses a query of the catalog, in which relations may have longer names than users can give.
   */
  public static List<ParsedStatement> parseStored(String sql) {
    return new PgParser(PgLexer.tokenize(sql, Integer.MAX_VALUE), Dialect.STANDARD).statements();
  }

  /** Parses a routine's body in SQL's own form: RETURN or BEGIN ATOMIC. */
  public static FunctionBody routineBody(String sql) {
    var parser = new PgParser(PgLexer.tokenize(sql, Integer.MAX_VALUE), Dialect.STANDARD);
    FunctionBody body = parser.routines.body();
    if (body == null) {
      throw parser.cursor.syntaxError();
    }
    return body;
  }

  /** Parses a type and nothing else, {@code %TYPE} included. */
  public static TypeName type(String sql) {
    var parser = new PgParser(sql);
    TypeName type = parser.types.functionType();
    if (!parser.cursor.isEnd()) {
      throw parser.cursor.syntaxError();
    }
    return type;
  }

  private List<ParsedStatement> statements() {
    try {
      return allStatements();
    } catch (StackOverflowError _) {
      // A thread with a small stack ends before the limit does. The parser holds nothing.
      throw tooDeep();
    }
  }

  /** {@code 54001}: something is nested too deep. */
  public static OrreryException tooDeep() {
    return TokenCursor.tooDeep();
  }

  private List<ParsedStatement> allStatements() {
    var list = new ArrayList<ParsedStatement>(1);
    while (true) {
      while (cursor.accept(';')) {}
      if (cursor.isEnd()) {
        return List.copyOf(list);
      }
      int start = cursor.position();
      Statement statement = statement();
      list.add(
          new ParsedStatement(statement, start, cursor.previousEnd(), cursor.noticesSince(start)));
      if (!cursor.isEnd() && !cursor.is(';')) {
        throw cursor.syntaxError();
      }
    }
  }

  /** Any statement. */
  Statement statement() {
    if (startsPreparable()) {
      return preparable();
    }
    if (!cursor.isKeyword()) {
      throw cursor.syntaxError();
    }
    int position = cursor.position();
    Statement transaction = transactions.statement(position);
    return transaction != null ? transaction : utility(position);
  }

  private Statement utility(int position) {
    return switch (cursor.keyword()) {
      case CREATE ->
          cursor.isAhead(1, FOREIGN) && cursor.isAhead(2, TABLE)
              ? foreignData.createTable(position)
              : ddl.create(position);
      case ALTER -> alters.alter(position);
      case DROP -> objects.drop(position);
      case TRUNCATE -> objects.truncate(position);
      case COMMENT -> objects.comment(position);
      case SECURITY -> objects.securityLabel(position);
      case REFRESH -> relations.refresh(position);
      case GRANT, REVOKE -> roles.grant(position);
      case REASSIGN -> roles.reassign(position);
      case SET -> settings.set(position);
      case RESET -> settings.reset(position);
      case SHOW -> settings.show(position);
      case COPY -> copies.copy(position);
      case EXPLAIN -> utilities.explain(position);
      case PREPARE -> utilities.prepare(position);
      case EXECUTE -> utilities.execute(position);
      case DEALLOCATE -> utilities.deallocate(position);
      case DECLARE -> utilities.declare(position);
      case FETCH, MOVE -> utilities.fetch(position);
      case CLOSE -> utilities.close(position);
      case LOCK -> utilities.lock(position);
      case VACUUM -> utilities.vacuum(position);
      case ANALYZE, ANALYSE -> utilities.analyze(position);
      case CLUSTER -> utilities.cluster(position);
      case REINDEX -> utilities.reindex(position);
      case DISCARD -> utilities.discard(position);
      case LISTEN -> utilities.listen(position);
      case UNLISTEN -> utilities.unlisten(position);
      case NOTIFY -> utilities.notification(position);
      case CALL -> utilities.call(position);
      case DO -> utilities.anonymousBlock(position);
      case LOAD -> utilities.load(position);
      case CHECKPOINT -> utilities.checkpoint(position);
      case IMPORT -> foreignData.importSchema(position);
      default -> throw cursor.syntaxError();
    };
  }

  boolean startsPreparable() {
    return cursor.is('(')
        || cursor.is(SELECT)
        || cursor.is(WITH)
        || cursor.is(VALUES)
        || cursor.is(TABLE)
        || cursor.is(INSERT)
        || cursor.is(UPDATE)
        || cursor.is(DELETE)
        || cursor.is(MERGE);
  }

  /** PreparableStmt: a query or a data-modifying statement. */
  PreparableStatement preparable() {
    int position = cursor.position();
    WithClause with = selects.optionalWith();
    if (cursor.is(INSERT)) {
      return dml.insert(with, position);
    }
    if (cursor.is(UPDATE)) {
      return dml.update(with, position);
    }
    if (cursor.is(DELETE)) {
      return dml.delete(with, position);
    }
    if (cursor.is(MERGE)) {
      return dml.merge(with, position);
    }
    return selects.queryAfterWith(with, position);
  }
}
