package org.orrery.sql.inheritance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.catalog.TriggerEntry;

/** The tables that one table stands for. */
public final class TableTree {

  private TableTree() {}

  /** Whether a statement about a table is about others too, unless it says ONLY. */
  public static boolean isRoot(Catalog catalog, TableEntry table) {
    return !catalog.children(table.oid()).isEmpty() || isPartitioned(catalog, table);
  }

  /** Whether a table is partitioned, so that it has no rows of its own. */
  public static boolean isPartitioned(Catalog catalog, TableEntry table) {
    return catalog.partitionKey(table.oid()) != null;
  }

  /** Whether a table is a partition. */
  public static boolean isPartition(Catalog catalog, TableEntry table) {
    InheritanceEntry inheritance = catalog.inheritance(table.oid());
    return inheritance != null && inheritance.bound() != null;
  }

  /** The tables that inherit from a table directly. */
  public static List<TableEntry> children(Catalog catalog, TableEntry table) {
    var children = new ArrayList<TableEntry>();
    for (InheritanceEntry each : catalog.children(table.oid())) {
      if (catalog.relation(each.oid()) instanceof TableEntry child) {
        children.add(child);
      }
    }
    return children;
  }

  /** The tables that a table inherits from directly, in order. */
  public static List<TableEntry> parents(Catalog catalog, TableEntry table) {
    InheritanceEntry inheritance = catalog.inheritance(table.oid());
    var parents = new ArrayList<TableEntry>();
    for (int oid : inheritance == null ? List.<Integer>of() : inheritance.parents()) {
      if (catalog.relation(oid) instanceof TableEntry parent) {
        parents.add(parent);
      }
    }
    return parents;
  }

  /** The parents of a table, their parents and so on, each once. */
  public static List<TableEntry> ancestors(Catalog catalog, TableEntry table) {
    var found = new LinkedHashMap<Integer, TableEntry>();
    addAncestors(catalog, table, found);
    return List.copyOf(found.values());
  }

  private static void addAncestors(
      Catalog catalog, TableEntry table, Map<Integer, TableEntry> found) {
    for (TableEntry parent : parents(catalog, table)) {
      if (found.putIfAbsent(parent.oid(), parent) == null) {
        addAncestors(catalog, parent, found);
      }
    }
  }

  /** A table, then its descendants, each once, parents before their children. */
  public static List<TableEntry> all(Catalog catalog, TableEntry root) {
    Set<Integer> seen = new LinkedHashSet<>(Set.of(root.oid()));
    var all = new ArrayList<>(List.of(root));
    for (int i = 0; i < all.size(); i++) {
      for (TableEntry child : children(catalog, all.get(i))) {
        if (seen.add(child.oid())) {
          all.add(child);
        }
      }
    }
    return all;
  }

  /** The same by the table's OID; none if there is no such table. */
  public static List<TableEntry> all(Catalog catalog, int oid) {
    return catalog.relation(oid) instanceof TableEntry root ? all(catalog, root) : List.of();
  }

  /**
   * Whether an INSERT or COPY through a table above locks this one only when a row goes to it. Not
   * so a default partition, whose bounds others change, or one whose triggers shape the statement.
   */
  public static boolean isLockedLate(Catalog catalog, TableEntry root, TableEntry table) {
    InheritanceEntry inheritance = catalog.inheritance(table.oid());
    return table.oid() != root.oid()
        && inheritance != null
        && inheritance.bound() != null
        && !(inheritance.bound() instanceof PartitionBound.Default)
        && !isPartitioned(catalog, table)
        && triggers(catalog, table.oid()).isEmpty();
  }

  /** The tables of {@link #all} that have rows. */
  public static List<TableEntry> withRows(Catalog catalog, TableEntry root) {
    return Each.kept(all(catalog, root), each -> !isPartitioned(catalog, each));
  }

  /**
   * The triggers that a write of a table fires. A partition of an older catalog has no copies of
   * its parent's triggers for rows, and fires the parent's own.
   */
  public static List<TriggerEntry> triggers(Catalog catalog, int oid) {
    List<TriggerEntry> own = catalog.triggers(oid);
    List<ChunkEntry> chunks = ChunkEntry.ofTable(catalog, oid);
    if (!chunks.isEmpty()) {
      // A chunk's own triggers are listed with its hypertable, and fire for its rows alone.
      return Stream.concat(
              own.stream(), chunks.stream().flatMap(each -> catalog.triggers(each.oid()).stream()))
          .sorted(Comparator.comparing(TriggerEntry::name))
          .toList();
    }
    InheritanceEntry inheritance = catalog.inheritance(oid);
    if (inheritance == null || inheritance.bound() == null) {
      return own;
    }
    var all = new ArrayList<>(own);
    for (TriggerEntry each : triggers(catalog, inheritance.parents().getFirst())) {
      if (each.isForEachRow() && own.stream().noneMatch(copy -> copy.parentOid() == each.oid())) {
        all.add(each);
      }
    }
    all.sort(Comparator.comparing(TriggerEntry::name));
    return all;
  }

  /** A table that must be there. */
  public static TableEntry table(Catalog catalog, int oid) {
    return (TableEntry) Objects.requireNonNull(catalog.relation(oid));
  }

  /**
   * Whether every partition has its part of an index; one made for ONLY its table may lack some. A
   * foreign partition needs none.
   */
  public static boolean isComplete(Catalog catalog, IndexEntry index) {
    if (catalog.partitionKey(index.tableOid()) == null) {
      return true;
    }
    List<InheritanceEntry> parts = catalog.children(index.oid());
    long indexed =
        catalog.children(index.tableOid()).stream()
            .filter(each -> catalog.find(ForeignTableEntry.class, each.oid()) == null)
            .count();
    return parts.size() == indexed
        && parts.stream()
            .allMatch(
                each -> isComplete(catalog, Objects.requireNonNull(catalog.index(each.oid()))));
  }

  /** Refuses a table whose rows are all in its parts with constraints that the parts lack. */
  public static void requireInheritable(CatalogValue catalog, TableEntry table) {
    if (table.hypertable() != null) {
      requireInheritable(table, "cannot have NO INHERIT constraints on hypertable");
    } else if (isPartitioned(catalog, table)) {
      requireInheritable(table, "cannot add NO INHERIT constraint to partitioned table");
    }
  }

  private static void requireInheritable(TableEntry table, String refusal) {
    if (!table.checks().stream().allMatch(CheckEntry::isInheritable)) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION, "%s \"%s\"", refusal, table.name());
    }
  }
}
