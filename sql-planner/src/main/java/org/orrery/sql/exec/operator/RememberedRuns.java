package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.SubqueryResults;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The rows that the right side of a LATERAL join gave, by the left columns that it reads. Left rows
 * with the same values share one run. Used by one thread.
 */
final class RememberedRuns {
  /** After so many starts it is known whether values repeat often enough. */
  private static final int TRIAL_STARTS = 512;

  /** At least one of so many starts must find its rows. */
  private static final int STARTS_A_HIT_MAX = 8;

  /** A run with more bytes is not kept. */
  private static final int RUN_BYTES_MAX = 8 << 10;

  private final List<Integer> columns;
  private final List<SqlType> types;
  private final SubqueryResults results;
  private long starts;
  private long hits;

  private RememberedRuns(List<Integer> columns, List<SqlType> types, QueryMemory.Share memory) {
    this.results = new SubqueryResults(memory);
    this.columns = columns;
    this.types = types;
  }

  /**
   * No runs yet; null when a second run may give other rows, or costs no more than finding them.
   *
   * @param memory counts the runs; the caller closes it
   */
  static @Nullable RememberedRuns of(PhysicalPlan.NestedLoop join, QueryMemory.Share memory) {
    PhysicalPlan right = join.right();
    if (Plans.inputs(right).isEmpty() || !Plans.isRepeatable(right) || Plans.hasEffects(right)) {
      return null;
    }
    return new RememberedRuns(Plans.outerColumns(right, join.correlation()), right.types(), memory);
  }

  /** Whether left rows have repeated enough so far. */
  boolean pays() {
    return starts < TRIAL_STARTS || hits * STARTS_A_HIT_MAX >= starts;
  }

  /**
   * The right rows for a left row. A new run, which stays open, is kept if it is read to its end.
   */
  Supplier<@Nullable Batch> start(Batch left, int position, Supplier<Operator> newRun) {
    starts++;
    List<Object> key =
        SubqueryResults.key(new Batch(left.columns(columns), left.rowCount()), position);
    RowStore known = results.get(key);
    if (known != null) {
      hits++;
      return known.reader()::next;
    }
    Operator run = newRun.get();
    var rows = new RowStore(types);
    return () -> {
      Batch batch = run.next();
      if (rows.retainedBytes() <= RUN_BYTES_MAX) {
        if (batch == null) {
          results.put(key, rows);
        } else {
          rows.append(batch);
        }
      }
      return batch;
    };
  }
}
