package org.orrery.sql.pgcatalog.information;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.DatabaseFiller;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/** Schemas, tables and views, roles and character sets. */
public final class InformationSchema {

  private InformationSchema() {}

  /** Adds all views of the schema that have rows. */
  public static void addTo(Fillers to) {
    add(to, "information_schema_catalog_name", (db, _, rows) -> rows.row().set("catalog_name", db));
    to.session("information_schema.schemata", InformationSchema::schemata);
    to.session("information_schema.tables", InformationSchema::tables);
    to.session("information_schema.views", InformationSchema::views);
    add(to, "character_sets", InformationSchema::characterSets);
    add(to, "collations", InformationSchema::collations);
    ColumnViews.addTo(to);
    ConstraintViews.addTo(to);
    PrivilegeViews.addTo(to);
    RoutineViews.addTo(to);
    TriggerViews.addTo(to);
    QueriedViews.addTo(to);
    ForeignDataViews.addTo(to);
    ImplementationViews.addTo(to);
  }

  private static void add(Fillers to, String name, DatabaseFiller filler) {
    to.database("information_schema." + name, filler);
  }

  static String yesOrNo(boolean value) {
    return value ? "YES" : "NO";
  }

  /** Sets the three columns that say which table a row is about. */
  static RowWriter table(RowWriter row, String database, Catalog catalog, Relation relation) {
    return row.set("table_catalog", database)
        .set("table_schema", SqlNames.schema(catalog, relation.schemaOid()))
        .set("table_name", relation.name());
  }

  /**
   * The standard knows neither sequences nor materialized views as tables; tables of large objects
   * are the server's own.
   */
  static boolean isTableOrView(Catalog catalog, Relation relation) {
    return !(relation instanceof SequenceEntry)
        && catalog.materializedView(relation.oid()) == null
        && relation.schemaOid() != SystemSchemas.PG_TOAST;
  }

  /** The tables and views of which {@code rows} are to tell, by their names in these. */
  static Stream<Relation> asked(Catalog catalog, RowWriter rows) {
    return catalog.relations().stream()
        .filter(
            each ->
                rows.wants("table_name", each.name())
                    && rows.wants("table_schema", SqlNames.schema(catalog, each.schemaOid()))
                    && isTableOrView(catalog, each));
  }

  /** The tables and views that are asked for, then the chunks, as the tables they look like. */
  static List<Relation> askedWithChunks(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    var found = new ArrayList<>(asked(catalog, rows).toList());
    for (TableEntry table : catalog.all(TableEntry.class)) {
      TableEntry.Hypertable hypertable = table.hypertable();
      if (hypertable != null
          && (rows.wants("table_schema", hypertable.chunkSchema())
              || !ChunkEntry.ofTable(catalog, table.oid()).isEmpty())) {
        VisibleChunks.of(context, table).stream()
            .filter(
                chunk ->
                    rows.wants("table_name", chunk.name())
                        && rows.wants("table_schema", chunk.schemaName()))
            .forEach(chunk -> found.add(chunk.described()));
      }
    }
    return found;
  }

  private static boolean isView(Relation relation) {
    return relation instanceof ViewEntry
        || (relation instanceof SystemRelation system && system.isView());
  }

  private static void schemata(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    Permissions permissions = session.permissions();
    for (SchemaEntry schema : catalog.schemas()) {
      if (!permissions.sees(SecuredObject.of(schema))) {
        continue;
      }
      rows.row()
          .set("catalog_name", session.databaseName())
          .set("schema_name", schema.name())
          .set("schema_owner", SqlNames.role(catalog, schema.ownerOid()));
    }
  }

  private static void tables(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    Permissions permissions = session.permissions();
    for (Relation relation : askedWithChunks(context, rows)) {
      if (!permissions.sees(relation)) {
        continue;
      }
      boolean isTemporary = TemporaryObjects.isTemporary(catalog, relation.schemaOid());
      TypeEntry type = catalog.definedType(TypedTableEntry.typeOf(catalog, relation.oid()));
      String tableType =
          isTemporary
              ? "LOCAL TEMPORARY"
              : ForeignTableEntry.isOne(catalog, relation) ? "FOREIGN" : "BASE TABLE";
      table(rows.row(), session.databaseName(), catalog, relation)
          .set("table_type", isView(relation) && !isTemporary ? "VIEW" : tableType)
          .set(
              "is_insertable_into",
              yesOrNo(UpdatableViews.writes(catalog, relation, false).contains(Event.INSERT)))
          .set("is_typed", yesOrNo(type != null));
      if (type != null) {
        rows.set("user_defined_type_catalog", session.databaseName())
            .set("user_defined_type_schema", SqlNames.schema(catalog, type.schemaOid()))
            .set("user_defined_type_name", type.name());
      }
    }
  }

  private static void views(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    Permissions permissions = session.permissions();
    for (Relation relation : asked(catalog, rows).toList()) {
      if (!isView(relation) || !permissions.sees(relation)) {
        continue;
      }
      table(rows.row(), session.databaseName(), catalog, relation)
          .set(
              "view_definition",
              rows.reads("view_definition") && permissions.owns(SecuredObject.of(catalog, relation))
                  ? ViewText.definition(context, relation.oid())
                  : null)
          .set("check_option", checkOption(relation))
          .set(
              "is_updatable",
              yesOrNo(UpdatableViews.isUpdatable(catalog, relation, _ -> true, false)))
          .set(
              "is_insertable_into",
              yesOrNo(UpdatableViews.writes(catalog, relation, false).contains(Event.INSERT)))
          .set("is_trigger_updatable", isWrittenByTriggers(catalog, relation, Event.UPDATE))
          .set("is_trigger_deletable", isWrittenByTriggers(catalog, relation, Event.DELETE))
          .set("is_trigger_insertable_into", isWrittenByTriggers(catalog, relation, Event.INSERT));
    }
  }

  private static String isWrittenByTriggers(Catalog catalog, Relation view, Event event) {
    return yesOrNo(UpdatableViews.isWrittenByTriggers(catalog, view, event));
  }

  private static String checkOption(Relation relation) {
    return switch (relation instanceof ViewEntry view ? view.checkOption() : ViewEntry.UNCHECKED) {
      case 'l' -> "LOCAL";
      case 'c' -> "CASCADED";
      default -> "NONE";
    };
  }

  private static void characterSets(String database, Catalog catalog, RowWriter rows) {
    rows.row()
        .set("character_set_name", "UTF8")
        .set("character_repertoire", "UCS")
        .set("form_of_use", "UTF8")
        .set("default_collate_catalog", database);
  }

  private static void collations(String database, Catalog catalog, RowWriter rows) {
    for (CollationEntry collation : TextObjects.COLLATIONS.all(catalog)) {
      rows.row()
          .set("collation_catalog", database)
          .set("collation_schema", SqlNames.schema(catalog, collation.schemaOid()))
          .set("collation_name", collation.name())
          .set("pad_attribute", "NO PAD");
    }
  }
}
