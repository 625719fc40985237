package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.scalar.RangeFunctions;

/**
 * The body of a function in LANGUAGE internal or c: the built-in function that its source names.
 */
public final class BuiltInBodies {
  /** How the symbols of window functions begin. */
  static final String WINDOW = "window_";

  /** The symbols that are not their functions' names, by OID. */
  private static final Map<Integer, String> SYMBOLS = new TreeMap<>();

  static {
    Resources.rows("proc_symbol.tsv").forEach(row -> SYMBOLS.put(Integer.valueOf(row[0]), row[1]));
  }

  private BuiltInBodies() {}

  /**
   * The built-in function behind a routine, with the routine's own types where values lie alike in
   * memory.
   *
   * @return null when there is none of that name whose arguments and result fit
   */
  public static @Nullable FunctionDef find(FunctionRegistry functions, RoutineEntry routine) {
    FunctionDef found = find(functions, routine, false);
    return found == null ? find(functions, routine, true) : found;
  }

  /**
   * The first function that fits.
   *
   * @param resolves whether the routine's types may be what polymorphic types stand for
   */
  private static @Nullable FunctionDef find(
      FunctionRegistry functions, RoutineEntry routine, boolean resolves) {
    boolean isOfExtension = routine.language().equals(RoutineEntry.C);
    List<SqlType> own = routine.inputTypes();
    for (FunctionDef function : named(functions, routine)) {
      List<SqlType> declared = function.argumentTypes();
      BiPredicate<SqlType, SqlType> isFor =
          (type, builtIn) ->
              (resolves && PolymorphicTypes.isPolymorphic(builtIn))
                  ? standsFor(type, builtIn, declared, own)
                  : isAlike(type, builtIn);
      boolean fits =
          (isOfExtension
                  ? AvailableExtension.ofBuiltIn(function.oid()) != null
                  : function.schema().equals("pg_catalog"))
              && Oids.isBuiltIn(function.oid())
              && (routine.isWindow()
                  ? function.kind() == 'w'
                  : function.implementation() instanceof Implementation.Scalar
                      || function.returnsSet())
              && function.returnsSet() == routine.returnsSet()
              && (declared.size() == own.size() || omitsModifier(own, declared))
              && isFor.test(routine.returnType(), function.returnType())
              && IntStream.range(0, own.size())
                  .allMatch(i -> isFor.test(own.get(i), declared.get(i)));
      if (fits) {
        return function;
      }
    }
    return null;
  }

  /** Whether a polymorphic type is a plain one when a function gets arguments of these types. */
  private static boolean standsFor(
      SqlType type, SqlType polymorphic, List<SqlType> declared, List<SqlType> arguments) {
    boolean hasForm =
        switch (PolymorphicTypes.form(polymorphic)) {
          case ARRAY -> type.isArray();
          case NONARRAY -> !type.isArray();
          case ENUM -> type.variety() == SqlType.Variety.ENUM;
          case RANGE -> type.variety() == SqlType.Variety.RANGE;
          case MULTIRANGE -> type.variety() == SqlType.Variety.MULTIRANGE;
          case null, default -> true;
        };
    return hasForm
        && type.variety() != SqlType.Variety.PSEUDO
        && !type.isConstrained()
        && !type.isUsersBase()
        && type == PolymorphicTypes.actual(polymorphic, declared, arguments);
  }

  /** Whether an input function's alias takes the text alone, without a type and its modifier. */
  private static boolean omitsModifier(List<SqlType> own, List<SqlType> declared) {
    return own.equals(List.of(BuiltinTypes.CSTRING))
        && declared.equals(List.of(BuiltinTypes.CSTRING, BuiltinTypes.OID, BuiltinTypes.INT4));
  }

  /** The functions that a routine's source may mean, by their symbol or by their name in SQL. */
  public static List<FunctionDef> named(FunctionRegistry functions, RoutineEntry routine) {
    String symbol = routine.source();
    if (routine.language().equals(RoutineEntry.C)) {
      return functions.functions(
          symbol.equals("unaccent_dict") ? "unaccent" : symbol.replaceFirst("^pg_", ""));
    }
    var named = new ArrayList<>(functions.functions(symbol));
    SYMBOLS.forEach(
        (oid, each) -> {
          FunctionDef function = each.equals(symbol) ? functions.function(oid) : null;
          if (function != null) {
            named.add(function);
          }
        });
    return named;
  }

  /** {@code pg_proc.prosrc} of a built-in function. */
  public static String symbol(int oid, String name) {
    return SYMBOLS.getOrDefault(oid, name);
  }

  /**
   * {@code pg_proc.probin}: the library in which PostgreSQL has a function in C; null for others.
   */
  public static @Nullable String library(FunctionRegistry functions, RoutineEntry routine) {
    FunctionDef body = routine.language().equals(RoutineEntry.C) ? find(functions, routine) : null;
    AvailableExtension extension = body == null ? null : AvailableExtension.ofBuiltIn(body.oid());
    return extension == null ? null : "$libdir/" + extension.sqlName();
  }

  private static boolean isAlike(SqlType own, SqlType builtIn) {
    SqlType type = own.base();
    if (type == builtIn || type.isShell()) {
      return true;
    }
    return (type.isUsersBase() && type.stored() == builtIn)
        || (type.category() == 'S' && builtIn.category() == 'S')
        || (type.length() > 0
            && type.length() == builtIn.length()
            && type.kind() == builtIn.kind()
            && type.variety() == SqlType.Variety.BASE);
  }

  /** What runs for the routine, whose built-in function is given. */
  public static Implementation implementation(RoutineEntry routine, @Nullable FunctionDef builtIn) {
    if (routine.isRangeConstructor()) {
      return new Implementation.Scalar(
          RangeFunctions.constructor(routine.source().startsWith("multi")));
    }
    if (builtIn == null || routine.types().stream().anyMatch(SqlType::isShell)) {
      return new Implementation.Planned(
          "function " + routine.name() + " cannot be called with these types");
    }
    return builtIn.implementation() instanceof Implementation.Scalar(ScalarKernel kernel)
        ? new Implementation.Scalar(
            Kernels.typed(
                (types, result) ->
                    kernel.forTypes(
                        types.stream().map(BuiltInBodies::seen).toList(), seen(result))))
        : builtIn.implementation();
  }

  /** A user's base type is to a built-in function the type whose forms it has. */
  public static SqlType seen(SqlType type) {
    return type.variety() == SqlType.Variety.BASE && !type.isArray() ? type.stored() : type;
  }
}
