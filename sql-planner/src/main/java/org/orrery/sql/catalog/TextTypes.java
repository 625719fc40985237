package org.orrery.sql.catalog;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.TypeName;

/**
 * Tells the types of values in stored text as far as {@link TextReferences} needs them: to know
 * whose field a name is, and which cast converts a value. Types are without their domains; null
 * stands for an unknown type.
 */
final class TextTypes {

  private final Catalog catalog;
  private final Function<Expression, @Nullable SqlType> ofNamed;

  /**
   * For one scope; {@code ofNamed} gives the type of a column or its field, of a parameter or of a
   * subquery's first column.
   */
  TextTypes(Catalog catalog, Function<Expression, @Nullable SqlType> ofNamed) {
    this.catalog = catalog;
    this.ofNamed = ofNamed;
  }

  /** The type of a value. */
  @Nullable SqlType of(Expression value) {
    SqlType type =
        switch (value) {
          case Expression.ColumnRef _, Expression.Parameter _, Expression.ScalarSubquery _ ->
              ofNamed.apply(value);
          case Expression.ArraySubquery _ -> arrayOf(ofNamed.apply(value));
          case Expression.ArrayConstructor array -> arrayOf(common(array.elements()));
          case Expression.FieldSelection selection -> field(selection);
          case Expression.OperatorCall call -> result(call);
          case Expression.Subscript(Expression array, List<Expression.Index> indexes, int _) ->
              indexes.stream().anyMatch(Expression.Index::slice) ? of(array) : elementOf(of(array));
          case Expression.TypeCast cast -> named(catalog, cast.type());
          case Expression.IntegerLiteral _ -> BuiltinTypes.INT4;
          case Expression.Coalesce coalesce -> common(coalesce.arguments());
          case Expression.MinMax extreme -> common(extreme.arguments());
          case Expression.NullIf test -> of(test.left());
          case Expression.Case choice ->
              common(
                  Stream.concat(
                          choice.whens().stream().map(Expression.When::result),
                          Stream.ofNullable(choice.otherwise()))
                      .toList());
          case Expression.FunctionCall call -> result(call);
          default -> null;
        };
    return type == null ? null : type.base();
  }

  /** The type of a name in stored text, where a name without a schema is built in. */
  static @Nullable SqlType named(Catalog catalog, TypeName name) {
    SqlType type = OidNames.type(catalog, name);
    if (type != null) {
      return type;
    }
    SqlType builtIn = catalog.type("pg_catalog", name.name());
    return name.arrayBounds().isEmpty() ? builtIn : arrayOf(builtIn);
  }

  private @Nullable SqlType common(List<Expression> values) {
    return values.stream().map(this::of).filter(Objects::nonNull).findFirst().orElse(null);
  }

  /** The fields of the record that a call of a routine gives; none for other values. */
  static List<RoutineEntry.Parameter> outputs(Catalog catalog, Expression value) {
    RoutineEntry routine =
        value instanceof Expression.FunctionCall call
            ? catalog.routine(StoredFunction.oid(call.name()))
            : null;
    return routine == null || routine.outputs().size() < 2 ? List.of() : routine.outputs();
  }

  private @Nullable SqlType field(Expression.FieldSelection selection) {
    String name = selection.field();
    for (RoutineEntry.Parameter output : outputs(catalog, selection.operand())) {
      if (output.name().equals(name)) {
        return output.type();
      }
    }
    if (name != null && selection.operand() instanceof Expression.ColumnRef) {
      // The whole row of a subquery has no type.
      return ofNamed.apply(selection);
    }
    SqlType row = of(selection.operand());
    return row == null
        ? null
        : row.attributes().stream()
            .filter(each -> each.name().equals(name))
            .map(SqlType.Attribute::type)
            .findFirst()
            .orElse(null);
  }

  private static @Nullable SqlType arrayOf(@Nullable SqlType type) {
    return type == null || type.isArray() ? type : type.array();
  }

  private static @Nullable SqlType elementOf(@Nullable SqlType type) {
    return type == null ? null : type.element();
  }

  /** Of the built-in operators, only the one that joins arrays gives rows. */
  private @Nullable SqlType result(Expression.OperatorCall call) {
    OperatorName name = call.operator();
    int oid =
        name.schema().isEmpty()
            ? 0
            : StoredFunction.oid(List.of(name.schema().getLast(), name.symbol()));
    OperatorDef users = catalog.functions().operator(oid);
    if (users != null) {
      return users.function().returnType();
    }
    Expression left = call.left();
    return left != null && name.symbol().equals("||")
        ? arrayOf(common(List.of(left, call.right())))
        : null;
  }

  private @Nullable SqlType result(Expression.FunctionCall call) {
    RoutineEntry routine = catalog.routine(StoredFunction.oid(call.name()));
    if (routine != null) {
      SqlType declared = routine.returnType();
      return isAny(declared) ? polymorphic(declared, routine.inputTypes(), call) : declared;
    }
    // The text has only the name of a built-in function.
    for (FunctionDef each : catalog.functions().functions(call.name().getLast())) {
      SqlType type =
          isAny(each.returnType())
              ? polymorphic(each.returnType(), each.argumentTypes(), call)
              : null;
      if (type != null) {
        return type;
      }
    }
    return null;
  }

  /** A polymorphic result, by the first polymorphic argument whose type is known. */
  private @Nullable SqlType polymorphic(
      SqlType result, List<SqlType> declared, Expression.FunctionCall call) {
    List<Expression> arguments =
        Stream.concat(
                call.arguments().stream().map(Expression.Argument::value),
                call.orderBy().stream().filter(_ -> call.withinGroup()).map(SortItem::expression))
            .toList();
    for (int i = 0; i < Math.min(declared.size(), arguments.size()); i++) {
      SqlType given = isAny(declared.get(i)) ? of(arguments.get(i)) : null;
      SqlType element = isAnyArray(declared.get(i)) ? elementOf(given) : given;
      if (element != null) {
        return isAnyArray(result) ? arrayOf(element) : element;
      }
    }
    return null;
  }

  private static boolean isAny(SqlType type) {
    return isAnyArray(type)
        || type == BuiltinTypes.ANYELEMENT
        || type == BuiltinTypes.ANYNONARRAY
        || type == BuiltinTypes.ANYCOMPATIBLE
        || type == BuiltinTypes.ANYCOMPATIBLENONARRAY;
  }

  private static boolean isAnyArray(SqlType type) {
    return type == BuiltinTypes.ANYARRAY || type == BuiltinTypes.ANYCOMPATIBLEARRAY;
  }
}
