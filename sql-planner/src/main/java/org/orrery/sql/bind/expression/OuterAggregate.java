package org.orrery.sql.bind.expression;

import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Placeholder;

/**
 * Stands in a subquery for an aggregate over rows of an enclosing query, until that one is grouped:
 * a parameter with a number no statement has. PostgreSQL gives an aggregate to the innermost query
 * that its arguments have columns of.
 */
public final class OuterAggregate extends RexDynamicParam {

  /** Below the numbers of {@link Placeholder}. */
  private static final int FIRST = 1 << 26;

  private final AggregateCalls owner;
  private final Placeholder call;
  private final CorrelationId rows;

  /**
   * A reference.
   *
   * @param number tells it from others of the statement
   * @param owner the aggregates of the enclosing query
   * @param call the aggregate among them
   * @param rows what subqueries call the enclosing query's rows
   */
  OuterAggregate(int number, AggregateCalls owner, Placeholder call, CorrelationId rows) {
    super(call.getType(), FIRST + number);
    this.owner = owner;
    this.call = call;
    this.rows = rows;
  }

  /** Whether a query has aggregates over rows around it. */
  public static boolean isIn(RelNode query) {
    var found = new boolean[1];
    query.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            PlanShuttle self = this;
            node.accept(
                new RexShuttle() {
                  @Override
                  public RexNode visitDynamicParam(RexDynamicParam parameter) {
                    found[0] |= parameter instanceof OuterAggregate;
                    return parameter;
                  }

                  @Override
                  public RexNode visitSubQuery(RexSubQuery subquery) {
                    subquery.rel.accept(self);
                    return super.visitSubQuery(subquery);
                  }
                });
            return super.visit(node);
          }
        });
    return found[0];
  }

  public AggregateCalls owner() {
    return owner;
  }

  public Placeholder call() {
    return call;
  }

  public CorrelationId rows() {
    return rows;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
