package org.orrery.sql.catalog;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.CatalogObject;

/**
 * The graph of what needs what in one version of the catalog. DROP, ALTER, the commands about
 * owners, {@code pg_depend} and {@code pg_shdepend} all ask it.
 *
 * <p>Nothing of it is stored: {@link EntryEdges} derives the edges from the entries. A graph is
 * made on demand, from the graph that was asked for last, at the cost of the entries that differ. A
 * question costs by its answer. Immutable.
 */
public final class Dependencies {

  private static final Comparator<Dependency> EDGES =
      Comparator.comparing(Dependency::dependent, ObjectAddress.ORDER)
          .thenComparing(Dependency::referenced, ObjectAddress.ORDER)
          .thenComparing(Dependency::kind);

  /** The graph of a catalog without entries. */
  static final Dependencies NONE = new Dependencies();

  /** What an entry adds to the graph. */
  private record Derived(CatalogEntry entry, List<ObjectAddress> objects, List<Dependency> edges) {}

  // Only the constructors change these.
  private PersistentMap<CatalogObject.Key, CatalogValue.Stored> entries =
      PersistentMap.empty(CatalogMaps.KEYS);
  private PersistentMap<CatalogObject.Key, Derived> derived = PersistentMap.empty(CatalogMaps.KEYS);
  private PersistentMap<ObjectAddress, CatalogEntry> holders =
      PersistentMap.empty(ObjectAddress.ORDER);
  private EdgeIndex byDependent = EdgeIndex.EMPTY;
  private EdgeIndex byReferenced = EdgeIndex.EMPTY;

  /** Edges by one of their ends; the edges of a column are listed under its relation. */
  private record EdgeIndex(
      PersistentMap<ObjectAddress, PersistentMap<Dependency, Dependency>> lists) {

    static final EdgeIndex EMPTY = new EdgeIndex(PersistentMap.empty(ObjectAddress.ORDER));

    PersistentMap<Dependency, Dependency> at(ObjectAddress end) {
      PersistentMap<Dependency, Dependency> list = lists.get(end.whole());
      return list == null ? PersistentMap.empty(EDGES) : list;
    }

    EdgeIndex plus(ObjectAddress end, Dependency edge) {
      return new EdgeIndex(lists.plus(end.whole(), at(end).plus(edge, edge)));
    }

    EdgeIndex minus(ObjectAddress end, Dependency edge) {
      PersistentMap<Dependency, Dependency> rest = at(end).minus(edge);
      return new EdgeIndex(
          rest.isEmpty() ? lists.minus(end.whole()) : lists.plus(end.whole(), rest));
    }
  }

  private Dependencies() {}

  private Dependencies(
      Dependencies before,
      Catalog catalog,
      PersistentMap<CatalogObject.Key, CatalogValue.Stored> now) {
    entries = now;
    derived = before.derived;
    holders = before.holders;
    byDependent = before.byDependent;
    byReferenced = before.byReferenced;
    Set<CatalogObject.Key> changed = new LinkedHashSet<>(before.entries.differing(now));
    // The edges of an entry that stays the same may lead to an extension that has come or gone.
    if (changed.stream()
        .anyMatch(key -> isExtension(before.entries.get(key)) != isExtension(now.get(key)))) {
      now.values().forEach(each -> changed.add(CatalogKeys.of(each.entry())));
    }
    Set<Dependency> former = new HashSet<>();
    Set<Dependency> present = new HashSet<>();
    changed.forEach(key -> former.addAll(remove(key)));
    for (CatalogObject.Key key : changed) {
      CatalogValue.Stored stored = now.get(key);
      if (stored != null) {
        present.addAll(add(catalog, stored.entry()));
      }
    }
    if (before == NONE) {
      present.addAll(add(catalog, ExtensionEntry.PLPGSQL));
    }
    // A changed entry keeps most of its edges, and a wide table has many.
    for (Dependency edge : former) {
      if (!present.remove(edge)) {
        byDependent = byDependent.minus(edge.dependent(), edge);
        byReferenced = byReferenced.minus(edge.referenced(), edge);
      }
    }
    for (Dependency edge : present) {
      byDependent = byDependent.plus(edge.dependent(), edge);
      byReferenced = byReferenced.plus(edge.referenced(), edge);
    }
  }

  private static boolean isExtension(CatalogValue.@Nullable Stored stored) {
    return stored != null && stored.entry() instanceof ExtensionEntry;
  }

  /** The graph of another version of the catalog. */
  @SuppressWarnings("ReferenceEquality") // Versions share the map until an entry changes.
  Dependencies movedTo(Catalog catalog, PersistentMap<CatalogObject.Key, CatalogValue.Stored> now) {
    return entries == now ? this : new Dependencies(this, catalog, now);
  }

  /** The graph of another version of the catalog, in which one entry may be outdated. */
  Dependencies movedTo(
      Catalog catalog,
      PersistentMap<CatalogObject.Key, CatalogValue.Stored> now,
      CatalogObject.Key ignored) {
    CatalogValue.Stored known = entries.get(ignored);
    return movedTo(catalog, known == null ? now : now.plus(ignored, known));
  }

  /** Notes an entry and its objects; returns its edges. */
  private List<Dependency> add(Catalog catalog, CatalogEntry entry) {
    Edges edges = EntryEdges.of(catalog, entry);
    var added = new Derived(entry, edges.objects(), edges.edges());
    derived = derived.plus(CatalogKeys.of(entry), added);
    for (ObjectAddress object : added.objects()) {
      holders = holders.plus(object, entry);
    }
    return added.edges();
  }

  /** Forgets an entry and its objects; returns the edges that it had. */
  private List<Dependency> remove(CatalogObject.Key key) {
    Derived removed = derived.get(key);
    if (removed == null) {
      return List.of();
    }
    derived = derived.minus(key);
    for (ObjectAddress object : removed.objects()) {
      holders = holders.minus(object);
    }
    return removed.edges();
  }

  /** The entry that holds an object or a column; null for what is built in or gone. */
  public @Nullable CatalogEntry holder(ObjectAddress object) {
    return holders.get(object.whole());
  }

  /** The edges to a column, or to an object and its columns, the oldest dependent first. */
  public List<Dependency> dependents(ObjectAddress object) {
    return byReferenced.at(object).values().stream()
        .filter(edge -> !object.isColumn() || edge.referenced().equals(object))
        .toList();
  }

  /** Whether an object is needed by others than its own parts. */
  boolean isNeeded(ObjectAddress object) {
    return dependents(object).stream().anyMatch(edge -> edge.kind() != Dependency.Kind.INTERNAL);
  }

  /** The objects with an edge of one kind to an object, the oldest first. */
  public List<ObjectAddress> dependents(ObjectAddress object, Dependency.Kind kind) {
    return dependents(object).stream()
        .filter(edge -> edge.kind() == kind)
        .map(Dependency::dependent)
        .distinct()
        .toList();
  }

  /** The edges from a column, or from an object and its columns. */
  public List<Dependency> needs(ObjectAddress object) {
    return byDependent.at(object).values().stream()
        .filter(edge -> !object.isColumn() || edge.dependent().equals(object))
        .toList();
  }

  /** All edges, the oldest dependent first. */
  public Stream<Dependency> all() {
    return byDependent.lists().values().stream().flatMap(list -> list.values().stream());
  }

  /** A column of a table. */
  public record StoredColumn(TableEntry table, ColumnEntry column) {}

  /** The columns of tables that keep values of a type, also within arrays and other types. */
  public List<StoredColumn> columnsOfType(int typeOid) {
    Set<StoredColumn> found = new LinkedHashSet<>();
    addColumnsOfType(typeOid, new HashSet<>(), found);
    return List.copyOf(found);
  }

  private void addColumnsOfType(int typeOid, Set<Integer> seenTypes, Set<StoredColumn> found) {
    if (!seenTypes.add(typeOid)) {
      return;
    }
    for (Dependency edge : dependents(ObjectAddress.type(typeOid))) {
      ObjectAddress user = edge.dependent();
      CatalogEntry holder = holder(user);
      if (user.isColumn() && holder instanceof TableEntry table) {
        found.add(new StoredColumn(table, table.column(user.part())));
      }
      if (user.isColumn() && holder != null) {
        addColumnsOfType(typeWith(user), seenTypes, found);
      } else if (user.classOid() == SystemClasses.PG_TYPE) {
        addColumnsOfType(user.oid(), seenTypes, found);
      }
    }
  }

  /** The type whose values have a relation's column, or a type's attribute, as a field. */
  public int typeWith(ObjectAddress field) {
    CatalogEntry holder = holder(field);
    return holder instanceof Relation relation
        ? RowTypes.oid(relation)
        : holder == null ? 0 : holder.oid();
  }
}
