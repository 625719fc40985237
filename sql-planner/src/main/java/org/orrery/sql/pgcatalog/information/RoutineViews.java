package org.orrery.sql.pgcatalog.information;

import java.util.List;
import java.util.Locale;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/** {@code routines} and {@code parameters}. */
final class RoutineViews {

  private RoutineViews() {}

  static void addTo(Fillers to) {
    to.session("information_schema.routines", RoutineViews::routines);
    to.session("information_schema.parameters", RoutineViews::parameters);
  }

  /** The functions that are asked for, and that the current role owns or may call. */
  private static List<FunctionDef> seen(SessionInfo session, RowWriter rows) {
    Catalog catalog = session.catalog();
    Permissions permissions = session.permissions();
    return AvailableExtension.existing(catalog).stream()
        .filter(function -> isWanted(rows, catalog, function))
        .filter(function -> permissions.sees(SecuredObject.of(catalog, function)))
        .toList();
  }

  private static boolean isWanted(RowWriter rows, Catalog catalog, FunctionDef function) {
    if (!rows.wants("routine_name", function.name())) {
      return false;
    }
    String schema = AvailableExtension.schemaOf(catalog, function);
    return rows.wants("routine_schema", schema)
        && rows.wants("specific_schema", schema)
        && rows.wants("specific_name", SqlNames.withOid(function.name(), function.oid()));
  }

  private static RowWriter specific(RowWriter row, SessionInfo session, FunctionDef function) {
    return row.set("specific_catalog", session.databaseName())
        .set("specific_schema", AvailableExtension.schemaOf(session.catalog(), function))
        .set("specific_name", SqlNames.withOid(function.name(), function.oid()));
  }

  private static void routines(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    String database = session.databaseName();
    Catalog catalog = session.catalog();
    for (FunctionDef function : seen(session, rows)) {
      RoutineEntry routine = catalog.routine(function.oid());
      SqlType type = routine == null ? function.returnType() : routine.returnType();
      specific(rows.row(), session, function)
          .set("routine_catalog", database)
          .set("routine_schema", AvailableExtension.schemaOf(catalog, function))
          .set("routine_name", function.name())
          .set("routine_type", function.kind() == 'f' ? "FUNCTION" : null)
          .set("data_type", TypeColumns.name(type))
          .set("type_udt_catalog", database)
          .set("type_udt_schema", schema(catalog, type))
          .set("type_udt_name", type.name())
          .set("dtd_identifier", "0")
          .set("routine_body", "EXTERNAL")
          .set("external_language", "INTERNAL")
          .set("parameter_style", "GENERAL")
          .set("is_deterministic", immutable(function))
          .set("sql_data_access", "MODIFIES")
          .set("is_null_call", InformationSchema.yesOrNo(function.isStrict()))
          .set("schema_level_routine", "YES")
          .set("max_dynamic_result_sets", 0)
          .set("security_type", "INVOKER")
          .set("as_locator", "NO")
          .set("is_udt_dependent", "NO");
      if (function.kind() == 'p') {
        rows.set("routine_type", "PROCEDURE")
            .set("data_type", null)
            .set("type_udt_catalog", null)
            .set("type_udt_schema", null)
            .set("type_udt_name", null)
            .set("dtd_identifier", null)
            .set("is_null_call", null);
      }
      if (routine != null) {
        ofUser(catalog, rows, routine);
        if (!session.permissions().owns(SecuredObject.of(routine))) {
          rows.set("routine_definition", null);
        }
      }
    }
  }

  private static void ofUser(Catalog catalog, RowWriter row, RoutineEntry routine) {
    boolean isSql = routine.language().equals(RoutineEntry.SQL);
    row.set("routine_body", isSql ? "SQL" : "EXTERNAL")
        .set("routine_definition", routine.source())
        .set(
            "external_language", LanguageEntry.of(catalog, routine).name().toUpperCase(Locale.ROOT))
        .set("security_type", routine.isSecurityDefiner() ? "DEFINER" : "INVOKER");
  }

  private static String immutable(FunctionDef function) {
    return InformationSchema.yesOrNo(function.volatility() == FunctionDef.Volatility.IMMUTABLE);
  }

  private static String schema(Catalog catalog, SqlType type) {
    return SqlNames.schema(catalog, SqlNames.schemaOf(catalog, type));
  }

  private static void parameters(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    for (FunctionDef function : seen(session, rows)) {
      RoutineEntry routine = catalog.routine(function.oid());
      int number = 0;
      if (routine != null) {
        boolean isOwn = session.permissions().owns(SecuredObject.of(routine));
        for (RoutineEntry.Parameter each : routine.parameters()) {
          String mode = each.mode() == 'b' ? "INOUT" : each.isInput() ? "IN" : "OUT";
          parameter(rows, session, function, ++number, mode, each.name(), each.type());
          if (isOwn && each.defaultSql() != null) {
            rows.set("parameter_default", StoredText.shown(context, each.defaultSql()));
          }
        }
        continue;
      }
      for (SqlType type : function.argumentTypes()) {
        String name = function.argumentNames().get(number);
        parameter(rows, session, function, ++number, "IN", name, type);
      }
      for (FunctionDef.OutputColumn output : function.outputs()) {
        parameter(rows, session, function, ++number, "OUT", output.name(), output.type());
      }
    }
  }

  private static void parameter(
      RowWriter rows,
      SessionInfo session,
      FunctionDef function,
      int number,
      String mode,
      String name,
      SqlType type) {
    String database = session.databaseName();
    specific(rows.row(), session, function)
        .set("ordinal_position", number)
        .set("parameter_mode", mode)
        .set("is_result", "NO")
        .set("as_locator", "NO")
        .set("parameter_name", name.isEmpty() ? null : name)
        .set("data_type", TypeColumns.name(type))
        .set("udt_catalog", database)
        .set("udt_schema", schema(session.catalog(), type))
        .set("udt_name", type.name())
        .set("dtd_identifier", Integer.toString(number));
  }
}
