package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.SpansByKey;

/**
 * Rows in memory, chained by their keys in the order in which they came. Without key columns all
 * have one key.
 */
final class KeyChains {

  private final List<Integer> keyColumns;
  private final KeyTable keys;
  private final RowStore rows;
  private PagedColumn @Nullable [] columns;

  /** For each key. */
  private int[] firstRow = new int[0];

  private int[] lastRow = new int[0];
  private int[] sizes = new int[0];

  /** For each row. */
  private int[] nextRow = new int[0];

  KeyChains(List<SqlType> types, List<Integer> keyColumns) {
    this.keyColumns = keyColumns;
    this.keys = new KeyTable(Each.mapped(keyColumns, types::get));
    this.rows = new RowStore(types);
  }

  /** The numbers of some keys, which are known from now on. */
  int[] assign(Batch values) {
    var numbers = new int[values.size()];
    if (!keyColumns.isEmpty()) {
      keys.assign(values.columns(), values.selection(), numbers.length, numbers);
    }
    if (sizes.length <= keys.count()) {
      sizes = Arrays.copyOf(sizes, Math.max(2 * sizes.length, keys.count() + 1));
      firstRow = Arrays.copyOf(firstRow, sizes.length);
      lastRow = Arrays.copyOf(lastRow, sizes.length);
    }
    return numbers;
  }

  /** The numbers of some keys; negative for an unknown one. */
  int[] find(Batch values) {
    var numbers = new int[values.size()];
    if (!keyColumns.isEmpty()) {
      keys.find(values.columns(), values.selection(), numbers.length, numbers);
    }
    return numbers;
  }

  /** Filters for the known keys, which are a batch at most. */
  List<KeyFilter> filters() {
    var filters = new ArrayList<KeyFilter>();
    for (int i = 0; i < keyColumns.size(); i++) {
      RowStore distinct = keys.keys();
      SqlType type = distinct.types().get(i);

      filters.add(
          KeyFilter.ofRows(keyColumns.get(i), type, distinct.column(0, i), null, keys.count())
              .from(distinct, i));
    }
    pairWithTimes(filters);
    return filters;
  }

  /** Has a scan by a series and a time test the times of each series, not those of all. */
  private void pairWithTimes(List<KeyFilter> filters) {
    for (int time = 0; filters.size() > 1 && time < filters.size(); time++) {
      if (filters.get(time).type().category() == 'D'
          && keys.keys().column(0, time) instanceof LongVector values) {
        int series = time == 0 ? 1 : 0;
        long[] times = Arrays.copyOf(values.values(), keys.count());
        var spans = new SpansByKey(keys.keys(), series, times, times);
        filters.set(series, filters.get(series).as(new SpansByKey.Part(spans, true)));
        filters.set(time, filters.get(time).as(new SpansByKey.Part(spans, false)));
        return;
      }
    }
  }

  void addAll(Batch batch) {
    var _ = add(batch, assign(OuterSlice.like(batch, batch.columns(keyColumns))));
  }

  /** Adds the rows whose keys are known, and returns their number. */
  int addKnown(Batch batch) {
    return add(batch, find(OuterSlice.like(batch, batch.columns(keyColumns))));
  }

  private int add(Batch batch, int[] numbers) {
    var kept = new int[numbers.length];
    if (nextRow.length < rows.rowCount() + kept.length) {
      nextRow = Arrays.copyOf(nextRow, 2 * rows.rowCount() + kept.length);
    }
    int count = 0;
    for (int i = 0; i < numbers.length; i++) {
      int key = numbers[i];
      if (key < 0) {
        continue;
      }
      int row = rows.rowCount() + count;
      if (sizes[key]++ == 0) {
        firstRow[key] = row;
      } else {
        nextRow[lastRow[key]] = row;
      }
      lastRow[key] = row;
      nextRow[row] = -1;
      kept[count++] = batch.position(i);
    }
    rows.append(batch.at(kept, count));
    return count;
  }

  int rowCount() {
    return rows.rowCount();
  }

  /** How many rows have a key, which may be unknown. */
  int size(int key) {
    return key < 0 || key >= sizes.length ? 0 : sizes[key];
  }

  /** The first row of a key; negative for none. */
  int first(int key) {
    return size(key) == 0 ? -1 : firstRow[key];
  }

  /** The next row of the same key; negative for none. */
  int next(int row) {
    return nextRow[row];
  }

  /** Some rows behind a column of their owners. No rows may be added afterwards. */
  Batch copy(long[] owners, int[] chosen) {
    if (columns == null) {
      columns = new PagedColumn[rows.types().size()];
      Arrays.setAll(columns, rows::paged);
    }
    var all = new Vector[1 + columns.length];
    all[0] = new LongVector(owners);
    for (int i = 0; i < columns.length; i++) {
      all[1 + i] = Vector.allocate(rows.types().get(i).kind(), chosen.length);
      columns[i].copy(chosen, null, chosen.length, all[1 + i]);
    }
    return new Batch(all, chosen.length);
  }

  long retainedBytes() {
    return rows.retainedBytes()
        + keys.retainedBytes()
        + Integer.BYTES * (nextRow.length + 3L * sizes.length);
  }
}
