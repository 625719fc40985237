package org.orrery.sql.function.kernel;

import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.storage.kernel.RangeKernels;

/** Local time and UTC, with infinities kept and {@code 22008} past the limits of timestamps. */
public final class Zones {

  /** So far from a steady time, all times are timestamps. */
  private static final int SHIFT_DAYS_MAX = 100_000;

  private Zones() {}

  /** Local time of an instant. */
  public static long toLocal(long utcMicros, ZoneOffsets zone) {
    if (!Timestamps.isFinite(utcMicros)) {
      return utcMicros;
    }
    return Timestamps.plus(utcMicros, zone.offsetSeconds(utcMicros) * Timestamps.SECOND);
  }

  /** The instant of a local time. */
  public static long toUtc(long localMicros, ZoneOffsets zone) {
    if (!Timestamps.isFinite(localMicros)) {
      return localMicros;
    }
    return Timestamps.plus(localMicros, -zone.localOffsetSeconds(localMicros) * Timestamps.SECOND);
  }

  /**
   * Adds a zone's offset to some instants, at least one, or takes it from local times.
   *
   * @return false unless one offset holds for all; the results are useless then
   */
  public static boolean convertAll(
      boolean isToLocal,
      ZoneOffsets zone,
      long[] times,
      int @Nullable [] selection,
      int count,
      long[] target) {
    ZoneOffsets.Steady steady = zone.steadyAround(times[selection == null ? 0 : selection[0]]);
    shift(
        times,
        selection,
        count,
        isToLocal ? steady.offsetMicros() : -steady.offsetMicros(),
        target);
    return RangeKernels.areInside(
        isToLocal ? times : target, selection, count, steady.firstMicros(), steady.lastMicros());
  }

  /** Likewise adds an interval of days and time to some instants. */
  public static boolean shiftAll(
      Interval by,
      ZoneOffsets zone,
      long[] times,
      int @Nullable [] selection,
      int count,
      long[] target) {
    if (by.months() != 0
        || Math.abs((long) by.days()) + Math.abs(by.micros() / Timestamps.DAY) > SHIFT_DAYS_MAX) {
      return false;
    }
    long days = by.days() * Timestamps.DAY;
    ZoneOffsets.Steady steady =
        (days == 0 ? ZoneOffsets.UTC : zone)
            .steadyAround(times[selection == null ? 0 : selection[0]]);
    shift(times, selection, count, days + by.micros(), target);
    return RangeKernels.areInside(
        times,
        selection,
        count,
        steady.firstMicros() - Math.min(0, days),
        steady.lastMicros() - Math.max(0, days));
  }

  private static void shift(
      long[] times, int @Nullable [] selection, int count, long micros, long[] target) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = times[row] + micros;
    }
  }
}
