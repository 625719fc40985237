package org.orrery.sql.exec.window;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.plan.WindowFrame.BoundKind;
import org.orrery.sql.exec.plan.WindowFrame.Exclusion;
import org.orrery.sql.exec.plan.WindowFrame.Unit;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.ValueOrder;

/** The frames of a call, with their offsets evaluated. */
final class FrameBounds {

  /** A part of a frame. */
  @FunctionalInterface
  interface Visitor {
    /** Rows from {@code start} to before {@code end}, at least one. */
    void visit(int start, int end);
  }

  private static final Interval NONE = new Interval(0, 0, 0);

  private final Unit unit;
  private final Exclusion exclusion;
  private final BoundKind startKind;
  private final BoundKind endKind;
  private final long startOffset;
  private final long endOffset;
  private final List<Integer> limits;
  private final @Nullable SortKey key;
  private final @Nullable ValueOrder order;

  /** What {@link #limited} has found last for a start and for an end. */
  private final int[] lastLimited = new int[2];

  /**
   * The bounds of a call's frame.
   *
   * @param keys what the window's rows are sorted by
   * @param types the types of the input's columns
   */
  FrameBounds(
      WindowCall call, List<SortKey> keys, List<SqlType> types, ExpressionCompiler expressions) {
    WindowFrame<Expr> frame = call.frame();
    unit = frame.unit();
    exclusion = frame.exclusion();
    startKind = frame.start().kind();
    endKind = frame.end().kind();
    startOffset = offset(frame.start().offset(), "starting", expressions);
    endOffset = offset(frame.end().offset(), "ending", expressions);
    limits = call.limits();
    key = limits.isEmpty() ? null : keys.getFirst();
    order = key == null ? null : ValueOrder.of(types.get(limits.getFirst()), key.lessThan());
  }

  /** A number of rows or groups; of a distance between values only that it is none below zero. */
  private long offset(@Nullable Expr expression, String side, ExpressionCompiler expressions) {
    if (expression == null) {
      return 0;
    }
    Object value = expressions.valueOf(expression);
    if (value == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "frame %s offset must not be null", side);
    }
    return switch (value) {
      case Long offset when offset >= 0 -> offset;
      case Long _ when unit != Unit.RANGE ->
          throw OrreryException.of(
              SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE,
              "frame %s offset must not be negative",
              side);
      case Double distance when distance >= 0 -> 0;
      case Numeric distance
          when distance.compareTo(Numeric.ZERO) >= 0 && !distance.equals(Numeric.NAN) ->
          0;
      case Interval distance when distance.compareTo(NONE) >= 0 -> 0;
      default ->
          throw OrreryException.of(
              SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE,
              "invalid preceding or following size in window function");
    };
  }

  /** Whether every frame is all rows from its partition's first on, so that frames only grow. */
  boolean onlyGrows() {
    return startKind == BoundKind.UNBOUNDED_PRECEDING && exclusion == Exclusion.NO_OTHERS;
  }

  /** Whether a frame is all rows from its start to its end. */
  boolean isWhole() {
    return exclusion == Exclusion.NO_OTHERS;
  }

  /** Shows the rows of a row's frame in their order, in up to three parts. */
  void forEach(WindowRows rows, int partition, int row, Visitor visitor) {
    int start = start(rows, partition, row);
    int end = end(rows, partition, row);
    switch (exclusion) {
      case NO_OTHERS -> visit(start, end, visitor);
      case CURRENT_ROW -> {
        visit(start, Math.min(end, row), visitor);
        visit(Math.max(start, row + 1), end, visitor);
      }
      case GROUP, TIES -> {
        visit(start, Math.min(end, rows.peerStart(row)), visitor);
        if (exclusion == Exclusion.TIES && start <= row && row < end) {
          visitor.visit(row, row + 1);
        }
        visit(Math.max(start, rows.peerEnd(row)), end, visitor);
      }
    }
  }

  private static void visit(int start, int end, Visitor visitor) {
    if (start < end) {
      visitor.visit(start, end);
    }
  }

  /** First row of a row's frame. */
  int start(WindowRows rows, int partition, int row) {
    int first = rows.partitionStart(partition);
    int end = rows.partitionEnd(partition);
    return switch (startKind) {
      case UNBOUNDED_PRECEDING -> first;
      case CURRENT_ROW -> unit == Unit.ROWS ? row : rows.peerStart(row);
      case UNBOUNDED_FOLLOWING -> end;
      case OFFSET_PRECEDING ->
          switch (unit) {
            case ROWS -> (int) Math.max(first, row - startOffset);
            case GROUPS -> groupBefore(rows, first, row, startOffset);
            case RANGE -> limited(rows, partition, row, true);
          };
      case OFFSET_FOLLOWING ->
          switch (unit) {
            case ROWS -> startOffset >= end - row ? end : row + (int) startOffset;
            case GROUPS -> groupAfter(rows, end, row, startOffset);
            case RANGE -> limited(rows, partition, row, true);
          };
    };
  }

  /** The row after the last of a row's frame; not above its start when the frame is empty. */
  int end(WindowRows rows, int partition, int row) {
    int first = rows.partitionStart(partition);
    int end = rows.partitionEnd(partition);
    return switch (endKind) {
      case UNBOUNDED_PRECEDING -> first;
      case CURRENT_ROW -> unit == Unit.ROWS ? row + 1 : rows.peerEnd(row);
      case UNBOUNDED_FOLLOWING -> end;
      case OFFSET_PRECEDING ->
          switch (unit) {
            case ROWS -> (int) Math.max(first, row + 1 - endOffset);
            case GROUPS ->
                endOffset == 0 ? rows.peerEnd(row) : groupBefore(rows, first, row, endOffset - 1);
            case RANGE -> limited(rows, partition, row, false);
          };
      case OFFSET_FOLLOWING ->
          switch (unit) {
            case ROWS -> endOffset >= end - row - 1 ? end : row + 1 + (int) endOffset;
            case GROUPS -> {
              int last = groupAfter(rows, end, row, endOffset);
              yield last == end ? end : rows.peerEnd(last);
            }
            case RANGE -> limited(rows, partition, row, false);
          };
    };
  }

  /** First row of the group so many before a row's, or of the partition. */
  private static int groupBefore(WindowRows rows, int first, int row, long count) {
    int start = rows.peerStart(row);
    for (long left = count; left > 0 && start > first; left--) {
      start = rows.peerStart(start - 1);
    }
    return start;
  }

  /** First row of the group so many after a row's, or the partition's end. */
  private static int groupAfter(WindowRows rows, int end, int row, long count) {
    int start = rows.peerStart(row);
    for (long left = count; left > 0 && start < end; left--) {
      start = rows.peerEnd(start);
    }
    return start;
  }

  /**
   * Where a frame in RANGE mode begins or ends by the value of {@link WindowCall#limits}: the first
   * row at it or behind it, or the first behind it. A row without value has its peers.
   */
  private int limited(WindowRows rows, int partition, int row, boolean isStart) {
    Vector limit = rows.store().columnOf(row, limits.get(isStart ? 1 : 2));
    int position = RowStore.positionOf(row);
    if (rows.store().columnOf(row, limits.getFirst()).isNull(position)) {
      return isStart ? rows.peerStart(row) : rows.peerEnd(row);
    }
    int side = isStart ? 0 : 1;
    int low = rows.partitionStart(partition);
    int high = rows.partitionEnd(partition);
    // The search begins before the last answer, with steps that double until they are past the
    // limit.
    int probe = Math.max(low, lastLimited[side] - 1);
    for (long step = 1; low < high; step *= 2) {
      int middle = probe >= low && probe < high ? probe : (low + high) >>> 1;
      int order = compare(rows, middle, limit, position);
      if (isStart ? order >= 0 : order > 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
      probe = (int) Math.min(high, probe + step);
    }
    lastLimited[side] = low;
    return low;
  }

  /** Negative when a row comes before a value in the window's order. */
  private int compare(WindowRows rows, int row, Vector limit, int position) {
    SortKey sorted = Objects.requireNonNull(key);
    Vector values = rows.store().columnOf(row, limits.getFirst());
    if (values.isNull(RowStore.positionOf(row))) {
      return sorted.nullsFirst() ? -1 : 1;
    }
    int ascending =
        Objects.requireNonNull(order).compare(values, RowStore.positionOf(row), limit, position);
    return sorted.isDescending() ? -ascending : ascending;
  }
}
