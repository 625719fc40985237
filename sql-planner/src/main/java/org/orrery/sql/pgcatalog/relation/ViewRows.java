package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SystemIndexes;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.pgcatalog.text.ShownConstants;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.role.SecuredObject;

/** The views that show tables, indexes, views and extensions to people. */
final class ViewRows {

  private ViewRows() {}

  static void addTo(Fillers to) {
    to.described("pg_tables", ViewRows::tables, "tablename");
    to.session("pg_catalog.pg_views", ViewRows::views);
    to.session("pg_catalog.pg_matviews", ViewRows::materializedViews);
    to.session(
        "pg_catalog.pg_indexes",
        (context, rows) ->
            indexes(
                SessionInfo.of(context).catalog(),
                SessionInfo.of(context).searchPath(),
                context.format(),
                rows));
    var usual = new SearchPath(List.of(SystemSchemas.PG_CATALOG, SystemSchemas.PUBLIC));
    to.describedChunks(
        "pg_indexes",
        (chunks, rows) -> indexes(chunks, usual, FormatSettings.DEFAULT, rows),
        "tablename",
        "indexname");
    to.pg("pg_available_extensions", ViewRows::availableExtensions);
    to.pg("pg_available_extension_versions", ViewRows::extensionVersions);
  }

  private static void tables(Catalog catalog, RowWriter rows) {
    for (Relation relation : catalog.relations()) {
      char kind = ClassRows.kind(catalog, relation);
      if ((kind == 'r' || kind == 'p') && rows.wants("tablename", catalog, relation)) {
        rows.row()
            .set("schemaname", SqlNames.schema(catalog, relation.schemaOid()))
            .set("tablename", relation.name())
            .set("tableowner", SqlNames.role(catalog, SecuredObject.owner(catalog, relation)))
            .set("tablespace", TablespaceEntry.nameOf(catalog, relation.oid()))
            .set("hasindexes", !SystemIndexes.listed(catalog, relation.oid()).isEmpty())
            .set("hasrules", !catalog.all(RuleEntry.class, relation.oid()).isEmpty())
            .set("hastriggers", ClassRows.hasTriggers(catalog, relation))
            .set("rowsecurity", ClassRows.hasRowSecurity(catalog, relation));
      }
    }
  }

  private static @Nullable String definition(
      EvaluationContext context, RowWriter rows, Relation view) {
    return rows.reads("definition") ? ViewText.definition(context, view.oid()) : null;
  }

  private static void views(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    for (Relation relation : catalog.relations()) {
      if (ClassRows.kind(catalog, relation) == 'v' && rows.wants("viewname", catalog, relation)) {
        rows.row()
            .set("schemaname", SqlNames.schema(catalog, relation.schemaOid()))
            .set("viewname", relation.name())
            .set("viewowner", SqlNames.role(catalog, SecuredObject.owner(catalog, relation)))
            .set("definition", definition(context, rows, relation));
      }
    }
  }

  private static void materializedViews(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    for (Relation relation : catalog.relations()) {
      MaterializedViewEntry view = catalog.materializedView(relation.oid());
      if (view != null && rows.wants("matviewname", catalog, relation)) {
        rows.row()
            .set("schemaname", SqlNames.schema(catalog, relation.schemaOid()))
            .set("matviewname", relation.name())
            .set("matviewowner", SqlNames.role(catalog, SecuredObject.owner(catalog, relation)))
            .set("tablespace", TablespaceEntry.nameOf(catalog, relation.oid()))
            .set("hasindexes", !catalog.allIndexes(relation.oid()).isEmpty())
            .set("ispopulated", view.isPopulated())
            .set("definition", definition(context, rows, relation));
      }
    }
  }

  private static void indexes(
      Catalog catalog, SearchPath path, FormatSettings format, RowWriter rows) {
    for (IndexEntry index : catalog.listedIndexes()) {
      Relation table = catalog.relation(index.tableOid());
      if (table != null
          && table.schemaOid() != SystemSchemas.PG_TOAST
          && rows.wants("tablename", catalog, table)
          && rows.wants("indexname", index.name())) {
        rows.row()
            .set("schemaname", SqlNames.schema(catalog, table.schemaOid()))
            .set("tablename", table.name())
            .set("indexname", index.name())
            .set("tablespace", TablespaceEntry.nameOf(catalog, index.oid()));
        if (rows.reads("indexdef")) {
          String sql = IndexText.statement(catalog, index, path, false);
          rows.set("indexdef", ShownConstants.in(StoredText.shown(catalog, path, sql), format));
        }
      }
    }
  }

  private static void availableExtensions(Catalog catalog, RowWriter rows) {
    for (AvailableExtension extension : AvailableExtension.values()) {
      ExtensionEntry created = catalog.extension(extension.sqlName());
      rows.row()
          .set("name", extension.sqlName())
          .set("default_version", extension.version())
          .set("installed_version", created == null ? null : created.version())
          .set("comment", extension.comment());
    }
  }

  private static void extensionVersions(Catalog catalog, RowWriter rows) {
    for (AvailableExtension extension : AvailableExtension.values()) {
      rows.row()
          .set("name", extension.sqlName())
          .set("version", extension.version())
          .set("installed", catalog.extension(extension.sqlName()) != null)
          .set("superuser", !extension.isTrusted())
          .set("trusted", extension.isTrusted())
          .set("relocatable", extension.isRelocatable());
    }
  }
}
