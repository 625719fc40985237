package org.orrery.base.zone;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A time zone's offsets as sorted arrays, so that converting a timestamp is a search among numbers.
 * Timestamps are microseconds since 1970. Thread: any.
 */
public final class ZoneOffsets {

  /** What clocks show from one transition to the next. */
  record Period(int offsetSeconds, boolean isDaylight, String abbreviation) {}

  /** The instant at which a period begins, in seconds since 1970. */
  record Transition(long utcSeconds, Period period) {}

  /** The Gregorian calendar, and so every rule, repeats after 400 years. */
  private static final long CYCLE_SECONDS = 146_097L * 86_400;

  private static final long MICROS_PER_SECOND = 1_000_000;

  /** More than clocks have ever been moved by, which is a day. */
  private static final long NEAR_SECONDS = 2 * 86_400;

  /** 4,000 years around 1970, which is far from the limits of timestamps. */
  private static final long STEADY_SECONDS_MAX = 10 * CYCLE_SECONDS;

  /** UTC. */
  public static final ZoneOffsets UTC = fixed("UTC", new Period(0, false, "UTC"));

  private final String name;

  /** The zone that an abbreviation is taken from; null when this is no such abbreviation. */
  private final @Nullable ZoneOffsets place;

  /** Seconds since 1970 at which {@code periods[i + 1]} begins. */
  private final long[] utcStarts;

  /** Where each period starts, in local time after the transition. */
  private final long[] localStarts;

  /** One more than there are transitions. */
  private final Period[] periods;

  /** The offsets of {@link #periods}. */
  private final int[] offsets;

  /** Times before are read as if whole cycles later; none when there is no rule so early. */
  private final long cycleStart;

  /** Times from here on are read as if whole cycles earlier. */
  private final long cycleEnd;

  /** The last interval found, a guess for the next search; a race on it costs only a search. */
  private int hint;

  private ZoneOffsets(
      String name,
      @Nullable ZoneOffsets place,
      long[] utcStarts,
      long[] localStarts,
      Period[] periods,
      long cycleStart,
      long cycleEnd) {
    this.name = name;
    this.place = place;
    this.utcStarts = utcStarts;
    this.localStarts = localStarts;
    this.periods = periods;
    this.offsets = new int[periods.length];
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = periods[i].offsetSeconds();
    }
    this.cycleStart = cycleStart;
    this.cycleEnd = cycleEnd;
  }

  static ZoneOffsets fixed(String name, Period period) {
    return of(name, period, List.of(), Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /**
   * A zone whose transitions repeat outside {@code cycleStart} to {@code cycleEnd}.
   *
   * @param first what holds before all transitions
   * @param transitions in the order of time
   */
  static ZoneOffsets of(
      String name, Period first, List<Transition> transitions, long cycleStart, long cycleEnd) {
    int count = transitions.size();
    long[] utcStarts = new long[count];
    long[] localStarts = new long[count];
    Period[] periods = new Period[count + 1];
    periods[0] = first;
    for (int i = 0; i < count; i++) {
      Period period = transitions.get(i).period();
      utcStarts[i] = transitions.get(i).utcSeconds();
      localStarts[i] = utcStarts[i] + period.offsetSeconds();
      periods[i + 1] = period;
    }
    return new ZoneOffsets(name, null, utcStarts, localStarts, periods, cycleStart, cycleEnd);
  }

  /**
   * What an abbreviation of this zone means at each time: what it last stood for, else what it
   * first stands for, else what the zone's clocks show.
   *
   * @param abbreviation in upper case
   */
  ZoneOffsets abbreviated(String abbreviation) {
    Period[] meanings = periods.clone();
    Period meaning = null;
    for (int i = 1; i < periods.length && meaning == null; i++) {
      meaning = periods[i].abbreviation().equals(abbreviation) ? periods[i] : null;
    }
    for (int i = 0; i < periods.length && meaning != null; i++) {
      if (i > 0 && periods[i].abbreviation().equals(abbreviation)) {
        meaning = periods[i];
      }
      meanings[i] = meaning;
    }
    return new ZoneOffsets(
        abbreviation, this, utcStarts, localStarts, meanings, cycleStart, cycleEnd);
  }

  /** The zone's name in its own spelling; a POSIX rule in upper case. */
  public String name() {
    return name;
  }

  /** The zone whose days and months an abbreviation means: {@code Europe/Moscow} for MSK. */
  public ZoneOffsets place() {
    return place == null ? this : place;
  }

  /** Seconds east of UTC in force at a UTC timestamp. */
  public int offsetSeconds(long utcMicros) {
    return offsets[periodAt(utcMicros)];
  }

  /** Whether daylight saving time is in force at a UTC timestamp. */
  public boolean isDaylight(long utcMicros) {
    return periods[periodAt(utcMicros)].isDaylight();
  }

  /**
   * What clocks are called at a UTC timestamp, such as {@code CEST}, {@code LMT} or {@code +04}.
   */
  public String abbreviation(long utcMicros) {
    return periods[periodAt(utcMicros)].abbreviation();
  }

  /** The instant at which the clocks change, between two instants that have different offsets. */
  public long change(long earlierMicros, long laterMicros) {
    int offset = offsetSeconds(earlierMicros);
    long before = earlierMicros;
    long after = laterMicros;
    while (after - before > 1) {
      long middle = before + (after - before) / 2;
      if (offsetSeconds(middle) == offset) {
        before = middle;
      } else {
        after = middle;
      }
    }
    return after;
  }

  /**
   * Instants, both included, in which one offset holds and no change of the clocks is near. So
   * their local times occur once. There are none if {@code first} is behind {@code last}.
   */
  public record Steady(long firstMicros, long lastMicros, long offsetMicros) {}

  /** The steady part of the time between the two changes of the clocks around an instant. */
  public Steady steadyAround(long utcMicros) {
    int period = find(utcStarts, Math.floorDiv(utcMicros, MICROS_PER_SECOND));
    long first = Math.max(cycleStart, -STEADY_SECONDS_MAX);
    long last = Math.min(cycleEnd, STEADY_SECONDS_MAX);
    if (period > 0) {
      first =
          Math.max(first, utcStarts[period - 1] + Math.abs(offsets[period] - offsets[period - 1]));
    }
    if (period < utcStarts.length) {
      last = Math.min(last, utcStarts[period] - Math.abs(offsets[period] - offsets[period + 1]));
    }
    return new Steady(
        (first + NEAR_SECONDS) * MICROS_PER_SECOND,
        (Math.max(first, last) - NEAR_SECONDS) * MICROS_PER_SECOND,
        offsets[period] * MICROS_PER_SECOND);
  }

  private int periodAt(long utcMicros) {
    return find(utcStarts, withinCycle(Math.floorDiv(utcMicros, MICROS_PER_SECOND)));
  }

  /**
   * Seconds east of UTC that a local timestamp means. A time that a change of the clocks skips is
   * read with the offset before the change, one that occurs twice with the offset after it, as
   * PostgreSQL does.
   */
  public int localOffsetSeconds(long localMicros) {
    long seconds = Math.floorDiv(localMicros, MICROS_PER_SECOND);
    // An abbreviation means what it meant at the instant that the zone's clocks showed the time.
    return place != null
        ? offsetSeconds(place.toUtc(localMicros))
        : offsets[find(localStarts, withinCycle(seconds))];
  }

  /** The local timestamp of a UTC one. Both are finite. */
  public long toLocal(long utcMicros) {
    return utcMicros + offsetSeconds(utcMicros) * MICROS_PER_SECOND;
  }

  /** The UTC timestamp of a local one. Both are finite. */
  public long toUtc(long localMicros) {
    return localMicros - localOffsetSeconds(localMicros) * MICROS_PER_SECOND;
  }

  /**
   * The greatest or least offset, in seconds, that a local time near a finite UTC timestamp may
   * mean.
   */
  public int extremeOffsetSeconds(long utcMicros, boolean isGreatest) {
    long seconds = Math.floorDiv(utcMicros, MICROS_PER_SECOND);
    int first = find(utcStarts, withinCycle(seconds - NEAR_SECONDS));
    int last = find(utcStarts, withinCycle(seconds + NEAR_SECONDS));
    // Where a cycle ends in between, any period may be near.
    IntStream near =
        first <= last ? Arrays.stream(offsets, first, last + 1) : Arrays.stream(offsets);
    return (isGreatest ? near.max() : near.min()).orElseThrow();
  }

  private long withinCycle(long seconds) {
    if (seconds >= cycleEnd) {
      return seconds - ((seconds - cycleEnd) / CYCLE_SECONDS + 1) * CYCLE_SECONDS;
    }
    if (seconds < cycleStart) {
      return seconds + ((cycleStart - 1 - seconds) / CYCLE_SECONDS + 1) * CYCLE_SECONDS;
    }
    return seconds;
  }

  /** The number of {@code starts} that are not after {@code seconds}. */
  private int find(long[] starts, long seconds) {
    int guess = hint;
    if ((guess == 0 || starts[guess - 1] <= seconds)
        && (guess == starts.length || seconds < starts[guess])) {
      return guess;
    }
    int low = 0;
    int high = starts.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (starts[middle] <= seconds) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    hint = low;
    return low;
  }

  /** Whether its offset is the same at all times. */
  public boolean isFixed() {
    return Arrays.stream(offsets).allMatch(offset -> offset == offsets[0]);
  }
}
