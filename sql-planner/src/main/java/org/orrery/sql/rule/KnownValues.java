package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Gives what is known of one side of a join to the other: from {@code a.x = 5 AND a.x = b.y}
 * follows {@code b.y = 5}, by which rows of {@code b} can be looked up. Conditions as written stay;
 * new ones use the same operator, which both comparisons must share.
 */
final class KnownValues {

  /** The equalities with constants that hold for all rows of a plan, by column. */
  private record Known(RelNode rel, Map<Integer, RexCall> values) {}

  /** An equality of a column of a join's left input and one of its right. */
  private record Equality(int left, int right, RexCall call) {}

  private final RexBuilder builder;

  private KnownValues(RexBuilder builder) {
    this.builder = builder;
  }

  /** The plan with all conditions that follow directly; the same object when there are none. */
  static RelNode spread(RelNode plan) {
    return new KnownValues(plan.getCluster().getRexBuilder()).visit(plan).rel();
  }

  private Known visit(RelNode node) {
    List<Known> inputs = node.getInputs().stream().map(this::visit).toList();
    return switch (node) {
      case LogicalFilter filter -> {
        Map<Integer, RexCall> values = new HashMap<>(inputs.getFirst().values());
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
          if (isValue(conjunct)) {
            var call = (RexCall) conjunct;
            values.putIfAbsent(((RexInputRef) call.getOperands().getFirst()).getIndex(), call);
          }
        }
        yield new Known(with(node, rels(inputs)), values);
      }
      case LogicalProject project -> {
        Map<Integer, RexCall> values = new HashMap<>();
        for (int i = 0; i < project.getProjects().size(); i++) {
          RexCall call =
              project.getProjects().get(i) instanceof RexInputRef reference
                  ? inputs.getFirst().values().get(reference.getIndex())
                  : null;
          if (call != null) {
            values.put(i, call);
          }
        }
        yield new Known(with(node, rels(inputs)), values);
      }
      case LogicalAggregate aggregate when isPlain(aggregate) -> {
        Map<Integer, RexCall> values = new HashMap<>();
        inputs
            .getFirst()
            .values()
            .forEach(
                (column, call) -> {
                  if (aggregate.getGroupSet().get(column)) {
                    values.put(aggregate.getGroupSet().indexOf(column), call);
                  }
                });
        yield new Known(with(node, rels(inputs)), values);
      }
      case LogicalJoin join -> join(join, inputs.get(0), inputs.get(1));
      default -> new Known(with(node, rels(inputs)), Map.of());
    };
  }

  private static List<RelNode> rels(List<Known> inputs) {
    return inputs.stream().map(Known::rel).toList();
  }

  private static RelNode with(RelNode node, List<RelNode> inputs) {
    return node.getInputs().equals(inputs) ? node : node.copy(node.getTraitSet(), inputs);
  }

  /** Whether a condition is that a column has a value that is the same for all rows. */
  private static boolean isValue(RexNode condition) {
    if (!(condition instanceof RexCall call) || call.getKind() != SqlKind.EQUALS) {
      return false;
    }
    RexNode value = call.getOperands().get(1);
    return call.getOperands().get(0) instanceof RexInputRef
        && RelOptUtil.InputFinder.bits(value).isEmpty()
        && Reevaluation.isRepeatable(value)
        && !RexUtil.containsCorrelation(value);
  }

  private Known join(LogicalJoin join, Known left, Known right) {
    int width = join.getLeft().getRowType().getFieldCount();
    JoinRelType type = join.getJoinType();
    boolean isLeftKept = type != JoinRelType.RIGHT && type != JoinRelType.FULL;
    boolean isRightKept =
        type == JoinRelType.INNER || type == JoinRelType.RIGHT || type == JoinRelType.SEMI;
    List<RexNode> ofLeft = new ArrayList<>();
    List<RexNode> ofRight = new ArrayList<>();
    for (Equality each : equalities(join, width)) {
      RexCall leftValue = left.values().get(each.left());
      RexCall rightValue = right.values().get(each.right());
      if (isLeftKept && rightValue == null && leftValue != null && isSame(leftValue, each)) {
        follow(leftValue, join.getRight(), each.right(), ofRight);
      } else if (isRightKept
          && leftValue == null
          && rightValue != null
          && isSame(rightValue, each)) {
        follow(rightValue, join.getLeft(), each.left(), ofLeft);
      }
    }
    Map<Integer, RexCall> values = new HashMap<>();
    if (isLeftKept) {
      values.putAll(left.values());
    }
    if (type == JoinRelType.INNER || type == JoinRelType.RIGHT) {
      right.values().forEach((column, call) -> values.put(width + column, call));
    }
    List<RelNode> inputs = List.of(filtered(left.rel(), ofLeft), filtered(right.rel(), ofRight));
    return new Known(with(join, inputs), values);
  }

  private static boolean isSame(RexCall value, Equality of) {
    return value.getOperator().equals(of.call().getOperator());
  }

  /** Adds that a column of an input has a value too, if that can get down to a scan. */
  private void follow(RexCall value, RelNode input, int column, List<RexNode> conditions) {
    if (isOfScan(input, column)) {
      RexNode reference = builder.makeInputRef(input, column);
      conditions.add(value.clone(value.getType(), List.of(reference, value.getOperands().get(1))));
    }
  }

  private static boolean isOfScan(RelNode node, int column) {
    return switch (node) {
      case LogicalFilter filter -> isOfScan(filter.getInput(), column);
      case LogicalProject project ->
          project.getProjects().get(column) instanceof RexInputRef reference
              && isOfScan(project.getInput(), reference.getIndex());
      case LogicalJoin join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield column < width
            ? join.getJoinType() != JoinRelType.RIGHT
                && join.getJoinType() != JoinRelType.FULL
                && isOfScan(join.getLeft(), column)
            : join.getJoinType() == JoinRelType.INNER && isOfScan(join.getRight(), column - width);
      }
      case LogicalAggregate aggregate ->
          isPlain(aggregate)
              && column < aggregate.getGroupCount()
              && isOfScan(aggregate.getInput(), aggregate.getGroupSet().nth(column));
      default -> node.getInputs().isEmpty();
    };
  }

  /** Whether a grouping has one set of keys, so that no key is made NULL. */
  private static boolean isPlain(LogicalAggregate aggregate) {
    return aggregate.getGroupSets().size() == 1;
  }

  static RelNode filtered(RelNode input, List<RexNode> conditions) {
    return conditions.isEmpty()
        ? input
        : LogicalFilter.create(
            input, RexUtil.composeConjunction(input.getCluster().getRexBuilder(), conditions));
  }

  private static List<Equality> equalities(LogicalJoin join, int width) {
    List<Equality> equalities = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (conjunct instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && call.getOperands().get(0) instanceof RexInputRef a
          && call.getOperands().get(1) instanceof RexInputRef b
          && PgRelType.typeOf(a.getType()) == PgRelType.typeOf(b.getType())
          && (a.getIndex() < width) != (b.getIndex() < width)) {
        int low = Math.min(a.getIndex(), b.getIndex());
        int high = Math.max(a.getIndex(), b.getIndex());
        equalities.add(new Equality(low, high - width, call));
      }
    }
    return equalities;
  }
}
