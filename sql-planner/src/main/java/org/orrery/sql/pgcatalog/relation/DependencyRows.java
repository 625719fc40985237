package org.orrery.sql.pgcatalog.relation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkCatalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.KeyTrigger;
import org.orrery.sql.pgcatalog.RowWriter;

/**
 * {@code pg_depend} and {@code pg_shdepend}, which show the dependency graph, and the rules by
 * which views depend on what they read.
 */
final class DependencyRows {

  private DependencyRows() {}

  static void addTo(Fillers to) {
    to.described("pg_depend", DependencyRows::dependencies, "objid");
    to.pg("pg_shdepend", DependencyRows::shared);
  }

  private static void dependencies(Catalog catalog, RowWriter rows) {
    if (catalog instanceof ChunkCatalog) {
      for (Relation chunk : catalog.relations()) {
        ChunkRelation found = catalog.chunkOf(chunk.oid());
        if (found != null) {
          row(
              rows,
              new Dependency(
                  ObjectAddress.relation(chunk.oid()),
                  ObjectAddress.of(found.table()),
                  Dependency.Kind.NORMAL));
        }
      }
      return;
    }
    catalog
        .dependencies()
        .all()
        .filter(edge -> !edge.isShared() && edge.kind() != Dependency.Kind.COMPANION)
        .filter(edge -> isWanted(rows, edge) && isListed(catalog, edge.dependent()))
        .forEach(edge -> row(rows, edge).set("refobjsubid", edge.referenced().part()));
    // The graph lacks this edge, so that hypertables outlive the schema. pg_dump orders by it.
    ExtensionEntry timescaledb = catalog.extension(ExtensionEntry.TIMESCALEDB);
    SchemaEntry home =
        timescaledb == null ? null : catalog.schema(timescaledb.shownSchemaOid(catalog));
    if (timescaledb != null && home != null && home.oid() != SystemSchemas.PG_CATALOG) {
      row(
          rows,
          new Dependency(
              ObjectAddress.of(timescaledb), ObjectAddress.of(home), Dependency.Kind.NORMAL));
    }
    for (KeyTrigger each : KeyTrigger.all(catalog)) {
      var edge =
          new Dependency(
              ObjectAddress.of(SystemClasses.PG_TRIGGER, each.oid()),
              ObjectAddress.of(each.key()),
              Dependency.Kind.INTERNAL);
      if (isWanted(rows, edge)) {
        row(rows, edge);
      }
    }
  }

  private static boolean isWanted(RowWriter rows, Dependency edge) {
    return rows.wants("refobjid", edge.referenced().oid())
        && rows.wants("objid", edge.dependent().shown().oid());
  }

  /**
   * Whether another catalog has a row for an object. A hypertable's dimensions have none, and the
   * tables of jobs have none before TimescaleDB's extension is created.
   */
  private static boolean isListed(Catalog catalog, ObjectAddress object) {
    if (object.classOid() == SystemClasses.PG_PARTITIONED_TABLE) {
      return false;
    }
    return catalog.extension(ExtensionEntry.TIMESCALEDB) != null
        || !(catalog.dependencies().holder(object) instanceof Relation holder
            && SystemSchemas.isTimescaledb(holder.schemaOid()));
  }

  /** The edges to roles, of this database's objects and of the databases. */
  private static void shared(Catalog catalog, RowWriter rows) {
    for (Dependency edge : catalog.dependencies().all().filter(Dependency::isShared).toList()) {
      boolean isOfAll = SystemClasses.isShared(edge.dependent().classOid());
      row(rows, edge).set("dbid", isOfAll ? 0 : catalog.database().oid());
    }
  }

  @CanIgnoreReturnValue
  private static RowWriter row(RowWriter rows, Dependency edge) {
    ObjectAddress dependent = edge.dependent().shown();
    return rows.row()
        .set("classid", dependent.classOid())
        .set("objid", dependent.oid())
        .set("objsubid", dependent.part())
        .set("refclassid", edge.referenced().classOid())
        .set("refobjid", edge.referenced().oid())
        .set("deptype", edge.kind().code());
  }
}
