package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;

/**
 * The schemas that unqualified names are looked up in: the session's temporary tables, then {@code
 * pg_catalog}, each unless the setting names it, then what the setting names.
 *
 * @param schemaOids in order, existing ones only
 * @param temporary the schema of the session's temporary tables; null when there is none
 * @param creation name of the schema that new objects go to, {@code pg_temp} for the session's own;
 *     null when the setting names no schema that exists
 * @param isOfCatalog whether names are of text that the catalog keeps: they mean what is built in,
 *     whoever reads the text, since users' objects are named there by OID
 */
public record SearchPath(
    List<Integer> schemaOids,
    @Nullable SchemaEntry temporary,
    @Nullable String creation,
    boolean isOfCatalog) {

  public SearchPath {
    schemaOids = List.copyOf(schemaOids);
  }

  /** A path for text that no session wrote. */
  public SearchPath(List<Integer> schemaOids) {
    this(schemaOids, null, null, false);
  }

  /**
   * The path for text that the catalog keeps, and for the server's own statements. The session's
   * schemas come last, for texts of former versions, which may name users' objects without schema.
   */
  public SearchPath ofCatalog() {
    var oids = new ArrayList<>(withoutTemporary().schemaOids);
    oids.removeIf(oid -> oid == SystemSchemas.PG_CATALOG);
    oids.addFirst(SystemSchemas.PG_CATALOG);
    return new SearchPath(oids, temporary, creation, true);
  }

  /**
   * The path for text about an object: users' functions that a former version has named without
   * schema are looked up beside the object first.
   */
  public SearchPath ofCatalog(int schemaOid) {
    var oids = new ArrayList<>(ofCatalog().schemaOids);
    oids.removeIf(oid -> oid == schemaOid);
    oids.add(Math.min(1, oids.size()), schemaOid);
    return new SearchPath(oids, temporary, creation, true);
  }

  /** A schema by name; {@code pg_temp} is the session's own. */
  public @Nullable SchemaEntry schema(Catalog catalog, String name) {
    return name.equals(TemporaryObjects.ALIAS) ? temporary : catalog.schema(name);
  }

  /**
   * Whether a statement about a table reaches one of its descendants. It leaves out the temporary
   * children that other sessions have made.
   */
  public boolean reaches(Catalog catalog, TableEntry root, TableEntry descendant) {
    int schemaOid = descendant.schemaOid();
    return schemaOid == root.schemaOid()
        || (temporary != null && schemaOid == temporary.oid())
        || !TemporaryObjects.isTemporary(catalog, schemaOid);
  }

  /** The path for functions, which bare names never find among temporary objects. */
  public SearchPath withoutTemporary() {
    SchemaEntry own = temporary;
    return own == null
        ? this
        : new SearchPath(
            schemaOids.stream().filter(oid -> oid != own.oid()).toList(),
            own,
            creation,
            isOfCatalog);
  }

  /** The first relation of that name, or null. */
  public @Nullable Relation relation(Catalog catalog, String name) {
    for (int schemaOid : schemaOids) {
      Relation relation = catalog.relation(schemaOid, name);
      if (relation != null) {
        return relation;
      }
    }
    return null;
  }

  /** The type of a possibly qualified name, or null. */
  public @Nullable SqlType type(Catalog catalog, List<String> names) {
    if (names.size() == 1) {
      return type(catalog, names.getFirst());
    }
    SchemaEntry schema = schema(catalog, names.get(names.size() - 2));
    return schema == null ? null : catalog.type(schema.name(), names.getLast());
  }

  /**
   * The type that a name without a schema means; null for none. An extension's types are found from
   * every path, but a type that the path leads to comes first.
   */
  public @Nullable SqlType type(Catalog catalog, String name) {
    SqlType ofExtension = null;
    for (int oid : schemaOids()) {
      SchemaEntry schema = catalog.schema(oid);
      SqlType type = schema == null ? null : catalog.type(schema.name(), name);
      if (type != null
          && oid == SystemSchemas.PG_CATALOG
          && AvailableExtension.ofType(type.oid()) != null) {
        ofExtension = type;
      } else if (type != null) {
        return type;
      }
    }
    return ofExtension;
  }
}
