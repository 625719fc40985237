package org.orrery.sql.catalog;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.orrery.base.list.Each;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.CatalogObject;

/**
 * How one store keeps the objects of several databases: the kind of an object has its database's
 * number in the upper half. Roles, databases and what is about them belong to all and have 0 there,
 * as have the objects of the first database.
 */
final class DatabaseKeys {

  private static final int SHIFT = 16;
  private static final int KIND_MASK = (1 << SHIFT) - 1;

  private static final Set<Integer> SHARED =
      Set.of(
          CatalogKeys.ROLE,
          CatalogKeys.DATABASE,
          CatalogKeys.MEMBERSHIP,
          CatalogKeys.ROLE_SETTINGS,
          SystemClasses.PG_AUTHID,
          SystemClasses.PG_DATABASE,
          CatalogKeys.ACL | SystemClasses.PG_DATABASE,
          SystemClasses.PG_TABLESPACE,
          CatalogKeys.OF_CLASS | SystemClasses.PG_TABLESPACE,
          CatalogKeys.TABLESPACE_ACL,
          CatalogKeys.OF_CLASS | SystemClasses.PG_PARAMETER_ACL,
          CatalogKeys.ACL | SystemClasses.PG_PARAMETER_ACL);

  private DatabaseKeys() {}

  /** Whether objects of a stored kind belong to all databases. */
  static boolean isShared(int kind) {
    return SHARED.contains(kind);
  }

  /** Whether a database sees a stored object. */
  static boolean concerns(CatalogObject.Key stored, int database) {
    return isShared(stored.kind()) || database(stored) == database;
  }

  /** The number of the database that a stored object belongs to. */
  static int database(CatalogObject.Key stored) {
    return stored.kind() >>> SHIFT;
  }

  /** A stored key as its database knows it. */
  static CatalogObject.Key plain(CatalogObject.Key stored) {
    return new CatalogObject.Key(stored.kind() & KIND_MASK, stored.oid());
  }

  static CatalogObject plain(CatalogObject stored) {
    return new CatalogObject(
        plain(stored.key()), stored.namespace(), stored.name(), stored.body(), stored.version());
  }

  /** A database's key as it is stored. */
  static CatalogObject.Key stored(int database, CatalogObject.Key key) {
    return isShared(key.kind())
        ? key
        : new CatalogObject.Key(key.kind() | database << SHIFT, key.oid());
  }

  /** An edit of a database's objects as the store takes it. */
  static CatalogEdit stored(int database, CatalogEdit edit) {
    return database == 0
        ? edit
        : new CatalogEdit(
            Each.mapped(
                edit.upserts(),
                each ->
                    new CatalogObject(
                        stored(database, each.key()),
                        each.namespace(),
                        each.name(),
                        each.body(),
                        each.version())),
            Each.mapped(edit.removals(), key -> stored(database, key)),
            edit.readVersions().entrySet().stream()
                .collect(
                    Collectors.toMap(each -> stored(database, each.getKey()), Map.Entry::getValue)),
            edit.createdStorages(),
            edit.droppedStorages(),
            edit.droppedChunks());
  }
}
