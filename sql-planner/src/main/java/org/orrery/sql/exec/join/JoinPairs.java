package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.rows.PagedColumn;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * The output side of joins: collects candidate pairs of one left batch with rows of the right
 * store, applies the join's condition, and remembers who found a partner.
 */
public final class JoinPairs {

  private static final int SMALL_ROWS = 32;

  /** Testing fewer pairs costs as much. */
  private static final int RUN_MIN = 8;

  /** Smaller batches of right rows are gathered into larger ones. */
  private static final int WHOLE_ROWS_MIN = 128;

  /** Where at most one in so many pairs passes, only those get the other columns. */
  private static final int PAIRS_A_PASSING_MIN = 4;

  private final JoinKind kind;
  private final int leftWidth;
  private final List<SqlType> types;
  private final @Nullable Evaluator condition;

  /**
   * The columns that the condition reads, which alone are copied for all pairs; null without a
   * condition.
   */
  private final @Nullable BitSet tested;

  private final Runnable completeLeft;
  private int[] leftPositions = new int[0];
  private int[] rightRows = new int[0];
  private int[] selection = new int[0];
  private final BitSet leftMatched = new BitSet(Batch.ROWS_MAX);
  private final BitSet rightMatched = new BitSet();
  private @Nullable Batch leftRows;
  private @Nullable RowStore rightRowStore;
  private @Nullable RowStore copies;
  private @Nullable BitSet copied;
  private @Nullable List<PagedColumn> rightColumns;
  private int count;

  /** A semi or anti join tests its pairs once one left row has so many. The number adapts. */
  private int runMax = Batch.ROWS_MAX;

  private @Nullable PaddedInOrder inOrder;

  /** What {@link #addAll} has made, until it is flushed. */
  private @Nullable Batch whole;

  /** The columns of the left row at {@link #repeatedPosition}, for a whole batch. */
  private Vector[] repeated = {};

  private int repeatedPosition = -1;

  /**
   * The pairs of a join.
   *
   * @param completeLeft gives the left batch its columns beside the {@code tested} ones
   */
  public JoinPairs(
      JoinKind kind,
      List<SqlType> leftTypes,
      List<SqlType> rightTypes,
      @Nullable Evaluator condition,
      @Nullable BitSet tested,
      Runnable completeLeft) {
    this.tested = tested;
    this.completeLeft = completeLeft;
    this.kind = kind;
    this.leftWidth = leftTypes.size();
    this.types = new ArrayList<>(leftTypes);
    this.types.addAll(rightTypes);
    this.condition = condition;
  }

  /**
   * Has only some columns of the pairs copied; the others are null.
   *
   * @param right the columns of the one store that all right rows are in
   */
  void copyOnly(BitSet columns, List<PagedColumn> right) {
    copied = columns;
    rightColumns = right;
  }

  /**
   * Has left rows without a partner keep their places; pairs must then come in the left rows'
   * order.
   */
  public void keepLeftOrder() {
    inOrder = kind == JoinKind.LEFT ? new PaddedInOrder(types, leftWidth) : null;
  }

  /** The right rows that have found a partner, where the kind of join needs to know. */
  BitSet rightMatched() {
    return rightMatched;
  }

  /** Forgets the partners of the last left batch, also pairs that an error has left behind. */
  public void startLeft() {
    count = 0;
    whole = null;
    repeatedPosition = -1;
    leftMatched.clear();
    if (inOrder != null) {
      inOrder.start();
    }
  }

  /** Notes that the selected rows of the left batch have been given with a partner. */
  void noteMatched(Batch rows) {
    for (int i = 0; kind != JoinKind.INNER && i < rows.size(); i++) {
      leftMatched.set(rows.position(i));
    }
  }

  /** Whether a further pair of a left row could change nothing. */
  public boolean isDecided(int leftPosition) {
    return (kind == JoinKind.SEMI || kind == JoinKind.ANTI) && leftMatched.get(leftPosition);
  }

  /** Whether further partners change nothing for the right rows with the key of this one. */
  boolean isKeyDecided(int rightRow) {
    return condition == null && !kind.givesPairs() && rightMatched.get(rightRow);
  }

  /** Whether {@link #flush} must be called before the next {@link #add}. */
  public boolean isFull() {
    return count >= runMax
        && (count == Batch.ROWS_MAX || leftPositions[count - runMax] == leftPositions[count - 1]);
  }

  /** How many pairs can be added before the next {@link #flush}, at least, unless this is full. */
  public int room() {
    return Math.max(1, runMax - count);
  }

  /** Tests sooner while left rows with many candidates find a partner among the first ones. */
  private void adaptRun(int rows) {
    int last = leftPositions[rows - 1];
    if (rows >= RUN_MIN && leftPositions[rows - RUN_MIN] == last) {
      runMax =
          Math.clamp(
              leftMatched.get(last) ? runMax * 3L / 4 : 2L * runMax, RUN_MIN, Batch.ROWS_MAX);
    }
  }

  /**
   * Adds a left row with the right rows of a chain, up to a full batch, for a join that gives pairs
   * with the rows of one store.
   *
   * @return the rest of the chain
   */
  int addChain(Batch left, int leftPosition, RowStore right, JoinTable table, int chain) {
    leftRows = left;
    rightRowStore = right;
    makeRoom(count + 1);
    int row = chain;
    int at = count;
    for (; row != JoinTable.NONE && at < rightRows.length; row = table.next(row)) {
      leftPositions[at] = leftPosition;
      rightRows[at++] = row;
    }
    count = at;
    return row;
  }

  /** Adds a candidate pair. */
  public void add(Batch left, int leftPosition, RowStore right, int rightRow) {
    leftRows = left;
    if (condition == null && !kind.givesPairs()) {
      leftMatched.set(leftPosition);
      if (kind.keepsRight()) {
        rightMatched.set(rightRow);
      }
      return;
    }
    makeRoom(count + 1);
    leftPositions[count] = leftPosition;
    if (right == rightRowStore || count == 0) {
      rightRowStore = right;
      rightRows[count++] = rightRow;
    } else {
      addOfAnotherStore(right, rightRow);
    }
  }

  /** Whether {@link #addAll} suits: the pairs are many, and decide nothing about the left row. */
  public boolean takesAll(int leftPosition, Batch right) {
    return right.size() >= WHOLE_ROWS_MIN
        && right.rowCount() <= Batch.ROWS_MAX
        && (kind == JoinKind.INNER || (kind == JoinKind.LEFT && leftMatched.get(leftPosition)));
  }

  /**
   * Adds the pairs of a left row with a batch, which is not copied; {@link #flush} must come next.
   *
   * @return false if earlier pairs must be flushed first; then nothing is added
   */
  public boolean addAll(Batch left, int leftPosition, Batch right) {
    if (count > 0 || (inOrder != null && inOrder.hasWaiting())) {
      return false;
    }
    makeRoom(Batch.ROWS_MAX);
    if (repeatedPosition != leftPosition) {
      repeatedPosition = leftPosition;
      repeated = VectorCopy.allocate(types.subList(0, leftWidth));
      for (int column = 0; column < leftWidth; column++) {
        repeated[column].copyFrom(left.column(column), leftPosition, 0);
        VectorCopy.spread(repeated[column], new int[1], 1, Batch.ROWS_MAX);
      }
    }
    Vector[] columns = Arrays.copyOf(repeated, types.size());
    System.arraycopy(right.columns(), 0, columns, leftWidth, types.size() - leftWidth);
    whole = new Batch(columns, right.rowCount());
    whole.select(right.selection(), right.size());
    return true;
  }

  private void makeRoom(int rowCount) {
    if (leftPositions.length < rowCount) {
      int capacity = rowCount <= SMALL_ROWS ? SMALL_ROWS : Batch.ROWS_MAX;
      leftPositions = Arrays.copyOf(leftPositions, capacity);
      rightRows = Arrays.copyOf(rightRows, capacity);
      selection = new int[capacity];
    }
  }

  /** A correlated right side is another store for each left row: pairs then keep copies. */
  private void addOfAnotherStore(RowStore right, int rightRow) {
    if (copies == null || rightRowStore != copies) {
      copies = new RowStore(right.types());
      RowStore first = Objects.requireNonNull(rightRowStore);
      for (int i = 0; i < count; i++) {
        rightRows[i] =
            copies.appendRow(first.pageOf(rightRows[i]), RowStore.positionOf(rightRows[i]));
      }
      rightRowStore = copies;
    }
    rightRows[count++] = copies.appendRow(right.pageOf(rightRow), RowStore.positionOf(rightRow));
  }

  /** Applies the condition to the pairs; returns those to output, or null for none. */
  public @Nullable Batch flush() {
    Batch waiting = inOrder == null ? null : inOrder.waiting();
    if (waiting != null) {
      return waiting;
    }
    if (whole != null) {
      Batch all = passing(whole);
      whole = null;
      return all.size() == 0 ? null : all;
    }
    int rows = count;
    count = 0;
    if (rows == 0) {
      return null;
    }
    var batch = new Batch(new Vector[types.size()], rows);
    if (tested != null) {
      batch = passing(filled(batch, tested));
    }
    for (int i = 0; i < batch.size() && kind != JoinKind.INNER; i++) {
      int pair = batch.position(i);
      leftMatched.set(leftPositions[pair]);
      if (kind.keepsRight()) {
        rightMatched.set(rightRows[pair]);
      }
    }
    if (kind == JoinKind.SEMI || kind == JoinKind.ANTI) {
      adaptRun(rows);
    }
    if (!kind.givesPairs() || batch.size() == 0) {
      return null;
    }
    completeLeft.run();
    batch =
        filled(batch.size() <= rows / PAIRS_A_PASSING_MIN ? movedTogether(batch) : batch, copied);
    return inOrder == null
        ? batch
        : inOrder.merged(Objects.requireNonNull(leftRows), batch, leftPositions);
  }

  private Batch passing(Batch pairs) {
    int kept =
        condition == null
            ? pairs.size()
            : condition.filter(pairs, pairs.selection(), pairs.size(), selection);
    if (kept < pairs.size()) {
      pairs.select(selection, kept);
    }
    return pairs;
  }

  /** Drops the pairs that are not selected; returns the others without columns. */
  private Batch movedTogether(Batch pairs) {
    for (int i = 0; i < pairs.size(); i++) {
      leftPositions[i] = leftPositions[pairs.position(i)];
      rightRows[i] = rightRows[pairs.position(i)];
    }
    return new Batch(new Vector[types.size()], pairs.size());
  }

  /** Copies the columns that the pairs lack of the wanted ones, which are all for null. */
  private Batch filled(Batch pairs, @Nullable BitSet wanted) {
    int rows = pairs.rowCount();
    Batch left = Objects.requireNonNull(leftRows);
    RowStore right = Objects.requireNonNull(rightRowStore);
    Vector[] columns = pairs.columns();
    boolean isLeftInPlace = isInPlace(leftPositions, rows, left.rowCount());
    boolean isRightInPlace = isInPlace(rightRows, rows, right.rowCount());
    for (int column = 0; column < columns.length; column++) {
      if (columns[column] != null || (wanted != null && !wanted.get(column))) {
        continue;
      }
      if (column < leftWidth) {
        columns[column] =
            isLeftInPlace
                ? left.column(column)
                : VectorCopy.picked(left.column(column), leftPositions, rows);
        continue;
      }
      if (isRightInPlace && rightColumns == null) {
        columns[column] = right.column(0, column - leftWidth);
        continue;
      }
      columns[column] = Vector.allocate(types.get(column).kind(), rows);
      if (rightColumns == null) {
        right.gather(column - leftWidth, rightRows, 0, rows, columns[column]);
      } else {
        rightColumns.get(column - leftWidth).copy(rightRows, null, rows, columns[column]);
      }
    }
    return pairs;
  }

  /** Whether the pairs have all rows of one side in their places, so that none is copied. */
  private static boolean isInPlace(int[] positions, int rows, int rowCount) {
    boolean isInPlace = rows == rowCount;
    for (int i = 0; isInPlace && i < rows; i++) {
      isInPlace = positions[i] == i;
    }
    return isInPlace;
  }

  /** What a left batch gives besides pairs, once all its pairs are flushed; null for nothing. */
  public @Nullable Batch finishLeft(Batch left) {
    return switch (kind) {
      case INNER, RIGHT, RIGHT_SEMI, RIGHT_ANTI -> null;
      case SEMI -> leftRows(left, true);
      case ANTI -> leftRows(left, false);
      case LEFT, FULL -> padRight(leftRows(left, false));
    };
  }

  private @Nullable Batch leftRows(Batch left, boolean isMatched) {
    makeRoom(left.size());
    int kept = 0;
    for (int i = inOrder == null ? 0 : inOrder.givenCount(); i < left.size(); i++) {
      int row = left.position(i);
      if (leftMatched.get(row) == isMatched) {
        selection[kept++] = row;
      }
    }
    if (kept == 0) {
      return null;
    }
    completeLeft.run();
    return left.at(selection, kept);
  }

  private @Nullable Batch padRight(@Nullable Batch left) {
    if (left == null) {
      return null;
    }
    var padded = new Vector[types.size()];
    for (int column = 0; column < padded.length; column++) {
      if (column < leftWidth) {
        padded[column] = left.column(column);
      } else {
        padded[column] = Vector.allocate(types.get(column).kind(), left.rowCount());
        padded[column].setAllNull(left.rowCount());
      }
    }
    var rows = new Batch(padded, left.rowCount());
    rows.select(left.selection(), left.size());
    return rows;
  }

  /**
   * What the right rows give after all left ones: RIGHT and FULL the rows without a partner,
   * padded; RIGHT_SEMI and RIGHT_ANTI their own columns. Null at the end.
   */
  public @Nullable Batch finishRight(RowStore right, RightCursor cursor) {
    if (!kind.keepsRight()) {
      return null;
    }
    makeRoom(Math.min(Batch.ROWS_MAX, right.rowCount()));
    int rows = 0;
    while (rows < Batch.ROWS_MAX && cursor.next < right.rowCount()) {
      int row = cursor.next++;
      if (rightMatched.get(row) == (kind == JoinKind.RIGHT_SEMI)) {
        rightRows[rows++] = row;
      }
    }
    if (rows == 0) {
      return null;
    }
    int padding = kind.givesPairs() ? leftWidth : 0;
    Vector[] padded = VectorCopy.allocate(types.subList(leftWidth - padding, types.size()), rows);
    for (int column = 0; column < padded.length; column++) {
      if (column < padding) {
        padded[column].setAllNull(rows);
      } else {
        right.gather(column - padding, rightRows, 0, rows, padded[column]);
      }
    }
    return new Batch(padded, rows);
  }

  /** Where {@link #finishRight} goes on. */
  public static final class RightCursor {
    private int next;
  }
}
