package org.orrery.sql.catalog;

/**
 * An entry that says itself how it is kept. A new sort of object is a record that implements this
 * interface. The catalog then stores it, copies it with its database, finds it ({@link
 * Catalog#find}, {@link Catalog#all}), and removes its comment and privileges with it.
 */
public sealed interface ObjectEntry extends CatalogEntry
    permits ParameterEntry,
        RelationFact,
        RuleEntry,
        NamedEntry,
        PublishedTableEntry,
        PublishedSchemaEntry,
        UserMappingEntry,
        CastEntry,
        TransformEntry,
        ExtensionLinkEntry,
        ChunkEntry,
        KeptOidEntry,
        OperatorEntry {

  /** The OID of the system catalog that lists the object; 0 when none does. */
  int classOid();

  /**
   * The number that the store keeps this sort under. OIDs, and names in a namespace, are unique
   * within a kind. A sort without a system catalog takes a free number from {@link CatalogKeys}.
   */
  default int kind() {
    return CatalogKeys.OF_CLASS | classOid();
  }

  /**
   * The OID of the schema, relation or other object in which the name is unique; 0 for the whole
   * database. An entry in a relation is removed with the relation.
   */
  default int namespace() {
    return 0;
  }

  /** The name, with whatever else tells objects of one name apart. */
  default String storedName() {
    return name();
  }

  /** The OID of the role that owns the object; 0 for a sort without owners. */
  default int ownerOid() {
    return 0;
  }

  /**
   * Tells {@link Dependencies} what the object needs, beside its namespace and its owner. The entry
   * may declare further objects that it holds.
   */
  default void declare(Edges edges) {}

  /** The object, or another that the entry holds, in words: {@code rule r on table t}. */
  default String describe(ObjectAddress object, ObjectNaming naming) {
    return name();
  }

  /** The entry without one of the further objects that it holds. */
  default ObjectEntry without(ObjectAddress object) {
    return this;
  }

  /** The entry of another owner; a sort with owners overrides this. */
  default ObjectEntry ownedBy(int roleOid) {
    return this;
  }
}
