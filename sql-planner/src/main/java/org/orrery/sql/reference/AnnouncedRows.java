package org.orrery.sql.reference;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.lock.LockTag;

/**
 * The values that a node's open transactions have written under deferrable keys and exclusion
 * constraints. No snapshot shows them to other writers. Thread-safe.
 */
public final class AnnouncedRows {
  /**
   * The values of one check, which never change. They count while their writer holds their lock.
   *
   * @param constraint the lock that stands for all values of the constraint
   * @param hashes for each row, of the values in which others would have to be equal
   */
  record Announcement(LockTag.Advisory constraint, LockTag lock, RowStore rows, int[] hashes) {}

  private final Map<LockTag, Set<Announcement>> byConstraint = new HashMap<>();
  private int number;

  /** A number for the lock of an announcement. */
  synchronized int nextNumber() {
    return ++number;
  }

  synchronized void add(Announcement announcement) {
    byConstraint
        .computeIfAbsent(announcement.constraint(), _ -> new LinkedHashSet<>())
        .add(announcement);
  }

  /** Idempotent. */
  synchronized void withdraw(Announcement announcement) {
    Set<Announcement> all = byConstraint.get(announcement.constraint());
    if (all != null && all.remove(announcement) && all.isEmpty()) {
      byConstraint.remove(announcement.constraint());
    }
  }

  /** The oldest first. */
  synchronized List<Announcement> of(LockTag constraint) {
    return List.copyOf(byConstraint.getOrDefault(constraint, Set.of()));
  }
}
