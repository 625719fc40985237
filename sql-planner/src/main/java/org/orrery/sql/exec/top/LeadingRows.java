package org.orrery.sql.exec.top;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Leaves out rows that cannot be among the first few of their group, so that these need no sort. A
 * row goes only when so many different values of its group's first sort key are better than its
 * own; that holds for numbers, ranks and dense ranks alike. Ties and NULLs stay, and rows keep
 * their order.
 *
 * <p>Rows wait for a while, since the best ones may come last, as the newest do.
 */
public final class LeadingRows implements Operator {

  /** A better value moves the others of its group. */
  private static final int COUNT_MAX = 128;

  /** With more values of all groups together, the remaining rows all pass. */
  private static final int VALUES_MAX = 1 << 20;

  /**
   * Groups that report in turn look small at first, so this part of the input is read before they
   * are judged.
   */
  private static final int TRIAL_SHARE = 12;

  /** So many rows wait beside twice those that the last test has kept. */
  private static final int WAITING_ROWS = 8 * Batch.ROWS_MAX;

  private final Operator input;
  private final List<Integer> groups;
  private final SortKey key;
  private final int count;
  private final long trialRows;
  private final KeyTable table;
  private final QueryMemory.Share memory;
  private final int[] numbers = new int[Batch.ROWS_MAX];
  private final int[] selection = new int[Batch.ROWS_MAX];

  /** For each group, {@link #count} places for its best {@link #ordered} values, ascending. */
  private long[] best = new long[0];

  private RowStore waiting;
  private RowStore.@Nullable Reader reader;
  private boolean isRead;

  /** The rows that the last test has kept. */
  private int keptCount;

  /** The rows of an input that may be among the first {@code count} of their groups. */
  public LeadingRows(
      Operator input,
      List<SqlType> types,
      List<Integer> groups,
      SortKey key,
      int count,
      long inputRows,
      ExecutionContext context) {
    this.trialRows = Math.max(VALUES_MAX / 16, inputRows / TRIAL_SHARE);
    this.input = input;
    this.groups = groups;
    this.key = key;
    this.count = count;
    this.table = new KeyTable(groups.stream().map(types::get).toList());
    this.waiting = new RowStore(types);
    this.memory = context.memory().heapShare("A window");
  }

  /** Whether there is such an operator for a first sort key and a count. */
  public static boolean suits(SqlType type, long count) {
    return (TypeOrder.isOfLongs(type) || type.kind() == PhysicalKind.DOUBLE)
        && count > 0
        && count <= COUNT_MAX;
  }

  @Override
  public @Nullable Batch next() {
    if (reader == null) {
      read();
      reader = waiting.reader();
    }
    Batch batch = reader.next();
    if (batch != null) {
      return batch;
    }
    waiting = new RowStore(waiting.types());
    reader = waiting.reader();
    memory.set(heldBytes());
    return isRead ? null : input.next();
  }

  /** About how many of the rows that were read so far will pass; all, once it has given up. */
  public long passingCount() {
    return reader == null ? Math.max(keptCount, (long) table.count() * count) : Long.MAX_VALUE;
  }

  /** Reads to the end, or until waiting no longer pays. */
  private void read() {
    long rowsRead = 0;
    int testedAt = WAITING_ROWS;
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      rowsRead += batch.size();
      table.assign(batch.columns(groups), batch.selection(), batch.size(), numbers);
      note(batch);
      waiting.append(leading(batch));
      memory.set(heldBytes());
      if (waiting.rowCount() >= testedAt) {
        dropBeaten();
        keptCount = waiting.rowCount();
        testedAt = WAITING_ROWS + 2 * keptCount;
      }
      // Groups may be small, and then the sort gets most rows anyway.
      boolean isFutile = rowsRead > trialRows && 2L * table.count() * count > rowsRead;
      if (isFutile || (long) table.count() * count > VALUES_MAX || memory.isTight()) {
        return;
      }
    }
    isRead = true;
    dropBeaten();
  }

  private long heldBytes() {
    return waiting.retainedBytes() + table.retainedBytes() + (long) Long.BYTES * best.length;
  }

  /** Takes the values of a batch whose groups are in {@link #numbers}. */
  private void note(Batch batch) {
    int known = best.length;
    if (known < table.count() * count) {
      best = Arrays.copyOf(best, Math.max(table.count() * count, 2 * known));
      Arrays.fill(best, known, best.length, Long.MAX_VALUE);
    }
    Vector values = batch.column(key.column());
    // Backwards, since the newest rows are wanted most often and come last.
    for (int i = batch.size() - 1; i >= 0; i--) {
      int row = batch.position(i);
      int last = (numbers[i] + 1) * count - 1;
      long value = ordered(values, row);
      if (value < best[last] && !values.isNull(row)) {
        int place = ~Arrays.binarySearch(best, last + 1 - count, last + 1, value);
        if (place >= 0) {
          System.arraycopy(best, place, best, place + 1, last - place);
          best[place] = value;
        }
      }
    }
  }

  /** A row's value as a number that is the smaller the better the row is. */
  private long ordered(Vector values, int row) {
    long value =
        values instanceof LongVector longs
            ? longs.getLong(row)
            : DoubleVector.sortable(((DoubleVector) values).getDouble(row));
    return key.isDescending() ? ~value : value;
  }

  /** The rows of a batch, whose groups are in {@link #numbers}, that are not beaten so far. */
  private Batch leading(Batch batch) {
    Vector values = batch.column(key.column());
    int kept = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      if (values.isNull(row) || ordered(values, row) <= best[(numbers[i] + 1) * count - 1]) {
        selection[kept++] = row;
      }
    }
    return batch.at(selection, kept);
  }

  private void dropBeaten() {
    RowStore.Reader rows = waiting.reader();
    waiting = new RowStore(waiting.types());
    for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
      table.assign(batch.columns(groups), null, batch.size(), numbers);
      waiting.append(leading(batch));
    }
  }

  @Override
  public void close() {
    input.close();
    memory.close();
  }
}
