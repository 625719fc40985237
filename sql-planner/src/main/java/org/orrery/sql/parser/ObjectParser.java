package org.orrery.sql.parser;

import static org.orrery.sql.parser.lexer.PgKeyword.*;
import static org.orrery.sql.parser.lexer.PgKeyword.HANDLER;
import static org.orrery.sql.parser.lexer.PgKeyword.LANGUAGE;
import static org.orrery.sql.parser.lexer.PgKeyword.PROCEDURAL;
import static org.orrery.sql.parser.lexer.PgKeyword.TRUSTED;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.CastDef.Method;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.lexer.PgKeyword;
import org.orrery.sql.parser.lexer.TokenBuffer;
import org.orrery.sql.parser.lexer.TokenCursor;

/** Statements that name objects of any kind: DROP, COMMENT, SECURITY LABEL, TRUNCATE. */
final class ObjectParser {

  private final PgParser parser;
  private final TokenCursor cursor;

  ObjectParser(PgParser parser, TokenCursor cursor) {
    this.parser = parser;
    this.cursor = cursor;
  }

  /** The words of an object kind, consumed. */
  ObjectKind kind() {
    if (!cursor.isKeyword()) {
      throw cursor.syntaxError();
    }
    PgKeyword word = cursor.keyword();
    ObjectKind simple = simpleKind(word);
    if (simple != null) {
      cursor.advance();
      return simple;
    }
    cursor.advance();
    return switch (word) {
      case ACCESS -> then(METHOD, ObjectKind.ACCESS_METHOD);
      case EVENT -> then(TRIGGER, ObjectKind.EVENT_TRIGGER);
      case MATERIALIZED -> then(VIEW, ObjectKind.MATERIALIZED_VIEW);
      case PROCEDURAL -> then(LANGUAGE, ObjectKind.LANGUAGE);
      case LARGE -> then(OBJECT, ObjectKind.LARGE_OBJECT);
      case FOREIGN -> {
        if (cursor.accept(TABLE)) {
          yield ObjectKind.FOREIGN_TABLE;
        }
        cursor.expect(DATA);
        yield then(WRAPPER, ObjectKind.FOREIGN_DATA_WRAPPER);
      }
      case OPERATOR -> {
        if (cursor.acceptBeforeName(CLASS)) {
          yield ObjectKind.OPERATOR_CLASS;
        }
        yield cursor.acceptBeforeName(FAMILY) ? ObjectKind.OPERATOR_FAMILY : ObjectKind.OPERATOR;
      }
      case USER -> acceptMapping() ? ObjectKind.USER_MAPPING : ObjectKind.ROLE;
      case TEXT -> textSearch();
      default -> {
        cursor.reset(cursor.mark() - 1);
        throw cursor.syntaxError();
      }
    };
  }

  private ObjectKind then(PgKeyword word, ObjectKind kind) {
    cursor.expect(word);
    return kind;
  }

  private ObjectKind textSearch() {
    cursor.expect(SEARCH);
    if (cursor.accept(CONFIGURATION)) {
      return ObjectKind.TEXT_SEARCH_CONFIGURATION;
    }
    if (cursor.accept(DICTIONARY)) {
      return ObjectKind.TEXT_SEARCH_DICTIONARY;
    }
    if (cursor.accept(PARSER)) {
      return ObjectKind.TEXT_SEARCH_PARSER;
    }
    return then(TEMPLATE, ObjectKind.TEXT_SEARCH_TEMPLATE);
  }

  private static @Nullable ObjectKind simpleKind(PgKeyword word) {
    return switch (word) {
      case AGGREGATE -> ObjectKind.AGGREGATE;
      case CAST -> ObjectKind.CAST;
      case COLLATION -> ObjectKind.COLLATION;
      case COLUMN -> ObjectKind.COLUMN;
      case CONSTRAINT -> ObjectKind.CONSTRAINT;
      case CONVERSION -> ObjectKind.CONVERSION;
      case DATABASE -> ObjectKind.DATABASE;
      case DOMAIN -> ObjectKind.DOMAIN;
      case EXTENSION -> ObjectKind.EXTENSION;
      case FUNCTION -> ObjectKind.FUNCTION;
      case GROUP, ROLE -> ObjectKind.ROLE;
      case INDEX -> ObjectKind.INDEX;
      case LANGUAGE -> ObjectKind.LANGUAGE;
      case POLICY -> ObjectKind.POLICY;
      case PROCEDURE -> ObjectKind.PROCEDURE;
      case PUBLICATION -> ObjectKind.PUBLICATION;
      case ROUTINE -> ObjectKind.ROUTINE;
      case RULE -> ObjectKind.RULE;
      case SCHEMA -> ObjectKind.SCHEMA;
      case SEQUENCE -> ObjectKind.SEQUENCE;
      case SERVER -> ObjectKind.SERVER;
      case STATISTICS -> ObjectKind.STATISTICS;
      case SUBSCRIPTION -> ObjectKind.SUBSCRIPTION;
      case TABLE -> ObjectKind.TABLE;
      case TABLESPACE -> ObjectKind.TABLESPACE;
      case TRANSFORM -> ObjectKind.TRANSFORM;
      case TRIGGER -> ObjectKind.TRIGGER;
      case TYPE -> ObjectKind.TYPE;
      case VIEW -> ObjectKind.VIEW;
      default -> null;
    };
  }

  // ---- DROP

  Statement drop(int position) {
    cursor.expect(DROP);
    if (cursor.accept(OWNED)) {
      cursor.expect(BY);
      List<RoleName> roles = roleNames();
      return new RoleStatement.DropOwned(roles, cursor.acceptCascade(), position);
    }
    ObjectKind kind = kind();
    return switch (kind) {
      case DATABASE -> dropDatabase(position);
      case ROLE -> {
        boolean ifExists = cursor.acceptIfExists();
        yield new RoleStatement.DropRole(roleNames(), ifExists, position);
      }
      case CAST -> dropCast(position);
      case USER_MAPPING -> parser.foreignData.dropUserMapping(position);

      case COLUMN, CONSTRAINT, LARGE_OBJECT, PARAMETER -> {
        cursor.reset(cursor.mark() - 1);
        throw cursor.syntaxError();
      }
      default -> dropObjects(kind, position);
    };
  }

  private Statement dropCast(int position) {
    boolean ifExists = cursor.acceptIfExists();
    List<TypeName> types = castTypes();
    return new DdlStatement.DropCast(
        types.getFirst(), types.getLast(), ifExists, cursor.acceptCascade(), position);
  }

  /** {@code (source AS target)}. */
  private List<TypeName> castTypes() {
    cursor.expect('(');
    TypeName source = parser.types.typeName();
    cursor.expect(AS);
    TypeName target = parser.types.typeName();
    cursor.expect(')');
    return List.of(source, target);
  }

  /** CREATE TABLESPACE, from its name on. */
  Statement createTablespace(int position) {
    String name = cursor.colId();
    RoleName owner = cursor.accept(PgKeyword.OWNER) ? roleName() : null;
    cursor.expect(PgKeyword.LOCATION);
    return new ObjectStatement.CreateTablespace(
        name, owner, cursor.expectString(), parser.options.optionalWith(), position);
  }

  /** CREATE ACCESS METHOD, from its name on. */
  Statement createAccessMethod(int position) {
    String name = cursor.colId();
    cursor.expect(PgKeyword.TYPE);
    boolean isForTables = cursor.accept(PgKeyword.TABLE);
    if (!isForTables) {
      cursor.expect(PgKeyword.INDEX);
    }
    cursor.expect(HANDLER);
    return new ObjectStatement.CreateAccessMethod(name, isForTables, cursor.anyName(), position);
  }

  /** CREATE LANGUAGE, from behind OR REPLACE. Without a handler it means CREATE EXTENSION. */
  Statement createLanguage(boolean orReplace, int position) {
    boolean isTrusted = cursor.accept(TRUSTED);
    cursor.accept(PROCEDURAL);
    cursor.expect(LANGUAGE);
    String name = cursor.colId();
    if (!cursor.accept(HANDLER)) {
      return new DdlStatement.CreateExtension(name, orReplace, List.of(), position);
    }
    QualifiedName handler = cursor.anyName();
    QualifiedName inline = cursor.accept(PgKeyword.INLINE) ? cursor.anyName() : null;
    QualifiedName validator = cursor.accept(PgKeyword.VALIDATOR) ? cursor.anyName() : null;
    if (validator == null) {
      cursor.accept(PgKeyword.NO, PgKeyword.VALIDATOR);
    }
    return new ObjectStatement.CreateLanguage(
        name, orReplace, isTrusted, handler, inline, validator, position);
  }

  /** CREATE TRANSFORM, from behind OR REPLACE. */
  Statement createTransform(boolean orReplace, int position) {
    cursor.expect(PgKeyword.TRANSFORM);
    ObjectReference transform = reference(ObjectKind.TRANSFORM);
    ObjectReference fromSql = null;
    ObjectReference toSql = null;
    cursor.expect('(');
    do {
      if (fromSql == null && cursor.accept(PgKeyword.FROM)) {
        fromSql = transformFunction();
      } else if (toSql == null && cursor.accept(PgKeyword.TO)) {
        toSql = transformFunction();
      } else {
        throw cursor.syntaxError();
      }
    } while (cursor.accept(','));
    cursor.expect(')');
    return new ObjectStatement.CreateTransform(transform, orReplace, fromSql, toSql, position);
  }

  private ObjectReference transformFunction() {
    cursor.expect(PgKeyword.SQL);
    cursor.expect(WITH, FUNCTION);
    return reference(ObjectKind.FUNCTION);
  }

  /** CREATE CAST. */
  Statement createCast(int position) {
    cursor.expect(CAST);
    List<TypeName> types = castTypes();
    ObjectReference function = null;
    Method method = Method.BINARY;
    if (!cursor.accept(WITHOUT, FUNCTION)) {
      cursor.expect(WITH);
      method = cursor.accept(INOUT) ? Method.INOUT : Method.FUNCTION;
      if (method == Method.FUNCTION) {
        cursor.expect(FUNCTION);
        function = reference(ObjectKind.FUNCTION);
      }
    }
    Context context = Context.EXPLICIT;
    if (cursor.accept(AS)) {
      context = cursor.accept(IMPLICIT) ? Context.IMPLICIT : Context.ASSIGNMENT;
      if (context == Context.ASSIGNMENT) {
        cursor.expect(ASSIGNMENT);
      }
    }
    return new DdlStatement.CreateCast(
        types.getFirst(), types.getLast(), function, context, method, position);
  }

  private Statement dropObjects(ObjectKind kind, int position) {
    boolean concurrently = kind == ObjectKind.INDEX && cursor.accept(CONCURRENTLY);
    boolean ifExists = cursor.acceptIfExists();
    boolean isSingle =
        kind == ObjectKind.RULE
            || kind == ObjectKind.TRIGGER
            || kind == ObjectKind.POLICY
            || kind == ObjectKind.TRANSFORM;
    var objects = new ArrayList<ObjectReference>();
    do {
      objects.add(reference(kind));
    } while (!isSingle && cursor.accept(','));
    boolean cascade = cursor.acceptCascade();
    return new DdlStatement.Drop(
        kind, List.copyOf(objects), concurrently, ifExists, cascade, position);
  }

  private Statement dropDatabase(int position) {
    boolean ifExists = cursor.acceptIfExists();
    String name = cursor.colId();
    boolean force = false;
    boolean with = cursor.accept(WITH);
    if (with || cursor.is('(')) {
      cursor.expect('(');
      do {
        cursor.expect(FORCE);
        force = true;
      } while (cursor.accept(','));
      cursor.expect(')');
    }
    return new DdlStatement.DropDatabase(name, ifExists, force, position);
  }

  /** One object of {@code kind}, with the arguments or the table that its kind needs. */
  ObjectReference reference(ObjectKind kind) {
    int position = cursor.position();
    return switch (kind) {
      case FUNCTION, PROCEDURE, ROUTINE, AGGREGATE -> function(kind, position);
      case TRIGGER, POLICY, RULE -> {
        QualifiedName name = new QualifiedName(List.of(cursor.colId()), position);
        cursor.expect(ON);
        yield new ObjectReference(name, null, cursor.anyName(), position);
      }
      case LARGE_OBJECT -> {
        String number = cursor.text();
        if (cursor.kind() != TokenBuffer.NUMBER && cursor.kind() != TokenBuffer.INTEGER) {
          throw cursor.syntaxError();
        }
        cursor.advance();
        yield ObjectReference.of(new QualifiedName(List.of(number), position));
      }
      case OPERATOR -> operator(position);
      case TRANSFORM -> {
        cursor.expect(PgKeyword.FOR);
        TypeName type = parser.types.typeName();
        cursor.expect(LANGUAGE);
        yield new ObjectReference(
            new QualifiedName(List.of(cursor.colId()), position), List.of(type), null, position);
      }
      case CAST ->
          new ObjectReference(
              new QualifiedName(List.of("cast"), position), castTypes(), null, position);
      case OPERATOR_CLASS, OPERATOR_FAMILY -> parser.operatorClasses.reference();
      case ACCESS_METHOD, EVENT_TRIGGER, PUBLICATION, SUBSCRIPTION, FOREIGN_DATA_WRAPPER, SERVER ->
          ObjectReference.of(new QualifiedName(List.of(cursor.colId()), position));
      case TYPE, DOMAIN -> {
        TypeName type = parser.types.typeName();
        yield new ObjectReference(
            new QualifiedName(type.names(), position),
            type.arrayBounds().isEmpty() ? null : List.of(type),
            null,
            position);
      }
      default -> ObjectReference.of(cursor.anyName());
    };
  }

  /** MAPPING after USER, unless it is the user's name. */
  private boolean acceptMapping() {
    return (cursor.isAhead(1, PgKeyword.FOR) || cursor.isAhead(1, PgKeyword.IF))
        && cursor.accept(MAPPING);
  }

  /** any_operator: the last part is the symbol. */
  QualifiedName operatorName() {
    int position = cursor.position();
    var names = new ArrayList<String>();
    while (cursor.isColId()) {
      names.add(cursor.colId());
      cursor.expect('.');
    }
    names.add(cursor.symbol());
    return new QualifiedName(List.copyOf(names), position);
  }

  /** operator_with_argtypes; a prefix operator has one type. */
  private ObjectReference operator(int position) {
    QualifiedName name = operatorName();
    cursor.expect('(');
    boolean isPrefix = cursor.accept(NONE);
    var types = new ArrayList<TypeName>();
    if (!isPrefix) {
      types.add(parser.types.typeName());
    }
    if (cursor.is(')')) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "missing argument")
          .withHint("Use NONE to denote the missing argument of a unary operator.")
          .at(cursor.position());
    }
    cursor.expect(',');
    if (cursor.accept(NONE)) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "postfix operators are not supported");
    }
    types.add(parser.types.typeName());
    cursor.expect(')');
    return new ObjectReference(name, List.copyOf(types), null, position);
  }

  /** function_with_argtypes; argument names and modes are read over. */
  private ObjectReference function(ObjectKind kind, int position) {
    // Without parentheses, words such as POSITION are names too.
    QualifiedName name =
        cursor.isColId() && !cursor.isAhead(1, '(')
            ? cursor.anyName()
            : parser.tables.functionName();
    if (kind == ObjectKind.AGGREGATE) {
      var parameters = new ArrayList<DdlStatement.FunctionParameter>();
      int _ = parser.aggregates.parameters(parameters);
      return new ObjectReference(
          name,
          parameters.stream().map(DdlStatement.FunctionParameter::type).toList(),
          null,
          position);
    }
    if (!cursor.accept('(')) {
      return new ObjectReference(name, null, null, position);
    }
    var types = new ArrayList<TypeName>();
    if (!cursor.is(')')) {
      do {
        DdlStatement.FunctionParameter parameter = parser.routines.parameter(false);
        if (parameter.mode() != DdlStatement.ParameterMode.OUT) {
          types.add(parameter.type());
        }
      } while (cursor.accept(','));
    }
    cursor.expect(')');
    return new ObjectReference(name, List.copyOf(types), null, position);
  }

  // ---- COMMENT and SECURITY LABEL

  Statement comment(int position) {
    cursor.expect(COMMENT, ON);
    if (cursor.isAhead(1, MAPPING) && cursor.is(PgKeyword.USER)) {
      throw cursor.syntaxError();
    }
    ObjectKind kind = kind();

    ObjectReference object;
    if (kind == ObjectKind.CONSTRAINT) {
      int start = cursor.position();
      QualifiedName name = new QualifiedName(List.of(cursor.colId()), start);
      cursor.expect(ON);
      cursor.accept(DOMAIN);
      object = new ObjectReference(name, null, cursor.anyName(), start);
    } else {
      object = reference(kind);
    }
    cursor.expect(IS);
    String text = cursor.accept(NULL) ? null : cursor.expectString();
    return new DdlStatement.Comment(kind, object, text, position);
  }

  Statement securityLabel(int position) {
    cursor.expect(SECURITY, LABEL);
    String provider = cursor.accept(FOR) ? cursor.wordOrString() : null;
    cursor.expect(ON);
    ObjectKind kind = kind();
    ObjectReference object = reference(kind);
    cursor.expect(IS);
    String label = cursor.accept(NULL) ? null : cursor.expectString();
    return new DdlStatement.SecurityLabel(provider, kind, object, label, position);
  }

  // ---- TRUNCATE

  Statement truncate(int position) {
    cursor.expect(TRUNCATE);
    cursor.accept(TABLE);
    List<TableRef.Relation> tables = relations();
    boolean restart = false;
    if (cursor.accept(RESTART)) {
      cursor.expect(IDENTITY);
      restart = true;
    } else if (cursor.accept(CONTINUE)) {
      cursor.expect(IDENTITY);
    }
    return new DdlStatement.Truncate(tables, restart, cursor.acceptCascade(), position);
  }

  /** relation_expr_list. */
  List<TableRef.Relation> relations() {
    var list = new ArrayList<TableRef.Relation>();
    do {
      list.add(parser.tables.relation());
    } while (cursor.accept(','));
    return List.copyOf(list);
  }

  // ---- roles

  /** RoleSpec. */
  RoleName roleName() {
    int position = cursor.position();
    if (cursor.accept(CURRENT_ROLE)) {
      return new RoleName(RoleName.Kind.CURRENT_ROLE, "", position);
    }
    if (cursor.accept(CURRENT_USER)) {
      return new RoleName(RoleName.Kind.CURRENT_USER, "", position);
    }
    if (cursor.accept(SESSION_USER)) {
      return new RoleName(RoleName.Kind.SESSION_USER, "", position);
    }
    String name = cursor.nonReservedWord();
    if (name.equals("none")) {
      throw OrreryException.of(SqlState.RESERVED_NAME, "role name \"none\" is reserved")
          .at(position);
    }
    return name.equals("public")
        ? new RoleName(RoleName.Kind.PUBLIC, "", position)
        : new RoleName(RoleName.Kind.NAMED, name, position);
  }

  /** role_list. */
  List<RoleName> roleNames() {
    var list = new ArrayList<RoleName>();
    do {
      list.add(roleName());
    } while (cursor.accept(','));
    return List.copyOf(list);
  }
}
