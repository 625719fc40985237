package org.orrery.sql.exec.top;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortedRows;

/** The first row of each key under an order. Among equal rows, the earliest stays. */
public final class FirstRowByKey {

  private static final int ABSENT = -1;

  /** Rows that were replaced are dropped when there are more of them than of this and of keys. */
  private static final int REPLACED_ROWS_MAX = 16 * Batch.ROWS_MAX;

  private final List<Integer> keys;
  private final KeyTable table;
  private final RowOrder order;
  private final int[] numbers = new int[Batch.ROWS_MAX];
  private final int[] selection = new int[Batch.ROWS_MAX];

  /** All rows that were the first of their key when they came. */
  private RowStore rows;

  /** The only batch so far, if its rows have not been added. */
  private @Nullable RowStore waiting;

  /** For each key its row in {@link #rows}. */
  private int[] first = new int[0];

  /** For each key the row of the batch being added that is better; absent between batches. */
  private int[] better = new int[0];

  /** The first key of the order if it is an integer or a time; else null. */
  private final @Nullable SortKey ranked;

  /** For each key the {@link #rank} of its best row, which spares most comparisons of rows. */
  private long[] ranks = new long[0];

  /**
   * No rows yet.
   *
   * @param keys columns
   * @param sortKeys the order, in which the keys may have a place too
   */
  public FirstRowByKey(List<Integer> keys, List<SortKey> sortKeys, List<SqlType> types) {
    this.keys = keys;
    this.table = new KeyTable(keys.stream().map(types::get).toList());
    List<SortKey> others = sortKeys.stream().filter(key -> !keys.contains(key.column())).toList();
    this.order = new RowOrder(others, types);
    this.ranked =
        !others.isEmpty() && TypeOrder.isOfLongs(types.get(others.getFirst().column()))
            ? others.getFirst()
            : null;
    this.rows = new RowStore(types);
  }

  /** Like {@link #add}, but a first batch waits: if no other follows, its keys are not hashed. */
  public void addForSort(Batch batch) {
    if (waiting == null && table.count() == 0 && batch.size() > 0) {
      waiting = new RowStore(rows.types());
      waiting.append(batch);
    } else {
      add(batch);
    }
  }

  private void addWaiting() {
    RowStore batch = waiting;
    if (batch != null) {
      waiting = null;
      add(new Batch(batch.pageOf(0), batch.rowCount()));
    }
  }

  /** The first rows, sorted by the keys and the order that this was made with. */
  public SortedRows sorted(List<SortKey> sortKeys, ExecutionContext context) {
    var whole = new RowOrder(sortKeys, rows.types());
    List<SortKey> leading =
        sortKeys.stream().takeWhile(key -> keys.contains(key.column())).toList();
    RowStore batch = waiting;
    if (batch == null || !leading.stream().map(SortKey::column).toList().containsAll(keys)) {
      return SortedRows.sort(rows(), whole, context);
    }
    var ofKeys = new RowOrder(leading, rows.types());
    Vector[] columns = batch.pageOf(0);
    int[] sorted = SortedRows.sort(batch, whole, context).order();
    int count = 1;
    for (int i = 1; i < sorted.length; i++) {
      if (ofKeys.compare(columns, sorted[count - 1], columns, sorted[i]) != 0) {
        sorted[count++] = sorted[i];
      }
    }
    return new SortedRows(batch, Arrays.copyOf(sorted, count));
  }

  /** Adds the selected rows of a batch. */
  void add(Batch batch) {
    addWaiting();
    int count = batch.size();
    int known = table.count();
    table.assign(batch.columns(keys), batch.selection(), count, numbers);
    grow(known);
    for (int i = 0; i < count; i++) {
      int key = numbers[i];
      int row = batch.position(i);
      long rank = ranked == null ? Long.MAX_VALUE : rank(batch, row, ranked);
      if (rank < ranks[key] || (rank == ranks[key] && isBetter(batch, row, key))) {
        ranks[key] = rank;
        better[key] = row;
      }
    }
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int key = numbers[i];
      int row = batch.position(i);
      if (better[key] == row) {
        better[key] = ABSENT;
        first[key] = rows.rowCount() + kept;
        selection[kept++] = row;
      }
    }
    if (kept > 0) {
      rows.append(batch.at(selection, kept));
    }
    if (rows.rowCount() > table.count() + Math.max(table.count(), REPLACED_ROWS_MAX)) {
      compact();
    }
  }

  /** A row with a lower rank comes first. */
  private static long rank(Batch batch, int row, SortKey key) {
    var values = (LongVector) batch.column(key.column());
    if (values.isNull(row)) {
      return key.nullsFirst() ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return key.isDescending() ? ~values.getLong(row) : values.getLong(row);
  }

  private boolean isBetter(Batch batch, int row, int key) {
    int rival = better[key];
    if (rival != ABSENT) {
      return order.compare(batch.columns(), row, batch.columns(), rival) < 0;
    }
    int stored = first[key];
    return stored == ABSENT
        || order.compare(batch.columns(), row, rows.pageOf(stored), RowStore.positionOf(stored))
            < 0;
  }

  private void grow(int known) {
    int count = table.count();
    if (first.length < count) {
      int capacity = Math.max(count, 2 * first.length);
      first = Arrays.copyOf(first, capacity);
      better = Arrays.copyOf(better, capacity);
      ranks = Arrays.copyOf(ranks, capacity);
    }
    Arrays.fill(ranks, known, count, Long.MAX_VALUE);
    Arrays.fill(first, known, count, ABSENT);
    Arrays.fill(better, known, count, ABSENT);
  }

  /** Drops the rows that were replaced. */
  private void compact() {
    int count = table.count();
    var keyOfRow = new int[rows.rowCount()];
    Arrays.fill(keyOfRow, ABSENT);
    for (int key = 0; key < count; key++) {
      keyOfRow[first[key]] = key;
    }
    var wanted = new int[count];
    for (int row = 0, place = 0; place < count; row++) {
      if (keyOfRow[row] != ABSENT) {
        wanted[place++] = row;
      }
    }
    var kept = new RowStore(rows.types());
    var inOrder = new SortedRows(rows, wanted);
    for (Batch batch = inOrder.next(); batch != null; batch = inOrder.next()) {
      kept.append(batch);
    }
    for (int place = 0; place < count; place++) {
      first[keyOfRow[wanted[place]]] = place;
    }
    rows = kept;
  }

  /** Adds the rows of another part, which is not used afterwards. */
  public void merge(FirstRowByKey other) {
    RowStore.Reader reader = other.rows().reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      add(batch);
    }
  }

  /** The first rows, in no order. */
  public RowStore rows() {
    addWaiting();
    if (rows.rowCount() > table.count()) {
      compact();
    }
    return rows;
  }

  /** Sets for each selected key its first row in {@link #store}, or a negative number for none. */
  void find(Vector[] key, int @Nullable [] positions, int count, int[] found) {
    table.find(key, positions, count, found);
    for (int i = 0; i < count; i++) {
      found[i] = found[i] < 0 ? ABSENT : first[found[i]];
    }
  }

  /** How many keys were hashed. */
  public int keyCount() {
    return table.count();
  }

  /** The first rows and some that were replaced; valid until rows are added. */
  RowStore store() {
    return rows;
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    long rowBytes = rows.retainedBytes() + (waiting == null ? 0 : waiting.retainedBytes());
    return table.retainedBytes() + rowBytes + (2L * Integer.BYTES + Long.BYTES) * first.length;
  }
}
