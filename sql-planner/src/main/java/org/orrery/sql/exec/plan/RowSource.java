package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.orrery.data.Batch;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/** Makes the rows of a system relation (a catalog or a statistics view). Thread-safe. */
@FunctionalInterface
public interface RowSource {

  /** Gives all rows, in batches the consumer does not keep. */
  void produce(EvaluationContext context, Consumer<Batch> output);

  /** Gives at least the wanted rows. Columns that are not read may have no vector. */
  default void produce(EvaluationContext context, Wanted wanted, Consumer<Batch> output) {
    produce(context, output);
  }

  /** Whether its rows are the arguments of a function's calls: one batch, with few equal rows. */
  default boolean isOfCalls() {
    return false;
  }

  /**
   * What a scan needs of a relation, by the relation's columns. Used by one thread.
   *
   * @param ranges each wanted row is in all of these
   * @param tests its texts pass these
   * @param isOnPath whether its object lies in a schema of the search path
   * @param isRead whether the values of a column matter
   */
  record Wanted(
      List<ColumnRange> ranges,
      Map<Integer, Predicate<String>> tests,
      boolean isOnPath,
      IntPredicate isRead) {

    /** All columns of all rows. */
    public static final Wanted ALL = within(List.of());

    /** All columns of the rows in some ranges. */
    public static Wanted within(List<ColumnRange> ranges) {
      return new Wanted(ranges, Map.of(), false, _ -> true);
    }
  }
}
