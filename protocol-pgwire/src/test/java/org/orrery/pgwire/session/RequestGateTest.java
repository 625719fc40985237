package org.orrery.pgwire.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.pgwire.Eventually;

/** Requests on real threads, and a clock that only the test moves. */
class RequestGateTest {
  private final AtomicLong nanos = new AtomicLong();
  private volatile int limit = 1;
  private final RequestGate gate = new RequestGate(new Stopwatch(), () -> limit);
  private final List<Request> requests = new ArrayList<>();

  /** Computes from its turn on, until it is told to wait or to end. */
  private final class Request implements Runnable {
    final Thread thread = new Thread(this);
    final CompletableFuture<RequestGate.Seat> seat = new CompletableFuture<>();
    volatile boolean hasBegun;
    volatile boolean isBlocked;
    volatile boolean isOver;
    volatile @Nullable SqlState error;

    @Override
    public void run() {
      RequestGate.Seat own = gate.new Seat();
      seat.complete(own);
      try {
        own.enter();
        hasBegun = true;
        while (!isOver) {
          if (isBlocked) {
            LockSupport.park();
          }
          Thread.onSpinWait();
        }
      } catch (OrreryException e) {
        error = e.state();
      }
      own.leave();
    }

    void end() {
      isOver = true;
      LockSupport.unpark(thread);
    }

    boolean isWaiting() {
      return !hasBegun && thread.getState() == Thread.State.TIMED_WAITING;
    }
  }

  private Request send() throws InterruptedException {
    var request = new Request();
    requests.add(request);
    request.thread.start();
    Eventually.holds(() -> request.hasBegun || request.isWaiting());
    return request;
  }

  @AfterEach
  void endRequests() throws InterruptedException {
    limit = Integer.MAX_VALUE;
    requests.forEach(Request::end);
    for (Request each : requests) {
      each.thread.join();
    }
  }

  @Test
  void requestsBeginInTheirOrderAsOthersEnd() throws InterruptedException {
    Request first = send();
    Request second = send();
    Request third = send();
    assertThat(first.hasBegun).isTrue();
    assertThat(second.hasBegun).isFalse();

    first.end();
    Eventually.holds(() -> second.hasBegun && third.isWaiting());
    second.end();
    Eventually.holds(() -> third.hasBegun);
  }

  @Test
  void allBeginOnceThereIsNoLimit() throws InterruptedException {
    List<Request> all = List.of(send(), send(), send());

    limit = Integer.MAX_VALUE;

    Eventually.holds(() -> all.stream().allMatch(each -> each.hasBegun));
    assertThat(send().hasBegun).isTrue();
  }

  @Test
  void aRequestThatWaitsForALockDoesNotKeepItsHolderOut() throws InterruptedException {
    Request waiter = send();
    Request holder = send();
    assertThat(holder.hasBegun).isFalse();

    waiter.isBlocked = true;

    Eventually.holds(() -> holder.hasBegun);
  }

  @Test
  void aLongRequestCeasesToCount() throws InterruptedException {
    var _ = send();
    Request second = send();
    Request third = send();
    assertThat(second.hasBegun).isFalse();

    nanos.addAndGet(RequestGate.COUNTED_NANOS);

    Eventually.holds(() -> second.hasBegun && third.isWaiting());
  }

  @Test
  void noRequestWaitsForEver() throws InterruptedException {
    limit = 0;
    Request request = send();
    assertThat(request.hasBegun).isFalse();

    nanos.addAndGet(RequestGate.WAIT_NANOS_MAX);

    Eventually.holds(() -> request.hasBegun);
  }

  @Test
  void aCancelFailsOnlyTheRequestThatWaits() throws InterruptedException {
    Request first = send();
    Request second = send();
    Request third = send();

    assertThat(first.seat.join().cancel()).isFalse();
    assertThat(second.seat.join().cancel()).isTrue();
    Eventually.holds(() -> second.error != null);
    first.end();

    Eventually.holds(() -> third.hasBegun);
    assertThat(first.error).isNull();
    assertThat(second.error).isEqualTo(SqlState.QUERY_CANCELED);
  }

  private final class Stopwatch implements Clock {
    @Override
    public long nanos() {
      return nanos.get();
    }

    @Override
    public long wallMicros() {
      return nanos.get() / 1000;
    }

    @Override
    public void sleepUntil(long deadlineNanos) {
      nanos.accumulateAndGet(deadlineNanos, Math::max);
    }
  }
}
