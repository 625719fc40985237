package org.orrery.sql.exec.join;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Narrows the right rows of a key, or all rows of a join without keys, by the {@link Clue} of the
 * join's condition. Nothing rests on estimates: each left row goes by what leaves the fewest rows.
 * Immutable; each thread has a {@link Cursor} of its own.
 */
public final class JoinCandidates {

  /** Keys with fewer rows, on average, are tested sooner than searched. */
  private static final int ROWS_A_KEY_MIN = 8;

  /** The indexes leave this part of the free memory to the rest of the query. */
  private static final int SPARED_DIVISOR = 4;

  private final int[] keyOfRow;
  private final RowGroups byKey;
  private final ClueIndex index;

  private JoinCandidates(Clue clue, RightRows rows) {
    int[] keys = rows.keyOfRow();
    this.keyOfRow = keys;
    this.byKey = new RowGroups(rows.keyCount(), keys.length, row -> keys[row], row -> row);
    long free = rows.factory().context().memory().freeBytes() - bytesOfKeys();
    this.index = ClueIndex.of(clue, rows, free - free / SPARED_DIVISOR);
  }

  /** For the only table of a hash join; null when it is of no use. */
  static @Nullable JoinCandidates of(
      PhysicalPlan.HashJoin join, JoinTable table, RowStore rows, Operators factory) {
    if (join.residual() == null || rows.rowCount() <= (long) ROWS_A_KEY_MIN * table.keyCount()) {
      return null;
    }
    int leftWidth = join.left().types().size();
    Clue clue = Clue.of(join.residual(), leftWidth);
    return clue == null
        ? null
        : new JoinCandidates(
            clue, new RightRows(rows, leftWidth, table.keysOfRows(), table.keyCount(), factory));
  }

  /** For the right rows of a loop, which all have the key 0; null when it is of no use. */
  public static @Nullable JoinCandidates of(
      PhysicalPlan.NestedLoop join, RowStore rows, Operators factory) {
    int leftWidth = join.left().types().size();
    Clue clue = rows.rowCount() <= ROWS_A_KEY_MIN ? null : Clue.of(join.condition(), leftWidth);
    return clue == null
        ? null
        : new JoinCandidates(
            clue, new RightRows(rows, leftWidth, RightRows.ints(rows.rowCount()), 1, factory));
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    return index.retainedBytes() + bytesOfKeys();
  }

  private long bytesOfKeys() {
    return byKey.retainedBytes() + 2L * Integer.BYTES * keyOfRow.length;
  }

  /** Whether it holds nothing of an outer row. */
  public boolean isFixed() {
    return index.isFixed();
  }

  /** A cursor that passes over the right rows of {@code decided}, if that is given. */
  public Cursor cursor(ExpressionCompiler expressions, JoinKind kind, @Nullable BitSet decided) {
    boolean isOneEnough = kind == JoinKind.SEMI || kind == JoinKind.ANTI;
    return new Cursor(expressions, new CandidateRanges(decided, isOneEnough));
  }

  /** Gives the candidates for one left row after the other, each once. Used by one thread. */
  public final class Cursor {
    private final CandidateRanges ranges;
    private final CandidateRanges.Source all;
    private final ClueIndex.Search search;

    /** For each right row, the last {@link #turn} in which it was given. */
    private int[] givenIn = {};

    private int turn;
    private int key;
    private boolean areExact;

    private Cursor(ExpressionCompiler expressions, CandidateRanges ranges) {
      this.ranges = ranges;
      this.all = ranges.source(byKey.rows(), true);
      this.search = index.search(expressions, ranges);
    }

    /** Begins with the left rows at some positions. */
    public void begin(Batch left, int @Nullable [] positions, int count) {
      search.begin(left, positions, count);
    }

    /** Goes to a left row, which has a key. */
    public void start(int position, int ownKey) {
      key = ownKey;
      ranges.clear();
      if (!search.find(position, key) || ranges.rowsFrom(0) > byKey.size(key)) {
        ranges.clear();
        ranges.add(all, byKey.from(key), byKey.to(key));
      }
      areExact = ranges.areExact();
      if (!areExact && (givenIn.length == 0 || ++turn == Integer.MAX_VALUE)) {
        givenIn = RightRows.ints(keyOfRow.length);
        turn = 1;
      }
    }

    /** The next right row; -1 at the end. */
    public int next() {
      int row = ranges.next();
      if (areExact) {
        return row;
      }
      while (row != JoinTable.NONE && (keyOfRow[row] != key || givenIn[row] == turn)) {
        row = ranges.next();
      }
      if (row != JoinTable.NONE) {
        givenIn[row] = turn;
      }
      return row;
    }
  }
}
