package org.orrery.sql.exec.window;

import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.Extreme;

/**
 * An aggregate over frames. Each frame is made of the one before, by the rows that enter and leave.
 * Where rows cannot be taken out again, the frame is added up anew, as PostgreSQL does for
 * aggregates without an inverse, and costs its width.
 */
final class WindowAggregate implements WindowEvaluator {
  private final FrameBounds frame;
  private final WindowRows rows;
  private final FrameState state;

  /** The rows that the state has. */
  private int from;

  private int to;

  /** The result for these rows, at the end of a page. */
  private final Vector last;

  /** The evaluator for a call of an aggregate. */
  static WindowEvaluator of(
      WindowCall call,
      AggregateFunction function,
      FrameBounds frame,
      WindowRows rows,
      ExecutionContext context) {
    var state =
        new FrameState(call, frame.onlyGrows() ? function : function.moving(), rows, context);
    return state.accumulator() instanceof Extreme extreme && frame.isWhole() && !frame.isPartition()
        ? new MovingExtreme(extreme, call, frame, rows, context)
        : new WindowAggregate(frame, rows, state, call.type());
  }

  private WindowAggregate(FrameBounds frame, WindowRows rows, FrameState state, SqlType type) {
    this.frame = frame;
    this.rows = rows;
    this.state = state;
    this.last = Vector.allocate(type.kind(), 1);
  }

  @Override
  public void evaluate(Vector target) {
    frame.find();
    if (!frame.isWhole()) {
      withoutExcluded(target);
      return;
    }
    int[] starts = frame.starts();
    int[] ends = frame.ends();
    for (int i = 0; i < rows.count(); i++) {
      boolean isFirst = rows.partitionStarts()[i] == rows.first() + i;
      if (isFirst || starts[i] != from || ends[i] != to) {
        move(starts[i], ends[i], isFirst);
        state.result(target, i);
      } else if (i == 0) {
        target.copyFrom(last, 0, 0);
      } else {
        repeat(target, i);
      }
    }
    last.clear();
    last.copyFrom(target, rows.count() - 1, 0);
  }

  private void move(int start, int end, boolean isFirst) {
    // A frame of days or months can move back.
    if (isFirst
        || start < from
        || end < to
        || (start > from && (start >= to || !state.remove(from, start)))) {
      state.reset();
      to = start;
    }
    state.add(to, end);
    from = start;
    to = end;
  }

  /** An array or a document of the whole partition is not copied for each of its rows. */
  private static void repeat(Vector target, int position) {
    if (target.isNull(position - 1)) {
      target.setNull(position);
    } else if (target instanceof LongVector longs) {
      longs.setLong(position, longs.getLong(position - 1));
    } else if (target instanceof DoubleVector doubles) {
      doubles.setDouble(position, doubles.getDouble(position - 1));
    } else if (target instanceof BytesVector strings) {
      strings.repeat(position - 1, position);
    } else {
      target.copyFrom(target, position - 1, position);
    }
  }

  private void withoutExcluded(Vector target) {
    for (int i = 0; i < rows.count(); i++) {
      state.reset();
      for (int part = 0, count = frame.cut(i); part < count; part++) {
        state.add(frame.partStart(part), frame.partEnd(part));
      }
      state.result(target, i);
    }
  }
}
