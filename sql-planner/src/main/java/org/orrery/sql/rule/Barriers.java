package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.DistinctOnRel;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.FillGapsRel;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.ProjectSetRel;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.algebra.WindowRel;
import org.orrery.sql.function.kernel.CanonicalValue;

/**
 * Lets conditions below the nodes that Calcite's rules do not pass, where the rows that remain are
 * the same: below a sort and FOR UPDATE, into unions and intersections, below groupings, windows,
 * gap filling and DISTINCT ON if they read only the keys or what these determine, below a
 * projection whose subqueries and volatile calls they do not read, and below a {@link BarrierRel}
 * if they can tell nobody of the rows they see, because only leakproof functions read columns.
 *
 * @see <a href="https://www.postgresql.org/docs/15/rules-privileges.html">PostgreSQL, 41.5</a>
 */
final class Barriers extends PlanShuttle {

  private final UniqueKeys keys;

  private Barriers(UniqueKeys keys) {
    this.keys = keys;
  }

  /** The plan with such conditions below; the same object when there are none. */
  static RelNode admit(RelNode plan, PlanContext context) {
    return plan.accept(new Barriers(new UniqueKeys(context.catalog())));
  }

  /** One filter with its conditions on an outer row below its input, where they may go. */
  static RelNode admitForOuterRow(LogicalFilter filter) {
    return admit(filter, each -> readsOuter(each) && keepsGroups(each, filter.getInput()));
  }

  @Override
  public RelNode visit(RelNode node) {
    RelNode visited = super.visit(node);
    return visited instanceof LogicalFilter filter
        ? admit(filter, each -> isAdmitted(each, filter.getInput()))
        : visited;
  }

  private static RelNode admit(LogicalFilter filter, Predicate<RexNode> isAdmitted) {
    List<RexNode> admitted = new ArrayList<>();
    List<RexNode> others = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
      (isAdmitted.test(conjunct) ? admitted : others).add(conjunct);
    }
    if (admitted.isEmpty()) {
      return filter;
    }
    RexBuilder rex = filter.getCluster().getRexBuilder();
    RelNode input = filter.getInput();
    RexNode condition = below(input, RexUtil.composeConjunction(rex, admitted));
    List<RelNode> filtered =
        input.getInputs().stream()
            .<RelNode>map(each -> LogicalFilter.create(each, condition))
            .toList();
    RelNode below = input.copy(input.getTraitSet(), filtered);
    return others.isEmpty()
        ? below
        : filter.copy(filter.getTraitSet(), below, RexUtil.composeConjunction(rex, others));
  }

  /** A condition on a node's columns as one on its input's. */
  private static RexNode below(RelNode node, RexNode condition) {
    return switch (node) {
      case LogicalProject project -> RelOptUtil.pushPastProject(condition, project);
      case LogicalAggregate groups ->
          condition.accept(
              new RexShuttle() {
                @Override
                public RexNode visitInputRef(RexInputRef key) {
                  return new RexInputRef(groups.getGroupSet().nth(key.getIndex()), key.getType());
                }
              });
      default -> condition;
    };
  }

  private boolean isAdmitted(RexNode condition, RelNode node) {
    return switch (node) {
      case BarrierRel _ -> isLeakproof(condition);
      case LogicalProject project ->
          !Reevaluation.isRepeatable(project)
              && RexUtil.isDeterministic(condition)
              && RelOptUtil.InputFinder.bits(condition).asList().stream()
                  .map(project.getProjects()::get)
                  .allMatch(Reevaluation::isRepeatable);
      case LogicalSort _ -> Reevaluation.isMovable(condition);
      case LockRowsRel lock -> !lock.isOfWith() && Reevaluation.isMovable(condition);
      // Calcite's rules move a filter only as a whole, and none with a subquery.
      case Union _ -> RexUtil.containsInputRef(condition) && Reevaluation.isMovable(condition);
      case LogicalAggregate groups ->
          groups.getGroupSets().size() == 1
              && RexUtil.containsInputRef(condition)
              && readsOnly(condition, ImmutableBitSet.range(groups.getGroupCount()));
      // A condition on an outer row stays above, where it can become the key of a join.
      default ->
          (keepsGroups(condition, node) || readsDetermined(condition, node))
              && !readsOuter(condition);
    };
  }

  /**
   * Whether a condition reads only what a node's keys determine, such as a device's name. It must
   * not fail, since it goes on to a table whose other rows the node would never give.
   */
  private boolean readsDetermined(RexNode condition, RelNode node) {
    List<Integer> given =
        switch (node) {
          case WindowRel window -> window.partition();
          case DistinctOnRel distinct -> distinct.keys();
          default -> List.of();
        };
    List<RelDataTypeField> fields = node.getRowType().getFieldList();
    List<Integer> exact =
        Each.kept(
            given, key -> !CanonicalValue.isLoose(PgRelType.typeOf(fields.get(key).getType())));
    return !exact.isEmpty()
        && Failures.isSafe(condition)
        && readsOnly(condition, keys.determined(node.getInput(0), ImmutableBitSet.of(exact)));
  }

  /** Whether a condition keeps or drops all the rows that a node computes together. */
  private static boolean keepsGroups(RexNode condition, RelNode node) {
    return switch (node) {
      case WindowRel window -> readsOnly(condition, ImmutableBitSet.of(window.partition()));
      case Intersect _ -> RexUtil.containsInputRef(condition) && Reevaluation.isMovable(condition);
      case DistinctOnRel distinct -> readsOnly(condition, ImmutableBitSet.of(distinct.keys()));
      case FillGapsRel filling ->
          RexUtil.containsInputRef(condition) && readsOnly(condition, filling.fixedInGroup());
      case ProjectSetRel set ->
          !Failures.mayFail(condition)
              && readsOnly(
                  condition, ImmutableBitSet.range(set.getInput().getRowType().getFieldCount()));
      default -> false;
    };
  }

  private static boolean readsOnly(RexNode condition, ImmutableBitSet columns) {
    return Reevaluation.isMovable(condition)
        && columns.contains(RelOptUtil.InputFinder.bits(condition));
  }

  private static boolean readsOuter(RexNode node) {
    return node instanceof RexCall call
        && ((call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Outer)
            || Each.any(call.getOperands(), Barriers::readsOuter));
  }

  private static boolean isLeakproof(RexNode condition) {
    var leaks = new boolean[1];
    condition.accept(
        new RexVisitorImpl<Void>(true) {
          @Override
          public Void visitCall(RexCall call) {
            // What reads no column sees no row.
            leaks[0] |= RexUtil.containsInputRef(call) && !Failures.isLeakproof(call);
            return super.visitCall(call);
          }
        });
    return !leaks[0];
  }
}
