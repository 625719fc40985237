package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.JoinPairs;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowLists;

/**
 * A join for each {@linkplain OuterSlice owner}. The left rows of all owners are the outer rows of
 * the right side, so each gets a list of its candidates.
 */
final class JoinedLists implements Operator {

  /** So many candidates are compared in the time of looking up one row. */
  static final int PAIRS_A_ROW = 8;

  private final ListJoin join;
  private final Operator left;
  private final SliceRuns right;
  private final OuterSlice slice;
  private final JoinPairs pairs;

  private @Nullable Batch batch;
  private int leftIndex;

  /** The candidates of some left rows, which of these lists is next, and its next row. */
  private @Nullable RowLists lists;

  private int listIndex;
  private int rowIndex;

  /** Numbers that are equal where keys are: for each list, and for each of their rows. */
  private int[] leftKeys = new int[0];

  private int[] rightKeys = new int[0];

  /** The join must be one that {@link ListJoin#mayLead}. */
  JoinedLists(ListJoin join, Operator left, SliceRuns right, ListOperators operators) {
    Expr condition = join.condition();
    WidenedLists below =
        operators.widened(
            left, join.leftTypes().size(), condition == null ? List.of() : List.of(condition));
    var leftTypes = new ArrayList<>(OuterSlice.withOwner(join.leftTypes()));
    leftTypes.addAll(below.outerTypes());
    this.join = join;
    this.left = below.rows();
    this.right = right;
    this.slice = operators.slice();
    Expr test = condition == null ? null : below.moved(condition);
    this.pairs =
        new JoinPairs(
            join.kind(),
            leftTypes,
            join.rightTypes(),
            test == null ? null : operators.compile(test),
            test == null ? null : Exprs.inputSet(List.of(test)),
            () -> {});
    pairs.keepLeftOrder();
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      if (batch == null) {
        batch = left.next();
        leftIndex = 0;
        pairs.startLeft();
      }
      Batch rows = batch;
      if (rows == null) {
        return null;
      }
      Batch joined = pairs.flush();
      if (joined == null && leftIndex < rows.size()) {
        collect(rows);
      } else if (joined == null) {
        batch = null;
        joined = pairs.finishLeft(rows);
      }
      if (joined != null) {
        return join.kind().givesPairs() ? arranged(joined) : joined;
      }
    }
  }

  /** Adds pairs until they fill a batch or the lists end. */
  private void collect(Batch rows) {
    RowLists found = lists == null ? find(rows) : lists;
    lists = found;
    for (; listIndex < found.count(); listIndex++, leftIndex++, rowIndex = 0) {
      int position = rows.position(leftIndex);
      for (; rowIndex < found.size(listIndex) && !pairs.isDecided(position); rowIndex++) {
        int row = found.start(listIndex) + rowIndex;
        if (rightKeys[row] == leftKeys[listIndex]) {
          if (pairs.isFull()) {
            return;
          }
          pairs.add(rows, position, found.rows(), row);
        }
      }
    }
    lists = null;
  }

  private RowLists find(Batch rows) {
    Batch outer = OuterSlice.withOwnersLast(rows, join.leftTypes().size());
    RowLists found = right.of(outer, leftIndex);
    long pairCount = 0;
    for (int list = 0; list < found.count(); list++) {
      pairCount += found.size(list);
    }
    slice.made(pairCount / PAIRS_A_ROW);
    listIndex = 0;
    rowIndex = 0;
    numberKeys(outer.range(leftIndex, leftIndex + found.count()), found);
    return found;
  }

  private void numberKeys(Batch outer, RowLists found) {
    leftKeys = new int[outer.size()];
    if (join.keys().left().isEmpty()) {
      rightKeys = new int[found.rows().rowCount()];
      return;
    }
    Vector[] key = outer.columns(join.keys().left());
    var table = new KeyTable(Each.mapped(join.keys().left(), join.leftTypes()::get));
    table.assign(key, outer.selection(), leftKeys.length, leftKeys);
    rightKeys = found.numbersIn(table, join.keys().right());
    for (Vector column : key) {
      for (int i = 0; !join.nullsMatch() && column.mayHaveNulls() && i < leftKeys.length; i++) {
        leftKeys[i] = column.isNull(outer.position(i)) ? table.count() : leftKeys[i];
      }
    }
  }

  /** The columns of the plan's join, without the outer columns between its sides. */
  private Batch arranged(Batch joined) {
    Vector[] all = joined.columns();
    int leftWidth = join.leftTypes().size();
    int rightWidth = join.rightTypes().size();
    Vector[] columns = Arrays.copyOf(all, 1 + leftWidth + rightWidth);
    System.arraycopy(all, 1, columns, join.isTurned() ? 1 + rightWidth : 1, leftWidth);
    System.arraycopy(
        all, all.length - rightWidth, columns, join.isTurned() ? 1 : 1 + leftWidth, rightWidth);
    return OuterSlice.like(joined, columns);
  }

  @Override
  public boolean rewind() {
    batch = null;
    lists = null;
    return left.rewind();
  }

  @Override
  public void close() {
    batch = null;
    lists = null;
    left.close();
  }
}
