package org.orrery.data.system;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * Which transactions a snapshot sees, by their numbers: {@code pg_snapshot}.
 *
 * @param min all below have ended
 * @param max all from here on are not seen
 * @param open those between that are not seen, ascending
 */
public record TransactionSnapshot(long min, long max, List<Long> open) {

  public TransactionSnapshot {
    open = List.copyOf(open);
  }

  /** Whether it sees what a transaction has done. */
  public boolean sees(long number) {
    return number < min || (number < max && !open.contains(number));
  }

  /** A snapshot, numbers that come twice once; null when there is none of that kind. */
  static @Nullable TransactionSnapshot of(long min, long max, List<Long> open) {
    var once = new ArrayList<Long>();
    long last = 0;
    for (long number : open) {
      if (number < min || number >= max || number < last) {
        return null;
      }
      if (number != last) {
        once.add(number);
      }
      last = number;
    }
    return min <= 0 || max < min ? null : new TransactionSnapshot(min, max, once);
  }

  /** Reads {@code min:max:open,open}; null for anything else. */
  public static @Nullable TransactionSnapshot parse(String text) {
    HeapGuard.requireObjects(text.length());
    String[] parts = text.split(":", -1);
    if (parts.length != 3) {
      return null;
    }
    try {
      var open = new ArrayList<Long>();
      for (String number : parts[2].isEmpty() ? new String[0] : parts[2].split(",", -1)) {
        open.add(Long.parseLong(number));
      }
      return of(Long.parseLong(parts[0]), Long.parseLong(parts[1]), open);
    } catch (NumberFormatException _) {
      return null;
    }
  }

  @Override
  public String toString() {
    return min
        + ":"
        + max
        + ":"
        + open.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
