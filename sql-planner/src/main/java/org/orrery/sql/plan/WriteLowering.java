package org.orrery.sql.plan;

import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.ConflictRule;
import org.orrery.sql.algebra.ModifyRel;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;

/** Lowers INSERT, UPDATE, DELETE and MERGE. */
final class WriteLowering {

  private final PlanLowering plans;
  private final RexLowering expressions;

  WriteLowering(PlanLowering plans, RexLowering expressions) {
    this.plans = plans;
    this.expressions = expressions;
  }

  Modify write(ModifyRel write) {
    List<RexNode> returning = write.returning();
    return new Modify(
        write.kind(),
        write.target(),
        input(write),
        onConflict(write.onConflict()),
        returning == null ? null : overRow(returning));
  }

  /**
   * The rows to write, with values only in the columns that something looks at. The input of UPDATE
   * and DELETE also has all columns of FROM or USING, which only RETURNING can need.
   */
  private PhysicalPlan input(ModifyRel write) {
    RelNode input = write.getInput();
    TableTarget target = write.target();
    boolean isDelete = write.kind() == Modify.Kind.DELETE;
    if ((!isDelete && write.kind() != Modify.Kind.UPDATE) || target.isWrittenByTriggers()) {
      return plans.lower(input);
    }
    int width = target.columnTypes().size();
    int lastName = width + (target.tree() == null ? Modify.ROW_AT : Modify.TABLE_AT);
    ImmutableBitSet needed =
        (isDelete ? ImmutableBitSet.of(target.columnsOfDeleted()) : ImmutableBitSet.range(width))
            .union(ImmutableBitSet.range(width, lastName + 1));
    List<RexNode> returning = write.returning();
    if (returning != null) {
      needed = needed.union(RelOptUtil.InputFinder.bits(returning, null));
    }
    List<SqlType> types = PlanLowering.types(input.getRowType()).subList(0, needed.length());
    return plans.lower(input, needed).first(types.size()).completeWithNulls(types);
  }

  private Modify.@Nullable OnConflict onConflict(@Nullable ConflictRule conflict) {
    if (conflict == null) {
      return null;
    }
    RexNode where = conflict.where();
    return new Modify.OnConflict(
        conflict.arbiters(),
        overRow(conflict.assignments()),
        where == null ? null : overRow(List.of(where)).getFirst(),
        conflict.exclusions());
  }

  private List<Expr> overRow(List<RexNode> values) {
    return expressions.lowerAll(values, IntUnaryOperator.identity());
  }
}
