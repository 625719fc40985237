package org.orrery.sql.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.orrery.data.type.SqlType;

/**
 * A name that only one object of a database may have. A transaction locks the names that it gives,
 * so another one that wants the same name waits for its end.
 *
 * @param kind a number of {@link CatalogKeys}
 * @param namespace OID of the schema or table in which the name is unique; 0 for none
 */
public record UniqueName(int kind, int namespace, String name) {

  static UniqueName of(CatalogEntry entry) {
    // Each table has a type of its name.
    int kind = entry instanceof TypeEntry ? CatalogKeys.RELATION : CatalogKeys.of(entry).kind();
    return new UniqueName(kind, CatalogKeys.namespace(entry), CatalogKeys.name(entry));
  }

  /** The name of a table, view, index, sequence or type. */
  public static UniqueName ofRelation(int schemaOid, String name) {
    return new UniqueName(CatalogKeys.RELATION, schemaOid, name);
  }

  /** The name of a function or procedure with certain inputs. */
  public static UniqueName ofRoutine(int schemaOid, String name, List<SqlType> inputs) {
    return new UniqueName(CatalogKeys.ROUTINE, schemaOid, CatalogKeys.routineName(name, inputs));
  }

  /** What stands for the next version of a table, which two CREATE INDEX would both write. */
  public static UniqueName ofNextVersion(TableEntry table) {
    return new UniqueName(CatalogKeys.RELATION, table.oid(), "");
  }

  /** Whether an object has this name; looks at every entry. */
  public boolean isTaken(CatalogValue catalog) {
    return Stream.concat(catalog.ownEntries().stream(), catalog.sharedEntries().stream())
        .anyMatch(entry -> equals(of(entry)));
  }
}
