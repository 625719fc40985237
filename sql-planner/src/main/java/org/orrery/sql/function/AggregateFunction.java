package org.orrery.sql.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;

/** An aggregate. Thread-safe; state is in the accumulators it makes. */
@FunctionalInterface
public interface AggregateFunction {

  /**
   * Makes the state of one aggregate call for all groups of one operator.
   *
   * @param context the running statement
   * @param argumentTypes actual types of the arguments, polymorphic ones resolved
   * @param resultType actual type of the result
   */
  Accumulator accumulator(
      EvaluationContext context, List<SqlType> argumentTypes, SqlType resultType);

  /** Whether the result shows the order in which rows were added. */
  default boolean keepsOrder() {
    return false;
  }

  /**
   * Null unless the aggregate rounds after each row, as PostgreSQL does. Then only this other form
   * can be merged, and its last digits do not depend on the order of rows.
   */
  default @Nullable AggregateFunction exact() {
    return null;
  }

  /**
   * For a call that is sorted by its last argument, a form that takes rows in any order and can be
   * merged; null if there is none for the type.
   */
  default @Nullable AggregateFunction unsorted(SqlType valueType, boolean isDescending) {
    return null;
  }

  /** The same aggregate for frames of windows that rows leave again. */
  default AggregateFunction moving() {
    return this;
  }

  /** An aggregate whose result shows the order in which rows were added. */
  static AggregateFunction ordered(AggregateFunction function) {
    return new AggregateFunction() {
      @Override
      public Accumulator accumulator(
          EvaluationContext context, List<SqlType> argumentTypes, SqlType resultType) {
        return function.accumulator(context, argumentTypes, resultType);
      }

      @Override
      public boolean keepsOrder() {
        return true;
      }
    };
  }
}
