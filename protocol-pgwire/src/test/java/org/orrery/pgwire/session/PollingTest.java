package org.orrery.pgwire.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.orrery.base.seam.Clock;

/** A session polls only while that pays. Each look at the socket takes a microsecond here. */
class PollingTest {
  private static final int WINDOW_LOOKS = 100;

  private long nanos;
  private long windowNanos = WINDOW_LOOKS * 1000L;
  private int looks;
  private final Polling polling = new Polling(new Stopwatch(), () -> windowNanos);

  /** Waits for so many requests, each of which comes at a look; gives how many were polled. */
  private int await(Polling.Turns session, int requests, int comingAtLook) {
    int polled = 0;
    for (int i = 0; i < requests; i++) {
      int before = looks;
      polled +=
          session.poll(
              () -> {
                nanos += 1000;
                return ++looks - before >= comingAtLook ? 1 : 0;
              });
    }
    return polled;
  }

  @Test
  void aLoneSessionGetsQuickRequestsWithoutSleeping() {
    assertThat(await(polling.new Turns(), 1000, 30)).isEqualTo(1000 - Polling.ALONE_MIN);
  }

  @Test
  void sessionsThatTakeTurnsNeverPoll() {
    Polling.Turns first = polling.new Turns();
    Polling.Turns second = polling.new Turns();

    for (int i = 0; i < 100; i++) {
      assertThat(await(first, 5, 1) + await(second, 5, 1)).isZero();
    }
    assertThat(looks).isZero();
  }

  @Test
  void aSlowClientCostsFewLooksAndIsNoticedWhenItGetsQuick() {
    Polling.Turns session = polling.new Turns();

    assertThat(await(session, 10_000, 10 * WINDOW_LOOKS)).isZero();
    assertThat(looks).isLessThan(25 * WINDOW_LOOKS);
    assertThat(await(session, 2 * Polling.SKIPS_MAX, 30)).isGreaterThanOrEqualTo(Polling.SKIPS_MAX);
  }

  @Test
  void withoutAWindowNobodyPolls() {
    windowNanos = 0;

    assertThat(await(polling.new Turns(), 1000, 1)).isZero();
    assertThat(looks).isZero();
  }

  private final class Stopwatch implements Clock {
    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public long wallMicros() {
      return nanos / 1000;
    }

    @Override
    public void sleepUntil(long deadlineNanos) {
      nanos = deadlineNanos;
    }
  }
}
