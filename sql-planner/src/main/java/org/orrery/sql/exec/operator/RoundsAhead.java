package org.orrery.sql.exec.operator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.PartRows;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.Stretches;

/**
 * The rows that operators make of the rest of a scan, stretch by stretch. While that pays, all
 * threads compute the next stretches in short rounds inside {@link #next}. So nothing runs while
 * the reader has a batch, and a reader that stops early has paid for one round too many at most.
 */
final class RoundsAhead implements Operator {
  /** No further stretch is begun while so many bytes wait for each thread. */
  private static final long WAITING_BYTES_MAX = 4L << 20;

  /** Nor while they are this part of the free memory. */
  private static final int FREE_DIVISOR = 16;

  private final Supplier<Operator> start;
  private final List<SqlType> types;
  private final ScanSplits whole;
  private final Stretches stretches;
  private final AheadCosts costs;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;

  /** What has been begun, in order. During a round, this operator's lock guards it. */
  private final Deque<Part> parts = new ArrayDeque<>();

  /** Operators learn from their rows, and a long list is too costly to compile for each stretch. */
  private final Queue<Lane> free = new ConcurrentLinkedQueue<>();

  private final AtomicLong waitingBytes = new AtomicLong();
  private RowStore.@Nullable Reader ready;
  private boolean areAllBegun;
  private volatile boolean hasFailed;

  /** Operators, and the splits that their scan reads. */
  private record Lane(Operator rows, ScanSplits splits) {}

  /**
   * Takes all that comes behind the block which the scan's reader has.
   *
   * @param start makes operators over {@code whole}, on any thread
   */
  RoundsAhead(
      Supplier<Operator> start,
      List<SqlType> types,
      ScanSplits whole,
      AheadCosts costs,
      ExecutionContext context) {
    this.start = start;
    this.types = types;
    this.whole = whole;
    this.costs = costs;
    this.context = context;
    this.memory = context.memory().heapShare("Reading ahead");
    this.stretches = new Stretches(whole, context.access());
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = ready == null ? null : ready.next();
    while (batch == null && (!parts.isEmpty() || beginPart())) {
      Part head = parts.getFirst();
      RowStore waiting = head.waiting;
      if (waiting != null) {
        head.waiting = null;
        waitingBytes.addAndGet(-waiting.retainedBytes());
        ready = waiting.reader();
        batch = ready.next();
      } else if (head.failure != null) {
        throw head.failure;
      } else if (head.isAtEnd) {
        parts.removeFirst();
      } else if (!readsRound()) {
        batch = head.next();
      }
    }
    return batch;
  }

  private boolean beginPart() {
    int blocks = costs.stretchBlocks();
    long begin = context.clock().nanos();
    ScanSplits.Opener stretch = nextStretch(blocks);
    areAllBegun = stretch == null;
    return stretch != null && parts.add(new Part(stretch, blocks, context.clock().nanos() - begin));
  }

  /** A chunk that cannot be opened fails only a reader that gets so far. */
  private ScanSplits.@Nullable Opener nextStretch(int blocks) {
    try {
      return stretches.next(blocks);
    } catch (OrreryException e) {
      return new ScanSplits.Opener(
          0,
          () -> {
            throw e;
          });
    }
  }

  /** Has all threads read for a while; false when that would not pay now. */
  private boolean readsRound() {
    long now = context.clock().nanos();
    long nanos = hasFailed ? 0 : costs.roundNanos(now);
    memory.set(Math.min(memory.bytes(), waitingBytes.get()));
    long bytesMax =
        Math.min(
            context.threadCount() * WAITING_BYTES_MAX, context.memory().freeBytes() / FREE_DIVISOR);
    if (nanos == 0
        || waitingBytes.get() >= bytesMax
        || (areAllBegun && parts.stream().filter(Part::hasMore).count() < 2)) {
      return false;
    }
    parts.forEach(part -> part.isTaken = false);
    HelpingThreads.onAll(context, () -> readUntil(now + nanos, bytesMax));
    // A last batch of any size may have come, which one thread would not have kept.
    memory.set(Math.min(waitingBytes.get(), 2 * bytesMax));
    return true;
  }

  /** Reads a batch at least, so that each round gets on. Any thread. */
  private void readUntil(long endNanos, long bytesMax) {
    for (Part part = take(); part != null; part = take()) {
      // The reader would have to finish a part alone.
      do {
        part.keepBatch();
      } while (part.hasMore()
          && waitingBytes.get() < 2 * bytesMax
          && context.clock().nanos() - endNanos < AheadCosts.OVERTIME_NANOS);
      if (hasFailed || waitingBytes.get() >= bytesMax || context.clock().nanos() - endNanos >= 0) {
        return;
      }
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
  public void close() {
    try (memory;
        stretches) {
      parts.forEach(Part::close);
      parts.clear();
      free.forEach(lane -> lane.rows.close());
      free.clear();
      ready = null;
    }
  }

  /** A stretch that one thread at a time reads, and what it has found ahead of the reader. */
  private final class Part {
    private final int blocks;
    private final ScanSplits.Opener stretch;
    private final long cutNanos;
    private @Nullable Lane lane;
    private long nanos;
    private @Nullable RowStore waiting;
    private long keptBytes;
    private @Nullable OrreryException failure;
    private boolean isTaken;
    private boolean isAtEnd;

    /** Whether it has ended, and no rows wait. */
    private volatile boolean isSpent;

    Part(ScanSplits.Opener stretch, int blocks, long cutNanos) {
      this.stretch = stretch;
      this.blocks = blocks;
      this.cutNanos = cutNanos;
    }

    boolean hasMore() {
      return failure == null && !isAtEnd;
    }

    @Nullable Batch next() {
      Lane own = lane == null ? takeLane() : lane;
      lane = own;
      long begin = context.clock().nanos();
      long rejected = own.rows.rejectedCount();
      Batch batch = own.rows.next();
      long spent = context.clock().nanos() - begin;
      nanos += spent;
      costs.add(spent, own.rows.rejectedCount() - rejected, batch);
      if (batch == null) {
        isAtEnd = true;
        costs.addStretch(blocks, cutNanos, nanos, keptBytes);
        if (own.rows.rewind()) {
          free.add(own);
          lane = null;
        }
        close();
      }
      return batch;
    }

    private Lane takeLane() {
      Lane used = free.poll();
      ScanSplits splits = used == null ? stretches.lane() : used.splits;
      splits.reopen(List.of(stretch));
      return used == null ? new Lane(new PartRows(start, whole, () -> splits), splits) : used;
    }

    void keepBatch() {
      context.checkCancelled();
      try {
        Batch batch = next();
        if (batch != null) {
          waiting = waiting == null ? new RowStore(types) : waiting;
          long before = waiting.retainedBytes();
          waiting.append(batch);
          keptBytes += waiting.retainedBytes() - before;
          waitingBytes.addAndGet(waiting.retainedBytes() - before);
        }
        isSpent = waiting == null && isAtEnd;
      } catch (OrreryException e) {
        // It counts only if the reader gets so far. Nothing behind it will be needed.
        failure = e;
        hasFailed = true;
      }
    }

    void close() {
      if (lane != null) {
        lane.rows.close();
        lane = null;
      }
    }
  }
}
