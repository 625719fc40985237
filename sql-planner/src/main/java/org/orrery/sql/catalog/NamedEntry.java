package org.orrery.sql.catalog;

/** An object with an owner, which ALTER can rename, give away and, if it is in a schema, move. */
public sealed interface NamedEntry extends ObjectEntry
    permits SubscriptionEntry,
        EventTriggerEntry,
        PublicationEntry,
        WrapperEntry,
        ServerEntry,
        TablespaceEntry,
        AccessMethodEntry,
        LanguageEntry,
        OperatorGroupEntry,
        TextObjectEntry {

  /** What messages call the sort. */
  String noun();

  /** A copy with another namespace, name or owner. */
  NamedEntry withPlace(int newNamespace, String newName, int newOwnerOid);

  @Override
  default ObjectEntry ownedBy(int roleOid) {
    return withPlace(namespace(), name(), roleOid);
  }

  @Override
  default String describe(ObjectAddress object, ObjectNaming naming) {
    return noun() + " " + name();
  }
}
