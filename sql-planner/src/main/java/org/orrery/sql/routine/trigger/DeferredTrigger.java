package org.orrery.sql.routine.trigger;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.reference.DeferredChecks;
import org.orrery.sql.reference.LaterTypes;
import org.orrery.sql.role.Acting;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.TriggerCall;
import org.orrery.sql.session.SessionAccess;

/**
 * A constraint trigger that was put off. Names and types may have changed since, and the trigger
 * may be gone.
 *
 * @param tableOid the table that has the trigger
 * @param writtenOid the table that has the rows: that one, or a partition of it
 * @param names of the columns at that time
 * @param columnTypes their types at that time
 * @param roleOid the owner of the SECURITY DEFINER function that has caused it; null for none
 */
record DeferredTrigger(
    int oid,
    int tableOid,
    Event event,
    int writtenOid,
    List<String> names,
    List<SqlType> columnTypes,
    @Nullable Integer roleOid)
    implements DeferredChecks.Trigger {

  /** Of a former and a new row side by side, those that the event has. */
  Vector[] columnsOf(Vector[] pairs) {
    int width = columnTypes.size();
    return Arrays.copyOfRange(
        pairs, event == Event.INSERT ? width : 0, event == Event.DELETE ? width : 2 * width);
  }

  @Override
  public List<SqlType> types() {
    return event == Event.UPDATE
        ? Stream.concat(columnTypes.stream(), columnTypes.stream()).toList()
        : columnTypes;
  }

  @Override
  public void fire(SessionAccess session, Vector[] columns, int position) {
    if (roleOid == null) {
      call(session, columns, position);
    } else {
      session.actingAs(roleOid, Acting.Reason.ROUTINE, () -> call(session, columns, position));
    }
  }

  private void call(SessionAccess session, Vector[] columns, int position) {
    CatalogValue catalog = session.catalog();
    TriggerEntry trigger =
        catalog.triggers(tableOid).stream()
            .filter(each -> each.oid() == oid)
            .findFirst()
            .orElse(null);
    if (trigger == null) {
      return;
    }
    Relation written = catalog.relation(writtenOid);
    Relation table = written == null ? Objects.requireNonNull(catalog.relation(tableOid)) : written;
    var later = new LaterTypes(catalog, columnTypes);
    List<String> newNames = table.columns().stream().map(ColumnEntry::name).toList();
    // Only a DROP with CASCADE takes a column from under pending triggers.
    boolean areSame = written != null && newNames.size() == names.size();
    Row fields = Row.ofNulls(areSame ? newNames : names, later.types());
    int firstNew = event == Event.UPDATE ? columnTypes.size() : 0;
    var call =
        new TriggerCall(
            session,
            trigger,
            event,
            table,
            SqlNames.schema(catalog, table.schemaOid()),
            fields,
            event == Event.INSERT ? null : fields.with(later.of(values(columns, 0, position))),
            event == Event.DELETE
                ? null
                : fields.with(later.of(values(columns, firstNew, position))),
            Map.of(),
            null);
    Row _ = Routines.of(session).trigger(call);
  }

  private @Nullable Object[] values(Vector[] columns, int first, int position) {
    Vector[] own = Arrays.copyOfRange(columns, first, first + columnTypes.size());
    return Row.of(names, columnTypes, new Batch(own, position + 1), position).values();
  }
}
