package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.SortedRows;

/**
 * One hash join of a table with the lists of all {@linkplain OuterSlice owners}. The lists' keys
 * find the table's rows, and the pairs are put back into the order of the lists.
 */
final class JoinedLists implements Operator {
  private final List<SqlType> types;
  private final HashJoin overList;
  private final int listWidth;

  /** Where the first column of the single list's join is among those of {@link #overList}. */
  private final int firstColumn;

  private final Operator lists;
  private final OuterSlice slice;
  private final Operators factory;
  private int listedCount;
  private @Nullable SortedRows result;

  /**
   * Runs a join of a single list.
   *
   * @param overList the same join with the lists on its right, each row followed by its place
   */
  JoinedLists(
      HashJoin join,
      HashJoin overList,
      boolean isListLeft,
      Operator lists,
      OuterSlice slice,
      Operators factory) {
    this.types = OuterSlice.withOwner(join.types());
    this.overList = overList;
    this.listWidth = overList.right().types().size() - 1;
    this.firstColumn = isListLeft && join.kind().givesPairs() ? overList.left().types().size() : 0;
    this.lists = lists;
    this.slice = slice;
    this.factory = factory;
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      result = OuterSlice.byFirstColumn(pairs());
    }
    Batch batch = slice.isGivenUp() ? null : result.next();
    if (batch != null) {
      long[] places = OuterSlice.owners(batch);
      Arrays.setAll(places, row -> places[row] >> Integer.SIZE);
    }
    return batch;
  }

  private RowStore pairs() {
    var pairs = new RowStore(types);
    listedCount = 0;
    long scannedBefore = factory.context().scannedRows();
    try (Operator joined = factory.join(overList, new ChangedBatches(lists, this::withPlaces))) {
      for (Batch batch = joined.next();
          batch != null;
          batch = slice.isGivenUp() ? null : joined.next()) {
        int width = types.size() - 1;
        var columns = new Vector[1 + width];
        columns[0] = batch.column(width);
        for (int i = 0; i < width; i++) {
          columns[1 + i] = batch.column((firstColumn + i) % width);
        }
        pairs.append(OuterSlice.like(batch, columns));
        slice.holds(pairs.retainedBytes());
        if (pairs.rowCount() > Math.max(listedCount, OuterSlice.ROWS_MAX * slice.size())) {
          slice.giveUp();
        }
      }
    }
    slice.searched(factory.context().scannedRows() - scannedBefore);
    return pairs;
  }

  /** A row's place is its owner, and in the lower half its number among all rows. */
  private Batch withPlaces(Batch batch) {
    long[] owners = OuterSlice.owners(batch);
    var places = new long[batch.rowCount()];
    for (int i = 0; i < batch.size(); i++) {
      places[batch.position(i)] = (owners[batch.position(i)] << Integer.SIZE) + listedCount++;
    }
    Batch rows = OuterSlice.withOwnersLast(batch, listWidth);
    rows.columns()[listWidth] = new LongVector(places);
    return rows;
  }

  @Override
  public boolean rewind() {
    result = null;
    return lists.rewind();
  }

  @Override
  public void close() {
    result = null;
    lists.close();
  }
}
