package org.orrery.sql.exec.window;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.rows.HelperMemory;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.function.FunctionDef.Implementation;

/**
 * Computes the calls of a window for the slices that it takes, a page at a time. A slice goes to a
 * file when memory is short; what stays is where its partitions and peers begin.
 */
public final class WindowOperator implements Operator {
  /** So many pages of a slice are written over by the next, which finds them in the cache. */
  private static final int SPARE_PAGES_MAX = 32;

  private final PhysicalPlan.Window plan;
  private final WindowSlices slices;

  /** Whether another reader came first, which stays to the end. */
  private final boolean isHelper;

  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final QueryMemory.Share places;
  private final RowOrder partition;
  private final RowOrder order;
  private final List<WindowEvaluator> evaluators = new ArrayList<>();
  private final Vector[] results;
  private @Nullable RowStore slice;
  private @Nullable WindowRows rows;

  public WindowOperator(PhysicalPlan.Window plan, Operators factory) {
    this(plan, factory, () -> factory.create(plan.input()));
  }

  /** A window over the rows that {@code input} starts. */
  public WindowOperator(PhysicalPlan.Window plan, Operators factory, Supplier<Operator> input) {
    this(plan, new WindowSlices(plan, factory, input), factory.context());
  }

  WindowOperator(PhysicalPlan.Window plan, WindowSlices slices, ExecutionContext context) {
    this.plan = plan;
    this.slices = slices;
    this.isHelper = slices.hasBegun();
    this.context = context;
    this.memory = context.memory().share("A window");
    this.places = context.memory().share("A window");
    this.partition = new RowOrder(plan.partition(), plan.input().types());
    this.order = new RowOrder(plan.order(), plan.input().types());

    this.results = VectorCopy.allocate(Each.mapped(plan.calls(), WindowCall::type), 0);
  }

  @Override
  public @Nullable Batch next() {
    while (rows == null || !rows.nextPage()) {
      Queue<Vector[]> spare = endSlice();
      slice = isHelper && HelperMemory.shouldLeave() ? null : slices.take(memory, spare);
      if (slice == null) {
        return null;
      }
      beginSlice(slice);
    }
    context.checkCancelled();
    Vector[] inputs = rows.page();
    Vector[] columns = Arrays.copyOf(inputs, inputs.length + results.length);
    for (int call = 0; call < results.length; call++) {
      if (results[call].capacity() < rows.count()) {
        results[call] = Vector.allocate(results[call].kind(), rows.count());
      }
      results[call].clear();
      evaluators.get(call).evaluate(results[call]);
      columns[inputs.length + call] = results[call];
    }
    return new Batch(columns, rows.count());
  }

  private void beginSlice(RowStore sorted) {
    places.set(WindowRows.bytes(sorted.rowCount()));
    rows = new WindowRows(sorted, partition, order);
    for (int call = 0; call < results.length; call++) {
      evaluators.add(evaluator(plan.calls().get(call), slices.offsets(call), rows));
    }
  }

  /** Closes the slice; gives pages for the next one. */
  private Queue<Vector[]> endSlice() {
    var spare = new ArrayDeque<Vector[]>();
    if (slice != null) {
      int count = slice.isFiled() ? 0 : slice.rowCount() / Batch.ROWS_MAX;
      for (int page = 0; page < Math.min(count, SPARE_PAGES_MAX); page++) {
        spare.add(slice.pageOf(page * Batch.ROWS_MAX));
      }
      slice.close();
    }
    slice = null;
    rows = null;
    evaluators.clear();
    memory.close();
    places.close();
    return spare;
  }

  private WindowEvaluator evaluator(WindowCall call, FrameOffsets offsets, WindowRows all) {
    Supplier<FrameBounds> frame = () -> new FrameBounds(call, offsets, plan.order(), all);
    return switch (call.function().implementation()) {
      case Implementation.Aggregate(var function) ->
          WindowAggregate.of(call, function, frame.get(), all, context);
      case Implementation.Window window ->
          switch (window.function()) {
            case ROW_NUMBER, RANK, DENSE_RANK, PERCENT_RANK, CUME_DIST ->
                new WindowRanks(window.function(), all);
            case NTILE -> new WindowTiles(call.arguments().getFirst(), all);
            case LAG, LEAD -> new WindowValues(window.function(), call, null, all);
            case FIRST_VALUE, LAST_VALUE, NTH_VALUE ->
                new WindowValues(window.function(), call, frame.get(), all);
          };
      case Implementation.Scalar _,
          Implementation.Procedure _,
          Implementation.SetReturning _,
          Implementation.Planned _ ->
          throw Invariant.broken(call.function().name() + " is not a window function");
    };
  }

  @Override
  public void close() {
    if (!isHelper) {
      slices.close();
    }
    var _ = endSlice();
  }
}
