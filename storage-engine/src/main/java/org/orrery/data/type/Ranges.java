package org.orrery.data.type;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** Sets of values as ranges that are in order and apart from each other, none of them empty. */
public final class Ranges {

  private Ranges() {}

  /** The ranges of any ranges. */
  public static List<RangeValue> apart(List<RangeValue> ranges) {
    var sorted = new ArrayList<>(ranges);
    sorted.removeIf(RangeValue::isEmpty);
    sorted.sort(null);
    var result = new ArrayList<RangeValue>();
    for (RangeValue range : sorted) {
      RangeValue last = result.isEmpty() ? null : result.getLast();
      if (last != null && (overlap(last, range) || last.upper().touches(range.lower()))) {
        result.set(result.size() - 1, hull(last, range));
      } else {
        result.add(range);
      }
    }
    return result;
  }

  private static boolean overlap(RangeValue a, RangeValue b) {
    return a.lower().compareTo(b.upper()) <= 0 && b.lower().compareTo(a.upper()) <= 0;
  }

  /** The smallest range that holds both; neither is empty. */
  private static RangeValue hull(RangeValue a, RangeValue b) {
    return new RangeValue(
        false,
        a.lower().compareTo(b.lower()) <= 0 ? a.lower() : b.lower(),
        a.upper().compareTo(b.upper()) >= 0 ? a.upper() : b.upper());
  }

  /** The smallest range that holds all. */
  public static RangeValue hull(List<RangeValue> ranges) {
    RangeValue result = RangeValue.EMPTY;
    for (RangeValue range : ranges) {
      result = result.isEmpty() ? range : hull(result, range);
    }
    return result;
  }

  /** The index of the first range that does not end before a bound; their number if all do. */
  private static int firstReaching(List<RangeValue> ranges, RangeBound bound) {
    int low = 0;
    int high = ranges.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ranges.get(middle).upper().compareTo(bound) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The ranges that share values with one. */
  private static List<RangeValue> overlapping(List<RangeValue> ranges, RangeValue range) {
    int from = firstReaching(ranges, range.lower());
    int to = from;
    while (to < ranges.size() && ranges.get(to).lower().compareTo(range.upper()) <= 0) {
      to++;
    }
    return ranges.subList(from, to);
  }

  /** Whether all values of {@code inner} are in {@code outer}. */
  public static boolean contains(List<RangeValue> outer, List<RangeValue> inner) {
    for (RangeValue each : inner) {
      int at = firstReaching(outer, each.upper());
      if (at == outer.size() || outer.get(at).lower().compareTo(each.lower()) > 0) {
        return false;
      }
    }
    return true;
  }

  /** Whether a value, as given by {@link org.orrery.data.Vector#get}, is in a range. */
  public static boolean contains(List<RangeValue> ranges, Object value, SqlType type) {
    var lower = new RangeBound(value, true, true, type);
    var upper = new RangeBound(value, true, false, type);
    return contains(ranges, List.of(new RangeValue(false, lower, upper)));
  }

  /** Whether some value is in both. */
  public static boolean overlap(List<RangeValue> a, List<RangeValue> b) {
    if (a.size() > b.size()) {
      return overlap(b, a);
    }
    for (RangeValue each : a) {
      int at = firstReaching(b, each.lower());
      if (at < b.size() && overlap(each, b.get(at))) {
        return true;
      }
    }
    return false;
  }

  /** Whether all of {@code a} is before all of {@code b}. */
  public static boolean isBefore(List<RangeValue> a, List<RangeValue> b) {
    return !a.isEmpty() && !b.isEmpty() && a.getLast().upper().compareTo(b.getFirst().lower()) < 0;
  }

  /** Whether {@code a} does not end after {@code b}. */
  public static boolean endsWithin(List<RangeValue> a, List<RangeValue> b) {
    return !a.isEmpty() && !b.isEmpty() && a.getLast().upper().compareTo(b.getLast().upper()) <= 0;
  }

  /** Whether {@code a} does not begin before {@code b}. */
  public static boolean beginsWithin(List<RangeValue> a, List<RangeValue> b) {
    return !a.isEmpty()
        && !b.isEmpty()
        && a.getFirst().lower().compareTo(b.getFirst().lower()) >= 0;
  }

  /** Whether nothing is between the two, and nothing in both. */
  public static boolean areAdjacent(List<RangeValue> a, List<RangeValue> b) {
    return !a.isEmpty()
        && !b.isEmpty()
        && (a.getLast().upper().touches(b.getFirst().lower())
            || b.getLast().upper().touches(a.getFirst().lower()));
  }

  /** The values that are in both. */
  public static List<RangeValue> intersection(List<RangeValue> a, List<RangeValue> b) {
    var result = new ArrayList<RangeValue>();
    for (RangeValue each : a) {
      for (RangeValue other : overlapping(b, each)) {
        result.add(
            new RangeValue(
                false,
                each.lower().compareTo(other.lower()) >= 0 ? each.lower() : other.lower(),
                each.upper().compareTo(other.upper()) <= 0 ? each.upper() : other.upper()));
      }
    }
    return apart(result);
  }

  /** The values of {@code a} that are not in {@code b}. */
  public static List<RangeValue> difference(List<RangeValue> a, List<RangeValue> b) {
    var left = new ArrayList<RangeValue>();
    for (RangeValue range : a) {
      RangeBound lower = range.lower();
      boolean hasRest = true;
      for (RangeValue taken : overlapping(b, range)) {
        if (lower.compareTo(taken.lower()) < 0) {
          left.add(new RangeValue(false, lower, taken.lower().flipped()));
        }
        hasRest = range.upper().compareTo(taken.upper()) > 0;
        lower = hasRest ? taken.upper().flipped() : lower;
      }
      if (hasRest) {
        left.add(new RangeValue(false, lower, range.upper()));
      }
    }
    return left;
  }

  /**
   * The one range that some ranges are.
   *
   * @param operation what gave them, for the error
   * @throws OrreryException {@code 22000} when they are several
   */
  public static RangeValue single(List<RangeValue> ranges, String operation) {
    if (ranges.size() > 1) {
      throw OrreryException.of(
          SqlState.DATA_EXCEPTION, "result of range %s would not be contiguous", operation);
    }
    return ranges.isEmpty() ? RangeValue.EMPTY : ranges.getFirst();
  }

  /** PostgreSQL's order of multiranges: range by range, a shorter one first. */
  public static int compare(List<RangeValue> a, List<RangeValue> b) {
    for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
      int order = a.get(i).compareTo(b.get(i));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(a.size(), b.size());
  }
}
