package org.orrery.storage.mvcc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What transactions read and wrote, and whether they could have run one after the other. Every
 * write gives its key a value that no other write gives any key. A key without a row has the value
 * {@link #NONE}; a row may be inserted once and deleted once, but not both.
 *
 * @see <a href="https://pmg.csail.mit.edu/papers/adya-phd.pdf">Adya, Weak consistency, 1999</a>
 */
public final class SerialGraph {

  /** The value of a key without a row. */
  public static final double NONE = -1;

  /** A version of a key. */
  private record Version(int key, double value) {}

  /** A transaction; filled as it goes. */
  public static final class Node {
    private final String name;
    private final Set<Version> reads = new HashSet<>();

    /** The version that each write replaced, and the one that it made. */
    private final Map<Version, Version> writes = new HashMap<>();

    private Node(String name) {
      this.name = name;
    }

    /** A read of what others have written. */
    public Node read(int key, double value) {
      reads.add(new Version(key, value));
      return this;
    }

    /** Gives a key another value, the last one in this transaction. */
    public Node write(int key, double before, double after) {
      writes.put(new Version(key, before), new Version(key, after));
      return this;
    }

    @Override
    public String toString() {
      return name + " reads " + reads + " writes " + writes;
    }
  }

  private final List<Node> committed = new ArrayList<>();

  public Node begin(String name) {
    return new Node(name);
  }

  public void committed(Node node) {
    committed.add(node);
  }

  public int size() {
    return committed.size();
  }

  /** Transactions each of which must come before the next, and the last before the first. */
  public List<Node> cycle() {
    Map<Node, Set<Node>> followers = followers();
    Set<Node> done = new HashSet<>();
    for (Node each : committed) {
      List<Node> cycle = cycle(each, followers, new ArrayList<>(), done);
      if (cycle != null) {
        return cycle;
      }
    }
    return List.of();
  }

  private static @Nullable List<Node> cycle(
      Node node, Map<Node, Set<Node>> followers, List<Node> path, Set<Node> done) {
    int at = path.indexOf(node);
    if (at >= 0) {
      return path.subList(at, path.size());
    }
    if (!done.add(node)) {
      return null;
    }
    path.addLast(node);
    for (Node next : followers.getOrDefault(node, Set.of())) {
      List<Node> cycle = cycle(next, followers, path, done);
      if (cycle != null) {
        return cycle;
      }
    }
    path.removeLast();
    return null;
  }

  private Map<Node, Set<Node>> followers() {
    Map<Version, Node> makers = new HashMap<>();
    Map<Version, Node> replacers = new HashMap<>();
    for (Node each : committed) {
      each.writes.forEach(
          (before, after) -> {
            makers.put(after, each);
            Node other = replacers.put(before, each);
            if (other != null) {
              throw new IllegalStateException("lost update: " + other + ", " + each);
            }
          });
    }
    Map<Node, Set<Node>> followers = new HashMap<>();
    for (Node each : committed) {
      for (Version read : each.reads) {
        link(makers.get(read), each, followers);
        link(each, replacers.get(read), followers);
      }
      for (Version replaced : each.writes.keySet()) {
        link(makers.get(replaced), each, followers);
      }
    }
    return followers;
  }

  private static void link(
      @Nullable Node first, @Nullable Node next, Map<Node, Set<Node>> followers) {
    if (first != null && next != null && !Objects.equals(first, next)) {
      followers.computeIfAbsent(first, _ -> new HashSet<>()).add(next);
    }
  }
}
