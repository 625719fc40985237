package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;

/** Numbered rows that one node after another writes, as the leaders of a cluster do. */
public final class CountedRows {

  private static final int BATCH_ROWS = 70;

  private final AtomicLong next = new AtomicLong();
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();

  /** Starts a node with tiny limits, which must have all rows that were acknowledged. */
  public LocalNode open(FileStore files, Scheduler scheduler, Clock clock) {
    Set<Long> missing = new HashSet<>(acknowledged);
    LocalNode node = TestTables.node(files, scheduler, clock, CrashWorkload.SMALL);
    try {
      TestTables.rows(node.tables(), SERIES).forEach(row -> missing.remove(row.time()));
    } catch (RuntimeException e) {
      node.abandon();
      throw e;
    }
    assertThat(missing).as("rows that were lost").isEmpty();
    return node;
  }

  /** Commits some more. */
  public void add(LocalNode node) {
    add(node, BATCH_ROWS);
  }

  /** Commits so many more. */
  public void add(LocalNode node, int rows) {
    long from = next.getAndAdd(rows);
    TestTables.insert(node.tables(), SERIES, TestTables.range(from, from + rows, "a"));
    acknowledged.add(from);
  }

  /** The commits that were acknowledged. */
  public int count() {
    return acknowledged.size();
  }
}
