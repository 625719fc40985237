package org.orrery.base.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;

class MailboxTest {

  private static final long MINUTE_NANOS = 60_000_000_000L;

  private final Clock clock = new SystemClock();
  private final SystemScheduler scheduler = new SystemScheduler();

  @AfterEach
  void stop() {
    scheduler.close();
  }

  /** Sends as chunk owners' callers do: runs the message at once where the mailbox allows it. */
  private void send(Mailbox mailbox, Runnable message) {
    if (mailbox.enter(false)) {
      try {
        message.run();
      } finally {
        mailbox.leave();
      }
    } else {
      mailbox.queue(message, clock.nanos() + MINUTE_NANOS);
    }
  }

  @Test
  void messagesOfManyThreadsRunOneAtATimeInTheOrderOfEachSender() throws InterruptedException {
    var seen = new ArrayList<Integer>();
    try (var mailbox = new Mailbox("test", 8, clock, scheduler)) {
      var senders = new ArrayList<Scheduler.Task>();
      for (int s = 0; s < 4; s++) {
        int sender = s;
        senders.add(
            scheduler.spawn(
                "sender",
                () -> {
                  for (int i = 0; i < 1000; i++) {
                    int message = sender * 1000 + i;
                    send(mailbox, () -> seen.add(message));
                  }
                }));
      }
      for (var sender : senders) {
        sender.join();
      }
    }
    assertThat(seen).hasSize(4000);
    for (int s = 0; s < 4; s++) {
      int sender = s;
      List<Integer> own = seen.stream().filter(m -> m / 1000 == sender).toList();
      assertThat(own).isSorted();
    }
  }

  @Test
  void aFullMailboxRefusesAtTheDeadline() {
    var gate = new CountDownLatch(1);
    var running = new CountDownLatch(1);
    try (var mailbox = new Mailbox("test", 1, clock, scheduler)) {
      Runnable first =
          () -> {
            running.countDown();
            awaitUninterruptibly(gate);
          };
      var _ = scheduler.spawn("sender", () -> mailbox.queue(first, clock.nanos() + MINUTE_NANOS));
      awaitUninterruptibly(running);
      mailbox.queue(() -> {}, clock.nanos() + MINUTE_NANOS);

      assertThatThrownBy(() -> mailbox.queue(() -> {}, clock.nanos() + 1_000_000))
          .isInstanceOfSatisfying(
              OrreryException.class,
              e -> assertThat(e.state()).isEqualTo(SqlState.INSUFFICIENT_RESOURCES));
      gate.countDown();
    }
  }

  @Test
  void aLoneSenderRunsItsMessageItselfUnlessItsStackIsNearlyFull() {
    var runners = new ArrayList<Thread>();
    try (var mailbox = new Mailbox("test", 8, clock, scheduler)) {
      send(mailbox, () -> runners.add(Thread.currentThread()));
      assertThat(runners).containsExactly(Thread.currentThread());
      assertThat(StackRoom.isAmple()).isTrue();
      assertThat(isEverShort()).isTrue();
    }
  }

  @Test
  void aSenderThatMayWaitEntersAfterTheOneInside() throws InterruptedException {
    var order = new ArrayList<String>();
    var refused = new CountDownLatch(1);
    try (var mailbox = new Mailbox("test", 8, clock, scheduler)) {
      assertThat(mailbox.enter(false)).isTrue();
      assertThat(mailbox.enter(true)).as("from within").isFalse();
      Runnable second =
          () -> {
            boolean hasEnteredAtOnce = mailbox.enter(false);
            refused.countDown();
            if (!hasEnteredAtOnce && mailbox.enter(true)) {
              order.add("second");
              mailbox.leave();
            }
          };
      var sender = scheduler.spawn("sender", second);
      awaitUninterruptibly(refused);
      order.add("first");
      mailbox.leave();
      sender.join();
    }
    assertThat(order).containsExactly("first", "second");
  }

  /** Whether there is no ample room at some depth where calls still work. */
  private static boolean isEverShort() {
    try {
      return !StackRoom.isAmple() || isEverShort();
    } catch (StackOverflowError e) {
      return false;
    }
  }

  @Test
  void aClosedMailboxHasRunEverythingAndTakesNoMore() {
    var seen = new ArrayList<Integer>();
    var mailbox = new Mailbox("test", 100, clock, scheduler);
    for (int i = 0; i < 100; i++) {
      int message = i;
      mailbox.queue(
          () -> {
            seen.add(message);
            if (message == 50) {
              throw new IllegalStateException("a message that fails");
            }
          },
          clock.nanos() + MINUTE_NANOS);
    }
    mailbox.close();

    assertThat(seen).hasSize(100);
    assertThatThrownBy(() -> send(mailbox, () -> {}))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.ADMIN_SHUTDOWN));
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
