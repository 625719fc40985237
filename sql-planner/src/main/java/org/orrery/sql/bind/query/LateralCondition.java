package org.orrery.sql.bind.query;

import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.orrery.sql.algebra.PlanShuttle;

/**
 * Turns the condition of a join whose right side is LATERAL into one over the right row alone, for
 * which the left row is an outer one; subqueries in it too.
 */
final class LateralCondition {

  private final RexBuilder rex;
  private final RelDataType leftRow;
  private final CorrelationId left;
  private final RelDataType rightRow;
  private final Set<CorrelationId> joined;

  /**
   * Creates the condition of a join of two rows.
   *
   * @param left the variable that stands for the left row in the right side
   * @param joined the variables that stand for both rows in the condition's subqueries; in the
   *     result they stand for the right row
   */
  LateralCondition(
      RexBuilder rex,
      RelDataType leftRow,
      CorrelationId left,
      RelDataType rightRow,
      Set<CorrelationId> joined) {
    this.rex = rex;
    this.leftRow = leftRow;
    this.left = left;
    this.rightRow = rightRow;
    this.joined = joined;
  }

  /** The condition over the right row. */
  RexNode insideRight(RexNode condition) {
    int width = leftRow.getFieldCount();
    return condition.accept(
        new Subqueries() {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            int index = reference.getIndex();
            return index < width
                ? ofLeft(index)
                : new RexInputRef(index - width, reference.getType());
          }
        });
  }

  private RexNode ofLeft(int index) {
    return rex.makeFieldAccess(rex.makeCorrel(leftRow, left), index);
  }

  /** Changes what subqueries read of the joined rows. */
  private class Subqueries extends RexShuttle {
    @Override
    public RexNode visitFieldAccess(RexFieldAccess access) {
      if (!(access.getReferenceExpr() instanceof RexCorrelVariable variable)
          || !joined.contains(variable.id)) {
        return access;
      }
      int index = access.getField().getIndex();
      int width = leftRow.getFieldCount();
      return index < width
          ? ofLeft(index)
          : rex.makeFieldAccess(rex.makeCorrel(rightRow, variable.id), index - width);
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subquery) {
      var changed = (RexSubQuery) super.visitSubQuery(subquery);
      return changed.clone(
          changed.rel.accept(
              new PlanShuttle() {
                @Override
                public RelNode visit(RelNode node) {
                  return visitChildren(node).accept(new Subqueries());
                }
              }));
    }
  }
}
