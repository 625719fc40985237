package org.orrery.sql.exec.window;

import java.util.List;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.plan.WindowFrame.BoundKind;
import org.orrery.sql.exec.plan.WindowFrame.Exclusion;

/** The frames of a call, for the rows of the current page. */
final class FrameBounds {
  /** EXCLUDE TIES leaves the row itself between two ranges. */
  private static final int PARTS_MAX = 3;

  private final WindowFrame<Expr> frame;
  private final WindowRows rows;
  private final FrameEdge start;
  private final FrameEdge end;
  private final int[] starts;
  private final int[] ends;
  private final int[] partStarts = new int[PARTS_MAX];
  private final int[] partEnds = new int[PARTS_MAX];
  private int partCount;

  /** {@code keys} are what the rows of a partition are sorted by. */
  FrameBounds(WindowCall call, FrameOffsets offsets, List<SortKey> keys, WindowRows rows) {
    this.frame = call.frame();
    this.rows = rows;
    this.start = new FrameEdge(call, true, offsets.start(), keys, rows);
    this.end = new FrameEdge(call, false, offsets.end(), keys, rows);
    this.starts = new int[rows.pageRowsMax()];
    this.ends = new int[starts.length];
  }

  /** Whether every frame is all rows from its partition's first on, so that frames only grow. */
  boolean onlyGrows() {
    return frame.start().kind() == BoundKind.UNBOUNDED_PRECEDING && isWhole();
  }

  /** Whether every frame is its whole partition. */
  boolean isPartition() {
    return onlyGrows() && end.isOfPartition();
  }

  /** Whether a frame is all rows from its start to its end. */
  boolean isWhole() {
    return frame.exclusion() == Exclusion.NO_OTHERS;
  }

  /** Finds the frames of a new page. */
  void find() {
    start.find(starts);
    end.find(ends);
    for (int i = 0; i < rows.count(); i++) {
      ends[i] = Math.max(starts[i], ends[i]);
    }
  }

  /** By position, the frame's first row. */
  int[] starts() {
    return starts;
  }

  /** By position, the row after the frame's last; its start when it is empty. */
  int[] ends() {
    return ends;
  }

  /** Cuts the excluded rows out of a frame. Returns how many parts with rows are left. */
  int cut(int position) {
    partCount = 0;
    if (isWhole()) {
      addPart(position, 0, Integer.MAX_VALUE);
      return partCount;
    }
    int row = rows.first() + position;
    boolean isAlone = frame.exclusion() == Exclusion.CURRENT_ROW;
    addPart(position, 0, isAlone ? row : rows.peerStarts()[position]);
    if (frame.exclusion() == Exclusion.TIES) {
      addPart(position, row, row + 1);
    }
    addPart(position, isAlone ? row + 1 : rows.peerEnds()[position], Integer.MAX_VALUE);
    return partCount;
  }

  private void addPart(int position, int from, int to) {
    partStarts[partCount] = Math.max(starts[position], from);
    partEnds[partCount] = Math.min(ends[position], to);
    partCount += partStarts[partCount] < partEnds[partCount] ? 1 : 0;
  }

  /** The first row of a part of the frame that was {@link #cut} last. */
  int partStart(int part) {
    return partStarts[part];
  }

  /** The row after such a part's last. */
  int partEnd(int part) {
    return partEnds[part];
  }
}
