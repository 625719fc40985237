package org.orrery.cluster.keepers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pages of files that are away which a node has asked for. Pages that were not used lately make
 * room by the clock algorithm. Safe for all threads.
 */
final class AwayPages {
  static final int PAGE_BYTES = 8 << 10;

  /** A page goes when nobody has used it during so many sweeps. */
  private static final int IDLE_SWEEPS_MAX = 10;

  private record Key(Stub stub, long index) {}

  /** A page that has come, or is on its way. */
  static final class Page {
    private final Key key;
    private final CompletableFuture<byte @Nullable []> bytes = new CompletableFuture<>();
    private volatile int idleSweeps;

    private Page(Key key) {
      this.key = key;
    }

    long index() {
      return key.index();
    }

    /** Gives null when the node that was asked has failed. */
    CompletableFuture<byte @Nullable []> bytes() {
      return bytes;
    }
  }

  private final long countMax;
  private final Map<Key, Page> pages = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();

  /** Also holds pages that have failed. */
  @GuardedBy("lock")
  private final Queue<Page> oldestFirst = new ArrayDeque<>();

  AwayPages(long bytesMax) {
    this.countMax = bytesMax / PAGE_BYTES;
  }

  /** A page for a reader; null if it is missing. */
  @Nullable Page use(Stub stub, long index) {
    Page page = pages.get(new Key(stub, index));
    if (page != null && page.idleSweeps != 0) {
      page.idleSweeps = 0;
    }
    return page;
  }

  boolean has(Stub stub, long index) {
    return pages.containsKey(new Key(stub, index));
  }

  /** Adds a page, which the caller must {@link #fill}; null if it is there already. */
  @Nullable Page claim(Stub stub, long index) {
    if (use(stub, index) != null) {
      return null;
    }
    var page = new Page(new Key(stub, index));
    if (pages.putIfAbsent(page.key, page) != null) {
      return null;
    }
    lock.lock();
    try {
      oldestFirst.add(page);
      // Readers may use pages as fast as this looks at them, so each gets one more chance at most.
      for (int chances = oldestFirst.size(); oldestFirst.size() > countMax; chances--) {
        Page oldest = oldestFirst.remove();
        if (oldest.idleSweeps == 0 && chances > 0) {
          oldest.idleSweeps = 1;
          oldestFirst.add(oldest);
        } else {
          pages.remove(oldest.key, oldest);
        }
      }
    } finally {
      lock.unlock();
    }
    return page;
  }

  /** Gives a page its bytes; null if they have not come. */
  void fill(Page page, byte @Nullable [] bytes) {
    if (bytes == null) {
      pages.remove(page.key, page);
    }
    page.bytes.complete(bytes);
  }

  /** Drops the pages that have long been idle. To be called once a minute. */
  void sweep() {
    drop(
        page -> {
          int sweeps = page.idleSweeps + 1;
          page.idleSweeps = sweeps;
          return sweeps > IDLE_SWEEPS_MAX;
        });
  }

  /** Drops the pages of a file. */
  void forget(Path file) {
    drop(page -> page.key.stub().file().equals(file));
  }

  private void drop(Predicate<Page> isDropped) {
    lock.lock();
    try {
      for (int left = oldestFirst.size(); left > 0; left--) {
        Page page = oldestFirst.remove();
        if (isDropped.test(page)) {
          pages.remove(page.key, page);
        } else {
          oldestFirst.add(page);
        }
      }
    } finally {
      lock.unlock();
    }
  }
}
