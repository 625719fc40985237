package org.orrery.storage.chunk.container;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.orrery.storage.segment.DecodedBlocks;
import org.orrery.storage.segment.DerivedBlocks;
import org.orrery.storage.segment.SegmentHandle;

/**
 * The open segments of all shards of a node. When there are too many, idle segments are closed by
 * the clock algorithm: each takes heap and one of the process's limited file handles. Any thread.
 *
 * <p>The statistics of blocks grow with the rows, and are quickly decoded again. So they have a
 * limit of their own, and go without the segment, whose first rows of keys cost far more.
 */
public final class OpenSegments {

  /** The heap is looked at when so many were opened, or an eighth of the open segments. */
  private static final int WEIGHED_EVERY = 64;

  /** Statistics that are too many give up this part of their limit at once. */
  private static final int FREED_DIVISOR = 8;

  private final int max;
  private final long heapBytesMax;

  private final DecodedBlocks decoded = new DecodedBlocks();
  private final DerivedBlocks derived = new DerivedBlocks();
  private final SieveRoom sieves = new SieveRoom();
  private final ReentrantLock lock = new ReentrantLock();

  /** What sums of runs and sorted times have taken since all were forgotten. */
  private final AtomicLong keptBytes = new AtomicLong();

  /** The same for pages of files. */
  private final AtomicLong pageBytes = new AtomicLong();

  /** What the statistics of blocks take; too much after segments were closed. */
  private final AtomicLong statisticsBytes = new AtomicLong();

  @GuardedBy("lock")
  private final SequencedSet<OnDemandRows> open = new LinkedHashSet<>();

  /** Since the heap was looked at. */
  @GuardedBy("lock")
  private int opened;

  /**
   * Keeps segments open, more only while they are read.
   *
   * @param max how many
   * @param heapBytesMax heap for the segments, and as much again for the statistics of their blocks
   */
  public OpenSegments(int max, long heapBytesMax) {
    this.max = max;
    this.heapBytesMax = heapBytesMax;
  }

  /** The blocks of these segments that look-ups have decoded. */
  DecodedBlocks decoded() {
    return decoded;
  }

  DerivedBlocks derived() {
    return derived;
  }

  SieveRoom sieves() {
    return sieves;
  }

  /** A segment was opened; the caller holds no lock. */
  void opened(OnDemandRows rows) {
    lock.lock();
    try {
      open.remove(rows);
      opened++;
      if (opened >= Math.max(WEIGHED_EVERY, open.size() / 8)) {
        opened = 0;
        shrinkHeap();
      }
      shrink(max - 1, Long.MAX_VALUE);
      open.add(rows);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void shrinkHeap() {
    long bytes = open.stream().mapToLong(OnDemandRows::retainedBytes).sum();
    if (bytes > heapBytesMax) {
      shrink(0, bytes - heapBytesMax);
    }
  }

  /** Closes segments until {@code count} are left or {@code bytes} of heap are free. */
  @GuardedBy("lock")
  private void shrink(int count, long bytes) {
    long freed = 0;
    // Twice around: the first time takes the mark of late use away.
    for (int looks = 2 * open.size(); looks > 0 && open.size() > count && freed < bytes; looks--) {
      Iterator<OnDemandRows> oldest = open.iterator();
      OnDemandRows candidate = oldest.next();
      oldest.remove();
      long held = candidate.retainedBytes();
      if (candidate.tryClose()) {
        freed += held;
      } else {
        open.add(candidate);
      }
    }
  }

  /** A segment was let go; the caller holds no lock. */
  void letGo(OnDemandRows rows) {
    lock.lock();
    try {
      open.remove(rows);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Closes what was open beyond the limit while it was read, and has all blocks of the others read
   * from their files again, so that kept blocks do not hide damage on the disk for long.
   */
  public void refresh() {
    sieves.sweep();
    derived.sweep();
    lock.lock();
    try {
      shrink(max, Long.MAX_VALUE);
      shrinkHeap();
      open.forEach(OnDemandRows::distrust);
      pageBytes.set(0);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Takes note of heap that sums of runs or sorted times take from now on. With the pages of files
   * they have half of what there is for open segments. Beyond it the pages go first.
   */
  void keeps(long bytes) {
    if (keptBytes.addAndGet(bytes) + pageBytes.get() > heapBytesMax / 2 && lock.tryLock()) {
      try {
        if (keptBytes.get() > heapBytesMax / 2) {
          open.forEach(OnDemandRows::forget);
          keptBytes.set(0);
        }
        open.stream().flatMap(OnDemandRows::handles).forEach(file -> file.reader().forgetPages());
        pageBytes.set(0);
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Takes note of a page of a file if there is room for it, which a {@link #refresh} makes again.
   * Exchanging pages would cost reads all over a large table a whole page each, and the collector
   * its copying.
   */
  boolean admitsPage(long bytes) {
    // The rest lets sums grow for a while before all pages have to go.
    long room = heapBytesMax / 2 - heapBytesMax / FREED_DIVISOR;
    if (keptBytes.get() + pageBytes.get() + bytes > room) {
      return false;
    }
    pageBytes.addAndGet(bytes);
    return true;
  }

  /**
   * Takes note of heap that statistics of blocks take from now on. Idle segments give theirs up in
   * turn.
   */
  void decodedStatistics(long bytes) {
    if (statisticsBytes.addAndGet(bytes) <= heapBytesMax || !lock.tryLock()) {
      return;
    }
    try {
      long wanted = heapBytesMax - heapBytesMax / FREED_DIVISOR;
      long held = weighStatistics();
      for (int looks = open.size(); looks > 0 && held > wanted; looks--) {
        OnDemandRows oldest = open.removeFirst();
        open.add(oldest);
        held -= oldest.handles().mapToLong(SegmentHandle::forgetStatistics).sum();
      }
      // If scans hold more, looking again at once would find nothing.
      statisticsBytes.set(Math.min(held, wanted));
    } finally {
      lock.unlock();
    }
  }

  /** Bytes of heap that the statistics of blocks hold, roughly. */
  long weighStatistics() {
    lock.lock();
    try {
      return open.stream()
          .flatMap(OnDemandRows::handles)
          .mapToLong(file -> file.reader().statisticsBytes())
          .sum();
    } finally {
      lock.unlock();
    }
  }

  /** How many segments are open. */
  int count() {
    lock.lock();
    try {
      return open.size();
    } finally {
      lock.unlock();
    }
  }
}
