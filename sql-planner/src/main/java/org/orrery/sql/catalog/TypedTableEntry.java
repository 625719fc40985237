package org.orrery.sql.catalog;

/**
 * Records that a table has the attributes of a composite type as its columns: CREATE TABLE … OF.
 *
 * @param oid the table's OID
 */
public record TypedTableEntry(int oid, int typeOid) implements RelationFact {

  private static final int KIND = 41;

  /** {@code pg_class.reloftype} of a relation; 0 for all but typed tables. */
  public static int typeOf(Catalog catalog, int relationOid) {
    TypedTableEntry entry = catalog.find(TypedTableEntry.class, relationOid);
    return entry == null ? 0 : entry.typeOid;
  }

  @Override
  public void declare(Edges edges) {
    edges.from(ObjectAddress.relation(oid)).onType(typeOid);
  }

  @Override
  public int kind() {
    return KIND;
  }
}
