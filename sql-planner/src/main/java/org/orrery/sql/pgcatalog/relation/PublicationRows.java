package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.PublicationEntry;
import org.orrery.sql.catalog.PublishedSchemaEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.SubscriptionEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.Publications;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;

/** The catalogs of publications and subscriptions. */
final class PublicationRows {

  private PublicationRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_publication", PublicationRows::publications);
    to.pg("pg_subscription", PublicationRows::subscriptions);
    to.pg(
        "pg_stat_subscription",
        (catalog, rows) ->
            catalog
                .all(SubscriptionEntry.class)
                .forEach(each -> rows.row().set("subid", each.oid()).set("subname", each.name())));
    to.pg(
        "pg_stat_subscription_stats",
        (catalog, rows) ->
            catalog
                .all(SubscriptionEntry.class)
                .forEach(
                    each ->
                        rows.row()
                            .set("subid", each.oid())
                            .set("subname", each.name())
                            .set("apply_error_count", 0L)
                            .set("sync_error_count", 0L)));
    to.pg("pg_publication_namespace", PublicationRows::schemas);
    to.session("pg_catalog.pg_publication_rel", PublicationRows::members);
    to.session("pg_catalog.pg_publication_tables", PublicationRows::tables);
  }

  private static void publications(Catalog catalog, RowWriter rows) {
    for (PublicationEntry each : catalog.all(PublicationEntry.class)) {
      rows.row()
          .set("oid", each.oid())
          .set("pubname", each.name())
          .set("pubowner", each.ownerOid())
          .set("puballtables", each.isForAllTables())
          .set("pubviaroot", each.isViaRoot());
      for (Event event : Event.values()) {
        rows.set("pub" + event.name().toLowerCase(Locale.ROOT), each.events().contains(event));
      }
    }
  }

  private static void subscriptions(Catalog catalog, RowWriter rows) {
    for (SubscriptionEntry each : catalog.all(SubscriptionEntry.class)) {
      rows.row()
          .set("oid", each.oid())
          .set("subdbid", catalog.database().oid())
          .set("subskiplsn", each.option("lsn"))
          .set("subname", each.name())
          .set("subowner", each.ownerOid())
          .set("subbinary", each.option("binary"))
          .set("substream", each.option("streaming"))
          .set("subtwophasestate", each.option("two_phase").equals("t") ? 'p' : 'd')
          .set("subdisableonerr", each.option("disable_on_error"))
          .set("subconninfo", each.connection())
          .set("subslotname", each.slot())
          .set("subsynccommit", each.option("synchronous_commit"))
          .set("subpublications", each.publications());
    }
  }

  private static void schemas(Catalog catalog, RowWriter rows) {
    for (PublishedSchemaEntry each : catalog.all(PublishedSchemaEntry.class)) {
      rows.row()
          .set("oid", each.oid())
          .set("pnpubid", each.publicationOid())
          .set("pnnspid", each.schemaOid());
    }
  }

  private static void members(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    for (PublishedTableEntry each : session.catalog().all(PublishedTableEntry.class)) {
      rows.row()
          .set("oid", each.oid())
          .set("prpubid", each.publicationOid())
          .set("prrelid", each.tableOid())
          .set("prqual", filter(context, each))
          .set("prattrs", each.columns().isEmpty() ? null : each.columns());
    }
  }

  private static @Nullable String filter(
      EvaluationContext context, @Nullable PublishedTableEntry member) {
    String query = member == null ? null : member.filterQuery();
    return query == null ? null : ViewText.condition(context, query);
  }

  private static void tables(EvaluationContext context, RowWriter rows) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    for (PublicationEntry publication : catalog.all(PublicationEntry.class)) {
      for (TableEntry table :
          Publications.tables(catalog, publication, VisibleChunks.all(context))) {
        PublishedTableEntry member = Publications.narrowing(catalog, publication, table);
        List<Integer> listed = member == null ? List.of() : member.columns();
        List<String> names =
            table.columns().stream()
                .filter(column -> listed.isEmpty() || listed.contains(column.number()))
                .map(ColumnEntry::name)
                .toList();
        rows.row()
            .set("pubname", publication.name())
            .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
            .set("tablename", table.name())
            .set("attnames", names.isEmpty() ? null : names)
            .set("rowfilter", filter(context, member));
      }
    }
  }
}
