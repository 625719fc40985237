package org.orrery.sql.catalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What makes a table a foreign table. The table has a storage, which stays empty: no wrapper has a
 * handler, so users can neither read nor write it.
 *
 * @param oid the table's OID
 * @param options each as {@code name=value}
 * @param columnOptions likewise, by the columns' numbers
 */
public record ForeignTableEntry(
    int oid, int serverOid, List<String> options, Map<Integer, List<String>> columnOptions)
    implements RelationFact {

  private static final int KIND = 21;

  public ForeignTableEntry {
    options = List.copyOf(options);
    columnOptions = Map.copyOf(columnOptions);
  }

  /** Whether a relation is a foreign table. */
  public static boolean isOne(Catalog catalog, Relation relation) {
    return catalog.find(ForeignTableEntry.class, relation.oid()) != null;
  }

  /** Refuses to read or write a foreign table. */
  public static void requireLocal(Catalog catalog, Relation relation) {
    ForeignTableEntry foreign = catalog.find(ForeignTableEntry.class, relation.oid());
    if (foreign != null) {
      throw foreign.server(catalog).wrapper(catalog).noHandler();
    }
  }

  /** The options of a column of any relation; null when it has none. */
  public static @Nullable List<String> ofColumn(Catalog catalog, int relationOid, int number) {
    ForeignTableEntry foreign = catalog.find(ForeignTableEntry.class, relationOid);
    List<String> options = foreign == null ? null : foreign.columnOptions.get(number);
    return options == null || options.isEmpty() ? null : options;
  }

  /** The server. */
  public ServerEntry server(Catalog catalog) {
    return Objects.requireNonNull(catalog.find(ServerEntry.class, serverOid));
  }

  @Override
  public int kind() {
    return KIND;
  }

  @Override
  public void declare(Edges edges) {
    edges
        .from(ObjectAddress.relation(oid))
        .on(ObjectAddress.of(SystemClasses.PG_FOREIGN_SERVER, serverOid), Dependency.Kind.NORMAL);
  }
}
