package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The windows that a refresh does one after the other, each in a transaction of its own. */
final class RefreshBatches {

  /** Batches into which one range is cut; batches of longer ranges hold more buckets. */
  private static final int COUNT_MAX = 10_000;

  private final RefreshOptions options;
  private List<Window> batches;
  private boolean leavesOlder;

  /** While cutting: up to where the last batch has room. */
  private long reach = Window.ALL.start();

  /** The whole window at once; nothing when it is empty. */
  RefreshBatches(Window window, RefreshOptions options) {
    this.options = options;
    this.batches = window.isEmpty() ? List.of() : List.of(window);
  }

  /**
   * Cuts the work. Ranges that are near each other share a batch.
   *
   * @param ranges what is to be computed, by time
   * @param filled where rows may be, by time; only buckets there count for the size of a batch
   */
  void split(ContinuousAggregate aggregate, List<Window> ranges, List<Window> filled) {
    Buckets buckets = aggregate.query().buckets();
    var all = new ArrayList<Window>();
    for (Window range : ranges) {
      cut(range, buckets, filled, all);
    }
    if (options.isNewestFirst()) {
      Collections.reverse(all);
    }
    long most = options.batchesMax();
    boolean isCut = most > 0 && all.size() > most;
    leavesOlder = isCut && options.isNewestFirst();
    batches = isCut ? all.subList(0, (int) most) : all;
  }

  private void cut(Window range, Buckets buckets, List<Window> filled, List<Window> target) {
    long start = range.start();
    if (start < reach) {
      start = Math.min(reach, range.end());
      target.add(new Window(target.removeLast().start(), start));
    }
    var rest = new Window(start, range.end());
    List<Window> parts = filled.stream().map(rest::intersect).filter(it -> !it.isEmpty()).toList();
    long most = Math.max(options.bucketsPerBatch(), leastPerBatch(parts, buckets));
    for (Window part : parts) {
      long first = buckets.start(Math.max(part.start(), buckets.earlyTime()));
      for (long next = Math.max(reach, first); next < part.end(); next = reach) {
        if (reach > start) {
          target.add(new Window(start, next));
          start = next;
        }
        reach = buckets.after(next, most);
      }
    }
    if (start < range.end()) {
      target.add(new Window(start, range.end()));
    }
  }

  private static long leastPerBatch(List<Window> parts, Buckets buckets) {
    long length = parts.stream().mapToLong(part -> part.end() - part.start()).sum();
    return Long.divideUnsigned(Long.divideUnsigned(length, buckets.leastWidth()), COUNT_MAX);
  }

  /** The batches, in their order. */
  List<Window> all() {
    return batches;
  }

  /**
   * Whether older buckets are left to later refreshes, so that reads must go on to compute them.
   */
  boolean leavesOlder() {
    return leavesOlder;
  }
}
