package org.orrery.sql.pgcatalog.function;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.SystemSchemas;

/**
 * The catalogs whose rows are objects, and how their objects are named.
 *
 * @param catalog its name in {@code pg_catalog}
 * @param kind what its objects are called
 * @param nameColumn the column of an object's name; null where the name is not enough
 * @param schemaColumn the column of an object's schema; null for objects without one
 */
record ObjectClass(
    String catalog, String kind, @Nullable String nameColumn, @Nullable String schemaColumn) {

  static final List<ObjectClass> ALL =
      List.of(
          special("pg_class", "relation"),
          special("pg_proc", "routine"),
          special("pg_type", "type"),
          special("pg_cast", "cast"),
          special("pg_constraint", "constraint"),
          special("pg_attrdef", "default value"),
          special("pg_operator", "operator"),
          special("pg_opclass", "operator class"),
          special("pg_opfamily", "operator family"),
          special("pg_amop", "operator of access method"),
          special("pg_amproc", "function of access method"),
          special("pg_rewrite", "rule"),
          special("pg_trigger", "trigger"),
          special("pg_policy", "policy"),
          special("pg_largeobject", "large object"),
          special("pg_user_mapping", "user mapping"),
          special("pg_default_acl", "default acl"),
          special("pg_publication_rel", "publication relation"),
          special("pg_publication_namespace", "publication namespace"),
          special("pg_transform", "transform"),
          inSchema("pg_collation", "collation", "coll"),
          inSchema("pg_conversion", "conversion", "con"),
          inSchema("pg_statistic_ext", "statistics object", "stx"),
          inSchema("pg_ts_parser", "text search parser", "prs"),
          inSchema("pg_ts_dict", "text search dictionary", "dict"),
          inSchema("pg_ts_template", "text search template", "tmpl"),
          inSchema("pg_ts_config", "text search configuration", "cfg"),
          named("pg_language", "language", "lanname"),
          named("pg_am", "access method", "amname"),
          named("pg_namespace", "schema", "nspname"),
          named("pg_authid", "role", "rolname"),
          named("pg_database", "database", "datname"),
          named("pg_tablespace", "tablespace", "spcname"),
          named("pg_foreign_data_wrapper", "foreign-data wrapper", "fdwname"),
          named("pg_foreign_server", "server", "srvname"),
          named("pg_extension", "extension", "extname"),
          named("pg_event_trigger", "event trigger", "evtname"),
          named("pg_parameter_acl", "parameter ACL", "parname"),
          named("pg_publication", "publication", "pubname"),
          named("pg_subscription", "subscription", "subname"));

  private static ObjectClass special(String catalog, String kind) {
    return new ObjectClass(catalog, kind, null, null);
  }

  private static ObjectClass named(String catalog, String kind, String column) {
    return new ObjectClass(catalog, kind, column, null);
  }

  private static ObjectClass inSchema(String catalog, String kind, String prefix) {
    return new ObjectClass(catalog, kind, prefix + "name", prefix + "namespace");
  }

  /** The class whose objects are of a kind; null for none. */
  static @Nullable ObjectClass ofKind(String kind) {
    return ALL.stream().filter(each -> each.kind.equals(kind)).findFirst().orElse(null);
  }

  /**
   * The class of a catalog's OID.
   *
   * @throws OrreryException {@code XX000} when the relation holds no objects, as in PostgreSQL
   */
  static ObjectClass of(Catalog in, int classOid) {
    return ALL.stream()
        .filter(each -> each.oid(in) == classOid)
        .findFirst()
        .orElseThrow(
            () ->
                OrreryException.uncoded(
                    "unrecognized object class: %s", Integer.toUnsignedString(classOid)));
  }

  /** The catalog's OID. */
  int oid(Catalog in) {
    return Objects.requireNonNull(in.relation(SystemSchemas.PG_CATALOG, catalog)).oid();
  }

  /** The relation that every role may read the objects' names in. */
  String readable() {
    return catalog.equals("pg_authid") ? "pg_roles" : catalog;
  }
}
