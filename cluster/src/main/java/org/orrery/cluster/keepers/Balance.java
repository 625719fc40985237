package org.orrery.cluster.keepers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.orrery.cluster.keepers.NodeRoom.Standing;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;

/**
 * Chooses keepers. It spreads each hypertable's chunks over the nodes in proportion to their
 * weights, so that each table's queries use all nodes. Chunks are counted and not weighed: one
 * table's chunks are much alike, and a count does not change while a chunk fills. Not thread-safe.
 */
final class Balance {

  /** Chunks on each node, by the node's place in {@link #rooms}. */
  private final class Load {
    private final int[] chunks = new int[rooms.size()];

    /** When each node last became a reader, by {@link #readerCount}. */
    private final long[] readerTurns = new long[rooms.size()];

    /** A node's load if it had some chunks more. */
    double with(int node, int more) {
      return (chunks[node] + more) / rooms.get(node).weight();
    }

    /** Whether a move leaves the target no fuller than the source. */
    boolean gainsBy(int from, int to) {
      return with(to, 1) <= with(from, -1);
    }
  }

  private final List<NodeRoom> rooms;
  private final Map<String, Integer> places = new HashMap<>();
  private final Map<Long, Load> tables = new HashMap<>();
  private final Load total;
  private long readerCount;

  /** A balance of nodes without chunks. */
  Balance(List<NodeRoom> rooms) {
    this.rooms = rooms;
    this.total = new Load();
    rooms.forEach(room -> places.put(room.name(), places.size()));
  }

  private Load load(long table) {
    return tables.computeIfAbsent(table, _ -> new Load());
  }

  /** Counts a chunk that has its keepers. Call it in the order of the chunks' creation. */
  void count(long table, List<String> keepers) {
    add(table, keepers, 1);
    Integer reader = keepers.isEmpty() ? null : places.get(keepers.getFirst());
    if (reader != null) {
      load(table).readerTurns[reader] = ++readerCount;
      total.readerTurns[reader] = readerCount;
    }
  }

  private void add(long table, List<String> keepers, int count) {
    Load load = load(table);
    for (String keeper : keepers) {
      Integer node = places.get(keeper);
      if (node != null) {
        load.chunks[node] += count;
        total.chunks[node] += count;
      }
    }
  }

  /** Counts a chunk for other keepers than before. */
  void move(long table, List<String> before, List<String> after) {
    add(table, before, -1);
    add(table, after, 1);
  }

  /** Chooses and counts the keepers of a new chunk; none while there are too few nodes. */
  List<String> place(long table, Rule rule) {
    List<Integer> chosen = choose(table, rule, rule.copies(), List.of());
    Load load = load(table);
    chosen.sort(
        Comparator.<Integer, Boolean>comparing(node -> !answers(node))
            .thenComparingLong(node -> load.readerTurns[node])
            .thenComparingLong(node -> total.readerTurns[node]));
    List<String> keepers = names(chosen);
    count(table, keepers);
    return keepers;
  }

  private boolean answers(int node) {
    return rooms.get(node).standing().compareTo(Standing.SHORT) <= 0;
  }

  private List<String> names(List<Integer> nodes) {
    return nodes.stream().map(node -> rooms.get(node).name()).toList();
  }

  /**
   * Replaces the keepers of a counted chunk that are gone, dead or not allowed, and gives the chunk
   * as many as it should have. The others keep their positions.
   *
   * @param pinnedCopies see {@link KeeperSet}; a pinned chunk gives up its last keepers first
   */
  List<String> mend(long table, Rule rule, List<String> keepers, int pinnedCopies) {
    int copies = Math.max(rule.copies(), pinnedCopies);
    if (keepers.size() == copies && keepers.stream().allMatch(each -> isFit(each, rule))) {
      return keepers;
    }
    List<String> fit = keepers.stream().filter(each -> isFit(each, rule)).toList();
    List<String> chosen =
        pinnedCopies != KeeperSet.UNPINNED && fit.size() > copies
            ? fit.subList(0, copies)
            : names(choose(table, rule, copies, keepers));
    if (chosen.isEmpty()) {
      return keepers;
    }
    Deque<String> added = new ArrayDeque<>(chosen);
    added.removeAll(keepers);
    List<String> mended = new ArrayList<>();
    for (String keeper : keepers) {
      if (chosen.contains(keeper)) {
        mended.add(keeper);
      } else if (!added.isEmpty()) {
        mended.add(added.removeFirst());
      }
    }
    mended.addAll(added);
    move(table, keepers, mended);
    return mended;
  }

  private boolean isFit(String keeper, Rule rule) {
    Integer node = places.get(keeper);
    return node != null
        && rooms.get(node).standing().compareTo(Standing.DEAD) < 0
        && rule.allows(keeper);
  }

  /** The three best nodes whatever they are like, and more up to {@code copies} that are fit. */
  private List<Integer> choose(long table, Rule rule, int copies, List<String> present) {
    Load load = load(table);
    IntPredicate isPresent = node -> present.contains(rooms.get(node).name());
    List<Integer> ranked =
        IntStream.range(0, rooms.size())
            .filter(node -> rooms.get(node).standing() != Standing.LEAVING)
            .filter(node -> rooms.get(node).standing() != Standing.LEARNING || isPresent.test(node))
            .boxed()
            .sorted(
                Comparator.<Integer, Boolean>comparing(
                        node -> rooms.get(node).standing() == Standing.DEAD)
                    .thenComparing(node -> !rule.allows(rooms.get(node).name()))
                    .thenComparing(node -> !isPresent.test(node))
                    .thenComparing(node -> rule.blocked().contains(rooms.get(node).name()))
                    .thenComparing(node -> rooms.get(node).standing())
                    .thenComparingDouble(node -> load.with(node, 1))
                    .thenComparingDouble(node -> total.with(node, 1)))
            .toList();
    List<Integer> chosen = new ArrayList<>();
    for (int node : ranked.size() < ChunkPlacement.COPIES_MIN ? List.<Integer>of() : ranked) {
      String name = rooms.get(node).name();
      boolean isWelcome =
          rule.allows(name)
              && (isPresent.test(node) || (answers(node) && !rule.blocked().contains(name)));
      if (chosen.size() < ChunkPlacement.COPIES_MIN || (chosen.size() < copies && isWelcome)) {
        chosen.add(node);
      }
    }
    return chosen;
  }

  /**
   * Moves one copy of a counted chunk to another node, if that evens out the table, or evens out
   * the nodes at no cost to the table. So moves come to an end.
   */
  List<String> even(long table, Rule rule, List<String> keepers) {
    Load load = load(table);
    int from = -1;
    int to = -1;
    for (int node = 0; node < rooms.size(); node++) {
      String name = rooms.get(node).name();
      if (rule.blocked().contains(name)) {
        continue;
      }
      if (keepers.contains(name)) {
        from = answers(node) && (from < 0 || isFuller(load, node, from, 0)) ? node : from;
      } else if (rooms.get(node).standing() == Standing.OPEN && rule.allows(name)) {
        to = to < 0 || isFuller(load, to, node, 1) ? node : to;
      }
    }
    if (from < 0
        || to < 0
        || !(load.gainsBy(from, to)
            || (total.gainsBy(from, to) && load.with(to, 1) <= load.with(from, 0)))) {
      return keepers;
    }
    List<String> moved = new ArrayList<>(keepers);
    moved.set(keepers.indexOf(rooms.get(from).name()), rooms.get(to).name());
    move(table, keepers, moved);
    return moved;
  }

  private boolean isFuller(Load load, int node, int other, int more) {
    int order = Double.compare(load.with(node, more), load.with(other, more));
    return order != 0 ? order > 0 : total.with(node, more) > total.with(other, more);
  }
}
