package org.orrery.sql.catalog;

import java.util.List;
import java.util.Set;
import org.orrery.data.type.Oids;

/**
 * OIDs of the objects that every database has from its first start. PostgreSQL's schemas have the
 * OIDs of version 15; OIDs from 14000 to 14999 are Orrery's, since PostgreSQL uses none of them.
 */
public final class SystemSchemas {

  /** The superuser made at first start. */
  public static final int POSTGRES_ROLE = 10;

  /** Name of the superuser made at first start. */
  public static final String POSTGRES = "postgres";

  /** The one database. */
  public static final int POSTGRES_DATABASE = 5;

  /** Built-in relations, functions and types. */
  public static final int PG_CATALOG = 11;

  /** PostgreSQL's out-of-line storage; empty here. */
  public static final int PG_TOAST = 99;

  /** Where tables go by default. */
  public static final int PUBLIC = 2200;

  /** The standard's catalog views. */
  public static final int INFORMATION_SCHEMA = 13207;

  /** TimescaleDB's catalog tables. */
  public static final int TIMESCALEDB_CATALOG = 14001;

  /** TimescaleDB's internal functions. */
  public static final int TIMESCALEDB_FUNCTIONS = 14002;

  /** Chunks. */
  public static final int TIMESCALEDB_INTERNAL = 14003;

  /** TimescaleDB's cache markers; empty here. */
  public static final int TIMESCALEDB_CACHE = 14004;

  /** TimescaleDB's configuration. */
  public static final int TIMESCALEDB_CONFIG = 14005;

  /** TimescaleDB's views for users. */
  public static final int TIMESCALEDB_INFORMATION = 14006;

  /** TimescaleDB's experimental API. */
  public static final int TIMESCALEDB_EXPERIMENTAL = 14007;

  /** Name of the schema of the toolkit's experimental functions. */
  public static final String TOOLKIT_SCHEMA = "toolkit_experimental";

  /** That schema, which a database has while it has the toolkit. */
  public static final SchemaEntry TOOLKIT = schema(13_999, TOOLKIT_SCHEMA);

  /** Name of the schema of TimescaleDB's catalog. */
  public static final String CATALOG_SCHEMA = "_timescaledb_catalog";

  /** Name of the schema that chunks appear in. */
  public static final String CHUNK_SCHEMA = "_timescaledb_internal";

  /** What the catalog holds before anyone created anything. */
  static final List<CatalogEntry> INITIAL =
      List.of(
          RoleEntry.of(POSTGRES_ROLE, POSTGRES, Set.of(RoleEntry.Attribute.values())),
          schema(PG_CATALOG, "pg_catalog"),
          schema(PG_TOAST, "pg_toast"),
          new SchemaEntry(PUBLIC, "public", PredefinedRoles.DATABASE_OWNER),
          schema(INFORMATION_SCHEMA, "information_schema"),
          schema(TIMESCALEDB_CATALOG, CATALOG_SCHEMA),
          schema(TIMESCALEDB_FUNCTIONS, "_timescaledb_functions"),
          schema(TIMESCALEDB_INTERNAL, CHUNK_SCHEMA),
          schema(TIMESCALEDB_CACHE, "_timescaledb_cache"),
          schema(TIMESCALEDB_CONFIG, "_timescaledb_config"),
          schema(TIMESCALEDB_INFORMATION, "timescaledb_information"),
          schema(TIMESCALEDB_EXPERIMENTAL, "timescaledb_experimental"));

  private SystemSchemas() {}

  private static SchemaEntry schema(int oid, String name) {
    return new SchemaEntry(oid, name, POSTGRES_ROLE);
  }

  /** Whether a schema belongs to TimescaleDB, whose schemas catalogs show once it was created. */
  public static boolean isTimescaledb(int schemaOid) {
    return schemaOid >= TIMESCALEDB_CATALOG && schemaOid <= TIMESCALEDB_EXPERIMENTAL;
  }

  /** Whether a schema belongs to the system, so that it cannot be dropped. */
  public static boolean isSystem(int schemaOid) {
    return schemaOid != PUBLIC && schemaOid > 0 && schemaOid < Oids.FIRST_OF_USERS;
  }

  /** Whether a relation came with the extension {@code timescaledb}. */
  static boolean isOfExtension(int relationOid) {
    return relationOid >= 14_000 && relationOid < 15_000;
  }
}
