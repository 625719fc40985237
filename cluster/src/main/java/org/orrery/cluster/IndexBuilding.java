package org.orrery.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Crew;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.Proposals;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.IndexWork;

/**
 * Builds the indexes of a table's segments side by side. Small ones mostly cost syncs, so there may
 * be more threads than processors. Processors that get no segment help with those of the others.
 */
final class IndexBuilding {

  private static final int THREADS_MAX = 4;

  /** A thread sorts up to 64 MiB of keys at a time, which must be a small part of the heap. */
  private static final long THREAD_HEAP_BYTES = 384L << 20;

  private final Queue<Chunk> chunks;
  private final BiFunction<Chunk, IndexWork, List<Runnable>> jobsOf;
  private final Queue<Runnable> jobs = new ArrayDeque<>();
  private final IndexWork indexWork;
  private final AtomicInteger working = new AtomicInteger();

  private IndexBuilding(
      List<Chunk> chunks,
      Scheduler scheduler,
      Runnable check,
      LongConsumer rowsDone,
      BiFunction<Chunk, IndexWork, List<Runnable>> jobsOf) {
    this.chunks = new ArrayDeque<>(chunks);
    this.jobsOf = jobsOf;
    int sorters = Math.min(heapThreads(), scheduler.computeThreads());
    this.indexWork =
        new IndexWork(
            check,
            rowsDone,
            new Crew(scheduler.compute(), () -> Math.max(1, sorters / working.get())),
            /* isOptional= */ false);
  }

  private static int heapThreads() {
    return Math.clamp(HeapGuard.divisibleBytes() / THREAD_HEAP_BYTES, 1, Integer.MAX_VALUE);
  }

  /**
   * Builds on this thread and some others. A failure stops all, and is thrown once they rest.
   *
   * @param jobsOf asked when a chunk's turn has come, by one thread at a time; must not wait
   */
  static void run(
      List<Chunk> chunks,
      Scheduler scheduler,
      Runnable check,
      LongConsumer rowsDone,
      BiFunction<Chunk, IndexWork, List<Runnable>> jobsOf) {
    var building = new IndexBuilding(chunks, scheduler, check, rowsDone, jobsOf);
    long segments = chunks.stream().mapToLong(each -> each.version().segments().length).sum();
    int threads =
        Math.clamp(Math.max(chunks.size(), segments), 1, Math.min(heapThreads(), THREADS_MAX));
    building.working.set(threads);
    List<CompletableFuture<Void>> others = new ArrayList<>();
    try {
      for (int i = 1; i < threads; i++) {
        others.add(
            CompletableFuture.runAsync(building::work, body -> scheduler.spawn("index", body)));
      }
      building.work();
    } finally {
      others.forEach(each -> each.exceptionally(_ -> null).join());
    }
    others.forEach(Proposals::await);
  }

  private void work() {
    try {
      for (Runnable job = next(); job != null; job = next()) {
        job.run();
      }
    } finally {
      dropRest();
      working.decrementAndGet();
    }
  }

  private synchronized @Nullable Runnable next() {
    while (jobs.isEmpty() && !chunks.isEmpty()) {
      jobs.addAll(jobsOf.apply(chunks.remove(), indexWork));
    }
    return jobs.poll();
  }

  private synchronized void dropRest() {
    chunks.clear();
    jobs.clear();
  }
}
