package org.orrery.base.seam.system;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.orrery.base.seam.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Threads of the operating system, which shares the processors among them, so a long computation
 * blocks no other thread. Virtual threads keep their processor until they wait, so they are not
 * used.
 */
public final class SystemScheduler implements Scheduler, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SystemScheduler.class);

  private static final long IDLE_SECONDS = 10;

  /** For statements with parts deep within each other. Memory is taken only once it is used. */
  private static final long STACK_BYTES = 32L << 20;

  /** So many statements at once are each computed by as many threads as there are processors. */
  private static final int HELPED_STATEMENTS = 4;

  /** Threads have buffers, so a statement gets one for each so much heap, and the pool two. */
  private static final long THREAD_HEAP_BYTES = 128L << 20;

  /** When the empty timer of {@link #keepTimersAsleep} is due. */
  private static final long AHEAD_NANOS = 100_000_000;

  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
  private static final File THREADS = new File("/proc/self/task");

  /** Its few seconds of work make code ten times as fast, so it should hardly wait. */
  private final CompilerWaits quickCompiler =
      new CompilerWaits(THREADS, "C1 Compiler", 1, System.nanoTime());

  /** It works for a minute to make code twice as fast, so it must only not starve. */
  private final CompilerWaits optimizingCompiler =
      new CompilerWaits(THREADS, "C2 Compiler", 8, System.nanoTime());

  private final AtomicBoolean hasTimerAhead = new AtomicBoolean();
  private final int computeThreads = threadsOf(PROCESSORS, THREAD_HEAP_BYTES, 2);
  private final ThreadPoolExecutor compute =
      compute(
          threadsOf(
              HELPED_STATEMENTS * computeThreads, THREAD_HEAP_BYTES / 2, 2 * HELPED_STATEMENTS));

  /** Only starts threads, at their time. Its own thread ends when nothing is to come. */
  private final ScheduledThreadPoolExecutor timers = timers();

  /** As many threads as are wanted and the heap has room for. */
  private static int threadsOf(int wanted, long bytesOfEach, int roomMin) {
    return (int)
        Math.min(wanted, Math.max(roomMin, Runtime.getRuntime().maxMemory() / bytesOfEach));
  }

  private static ThreadPoolExecutor compute(int threads) {
    return withoutIdleThreads(
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            platform("compute").factory()));
  }

  private static ScheduledThreadPoolExecutor timers() {
    var timers = new ScheduledThreadPoolExecutor(1, platform("timers").factory());
    timers.setRemoveOnCancelPolicy(true);
    return withoutIdleThreads(timers);
  }

  private static <T extends ThreadPoolExecutor> T withoutIdleThreads(T pool) {
    pool.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  @Override
  public Task spawn(String name, Runnable body) {
    return new ThreadTask(platform(name).start(body));
  }

  @Override
  public Task spawn(String name, Urgency urgency, Runnable body) {
    // Linux gives slices of 0.7 to 2.8 ms by default, and of 0.1 ms at least.
    long sliceNanos =
        switch (urgency) {
          case ONE_CLIENT -> 500_000;
          case ALL_CLIENTS -> 100_000;
        };
    return spawn(
        name,
        () -> {
          try {
            TimeSlices.set(sliceNanos);
          } finally {
            // Others count on the body, even when the heap had no room for the request.
            body.run();
          }
        });
  }

  @Override
  public Task after(long delayNanos, String name, Runnable body) {
    keepTimersAsleep(delayNanos);
    var alarm = new Alarm(body);
    Future<?> timer = timers.schedule(() -> begin(name, alarm), delayNanos, TimeUnit.NANOSECONDS);
    return new AlarmTask(alarm, timer);
  }

  /**
   * A timer that becomes the earliest wakes the timers' thread. Most timers are limits of waits and
   * are cancelled at once, so an empty timer stays ahead of them.
   */
  private void keepTimersAsleep(long delayNanos) {
    if (delayNanos > AHEAD_NANOS && hasTimerAhead.compareAndSet(false, true)) {
      Future<?> _ =
          timers.schedule(() -> hasTimerAhead.set(false), AHEAD_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private static void begin(String name, Alarm alarm) {
    try {
      platform(name).start(alarm);
    } catch (OutOfMemoryError e) {
      // The machine gives no further thread. The next timer may have more luck.
      LOG.error("thread.refused name={}", name, e);
    }
  }

  private static Thread.Builder.OfPlatform platform(String name) {
    return Thread.ofPlatform()
        .name(name)
        .daemon()
        .stackSize(STACK_BYTES)
        .uncaughtExceptionHandler(SystemScheduler::died);
  }

  private static void died(Thread thread, Throwable error) {
    LOG.error("thread.died name={}", thread.getName(), error);
  }

  @Override
  public Executor compute() {
    return compute;
  }

  @Override
  public int computeThreads() {
    return computeThreads;
  }

  @Override
  public int clientThreads() {
    long now = System.nanoTime();
    if (quickCompiler.isBehind(now)) {
      return Math.max(1, PROCESSORS - 1);
    }
    return optimizingCompiler.isBehind(now) ? 2 * PROCESSORS : Integer.MAX_VALUE;
  }

  @Override
  public double load() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    return Math.max(0, system.getSystemLoadAverage()) / system.getAvailableProcessors();
  }

  /** Stops the computing threads; the others end with their bodies. */
  @Override
  public void close() {
    compute.shutdownNow();
  }

  private record ThreadTask(Thread thread) implements Task {

    @Override
    public void cancel() {
      thread.interrupt();
    }

    @Override
    public void join() throws InterruptedException {
      thread.join();
    }
  }

  /** What a thread does that was started at its time, unless it was cancelled just then. */
  private static final class Alarm implements Runnable {

    private final Runnable body;

    /** Completes with the thread that runs the body; empty when the task was cancelled first. */
    private final CompletableFuture<Optional<Thread>> runner = new CompletableFuture<>();

    Alarm(Runnable body) {
      this.body = body;
    }

    @Override
    public void run() {
      if (runner.complete(Optional.of(Thread.currentThread()))) {
        body.run();
      }
    }
  }

  private record AlarmTask(Alarm alarm, Future<?> timer) implements Task {

    @Override
    public void cancel() {
      if (alarm.runner.complete(Optional.empty())) {
        timer.cancel(false);
      } else {
        alarm.runner.join().ifPresent(Thread::interrupt);
      }
    }

    @Override
    public void join() throws InterruptedException {
      try {
        Optional<Thread> runner = alarm.runner.get();
        if (runner.isPresent()) {
          runner.get().join();
        }
      } catch (ExecutionException e) {
        throw new IllegalStateException("nobody fails an alarm", e);
      }
    }
  }
}
