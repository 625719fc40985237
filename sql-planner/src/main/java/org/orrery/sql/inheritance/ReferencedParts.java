package org.orrery.sql.inheritance;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.TableEntry;

/**
 * Foreign keys that reference partitioned tables have a part for each partition, which is a foreign
 * key of the same table to the partition. It says where keys are looked up, and what happens when
 * the partition loses one; rows that reference meet the whole alone.
 */
public final class ReferencedParts {

  private ReferencedParts() {}

  private static @Nullable ForeignKeyEntry parent(Catalog catalog, ForeignKeyEntry key) {
    InheritanceEntry inheritance = catalog.inheritance(key.oid());
    return inheritance == null || inheritance.parents().isEmpty()
        ? null
        : catalog.foreignKey(inheritance.parents().getFirst());
  }

  /** The foreign key that another is a part of in this way; null for others. */
  private static @Nullable ForeignKeyEntry above(Catalog catalog, ForeignKeyEntry key) {
    ForeignKeyEntry parent = parent(catalog, key);
    return parent != null && parent.tableOid() == key.tableOid() ? parent : null;
  }

  /** Whether a foreign key is such a part. */
  public static boolean isPart(Catalog catalog, ForeignKeyEntry key) {
    return above(catalog, key) != null;
  }

  /** Whether a partition has a foreign key from its parent, whose key acts on its rows too. */
  public static boolean isInherited(Catalog catalog, ForeignKeyEntry key) {
    return parent(catalog, key) != null && !isPart(catalog, key);
  }

  /** The foreign key that a part belongs to; others themselves. */
  public static ForeignKeyEntry whole(Catalog catalog, ForeignKeyEntry key) {
    ForeignKeyEntry whole = key;
    for (ForeignKeyEntry each = key; each != null; each = above(catalog, each)) {
      whole = each;
    }
    return whole;
  }

  /**
   * The parts of a foreign key; a partition's part comes before the parts of its own partitions.
   */
  public static List<ForeignKeyEntry> all(Catalog catalog, ForeignKeyEntry key) {
    var parts = new ArrayList<ForeignKeyEntry>();
    for (InheritanceEntry child : catalog.children(key.oid())) {
      ForeignKeyEntry part = catalog.foreignKey(child.oid());
      if (part != null && part.tableOid() == key.tableOid()) {
        parts.add(part);
        parts.addAll(all(catalog, part));
      }
    }
    return parts;
  }

  /**
   * The parts of a foreign key for the tables that hold the referenced rows; the key itself for one
   * table.
   */
  public static List<ForeignKeyEntry> withRows(Catalog catalog, ForeignKeyEntry key) {
    if (!isPartitioned(catalog, key)) {
      return List.of(key);
    }
    // A partition's foreign key has the parts of its partitioned table's.
    ForeignKeyEntry top = key;
    ForeignKeyEntry above = parent(catalog, key);
    while (above != null && above.referencedOid() == key.referencedOid()) {
      top = above;
      above = parent(catalog, above);
    }
    return all(catalog, top).stream().filter(each -> !isPartitioned(catalog, each)).toList();
  }

  private static boolean isPartitioned(Catalog catalog, ForeignKeyEntry key) {
    return catalog.relation(key.referencedOid()) instanceof TableEntry table
        && TableTree.isPartitioned(catalog, table);
  }
}
