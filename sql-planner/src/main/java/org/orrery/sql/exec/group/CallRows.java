package org.orrery.sql.exec.group;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.CopiedAhead;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.RowSorter;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.function.Accumulator;

/**
 * Rows of one call that wait until its results are asked for, and then come sorted by group. Their
 * columns are the group, the arguments, and further keys of ORDER BY. One thread.
 */
final class CallRows implements AutoCloseable {
  /** Bytes of rows from files whose results make one batch, unless a single group has more. */
  private static final long RESULT_BYTES = 1L << 20;

  private final List<SortKey> keys;
  private final int valueColumn;
  private final ExecutionContext context;

  /** The rows until they go to {@link #filed}. */
  private RowStore held;

  private @Nullable RowSorter filed;
  private @Nullable CopiedAhead sorted;

  /** The rows of each group; counted only if they are filed, or have a column of values. */
  private long[] counts = new long[0];

  /**
   * No rows yet.
   *
   * @param keys the group, and the order within it
   * @param valueColumn rows that are NULL in this column are not counted; -1 for none
   */
  CallRows(List<SqlType> types, List<SortKey> keys, int valueColumn, ExecutionContext context) {
    this.keys = keys;
    this.valueColumn = valueColumn;
    this.context = context;
    this.held = new RowStore(types);
  }

  void add(Batch rows) {
    if (filed != null || valueColumn >= 0) {
      count(rows);
    }
    if (filed == null) {
      held.append(rows);
    } else {
      filed.add(rows);
    }
  }

  private void count(Batch rows) {
    long[] groups = ((LongVector) rows.column(0)).values();
    Vector values = rows.column(Math.max(0, valueColumn));
    for (int i = 0; i < rows.size(); i++) {
      int row = rows.position(i);
      int group = (int) groups[row];
      if (group >= counts.length) {
        counts = Arrays.copyOf(counts, Accumulator.grown(counts.length, group + 1));
      }
      counts[group] += values.isNull(row) ? 0 : 1;
    }
  }

  /** The rows of a group that were counted. */
  long count(int group) {
    return group < counts.length ? counts[group] : 0;
  }

  /** Lets the rows go to files. From now on they count their memory themselves. */
  void spill() {
    if (filed != null) {
      return;
    }
    RowStore first = held;
    held = new RowStore(first.types());
    filed = new RowSorter(first.types(), keys, context);
    if (valueColumn < 0) {
      CallValues.drain(first.reader()::next, this::count);
    }
    if (first.rowCount() > 0) {
      filed.begin(first);
    }
  }

  /** Ends the input. */
  void sort() {
    if (filed == null) {
      var order = new RowOrder(keys, held.types());
      sorted = new CopiedAhead(SortedRows.sort(held, order, context), context);
    } else {
      var _ = filed.finish();
    }
  }

  /** The next rows; null at the end. */
  @Nullable Batch next() {
    return filed == null ? Objects.requireNonNull(sorted).next() : filed.next();
  }

  /** How many of some groups may have their results in one batch: at least one. */
  int groupsTogether(int first, int countMax) {
    long rowBytes = filed == null ? 0 : filed.filedRowBytes();
    long bytes = 0;
    for (int i = 0; rowBytes > 0 && i < countMax; i++) {
      bytes += count(first + i) * rowBytes;
      if (bytes > RESULT_BYTES) {
        return Math.max(1, i);
      }
    }
    return countMax;
  }

  /** Bytes of heap held, roughly; without the rows that may go to files. */
  long retainedBytes() {
    return held.retainedBytes() + (long) Long.BYTES * counts.length;
  }

  @Override
  public void close() {
    if (filed != null) {
      filed.close();
    }
  }
}
