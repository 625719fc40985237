package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.orrery.sql.algebra.PlanShuttle;

/** What expressions read of the rows of enclosing queries, also within their subqueries. */
public final class OuterReferences extends RexShuttle {

  private final Set<CorrelationId> rows = new HashSet<>();
  private final List<OuterAggregate> aggregates = new ArrayList<>();

  public static OuterReferences of(List<RexNode> expressions) {
    var found = new OuterReferences();
    expressions.forEach(each -> each.accept(found));
    return found;
  }

  /** What subqueries call the rows that are read. */
  public Set<CorrelationId> rows() {
    return rows;
  }

  /** The aggregates over such rows. */
  List<OuterAggregate> aggregates() {
    return aggregates;
  }

  @Override
  public RexNode visitFieldAccess(RexFieldAccess access) {
    if (access.getReferenceExpr() instanceof RexCorrelVariable variable) {
      rows.add(variable.id);
    }
    return access;
  }

  @Override
  public RexNode visitDynamicParam(RexDynamicParam parameter) {
    if (parameter instanceof OuterAggregate aggregate) {
      rows.add(aggregate.rows());
      aggregates.add(aggregate);
    }
    return parameter;
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    super.visitSubQuery(subquery);
    subquery.rel.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return super.visit(node).accept(OuterReferences.this);
          }
        });
    return subquery;
  }
}
