package org.orrery.sql.exec.top;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.spool.StoredRowsOperator;

/**
 * All rows of a sort that begins with a hypertable's time, of which the first ones may be enough,
 * as for a limit with ties. Each round finds the time of a row further on, and sorts the rows up to
 * that time.
 */
public final class TimeRounds implements Operator {

  /** A smaller table is sorted as fast. */
  private static final long TABLE_ROWS_MIN = 4L * Batch.ROWS_MAX;

  private static final int GROWTH = 8;

  private final PhysicalPlan.Sort sort;
  private final SortKey time;
  private final RisingKey key;
  private final Operators factory;
  private final BiFunction<PhysicalPlan.Sort, Integer, Operator> top;

  /** The rows that no round has had; null after the last round. */
  private PhysicalPlan.@Nullable TableScan rest;

  /** How many rows the next round has at least. */
  private long rowCount;

  private @Nullable Operator round;

  private TimeRounds(
      PhysicalPlan.Sort sort,
      RisingKey key,
      long rowCount,
      Operators factory,
      BiFunction<PhysicalPlan.Sort, Integer, Operator> top) {
    this.sort = sort;
    this.time = sort.keys().getFirst();
    this.key = key;
    this.rest = key.scan();
    this.rowCount = rowCount;
    this.factory = factory;
    this.top = top;
  }

  /**
   * The rows; null for other sorts and small tables.
   *
   * @param rowCount how many rows are likely to be enough
   * @param top makes what finds so many first rows of a sort
   */
  public static @Nullable Operator of(
      PhysicalPlan.Sort sort,
      long rowCount,
      Operators factory,
      BiFunction<PhysicalPlan.Sort, Integer, Operator> top) {
    RisingKey key = keyOfRounds(sort, factory);
    return key == null ? null : new TimeRounds(sort, key, rowCount, factory, top);
  }

  /** Whether {@link #of} gives an operator. */
  public static boolean suits(PhysicalPlan.Sort sort, Operators factory) {
    return keyOfRounds(sort, factory) != null;
  }

  private static @Nullable RisingKey keyOfRounds(PhysicalPlan.Sort sort, Operators factory) {
    RisingKey key = timeKey(sort, factory);
    return key != null
            && factory.context().rowsOf(key.scan()) >= TABLE_ROWS_MIN
            && Plans.isRepeatable(sort)
            // A sort that runs for each outer row keeps what it learns, by the identity of its
            // plan.
            && !Plans.readsAround(sort)
        ? key
        : null;
  }

  /** Whether a sort of a hypertable's rows begins with its time. */
  public static boolean isByTime(PhysicalPlan.Sort sort, Operators factory) {
    return timeKey(sort, factory) != null;
  }

  private static @Nullable RisingKey timeKey(PhysicalPlan.Sort sort, Operators factory) {
    RisingKey key =
        sort.keys().isEmpty() || Pipelines.scan(sort.input()) == null
            ? null
            : RisingKey.of(sort.input(), sort.keys().getFirst().column(), factory);
    return key != null && key.isTime() ? key : null;
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = round == null ? null : round.next();
    while (batch == null && rest != null) {
      close();
      round = begin(rest);
      batch = round.next();
    }
    return batch;
  }

  /** The sorted rows of the next round. */
  private Operator begin(PhysicalPlan.TableScan scan) {
    rest = null;
    if (rowCount > SortOperator.TOP_ROWS_MAX) {
      return factory.sorted(over(scan));
    }
    var first = new RowStore(sort.types());
    try (Operator found = top.apply(over(scan), (int) rowCount)) {
      for (Batch batch = found.next(); batch != null; batch = found.next()) {
        first.append(batch);
      }
    }
    if (first.rowCount() < rowCount) {
      return new StoredRowsOperator(first);
    }
    int row = (int) rowCount - 1;
    long last = ((LongVector) first.columnOf(row, time.column())).getLong(RowStore.positionOf(row));
    boolean isDescending = time.isDescending();
    if (last == (isDescending ? Long.MIN_VALUE : Long.MAX_VALUE)) {
      return factory.sorted(over(scan));
    }
    rowCount *= GROWTH;
    rest = key.before(key.scan(), last, !isDescending);
    long edge = isDescending ? last - 1 : last + 1;
    return factory.sorted(over(key.before(scan, edge, isDescending)));
  }

  private PhysicalPlan.Sort over(PhysicalPlan.TableScan scan) {
    return scan.equals(key.scan())
        ? sort
        : new PhysicalPlan.Sort(key.with(sort.input(), scan, null), sort.keys());
  }

  @Override
  public void close() {
    if (round != null) {
      round.close();
    }
  }
}
