package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.function.FunctionDef;

/**
 * Tests a condition on the merged key of a FULL JOIN, {@code coalesce(a.id, b.id)} as USING makes
 * it, on both inputs instead. Partners have equal keys, so they pass or fail together. That holds
 * only for comparisons, since other functions can tell equal values such as 1.0 and 1.00 apart.
 */
final class FullJoinKeys extends PlanShuttle {

  private static final Set<String> WIDENINGS = Set.of("int4", "int8");

  private final PlanContext context;

  private FullJoinKeys(PlanContext context) {
    this.context = context;
  }

  /** The plan with such conditions below; the same object when there are none. */
  static RelNode narrowed(RelNode plan, PlanContext context) {
    return plan.accept(new FullJoinKeys(context));
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    if (!(visited instanceof LogicalFilter filter
        && filter.getInput() instanceof LogicalJoin join
        && join.getJoinType() == JoinRelType.FULL)) {
      return visited;
    }
    int width = join.getLeft().getRowType().getFieldCount();
    var left = new ArrayList<RexNode>();
    var right = new ArrayList<RexNode>();
    var others = new ArrayList<>(RelOptUtil.conjunctions(filter.getCondition()));
    for (Key key : keys(join, width)) {
      for (RexNode conjunct : List.copyOf(others)) {
        RexNode ofLeft = key.on(key.left, conjunct);
        RexNode ofRight = key.on(key.right, conjunct);
        if (ofLeft != null && ofRight != null && RexUtil.containsInputRef(conjunct)) {
          left.add(ofLeft);
          right.add(RexUtil.shift(ofRight, -width));
          others.remove(conjunct);
        }
      }
    }
    if (left.isEmpty()) {
      return visited;
    }
    List<RelNode> inputs =
        List.of(
            KnownValues.filtered(join.getLeft(), left),
            KnownValues.filtered(join.getRight(), right));
    return KnownValues.filtered(join.copy(join.getTraitSet(), inputs), others);
  }

  private List<Key> keys(LogicalJoin join, int width) {
    var keys = new ArrayList<Key>();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (conjunct instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && isComparison(call)
          && Reevaluation.isRepeatable(call)) {
        for (List<RexNode> sides : List.of(call.getOperands(), call.getOperands().reversed())) {
          if (RelOptUtil.InputFinder.bits(sides.getFirst()).length() <= width
              && RelOptUtil.InputFinder.bits(sides.getLast()).nextSetBit(0) >= width) {
            keys.add(new Key(sides.getFirst(), sides.getLast()));
          }
        }
      }
    }
    return keys;
  }

  private boolean isComparison(RexCall call) {
    return switch (call.getOperator()) {
      case PgOperator operator ->
          call.isA(SqlKind.BINARY_COMPARISON) && isBuiltIn(operator.function());
      case PgForm special ->
          switch (special.form()) {
            case PgForm.In(var equality) -> isBuiltIn(equality);
            case PgForm.Quantified(var operator, var _) ->
                isBuiltIn(operator) && context.ordering(operator) != null;
            default -> false;
          };
      default -> false;
    };
  }

  private static boolean isBuiltIn(FunctionDef function) {
    return function.schema().equals("pg_catalog") && !function.runsStatements();
  }

  /** A value without the casts that only rename its type or widen an integer. */
  private static RexNode bare(RexNode value) {
    if (!(value instanceof RexCall call) || call.getOperands().size() != 1) {
      return value;
    }
    RexNode operand = call.getOperands().getFirst();
    boolean isKept =
        switch (call.getOperator()) {
          case PgForm special -> special.form() instanceof PgForm.Relabel;
          case PgOperator cast ->
              isBuiltIn(cast.function())
                  && WIDENINGS.contains(cast.function().name())
                  && type(operand).isInteger()
                  && type(operand) != BuiltinTypes.INT8;
          default -> false;
        };
    return isKept ? bare(operand) : value;
  }

  private static SqlType type(RexNode value) {
    return PgRelType.typeOf(value.getType());
  }

  /** What an equality of the join compares, over the join's columns. */
  private final class Key {
    private final RexNode left;
    private final RexNode right;

    Key(RexNode left, RexNode right) {
      this.left = left;
      this.right = right;
    }

    /** A condition with one side in the place of the merged key; null if it reads anything else. */
    @Nullable RexNode on(RexNode side, RexNode condition) {
      if (!RexUtil.containsInputRef(condition)) {
        return Reevaluation.isMovable(condition) ? condition : null;
      }
      if (!(condition instanceof RexCall call)) {
        return null;
      }
      boolean isLogic = call.isA(Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT));
      if (!isLogic && !isComparison(call)) {
        return null;
      }
      var operands = new ArrayList<RexNode>();
      for (RexNode operand : call.getOperands()) {
        RexNode replaced =
            isLogic || !RexUtil.containsInputRef(operand)
                ? on(side, operand)
                : isComparedAlike(operand) ? chosen(side, operand) : null;
        if (replaced == null) {
          return null;
        }
        operands.add(replaced);
      }
      return call.clone(call.getType(), operands);
    }

    private boolean isComparedAlike(RexNode value) {
      return List.of(left, right).stream()
          .map(FullJoinKeys::type)
          .allMatch(type -> type == type(value) || (type.isInteger() && type(value).isInteger()));
    }

    /** The merged key as one side gives it; null for another value. */
    private @Nullable RexNode chosen(RexNode side, RexNode value) {
      if (!(value instanceof RexCall call)) {
        return null;
      }
      if (!bare(call).equals(call)) {
        RexNode operand = chosen(side, call.getOperands().getFirst());
        return operand == null ? null : call.clone(call.getType(), List.of(operand));
      }
      List<RexNode> merged = call.getOperands().stream().map(FullJoinKeys::bare).toList();
      return call.getKind() == SqlKind.COALESCE
              && Set.copyOf(merged).equals(Set.copyOf(List.of(bare(left), bare(right))))
          ? call.getOperands().get(merged.indexOf(bare(side)))
          : null;
    }
  }
}
