package org.orrery.sql.catalog;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that never changes: {@link #plus} and {@link #minus} give another one, which shares
 * all but a few nodes with this one. Cost of these and of look-ups: the logarithm of the size.
 *
 * @param <K> what the map's order compares
 * @param <V> never null
 */
public final class PersistentMap<K, V> extends AbstractMap<K, V> {

  private final Comparator<? super K> order;
  private final @Nullable Node<K, V> root;

  /** A subtree; the heights of its two sides differ by one at most (an AVL tree). */
  private static final class Node<K, V> extends SimpleImmutableEntry<K, V> {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial")
    private final @Nullable Node<K, V> left;

    @SuppressWarnings("serial")
    private final @Nullable Node<K, V> right;

    private final int height;
    private final int size;

    Node(Map.Entry<K, V> entry, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
      super(entry);
      this.left = left;
      this.right = right;
      this.height = Math.max(heightOf(left), heightOf(right)) + 1;
      this.size = sizeOf(left) + sizeOf(right) + 1;
    }
  }

  private PersistentMap(Comparator<? super K> order, @Nullable Node<K, V> root) {
    this.order = order;
    this.root = root;
  }

  /** A map without entries. */
  public static <K, V> PersistentMap<K, V> empty(Comparator<? super K> order) {
    return new PersistentMap<>(order, null);
  }

  /** A map with the entries of another. */
  static <K, V> PersistentMap<K, V> of(Comparator<? super K> order, Map<K, V> entries) {
    PersistentMap<K, V> map = empty(order);
    for (Map.Entry<K, V> each : entries.entrySet()) {
      map = map.plus(each.getKey(), each.getValue());
    }
    return map;
  }

  /** A map without entries whose keys are OIDs. */
  public static <V> PersistentMap<Integer, V> byOid() {
    return new PersistentMap<>(Integer::compareUnsigned, null);
  }

  /** The map with a value for a key, in place of the key's former value. */
  public PersistentMap<K, V> plus(K key, V value) {
    return new PersistentMap<>(order, plus(root, new SimpleImmutableEntry<>(key, value)));
  }

  private Node<K, V> plus(@Nullable Node<K, V> node, Map.Entry<K, V> entry) {
    if (node == null) {
      return new Node<>(entry, null, null);
    }
    int side = order.compare(entry.getKey(), node.getKey());
    if (side == 0) {
      return new Node<>(entry, node.left, node.right);
    }
    return side < 0
        ? balanced(node, plus(node.left, entry), node.right)
        : balanced(node, node.left, plus(node.right, entry));
  }

  /** The map without a key; this one when it has no such key. */
  public PersistentMap<K, V> minus(K key) {
    return containsKey(key) ? new PersistentMap<>(order, minus(root, key)) : this;
  }

  private @Nullable Node<K, V> minus(@Nullable Node<K, V> node, K key) {
    if (node == null) {
      return null;
    }
    int side = order.compare(key, node.getKey());
    if (side < 0) {
      return balanced(node, minus(node.left, key), node.right);
    }
    if (side > 0) {
      return balanced(node, node.left, minus(node.right, key));
    }
    if (node.left == null || node.right == null) {
      return node.left == null ? node.right : node.left;
    }
    Node<K, V> next = node.right;
    while (next.left != null) {
      next = next.left;
    }
    return balanced(next, node.left, minus(node.right, next.getKey()));
  }

  /** A node for an entry over two sides whose heights differ by two at most. */
  private static <K, V> Node<K, V> balanced(
      Map.Entry<K, V> entry, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
    int lean = heightOf(left) - heightOf(right);
    if (left != null && lean > 1) {
      Node<K, V> inner = left.right;
      return inner == null || heightOf(left.left) >= inner.height
          ? new Node<>(left, left.left, new Node<>(entry, inner, right))
          : new Node<>(
              inner,
              new Node<>(left, left.left, inner.left),
              new Node<>(entry, inner.right, right));
    }
    if (right != null && lean < -1) {
      Node<K, V> inner = right.left;
      return inner == null || heightOf(right.right) >= inner.height
          ? new Node<>(right, new Node<>(entry, left, inner), right.right)
          : new Node<>(
              inner,
              new Node<>(entry, left, inner.left),
              new Node<>(right, inner.right, right.right));
    }
    return new Node<>(entry, left, right);
  }

  /**
   * The keys that this map and {@code other} have different objects for, or that only one of them
   * has. Subtrees that both share are passed over, so the cost follows what differs.
   */
  @SuppressWarnings("ReferenceEquality") // What maps share is the same object.
  public List<K> differing(PersistentMap<K, V> other) {
    var keys = new ArrayList<K>();
    Deque<Part<K, V>> ours = Part.all(root);
    Deque<Part<K, V>> theirs = Part.all(other.root);
    while (!ours.isEmpty() || !theirs.isEmpty()) {
      Part<K, V> a = ours.peek();
      Part<K, V> b = theirs.peek();
      if (a != null && b != null && a.height() == b.height() && a.node() == b.node()) {
        ours.pop();
        theirs.pop();
      } else if (a != null && a.height() > 0 && (b == null || a.height() >= b.height())) {
        Part.open(ours);
      } else if (b != null && b.height() > 0) {
        Part.open(theirs);
      } else {
        int side =
            a == null ? 1 : b == null ? -1 : order.compare(a.node().getKey(), b.node().getKey());
        K key = side <= 0 ? ours.pop().node().getKey() : theirs.pop().node().getKey();
        if (side != 0 || theirs.pop().node().getValue() != a.node().getValue()) {
          keys.add(key);
        }
      }
    }
    return keys;
  }

  /**
   * A subtree that a walk has yet to visit.
   *
   * @param height of the subtree below {@code node}; 0 for the node's own entry alone
   */
  private record Part<K, V>(Node<K, V> node, int height) {

    static <K, V> Deque<Part<K, V>> all(@Nullable Node<K, V> root) {
      var parts = new ArrayDeque<Part<K, V>>();
      push(parts, root);
      return parts;
    }

    private static <K, V> void push(Deque<Part<K, V>> parts, @Nullable Node<K, V> tree) {
      if (tree != null) {
        parts.push(new Part<>(tree, tree.height));
      }
    }

    /** Replaces the subtree that comes next by its two sides and the entry between them. */
    static <K, V> void open(Deque<Part<K, V>> parts) {
      Node<K, V> tree = parts.pop().node();
      push(parts, tree.right);
      parts.push(new Part<>(tree, 0));
      push(parts, tree.left);
    }
  }

  private static int heightOf(@Nullable Node<?, ?> node) {
    return node == null ? 0 : node.height;
  }

  private static int sizeOf(@Nullable Node<?, ?> node) {
    return node == null ? 0 : node.size;
  }

  private @Nullable Node<K, V> find(@Nullable Object key) {
    if (key == null) {
      return null;
    }
    @SuppressWarnings("unchecked") // As in TreeMap: a key of another type is the caller's fault.
    K wanted = (K) key;
    Node<K, V> node = root;
    while (node != null) {
      int side = order.compare(wanted, node.getKey());
      if (side == 0) {
        return node;
      }
      node = side < 0 ? node.left : node.right;
    }
    return null;
  }

  @Override
  public @Nullable V get(@Nullable Object key) {
    Node<K, V> found = find(key);
    return found == null ? null : found.getValue();
  }

  /** The least key that is not less than another; null when there is none. */
  @Nullable K ceilingKey(K wanted) {
    K found = null;
    Node<K, V> node = root;
    while (node != null) {
      if (order.compare(wanted, node.getKey()) <= 0) {
        found = node.getKey();
        node = node.left;
      } else {
        node = node.right;
      }
    }
    return found;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return find(key) != null;
  }

  @Override
  public int size() {
    return sizeOf(root);
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<K, V>> iterator() {
        return new Entries<>(root);
      }

      @Override
      public int size() {
        return PersistentMap.this.size();
      }
    };
  }

  /** Goes through a tree in its order. */
  private static final class Entries<K, V> implements Iterator<Map.Entry<K, V>> {
    private final Deque<Node<K, V>> path = new ArrayDeque<>();

    Entries(@Nullable Node<K, V> root) {
      descend(root);
    }

    private void descend(@Nullable Node<K, V> from) {
      for (Node<K, V> node = from; node != null; node = node.left) {
        path.push(node);
      }
    }

    @Override
    public boolean hasNext() {
      return !path.isEmpty();
    }

    @Override
    public Map.Entry<K, V> next() {
      if (path.isEmpty()) {
        throw new NoSuchElementException();
      }
      Node<K, V> node = path.pop();
      descend(node.right);
      return node;
    }
  }
}
