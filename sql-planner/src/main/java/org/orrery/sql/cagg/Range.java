package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.orrery.sql.timeseries.hypertable.InternalTime;

/**
 * A range of times.
 *
 * @param low the first, {@code InternalTime.MIN} for no limit
 * @param high the last, inclusive, {@code InternalTime.MAX} for no limit
 */
record Range(long low, long high) {

  /** The least range that holds both. */
  Range span(Range other) {
    return new Range(Math.min(low, other.low), Math.max(high, other.high));
  }

  /** Ranges in the order of time, with overlapping and touching ranges joined. */
  static List<Range> merged(List<Range> ranges) {
    var merged = new ArrayList<Range>();
    for (Range each : ranges.stream().sorted(Comparator.comparingLong(Range::low)).toList()) {
      if (!merged.isEmpty()
          && (each.low <= merged.getLast().high || each.low - 1 == merged.getLast().high)) {
        Range last = merged.removeLast();
        merged.add(new Range(last.low, Math.max(last.high, each.high)));
      } else {
        merged.add(each);
      }
    }
    return merged;
  }

  /** The range with more on both sides; infinities stay. */
  Range widened(long by) {
    return new Range(
        low == InternalTime.MAX ? low : Math.max(low, InternalTime.MIN + by) - by,
        high == InternalTime.MIN ? high : Math.min(high, InternalTime.MAX - by) + by);
  }

  /** The whole buckets that the range touches, where buckets are aligned to {@code origin}. */
  Range inBuckets(long width, long origin) {
    long phase = Math.floorMod(origin, width);
    long before = Math.floorMod(Math.floorMod(low, width) - phase, width);
    long behind = width - 1 - Math.floorMod(Math.floorMod(high, width) - phase, width);
    return new Range(
        low < InternalTime.MIN + before ? InternalTime.MIN : low - before,
        high > InternalTime.MAX - behind ? InternalTime.MAX : high + behind);
  }
}
