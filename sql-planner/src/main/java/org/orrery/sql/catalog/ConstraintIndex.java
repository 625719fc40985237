package org.orrery.sql.catalog;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;

/**
 * The checks, keys and foreign keys of all tables, by OID and by name. Immutable; the next index
 * shares all that a change does not touch.
 *
 * @param holders the entry that has each constraint
 * @param tablesByName for each name, the OID of the table by the OID of the constraint
 */
record ConstraintIndex(
    PersistentMap<Integer, CatalogEntry> holders,
    PersistentMap<String, PersistentMap<Integer, Integer>> tablesByName) {
  static final ConstraintIndex EMPTY =
      new ConstraintIndex(PersistentMap.byOid(), PersistentMap.empty(String::compareTo));

  private record Named(int oid, String name, int tableOid) {}

  private static List<Named> constraints(CatalogEntry entry) {
    return switch (entry) {
      case TableEntry table when !table.checks().isEmpty() ->
          Each.mapped(table.checks(), each -> new Named(each.oid(), each.name(), table.oid()));
      case IndexEntry index when index.constraintOid() != 0 ->
          List.of(new Named(index.constraintOid(), index.name(), index.tableOid()));
      case ForeignKeyEntry key -> List.of(new Named(key.oid(), key.name(), key.tableOid()));
      default -> List.of();
    };
  }

  /** Whether an entry has the constraint of an OID. */
  static boolean holds(CatalogEntry entry, int oid) {
    return constraints(entry).stream().anyMatch(each -> each.oid() == oid);
  }

  ConstraintIndex with(CatalogEntry entry) {
    ConstraintIndex next = this;
    for (Named each : constraints(entry)) {
      next =
          new ConstraintIndex(
              next.holders.plus(each.oid(), entry),
              next.tablesByName.plus(
                  each.name(), next.named(each.name()).plus(each.oid(), each.tableOid())));
    }
    return next;
  }

  ConstraintIndex without(CatalogEntry entry) {
    ConstraintIndex next = this;
    for (Named each : constraints(entry)) {
      PersistentMap<Integer, Integer> rest = next.named(each.name()).minus(each.oid());
      next =
          new ConstraintIndex(
              next.holders.minus(each.oid()),
              rest.isEmpty()
                  ? next.tablesByName.minus(each.name())
                  : next.tablesByName.plus(each.name(), rest));
    }
    return next;
  }

  private PersistentMap<Integer, Integer> named(String name) {
    PersistentMap<Integer, Integer> tables = tablesByName.get(name);
    return tables == null ? PersistentMap.byOid() : tables;
  }

  @Nullable CatalogEntry holder(int oid) {
    return holders.get(oid);
  }

  /** OIDs of the tables that have a constraint of this name. */
  Collection<Integer> tables(String name) {
    return named(name).values();
  }
}
