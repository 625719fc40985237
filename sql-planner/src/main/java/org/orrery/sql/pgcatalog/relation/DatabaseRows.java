package org.orrery.sql.pgcatalog.relation;

import java.util.ArrayList;
import java.util.Objects;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.Setting;
import org.orrery.base.setting.SettingSource;
import org.orrery.base.setting.SettingUnit;
import org.orrery.base.setting.SettingValue;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneAbbreviations;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.time.Dates;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.dump.DumpedCatalog;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.HiddenSettings;

/** Databases, extensions and settings. */
final class DatabaseRows {

  /** How {@code pg_encoding_to_char} knows the encoding. */
  private static final int UTF8 = 6;

  private DatabaseRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_database", DatabaseRows::databases);
    to.session("pg_catalog.pg_settings", DatabaseRows::settings);
    to.pg("pg_extension", DatabaseRows::extensions);
    to.session("pg_catalog.pg_timezone_names", DatabaseRows::zones);
    to.session("pg_catalog.pg_timezone_abbrevs", DatabaseRows::abbreviations);
  }

  private static void databases(Catalog catalog, RowWriter rows) {
    for (DatabaseEntry database : catalog.databases()) {
      rows.row()
          .set("oid", database.oid())
          .set("datname", database.name())
          .set("datdba", database.ownerOid())
          .set("encoding", UTF8)
          .set("datlocprovider", 'c')
          .set("datistemplate", database.isTemplate())
          .set("datallowconn", database.allowsConnections())
          .set("datconnlimit", database.connectionLimit())
          .set("dattablespace", database.tablespaceOid())
          .set("datcollate", database.shownLocale().collate())
          .set("datctype", database.shownLocale().ctype())
          .set("datacl", AclColumns.of(catalog, SecuredObject.of(database)));
    }
  }

  private static void extensions(Catalog catalog, RowWriter rows) {
    var dumped = new ArrayList<Integer>();
    var conditions = new ArrayList<String>();
    for (DumpedCatalog each : DumpedCatalog.written(catalog)) {
      Relation relation = each.find(catalog);
      if (relation != null) {
        dumped.add(relation.oid());
        conditions.add(each.condition());
      }
    }
    for (ExtensionEntry extension : catalog.extensions()) {
      boolean isDumped = extension.name().equals(ExtensionEntry.TIMESCALEDB);
      rows.row()
          .set("oid", extension.oid())
          .set("extname", extension.name())
          .set(
              "extowner", extension.ownerOid() == 0 ? ClassRows.SYSTEM_OWNER : extension.ownerOid())
          .set("extnamespace", extension.shownSchemaOid(catalog))
          .set("extrelocatable", extension.isRelocatable())
          .set("extversion", extension.version())
          .set("extconfig", isDumped ? dumped : null)
          .set("extcondition", isDumped ? conditions : null);
    }
  }

  /** The zones with what is in force now. */
  private static void zones(EvaluationContext context, RowWriter rows) {
    long now = context.transactionMicros();
    for (String name : TimeZones.names()) {
      ZoneOffsets zone = Objects.requireNonNull(TimeZones.named(name));
      rows.row().set("name", name).set("abbrev", zone.abbreviation(now));
      setOffset(zone, now, rows);
    }
  }

  private static void abbreviations(EvaluationContext context, RowWriter rows) {
    long now = context.transactionMicros();
    ZoneAbbreviations abbreviations = context.format().zoneAbbreviations();
    for (String abbreviation : abbreviations.all()) {
      rows.row().set("abbrev", abbreviation);
      setOffset(Objects.requireNonNull(abbreviations.find(abbreviation)), now, rows);
    }
  }

  private static void setOffset(ZoneOffsets zone, long now, RowWriter rows) {
    rows.set("utc_offset", new Interval(0, 0, zone.offsetSeconds(now) * Dates.MICROS_PER_SECOND))
        .set("is_dst", zone.isDaylight(now));
  }

  private static void settings(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    SessionSettings settings = session.settings();
    for (Setting setting : settings.listed()) {
      String name = setting.name();
      if (HiddenSettings.isHidden(session, name)) {
        continue;
      }
      SettingUnit unit = setting.unit();
      SettingValue reset = settings.resetValue(setting);
      SettingSource source = settings.value(name).source();
      rows.row()
          .set("name", name)
          .set("setting", settings.plain(name))
          .set("unit", unit == null ? null : unit.text())
          .set("category", setting.category())
          .set("short_desc", setting.description())
          .set("context", setting.context().text())
          .set("vartype", setting.type().text())
          .set("source", source.text())
          .set("min_val", setting.minText())
          .set("max_val", setting.maxText())
          .set("enumvals", setting.enumValues().isEmpty() ? null : setting.enumValues())
          .set("boot_val", setting.builtIn())
          .set("reset_val", reset == null ? null : reset.text())
          .set("pending_restart", settings.server().waitsForRestart(setting));
    }
  }
}
