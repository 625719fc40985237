package org.orrery.storage.api.cluster;

import java.util.List;
import java.util.Set;

/**
 * Which nodes keep the segments of which chunks. A chunk's <em>keepers</em> have its segments, or
 * are fetching them; the first keeper is its <em>reader</em>. Safe for all threads.
 */
public interface ChunkPlacement {

  /** No chunk has fewer keepers, where there are so many nodes. */
  int COPIES_MIN = 3;

  /**
   * The names of a chunk's keepers, the reader first. All nodes keep the chunk of a plain table.
   * Cheap, and does no I/O.
   */
  List<String> keepers(long chunkId);

  /**
   * Gives a hypertable's chunk other keepers, and returns when they have its segments. Balancing
   * leaves the chunk alone from then on. Not transactional, but a call that fails or is cancelled
   * gives the chunk its former keepers back, unless the leader is lost.
   *
   * @param keepers the reader first
   * @throws org.orrery.base.error.OrreryException {@code 42704} for an unknown node, {@code 22023}
   *     when the keepers break the table's rule, {@code 55000} when a keeper cannot get its copy
   */
  void keepOn(long chunkId, List<String> keepers, Runnable checkCancel);

  /**
   * What a hypertable asks of placement. Chunks follow a committed rule in the background.
   *
   * @param copies how many keepers a chunk should have; it has {@link #COPIES_MIN} at least
   * @param allowed the nodes that may keep chunks; empty for all. Other nodes help out while fewer
   *     than {@link #COPIES_MIN} are allowed
   * @param blocked nodes that keep the chunks that they have, and get no more
   */
  record Rule(int copies, Set<String> allowed, Set<String> blocked) {

    /** The rule of a hypertable for which nobody has set one. */
    public static final Rule DEFAULT = new Rule(COPIES_MIN, Set.of(), Set.of());

    public Rule {
      copies = Math.max(COPIES_MIN, copies);
      allowed = Set.copyOf(allowed);
      blocked = Set.copyOf(blocked);
    }

    /** Whether a node may keep the table's chunks. */
    public boolean allows(String node) {
      return allowed.isEmpty() || allowed.contains(node);
    }
  }
}
