package org.orrery.sql.pgcatalog.relation;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.KeyTrigger;
import org.orrery.sql.pgcatalog.RowWriter;

/** {@code pg_trigger}. */
final class TriggerRows {

  private TriggerRows() {}

  static void addTo(Fillers to) {
    to.described("pg_trigger", TriggerRows::triggers, "tgrelid");
  }

  private static void triggers(Catalog catalog, RowWriter rows) {
    for (TriggerEntry trigger : catalog.triggers()) {
      if (!rows.wants("tgrelid", trigger.tableOid()) || !rows.wants("tgname", trigger.name())) {
        continue;
      }
      row(rows, trigger)
          .set("tgisinternal", false)
          .set("tgconstraint", trigger.constraint() == null ? 0 : trigger.oid());
    }
    for (KeyTrigger each : KeyTrigger.all(catalog, oid -> rows.wants("tgrelid", oid))) {
      if (!rows.wants("tgname", each.name())) {
        continue;
      }
      row(rows, each.entry(catalog))
          .set("tgisinternal", true)
          .set("tgconstraint", each.key().oid())
          .set("tgconstrindid", each.key().indexOid());
    }
  }

  private static RowWriter row(RowWriter rows, TriggerEntry trigger) {
    TriggerEntry.Constraint constraint = trigger.constraint();
    return rows.row()
        .set("oid", trigger.oid())
        .set("tgrelid", trigger.tableOid())
        .set("tgparentid", trigger.parentOid())
        .set("tgname", trigger.name())
        .set("tgfoid", trigger.functionOid())
        .set("tgtype", trigger.type())
        .set("tgenabled", trigger.enabled())
        .set("tgconstrrelid", constraint == null ? 0 : constraint.referencedOid())
        .set("tgdeferrable", constraint != null && constraint.isDeferrable())
        .set("tginitdeferred", constraint != null && constraint.isDeferred())
        .set("tgnargs", trigger.arguments().size())
        .set("tgattr", trigger.columns())
        .set("tgargs", arguments(trigger))
        .set("tgqual", trigger.whenSql())
        .set("tgoldtable", trigger.oldTable())
        .set("tgnewtable", trigger.newTable());
  }

  /** Each ends with a zero byte. */
  private static String arguments(TriggerEntry trigger) {
    var text = new StringBuilder();
    trigger.arguments().forEach(argument -> text.append(argument).append('\0'));
    return "\\x" + HexFormat.of().formatHex(text.toString().getBytes(StandardCharsets.UTF_8));
  }
}
