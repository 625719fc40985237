package org.orrery.sql.pgcatalog.relation;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.MaterializedViewEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemIndexes;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableAnalysis;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableMethodEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.role.SecuredObject;

/** {@code pg_namespace} and {@code pg_class}. */
final class ClassRows {

  /** Owner of everything built in. */
  static final int SYSTEM_OWNER = 10;

  /** Catalogs that all databases share. */
  private static final Set<Integer> SHARED =
      Set.of(1213, 1214, 1260, 1261, 1262, 2396, 2964, 3592, 6000, 6100, 6243);

  private ClassRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_namespace", ClassRows::namespaces);
    to.described("pg_class", ClassRows::classes, "oid", "relname");
    to.amend("pg_class", PresentSizes::new);
  }

  /** Whether policies say who sees which rows. */
  static boolean hasRowSecurity(Catalog catalog, Relation relation) {
    RowSecurityEntry security = catalog.rowSecurity(relation.oid());
    return security != null && security.isEnabled();
  }

  private static void namespaces(Catalog catalog, RowWriter rows) {
    for (SchemaEntry schema : catalog.schemas()) {
      rows.row()
          .set("oid", schema.oid())
          .set("nspname", schema.name())
          .set("nspowner", schema.ownerOid())
          .set("nspacl", AclColumns.of(catalog, SecuredObject.of(schema)));
    }
  }

  private static void classes(Catalog catalog, RowWriter rows) {
    for (Relation relation : rows.relations(catalog, "oid")) {
      if (!isWanted(rows, relation.oid(), relation.name())) {
        continue;
      }
      char kind = kind(catalog, relation);
      RowSecurityEntry security = catalog.rowSecurity(relation.oid());
      common(catalog, rows, relation.oid(), relation.schemaOid(), relation.name(), kind)
          .set("reltype", RowTypes.oid(relation))
          .set("relfilenode", RelationStorageEntry.fileNode(catalog, relation))
          .set("reloftype", TypedTableEntry.typeOf(catalog, relation.oid()))
          .set("relowner", SecuredObject.owner(catalog, relation))
          .set("relacl", AclColumns.of(catalog, SecuredObject.of(catalog, relation)))
          .set("relnatts", numbers(relation))
          .set("relpages", kind == 'S' ? 1 : analysis(catalog, relation.oid()).pages())
          .set("reltuples", kind == 'S' ? 1f : (float) analysis(catalog, relation.oid()).rows())
          .set("relhastriggers", hasTriggers(catalog, relation))
          .set("relhasindex", !SystemIndexes.listed(catalog, relation.oid()).isEmpty())
          .set(
              "relhasrules",
              kind == 'v' || kind == 'm' || !catalog.all(RuleEntry.class, relation.oid()).isEmpty())
          .set(
              "relhassubclass",
              !catalog.children(relation.oid()).isEmpty()
                  || (relation instanceof TableEntry parent && parent.hypertable() != null))
          .set("relispartition", bound(catalog, relation.oid()) != null)
          .set("relpartbound", bound(catalog, relation.oid()))
          .set("relisshared", SHARED.contains(relation.oid()))
          .set("relreplident", replicaIdentity(catalog, relation))
          .set("relispopulated", isPopulated(catalog, relation))
          .set("relrowsecurity", hasRowSecurity(catalog, relation))
          .set("relforcerowsecurity", security != null && security.isForced())
          .set("reloptions", options(catalog, relation))
          .set("reltoastrelid", toastOid(catalog, relation))
          .set("relchecks", relation instanceof TableEntry table ? table.checks().size() : 0);
    }
    for (TypeEntry type : catalog.definedTypes()) {
      if (type.definition() instanceof TypeEntry.Composite composite) {
        common(catalog, rows, composite.relationOid(), type.schemaOid(), type.name(), 'c')
            .set("reltype", type.oid())
            .set("relowner", type.ownerOid())
            .set("relnatts", composite.lastNumber())
            .set("relreplident", 'n');
      }
    }
    indexes(catalog, rows);
    toastTables(catalog, rows);
  }

  /**
   * Dumps read a table's {@code toast.*} parameters from its TOAST relation, so a table with such
   * parameters has an empty one. Its OID is the number of the table's first storage.
   */
  private static int toastOid(Catalog catalog, Relation relation) {
    StorageSettingsEntry settings = catalog.storageSettings(relation.oid());
    return settings == null
            || settings.toastParameters().isEmpty()
            || catalog.isChunk(relation.oid())
        ? 0
        : relation.oid() + 1;
  }

  private static void toastTables(Catalog catalog, RowWriter rows) {
    for (StorageSettingsEntry settings : catalog.all(StorageSettingsEntry.class)) {
      Relation table =
          settings.toastParameters().isEmpty() ? null : catalog.relation(settings.oid());
      if (table != null && toastOid(catalog, table) != 0) {
        common(
                catalog,
                rows,
                toastOid(catalog, table),
                SystemSchemas.PG_TOAST,
                "pg_toast_" + settings.name(),
                't')
            .set("relowner", SecuredObject.owner(catalog, table))
            .set("reloptions", settings.toastParameters())
            .set("relreplident", 'n');
      }
    }
  }

  private static boolean isWanted(RowWriter rows, int oid, String name) {
    return rows.wants("oid", oid) && rows.wants("relname", name);
  }

  private static void indexes(Catalog catalog, RowWriter rows) {
    for (IndexEntry index : rows.indexes(catalog, "oid")) {
      if (!isWanted(rows, index.oid(), index.name())) {
        continue;
      }
      common(catalog, rows, index.oid(), index.schemaOid(), index.name(), kind(catalog, index))
          .set("relowner", owner(catalog, index))
          .set("relisshared", SHARED.contains(index.tableOid()))
          .set(
              "relpersistence",
              RelationStorageEntry.persistence(catalog, index.schemaOid(), index.tableOid()))
          .set("relhassubclass", !catalog.children(index.oid()).isEmpty())
          .set("relispartition", catalog.inheritance(index.oid()) != null)
          .set("relam", AccessMethodEntry.oidOf(catalog, index.method()))
          .set("relnatts", IndexColumns.count(index))
          .set("relpages", analysis(catalog, index.tableOid()).pages())
          .set("reltuples", (float) Math.max(0, analysis(catalog, index.tableOid()).rows()))
          .set("reloptions", index.parameters().isEmpty() ? null : index.parameters())
          .set("relreplident", 'n');
    }
  }

  private static boolean isPopulated(Catalog catalog, Relation relation) {
    MaterializedViewEntry view = catalog.materializedView(relation.oid());
    return view == null || view.isPopulated();
  }

  private static RowWriter common(
      Catalog catalog, RowWriter rows, int oid, int schema, String name, char kind) {
    return rows.row()
        .set("oid", oid)
        .set("relname", name)
        .set("relnamespace", schema)
        .set("relam", kind == 'r' || kind == 'm' ? TableMethodEntry.methodOf(catalog, oid) : 0)
        .set("reltuples", -1)
        .set("relpersistence", RelationStorageEntry.persistence(catalog, schema, oid))
        .set("reltablespace", RelationStorageEntry.of(catalog, oid).tablespaceOid())
        .set("relkind", kind)
        .set("relispopulated", true);
  }

  private static TableAnalysis analysis(Catalog catalog, int tableOid) {
    StorageSettingsEntry settings = catalog.storageSettings(tableOid);
    return settings == null ? TableAnalysis.NONE : settings.analysis();
  }

  private static int owner(Catalog catalog, IndexEntry index) {
    Relation table = catalog.relation(index.tableOid());
    return table == null ? SYSTEM_OWNER : SecuredObject.owner(catalog, table);
  }

  private static @Nullable List<String> options(Catalog catalog, Relation relation) {
    StorageSettingsEntry settings = catalog.storageSettings(relation.oid());
    List<String> options =
        relation instanceof ViewEntry view
            ? view.options()
            : settings == null ? List.of() : settings.parameters();
    return options.isEmpty() ? null : options;
  }

  private static char replicaIdentity(Catalog catalog, Relation relation) {
    if (!(relation instanceof TableEntry) || ForeignTableEntry.isOne(catalog, relation)) {
      return 'n';
    }
    StorageSettingsEntry settings = catalog.storageSettings(relation.oid());
    return settings == null ? StorageSettingsEntry.BY_PRIMARY_KEY : settings.replicaIdentity();
  }

  /** The bound of a partition; null for others. */
  private static @Nullable String bound(Catalog catalog, int oid) {
    InheritanceEntry inheritance = catalog.inheritance(oid);
    PartitionBound bound = inheritance == null ? null : inheritance.bound();
    return bound == null ? null : bound.sql();
  }

  private static char kind(Catalog catalog, IndexEntry index) {
    return catalog.partitionKey(index.tableOid()) == null ? 'i' : 'I';
  }

  /** {@code pg_class.relkind} of a relation. */
  static char kind(Catalog catalog, Relation relation) {
    return switch (relation) {
      case TableEntry table when catalog.materializedView(table.oid()) != null -> 'm';
      case TableEntry table when catalog.partitionKey(table.oid()) != null -> 'p';
      case TableEntry table when table.schemaOid() == SystemSchemas.PG_TOAST -> 't';
      case TableEntry table when ForeignTableEntry.isOne(catalog, table) -> 'f';
      case TableEntry _, ChunkRelation _ -> 'r';
      case ViewEntry _ -> 'v';
      case SequenceEntry _ -> 'S';
      case SystemRelation system -> system.isView() ? 'v' : 'r';
    };
  }

  /** Column numbers used, dropped columns included. */
  static int numbers(Relation relation) {
    return switch (relation) {
      case TableEntry table -> table.lastColumnNumber();
      case ChunkRelation chunk -> chunk.table().lastColumnNumber();
      default -> relation.columns().size();
    };
  }

  /** Whether triggers, or the foreign keys that PostgreSQL keeps by them, concern a relation. */
  static boolean hasTriggers(Catalog catalog, Relation relation) {
    return ForeignKeyRows.concern(catalog, relation.oid())
        || !catalog.triggers(relation.oid()).isEmpty();
  }
}
