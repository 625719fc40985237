package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeyTuples;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;

/**
 * The rows of a table that have the keys of each {@linkplain OuterSlice owner}. One scan looks up
 * the keys of all owners.
 */
final class LookedUpLists implements Operator {
  private final TableScan scan;
  private final List<Integer> keyColumns;
  private final Operator keys;
  private final OuterSlice slice;
  private final Operators factory;
  private @Nullable Pairs pairs;

  /**
   * Lists of a scan that reads no outer row.
   *
   * @param keys gives one batch: the owners, and their value for each key column
   */
  LookedUpLists(
      TableScan scan,
      List<Integer> keyColumns,
      Operator keys,
      OuterSlice slice,
      Operators factory) {
    this.scan = scan;
    this.keyColumns = keyColumns;
    this.keys = keys;
    this.slice = slice;
    this.factory = factory;
  }

  @Override
  public @Nullable Batch next() {
    if (pairs == null && !slice.isGivenUp()) {
      Batch wanted = Objects.requireNonNull(keys.next());
      if (wanted.size() < slice.size()) {
        // The next owner's key fails.
        slice.giveUp();
        return null;
      }
      pairs = new Pairs(OuterSlice.withoutOwners(wanted));
    }
    return pairs == null || slice.isGivenUp() ? null : pairs.next();
  }

  /** The rows for one slice, and how many of them were given. */
  private final class Pairs {
    private final KeyTable table;
    private final int[] keyOfOwner;
    private final RowStore rows = new RowStore(scan.types());
    private final PagedColumn[] columns;

    /** For each key its first row, and for each row the next one of its key; -1 for none. */
    private final int[] firstRow;

    private int[] nextRow = new int[0];
    private int left;
    private int owner = -1;
    private int row = -1;

    Pairs(Batch wanted) {
      table = new KeyTable(keyColumns.stream().map(scan.columnTypes()::get).toList());
      keyOfOwner = new int[wanted.size()];
      table.assign(wanted.columns(), wanted.selection(), wanted.size(), keyOfOwner);
      List<KeyFilter> filters = filters();
      if (filters.stream().noneMatch(KeyFilter::isEmpty)) {
        read(filters);
      }
      firstRow = new int[table.count()];
      Arrays.fill(firstRow, -1);
      for (int each = rows.rowCount() - 1; each >= 0; each--) {
        int key = nextRow[each];
        nextRow[each] = firstRow[key];
        firstRow[key] = each;
      }
      columns = new PagedColumn[rows.types().size()];
      Arrays.setAll(columns, rows::paged);
    }

    private List<KeyFilter> filters() {
      var filters = new ArrayList<KeyFilter>();
      RowStore distinct = table.keys();
      for (int i = 0; i < keyColumns.size(); i++) {
        filters.add(
            KeyFilter.ofRows(
                    keyColumns.get(i),
                    distinct.types().get(i),
                    distinct.column(0, i),
                    null,
                    table.count())
                .from(distinct, i));
      }
      return filters;
    }

    /** Reads the rows, with the number of each row's key in {@link #nextRow}. */
    private void read(List<KeyFilter> filters) {
      var ownerCounts = new int[table.count()];
      for (int key : keyOfOwner) {
        ownerCounts[key]++;
      }
      ScanSplits splits =
          TableScanOperator.splits(
              KeyTuples.asked(scan, filters, factory.context()),
              factory,
              KeyFilter.ranges(filters, scan));
      try (var found = new TableScanOperator(scan, factory, splits, filters)) {
        while (!found.isAtEnd() && !slice.isGivenUp()) {
          long before = factory.context().scannedRows();
          Batch batch = found.nextOfBlock();
          slice.searched(factory.context().scannedRows() - before);
          if (batch != null) {
            add(batch, ownerCounts);
          }
        }
      }
    }

    private void add(Batch batch, int[] ownerCounts) {
      var numbers = new int[batch.size()];
      var kept = new int[batch.size()];
      table.find(batch.columns(keyColumns), batch.selection(), batch.size(), numbers);
      if (nextRow.length < rows.rowCount() + kept.length) {
        nextRow = Arrays.copyOf(nextRow, 2 * rows.rowCount() + kept.length);
      }
      int count = 0;
      int pairCount = 0;
      for (int i = 0; i < numbers.length; i++) {
        if (numbers[i] >= 0) {
          nextRow[rows.rowCount() + count] = numbers[i];
          kept[count++] = batch.position(i);
          pairCount += ownerCounts[numbers[i]];
        }
      }
      if (slice.admits(pairCount)) {
        left += pairCount;
        rows.append(batch.at(kept, count));
        slice.holds(rows.retainedBytes());
      }
    }

    @Nullable Batch next() {
      int count = Math.min(left, Batch.ROWS_MAX);
      if (count == 0) {
        return null;
      }
      left -= count;
      var owners = new long[count];
      var chosen = new int[count];
      for (int i = 0; i < count; i++) {
        while (row < 0) {
          row = firstRow[keyOfOwner[++owner]];
        }
        owners[i] = owner;
        chosen[i] = row;
        row = nextRow[row];
      }
      var all = new Vector[1 + columns.length];
      all[0] = new LongVector(owners);
      for (int i = 0; i < columns.length; i++) {
        all[1 + i] = Vector.allocate(rows.types().get(i).kind(), count);
        columns[i].copy(chosen, null, count, all[1 + i]);
      }
      return new Batch(all, count);
    }
  }

  @Override
  public boolean rewind() {
    pairs = null;
    return keys.rewind();
  }

  @Override
  public void close() {
    pairs = null;
    keys.close();
  }
}
