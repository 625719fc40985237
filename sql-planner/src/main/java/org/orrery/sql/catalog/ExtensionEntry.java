package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.codec.StoredIfSet;
import org.orrery.sql.function.FunctionDef;

/**
 * An {@link AvailableExtension} that was created.
 *
 * @param schemaOid the schema that its functions are called in
 * @param createdMicros when, µs since 1970
 * @param uuid a UUID of its own, as text
 * @param exportedUuid another
 * @param ownerOid 0 for {@code timescaledb} and where none was kept: the database's owner counts
 * @param altered what ALTER FUNCTION has made of its functions, by their OIDs
 * @param given its built-in members that have got another owner; null for none
 */
public record ExtensionEntry(
    int oid,
    String name,
    int schemaOid,
    String version,
    long createdMicros,
    String uuid,
    String exportedUuid,
    int ownerOid,
    Map<Integer, Traits> altered,
    @StoredIfSet @Nullable List<Given> given)
    implements CatalogEntry {

  /** PostgreSQL creates it in every database; schema files of applications ask for it. */
  static final ExtensionEntry PLPGSQL =
      new ExtensionEntry(
          13_559,
          AvailableExtension.PLPGSQL.sqlName(),
          SystemSchemas.PG_CATALOG,
          AvailableExtension.PLPGSQL.version(),
          0,
          "",
          "",
          0,
          Map.of(),
          null);

  /** The extension that hypertables belong to. */
  public static final String TIMESCALEDB = "timescaledb";

  public ExtensionEntry {
    altered = Map.copyOf(altered);
    given = given == null || given.isEmpty() ? null : List.copyOf(given);
  }

  /** A member, and the role that ALTER … OWNER TO has given it to. */
  public record Given(int classOid, int oid, int ownerOid) {
    ObjectAddress member() {
      return ObjectAddress.of(classOid, oid);
    }
  }

  /** The owner of a built-in object, which is the first superuser unless it was given away. */
  public static int ownerOfBuiltIn(Catalog catalog, int classOid, int oid) {
    for (ExtensionEntry extension : catalog.extensions()) {
      for (Given each : extension.givenMembers()) {
        if (each.classOid() == classOid && each.oid() == oid) {
          return each.ownerOid();
        }
      }
    }
    return SystemSchemas.POSTGRES_ROLE;
  }

  List<Given> givenMembers() {
    return given == null ? List.of() : given;
  }

  /** A copy in which a built-in member has another owner. */
  public ExtensionEntry withOwnerOf(ObjectAddress member, int roleOid) {
    var all = new ArrayList<>(givenMembers());
    all.removeIf(each -> each.member().equals(member));
    if (roleOid != SystemSchemas.POSTGRES_ROLE) {
      all.add(new Given(member.classOid(), member.oid(), roleOid));
    }
    return new ExtensionEntry(
        oid, name, schemaOid, version, createdMicros, uuid, exportedUuid, ownerOid, altered, all);
  }

  /** What a function promises. */
  public record Traits(FunctionDef.Volatility volatility, boolean isLeakproof) {}

  /** Whether every database has it for good. */
  public boolean isBuiltIn() {
    return oid == PLPGSQL.oid;
  }

  /** Whether ALTER EXTENSION may move it to another schema. */
  public boolean isRelocatable() {
    AvailableExtension available = AvailableExtension.find(name);
    return available != null && available.isRelocatable();
  }

  /**
   * The schema that catalogs show it in. {@code timescaledb} outlives its schema while it is in
   * use; it then counts as in {@code public}, or else in {@code pg_catalog}. pg_dump passes over an
   * extension without a schema.
   */
  public int shownSchemaOid(Catalog catalog) {
    SchemaEntry own = catalog.schema(schemaOid);
    SchemaEntry shown = own == null ? catalog.schema("public") : own;
    return shown == null ? SystemSchemas.PG_CATALOG : shown.oid();
  }

  /** A copy in another schema. */
  public ExtensionEntry withSchema(int schema) {
    return new ExtensionEntry(
        oid, name, schema, version, createdMicros, uuid, exportedUuid, ownerOid, altered, given);
  }

  /** A copy of another owner. */
  public ExtensionEntry withOwner(int roleOid) {
    return new ExtensionEntry(
        oid, name, schemaOid, version, createdMicros, uuid, exportedUuid, roleOid, altered, given);
  }

  /** A copy in which a function promises something else. */
  public ExtensionEntry with(int functionOid, Traits traits) {
    var all = new HashMap<>(altered);
    all.put(functionOid, traits);
    return new ExtensionEntry(
        oid, name, schemaOid, version, createdMicros, uuid, exportedUuid, ownerOid, all, given);
  }
}
