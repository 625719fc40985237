package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterJoinRule;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Calcite's rules that move conditions into joins and below them, without its inference of {@code a
 * = c} from {@code a = b AND b = c}: that replaces conditions as written by others with Calcite's
 * own operator, which is not the equality that PostgreSQL's types have.
 */
final class JoinRules {

  private JoinRules() {}

  /** From a filter above a join. */
  static final class IntoJoin extends FilterJoinRule.FilterIntoJoinRule {
    IntoJoin(RelBuilderFactory builder) {
      super(
          FilterIntoJoinRuleConfig.DEFAULT
              .withRelBuilderFactory(builder)
              .as(FilterIntoJoinRuleConfig.class));
    }

    @Override
    protected List<RexNode> inferJoinEqualConditions(List<RexNode> conditions, Join join) {
      return conditions;
    }
  }

  /**
   * From a filter above a LATERAL join. A volatile condition that reads no column stays above:
   * {@code random() < 0.5} decides for each joined row, not for all partners of a left row at once.
   */
  static final class IntoLateral extends FilterCorrelateRule {
    IntoLateral(RelBuilderFactory builder) {
      super(Config.DEFAULT.withRelBuilderFactory(builder).as(Config.class));
    }

    @Override
    public void onMatch(RelOptRuleCall call) {
      Filter filter = call.rel(0);
      Correlate join = call.rel(1);
      List<RexNode> above = RelOptUtil.conjunctions(filter.getCondition());
      List<RexNode> staying = above.stream().filter(IntoLateral::stays).toList();
      if (staying.isEmpty()) {
        super.onMatch(call);
        return;
      }
      above.removeIf(IntoLateral::stays);
      var left = new ArrayList<RexNode>();
      var right = new ArrayList<RexNode>();
      boolean mayGoRight = join.getJoinType().canPushRightFromAbove();
      if (RelOptUtil.classifyFilters(
          join, above, false, true, mayGoRight, new ArrayList<>(), left, right)) {
        RelBuilder builder = call.builder();
        List<RelNode> inputs =
            List.of(
                builder.push(join.getLeft()).filter(left).build(),
                builder.push(join.getRight()).filter(right).build());
        above.addAll(staying);
        call.transformTo(builder.push(join.copy(join.getTraitSet(), inputs)).filter(above).build());
      }
    }

    private static boolean stays(RexNode condition) {
      return !Reevaluation.isRepeatable(condition)
          && RelOptUtil.InputFinder.bits(condition).isEmpty();
    }
  }

  /** From a join's condition to its inputs. */
  static final class IntoInputs extends FilterJoinRule.JoinConditionPushRule {
    IntoInputs(RelBuilderFactory builder) {
      super(
          JoinConditionPushRuleConfig.DEFAULT
              .withRelBuilderFactory(builder)
              .as(JoinConditionPushRuleConfig.class));
    }

    @Override
    protected List<RexNode> inferJoinEqualConditions(List<RexNode> conditions, Join join) {
      return conditions;
    }
  }
}
