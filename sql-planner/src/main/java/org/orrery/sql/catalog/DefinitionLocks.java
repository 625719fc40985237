package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;

/**
 * The locks of one change of the catalog. They make a transaction wait where its commit, or another
 * one's, would otherwise fail or leave an object without its schema.
 *
 * <pre>
 * an entry that the change depends on      ROW SHARE
 * an entry that it writes, a new name      EXCLUSIVE
 * an entry that it removes                 ACCESS EXCLUSIVE
 * </pre>
 */
public final class DefinitionLocks {

  /** The 64-bit prime of the hash FNV. */
  private static final long PRIME = 0x100000001b3L;

  private final Catalog catalog;
  private final List<HeldLock> locks = new ArrayList<>();

  DefinitionLocks(Catalog catalog) {
    this.catalog = catalog;
  }

  void add(CatalogObject.Key key, LockMode mode) {
    locks.add(new HeldLock(tag(catalog, key.kind(), key.oid(), "\0"), mode));
  }

  void add(UniqueName name) {
    locks.add(new HeldLock(tag(catalog, name), LockMode.EXCLUSIVE));
  }

  /** The locks in an order that all sessions share, so that two changes do not deadlock. */
  List<HeldLock> inOrder() {
    locks.sort(Comparator.comparingLong(lock -> ((LockTag.Definition) lock.tag()).hash()));
    return locks;
  }

  /** The lock of a name in a catalog's database. */
  public static LockTag tag(Catalog catalog, UniqueName name) {
    return tag(catalog, name.kind(), name.namespace(), name.name());
  }

  private static LockTag tag(Catalog catalog, int kind, int oid, String name) {
    long hash = DatabaseKeys.isShared(kind) ? 1 : catalog.database().oid();
    hash = ((hash * PRIME) ^ kind) * PRIME;
    hash = (hash ^ oid) * PRIME;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * PRIME;
    }
    return new LockTag.Definition(hash);
  }
}
