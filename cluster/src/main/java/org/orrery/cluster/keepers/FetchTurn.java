package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;

/**
 * One turn of a node at fetching files that it lacks. A few threads work side by side, because a
 * small file costs a round trip and a sync, and little else.
 */
final class FetchTurn {

  private static final int THREADS = 4;

  /** A thread gives up after so many failures in a row. */
  private static final int FAILURES_MAX = 4;

  private final KeptFiles files;
  private final Fetcher fetcher;
  private final KeeperNodes nodes;
  private final Clock clock;
  private final Queue<KeptFile> lacking;
  private final long endNanos;

  private final Map<KeptFile, Path> fetched =
      new ConcurrentSkipListMap<>(Comparator.comparing(KeptFile::path));

  /** The bytes of the files that are under way. */
  private final AtomicLong awaitedBytes = new AtomicLong();

  private volatile @Nullable Exception failure;

  /**
   * A turn for some files that are away.
   *
   * @param endNanos no further file is begun after this
   */
  FetchTurn(
      KeptFiles files,
      Fetcher fetcher,
      KeeperNodes nodes,
      Clock clock,
      List<KeptFile> lacking,
      long endNanos) {
    this.files = files;
    this.fetcher = fetcher;
    this.nodes = nodes;
    this.clock = clock;
    this.lacking = new ConcurrentLinkedQueue<>(lacking);
    this.endNanos = endNanos;
  }

  /** Fetches files and puts them in their places; returns their bytes. Once. */
  long take(Executor threads) throws IOException {
    var workers = new CompletableFuture<?>[Math.min(THREADS, lacking.size())];
    Arrays.setAll(workers, _ -> CompletableFuture.runAsync(this::work, threads));
    try {
      CompletableFuture.allOf(workers).join();
    } finally {
      files.install(fetched);
    }
    return fetched.keySet().stream().mapToLong(file -> printOf(file).bytes()).sum();
  }

  /** Why a file has not come; null when none has failed. */
  @Nullable Exception failure() {
    return failure;
  }

  private static Fingerprint printOf(KeptFile file) {
    return Objects.requireNonNull(file.away());
  }

  private boolean isOver() {
    return fetched.size() >= KeeperMessages.FILES_MAX
        || clock.nanos() - endNanos > 0
        || nodes.isStopped()
        || nodes.appliedIndex() < 0;
  }

  private void work() {
    int failures = 0;
    for (KeptFile file = lacking.poll();
        file != null && failures < FAILURES_MAX && !isOver();
        file = lacking.poll()) {
      try {
        fetch(file);
        failures = 0;
      } catch (IOException | OrreryException e) {
        failures++;
        // The others may have removed the file a moment before this node does.
        if (files.isCurrent(file)) {
          failure = e;
        }
      }
    }
  }

  private void fetch(KeptFile file) throws IOException {
    long bytes = printOf(file).bytes();
    long awaited = awaitedBytes.addAndGet(bytes);
    try {
      if (NodeRoom.isNearlyFull(files.freeBytes() - awaited, files.volumeBytes())) {
        throw new IOException("the volume has no room for the chunks that this node should keep");
      }
      if (files.isCurrent(file)) {
        fetched.put(file, fetcher.fetch(new Stub(file.path(), printOf(file))));
      }
    } finally {
      awaitedBytes.addAndGet(-bytes);
    }
  }
}
