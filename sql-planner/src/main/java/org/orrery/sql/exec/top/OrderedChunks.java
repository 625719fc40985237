package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.LookupBudget;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.SplitsAhead;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.OrderedScan;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.SuccessiveSplits;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The rows of a sort's input in the order of an index. Chunks that follow each other in this order
 * are read in turn, and others are merged. Chunks that have not the order at hand are read and
 * sorted when their turn comes.
 */
final class OrderedChunks implements Operator {

  /** More chunks are not kept open together. */
  static final int MERGED_MAX = 512;

  private final PhysicalPlan.Sort sort;
  private final Operators factory;
  private final ScanSplits.Reads reads;
  private final ScanRequest request;
  private final IndexOrder order;
  private final Iterator<List<Split>> groups;
  private final SplitsAhead ahead;
  private final LookupBudget budget;
  private @Nullable OrderedScan opened;
  private @Nullable Operator chunk;

  private OrderedChunks(
      PhysicalPlan.Sort sort,
      Operators factory,
      ScanSplits.Reads reads,
      ScanRequest request,
      IndexOrder order,
      Iterator<List<Split>> groups,
      SplitsAhead ahead,
      LookupBudget budget) {
    this.sort = sort;
    this.factory = factory;
    this.reads = reads;
    this.request = request;
    this.order = order;
    this.groups = groups;
    this.ahead = ahead;
    this.budget = budget;
  }

  /** The rows; null when the first chunks have not the order at hand, or are too many. */
  static @Nullable OrderedChunks of(
      PhysicalPlan.Sort sort,
      Operators factory,
      ScanSplits.Reads reads,
      ScanRequest request,
      IndexOrder order,
      List<Split> all,
      LookupBudget budget) {
    Iterator<List<Split>> groups;
    if (all.size() <= 1 || !isByTime(request.schema(), order)) {
      groups = List.of(all).iterator();
    } else if (all instanceof SuccessiveSplits) {
      groups = ofEqualRanges(order.isDescending() ? all.reversed() : all);
    } else {
      groups = (order.isDescending() ? overlapping(all).reversed() : overlapping(all)).iterator();
    }
    var ahead =
        new SplitsAhead(
            factory.context().access(),
            request,
            order.isDescending() ? all.reversed() : all,
            _ -> true);
    ahead.readsBlocks();
    var chunks = new OrderedChunks(sort, factory, reads, request, order, groups, ahead, budget);
    return !all.isEmpty() && chunks.openNext() ? chunks : null;
  }

  /**
   * The share of an index's entries that lie in the wanted times, if it has them among all others;
   * else 1.
   */
  static double shareInTime(ScanRequest request, IndexOrder order, List<Split> all) {
    TableSchema.Partitioning partitioning = request.schema().partitioning();
    if (partitioning == null || isByTime(request.schema(), order) || all.isEmpty()) {
      return 1;
    }
    ChunkInfo first = all.getFirst().chunk();
    for (ScanRequest.ColumnRange range : request.ranges()) {
      if (range.column() == request.schema().indexOf(partitioning.timeColumnId())
          && range.low() instanceof Long low
          && range.high() instanceof Long high) {
        double length = range.anyOf() == null ? (double) high - low + 1 : range.anyOf().size();
        return Math.min(1, length / ((double) first.rangeEnd() - first.rangeStart()));
      }
    }
    return 1;
  }

  /** The chunks in groups with one range of time, each found when its turn comes. */
  private static Iterator<List<Split>> ofEqualRanges(List<Split> splits) {
    return new Iterator<>() {
      private int next;

      @Override
      public boolean hasNext() {
        return next < splits.size();
      }

      @Override
      public List<Split> next() {
        var group = new ArrayList<Split>(1);
        long start = splits.get(next).chunk().rangeStart();
        while (hasNext() && splits.get(next).chunk().rangeStart() == start) {
          group.add(splits.get(next++));
        }
        return group;
      }
    };
  }

  /** The chunks in groups whose times do not overlap, the oldest first. */
  private static List<List<Split>> overlapping(List<Split> all) {
    var splits = new ArrayList<>(all);
    splits.sort(Comparator.comparingLong(split -> split.chunk().rangeStart()));
    var groups = new ArrayList<List<Split>>();
    int first = 0;
    long end = Long.MIN_VALUE;
    for (int next = 1; next <= splits.size(); next++) {
      end = Math.max(end, splits.get(next - 1).chunk().rangeEnd());
      if (next == splits.size() || splits.get(next).chunk().rangeStart() >= end) {
        groups.add(splits.subList(first, next));
        first = next;
      }
    }
    return groups;
  }

  /** Whether the order is first by a hypertable's time. */
  static boolean isByTime(TableSchema schema, IndexOrder order) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    return partitioning != null
        && order.fixedCount() < order.columnIds().size()
        && order.columnIds().get(order.fixedCount()) == partitioning.timeColumnId();
  }

  /** Turns to the next chunks; false when they have not the order at hand, or are too many. */
  private boolean openNext() {
    List<Split> splits = groups.next();
    splits.forEach(_ -> ahead.tookOne());
    opened =
        splits.size() > MERGED_MAX
            ? null
            : factory.context().access().openInOrder(request, splits, order);
    ScanSplits one = new ScanSplits(request, splits, opened == null ? null : budget, reads);
    if (opened == null) {
      Operator plain = Pipelines.create(sort.input(), factory, one);
      chunk = new SortOperator(plain, sort, factory.context());
      return false;
    }
    one.begin(opened);
    budget.watch(one);
    chunk = Pipelines.create(sort.input(), factory, one);
    return true;
  }

  @Override
  public @Nullable Batch next() {
    while (chunk != null) {
      Batch batch = chunk.next();
      if (batch != null || budget.isSpent()) {
        return batch;
      }
      closeChunk();
      if (groups.hasNext()) {
        openNext();
      }
    }
    return null;
  }

  private void closeChunk() {
    if (chunk != null) {
      chunk.close();
      chunk = null;
    }
    if (opened != null) {
      opened.close();
      opened = null;
    }
  }

  @Override
  public void close() {
    closeChunk();
  }
}
