package org.orrery.sql.exec.operator;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.SharedRows;
import org.orrery.sql.exec.spool.SpoolOperator;

/**
 * The queries of one execution that several places read. Each is computed at once, or only as far
 * as it is read.
 */
final class SharedQueries {
  private final OperatorFactory factory;
  private final @Nullable PhysicalPlan whole;
  private final boolean isOfCursor;

  /** The queries that are computed as far as they are read, by the numbers of their spools. */
  private final Map<Integer, SharedRows> begun = new HashMap<>();

  /** By the node itself: {@link #mayPause}, which a subquery would ask at each of its runs. */
  private final IdentityHashMap<PhysicalPlan, Boolean> pauses = new IdentityHashMap<>(1);

  private @Nullable Boolean mayStopEarly;
  private @Nullable Boolean mayWrite;

  /** {@code whole} is the execution's plan; null when only parts or expressions are run. */
  SharedQueries(OperatorFactory factory, @Nullable PhysicalPlan whole, boolean isOfCursor) {
    this.factory = factory;
    this.whole = whole;
    this.isOfCursor = isOfCursor;
  }

  /** Reads a shared query; {@code needed} says how many more rows the reader needs. */
  Operator read(PhysicalPlan.Spool spool, LongSupplier needed) {
    ExecutionContext context = factory.context();
    SharedRows rows = begun.get(spool.number());
    PhysicalPlan query = spool.input();
    if (rows == null
        && context.stored(spool.number()) == null
        && pauses.computeIfAbsent(query, this::mayPause)) {
      rows =
          new SharedRows(
              query.types(),
              context,
              wanted ->
                  wanted.getAsLong() < Long.MAX_VALUE
                      ? new NeededRows(factory, wanted).of(query)
                      : perhapsInPart(query));
      context.whenClosed(rows::close);
      begun.put(spool.number(), rows);
    }
    return rows == null ? new SpoolOperator(spool, factory) : rows.reader(needed);
  }

  /** Starts a shared query whose first rows may be enough, as a cursor's may. */
  private Operator perhapsInPart(PhysicalPlan query) {
    // A cursor's sort may read its table twice, and row ids may change in between.
    return whole != null
            && Pipelines.isOverSort(query)
            && !NeededRows.matter(query)
            && !Plans.has(
                whole, node -> node instanceof PhysicalPlan.TableScan scan && scan.withRowIds())
        ? factory.sortedForCursor(query)
        : factory.create(query);
  }

  /** Whether a shared query may stay unfinished while the rest of the plan runs. */
  private boolean mayPause(PhysicalPlan query) {
    if (whole != null && mayStopEarly == null) {
      mayStopEarly = isOfCursor || Plans.mayStopEarly(whole);
    }
    // Rows that will all be read come in fuller batches when they are computed at once.
    if (whole == null || !Boolean.TRUE.equals(mayStopEarly)) {
      return Plans.isRecursive(query) && Plans.isClosed(query);
    }
    mayWrite = mayWrite == null ? Plans.mayWrite(whole) : mayWrite;
    // A scan that stays open may meet the statement's writes. But a recursion may have no end.
    return (!mayWrite || !Plans.scansStorage(query) || Plans.isRecursive(query))
        && Plans.isClosed(query);
  }
}
