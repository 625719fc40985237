package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;

/**
 * The routines of a {@link CatalogValue} that take or give relations' rows. Their types change with
 * the relations, so the value links them anew. Only the value's constructor changes this object.
 */
final class RoutinesOfRows {

  /** As they are stored. */
  private PersistentMap<Integer, RoutineEntry> routines = PersistentMap.byOid();

  /** The OIDs of the relations whose rows the routines name, or have named. */
  private PersistentMap<Integer, Boolean> named = PersistentMap.byOid();

  /** Whether one of these relations has no entry, as a chunk, which changes by other entries. */
  private boolean namesUnlisted;

  RoutinesOfRows() {}

  /** Shares the maps of another value. */
  RoutinesOfRows(RoutinesOfRows other) {
    this.routines = other.routines;
    this.named = other.named;
    this.namesUnlisted = other.namesUnlisted;
  }

  /** Takes any routine, and keeps it if it names rows. */
  void add(RoutineEntry routine) {
    // The rows that standard routines take never change.
    if (!StandardRoutines.isOne(routine)
        && routine.types().stream().anyMatch(type -> RowTypes.isOid(type.oid()))) {
      routines = routines.plus(routine.oid(), routine);
    }
  }

  void remove(RoutineEntry routine) {
    routines = routines.minus(routine.oid());
  }

  /** Whether a change of these entries may change the types of a routine. */
  boolean mayName(List<CatalogEntry> changed) {
    return namesUnlisted
        || Each.any(changed, each -> each instanceof Relation && named.containsKey(each.oid()));
  }

  /** See {@link #link}. */
  List<RoutineEntry> linkAll(Catalog catalog, IntPredicate isListed) {
    namesUnlisted = false;
    return link(routines.values(), catalog, isListed);
  }

  /**
   * Links the routines of rows among some entries.
   *
   * @param isListed whether the relation of an OID has an entry
   * @return the routines that get other types than they have in the catalog
   */
  List<RoutineEntry> link(
      Collection<? extends CatalogEntry> entries, Catalog catalog, IntPredicate isListed) {
    var outdated = new ArrayList<RoutineEntry>();
    for (CatalogEntry entry : entries) {
      if (entry instanceof RoutineEntry routine && routines.containsKey(routine.oid())) {
        RoutineEntry linked = linked(routine, catalog);
        noteRelations(linked, isListed);
        RoutineEntry present = Objects.requireNonNull(catalog.routine(routine.oid()));
        if (!linked.types().equals(present.types())) {
          outdated.add(linked);
        }
      }
    }
    return outdated;
  }

  private void noteRelations(RoutineEntry routine, IntPredicate isListed) {
    for (SqlType type : routine.types()) {
      if (RowTypes.isOid(type.oid())) {
        int relation = RowTypes.relationOid(type.oid());
        namesUnlisted |= !isListed.test(relation);
        if (!named.containsKey(relation)) {
          named = named.plus(relation, true);
        }
      }
    }
  }

  /** A routine with the types of relations' rows as the relations are in a catalog. */
  static RoutineEntry linked(RoutineEntry routine, Catalog catalog) {
    return routine.withTypes(
        type -> {
          SqlType now = RowTypes.isOid(type.oid()) ? catalog.type(type.oid()) : type;
          return now == null ? type : now;
        });
  }
}
