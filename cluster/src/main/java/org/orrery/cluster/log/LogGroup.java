package org.orrery.cluster.log;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Credits;
import org.orrery.base.actor.Locks;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.ReadWaits;
import org.orrery.base.seam.Scheduler;

/**
 * A group of a {@link LocalLog} while it is open: hands its entries to the state machine in their
 * order, once they are as durable as they are to be. The proposing thread does this work, or a
 * thread of the group's own, so that a slow one holds up neither the commits nor the other groups.
 */
final class LogGroup {

  private final GroupId id;
  private final LogStateMachine machine;
  private final Credits credits;
  private final LogSync sync;
  private final Consumer<OrreryException> failure;

  /** Written and not applied yet, in their order. */
  private final Queue<Proposal> written = new ConcurrentLinkedQueue<>();

  /** For the group's own thread to apply, with all before them. */
  private final LinkedBlockingQueue<Proposal> handedOver = new LinkedBlockingQueue<>();

  /** Ends the group's thread. */
  private final Proposal end;

  private Scheduler.@Nullable Task applier;
  private volatile @Nullable OrreryException broken;

  /** Held while an entry is applied. */
  private final ReentrantLock applying = new ReentrantLock();

  /** Index of the last entry applied; written under {@link #applying}. */
  private volatile long appliedIndex;

  /** Index of the last entry that takes long to apply; written by the writer. */
  private volatile long lastLongIndex;

  /** Index of the last record written. Only the writer uses it. */
  private long lastIndex;

  /**
   * Where the last entry ends that has to be durable before it is applied. Only the writer uses it.
   */
  private long lastSyncLsn;

  LogGroup(
      GroupId id,
      long lastIndex,
      LogStateMachine machine,
      Credits credits,
      LogSync sync,
      Consumer<OrreryException> failure) {
    this.id = id;
    this.lastIndex = lastIndex;
    this.appliedIndex = lastIndex;
    this.machine = machine;
    this.credits = credits;
    this.sync = sync;
    this.failure = failure;
    this.end = new Proposal(this, ByteBuffer.allocate(0), Durability.ASYNC, 0);
  }

  GroupId id() {
    return id;
  }

  void start(Scheduler scheduler) {
    applier = scheduler.spawn("log-apply-" + id.value(), this::run);
  }

  /** The index of the next entry. Called by the writer. */
  long nextIndex() {
    return lastIndex + 1;
  }

  /**
   * The next entry is in the writer's buffer.
   *
   * @param endLsn where its record ends
   */
  void add(Proposal proposal, long endLsn) {
    lastIndex++;
    if (!proposal.isAsync()) {
      lastSyncLsn = endLsn;
    }
    if (!proposal.isShort()) {
      lastLongIndex = lastIndex;
    }
    proposal.place(lastIndex, lastSyncLsn, endLsn);
    written.add(proposal);
  }

  /** Has the group's own thread apply a written entry. */
  void handOver(Proposal proposal) {
    handedOver.add(proposal);
  }

  /**
   * Applies a written step and the entries before it, unless one of them is long or waits for the
   * disk; then the group's own thread does.
   */
  void applyNow(Proposal proposal) {
    if (lastLongIndex <= appliedIndex && proposal.durableLsn() <= sync.syncedLsn()) {
      applyThrough(proposal);
    } else {
      handOver(proposal);
    }
  }

  private void run() {
    while (true) {
      Proposal proposal;
      try {
        proposal = handedOver.take();
      } catch (InterruptedException _) {
        // Only stop() ends an applier.
        continue;
      }
      if (proposal.equals(end)) {
        return;
      }
      applyThrough(proposal);
    }
  }

  /** Applies a written entry and all before it, as soon as they are durable. */
  void applyThrough(Proposal last) {
    try {
      sync.await(last.durableLsn());
    } catch (IOException e) {
      giveUp(e);
    }
    ReadWaits.forAll(() -> applyDurable(last));
  }

  private void applyDurable(Proposal last) {
    while (!last.future().isDone()) {
      Proposal next;
      Locks.lockSoon(applying);
      try {
        next = written.peek();
        if (next == null || next.index() > last.index()) {
          // The thread that applied it is about to report.
          return;
        }
        written.remove();
        apply(next);
      } finally {
        applying.unlock();
      }
      complete(next);
    }
  }

  /**
   * Waits until the log is durable up to a place that is written.
   *
   * @throws OrreryException {@code 58030} when the log fails first
   */
  void awaitDurable(long lsn, Runnable then) {
    try {
      sync.await(lsn, then);
    } catch (IOException e) {
      throw giveUp(e);
    }
  }

  @CanIgnoreReturnValue
  private OrreryException giveUp(IOException cause) {
    OrreryException error = LogWriter.failed(cause);
    broken = error;
    failure.accept(error);
    return error;
  }

  private void apply(Proposal proposal) {
    if (broken == null) {
      try {
        sync.requireIntact();
        Invariant.check(proposal.index() == appliedIndex + 1, "log entries out of order");
        HeapGuard.withReserve(() -> machine.apply(proposal.index(), proposal.entry().duplicate()));
        appliedIndex = proposal.index();
      } catch (IOException e) {
        giveUp(e);
      } catch (RuntimeException | Error e) {
        OrreryException error =
            OrreryException.of(
                    SqlState.INTERNAL_ERROR,
                    "log entry %d of group %d could not be applied",
                    proposal.index(),
                    id.value())
                .causedBy(e);
        broken = error;
        failure.accept(error);
      }
    }
  }

  /** Completes the waiters of an applied proposal. */
  private void complete(Proposal proposal) {
    credits.release(proposal.credit());
    OrreryException error = broken;
    if (error == null) {
      proposal.future().complete(proposal.index());
    } else {
      proposal.future().completeExceptionally(error);
    }
  }

  /** Applies what is written, all of which is durable, then ends the thread. Idempotent. */
  void stop() throws InterruptedException {
    handedOver.add(end);
    if (applier != null) {
      applier.join();
    }
    for (Proposal each = written.peek(); each != null; each = written.peek()) {
      applyThrough(each);
    }
  }
}
