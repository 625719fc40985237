package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.pgcatalog.text.ViewText;

/** Functions that describe functions. */
final class FunctionTexts {

  private FunctionTexts() {}

  static void addTo(Contributions to) {
    to.sql(
        "pg_get_function_arguments(oid)",
        (context, a, row) -> arguments(context, function(context, a, row), true));
    to.text(
        "pg_get_function_identity_arguments(oid)",
        (context, a, row) -> arguments(context, function(context, a, row), false));
    to.text(
        "pg_get_function_result(oid)",
        (context, a, row) -> result(context, function(context, a, row)));
    to.sql(
        "pg_get_function_arg_default(oid,int4)",
        (context, a, row) -> {
          FunctionDef function = function(context, a, row);
          RoutineEntry routine = routine(context, function);
          int place = intAt(a, 1, row) - 1;
          return routine == null ? defaultOf(function, place) : defaultOf(context, routine, place);
        });
    to.sql(
        "pg_get_function_sqlbody(oid)",
        (context, a, row) -> {
          RoutineEntry routine = routine(context, function(context, a, row));
          return routine == null || routine.body() == null ? null : ViewText.body(context, routine);
        });
    to.sql(
        "pg_get_functiondef(oid)",
        (context, a, row) -> {
          FunctionDef function = function(context, a, row);
          RoutineEntry routine = routine(context, function);
          return routine == null || routine.aggregate() != null
              ? definition(SessionInfo.of(context), function)
              : new RoutineTexts(context).definition(routine);
        });
    to.text(
        "oidvectortypes(oidvector)",
        (context, a, row) -> types(SessionInfo.of(context), (BytesVector) a[0], row));
    to.text(
        "nameconcatoid(name,oid)",
        (_, a, row) ->
            SqlNames.withOid(((BytesVector) a[0]).getString(row), (int) longAt(a, 1, row)));
  }

  private static @Nullable FunctionDef function(
      EvaluationContext context, Vector[] arguments, int row) {
    return SessionInfo.of(context).catalog().functions().function((int) longAt(arguments, 0, row));
  }

  private static @Nullable RoutineEntry routine(
      EvaluationContext context, @Nullable FunctionDef function) {
    return function == null ? null : SessionInfo.of(context).catalog().routine(function.oid());
  }

  private static @Nullable String arguments(
      EvaluationContext context, @Nullable FunctionDef function, boolean withDefaults) {
    RoutineEntry routine = routine(context, function);
    return routine == null
        ? arguments(SessionInfo.of(context), function, withDefaults)
        : new RoutineTexts(context).arguments(routine, withDefaults);
  }

  private static @Nullable String result(
      EvaluationContext context, @Nullable FunctionDef function) {
    RoutineEntry routine = routine(context, function);
    return routine == null
        ? result(SessionInfo.of(context), function)
        : new RoutineTexts(context).result(routine);
  }

  private static @Nullable String arguments(
      SessionInfo session, @Nullable FunctionDef function, boolean withDefaults) {
    if (function == null) {
      return null;
    }
    var parts = new ArrayList<String>();
    List<SqlType> types = function.argumentTypes();
    for (int i = 0; i < types.size(); i++) {
      boolean isVariadic = function.isVariadic() && i == types.size() - 1;
      String value = withDefaults ? defaultOf(function, i) : null;
      parts.add(
          (isVariadic ? "VARIADIC " : function.kind() == 'p' ? "IN " : "")
              + argument(session, function.argumentNames().get(i), types.get(i))
              + (value == null ? "" : " DEFAULT " + value));
    }
    if (!AvailableExtension.returnsTable(function)) {
      for (FunctionDef.OutputColumn output : function.outputs()) {
        parts.add("OUT " + argument(session, output.name(), output.type()));
      }
    }
    return String.join(", ", parts);
  }

  private static String argument(SessionInfo session, String name, SqlType type) {
    String spelling = SqlNames.type(session.catalog(), session.searchPath(), type);
    return name.isEmpty() ? spelling : Deparser.identifier(name) + " " + spelling;
  }

  /** What would declare it; the body is the name of what is built in. */
  private static @Nullable String definition(SessionInfo session, @Nullable FunctionDef function) {
    if (function == null) {
      return null;
    }
    if (function.kind() == 'a') {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is an aggregate function", function.name());
    }
    String volatility =
        function.volatility() == FunctionDef.Volatility.VOLATILE
            ? ""
            : " " + function.volatility().name();
    return "CREATE OR REPLACE FUNCTION "
        + Deparser.identifier(function.schema())
        + "."
        + Deparser.identifier(function.name())
        + "("
        + arguments(session, function, true)
        + ")\n RETURNS "
        + result(session, function)
        + "\n LANGUAGE internal\n"
        + volatility
        + " PARALLEL SAFE"
        + (function.isStrict() ? " STRICT" : "")
        + "\nAS $function$"
        + function.name()
        + "$function$\n";
  }

  private static @Nullable String defaultOf(@Nullable FunctionDef function, int argument) {
    if (function == null) {
      return null;
    }
    int first = function.argumentTypes().size() - function.defaults().size();
    if (argument < first || argument >= function.argumentTypes().size()) {
      return null;
    }
    String value = function.defaults().get(argument - first);
    return value.equals("NULL") ? typedNull(function.argumentTypes().get(argument)) : value;
  }

  /** The default of a user's routine; its outputs count among the places. */
  private static @Nullable String defaultOf(
      EvaluationContext context, RoutineEntry routine, int place) {
    boolean isThere = place >= 0 && place < routine.parameters().size();
    String sql = isThere ? routine.parameters().get(place).defaultSql() : null;
    return sql == null ? null : StoredText.shown(context, sql);
  }

  /** NULL as PostgreSQL keeps it: nothing gives it a type where the parameter takes any. */
  private static String typedNull(SqlType type) {
    return "NULL::"
        + (type.variety() == SqlType.Variety.PSEUDO
            ? "unknown"
            : TypeNames.format(type, Typmods.NONE));
  }

  private static @Nullable String result(SessionInfo session, @Nullable FunctionDef function) {
    if (function == null || function.kind() == 'p') {
      return null;
    }
    if (AvailableExtension.returnsTable(function)) {
      return function.outputs().stream()
          .map(output -> argument(session, output.name(), output.type()))
          .collect(Collectors.joining(", ", "TABLE(", ")"));
    }
    return (function.returnsSet() ? "SETOF " : "")
        + SqlNames.type(session.catalog(), session.searchPath(), function.returnType());
  }

  private static String types(SessionInfo session, BytesVector vector, int row) {
    ArrayValue oids = ArrayValue.read(BuiltinTypes.OID, vector, row);
    var names = new ArrayList<String>();
    for (int i = 0; i < oids.count(); i++) {
      int oid = (int) ((LongVector) oids.elements()).getLong(i);
      SqlType type = session.catalog().type(oid);
      names.add(
          type == null
              ? TypeNames.formatType(oid, null)
              : SqlNames.type(session.catalog(), session.searchPath(), type));
    }
    return String.join(", ", names);
  }
}
