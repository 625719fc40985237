package org.orrery.sql.exec.operator;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.DerivedValues;

/**
 * A scan of several chunks whose rows are passed on. While few rows pass its filter, other threads
 * search the later chunks. Rows and errors come in the order in which one thread would give them.
 *
 * <p>The threads work in short rounds inside {@link #next}. So nothing runs while the reader has a
 * batch, and a reader that stops early has paid for one round too many at most.
 */
final class ReadAheadScan implements Operator {
  /** So many rows are rejected before the scan looks at the clock. */
  private static final int UNTIMED_ROWS = 8 * Batch.ROWS_MAX;

  /** Rows that are read ahead are copied, which pays while so many are rejected for each. */
  private static final int REJECTED_A_ROW_MIN = 15;

  /** A round takes this part of the time of the scan so far, within the following bounds. */
  private static final int ROUND_SHARE = 8;

  private static final long ROUND_NANOS_MIN = 500_000;

  private static final long ROUND_NANOS_MAX = 20_000_000;

  /** No further rows are read ahead while so many bytes wait. */
  private static final long WAITING_BYTES_MAX = 4L << 20;

  private final PhysicalPlan.TableScan scan;
  private final OperatorFactory factory;
  private final ExecutionContext context;
  private final ScanSplits splits;
  private final TableScanOperator first;

  /** What has been begun, in order. During a round, this operator's lock guards it. */
  private final Deque<Part> parts = new ArrayDeque<>();

  /** The chunks that nobody has begun; null while the first part has them. */
  private @Nullable Iterator<ScanSplits> later;

  /**
   * Scans whose filters are free. A filter with a long list is too costly to make for each chunk.
   */
  private final Queue<TableScanOperator> ended = new ConcurrentLinkedQueue<>();

  private final AtomicLong passedCount = new AtomicLong();
  private final AtomicLong rejectedCount = new AtomicLong();
  private final AtomicLong waitingBytes = new AtomicLong();
  private RowStore.@Nullable Reader ready;
  private volatile boolean hasFailed;
  private boolean isTimed;
  private boolean isDeferring;
  private @Nullable Supplier<BitSet> read;

  /** The scan of the last batch; null if that batch was read ahead, with all columns. */
  private @Nullable TableScanOperator giver;

  private long timedFromNanos;

  private ReadAheadScan(PhysicalPlan.TableScan scan, OperatorFactory factory, ScanSplits splits) {
    this.scan = scan;
    this.factory = factory;
    this.context = factory.context();
    this.splits = splits;
    this.first = new TableScanOperator(scan, factory, splits);
    parts.add(new Part(first));
  }

  /** The rows of a scan, read ahead where that is possible. */
  static Operator of(PhysicalPlan.TableScan scan, OperatorFactory factory) {
    ScanSplits splits = TableScanOperator.splits(scan, factory);
    return splits.all().size() > 1
            && scan.filter() != null
            && !scan.withRowIds()
            && scan.indexes().firstOf() == null
            && factory.context().isParallelSafe()
            && factory.context().threadCount() > 1
            && Pipelines.hasSafeFilter(scan, _ -> false)
        ? new ReadAheadScan(scan, factory, splits)
        : new TableScanOperator(scan, factory, splits);
  }

  @Override
  public @Nullable Batch next() {
    giver = null;
    Batch batch = ready == null ? null : ready.next();
    while (batch == null && (!parts.isEmpty() || beginPart())) {
      Part head = parts.getFirst();
      RowStore waiting = head.waiting;
      if (waiting != null) {
        head.waiting = null;
        waitingBytes.addAndGet(-head.bytes);
        head.bytes = 0;
        ready = waiting.reader();
        batch = ready.next();
      } else if (head.failure != null) {
        throw head.failure;
      } else if (head.rows.isAtEnd()) {
        parts.removeFirst();
      } else if (!readsRound()) {
        if (isDeferring) {
          head.rows.defer();
        }
        batch = head.nextOfBlock();
        giver = batch == null ? null : head.rows;
      }
    }
    return batch;
  }

  private boolean beginPart() {
    if (later == null || !later.hasNext()) {
      return false;
    }
    ScanSplits chunk = later.next();
    TableScanOperator before = ended.poll();
    TableScanOperator rows =
        before == null ? new TableScanOperator(scan, factory, chunk) : before.successor(chunk);
    if (before == null && read != null) {
      rows.readOnly(read);
    }
    return parts.add(new Part(rows));
  }

  private boolean isWorthReadingAhead() {
    return !hasFailed
        && rejectedCount.get() >= UNTIMED_ROWS + REJECTED_A_ROW_MIN * passedCount.get()
        && waitingBytes.get() < WAITING_BYTES_MAX;
  }

  /** Has all threads read for a while; false when that would not pay now. */
  private boolean readsRound() {
    if (!isWorthReadingAhead()) {
      return false;
    }
    long now = context.clock().nanos();
    timedFromNanos = isTimed ? timedFromNanos : now;
    isTimed = true;
    long nanos = Math.min(ROUND_NANOS_MAX, (now - timedFromNanos) / ROUND_SHARE);
    if (nanos < ROUND_NANOS_MIN) {
      return false;
    }
    later = later == null ? splits.takeRest() : later;
    if (!later.hasNext() && parts.stream().filter(Part::hasMore).count() < 2) {
      return false;
    }
    parts.forEach(part -> part.isTaken = false);
    HelpingThreads.onAll(context, () -> readUntil(now + nanos));
    return true;
  }

  /** Reads a block at least, so that each round gets on. Any thread. */
  private void readUntil(long endNanos) {
    Part part = take();
    while (part != null) {
      part.keepBlock();
      if (context.clock().nanos() - endNanos >= 0 || !isWorthReadingAhead()) {
        return;
      }
      part = part.hasMore() ? part : take();
    }
  }

  /** The first part that nobody reads in this round; null for none. */
  private synchronized @Nullable Part take() {
    // Of thousands of small chunks, most leave nothing behind.
    parts.removeIf(part -> part.isSpent);
    for (Part part : parts) {
      if (!part.isTaken && part.hasMore()) {
        part.isTaken = true;
        return part;
      }
    }
    return beginPart() ? take() : null;
  }

  @Override
  public void readLate(Needs needs) {
    first.readLate(needs);
  }

  @Override
  public void readOnly(Supplier<BitSet> columns) {
    read = columns;
    first.readOnly(columns);
  }

  @Override
  public void defer() {
    isDeferring = true;
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return giver == null ? null : giver.derived(column);
  }

  @Override
  public void complete(Batch rows, @Nullable BitSet columns) {
    if (giver != null) {
      giver.complete(rows, columns);
    }
  }

  @Override
  public void readFirst(List<SortKey> order, int rows) {
    first.readFirst(order, rows);
  }

  @Override
  public long rejectedCount() {
    return rejectedCount.get();
  }

  @Override
  public void close() {
    parts.forEach(part -> part.rows.close());
    parts.clear();
    later = Collections.emptyIterator();
    ready = null;
  }

  /** Chunks that one thread at a time reads, and what it has found ahead of the reader. */
  private final class Part {
    private final TableScanOperator rows;
    private @Nullable RowStore waiting;
    private long bytes;
    private @Nullable OrreryException failure;
    private boolean isTaken;

    /** Whether it has ended, and no rows wait. */
    private volatile boolean isSpent;

    Part(TableScanOperator rows) {
      this.rows = rows;
    }

    boolean hasMore() {
      return failure == null && !rows.isAtEnd();
    }

    @Nullable Batch nextOfBlock() {
      long before = rows.rejectedCount();
      Batch batch = rows.nextOfBlock();
      rejectedCount.addAndGet(rows.rejectedCount() - before);
      passedCount.addAndGet(batch == null ? 0 : batch.size());
      if (rows.isAtEnd()) {
        ended.add(rows);
      }
      return batch;
    }

    void keepBlock() {
      context.checkCancelled();
      try {
        Batch batch = nextOfBlock();
        if (batch != null) {
          waiting = waiting == null ? new RowStore(scan.types()) : waiting;
          rows.complete(batch, null);
          waiting.append(batch);
          waitingBytes.addAndGet(waiting.retainedBytes() - bytes);
          bytes = waiting.retainedBytes();
        }
        isSpent = waiting == null && rows.isAtEnd();
      } catch (OrreryException e) {
        // It counts only if the reader gets so far. Nothing behind it will be needed.
        failure = e;
        hasFailed = true;
      }
    }
  }
}
