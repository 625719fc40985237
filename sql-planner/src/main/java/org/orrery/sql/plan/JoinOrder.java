package org.orrery.sql.plan;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.RulePlanner;
import org.orrery.sql.plan.estimate.ColumnSource;
import org.orrery.sql.plan.estimate.JoinGraph;
import org.orrery.sql.plan.estimate.RowEstimates;
import org.orrery.sql.rule.CorrelatedRows;

/**
 * Lowers one chain of inner joins in an order that leaves few rows between them. Again and again
 * the two parts are joined whose join gives the fewest rows (greedy operator ordering: Fegaras,
 * 1998), so small tables meet each other before they meet a large one. Outer joins stay as written,
 * and so does a chain whose order is good enough.
 */
final class JoinOrder {

  /** A cost, in rows, that is not worth another order. */
  private static final double COST_MIN = 2_000;

  /** Another order must save so much, because sizes are guesses. */
  private static final double GAIN_MIN = 1.5;

  /** A row that is kept in a hash table costs as much as so many that pass through a join. */
  private static final double KEPT_ROW_COST = 3;

  /** What pairing parts without an equality costs beside its rows. */
  private static final double LOOP_COST = 10_000;

  /** Longer chains are ordered in pieces, so that planning ends. */
  private static final int INPUTS_MAX = 100;

  /**
   * An input, or a join of two parts.
   *
   * @param columns in the row of the whole chain
   * @param cost the cost of all joins in it
   */
  private record Part(
      ImmutableBitSet columns,
      double rows,
      double cost,
      @Nullable Part left,
      @Nullable Part right) {}

  /** A lowered part, and the column of the chain that each of its logical columns is. */
  private record Built(Lowered lowered, List<Integer> columns) {}

  private final LogicalJoin root;
  private final JoinLowering joins;
  private final RowEstimates estimates;
  private final Map<ImmutableBitSet, Built> inputs = new HashMap<>();
  private final Map<Integer, ColumnSource> sources = new HashMap<>();
  private final List<RelNode> nodes = new ArrayList<>();
  private final List<ImmutableBitSet> columns = new ArrayList<>();
  private final List<RexNode> conjuncts = new ArrayList<>();
  private final JoinGraph graph;

  JoinOrder(LogicalJoin root, JoinLowering joins, RowEstimates estimates) {
    this.root = root;
    this.joins = joins;
    this.estimates = estimates;
    collect(root, 0);
    this.graph = new JoinGraph(columns, conjuncts);
  }

  /** Whether a join is the top of a chain that has several orders. */
  static boolean isChain(LogicalJoin join) {
    int count = inputCount(join);
    return count > 2 && count <= INPUTS_MAX;
  }

  private static int inputCount(RelNode node) {
    return isChained(node) ? inputCount(node.getInput(0)) + inputCount(node.getInput(1)) : 1;
  }

  private static boolean isChained(RelNode node) {
    return node instanceof LogicalJoin join
        && join.getJoinType() == JoinRelType.INNER
        && join.getVariablesSet().isEmpty()
        && RexUtil.isDeterministic(join.getCondition());
  }

  private static int width(RelNode node) {
    return node.getRowType().getFieldCount();
  }

  /** Finds the inputs and conditions below a node. */
  private void collect(RelNode node, int offset) {
    if (node instanceof LogicalJoin join && isChained(join)) {
      collect(join.getLeft(), offset);
      collect(join.getRight(), offset + width(join.getLeft()));
      conjuncts.addAll(RelOptUtil.conjunctions(RexUtil.shift(join.getCondition(), offset)));
    } else {
      // The place behind all columns names the input, which may have no column of its own.
      columns.add(
          ImmutableBitSet.range(offset, offset + width(node)).set(width(root) + nodes.size()));
      nodes.add(node);
    }
  }

  /** Lowers the chain, whose columns in {@code needed} are used. */
  Lowered lower(PlanLowering plans, ImmutableBitSet needed) {
    ImmutableBitSet used = needed.union(CorrelatedRows.read(conjuncts));
    List<Part> parts = new ArrayList<>();
    int offset = 0;
    for (int i = 0; i < nodes.size(); i++) {
      ImmutableBitSet own = ImmutableBitSet.range(offset, offset + width(nodes.get(i)));
      Lowered input = plans.lower(nodes.get(i), JoinLowering.ofRight(used.intersect(own), offset));
      for (int column : used.intersect(own)) {
        sources.put(column, ColumnSource.of(input.plan(), input.column(column - offset)));
      }
      inputs.put(columns.get(i), new Built(input, own.asList()));
      parts.add(new Part(columns.get(i), Math.max(1, estimates.rows(input.plan())), 0, null, null));
      offset += own.cardinality();
    }
    Part order = written(root, new ArrayList<>(parts));
    if (order.cost >= COST_MIN) {
      Part greedy = greedy(parts);
      order = greedy.cost * GAIN_MIN < order.cost ? greedy : order;
    }
    Built all = build(order, needed);
    var places = new int[offset];
    for (int i = 0; i < places.length; i++) {
      places[all.columns.get(i)] = all.lowered.columns()[i];
    }
    return new Lowered(all.lowered.plan(), places);
  }

  /** The joins below a node as they are written; takes its inputs from the start of the list. */
  private Part written(RelNode node, List<Part> rest) {
    if (!isChained(node)) {
      return rest.removeFirst();
    }
    Part left = written(node.getInput(0), rest);
    return joined(left, written(node.getInput(1), rest));
  }

  private Part greedy(List<Part> parts) {
    var done = new ArrayList<Part>();
    var candidates = new ArrayList<Part>();
    parts.forEach(part -> add(part, done, candidates));
    while (done.size() > 1) {
      RulePlanner.check(root);
      Part best = candidates.stream().min(Comparator.comparingDouble(this::rank)).orElseThrow();
      done.removeIf(part -> part.columns.intersects(best.columns));
      candidates.removeIf(part -> part.columns.intersects(best.columns));
      add(best, done, candidates);
    }
    return done.getFirst();
  }

  private void add(Part part, List<Part> done, List<Part> candidates) {
    done.forEach(other -> candidates.add(joined(other, part)));
    done.add(part);
  }

  /** What the last join of a part costs. */
  private double rank(Part join) {
    return join.left == null || join.right == null
        ? 0
        : join.cost - join.left.cost - join.right.cost;
  }

  private Part joined(Part left, Part right) {
    double share =
        graph.share(
            left.columns, right.columns, estimates, column -> requireNonNull(sources.get(column)));
    double rows = Math.clamp(left.rows * right.rows * share, 1, Float.MAX_VALUE);
    double cost =
        graph.areConnected(left.columns, right.columns)
            ? rows + KEPT_ROW_COST * Math.min(left.rows, right.rows)
            : left.rows * right.rows + LOOP_COST;
    return new Part(
        left.columns.union(right.columns), rows, left.cost + right.cost + cost, left, right);
  }

  private Built build(Part part, ImmutableBitSet needed) {
    if (part.left == null || part.right == null) {
      return requireNonNull(inputs.get(part.columns));
    }
    Built left = build(part.left, needed);
    Built right = build(part.right, needed);
    var both = new ArrayList<>(left.columns);
    both.addAll(right.columns);
    var places = new int[width(root)];
    Arrays.fill(places, Lowered.ABSENT);
    for (int i = 0; i < both.size(); i++) {
      places[both.get(i)] = i;
    }
    List<RexNode> conditions =
        graph.conditions(part.left.columns, part.right.columns).stream()
            .map(each -> CorrelatedRows.moved(each, column -> places[column]))
            .toList();
    ImmutableBitSet kept = needed.union(graph.readLater(part.columns));
    IntPredicate isKept = column -> kept.get(both.get(column));
    Lowered joined = joins.inner(left.lowered, right.lowered, conditions, isKept);
    estimates.assume(joined.plan(), part.rows);
    return new Built(joined.narrowed(isKept), both);
  }
}
