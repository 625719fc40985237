package org.orrery.sql.exec.gapfill;

import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.timeseries.bucket.TimeBucket;

/** From one bucket to the next, in the unit of the bucket's type. */
final class BucketSteps {

  /** Clocks change by less than this. */
  private static final long CHANGE_MAX = 26 * Timestamps.HOUR;

  private static final long PROBE = 15 * Timestamps.MINUTE;
  private static final Interval NO_OFFSET = new Interval(0, 0, 0);

  private final boolean isDate;
  private final boolean isTime;
  private final int months;
  private final long fixed;
  private final @Nullable ZoneOffsets zone;

  /**
   * Steps of {@code width}.
   *
   * @param type type of the bucket column
   * @param width an {@link Interval}, or a {@link Long} for integer buckets
   * @param zone the zone to step in; null for none
   */
  BucketSteps(SqlType type, Object width, @Nullable ZoneOffsets zone) {
    this.isDate = type == BuiltinTypes.DATE;
    this.isTime = width instanceof Interval;
    this.zone = zone;
    if (width instanceof Interval interval) {
      this.months = interval.months();
      this.fixed = interval.days() * Dates.MICROS_PER_DAY + interval.micros();
    } else {
      this.months = 0;
      this.fixed = (Long) width;
    }
  }

  /** Whether buckets have a width. */
  boolean isPositive() {
    return months >= 0 && fixed >= 0 && (months > 0 || fixed > 0);
  }

  /** Whether steps can begin at a value: not at an infinity. */
  boolean isBucket(long value) {
    return isDate ? Timestamps.isFiniteDate(value) : !isTime || Timestamps.isFinite(value);
  }

  /** The bucket after {@code bucket}; the greatest number when there is none. */
  long next(long bucket) {
    if (isDate) {
      return months == 0
          ? bucket + fixed / Dates.MICROS_PER_DAY
          : addMonths(bucket * Dates.MICROS_PER_DAY) / Dates.MICROS_PER_DAY;
    }
    if (zone != null) {
      return nextLocal(bucket, zone);
    }
    if (months != 0) {
      return addMonths(bucket);
    }
    return bucket > Long.MAX_VALUE - fixed ? Long.MAX_VALUE : bucket + fixed;
  }

  /** The next bucket that {@code time_bucket} gives in a zone, also where its clocks change. */
  private long nextLocal(long bucket, ZoneOffsets in) {
    long local = in.toLocal(bucket);
    long length = months == 0 ? fixed : addMonths(local) - local;
    int offset = in.offsetSeconds(bucket);
    long reach = bucket + length + Math.min(length, CHANGE_MAX);
    if (in.offsetSeconds(reach) == offset
        && in.offsetSeconds(bucket + length) == offset
        && in.offsetSeconds(bucket - Math.min(length, CHANGE_MAX)) == offset) {
      return bucket + length;
    }
    long step = Math.min(length, PROBE);
    long probe = bucket + Math.max(0, length - CHANGE_MAX);
    long next = bucket;
    while (next <= bucket) {
      probe += step;
      next = bucketOf(probe, in);
    }
    // A change may have cut a bucket so short that the probes have passed it.
    for (long before = next; before > bucket; ) {
      next = before;
      before = bucketOf(next - 1, in);
    }
    return next;
  }

  private long bucketOf(long time, ZoneOffsets in) {
    long origin = months == 0 ? TimeBucket.DEFAULT_ORIGIN : Dates.POSTGRES_EPOCH_MICROS;
    return TimeBucket.inZone(new TimeBucket.Width(months, fixed), time, in, origin, NO_OFFSET);
  }

  private long addMonths(long micros) {
    long day = Timestamps.plusMonths(Dates.dayOf(micros), months);
    return day * Dates.MICROS_PER_DAY + Dates.timeOf(micros);
  }
}
