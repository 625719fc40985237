package org.orrery.sql.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Computes a function for many rows. Stateless and thread-safe.
 *
 * <p>For a strict function the caller removes rows with a NULL argument first, so the kernel sees
 * none. The kernel writes exactly the selected positions of {@code result}, which has no NULLs yet,
 * and touches no other position of anything.
 */
@FunctionalInterface
public interface ScalarKernel {

  /**
   * Computes the selected rows.
   *
   * @param context the running statement
   * @param arguments one vector per argument, positions aligned with {@code result}
   * @param selection ascending positions to compute, the first {@code count} valid; null for 0 to
   *     {@code count - 1}
   * @param count how many rows to compute
   * @param result takes the values at the same positions
   */
  void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result);

  /** A kernel that takes its rows one by one, at the price of a call for each. */
  interface ByRow extends ScalarKernel {

    /** Computes one position of {@code result}. */
    void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result);

    @Override
    default void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      for (int i = 0; i < count; i++) {
        evaluate(context, arguments, selection == null ? i : selection[i], result);
      }
    }
  }

  /**
   * A test that finds the rows which pass without a value for each row. Its function is not strict.
   */
  interface Selecting extends ScalarKernel {
    /**
     * Writes the positions that pass to {@code target}, which may be {@code selection}, and returns
     * their number.
     */
    int select(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        int[] target);

    @Override
    default void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      var passing = new int[count];
      int passed = select(context, arguments, selection, count, passing);
      long[] values = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        values[selection == null ? i : selection[i]] = 0;
      }
      for (int i = 0; i < passed; i++) {
        values[passing[i]] = 1;
      }
    }
  }

  /**
   * Of a kernel that runs statements: does what {@link #evaluate} does, by one statement that has
   * no effects. False if it cannot, and then {@code result} is unchanged.
   */
  default boolean evaluateTogether(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    return false;
  }

  /** Whether it runs statements of its session, so that only the session's thread may call it. */
  default boolean runsStatements() {
    return false;
  }

  /**
   * The kernel for one call, when that depends on its types (polymorphic functions). Called once
   * when an expression is built, before {@link #evaluate}.
   *
   * @param argumentTypes actual types of the arguments, polymorphic ones resolved
   * @param resultType actual type of the result
   */
  default ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
    return this;
  }

  /** The kernel for a call whose result is a record of these columns. */
  default ScalarKernel forRow(List<SqlType.Attribute> columns) {
    return this;
  }

  /**
   * The function as one that gives its record's fields as exactly one row, also for NULL arguments,
   * so that FROM need not take a record apart. Null when it has no such form.
   */
  default @Nullable SetFunction asFields() {
    return null;
  }
}
