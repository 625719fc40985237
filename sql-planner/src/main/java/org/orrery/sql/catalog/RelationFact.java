package org.orrery.sql.catalog;

/**
 * Something that is known of some relations, kept under the relation's OID. No system catalog lists
 * it as an object, and it goes with its relation.
 */
public sealed interface RelationFact extends ObjectEntry
    permits ForeignTableEntry,
        RelationStorageEntry,
        TypedTableEntry,
        TableMethodEntry,
        AttachedTablespaceEntry,
        DistributionEntry {

  @Override
  default String name() {
    return Integer.toUnsignedString(oid());
  }

  @Override
  default int classOid() {
    return 0;
  }

  @Override
  int kind();

  @Override
  default int namespace() {
    return oid();
  }
}
