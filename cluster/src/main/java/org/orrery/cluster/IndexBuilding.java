package org.orrery.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.log.Proposals;
import org.orrery.storage.chunk.Chunk;

/** Builds the indexes of a table's chunks side by side, since a small chunk mostly costs syncs. */
final class IndexBuilding {

  private static final int THREADS_MAX = 4;

  /** A thread sorts up to 64 MiB of keys at a time, which must be a small part of the heap. */
  private static final long THREAD_HEAP_BYTES = 384L << 20;

  private IndexBuilding() {}

  /** Builds on this thread and some others. A failure stops all, and is thrown once they rest. */
  static void run(List<Chunk> chunks, Scheduler scheduler, Consumer<Chunk> build) {
    Queue<Chunk> left = new ConcurrentLinkedQueue<>(chunks);
    Runnable work =
        () -> {
          try {
            for (Chunk chunk = left.poll(); chunk != null; chunk = left.poll()) {
              build.accept(chunk);
            }
          } finally {
            left.clear();
          }
        };
    int threads = Math.clamp(HeapGuard.divisibleBytes() / THREAD_HEAP_BYTES, 1, THREADS_MAX);
    List<CompletableFuture<Void>> others = new ArrayList<>();
    try {
      for (int i = 1; i < Math.min(threads, chunks.size()); i++) {
        others.add(CompletableFuture.runAsync(work, body -> scheduler.spawn("index", body)));
      }
      work.run();
    } finally {
      others.forEach(each -> each.exceptionally(_ -> null).join());
    }
    others.forEach(Proposals::await);
  }
}
