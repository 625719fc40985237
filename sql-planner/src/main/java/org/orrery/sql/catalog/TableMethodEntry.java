package org.orrery.sql.catalog;

/**
 * Records that a table or materialized view is listed under a user's access method.
 *
 * @param oid the relation's OID
 */
public record TableMethodEntry(int oid, int methodOid) implements RelationFact {

  private static final int KIND = 43;

  /** {@code pg_class.relam} of a table or materialized view. */
  public static int methodOf(Catalog catalog, int relationOid) {
    TableMethodEntry entry = catalog.find(TableMethodEntry.class, relationOid);
    return entry == null ? AccessMethodEntry.HEAP.oid() : entry.methodOid;
  }

  @Override
  public void declare(Edges edges) {
    edges
        .from(ObjectAddress.relation(oid))
        .on(ObjectAddress.of(SystemClasses.PG_AM, methodOid), Dependency.Kind.NORMAL);
  }

  @Override
  public int kind() {
    return KIND;
  }
}
