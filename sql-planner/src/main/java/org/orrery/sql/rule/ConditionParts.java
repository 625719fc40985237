package org.orrery.sql.rule;

import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.sql.algebra.Failures;

/**
 * Tells which parts of a condition on pairs of rows may become conditions of their own. A part that
 * reads one side only goes down to it, where it meets the rows without a partner too.
 */
final class ConditionParts {

  private ConditionParts() {}

  /** Whether a part of a join's or filter's condition cannot fail, or stays where it is. */
  static boolean mayStandAlone(RexNode part, RelNode holder) {
    if (!RexUtil.containsInputRef(part)) {
      return Failures.isTotal(part) || !OuterValues.isReadBy(part, OuterValues.OF_ANY);
    }
    if (Failures.isSafe(part)) {
      return true;
    }
    if ((holder instanceof Filter filter ? filter.getInput() : holder) instanceof Join join) {
      int width = join.getLeft().getRowType().getFieldCount();
      ImmutableBitSet read = RelOptUtil.InputFinder.bits(part);
      return read.nextSetBit(0) < width && read.nextSetBit(width) >= 0;
    }
    return OuterValues.isReadBy(part, OuterValues.OF_ANY);
  }
}
