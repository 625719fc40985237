package org.orrery.sql.exec.window;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.sort.SortedRows;
import org.orrery.sql.exec.spool.SpoolOperator;
import org.orrery.sql.function.FunctionDef;

/**
 * The sorted input of a window, in slices of whole partitions. A slice stays in the processor's
 * cache while its calls are computed, and threads can take different ones. Rows that the sort has
 * put into files stay with one thread.
 */
public final class WindowSlices implements SharedWork {
  /** A slice ends with the partition that has its so-manyth row. */
  private static final int SLICE_ROWS = 4 * Batch.ROWS_MAX;

  /** Fewer rows stay with one thread, so they come in one order. */
  private static final int SHARED_ROWS_MIN = 1 << 17;

  private final PhysicalPlan.Window plan;
  private final Operators factory;
  private final ExecutionContext context;
  private final Supplier<Operator> input;
  private final RowOrder partition;
  private List<FrameOffsets> offsets = List.of();
  private @Nullable Runnable help;
  private BooleanSupplier mayShare;
  private boolean hasBegun;

  /** Holds the memory of {@link #sorted}. This object's lock guards the following. */
  private @Nullable SortOperator sort;

  private @Nullable SortedRows sorted;
  private @Nullable StreamedSlices streamed;
  private int next;

  /** The places {@code [from, to)} among sorted rows. */
  private record Slice(SortedRows rows, int from, int to) {}

  /** The slices of the rows that {@code input} starts. The first reader sorts them. */
  public WindowSlices(PhysicalPlan.Window plan, Operators factory, Supplier<Operator> input) {
    this.plan = plan;
    this.factory = factory;
    this.context = factory.context();
    this.input = input;
    this.mayShare = () -> hasCallsOfAnyThread(plan);
    this.partition = new RowOrder(plan.partition(), plan.input().types());
  }

  /** An operator for the slices that no other has taken. */
  public Operator reader() {
    return new WindowOperator(plan, this, context);
  }

  @Override
  public void onMuch(Runnable action) {
    help = action;
  }

  @Override
  public boolean holdsRows() {
    return true;
  }

  @Override
  public void shareOnce(BooleanSupplier condition) {
    BooleanSupplier earlier = mayShare;
    mayShare = () -> condition.getAsBoolean() && earlier.getAsBoolean();
  }

  /** Aggregates that threads never share may need the session, as those of users do. */
  public static boolean hasCallsOfAnyThread(PhysicalPlan.Window plan) {
    return plan.calls().stream()
        .noneMatch(
            call ->
                call.function().implementation()
                        instanceof FunctionDef.Implementation.Aggregate(var aggregate)
                    && aggregate.keepsOrder());
  }

  boolean hasBegun() {
    return hasBegun;
  }

  /** The offsets of a call's frame, once a slice was taken. */
  FrameOffsets offsets(int call) {
    return offsets.get(call);
  }

  /**
   * The next slice, which the caller closes; null at the end.
   *
   * @param memory is told of the rows
   * @param spare full pages that may be written over
   */
  @Nullable RowStore take(QueryMemory.Share memory, Queue<Vector[]> spare) {
    if (!hasBegun) {
      hasBegun = true;
      offsets =
          plan.calls().stream()
              .map(call -> FrameOffsets.of(call.frame(), factory.expressions()))
              .toList();
      RowStore whole = begin(memory);
      if (whole != null) {
        return whole;
      }
    }
    StreamedSlices merged = streamed;
    if (merged != null) {
      RowStore rows = merged.take(SLICE_ROWS, memory);
      if (merged.isAtEnd()) {
        close();
      }
      return rows;
    }
    Slice slice = cut();
    if (slice == null) {
      return null;
    }
    int left = slice.rows.order().length - slice.to;
    Runnable action = help;
    if (action != null && left >= SHARED_ROWS_MIN && mayShare.getAsBoolean()) {
      help = null;
      action.run();
    }
    RowStore rows = copy(slice, memory, spare);
    if (left == 0) {
      close();
    }
    return rows;
  }

  /** Reads the input. Gives all rows if they cannot be cut; else null. */
  private @Nullable RowStore begin(QueryMemory.Share memory) {
    var keys = new ArrayList<SortKey>(plan.partition());
    keys.addAll(plan.order());
    if (!keys.isEmpty()) {
      sort = new SortOperator(input.get(), new PhysicalPlan.Sort(plan.input(), keys), context);
      sorted = sort.inMemory();
      streamed =
          sorted == null
              ? new StreamedSlices(sort, plan.input().types(), partition, context)
              : null;
      return null;
    }
    try (Operator all = input.get()) {
      return SpoolOperator.readAll(context, all, plan.input().types(), memory);
    }
  }

  private synchronized @Nullable Slice cut() {
    SortedRows rows = sorted;
    if (rows == null) {
      return null;
    }
    int from = next;
    int count = rows.order().length;
    next = count - from <= SLICE_ROWS ? count : endOfPartition(rows, from + SLICE_ROWS - 1);
    return new Slice(rows, from, next);
  }

  private int endOfPartition(SortedRows rows, int place) {
    int low = place + 1;
    for (int high = rows.order().length; low < high; ) {
      int middle = (low + high) >>> 1;
      if (rows.areEqual(partition, place, middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private RowStore copy(Slice slice, QueryMemory.Share memory, Queue<Vector[]> spare) {
    var rows = RowStore.forJumps(plan.input().types());
    try {
      for (int first = slice.from; first < slice.to; first += Batch.ROWS_MAX) {
        context.checkCancelled();
        int count = Math.min(Batch.ROWS_MAX, slice.to - first);
        Vector[] page = spare.isEmpty() ? VectorCopy.allocate(rows.types(), count) : spare.remove();
        for (Vector column : page) {
          column.clear();
        }
        slice.rows.copy(first, count, page);
        rows.adopt(page, count);
        memory.hold(rows);
      }
      return rows;
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
  }

  @Override
  public synchronized void close() {
    hasBegun = true;
    sorted = null;
    streamed = null;
    if (sort != null) {
      sort.close();
      sort = null;
    }
  }
}
