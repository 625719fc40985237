package org.orrery.sql.exec.list;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.top.SortedGroups;

/** One row for each {@linkplain OuterSlice owner}: the running totals at its nearest row. */
final class TotalLists implements Operator {
  private final SortedGroups totals;
  private final List<SqlType> types;
  private final Operator asked;
  private final OuterSlice slice;
  private final int[] starts = new int[Batch.ROWS_MAX];
  private final int[] ends = new int[Batch.ROWS_MAX];
  private final int[] chosen = new int[Batch.ROWS_MAX];
  private boolean hasGiven;

  /**
   * Lists of an aggregate with results of some types.
   *
   * @param totals rows that end in the results; the last one has the results of no rows
   * @param asked gives one batch: the owners, and what each has {@link SortedGroups#asked}
   */
  TotalLists(SortedGroups totals, List<SqlType> types, Operator asked, OuterSlice slice) {
    this.totals = totals;
    this.types = types;
    this.asked = asked;
    this.slice = slice;
  }

  @Override
  public @Nullable Batch next() {
    if (hasGiven) {
      return null;
    }
    hasGiven = true;
    totals.find(slice.valuesOf(asked), starts, ends);
    RowStore rows = totals.rows();
    int count = slice.size();
    for (int i = 0; i < count; i++) {
      chosen[i] = starts[i] < ends[i] ? totals.order()[starts[i]] : rows.rowCount() - 1;
    }
    var columns = new Vector[1 + types.size()];
    columns[0] = slice.allOwners();
    int first = rows.types().size() - types.size();
    for (int i = 0; i < types.size(); i++) {
      columns[1 + i] = Vector.allocate(types.get(i).kind(), count);
      rows.gather(first + i, chosen, 0, count, columns[1 + i]);
    }
    return new Batch(columns, count);
  }

  @Override
  public boolean rewind() {
    hasGiven = false;
    return asked.rewind();
  }

  @Override
  public void close() {
    asked.close();
  }
}
