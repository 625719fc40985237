package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SystemColumn;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.lexer.TokenCursor;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.plpgsql.SqlFragment.Kind;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.TypeReference;

/** DECLARE: variables, aliases and cursors of a block, and all variables of the routine. */
final class DeclarationParser {

  private static final Set<String> TYPE_ENDS =
      Set.of(";", ":=", "=", "default", "not", "collate", ",", ")");

  private final SourceReader reader;
  private final TokenCursor cursor;
  private final SessionAccess session;
  private final List<Variable> variables = new ArrayList<>();

  /** Whether a variable that hides another may be told of, as when a routine is made. */
  boolean checksShadows;

  DeclarationParser(SourceReader reader, SessionAccess session) {
    this.reader = reader;
    this.cursor = reader.cursor();
    this.session = session;
  }

  /** All variables so far, by number. */
  List<Variable> variables() {
    return variables;
  }

  /** A variable that the source does not declare itself. */
  Variable add(String name, SqlType type) {
    return added(Variable.of(variables.size(), name, type, -1));
  }

  /** As {@link #add}, for a variable that no statement may assign to. */
  Variable addConstant(String name, SqlType type) {
    return added(Variable.of(variables.size(), name, type, -1).constant());
  }

  /** What declarations make of a scope. */
  record Declared(VariableScope scope, List<Variable> variables) {}

  /** Declarations up to BEGIN. */
  Declared read(VariableScope outer) {
    VariableScope scope = outer;
    var declared = new ArrayList<Variable>();
    var names = new HashSet<String>();
    while (!reader.isWord("begin")) {
      if (reader.accept("declare")) {
        continue;
      }
      if (cursor.isText("<<")) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "block label must be placed before DECLARE, not after")
            .at(cursor.position());
      }
      int line = reader.line();
      String name = newName(names, scope);
      if (reader.accept("alias")) {
        reader.expect("for");
        scope = scope.with(name, alias(scope));
        cursor.expect(';');
        continue;
      }
      Variable variable = isCursor() ? cursorVariable(name, scope, line) : plain(name, scope, line);
      declared.add(variable);
      scope = scope.with(variable);
    }
    return new Declared(scope, declared);
  }

  /** The name of a new variable; {@code taken} are the names in its block. */
  private String newName(Set<String> taken, VariableScope scope) {
    int mark = cursor.mark();
    int at = cursor.position();
    String name = reader.name();
    if (!taken.add(name)) {
      cursor.reset(mark);
      throw cursor.syntaxError("duplicate declaration");
    }
    if (checksShadows
        && scope.find(List.of(name)) != null
        && ExtraCheck.SHADOWED_VARIABLES.isOn(session)) {
      ExtraCheck.SHADOWED_VARIABLES.report(
          session,
          OrreryException.of(
                  SqlState.DUPLICATE_ALIAS,
                  "variable \"%s\" shadows a previously defined variable",
                  name)
              .at(at));
    }
    return name;
  }

  private Variable alias(VariableScope scope) {
    int start = cursor.position();
    List<String> names = reader.dottedName();
    VariableScope.Found found = scope.find(names);
    if (found == null) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT, "variable \"%s\" does not exist", String.join(".", names))
          .at(start);
    }
    return variables.get(found.variable());
  }

  private Variable plain(String name, VariableScope scope, int line) {
    boolean isConstant = reader.accept("constant");
    TypeReference type = type(scope);
    Integer collationOid = collation(type.type());
    int notAt = cursor.position();
    boolean isNotNull = reader.accept("not");
    if (isNotNull) {
      reader.expect("null");
    }
    SqlFragment initial = null;
    if (reader.acceptText(":=") || reader.acceptText("=") || reader.accept("default")) {
      initial = reader.expression(scope, ";", Set.of(";"));
    }
    cursor.expect(';');
    if (isNotNull && initial == null) {
      throw OrreryException.of(
              SqlState.NULL_VALUE_NOT_ALLOWED,
              "variable \"%s\" must have a default value, since it's declared NOT NULL",
              name)
          .at(notAt);
    }
    return added(
        new Variable(
            variables.size(),
            name,
            type.type(),
            type.typmod(),
            collationOid,
            Variable.shape(type.type()),
            isConstant,
            isNotNull,
            initial,
            null,
            line));
  }

  private @Nullable Integer collation(SqlType type) {
    int start = SortKeys.isCollatable(type) ? OrreryException.NO_POSITION : cursor.position();
    if (!reader.accept("collate")) {
      return copiedCollation;
    }
    return ColumnCollations.declared(
        session.catalog(),
        session.searchPath(),
        type,
        new QualifiedName(reader.dottedName(), start));
  }

  private Variable added(Variable variable) {
    SqlType type = variable.type();
    if (type.variety() == SqlType.Variety.PSEUDO
        && type != BuiltinTypes.RECORD
        && variable.line() > 0
        && !copiesType) {
      throw OrreryException.notSupported(
          "variable \"%s\" has pseudo-type %s", variable.name(), TypeNames.format(type, -1));
    }
    variables.add(variable);
    return variable;
  }

  private boolean isCursor() {
    return reader.isWord("cursor")
        || (reader.isWord("scroll") && reader.isNext("cursor"))
        || (reader.isWord("no") && reader.isNext("scroll"));
  }

  private Variable cursorVariable(String name, VariableScope scope, int line) {
    Boolean scroll = reader.scroll();
    reader.expect("cursor");
    var parameters = new ArrayList<Variable>();
    VariableScope inner = scope.inside(name);
    if (cursor.accept('(')) {
      var names = new HashSet<String>();
      do {
        String parameter = newName(names, scope);
        TypeReference type = type(scope);
        Variable variable =
            added(Variable.of(variables.size(), parameter, type.type(), type.typmod()));
        parameters.add(variable);
        inner = inner.with(variable);
      } while (cursor.accept(','));
      cursor.expect(')');
    }
    if (!reader.accept("for")) {
      reader.expect("is");
    }
    SqlFragment query = reader.query(inner, ";", Set.of(";"));
    cursor.expect(';');
    return added(
        new Variable(
            variables.size(),
            name,
            BuiltinTypes.REFCURSOR,
            -1,
            null,
            null,
            false,
            false,
            null,
            new Variable.Cursor(query, parameters, scroll),
            line));
  }

  /**
   * Whether the last type was copied from another variable, which is polymorphic while a routine is
   * checked.
   */
  private boolean copiesType;

  /** The collation that came with the last type, through %TYPE; null for none. */
  private @Nullable Integer copiedCollation;

  private TypeReference type(VariableScope scope) {
    copiesType = false;
    copiedCollation = null;
    int start = cursor.position();
    int mark = cursor.mark();
    if (reader.isVariableName()) {
      List<String> names = reader.dottedName();
      TypeReference copied =
          !cursor.accept('%')
              ? null
              : reader.accept("rowtype")
                  ? rowOf(names, start)
                  : reader.accept("type") ? typeOf(names, scope, start) : null;
      if (copied != null) {
        copiesType = PolymorphicTypes.isPolymorphic(copied.type());
        return copied;
      }
    }
    cursor.reset(mark);
    if (cursor.is(';')) {
      throw cursor.syntaxError("missing data type declaration");
    }
    SqlFragment _ = reader.unchecked(Kind.STATEMENT, start, scope, ";", TYPE_ENDS);
    return named(reader.text(start, cursor.previousEnd()), start);
  }

  private TypeReference named(String text, int start) {
    TypeName name;
    try {
      name = PgParser.type(text);
      if (name.percentType()) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "syntax error at or near \"%s\"", "%")
            .at(text.indexOf('%'));
      }
    } catch (OrreryException e) {
      throw Contexts.add(
          e.at(start + Math.max(0, e.position())), "invalid type name \"" + text + "\"");
    }
    try {
      return session.planner().type(name, session.planning());
    } catch (OrreryException e) {
      throw e.at(start + Math.max(0, e.position()));
    }
  }

  /** {@code table%ROWTYPE}. */
  private TypeReference rowOf(List<String> names, int start) {
    Relation relation = Names.find(session, new QualifiedName(names, start));
    if (relation != null) {
      SqlType type = session.catalog().type(RowTypes.oid(relation));
      if (type == null) {
        throw OrreryException.of(
            SqlState.WRONG_OBJECT_TYPE,
            "relation \"%s\" does not have a composite type",
            relation.name());
      }
      return new TypeReference(type, -1);
    }
    SqlType composite = composite(names, start);
    if (composite == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE, "relation \"%s\" does not exist", String.join(".", names));
    }
    return new TypeReference(composite, -1);
  }

  /** The composite type of a name, which a table's is too; null for none. */
  private @Nullable SqlType composite(List<String> names, int start) {
    SqlType type = plainType(names, start);
    return type != null && type.variety() == SqlType.Variety.COMPOSITE ? type : null;
  }

  /** The type of a name; null for none. */
  private @Nullable SqlType plainType(List<String> names, int start) {
    String quoted = names.stream().map(Deparser::identifier).collect(Collectors.joining("."));
    try {
      return named(quoted, start).type();
    } catch (OrreryException e) {
      if (e.state() == SqlState.UNDEFINED_OBJECT || e.state() == SqlState.INVALID_SCHEMA_NAME) {
        return null;
      }
      throw e;
    }
  }

  /** {@code %TYPE} of a variable, a column, a variable's field or a type; null for none of them. */
  private @Nullable TypeReference typeOf(List<String> names, VariableScope scope, int start) {
    VariableScope.Found found = scope.find(names);
    if (found != null && found.rest().isEmpty()) {
      Variable variable = variables.get(found.variable());
      copiedCollation = variable.collationOid();
      return new TypeReference(variable.type(), variable.typmod());
    }
    if (names.size() == 1) {
      SqlType type = plainType(names, start);
      return type == null || type.isRow() ? null : new TypeReference(type, -1);
    }
    TypeReference column = ofColumn(names.subList(0, names.size() - 1), names.getLast(), start);
    return column != null || found == null
        ? column
        : ofField(variables.get(found.variable()).type().base(), names.getLast());
  }

  /** The type of a column. A relation comes before a type of its name, such as {@code point}. */
  private @Nullable TypeReference ofColumn(List<String> table, String name, int start) {
    Relation relation = Names.find(session, new QualifiedName(table, start));
    if (relation == null) {
      SqlType row = composite(table, start);
      return row == null ? null : ofField(row, name);
    }
    ColumnEntry column = relation.column(name);
    if (column == null) {
      SystemColumn system = relation instanceof TableEntry ? SystemColumn.named(name) : null;
      return system == null ? null : new TypeReference(system.type(), -1);
    }
    copiedCollation = column.collationOid();
    return new TypeReference(
        Objects.requireNonNullElse(session.catalog().type(column.declaredOid()), column.type()),
        column.declaredTypmod());
  }

  private @Nullable TypeReference ofField(SqlType row, String name) {
    for (SqlType.Attribute field : row.attributes()) {
      if (field.name().equals(name)) {
        copiedCollation = ColumnCollations.ofAttribute(session.catalog(), row, field.name());
        SqlType declared =
            Objects.requireNonNullElse(session.catalog().type(field.declaredOid()), field.type());
        return new TypeReference(declared, declared.isConstrained() ? -1 : field.typmod());
      }
    }
    return null;
  }
}
