package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.BooleanLiteral;
import org.orrery.sql.parser.ast.Expression.StringLiteral;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.lexer.TokenBuffer;
import org.orrery.sql.parser.lexer.TokenCursor;

/** CREATE: finds the parser for the kind of object, and reads the short statements itself. */
final class DdlParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  DdlParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  Statement create(int position) {
    cursor.expect(CREATE);
    boolean orReplace = cursor.accept(OR, REPLACE);
    if (!cursor.isKeyword()) {
      throw cursor.syntaxError();
    }
    Persistence persistence = persistence();
    if (persistence != Persistence.PERMANENT || cursor.is(RECURSIVE)) {
      return temporary(persistence, orReplace, position);
    }
    return switch (cursor.keyword()) {
      case FUNCTION, PROCEDURE -> parser.routines.function(orReplace, position);
      case AGGREGATE -> parser.aggregates.create(orReplace, position);
      case TRIGGER -> parser.routines.trigger(orReplace, position);
      case CONSTRAINT -> parser.routines.trigger(orReplace, position);
      case TRUSTED, PROCEDURAL, LANGUAGE -> parser.objects.createLanguage(orReplace, position);
      case RULE -> parser.rules.rule(orReplace, position);
      case TRANSFORM -> parser.objects.createTransform(orReplace, position);
      case VIEW -> parser.relations.view(persistence, orReplace, position);
      default -> {
        if (orReplace) {
          throw cursor.syntaxError();
        }
        yield createObject(position);
      }
    };
  }

  /** OptTemp. */
  Persistence persistence() {
    if ((cursor.is(GLOBAL) || cursor.is(LOCAL))
        && (cursor.isAhead(1, TEMP) || cursor.isAhead(1, TEMPORARY))) {
      if (cursor.is(GLOBAL)) {
        cursor.note(
            cursor.position(),
            Notice.warning(SqlState.WARNING, "GLOBAL is deprecated in temporary table creation"));
      }
      cursor.advance();
    }
    if (cursor.accept(TEMP) || cursor.accept(TEMPORARY)) {
      return Persistence.TEMPORARY;
    }
    return cursor.accept(UNLOGGED) ? Persistence.UNLOGGED : Persistence.PERMANENT;
  }

  private Statement temporary(Persistence persistence, boolean orReplace, int position) {
    if (cursor.is(VIEW) || cursor.is(RECURSIVE)) {
      return parser.relations.view(persistence, orReplace, position);
    }
    if (cursor.is(TABLE)) {
      return parser.relations.table(persistence, position);
    }
    if (cursor.is(MATERIALIZED)) {
      return parser.relations.materializedView(persistence, position);
    }
    cursor.expect(SEQUENCE);
    return sequence(persistence, position);
  }

  private Statement createObject(int position) {
    return switch (cursor.keyword()) {
      case TABLE -> parser.relations.table(Persistence.PERMANENT, position);
      case SCHEMA -> schema(position);
      case UNIQUE, INDEX -> index(position);
      case MATERIALIZED -> parser.relations.materializedView(Persistence.PERMANENT, position);
      case SEQUENCE -> {
        cursor.advance();
        yield sequence(Persistence.PERMANENT, position);
      }
      case EXTENSION -> extension(position);
      case DATABASE -> database(position);
      case TYPE -> type(position);
      case DOMAIN -> domain(position);
      case POLICY -> parser.policies.create(position);
      case STATISTICS -> statistics(position);
      case CAST -> parser.objects.createCast(position);
      case ROLE, GROUP -> parser.roles.create(position);
      case USER -> is(ObjectKind.ROLE) ? parser.roles.create(position) : otherObject(position);
      case OPERATOR ->
          is(ObjectKind.OPERATOR)
              ? parser.aggregates.createOperator(position)
              : otherObject(position);
      case DEFAULT -> {
        cursor.advance();
        cursor.expect(CONVERSION);
        yield parser.textObjects.createConversion(true, position);
      }
      default -> otherObject(position);
    };
  }

  /** Whether the words here name that kind of object. */
  private boolean is(ObjectKind kind) {
    int mark = cursor.mark();
    boolean isThatKind = parser.objects.kind() == kind;
    cursor.reset(mark);
    return isThatKind;
  }

  private Statement otherObject(int position) {
    ObjectKind kind = parser.objects.kind();
    return switch (kind) {
      case EVENT_TRIGGER -> parser.rules.eventTrigger(position);
      case PUBLICATION -> parser.publications.create(position);
      case SUBSCRIPTION -> parser.publications.createSubscription(position);
      case FOREIGN_DATA_WRAPPER -> parser.foreignData.createWrapper(position);
      case TABLESPACE -> parser.objects.createTablespace(position);
      case SERVER -> parser.foreignData.createServer(position);
      case USER_MAPPING -> parser.foreignData.createUserMapping(position);
      case ACCESS_METHOD -> parser.objects.createAccessMethod(position);
      case CONVERSION -> parser.textObjects.createConversion(false, position);
      case COLLATION,
          TEXT_SEARCH_CONFIGURATION,
          TEXT_SEARCH_DICTIONARY,
          TEXT_SEARCH_PARSER,
          TEXT_SEARCH_TEMPLATE ->
          parser.textObjects.create(kind, position);
      case OPERATOR_CLASS -> parser.operatorClasses.createClass(position);
      case OPERATOR_FAMILY -> parser.operatorClasses.createFamily(position);
      case COLUMN, CONSTRAINT, LARGE_OBJECT, PARAMETER, ROUTINE -> {
        cursor.reset(cursor.mark() - 1);
        throw cursor.syntaxError();
      }
      default -> throw cursor.syntaxError();
    };
  }

  private Statement statistics(int position) {
    cursor.expect(STATISTICS);
    boolean ifNotExists = cursor.acceptIfNotExists();
    QualifiedName name = cursor.anyName();
    var kinds = new ArrayList<String>();
    if (cursor.accept('(')) {
      do {
        kinds.add(cursor.colId());
      } while (cursor.accept(','));
      cursor.expect(')');
    }
    cursor.expect(ON);
    var parts = new ArrayList<IndexElement>();
    do {
      parts.add(parser.indexElements.bareElement());
    } while (cursor.accept(','));
    cursor.expect(FROM);
    TableRef table = parser.tables.tableRef();
    if (!(table instanceof TableRef.Relation relation) || cursor.is(',')) {
      throw OrreryException.notSupported("only a single relation is allowed in CREATE STATISTICS");
    }
    return new DdlStatement.CreateStatistics(
        name, ifNotExists, List.copyOf(kinds), List.copyOf(parts), relation.name(), position);
  }

  // ---- indexes, sequences, schemas

  private Statement index(int position) {
    boolean unique = cursor.accept(UNIQUE);
    cursor.expect(INDEX);
    boolean concurrently = cursor.accept(CONCURRENTLY);
    boolean ifNotExists = cursor.acceptIfNotExists();
    String name = cursor.is(ON) ? null : cursor.colId();
    if (ifNotExists && name == null) {
      throw cursor.syntaxError();
    }
    cursor.expect(ON);
    var relation = parser.tables.relation();
    String method = cursor.accept(USING) ? cursor.colId() : null;
    List<IndexElement> elements = parser.indexElements.list();
    List<IndexElement> include = cursor.accept(INCLUDE) ? parser.indexElements.list() : List.of();
    boolean nullsNotDistinct = false;
    if (cursor.accept(NULLS)) {
      nullsNotDistinct = cursor.accept(NOT);
      cursor.expect(DISTINCT);
    }
    List<Option> options = parser.options.optionalWith();
    String tablespace = parser.relations.tablespace();
    Expression where = parser.expressions.optionalWhere();
    return new DdlStatement.CreateIndex(
        name,
        unique,
        concurrently,
        ifNotExists,
        relation.name(),
        relation.only(),
        method,
        elements,
        include,
        nullsNotDistinct,
        options,
        tablespace,
        where,
        position);
  }

  private Statement sequence(Persistence persistence, int position) {
    boolean ifNotExists = cursor.acceptIfNotExists();
    QualifiedName name = cursor.qualifiedName();
    return new DdlStatement.CreateSequence(
        name, persistence, ifNotExists, parser.sequences.options(), position);
  }

  private Statement schema(int position) {
    cursor.expect(SCHEMA);
    boolean ifNotExists = cursor.acceptIfNotExists();
    String name = cursor.is(AUTHORIZATION) ? null : cursor.colId();
    RoleName owner = cursor.accept(AUTHORIZATION) ? parser.objects.roleName() : null;
    var elements = new ArrayList<Statement>();
    while (cursor.is(CREATE) || cursor.is(GRANT)) {
      int start = cursor.position();
      elements.add(cursor.is(CREATE) ? create(start) : parser.roles.grant(start));
    }
    if (ifNotExists && !elements.isEmpty()) {
      throw OrreryException.notSupported(
              "CREATE SCHEMA IF NOT EXISTS cannot include schema elements")
          .at(elements.getFirst().position());
    }
    return new DdlStatement.CreateSchema(name, owner, ifNotExists, List.copyOf(elements), position);
  }

  // ---- extensions and databases

  private Statement extension(int position) {
    cursor.expect(EXTENSION);
    boolean ifNotExists = cursor.acceptIfNotExists();
    String name = cursor.colId();
    cursor.accept(WITH);
    var options = new ArrayList<Option>();
    while (true) {
      int start = cursor.position();
      if (cursor.accept(SCHEMA)) {
        options.add(OptionParser.text("schema", cursor.colId(), start));
      } else if (cursor.accept(VERSION)) {
        options.add(OptionParser.text("new_version", cursor.wordOrString(), start));
      } else if (cursor.accept(CASCADE)) {
        options.add(new Option(null, "cascade", new BooleanLiteral(true, start), start));
      } else {
        break;
      }
    }
    return new DdlStatement.CreateExtension(name, ifNotExists, List.copyOf(options), position);
  }

  private Statement database(int position) {
    cursor.expect(DATABASE);
    String name = cursor.colId();
    cursor.accept(WITH);
    return new DdlStatement.CreateDatabase(name, databaseOptions(), position);
  }

  /** createdb_opt_list. */
  List<Option> databaseOptions() {
    var options = new ArrayList<Option>();
    while (!cursor.isEnd() && !cursor.is(';')) {
      int start = cursor.position();
      String name;
      if (cursor.accept(CONNECTION)) {
        cursor.expect(LIMIT);
        name = "connection_limit";
      } else if (cursor.isKeyword()) {
        name = databaseOptionName();
      } else {
        name = cursor.colId();
      }
      cursor.accept('=');
      int valueAt = cursor.position();
      Expression value;
      if (cursor.accept(DEFAULT)) {
        value = null;
      } else if (cursor.kind() == TokenBuffer.INTEGER
          || cursor.kind() == TokenBuffer.NUMBER
          || cursor.is('-')) {
        value = parser.expressions.signedNumber();
      } else {
        value = new StringLiteral(optionWord(), valueAt);
      }
      options.add(new Option(null, name, value, start));
    }
    return List.copyOf(options);
  }

  private String optionWord() {
    if (cursor.accept(TRUE)) {
      return "true";
    }
    return cursor.accept(FALSE) ? "false" : parser.options.booleanOrWord();
  }

  private String databaseOptionName() {
    return switch (cursor.keyword()) {
      case ENCODING, LOCATION, OWNER, TABLESPACE, TEMPLATE -> cursor.colLabel();
      default -> throw cursor.syntaxError();
    };
  }

  // ---- types and domains

  private Statement type(int position) {
    cursor.expect(TYPE);
    QualifiedName name = cursor.anyName();
    if (!cursor.accept(AS)) {
      return new DdlStatement.DefineType(
          name, false, cursor.is('(') ? parser.aggregates.definition() : List.of(), position);
    }
    if (cursor.accept(ENUM)) {
      return enumType(name, position);
    }
    if (cursor.accept(RANGE)) {
      return new DdlStatement.DefineType(name, true, parser.aggregates.definition(), position);
    }
    cursor.expect('(');
    var columns = new ArrayList<TableElement.ColumnDefinition>();
    if (!cursor.is(')')) {
      do {
        columns.add(attribute());
      } while (cursor.accept(','));
    }
    cursor.expect(')');
    return new DdlStatement.CreateCompositeType(name, List.copyOf(columns), position);
  }

  /** TableFuncElement: a name and type with an optional collation. */
  TableElement.ColumnDefinition attribute() {
    int start = cursor.position();
    String column = cursor.colId();
    TypeName type = parser.types.typeName();
    QualifiedName collation = cursor.accept(COLLATE) ? cursor.anyName() : null;
    return new TableElement.ColumnDefinition(column, type, null, collation, List.of(), start);
  }

  private Statement enumType(QualifiedName name, int position) {
    cursor.expect('(');
    var labels = new ArrayList<String>();
    if (!cursor.is(')')) {
      do {
        labels.add(cursor.expectString());
      } while (cursor.accept(','));
    }
    cursor.expect(')');
    return new DdlStatement.CreateEnum(name, List.copyOf(labels), position);
  }

  private Statement domain(int position) {
    cursor.expect(DOMAIN);
    QualifiedName name = cursor.anyName();
    cursor.accept(AS);
    TypeName type = parser.types.typeName();
    ConstraintParser.Qualifiers all = parser.constraints.qualifiers();
    return new DdlStatement.CreateDomain(name, type, all.collation(), all.constraints(), position);
  }
}
