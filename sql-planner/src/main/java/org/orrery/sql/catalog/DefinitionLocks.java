package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;

/**
 * The locks of one change of the catalog. They make a transaction wait where its commit, or another
 * one's, would otherwise fail or leave an object without what it needs.
 *
 * <pre>
 * an object that a written entry needs     ACCESS SHARE
 * an entry that the change depends on      ROW SHARE
 * an entry that it writes, a new name      EXCLUSIVE
 * an entry that it removes                 ACCESS EXCLUSIVE
 * </pre>
 */
public final class DefinitionLocks {

  /** The 64-bit prime of the hash FNV. */
  private static final long PRIME = 0x100000001b3L;

  /** The kinds of entries that {@link #neededBy} gives, by their system catalogs. */
  private static final Map<Integer, Integer> KINDS =
      Map.of(
          SystemClasses.PG_CLASS, CatalogKeys.RELATION,
          SystemClasses.PG_PROC, CatalogKeys.ROUTINE,
          SystemClasses.PG_TYPE, CatalogKeys.TYPE,
          SystemClasses.PG_AUTHID, CatalogKeys.ROLE);

  private final Catalog catalog;
  private final List<HeldLock> locks = new ArrayList<>();

  DefinitionLocks(Catalog catalog) {
    this.catalog = catalog;
  }

  void add(CatalogObject.Key key, LockMode mode) {
    locks.add(new HeldLock(tag(catalog, key), mode));
  }

  void add(UniqueName name) {
    locks.add(new HeldLock(tag(catalog, name), LockMode.EXCLUSIVE));
  }

  /** The locks in an order that all sessions share, so that two changes do not deadlock. */
  List<HeldLock> inOrder() {
    locks.sort(Comparator.comparingLong(lock -> ((LockTag.Definition) lock.tag()).hash()));
    return locks;
  }

  /**
   * The relations, routines, types and roles that an entry needs.
   *
   * @param catalog has the entry, and no statement is halfway through changing it
   * @param former the entry that it has replaced, if any; what both need may be left out, because a
   *     DROP of that meets the former entry
   */
  public static Set<CatalogObject.Key> neededBy(
      CatalogValue catalog, CatalogEntry entry, @Nullable CatalogEntry former) {
    Set<String> kept =
        entry instanceof TableEntry after && former instanceof TableEntry before
            ? textsWithSameMeaning(before, after)
            : Set.of();
    Set<CatalogObject.Key> needed = new LinkedHashSet<>();
    for (Dependency edge : EntryEdges.of(catalog, entry, kept).edges()) {
      Integer kind = KINDS.get(edge.referenced().classOid());
      if (kind != null) {
        needed.add(new CatalogObject.Key(kind, edge.referenced().oid()));
      }
    }
    needed.removeIf(key -> catalog.entry(key) == null);
    return needed;
  }

  /** A table's former defaults and checks; none if a column's type has changed. */
  private static Set<String> textsWithSameMeaning(TableEntry before, TableEntry after) {
    Map<String, Integer> types = new HashMap<>();
    Set<String> texts = new HashSet<>();
    for (ColumnEntry column : before.columns()) {
      types.put(column.name(), column.declaredOid());
      if (column.defaultSql() != null) {
        texts.add(column.defaultSql());
      }
    }
    for (ColumnEntry column : after.columns()) {
      if (types.getOrDefault(column.name(), column.declaredOid()) != column.declaredOid()) {
        return Set.of();
      }
    }
    before.checks().forEach(check -> texts.add(check.conditionSql()));
    return texts;
  }

  /** The lock of an entry in a catalog's database. */
  public static LockTag tag(Catalog catalog, CatalogObject.Key key) {
    return tag(catalog, key.kind(), key.oid(), "\0");
  }

  /** The lock of a name in a catalog's database. */
  public static LockTag tag(Catalog catalog, UniqueName name) {
    return tag(catalog, name.kind(), name.namespace(), name.name());
  }

  /** The lock of the time below which a hypertable's writers log their changes. */
  public static LockTag threshold(Catalog catalog, int tableOid) {
    return tag(catalog, CatalogKeys.RELATION, tableOid, "\0threshold");
  }

  /** The lock that lets one transaction at a time convert chunks that may then be merged. */
  public static LockTag conversion(Catalog catalog, int tableOid) {
    return tag(catalog, CatalogKeys.RELATION, tableOid, "\0conversion");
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
