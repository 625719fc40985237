package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.orrery.data.type.SqlType;
import org.orrery.sql.timeseries.hypertable.InternalTime;

/**
 * A range of buckets, in the physical unit of the time column.
 *
 * @param start start of the first bucket, {@link InternalTime#MIN} for no limit
 * @param end start of the bucket behind the last, {@link InternalTime#MAX} for no limit
 */
public record Window(long start, long end) {

  /** All buckets. */
  public static final Window ALL = new Window(InternalTime.MIN, InternalTime.MAX);

  /** Ranges that a refresh computes one by one. */
  private static final int RANGES_MAX = 64;

  /** Ranges in the order of time, with touching ranges joined. */
  static List<Window> merged(List<Window> ranges) {
    var merged = new ArrayList<Window>();
    for (Window each : ranges.stream().sorted(Comparator.comparingLong(Window::start)).toList()) {
      if (!merged.isEmpty() && each.start <= merged.getLast().end) {
        Window last = merged.removeLast();
        merged.add(new Window(last.start, Math.max(last.end, each.end)));
      } else {
        merged.add(each);
      }
    }
    return merged;
  }

  /** At most {@link #RANGES_MAX} ranges that cover merged ones: only the widest gaps stay. */
  static List<Window> fewer(List<Window> ranges) {
    Set<Integer> afterGap =
        IntStream.range(1, ranges.size())
            .boxed()
            .sorted(
                Comparator.comparing(
                    i -> ranges.get(i).start - ranges.get(i - 1).end,
                    (a, b) -> Long.compareUnsigned(b, a)))
            .limit(RANGES_MAX - 1)
            .collect(Collectors.toSet());
    var fewer = new ArrayList<Window>();
    for (int i = 0; i < ranges.size(); i++) {
      Window each = ranges.get(i);
      long start = i == 0 || afterGap.contains(i) ? each.start : fewer.removeLast().start;
      fewer.add(new Window(start, each.end));
    }
    return fewer;
  }

  /** One window for all that have limits on the same sides. */
  Window sides() {
    return new Window(hasStart() ? 0 : start, hasEnd() ? 0 : end);
  }

  /** Whether it begins somewhere. */
  boolean hasStart() {
    return start != InternalTime.MIN;
  }

  /** Whether it ends somewhere. */
  boolean hasEnd() {
    return end != InternalTime.MAX;
  }

  /** Whether there is nothing in it. */
  boolean isEmpty() {
    return start >= end;
  }

  /** The window without the limits that lie at or beyond the ends of a type. */
  Window within(SqlType time) {
    long least = AggregateSql.least(time);
    return new Window(
        start <= least ? InternalTime.MIN : start,
        end >= ~least ? InternalTime.MAX : Math.max(end, least));
  }

  /** The range that both windows cover. */
  Window intersect(Window other) {
    return new Window(Math.max(start, other.start), Math.min(end, other.end));
  }
}
