package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;
import static org.orrery.sql.parser.lexer.PgKeyword.BY;
import static org.orrery.sql.parser.lexer.PgKeyword.COLLATION;
import static org.orrery.sql.parser.lexer.PgKeyword.NOWAIT;
import static org.orrery.sql.parser.lexer.PgKeyword.OWNED;
import static org.orrery.sql.parser.lexer.PgKeyword.VERSION;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement.SetVariable;
import org.orrery.sql.parser.lexer.PgKeyword;
import org.orrery.sql.parser.lexer.TokenCursor;

/** ALTER, but for the sub-commands of ALTER TABLE, which {@link AlterTableParser} reads. */
final class AlterParser {

  private static final Set<ObjectKind> MAY_DEPEND =
      Set.of(
          ObjectKind.FUNCTION,
          ObjectKind.PROCEDURE,
          ObjectKind.ROUTINE,
          ObjectKind.TRIGGER,
          ObjectKind.MATERIALIZED_VIEW,
          ObjectKind.INDEX);

  private static final Set<ObjectKind> IN_NO_SCHEMA =
      EnumSet.of(
          ObjectKind.EVENT_TRIGGER,
          ObjectKind.PUBLICATION,
          ObjectKind.SUBSCRIPTION,
          ObjectKind.FOREIGN_DATA_WRAPPER,
          ObjectKind.SERVER,
          ObjectKind.LANGUAGE,
          ObjectKind.TABLESPACE);

  private final PgParser parser;
  private final TokenCursor cursor;

  AlterParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  Statement alter(int position) {
    cursor.expect(ALTER);
    if (cursor.accept(SYSTEM)) {
      return new AlterStatement.AlterSystem(parser.settings.change(cursor.position()), position);
    }
    if (cursor.accept(DEFAULT)) {
      cursor.expect(PRIVILEGES);
      return parser.roles.defaultPrivileges(position);
    }
    int start = cursor.mark();
    ObjectKind kind = parser.objects.kind();
    return switch (kind) {
      case TABLE, INDEX, SEQUENCE, VIEW, MATERIALIZED_VIEW, FOREIGN_TABLE ->
          relation(kind, position);
      case TYPE -> type(position);
      case DOMAIN -> domain(position);
      case ROLE -> parser.roles.alter(position);
      case EXTENSION -> extension(position);
      case DATABASE -> database(position);
      case USER_MAPPING -> parser.foreignData.alterUserMapping(position);
      case ACCESS_METHOD, PARAMETER, COLUMN, CONSTRAINT, CAST, TRANSFORM -> {
        cursor.reset(start);
        throw cursor.syntaxError();
      }
      default -> generic(kind, position);
    };
  }

  // ---- relations

  private Statement relation(ObjectKind kind, int position) {
    if (cursor.is(ALL) && cursor.isAhead(1, IN) && cursor.isAhead(2, TABLESPACE)) {
      return moveAll(kind, position);
    }
    boolean ifExists = cursor.acceptIfExists();
    var relation = parser.tables.relation();
    QualifiedName name = relation.name();
    boolean only = relation.only();
    if (cursor.is(RENAME)) {
      return rename(kind, name, only, ifExists, position);
    }
    if (kind != ObjectKind.INDEX && cursor.accept(SET, SCHEMA)) {
      return new AlterStatement.SetSchema(
          kind, ObjectReference.of(name), ifExists, cursor.colId(), position);
    }
    if (kind == ObjectKind.SEQUENCE && parser.sequences.startsClause()) {
      return new AlterStatement.AlterSequence(name, ifExists, parser.sequences.options(), position);
    }
    if (isDependence()) {
      return dependence(kind, ObjectReference.of(name), position);
    }
    var commands = new ArrayList<AlterTableCommand>();
    var _ = parser.foreignData.takeColumnOptions();
    do {
      commands.add(parser.alterTables.command(kind));
      commands.addAll(parser.foreignData.takeColumnOptions());
    } while (cursor.accept(','));
    return new AlterStatement.AlterTable(
        kind, name, only, ifExists, List.copyOf(commands), position);
  }

  private Statement moveAll(ObjectKind kind, int position) {
    if (kind != ObjectKind.TABLE
        && kind != ObjectKind.INDEX
        && kind != ObjectKind.MATERIALIZED_VIEW) {
      throw cursor.syntaxError();
    }
    cursor.expect(ALL);
    cursor.expect(IN, TABLESPACE);
    String from = cursor.colId();
    List<RoleName> owners = cursor.accept(OWNED, BY) ? parser.objects.roleNames() : List.of();
    cursor.expect(SET, TABLESPACE);
    String to = cursor.colId();
    cursor.accept(NOWAIT);
    return new ObjectStatement.MoveAll(kind, from, owners, to, position);
  }

  private Statement rename(
      ObjectKind kind, QualifiedName name, boolean only, boolean ifExists, int position) {
    cursor.expect(RENAME);
    if (cursor.accept(TO)) {
      return new AlterStatement.RenameObject(
          kind, ObjectReference.of(name), ifExists, cursor.colId(), position);
    }
    if (kind == ObjectKind.SEQUENCE || kind == ObjectKind.INDEX) {
      throw cursor.syntaxError();
    }
    boolean constraint = cursor.accept(CONSTRAINT);
    if (!constraint) {
      cursor.accept(kind == ObjectKind.TYPE ? ATTRIBUTE : COLUMN);
    }
    String member = cursor.colId();
    cursor.expect(TO);
    String newName = cursor.colId();
    boolean cascade = kind == ObjectKind.TYPE && cursor.acceptCascade();
    return new AlterStatement.RenameMember(
        kind, name, only, ifExists, constraint, member, newName, cascade, position);
  }

  // ---- types

  private Statement type(int position) {
    QualifiedName name = cursor.anyName();
    if (cursor.accept(ADD, VALUE)) {
      return addValue(name, position);
    }
    if (cursor.is(RENAME) && cursor.isAhead(1, VALUE)) {
      cursor.expect(RENAME, VALUE);
      String old = cursor.expectString();
      cursor.expect(TO);
      return new AlterStatement.RenameEnumValue(name, old, cursor.expectString(), position);
    }
    if (cursor.is(RENAME)) {
      return rename(ObjectKind.TYPE, name, false, false, position);
    }
    Statement common = ownerOrSchema(ObjectKind.TYPE, ObjectReference.of(name), position);
    if (common != null) {
      return common;
    }
    if (cursor.accept(SET)) {
      return new AlterStatement.SetTypeOptions(name, parser.aggregates.definition(), position);
    }
    List<AlterTableCommand> commands =
        cursor.list(() -> parser.alterTables.command(ObjectKind.TYPE));
    return new AlterStatement.AlterTable(
        ObjectKind.TYPE, name, false, false, List.copyOf(commands), position);
  }

  private Statement domain(int position) {
    QualifiedName name = cursor.anyName();
    if (cursor.is(RENAME)) {
      return rename(ObjectKind.DOMAIN, name, false, false, position);
    }
    Statement common = ownerOrSchema(ObjectKind.DOMAIN, ObjectReference.of(name), position);
    return common == null
        ? new AlterStatement.AlterDomain(name, domainCommand(cursor.position()), position)
        : common;
  }

  private AlterTableCommand domainCommand(int position) {
    boolean isSet = cursor.is(SET);
    boolean isColumn =
        (isSet || cursor.is(DROP)) && (cursor.isAhead(1, DEFAULT) || cursor.isAhead(1, NOT));
    if (!isColumn) {
      boolean isConstraint =
          cursor.is(ADD)
              || ((cursor.is(DROP) || cursor.is(PgKeyword.VALIDATE))
                  && cursor.isAhead(1, PgKeyword.CONSTRAINT));
      if (!isConstraint) {
        if (isSet || cursor.is(DROP)) {
          cursor.advance();
        }
        throw cursor.syntaxError();
      }
      return parser.alterTables.command(ObjectKind.DOMAIN);
    }
    cursor.advance();
    if (cursor.accept(NOT)) {
      cursor.expect(NULL);
      return new AlterTableCommand.ColumnNotNull("", isSet, position);
    }
    cursor.expect(DEFAULT);
    return new AlterTableCommand.ColumnDefault(
        "", isSet ? parser.expressions.expression() : null, position);
  }

  private Statement addValue(QualifiedName name, int position) {
    boolean ifNotExists = cursor.acceptIfNotExists();
    String label = cursor.expectString();
    String neighbor = null;
    boolean after = cursor.accept(AFTER);
    if (after || cursor.accept(BEFORE)) {
      neighbor = cursor.expectString();
    }
    return new AlterStatement.AddEnumValue(name, label, ifNotExists, neighbor, after, position);
  }

  /** OWNER TO and SET SCHEMA, or null. */
  private @Nullable Statement ownerOrSchema(ObjectKind kind, ObjectReference object, int position) {
    if (cursor.accept(OWNER)) {
      cursor.expect(TO);
      return new AlterStatement.ChangeOwner(kind, object, parser.objects.roleName(), position);
    }
    if (!IN_NO_SCHEMA.contains(kind) && cursor.accept(SET, SCHEMA)) {
      return new AlterStatement.SetSchema(kind, object, false, cursor.colId(), position);
    }
    return null;
  }

  // ---- others

  private Statement statistics(int position) {
    boolean ifExists = cursor.acceptIfExists();
    QualifiedName name = cursor.anyName();
    cursor.expect(SET, STATISTICS);
    boolean isNegative = cursor.accept('-');
    int target = cursor.expectInteger();
    return new AlterStatement.AlterStatistics(
        name, ifExists, isNegative ? -target : target, position);
  }

  private Statement generic(ObjectKind kind, int position) {
    int mark = cursor.mark();
    if (kind == ObjectKind.STATISTICS) {
      boolean _ = cursor.acceptIfExists();
      QualifiedName _ = cursor.anyName();
      boolean isTarget = cursor.is(SET) && cursor.isAhead(1, STATISTICS);
      cursor.reset(mark);
      if (isTarget) {
        return statistics(position);
      }
    }
    ObjectReference object = parser.objects.reference(kind);
    if (cursor.accept(RENAME)) {
      cursor.expect(TO);
      return new AlterStatement.RenameObject(kind, object, false, cursor.colId(), position);
    }
    Statement common =
        kind == ObjectKind.RULE || isOwnerOfNone(kind)
            ? null
            : ownerOrSchema(kind, object, position);
    if (common != null) {
      return common;
    }
    if (kind != ObjectKind.POLICY && (cursor.isEnd() || cursor.is(';'))) {
      throw cursor.syntaxError();
    }
    return isDependence() ? dependence(kind, object, position) : ownClauses(kind, object, position);
  }

  /** Whether OWNER follows for a sort of objects that has none. */
  private boolean isOwnerOfNone(ObjectKind kind) {
    return cursor.is(OWNER)
        && (kind == ObjectKind.TEXT_SEARCH_PARSER || kind == ObjectKind.TEXT_SEARCH_TEMPLATE);
  }

  /** The clauses that only one sort of object has. */
  private Statement ownClauses(ObjectKind kind, ObjectReference object, int position) {
    return switch (kind) {
      case FUNCTION, PROCEDURE, ROUTINE -> {
        var options = parser.routines.alterations();
        if (options.isEmpty()) {
          throw cursor.syntaxError();
        }
        yield new AlterStatement.AlterRoutine(kind, object, options, position);
      }
      case POLICY -> parser.policies.alter(object, position);
      case EVENT_TRIGGER -> parser.rules.alterEventTrigger(object.name().name(), position);
      case PUBLICATION -> parser.publications.alter(object.name().name(), position);
      case SUBSCRIPTION -> parser.publications.alterSubscription(object.name().name(), position);
      case FOREIGN_DATA_WRAPPER -> parser.foreignData.alterWrapper(object.name().name(), position);
      case TABLESPACE -> {
        boolean reset = cursor.accept(RESET);
        if (!reset) {
          cursor.expect(SET);
        }
        yield new ObjectStatement.AlterTablespace(
            object.name().name(), reset, parser.options.relationOptions(), position);
      }
      case SERVER -> parser.foreignData.alterServer(object.name().name(), position);
      case COLLATION, TEXT_SEARCH_CONFIGURATION, TEXT_SEARCH_DICTIONARY ->
          parser.textObjects.alter(kind, object.name(), position);
      case OPERATOR_FAMILY -> parser.operatorClasses.alterFamily(object, position);
      case OPERATOR -> {
        cursor.expect(PgKeyword.SET);
        yield new AlterStatement.AlterOperator(object, parser.aggregates.definition(), position);
      }
      default -> throw cursor.syntaxError();
    };
  }

  private Statement extension(int position) {
    int start = cursor.position();
    String name = cursor.colId();
    if (cursor.accept(UPDATE)) {
      String version = cursor.accept(TO) ? cursor.wordOrString() : null;
      return new AlterStatement.AlterExtension(name, version, position);
    }
    if (cursor.accept(SET, SCHEMA)) {
      var object = ObjectReference.of(new QualifiedName(List.of(name), start));
      return new AlterStatement.SetSchema(
          ObjectKind.EXTENSION, object, false, cursor.colId(), position);
    }
    boolean isAdded = cursor.accept(ADD);
    if (!isAdded) {
      cursor.expect(DROP);
    }
    ObjectKind kind = parser.objects.kind();
    return new AlterStatement.LinkToExtension(
        name, kind, parser.objects.reference(kind), true, isAdded, position);
  }

  private boolean isDependence() {
    return cursor.is(DEPENDS) || (cursor.is(NO) && cursor.isAhead(1, DEPENDS));
  }

  /** [NO] DEPENDS ON EXTENSION. */
  private Statement dependence(ObjectKind kind, ObjectReference object, int position) {
    if (!MAY_DEPEND.contains(kind)) {
      throw cursor.syntaxError();
    }
    boolean isAdded = !cursor.accept(NO);
    cursor.expect(DEPENDS, PgKeyword.ON);
    cursor.expect(PgKeyword.EXTENSION);
    return new AlterStatement.LinkToExtension(
        cursor.colId(), kind, object, false, isAdded, position);
  }

  private Statement database(int position) {
    int start = cursor.position();
    String name = cursor.colId();
    var object = ObjectReference.of(new QualifiedName(List.of(name), start));
    if (cursor.accept(RENAME, TO)) {
      return new AlterStatement.RenameObject(
          ObjectKind.DATABASE, object, false, cursor.colId(), position);
    }
    if (cursor.is(OWNER) && cursor.isAhead(1, TO)) {
      cursor.expect(OWNER, TO);
      return new AlterStatement.ChangeOwner(
          ObjectKind.DATABASE, object, parser.objects.roleName(), position);
    }
    if (cursor.accept(REFRESH)) {
      cursor.expect(COLLATION, VERSION);
      return new ObjectStatement.RefreshDatabase(name, position);
    }
    if (cursor.is(SET) && cursor.isAhead(1, TABLESPACE)) {
      cursor.expect(SET);
      return new AlterStatement.AlterDatabase(name, parser.ddl.databaseOptions(), position);
    }
    if (cursor.is(SET) || cursor.is(RESET)) {
      var change = parser.settings.change(cursor.position());
      if (change instanceof SetVariable || !cursor.is(',')) {
        return new AlterStatement.AlterDatabaseSet(name, change, position);
      }
    }
    cursor.accept(WITH);
    return new AlterStatement.AlterDatabase(name, parser.ddl.databaseOptions(), position);
  }
}
