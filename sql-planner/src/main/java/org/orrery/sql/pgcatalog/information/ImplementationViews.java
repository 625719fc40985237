package org.orrery.sql.pgcatalog.information;

import java.util.Map;
import java.util.TreeMap;
import org.orrery.data.form.Typmods;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.table.NewColumns;

/**
 * What the server says of itself, under the numbers of the SQL standard. {@code sql_features} and
 * {@code sql_parts} stay empty, because nobody has checked Orrery's conformance.
 */
final class ImplementationViews {

  /** What has an identifier as its name. */
  private static final Map<Integer, String> NAMED =
      Map.of(
          30, "COLUMN NAME",
          31, "CURSOR NAME",
          32, "SCHEMA NAME",
          34, "CATALOG NAME",
          35, "TABLE NAME",
          107, "USER NAME",
          10005, "IDENTIFIER",
          25004, "SESSION USER",
          25005, "SYSTEM USER");

  private ImplementationViews() {}

  static void addTo(Fillers to) {
    to.session("information_schema.sql_sizing", (_, rows) -> sizing(rows));
    to.session("information_schema.sql_implementation_info", ImplementationViews::info);
  }

  private static void sizing(RowWriter rows) {
    size(rows, 101, "COLUMNS IN TABLE", NewColumns.COLUMNS_MAX);
    new TreeMap<>(NAMED)
        .forEach(
            (id, what) ->
                size(rows, id, what + " LENGTH", Typmods.NAME_BYTES_MAX)
                    .set("comments", "in bytes of UTF-8"));
  }

  private static RowWriter size(RowWriter rows, int id, String what, int value) {
    return rows.row()
        .set("sizing_id", id)
        .set("sizing_name", "MAXIMUM " + what)
        .set("supported_value", value);
  }

  private static void info(EvaluationContext context, RowWriter rows) {
    String version = SessionInfo.of(context).settings().text("server_version");
    item(rows, 17, "DBMS NAME").set("character_value", "PostgreSQL");
    item(rows, 18, "DBMS VERSION").set("character_value", version);
    item(rows, 10003, "CATALOG NAME").set("character_value", "Y");
    coded(rows, 23, "CURSOR COMMIT BEHAVIOR", 1, "cursors close, prepared statements stay");
    coded(rows, 26, "DEFAULT TRANSACTION ISOLATION", 2, "READ COMMITTED, unless set otherwise");
    coded(rows, 28, "IDENTIFIER CASE", 3, "names keep their case, and it counts");
    coded(rows, 46, "TRANSACTION CAPABLE", 2, "writes and definitions");
    coded(rows, 85, "NULL COLLATION", 0, "NULL sorts after all values");
  }

  private static void coded(RowWriter rows, int id, String name, int code, String meaning) {
    item(rows, id, name).set("integer_value", code).set("comments", meaning);
  }

  private static RowWriter item(RowWriter rows, int id, String name) {
    return rows.row()
        .set("implementation_info_id", Integer.toString(id))
        .set("implementation_info_name", name);
  }
}
