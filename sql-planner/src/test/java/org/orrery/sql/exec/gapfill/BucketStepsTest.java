package org.orrery.sql.exec.gapfill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.base.zone.TimeZones;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.timeseries.bucket.TimeBucket;

class BucketStepsTest {

  private static final Interval NO_OFFSET = new Interval(0, 0, 0);

  /** A step that missed a bucket of {@code time_bucket} would leave a gap unfilled. */
  @Test
  void aStepLeadsToTheVeryNextBucketWhereClocksChange() {
    Draws.repeat(
        1_000,
        draws -> {
          // Clocks that change by an hour, by half an hour, at midnight, and by a whole day.
          String name =
              draws.oneOf(
                  "Europe/Berlin", "Australia/Lord_Howe", "America/Sao_Paulo", "Pacific/Apia");
          ZoneOffsets zone = Objects.requireNonNull(TimeZones.named(name));
          var from =
              Instant.parse("2011-01-01T00:00:00Z").plus(Duration.ofDays(draws.between(0, 400)));
          long change =
              ZoneId.of(name).getRules().nextTransition(from).toEpochSecond() * Timestamps.SECOND;
          long minutes = draws.oneOf(7, 20, 45, 60, 120, 300, 1_440, 10_080);
          Interval interval =
              draws.oneIn(8)
                  ? new Interval(draws.between(1, 3), 0, 0)
                  : new Interval(0, 0, minutes * Timestamps.MINUTE);
          var width = TimeBucket.Width.of(interval);
          long origin = width.isFixed() ? TimeBucket.DEFAULT_ORIGIN : Dates.POSTGRES_EPOCH_MICROS;
          LongUnaryOperator bucketOf =
              time -> TimeBucket.inZone(width, time, zone, origin, NO_OFFSET);
          long bucket =
              bucketOf.applyAsLong(change + draws.between(-3, 3) * minutes * Timestamps.MINUTE);

          long next = new BucketSteps(BuiltinTypes.TIMESTAMPTZ, interval, zone).next(bucket);

          long third = (width.isFixed() ? width.micros() : 30 * Timestamps.DAY) / 3;
          LongStream times =
              LongStream.concat(
                  LongStream.rangeClosed(-3, 12).map(i -> bucket + i * third),
                  LongStream.rangeClosed(-90, 90).map(i -> change + i * Timestamps.MINUTE));
          assertThat(times.map(bucketOf).filter(each -> each > bucket).min()).hasValue(next);
        });
  }

  @Test
  void thereIsNoBucketBehindTheGreatestInteger() {
    var steps = new BucketSteps(BuiltinTypes.INT8, 10L, null);
    assertThat(steps.next(Long.MAX_VALUE - 17)).isEqualTo(Long.MAX_VALUE - 7);
    assertThat(steps.next(Long.MAX_VALUE - 7)).isEqualTo(Long.MAX_VALUE);
  }
}
