package org.orrery.sql.pgcatalog.function;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.OID;
import static org.orrery.data.type.BuiltinTypes.PG_DDL_COMMAND;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TEXT_ARRAY;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.routine.event.CommandObjects;
import org.orrery.sql.routine.event.EventObject;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.SessionAccess;

/** What functions of event triggers can ask about their event. */
final class EventTriggerFunctions {

  private static final String COMMANDS = "pg_event_trigger_ddl_commands";
  private static final String DROPPED = "pg_event_trigger_dropped_objects";
  private static final String REWRITE = "pg_event_trigger_table_rewrite_";

  private EventTriggerFunctions() {}

  static void addTo(Contributions to) {
    to.set(COMMANDS + "()", (context, _, _) -> commands(context));
    to.set(DROPPED + "()", (context, _, _) -> dropped(context));
    to.count(
        REWRITE + "oid()",
        (context, _, _) ->
            Integer.toUnsignedLong(triggers(context).rewrite(REWRITE + "oid").tableOid()));
    to.count(
        REWRITE + "reason()",
        (context, _, _) -> (long) triggers(context).rewrite(REWRITE + "reason").reason());
  }

  private static EventTriggers triggers(EvaluationContext context) {
    return EventTriggers.of(SessionAccess.of(context));
  }

  private static SetFunction.Rows commands(EvaluationContext context) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (CommandObjects.Done done : triggers(context).commands(COMMANDS)) {
      ObjectAddress object = done.object();
      EventObject identity =
          object == null ? null : EventObject.of(SessionAccess.of(context), object);
      if (object == null) {
        rows.add(Arrays.asList(null, null, null, done.tag(), done.type(), null, null, false, null));
      } else if (identity != null) {
        rows.add(
            Arrays.asList(
                object.classOid(),
                object.oid(),
                object.part(),
                done.tag(),
                identity.type(),
                identity.schema(),
                identity.text(),
                false,
                null));
      }
    }
    return Contributions.rows(
        rows, List.of(OID, OID, INT4, TEXT, TEXT, TEXT, TEXT, BOOL, PG_DDL_COMMAND));
  }

  private static SetFunction.Rows dropped(EvaluationContext context) {
    var rows = new ArrayList<List<@Nullable Object>>();
    for (EventTriggers.Dropped dropped : triggers(context).dropped(DROPPED)) {
      ObjectAddress object = dropped.object();
      EventObject identity = dropped.identity();
      // Triggers, policies and defaults are told with the schema of their table.
      boolean isOfTable = Set.of("trigger", "policy", "default value").contains(identity.type());
      String schema = isOfTable ? identity.names().getFirst() : identity.schema();
      rows.add(
          Arrays.asList(
              object.classOid(),
              object.oid(),
              object.part(),
              dropped.isOriginal(),
              dropped.isNormal(),
              TemporaryObjects.ALIAS.equals(schema),
              identity.type(),
              schema,
              object.part() == 0 ? identity.name() : null,
              identity.text(),
              identity.names(),
              identity.arguments()));
    }
    return Contributions.rows(
        rows,
        List.of(OID, OID, INT4, BOOL, BOOL, BOOL, TEXT, TEXT, TEXT, TEXT, TEXT_ARRAY, TEXT_ARRAY));
  }
}
