package org.orrery.base.seam.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.seam.Scheduler;

@Timeout(60)
class SystemSchedulerTest {

  private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

  private final SystemScheduler scheduler = new SystemScheduler();

  @AfterEach
  void close() {
    scheduler.close();
  }

  @Test
  void manyWhoNeverStopLeaveRoomForOthers() throws InterruptedException {
    var isOver = new AtomicBoolean();
    for (int i = 0; i < 4 * scheduler.computeThreads(); i++) {
      scheduler.spawn(
          "busy",
          () -> {
            while (!isOver.get()) {
              Thread.onSpinWait();
            }
          });
    }
    scheduler.spawn("other", () -> isOver.set(true)).join();
    assertThat(isOver).isTrue();
  }

  @Test
  void anUrgentThreadHasAShortSliceAndDoesNotPassItOn() {
    var slices = new CompletableFuture<List<String>>();
    String usual = slice();
    assumeFalse(usual.isEmpty(), "needs Linux 6.12 or later");

    scheduler.spawn(
        "urgent",
        Scheduler.Urgency.ALL_CLIENTS,
        () -> {
          String own = slice();
          scheduler.spawn("child", () -> slices.complete(List.of(own, slice())));
        });

    assertThat(slices.join()).containsExactly("100000", usual);
  }

  /** The calling thread's slice in nanoseconds; empty where none can be chosen or seen. */
  private static String slice() {
    Path facts = Path.of("/proc/thread-self/sched");
    if (!Files.exists(facts)
        || System.getProperty("os.version").matches("([1-5]|6\\.(\\d|1[01]))\\..*")) {
      return "";
    }
    try (Stream<String> lines = Files.lines(facts)) {
      return lines
          .filter(line -> line.startsWith("se.slice"))
          .map(line -> line.replaceAll("\\D", ""))
          .findFirst()
          .orElse("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void whatIsCancelledBeforeItsTimeNeverRuns() throws InterruptedException {
    var hasRun = new AtomicBoolean();
    Scheduler.Task task = scheduler.after(DAY_NANOS, "late", () -> hasRun.set(true));
    task.cancel();
    task.join();
    assertThat(hasRun).isFalse();
  }

  @Test
  void whatRunsIsInterrupted() throws InterruptedException {
    var begun = new CountDownLatch(1);
    var wasInterrupted = new AtomicBoolean();
    Scheduler.Task task =
        scheduler.after(
            1,
            "soon",
            () -> {
              begun.countDown();
              try {
                new CountDownLatch(1).await();
              } catch (InterruptedException _) {
                wasInterrupted.set(true);
              }
            });
    begun.await();
    task.cancel();
    task.join();
    assertThat(wasInterrupted).isTrue();
  }
}
