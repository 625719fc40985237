package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How a table takes part in inheritance. Partitions inherit from their partitioned table, and their
 * indexes and foreign keys from its indexes and foreign keys.
 *
 * @param oid OID of the table, index or foreign key
 * @param parents what it inherits from, in order; none for one that only has children
 * @param key how a partitioned table is cut; null for others
 * @param bound which of its parent's rows a partition has; null for others
 * @param declared what the table says itself though a parent has it too: attribute numbers of
 *     columns and OIDs of CHECK constraints
 */
public record InheritanceEntry(
    int oid,
    List<Integer> parents,
    @Nullable PartitionKey key,
    @Nullable PartitionBound bound,
    List<Integer> declared)
    implements CatalogEntry {

  public InheritanceEntry {
    parents = List.copyOf(parents);
    declared = List.copyOf(declared);
  }

  /** The entry of an index or foreign key that is part of another. */
  public static InheritanceEntry partOf(int oid, int parent) {
    return new InheritanceEntry(oid, List.of(parent), null, null, List.of());
  }

  /** A copy with one more parent, whose columns and conditions the table has already. */
  public InheritanceEntry withParent(
      int parent, @Nullable PartitionBound newBound, List<Integer> newDeclared) {
    var all = new ArrayList<>(parents);
    all.add(parent);
    return new InheritanceEntry(oid, all, key, newBound, newDeclared);
  }

  /** A copy without a parent. */
  public InheritanceEntry withoutParent(int parent) {
    return new InheritanceEntry(
        oid, parents.stream().filter(each -> each != parent).toList(), key, null, declared);
  }

  /** A copy with other texts of the expressions that it is cut by. */
  InheritanceEntry withExpressions(UnaryOperator<String> changed) {
    return key == null
        ? this
        : new InheritanceEntry(oid, parents, key.withExpressions(changed), bound, declared);
  }

  /** The relation has the name. */
  @Override
  public String name() {
    return Integer.toUnsignedString(oid);
  }
}
