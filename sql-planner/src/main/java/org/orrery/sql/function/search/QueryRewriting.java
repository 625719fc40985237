package org.orrery.sql.function.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.search.Lexeme;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsQuery.Node;
import org.orrery.data.search.TsQuery.Operator;

/**
 * {@code ts_rewrite}: replaces parts of a query. Chains of AND and of OR are sets, so a target also
 * matches some of a chain's operands. Operands are sorted as PostgreSQL sorts them, because the
 * result shows that order.
 */
public final class QueryRewriting {

  /**
   * A query whose operators have any number of operands, the rightmost one first.
   *
   * @param head the word, or the operator whose own operands do not count
   * @param isNew whether the current rule has put it there
   */
  private record Tree(Node head, List<Tree> operands, boolean isNew) {

    static Tree of(Node node) {
      return new Tree(
          node,
          switch (node) {
            case TsQuery.Word _ -> List.of();
            case TsQuery.Not(var operand) -> List.of(of(operand));
            case TsQuery.Binary(_, var left, var right, _) -> List.of(of(right), of(left));
          },
          false);
    }

    /** Operators sort before words, in the order phrase, or, and, not. */
    int rank() {
      return switch (head) {
        case TsQuery.Word _ -> 4;
        case TsQuery.Not _ -> 3;
        case TsQuery.Binary binary ->
            switch (binary.operator()) {
              case AND -> 2;
              case OR -> 1;
              case PHRASE -> 0;
            };
      };
    }

    /** Its nodes, where each new part counts as so many. */
    long size(long ofNew) {
      return isNew ? ofNew : 1 + operands.stream().mapToLong(each -> each.size(ofNew)).sum();
    }

    boolean isChain() {
      return head instanceof TsQuery.Binary binary && binary.operator() != Operator.PHRASE;
    }

    Tree normalized() {
      var flat = new ArrayList<Tree>();
      addOperands(flat);
      if (isChain()) {
        flat.sort(QueryRewriting::compare);
      }
      return new Tree(head, flat, false);
    }

    /** Adds those of the whole chain, so that it is sorted only once. */
    private void addOperands(List<Tree> flat) {
      for (Tree operand : operands) {
        if (isChain() && operand.rank() == rank()) {
          operand.addOperands(flat);
        } else {
          flat.add(operand.normalized());
        }
      }
    }

    /** With the operands of all chains in order, though not flat. */
    Tree sorted() {
      var all = new ArrayList<>(operands.stream().map(Tree::sorted).toList());
      if (isChain()) {
        all.sort(QueryRewriting::compare);
      }
      return new Tree(head, all, isNew);
    }

    Node toNode() {
      var nodes = new ArrayList<>(operands.stream().map(Tree::toNode).toList());
      if (!(head instanceof TsQuery.Binary(var operator, _, _, int distance))) {
        return nodes.isEmpty() ? head : new TsQuery.Not(nodes.getFirst());
      }
      Node joined = new TsQuery.Binary(operator, nodes.get(1), nodes.get(0), distance);
      for (Node operand : nodes.subList(2, nodes.size()).reversed()) {
        joined = new TsQuery.Binary(operator, operand, joined, distance);
      }
      return joined;
    }
  }

  private final TsQuery original;
  private @Nullable Tree tree;
  private boolean isRewritten;

  /** Begins with a query. */
  public QueryRewriting(TsQuery query) {
    this.original = query;
    this.tree = query.root() == null ? null : Tree.of(query.root());
  }

  /** Replaces a target wherever it is; an empty substitute removes it. */
  public QueryRewriting replace(TsQuery target, TsQuery substitute) {
    if (tree != null && target.root() != null) {
      Tree with = substitute.root() == null ? null : Tree.of(substitute.root());
      tree =
          replaced(
              tree.normalized(),
              Tree.of(target.root()).normalized(),
              with == null ? null : new Tree(with.head, with.operands, true));
      isRewritten = true;
      // All places share one substitute so far.
      HeapGuard.requireObjects(tree == null ? 0 : tree.size(with == null ? 0 : with.size(0)));
    }
    return this;
  }

  /** The query after one rule. */
  TsQuery result() {
    return isRewritten ? new TsQuery(tree == null ? null : tree.toNode()) : original;
  }

  /** The query after the rules of a table, in its sorted form. */
  public TsQuery sortedResult() {
    return new TsQuery(tree == null ? null : tree.normalized().toNode());
  }

  private static @Nullable Tree replaced(Tree tree, Tree target, @Nullable Tree substitute) {
    if (tree.isNew || compare(tree, target) == 0) {
      return tree.isNew ? tree : substitute;
    }
    var operands = new ArrayList<Tree>();
    for (Tree operand : withoutSubset(tree, target, substitute)) {
      Tree changed = replaced(operand, target, substitute);
      if (changed != null) {
        operands.add(changed);
      }
    }
    if (tree.head instanceof TsQuery.Word
        || operands.size() > (tree.head instanceof TsQuery.Not ? 0 : 1)) {
      return new Tree(tree.head, operands, false);
    }
    return operands.isEmpty() ? null : operands.getFirst();
  }

  /**
   * The operands of a chain. If they include all operands of the target, the substitute replaces
   * these.
   */
  private static List<Tree> withoutSubset(Tree tree, Tree target, @Nullable Tree substitute) {
    if (!tree.isChain() || tree.rank() != target.rank()) {
      return tree.operands;
    }
    var rest = new ArrayList<Tree>();
    int found = 0;
    for (Tree operand : tree.operands) {
      if (found < target.operands.size() && compare(operand, target.operands.get(found)) == 0) {
        found++;
      } else {
        rest.add(operand);
      }
    }
    if (found < target.operands.size()) {
      return tree.operands;
    }
    if (substitute != null) {
      rest.add(substitute.sorted());
    }
    rest.sort(QueryRewriting::compare);
    return rest;
  }

  /** PostgreSQL's order of two trees as they stand. */
  static int compare(Node a, Node b) {
    return compare(Tree.of(a), Tree.of(b));
  }

  private static int compare(Tree a, Tree b) {
    if (a.head instanceof TsQuery.Word first && b.head instanceof TsQuery.Word second) {
      int order = Integer.compare(checksum(second.word()), checksum(first.word()));
      return order != 0 ? order : Lexeme.compare(first.word(), second.word());
    }
    int order = a.rank() != b.rank() ? a.rank() - b.rank() : b.operands.size() - a.operands.size();
    for (int i = 0; order == 0 && i < a.operands.size(); i++) {
      order = compare(a.operands.get(i), b.operands.get(i));
    }
    return order == 0 && a.head instanceof TsQuery.Binary x && b.head instanceof TsQuery.Binary y
        ? y.distance() - x.distance()
        : order;
  }

  /** PostgreSQL's old CRC-32, which shifts left with the table of a CRC that shifts right. */
  private static int checksum(String word) {
    int crc = -1;
    for (byte b : word.getBytes(StandardCharsets.UTF_8)) {
      int entry = (crc >>> 24 ^ b) & 0xff;
      for (int bit = 0; bit < 8; bit++) {
        entry = entry >>> 1 ^ (-(entry & 1) & 0xedb88320);
      }
      crc = entry ^ crc << 8;
    }
    return ~crc;
  }
}
