package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.function.UnaryOperator;
import org.orrery.base.list.Each;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;

/**
 * An aggregate of a {@link PhysicalPlan.HashAggregate}.
 *
 * @param function the aggregate
 * @param arguments columns of the input
 * @param filter boolean column of the input that admits a row, or -1
 * @param isDistinct whether equal arguments count once
 * @param order what the rows of a group are sorted by before they are added; for an ordered-set
 *     aggregate the WITHIN GROUP order
 * @param type type of the result
 */
public record AggregateCall(
    FunctionDef function,
    List<Integer> arguments,
    int filter,
    boolean isDistinct,
    List<SortKey> order,
    SqlType type) {

  public AggregateCall {
    arguments = List.copyOf(arguments);
    order = List.copyOf(order);
  }

  /** Whether it is the built-in {@code count}, and asks of a value only whether it is NULL. */
  public boolean isPlainCount() {
    return !isDistinct && Oids.isBuiltIn(function.oid()) && function.name().equals("count");
  }

  /** The same call over an input whose columns have other places. */
  public AggregateCall moved(UnaryOperator<Integer> place) {
    return new AggregateCall(
        function,
        Each.mapped(arguments, place),
        filter < 0 ? -1 : place.apply(filter),
        isDistinct,
        Each.mapped(
            order,
            key ->
                new SortKey(
                    place.apply(key.column()),
                    key.lessThan(),
                    key.isDescending(),
                    key.nullsFirst())),
        type);
  }
}
