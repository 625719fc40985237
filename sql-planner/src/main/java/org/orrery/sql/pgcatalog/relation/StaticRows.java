package org.orrery.sql.pgcatalog.relation;

import java.util.Map;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TransformEntry;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.role.SecuredObject;

/**
 * Relations with the same rows in every database, except for extensions' rows: access methods with
 * their operator classes, languages, tablespaces.
 */
final class StaticRows {

  private StaticRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_am", StaticRows::methods);
    to.pg(
        "pg_amop",
        (catalog, rows) -> {
          file("amop.tsv", rows);
          OperatorClassRows.members(catalog, true, rows);
        });
    to.pg(
        "pg_amproc",
        (catalog, rows) -> {
          file("amproc.tsv", rows);
          OperatorClassRows.members(catalog, false, rows);
        });
    to.pg(
        "pg_opfamily",
        (catalog, rows) -> {
          owned(catalog, "opfamily.tsv", "opf", SystemClasses.PG_OPFAMILY, rows);
          OperatorClassRows.families(catalog, rows);
        });
    to.pg(
        "pg_opclass",
        (catalog, rows) -> {
          owned(catalog, "opclass.tsv", "opc", SystemClasses.PG_OPCLASS, rows);
          OperatorClassRows.classes(catalog, rows);
        });
    to.pg("pg_language", StaticRows::languages);
    to.pg("pg_tablespace", StaticRows::tablespaces);
    to.pg("pg_transform", StaticRows::transforms);
  }

  private static void transforms(Catalog catalog, RowWriter rows) {
    for (TransformEntry each : catalog.all(TransformEntry.class)) {
      rows.row()
          .set("oid", each.oid())
          .set("trftype", each.typeOid())
          .set("trflang", each.languageOid())
          .set("trffromsql", each.fromSqlOid())
          .set("trftosql", each.toSqlOid());
    }
  }

  private static void methods(Catalog catalog, RowWriter rows) {
    for (Map<String, String> row : Resources.named("am.tsv")) {
      if (AvailableExtension.isCreated(catalog, AvailableExtension.ofBuiltIn(oid(row)))) {
        rows.row().setAll(row);
      }
    }
    for (AccessMethodEntry each : catalog.all(AccessMethodEntry.class)) {
      rows.row()
          .set("oid", each.oid())
          .set("amname", each.name())
          .set("amhandler", UncallableFunctions.oid(each.handler()))
          .set("amtype", each.indexMethod() == null ? 't' : 'i');
    }
  }

  private static void file(String file, RowWriter rows) {
    for (Map<String, String> row : Resources.named(file)) {
      rows.row().setAll(row);
    }
  }

  /** PostgreSQL's own objects, and the objects of extensions that were created. */
  private static void owned(
      Catalog catalog, String file, String prefix, int classOid, RowWriter rows) {
    for (Map<String, String> row : Resources.named(file)) {
      AvailableExtension extension = AvailableExtension.ofBuiltIn(oid(row));
      if (extension == null || catalog.extension(extension.sqlName()) != null) {
        rows.row()
            .setAll(row)
            .set(prefix + "owner", ExtensionEntry.ownerOfBuiltIn(catalog, classOid, oid(row)));
        SchemaEntry schema = AvailableExtension.schemaOfMember(catalog, oid(row));
        if (schema != null && row.containsKey(prefix + "namespace")) {
          rows.set(prefix + "namespace", schema.oid());
        }
      }
    }
  }

  private static int oid(Map<String, String> row) {
    return Integer.parseInt(row.getOrDefault("oid", ""));
  }

  private static void languages(Catalog catalog, RowWriter rows) {
    for (LanguageEntry each : LanguageEntry.all(catalog)) {
      rows.row()
          .set("oid", each.oid())
          .set("lanname", each.name())
          .set("lanowner", each.ownerOid())
          .set("lanispl", each.handlerOid() != 0)
          .set("lanpltrusted", each.isTrusted())
          .set("lanplcallfoid", each.handlerOid())
          .set("laninline", each.inlineOid())
          .set("lanvalidator", each.validatorOid())
          .set("lanacl", AclColumns.of(catalog, SecuredObject.of(each)));
    }
  }

  private static void tablespaces(Catalog catalog, RowWriter rows) {
    for (TablespaceEntry each : TablespaceEntry.all(catalog)) {
      rows.row()
          .set("oid", each.oid())
          .set("spcname", each.name())
          .set("spcowner", each.ownerOid())
          .set("spcacl", AclColumns.of(catalog, SecuredObject.of(each)))
          .set("spcoptions", each.options().isEmpty() ? null : each.options());
    }
  }
}
