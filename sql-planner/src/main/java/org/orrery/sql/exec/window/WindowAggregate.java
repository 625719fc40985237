package org.orrery.sql.exec.window;

import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.Extreme;
import org.orrery.sql.function.FunctionDef;

/**
 * An aggregate over frames. Frames that only grow share one state, which grows from row to row, and
 * so do frames that move, where the aggregate can take rows out again or is a {@link
 * MovingExtreme}; others are added up anew for each row, as PostgreSQL does for aggregates without
 * an inverse, so they cost their width.
 */
final class WindowAggregate implements WindowEvaluator {

  private final WindowCall call;
  private final FrameBounds frame;
  private final AggregateFunction function;
  private final List<SqlType> argumentTypes;
  private final ExecutionContext context;
  private final Accumulator growing;
  private final Vector result;

  /**
   * For one result at a time: clearing a large vector for each row would cost more than the row.
   */
  private final Vector single;

  private final Vector[] arguments;
  private final int[] selection = new int[Batch.ROWS_MAX];

  /** The evaluator for a call of an aggregate. */
  static WindowEvaluator of(
      WindowCall call, FrameBounds frame, List<SqlType> inputTypes, ExecutionContext context) {
    var any = new WindowAggregate(call, frame, inputTypes, context);
    return any.growing instanceof Extreme extreme && frame.isWhole() && !frame.onlyGrows()
        ? new MovingExtreme(extreme, call, frame, context)
        : any;
  }

  private WindowAggregate(
      WindowCall call, FrameBounds frame, List<SqlType> inputTypes, ExecutionContext context) {
    if (!(call.function().implementation()
        instanceof FunctionDef.Implementation.Aggregate(var aggregate))) {
      throw Invariant.broken(call.function().name() + " is not an aggregate");
    }
    this.call = call;
    this.frame = frame;
    this.function = frame.onlyGrows() ? aggregate : aggregate.moving();
    this.argumentTypes = call.arguments().stream().map(inputTypes::get).toList();
    this.context = context;
    this.growing = accumulator();
    this.result = Vector.allocate(call.type().kind(), Batch.ROWS_MAX);
    this.single = Vector.allocate(call.type().kind(), 1);
    this.arguments = new Vector[argumentTypes.size()];
  }

  private Accumulator accumulator() {
    return function.accumulator(context, argumentTypes, call.type());
  }

  @Override
  public void evaluate(WindowRows rows, int partition, WindowColumn target) {
    if (frame.onlyGrows()) {
      grow(rows, partition, target);
      return;
    }
    int end = rows.partitionEnd(partition);
    int first = frame.isWhole() ? move(rows, partition, target) : rows.partitionStart(partition);
    for (int row = first; row < end; ) {
      int count = Math.min(Batch.ROWS_MAX - RowStore.positionOf(row), end - row);
      addAnew(rows, partition, row, count, target);
      row += count;
    }
  }

  private void grow(WindowRows rows, int partition, WindowColumn target) {
    int first = rows.partitionStart(partition);
    growing.ensureGroups(partition + 1);
    int added = first;
    boolean isCurrent = false;
    for (int row = first; row < rows.partitionEnd(partition); row++) {
      int end = frame.end(rows, partition, row);
      if (end > added) {
        add(growing, rows.store(), added, end, partition);
        added = end;
        isCurrent = false;
      }
      Vector page = target.of(row);
      int position = RowStore.positionOf(row);
      if (!isCurrent) {
        single.clear();
        growing.results(partition, 1, single);
      }
      if (isCurrent && position > 0 && page instanceof BytesVector values && !single.isNull(0)) {
        // An array or a document of the whole partition is not copied for each of its rows.
        values.setNotNull(position);
        values.repeat(position - 1, position);
      } else {
        page.copyFrom(single, 0, position);
      }
      isCurrent = true;
    }
  }

  /**
   * Makes each frame of the one before, up to the first that this is not possible for.
   *
   * @return the first row that has no result yet
   */
  private int move(WindowRows rows, int partition, WindowColumn target) {
    int first = rows.partitionStart(partition);
    growing.ensureGroups(partition + 1);
    int from = first;
    int to = first;
    for (int row = first; row < rows.partitionEnd(partition); row++) {
      context.checkCancelled();
      int start = frame.start(rows, partition, row);
      int end = Math.max(start, frame.end(rows, partition, row));
      // A frame of days or months can move back; then all its rows are taken out.
      boolean isBack = start < from || end < to;
      if (!remove(rows.store(), from, isBack ? to : Math.min(start, to), partition)) {
        return row;
      }
      add(growing, rows.store(), isBack ? start : Math.max(start, to), end, partition);
      from = start;
      to = end;
      single.clear();
      growing.results(partition, 1, single);
      target.of(row).copyFrom(single, 0, RowStore.positionOf(row));
    }
    return rows.partitionEnd(partition);
  }

  /** Takes rows out of a group again; false when that cannot be. */
  private boolean remove(RowStore store, int start, int end, int group) {
    for (int row = start; row < end; ) {
      int count = Math.min(Batch.ROWS_MAX - RowStore.positionOf(row), end - row);
      int kept = select(store, row, count);
      if (kept > 0 && !growing.removeFromGroup(arguments, selection, kept, group)) {
        return false;
      }
      row += count;
    }
    return true;
  }

  /** The frames of rows of one page. */
  private void addAnew(WindowRows rows, int partition, int first, int count, WindowColumn target) {
    Accumulator accumulator = accumulator();
    accumulator.ensureGroups(count);
    for (int i = 0; i < count; i++) {
      context.checkCancelled();
      int group = i;
      frame.forEach(
          rows,
          partition,
          first + i,
          (start, end) -> add(accumulator, rows.store(), start, end, group));
    }
    result.clear();
    accumulator.results(0, count, result);
    VectorCopy.gather(result, null, 0, count, target.of(first), RowStore.positionOf(first));
  }

  /** Adds the rows from {@code start} to before {@code end}. */
  private void add(Accumulator accumulator, RowStore store, int start, int end, int group) {
    for (int row = start; row < end; ) {
      int count = Math.min(Batch.ROWS_MAX - RowStore.positionOf(row), end - row);
      int kept = select(store, row, count);
      if (kept > 0) {
        accumulator.addToGroup(arguments, selection, kept, group);
      }
      row += count;
    }
  }

  /** Selects what counts of rows of one page, and their arguments. */
  private int select(RowStore store, int first, int count) {
    Vector[] page = store.pageOf(first);
    int position = RowStore.positionOf(first);
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = page[call.arguments().get(i)];
    }
    if (call.filter() < 0) {
      for (int i = 0; i < count; i++) {
        selection[i] = position + i;
      }
      return count;
    }
    var admits = (LongVector) page[call.filter()];
    int kept = 0;
    for (int row = position; row < position + count; row++) {
      if (admits.getLong(row) != 0 && !admits.isNull(row)) {
        selection[kept++] = row;
      }
    }
    return kept;
  }
}
