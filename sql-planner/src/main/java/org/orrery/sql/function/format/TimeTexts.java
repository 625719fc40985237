package org.orrery.sql.function.format;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.time.Dates;
import org.orrery.sql.function.kernel.Steps;
import org.orrery.sql.function.kernel.Timestamps;

/**
 * Prints timestamps by one template. Neighbours mostly lie in the same day or hour, and then get
 * the same text if the template shows nothing finer. One thread.
 */
final class TimeTexts {
  private final List<DateTemplate.Part> template;

  /** The finest unit that the template shows; 0 if it shows the zone. */
  private final long unitMicros;

  private long lastStart;
  private @Nullable String last;

  TimeTexts(String written) {
    this.template = DateTemplate.of(written);
    long finest = Timestamps.DAY;
    for (DateTemplate.Part part : template) {
      finest = Math.min(finest, unitMicros(part.field()));
    }
    this.unitMicros = finest;
  }

  private static long unitMicros(@Nullable DateField field) {
    return switch (field) {
      case ZONE, ZONE_HOUR, ZONE_MINUTE, OFFSET -> 0;
      case MILLISECOND, MICROSECOND, FRACTION -> 1;
      case SECOND, SECOND_OF_DAY -> Dates.MICROS_PER_SECOND;
      case MINUTE -> Dates.MICROS_PER_MINUTE;
      case HOUR_24, HOUR_12, AM, AM_DOTS -> Dates.MICROS_PER_HOUR;
      case null, default -> Timestamps.DAY;
    };
  }

  /** The text of a timestamp, in a zone or without one; null for NULL. */
  @Nullable String of(long micros, @Nullable ZoneOffsets zone) {
    if (!Timestamps.isFinite(micros) || template.isEmpty()) {
      return null;
    }
    if (unitMicros == 0) {
      return DatePrinter.print(
          template, zone == null ? Moment.of(micros) : Moment.of(micros, zone));
    }
    long local = zone == null ? micros : zone.toLocal(micros);
    if (last == null || Long.compareUnsigned(local - lastStart, unitMicros) >= 0) {
      last = DatePrinter.print(template, Moment.of(local));
      lastStart = local - Math.floorMod(local, unitMicros);
    }
    return last;
  }

  /** The steps around a timestamp within which texts are equal; null if less than a minute. */
  @Nullable Steps steps(long micros, @Nullable ZoneOffsets zone) {
    return unitMicros < Dates.MICROS_PER_MINUTE
        ? null
        : Steps.local(unitMicros, 0, zone == null ? ZoneOffsets.UTC : zone, micros, false);
  }
}
