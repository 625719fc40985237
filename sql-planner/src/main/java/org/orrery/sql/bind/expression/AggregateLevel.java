package org.orrery.sql.bind.expression;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexVisitorImpl;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Scope;

/**
 * The query that an aggregate belongs to: the innermost one that its arguments have columns of.
 *
 * @param scope the names of that query
 * @param rows what subqueries call its rows
 * @see <a href="https://www.postgresql.org/docs/15/sql-expressions.html#SYNTAX-AGGREGATES">
 *     PostgreSQL, 4.2.7</a>
 */
record AggregateLevel(Scope scope, CorrelationId rows) {

  /** The enclosing query of an aggregate written in {@code scope}; null when it is of that one. */
  static @Nullable AggregateLevel of(
      Scope scope, List<RexNode> arguments, OuterReferences references) {
    Set<CorrelationId> outer = references.rows();
    var isOwn = new boolean[] {outer.contains(scope.correlation())};
    for (RexNode argument : arguments) {
      argument.accept(
          new RexVisitorImpl<Void>(true) {
            @Override
            public @Nullable Void visitInputRef(RexInputRef reference) {
              isOwn[0] = true;
              return null;
            }
          });
    }
    for (Scope each = scope.parent; !isOwn[0] && each != null; each = each.parent) {
      CorrelationId rows = each.correlation();
      if (rows != null && outer.contains(rows)) {
        return new AggregateLevel(each, rows);
      }
    }
    return null;
  }

  /** What takes the aggregates of the query. */
  AggregateCalls aggregates(int position) {
    AggregateCalls aggregates = scope.aggregatesOfSubqueries();
    if (aggregates == null) {
      throw OrreryException.of(
              SqlState.GROUPING_ERROR,
              "aggregate functions are not allowed in %s",
              scope.clauseOfSubqueries())
          .at(position);
    }
    return aggregates;
  }

  /** An expression of a subquery as the query itself sees it. */
  RexNode own(RexNode expression) {
    return expression.accept(
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable variable
                    && variable.id.equals(rows)
                ? new RexInputRef(access.getField().getIndex(), access.getType())
                : access;
          }
        });
  }

  /** An aggregate call as the query itself sees it. */
  AggregateCalls.Call own(AggregateCalls.Call call) {
    RexNode filter = call.filter();
    return new AggregateCalls.Call(
        call.function(),
        call.type(),
        call.arguments().stream().map(this::own).toList(),
        filter == null ? null : own(filter),
        call.isDistinct(),
        call.order().stream()
            .map(
                item ->
                    new AggregateCalls.Order(
                        own(item.rex()), item.isDescending(), item.nullsFirst()))
            .toList());
  }
}
