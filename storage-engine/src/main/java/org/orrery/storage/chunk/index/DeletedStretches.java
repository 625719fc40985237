package org.orrery.storage.chunk.index;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.mvcc.StagedDeletes.Mark;

/**
 * Stretches of a sorted run in which every row is deleted. The head of a queue is such a stretch,
 * which each reader would otherwise pass entry by entry until the rows are compacted. Any thread; a
 * stretch that two threads note at once may be lost.
 */
public final class DeletedStretches {
  /** One table may hold several queues. */
  private static final int STRETCHES_MAX = 16;

  /**
   * The entries from {@code first} to {@code last} are deleted for snapshots from a time on.
   *
   * @param own only for a transaction that has made these deletes; null for all readers
   */
  private record Stretch(int first, int last, long timestamp, @Nullable Mark own) {

    boolean joins(Stretch other) {
      return first <= other.last + 1
          && other.first <= last + 1
          && (own == null ? other.own == null : own.isOfLine(other.own));
    }

    Stretch and(Stretch other) {
      return new Stretch(
          Math.min(first, other.first),
          Math.max(last, other.last),
          Math.max(timestamp, other.timestamp),
          own == null || other.own == null || own.covers(other.own) ? own : other.own);
    }
  }

  /** The newest first; no two join. */
  private volatile List<Stretch> stretches = List.of();

  /**
   * How many entries from one on, in a direction, a snapshot is known not to see.
   *
   * @param own the reader's deletes; null to go by commits alone
   */
  public int length(int entry, boolean isDescending, long readTimestamp, @Nullable Mark own) {
    int length = 0;
    for (Stretch each : stretches) {
      if (each.first <= entry
          && entry <= each.last
          && each.timestamp <= readTimestamp
          && (each.own == null || (own != null && own.covers(each.own)))) {
        length = Math.max(length, 1 + (isDescending ? entry - each.first : each.last - entry));
      }
    }
    return length;
  }

  /**
   * Notes that a snapshot sees the deletion of all entries from {@code first} to {@code last}.
   *
   * @param own the reader's deletes; null when commits have deleted all these rows
   */
  public void add(int first, int last, long readTimestamp, @Nullable Mark own) {
    var added = new Stretch(first, last, readTimestamp, own);
    var kept = new ArrayList<Stretch>();
    for (Stretch each : stretches) {
      if (each.joins(added)) {
        added = added.and(each);
      } else if (kept.size() < STRETCHES_MAX - 1) {
        kept.add(each);
      }
    }
    kept.addFirst(added);
    stretches = List.copyOf(kept);
  }
}
