package org.orrery.sql.catalog;

import java.util.List;
import java.util.Set;
import org.orrery.storage.api.cluster.ChunkPlacement;

/**
 * What a user has said about the nodes that keep a hypertable's chunks. Names are kept as they were
 * given, also when such a node is no member: after its removal, or after a dump was loaded into
 * another cluster.
 *
 * @param oid the hypertable's OID
 * @param factor the copies that were asked for; 0 for a hypertable that was not called distributed
 * @param nodes the nodes that were named; none for all nodes, later ones included
 * @param blocked the nodes that get no new chunks
 */
public record DistributionEntry(int oid, int factor, List<String> nodes, List<String> blocked)
    implements RelationFact {
  private static final int KIND = 32;

  public DistributionEntry {
    nodes = nodes.stream().distinct().sorted().toList();
    blocked = blocked.stream().distinct().sorted().toList();
  }

  /** A hypertable's entry; a blank one when nothing was said. */
  public static DistributionEntry of(Catalog catalog, TableEntry table) {
    DistributionEntry entry = catalog.find(DistributionEntry.class, table.oid());
    return entry == null ? new DistributionEntry(table.oid(), 0, List.of(), List.of()) : entry;
  }

  /** Whether the hypertable was called distributed. */
  public boolean isDeclared() {
    return factor > 0;
  }

  /** Whether the entry says nothing, and so is not stored. */
  public boolean isBlank() {
    return factor == 0 && nodes.isEmpty() && blocked.isEmpty();
  }

  /** What placement is to follow. */
  ChunkPlacement.Rule rule() {
    return new ChunkPlacement.Rule(factor, Set.copyOf(nodes), Set.copyOf(blocked));
  }

  /** A copy with another number of copies. */
  public DistributionEntry withFactor(int newFactor) {
    return new DistributionEntry(oid, newFactor, nodes, blocked);
  }

  /** A copy with other named nodes. */
  public DistributionEntry withNodes(List<String> newNodes) {
    return new DistributionEntry(oid, factor, newNodes, blocked);
  }

  /** A copy with other blocked nodes. */
  public DistributionEntry withBlocked(List<String> newBlocked) {
    return new DistributionEntry(oid, factor, nodes, newBlocked);
  }

  @Override
  public String name() {
    return "distribution";
  }

  @Override
  public int kind() {
    return KIND;
  }
}
