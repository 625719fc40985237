package org.orrery.sql.exec.window;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.RunningAccumulator;

/** The state of an aggregate over the rows of one frame. */
final class FrameState {
  /** From so many rows on, adding them together is quicker than one by one. */
  private static final int TOGETHER_MIN = 4;

  /** Each new frame is a new group. After so many, or so many bytes, the old ones are let go. */
  private static final int GROUPS_MAX = 256;

  private static final long BYTES_MAX = 1 << 20;

  private final Supplier<Accumulator> fresh;
  private final int[] columns;
  private final int filter;
  private final ExecutionContext context;
  private final PageCursor entering;
  private final PageCursor leaving;
  private final Vector[] arguments;
  private final int[] selection;

  /** For the result of an accumulator that writes only from row 0 on. */
  private final Vector single;

  private Accumulator accumulator;

  /** The accumulator, if it takes single values. */
  private @Nullable RunningAccumulator running;

  private int group = -1;

  /** Rows that were added since the last look for a cancel. */
  private int unchecked;

  /** A state that must be {@link #reset} first. */
  FrameState(
      WindowCall call, AggregateFunction function, WindowRows rows, ExecutionContext context) {
    List<SqlType> types = Each.mapped(call.arguments(), rows.store().types()::get);
    this.fresh = () -> function.accumulator(context, types, call.type());
    this.columns = call.arguments().stream().mapToInt(Integer::intValue).toArray();
    this.filter = call.filter();
    this.context = context;
    this.entering = new PageCursor(rows.store());
    this.leaving = new PageCursor(rows.store());
    this.arguments = new Vector[columns.length];
    this.selection = new int[rows.pageRowsMax()];
    this.single = Vector.allocate(call.type().kind(), 1);
    this.accumulator = fresh.get();
  }

  Accumulator accumulator() {
    return accumulator;
  }

  /** Begins a frame without rows. */
  void reset() {
    if (++group == GROUPS_MAX || accumulator.retainedBytes() > BYTES_MAX) {
      accumulator = fresh.get();
      group = 0;
    }
    if (group == 0) {
      running = accumulator instanceof RunningAccumulator each ? each : null;
    }
    accumulator.ensureGroups(group + 1);
  }

  /** Adds the rows {@code [start, end)}. */
  void add(int start, int end) {
    if (running == null || end - start >= TOGETHER_MIN) {
      addTogether(start, end);
      return;
    }
    for (int row = start; row < end; row++) {
      Vector values = counted(entering.pageOf(row), RowStore.positionOf(row));
      if (values != null) {
        running.addValue(values, RowStore.positionOf(row), group);
      }
    }
  }

  private void addTogether(int start, int end) {
    for (int row = start, count; row < end; row += count) {
      count = Math.min(Batch.ROWS_MAX - RowStore.positionOf(row), end - row);
      unchecked += count;
      if (running == null || unchecked >= Batch.ROWS_MAX) {
        unchecked = 0;
        context.checkCancelled();
      }
      int kept = select(entering.pageOf(row), RowStore.positionOf(row), count);
      if (kept > 0) {
        accumulator.addToGroup(arguments, selection, kept, group);
      }
    }
  }

  /** Takes rows out again. False when that cannot be; the state must then be {@link #reset}. */
  boolean remove(int start, int end) {
    for (int row = start; row < end; row++) {
      Vector[] page = leaving.pageOf(row);
      int position = RowStore.positionOf(row);
      if (running == null) {
        if (select(page, position, 1) > 0 && !accumulator.remove(arguments, position, group)) {
          return false;
        }
      } else {
        Vector values = counted(page, position);
        if (values != null && !running.removeValue(values, position, group)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Writes the result to a position that is not NULL yet. */
  void result(Vector target, int position) {
    if (running != null) {
      running.result(group, target, position);
    } else {
      single.clear();
      accumulator.results(group, 1, single);
      target.copyFrom(single, 0, position);
    }
  }

  /**
   * The vector of a row's argument, or any for {@code count(*)}; null if the row does not count.
   */
  private @Nullable Vector counted(Vector[] page, int position) {
    if (!isAdmitted(page, filter, position)) {
      return null;
    }
    if (columns.length == 0) {
      return single;
    }
    return page[columns[0]].isNull(position) ? null : page[columns[0]];
  }

  /** Whether a row passes a call's {@link WindowCall#filter}. */
  static boolean isAdmitted(Vector[] page, int filter, int position) {
    return filter < 0
        || (!page[filter].isNull(position) && ((LongVector) page[filter]).getLong(position) != 0);
  }

  /** Selects the admitted ones among some rows of a page, and their arguments. */
  private int select(Vector[] page, int first, int count) {
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = page[columns[i]];
    }
    int kept = 0;
    for (int position = first; position < first + count; position++) {
      selection[kept] = position;
      kept += isAdmitted(page, filter, position) ? 1 : 0;
    }
    return kept;
  }
}
