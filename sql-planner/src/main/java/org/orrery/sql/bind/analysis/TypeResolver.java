package org.orrery.sql.bind.analysis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.time.IntervalTypmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.session.NamedRelation;

/** Types as written to types with modifiers, in queries and in DDL. */
public final class TypeResolver {

  private final Catalog catalog;
  private final SearchPath searchPath;

  public TypeResolver(Analysis analysis) {
    this(analysis.catalog, analysis.searchPath());
  }

  /** A resolver against a catalog and search path. */
  public TypeResolver(Catalog catalog, SearchPath searchPath) {
    this.catalog = catalog;
    this.searchPath = searchPath;
  }

  /** A type with its modifier, -1 for none. */
  public record TypeReference(SqlType type, int typmod) {}

  /**
   * The type a name means.
   *
   * @throws OrreryException {@code 42704} for an unknown type, {@code 22023} for a bad modifier, at
   *     their places
   */
  public TypeReference resolve(TypeName name) {
    if (name.percentType()) {
      return ofColumn(name);
    }
    SqlType type = find(name.names());
    if (type == null) {
      requireSchemaOf(name.names(), catalog, name.position());
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT,
              "type \"%s%s\" does not exist",
              String.join(".", name.names()),
              "[]".repeat(name.arrayBounds().size()))
          .at(name.position());
    }
    if (type.isShell() && !name.modifiers().isEmpty()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "type modifier cannot be specified for shell type \"%s\"",
              type.name())
          .at(name.position());
    } else if (type.isShell()) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT, "type \"%s\" is only a shell", type.name())
          .at(name.position());
    }
    int typmod = typmod(type, name);
    if (!name.arrayBounds().isEmpty()) {
      type = Polymorphism.arrayOf(type, name.position());
    }
    return new TypeReference(type, typmod);
  }

  /** {@code [schema.]table.column%TYPE}. */
  private TypeReference ofColumn(TypeName name) {
    List<String> names = name.names();
    if (names.size() < 2) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "improper %%TYPE reference (too few dotted names): %s",
              name.name())
          .at(name.position());
    }
    List<String> table = names.subList(0, names.size() - 1);
    SchemaEntry.requireSchemaOf(table, catalog);
    SchemaEntry schema =
        table.size() < 2 ? null : searchPath.schema(catalog, table.get(table.size() - 2));
    Relation relation =
        schema == null
            ? searchPath.relation(catalog, table.getLast())
            : catalog.relation(schema.oid(), table.getLast());
    NamedRelation other =
        relation == null
            ? NamedRelation.withoutRows(
                catalog, searchPath, new QualifiedName(table, name.position()))
            : null;
    TypeEntry composite = other == null ? null : other.type();
    if (relation == null && composite == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE, "relation \"%s\" does not exist", String.join(".", table));
    }
    for (ColumnEntry column : relation == null ? List.<ColumnEntry>of() : relation.columns()) {
      if (column.name().equals(name.name())) {
        SqlType declared = catalog.type(column.declaredOid());
        return new TypeReference(declared == null ? column.type() : declared, column.typmod());
      }
    }
    if (composite != null && composite.definition() instanceof TypeEntry.Composite row) {
      for (TypeEntry.Field field : row.fields()) {
        if (field.name().equals(name.name())) {
          return new TypeReference(
              Objects.requireNonNull(catalog.type(field.typeOid())), field.typmod());
        }
      }
    }
    throw ColumnErrors.undefined(name.name(), table.getLast());
  }

  /** {@code 3F000}, at a place, when a name is qualified by a schema that is not there. */
  static void requireSchemaOf(List<String> names, Catalog catalog, int position) {
    try {
      SchemaEntry.requireSchemaOf(names, catalog);
    } catch (OrreryException e) {
      throw e.at(position);
    }
  }

  /** The type of a possibly qualified name, or null. */
  public @Nullable SqlType find(List<String> names) {
    String last = names.getLast();
    if (last.startsWith(OidNames.PREFIX)
        && last.length() > 1
        && last.chars().skip(1).allMatch(c -> c >= '0' && c <= '9')) {
      return catalog.type(Integer.parseUnsignedInt(last.substring(1)));
    }
    return searchPath.type(catalog, names);
  }

  private int typmod(SqlType type, TypeName name) {
    if (type == BuiltinTypes.INTERVAL) {
      return interval(name);
    }
    if (name.modifiers().isEmpty()) {
      return Typmods.NONE;
    }
    List<Integer> modifiers = integers(name);
    TypeEntry users = catalog.definedType(type.oid());
    boolean isAlias =
        users != null && users.definition() instanceof TypeEntry.Base base && base.hasModifiers();
    String builtIn = isAlias ? type.stored().name() : type.isDefined() ? "" : type.name();
    int typmod = encoded(builtIn, modifiers, name);
    if (typmod == Typmods.NONE) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "type modifier is not allowed for type \"%s%s\"",
              String.join(".", name.names()),
              name.arrayBounds().isEmpty() ? "" : "[]")
          .at(name.position());
    }
    return typmod;
  }

  private static int encoded(String builtIn, List<Integer> modifiers, TypeName name) {
    try {
      return Typmods.of(builtIn, modifiers);
    } catch (OrreryException e) {
      throw e.at(name.position());
    }
  }

  private static int integer(String text, TypeName name) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var value = new LongVector(1);
    try {
      BuiltinTypes.INT4
          .codec()
          .parseText(bytes, 0, bytes.length, Typmods.NONE, FormatSettings.DEFAULT, value, 0);
    } catch (OrreryException e) {
      throw e.at(name.position());
    }
    return (int) value.getLong(0);
  }

  private static List<Integer> integers(TypeName name) {
    var values = new ArrayList<Integer>();
    for (Expression modifier : name.modifiers()) {
      String text =
          switch (modifier) {
            case Expression.StringLiteral literal -> literal.value();
            case Expression.NumericLiteral literal -> literal.text();
            case Expression.ColumnRef word when word.names().size() == 1 -> word.names().getFirst();
            default -> null;
          };
      if (text != null) {
        values.add(integer(text, name));
        continue;
      }
      boolean isNegative = modifier instanceof Expression.OperatorCall;
      Expression digits =
          modifier instanceof Expression.OperatorCall(var operator, var left, var right, _)
                  && left == null
                  && operator.symbol().equals("-")
              ? right
              : modifier;
      if (!(digits instanceof Expression.IntegerLiteral(int value, _))) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "type modifiers must be simple constants or identifiers")
            .at(name.position());
      }
      values.add(isNegative ? -value : value);
    }
    return values;
  }

  private static int interval(TypeName name) {
    TypeName.IntervalFields fields = name.intervalFields();
    if (fields == null && name.modifiers().isEmpty()) {
      return Typmods.NONE;
    }
    int precision = IntervalTypmods.FULL_PRECISION;
    if (!name.modifiers().isEmpty()) {
      precision = encoded("interval", integers(name), name);
    }
    return IntervalTypmods.encode(
        fields == null ? IntervalTypmods.FULL_RANGE : fields.range(), precision);
  }
}
