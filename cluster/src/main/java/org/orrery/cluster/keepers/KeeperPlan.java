package org.orrery.cluster.keepers;

import static org.orrery.cluster.keepers.KeeperSet.UNPINNED;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;

/**
 * The keepers that the leader has decided on: the content of the {@link PlacementFile}, and changes
 * that are still to be written. No node acts on a change before it is written. Does no I/O. Safe
 * for all threads.
 */
final class KeeperPlan {

  /** Evening out takes so many turns through the chunks at most; the next review goes on. */
  private static final int TURNS_MAX = 4;

  /** A chunk during a review. */
  private record Reviewed(long chunkId, long table, Rule rule, int pinnedCopies) {}

  private final PlacementFile file;
  private final PlacedTables tables;
  private final Map<Long, KeeperSet> unwritten = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private Balance balance = new Balance(List.of());

  @GuardedBy("lock")
  private List<NodeRoom> rooms = List.of();

  /** The rules that the keepers follow, by table. */
  @GuardedBy("lock")
  private final Map<Long, Rule> rules = new HashMap<>();

  /** The version of the changes until the next write. */
  @GuardedBy("lock")
  private long version;

  KeeperPlan(PlacementFile file, PlacedTables tables) {
    this.file = file;
    this.tables = tables;
  }

  /** Null for a chunk that all nodes keep. */
  private @Nullable KeeperSet of(long chunkId) {
    KeeperSet changed = unwritten.get(chunkId);
    KeeperSet known = changed != null ? changed : file.of(chunkId);
    return known == null || known.keepers().isEmpty() ? null : known;
  }

  private List<String> keepersOf(long chunkId) {
    KeeperSet known = of(chunkId);
    return known == null ? List.of() : known.keepers();
  }

  /** The rule of a chunk's table; null for a chunk that is gone or belongs to no hypertable. */
  @Nullable Rule ruleOf(long chunkId) {
    long table = tables.tableOf(chunkId);
    return table < 0 ? null : tables.ruleOf(table);
  }

  /**
   * As {@link #of}, but gives a hypertable's chunk keepers if it has none, after the first review.
   */
  @Nullable KeeperSet place(long chunkId) {
    KeeperSet known = of(chunkId);
    long table = known != null ? -1 : tables.tableOf(chunkId);
    Rule rule = table < 0 ? null : tables.ruleOf(table);
    if (rule == null) {
      return known;
    }
    lock.lock();
    try {
      if (of(chunkId) == null) {
        rules.putIfAbsent(table, rule);
        assign(chunkId, balance.place(table, rule), UNPINNED);
      }
      return of(chunkId);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void assign(long chunkId, List<String> keepers, int pinnedCopies) {
    KeeperSet known = of(chunkId);
    if (!keepers.equals(keepersOf(chunkId))
        || (known != null && known.pinnedCopies() != pinnedCopies)) {
      unwritten.put(chunkId, new KeeperSet(version, keepers, pinnedCopies));
    }
  }

  /**
   * Gives a chunk keepers that balancing leaves alone. Their number still follows the table's rule,
   * unless they are more than the rule asks for now.
   */
  void pin(long chunkId, List<String> keepers) {
    Rule rule = ruleOf(chunkId);
    boolean hasExtra = rule == null || keepers.size() > rule.copies();
    lock.lock();
    try {
      balance.move(tables.tableOf(chunkId), keepersOf(chunkId), keepers);
      assign(chunkId, keepers, hasExtra ? keepers.size() : ChunkPlacement.COPIES_MIN);
    } finally {
      lock.unlock();
    }
  }

  /** Takes a {@link #pin} back, unless the chunk has got other keepers since. */
  void unpin(long chunkId, List<String> pinned, @Nullable KeeperSet former) {
    lock.lock();
    try {
      if (former != null && keepersOf(chunkId).equals(pinned)) {
        balance.move(tables.tableOf(chunkId), pinned, former.keepers());
        assign(chunkId, former.keepers(), former.pinnedCopies());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Whether the last review knew these nodes and the present rules. Costs by the tables. */
  boolean isReviewed(List<NodeRoom> present) {
    lock.lock();
    try {
      return rooms.equals(present)
          && rules.entrySet().stream()
              .allMatch(each -> each.getValue().equals(tables.ruleOf(each.getKey())));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Looks at all chunks: places new chunks, mends and balances old ones, and forgets dropped ones.
   *
   * @param stored the chunks that have segments
   */
  void review(List<NodeRoom> present, Set<Long> stored) {
    lock.lock();
    try {
      version = Math.max(version, file.version() + 1);
      rooms = present;
      balance = new Balance(present);
      rules.clear();
      long[] chunkIds =
          Stream.of(stored, file.chunkIds(), unwritten.keySet())
              .flatMap(Set::stream)
              .mapToLong(Long::longValue)
              .sorted()
              .distinct()
              .toArray();
      List<Reviewed> placed = count(chunkIds, stored);
      // Scattered, so that a node gets chunks of all times.
      placed.sort(Comparator.comparingLong(each -> each.chunkId() * 0x9E3779B97F4A7C15L));
      for (Reviewed each : placed) {
        KeeperSet known = Objects.requireNonNull(of(each.chunkId()));
        List<String> mended =
            balance.mend(each.table(), each.rule(), known.keepers(), each.pinnedCopies());
        assign(each.chunkId(), mended, known.pinnedCopies());
      }
      for (long chunkId : chunkIds) {
        var _ = place(chunkId);
      }
      for (int turn = 0; turn < TURNS_MAX && even(placed); turn++) {}
    } finally {
      lock.unlock();
    }
  }

  /** Counts the chunks that have keepers, and returns them. */
  @GuardedBy("lock")
  private List<Reviewed> count(long[] chunkIds, Set<Long> stored) {
    List<Reviewed> placed = new ArrayList<>();
    for (long chunkId : chunkIds) {
      KeeperSet known = of(chunkId);
      long table = known == null ? -1 : tables.tableOf(chunkId);
      if (known != null && table < 0 && !stored.contains(chunkId)) {
        assign(chunkId, List.of(), UNPINNED);
      } else if (known != null) {
        // A chunk that was dropped, or has left its hypertable, stays where it is.
        Rule rule = table < 0 ? null : rules.computeIfAbsent(table, tables::ruleOf);
        int pinned = rule == null ? known.keepers().size() : known.pinnedCopies();
        placed.add(new Reviewed(chunkId, table, rule == null ? Rule.DEFAULT : rule, pinned));
        balance.count(table, known.keepers());
      }
    }
    return placed;
  }

  /** One turn through the chunks; false when none has moved. */
  @GuardedBy("lock")
  private boolean even(List<Reviewed> placed) {
    boolean hasMoved = false;
    for (Reviewed each : placed) {
      List<String> keepers = keepersOf(each.chunkId());
      List<String> moved =
          each.pinnedCopies() != UNPINNED
              ? keepers
              : balance.even(each.table(), each.rule(), keepers);
      if (!moved.equals(keepers)) {
        assign(each.chunkId(), moved, UNPINNED);
        hasMoved = true;
      }
    }
    return hasMoved;
  }

  /** The changes that are to be written; later ones get a higher version. */
  Map<Long, KeeperSet> beginWrite() {
    lock.lock();
    try {
      version += unwritten.isEmpty() ? 0 : 1;
      return new TreeMap<>(unwritten);
    } finally {
      lock.unlock();
    }
  }

  /** The file has some changes now. */
  void written(Map<Long, KeeperSet> changes) {
    changes.forEach(unwritten::remove);
  }
}
