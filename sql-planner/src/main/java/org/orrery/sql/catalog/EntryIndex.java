package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one catalog value by their class: by OID, and by namespace and stored name.
 * Comments and privileges are not here, because they are found by the object that they are about.
 * Immutable; the next index shares all that a change does not touch.
 */
public final class EntryIndex {

  /** The index without entries. */
  public static final EntryIndex EMPTY = new EntryIndex(Map.of());

  private record Sort(
      PersistentMap<Integer, CatalogEntry> byOid,
      PersistentMap<Integer, PersistentMap<String, CatalogEntry>> byNamespace) {

    private static final Sort NONE = new Sort(PersistentMap.byOid(), PersistentMap.byOid());
    private static final PersistentMap<String, CatalogEntry> NO_NAMES =
        PersistentMap.empty(String::compareTo);

    PersistentMap<String, CatalogEntry> in(int namespace) {
      PersistentMap<String, CatalogEntry> names = byNamespace.get(namespace);
      return names == null ? NO_NAMES : names;
    }
  }

  private final Map<Class<?>, Sort> sorts;

  private EntryIndex(Map<Class<?>, Sort> sorts) {
    this.sorts = sorts;
  }

  /** This index with an entry, which replaces any of the same OID and name. */
  EntryIndex with(CatalogEntry entry) {
    Sort sort = sort(entry.getClass());
    int namespace = CatalogKeys.namespace(entry);
    PersistentMap<String, CatalogEntry> names =
        sort.in(namespace).plus(CatalogKeys.name(entry), entry);
    return with(
        entry, sort.byOid().plus(entry.oid(), entry), sort.byNamespace().plus(namespace, names));
  }

  EntryIndex without(CatalogEntry entry) {
    Sort sort = sort(entry.getClass());
    int namespace = CatalogKeys.namespace(entry);
    PersistentMap<String, CatalogEntry> names = sort.in(namespace).minus(CatalogKeys.name(entry));
    return with(
        entry,
        sort.byOid().minus(entry.oid()),
        names.isEmpty()
            ? sort.byNamespace().minus(namespace)
            : sort.byNamespace().plus(namespace, names));
  }

  private EntryIndex with(
      CatalogEntry ofSort,
      PersistentMap<Integer, CatalogEntry> byOid,
      PersistentMap<Integer, PersistentMap<String, CatalogEntry>> byNamespace) {
    var next = new HashMap<>(sorts);
    next.put(ofSort.getClass(), new Sort(byOid, byNamespace));
    return new EntryIndex(next);
  }

  private Sort sort(Class<?> type) {
    return sorts.getOrDefault(type, Sort.NONE);
  }

  /** The entries of a sort by their OIDs. */
  @SuppressWarnings("unchecked") // A sort holds only entries of its class.
  public <T extends CatalogEntry> PersistentMap<Integer, T> byOid(Class<T> type) {
    return (PersistentMap<Integer, T>) sort(type).byOid();
  }

  <T extends CatalogEntry> @Nullable T find(Class<T> type, int namespace, String storedName) {
    return type.cast(sort(type).in(namespace).get(storedName));
  }

  @SuppressWarnings("unchecked") // A sort holds only entries of its class.
  <T extends CatalogEntry> List<T> in(Class<T> type, int namespace) {
    PersistentMap<String, CatalogEntry> names = sort(type).in(namespace);
    return names.isEmpty() ? List.of() : (List<T>) List.copyOf(names.values());
  }

  <T extends CatalogEntry> Collection<T> all(Class<T> type) {
    return Collections.unmodifiableCollection(byOid(type).values());
  }

  /** The {@link ObjectEntry}s of all sorts in a schema, relation or other object, by OID. */
  public List<ObjectEntry> objectsIn(int namespace) {
    var found = new ArrayList<ObjectEntry>();
    sorts.forEach((type, sort) -> collect(type, sort.in(namespace), found));
    found.sort(CatalogMaps.BY_OID);
    return found;
  }

  /** The {@link ObjectEntry} that is a row of a system catalog, or null. */
  public @Nullable ObjectEntry object(int classOid, int oid) {
    for (Sort sort : sorts.values()) {
      if (sort.byOid().get(oid) instanceof ObjectEntry object && object.classOid() == classOid) {
        return object;
      }
    }
    return null;
  }

  private static void collect(Class<?> type, Map<?, CatalogEntry> from, List<ObjectEntry> to) {
    if (ObjectEntry.class.isAssignableFrom(type)) {
      from.values().forEach(entry -> to.add((ObjectEntry) entry));
    }
  }
}
