package org.orrery.sql.pgcatalog.information;

import java.util.HashMap;
import java.util.Map;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.TriggerText;
import org.orrery.sql.role.SecuredObject;

/** {@code triggers}, with a row for each event, and {@code triggered_update_columns}. */
final class TriggerViews {

  private TriggerViews() {}

  static void addTo(Fillers to) {
    to.session("information_schema.triggers", TriggerViews::triggers);
    to.session("information_schema.triggered_update_columns", TriggerViews::columns);
  }

  private static void columns(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    for (TriggerEntry trigger : session.catalog().triggers()) {
      Relation table = session.catalog().relation(trigger.tableOid());
      if (table != null && session.permissions().changes(table)) {
        String schema = SqlNames.schema(session.catalog(), table.schemaOid());
        for (ColumnEntry column : table.columns()) {
          if (!trigger.columns().contains(column.number())) {
            continue;
          }
          rows.row()
              .set("trigger_catalog", session.databaseName())
              .set("trigger_schema", schema)
              .set("trigger_name", trigger.name())
              .set("event_object_catalog", session.databaseName())
              .set("event_object_schema", schema)
              .set("event_object_table", table.name())
              .set("event_object_column", column.name());
        }
      }
    }
  }

  private static void triggers(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    for (Relation table : catalog.relations()) {
      if (!session.permissions().changes(table)) {
        continue;
      }
      Map<String, Integer> order = new HashMap<>();
      for (TriggerEntry trigger : catalog.triggers(table.oid())) {
        for (Event event : Event.values()) {
          if (event != Event.TRUNCATE && trigger.events().contains(event)) {
            String group = event + " " + trigger.timing() + " " + trigger.isForEachRow();
            int place = order.merge(group, 1, Integer::sum);
            row(session, table, trigger, event, rows).set("action_order", place);
          }
        }
      }
    }
  }

  private static RowWriter row(
      SessionInfo session, Relation table, TriggerEntry trigger, Event event, RowWriter rows) {
    String schema = SqlNames.schema(session.catalog(), table.schemaOid());
    SearchPath path = session.searchPath();
    boolean isOwner = session.permissions().owns(SecuredObject.of(session.catalog(), table));
    return rows.row()
        .set("trigger_catalog", session.databaseName())
        .set("trigger_schema", schema)
        .set("trigger_name", trigger.name())
        .set("event_manipulation", event.name())
        .set("event_object_catalog", session.databaseName())
        .set("event_object_schema", schema)
        .set("event_object_table", table.name())
        .set(
            "action_condition",
            isOwner ? TriggerText.condition(session.catalog(), trigger, path) : null)
        .set("action_statement", TriggerText.action(session.catalog(), trigger, path))
        .set("action_orientation", trigger.isForEachRow() ? "ROW" : "STATEMENT")
        .set("action_timing", trigger.timing().sql())
        .set("action_reference_old_table", trigger.oldTable())
        .set("action_reference_new_table", trigger.newTable());
  }
}
