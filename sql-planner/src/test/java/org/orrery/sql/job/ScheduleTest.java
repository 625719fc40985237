package org.orrery.sql.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.data.Interval;
import org.orrery.sql.function.kernel.Timestamps;

/** When jobs run next. */
class ScheduleTest {

  private static final Interval DAY = new Interval(0, 1, 0);
  private static final Interval MONTH = new Interval(1, 0, 0);
  private static final Interval HOUR = new Interval(0, 0, 3_600_000_000L);

  private static long micros(String time) {
    return Duration.between(Instant.EPOCH, Instant.parse(time)).toNanos() / 1_000;
  }

  private static String time(long micros) {
    return Instant.EPOCH.plusNanos(micros * 1_000).toString();
  }

  private static Schedule schedule(Interval interval, @Nullable String start, String zone) {
    Job job = Job.of("test", 10, interval).with(Job.Column.TIMEZONE, zone);
    return new Schedule(
        start == null
            ? job
            : job.with(Job.Column.FIXED_SCHEDULE, true)
                .with(Job.Column.INITIAL_START, micros(start)));
  }

  @Test
  void aDriftingJobStartsAnIntervalAfterItsEnd() {
    Schedule schedule = schedule(DAY, null, "UTC");

    assertThat(time(schedule.afterSuccess(micros("2026-03-01T10:07:00Z"))))
        .isEqualTo("2026-03-02T10:07:00Z");
  }

  @Test
  void aFixedJobKeepsItsTimeAndLeavesOutWhatItMissed() {
    Schedule schedule = schedule(HOUR, "2020-01-01T00:30:00Z", "UTC");

    assertThat(time(schedule.afterSuccess(micros("2026-03-01T10:29:59Z"))))
        .isEqualTo("2026-03-01T10:30:00Z");
    assertThat(time(schedule.afterSuccess(micros("2026-03-01T10:30:00Z"))))
        .isEqualTo("2026-03-01T11:30:00Z");
    assertThat(time(schedule.afterSuccess(micros("2026-03-01T14:45:00Z"))))
        .isEqualTo("2026-03-01T15:30:00Z");
    assertThat(time(schedule.afterSuccess(micros("2019-01-01T00:00:00Z"))))
        .isEqualTo("2020-01-01T00:30:00Z");
  }

  @Test
  void daysAndMonthsAreCountedInTheJobsTimeZone() {
    Schedule daily = schedule(DAY, "2026-01-01T02:00:00Z", "Europe/Berlin");
    Schedule monthly = schedule(MONTH, "2026-01-31T12:00:00Z", "UTC");

    assertThat(time(daily.afterSuccess(micros("2026-07-01T12:00:00Z"))))
        .isEqualTo("2026-07-02T01:00:00Z");
    assertThat(time(monthly.afterSuccess(micros("2026-02-01T00:00:00Z"))))
        .isEqualTo("2026-02-28T12:00:00Z");
    assertThat(time(monthly.afterSuccess(micros("2026-02-28T12:00:00Z"))))
        .isEqualTo("2026-03-31T12:00:00Z");
  }

  @Test
  void failuresWaitLongerEachTimeUpToFiveIntervals() {
    long finish = micros("2026-03-01T00:00:00Z");
    Schedule schedule =
        new Schedule(
            Job.of("test", 10, HOUR)
                .with(Job.Column.RETRY_PERIOD, new Interval(0, 0, 600_000_000L)));

    for (int seed = 0; seed < 50; seed++) {
      var random = new SimRng(seed);
      assertThat(minutes(schedule.afterFailures(1, finish, random) - finish)).isBetween(8.7, 11.3);
      assertThat(minutes(schedule.afterFailures(3, finish, random) - finish)).isBetween(26.2, 33.8);
      assertThat(minutes(schedule.afterFailures(1_000, finish, random) - finish))
          .isBetween(175.0, 225.0);
      assertThat(schedule.afterCrash(1, finish, random) - finish)
          .isGreaterThanOrEqualTo(Schedule.AFTER_CRASH);
    }
  }

  @Test
  void aFailedJobMissesNoStartOfItsFixedSchedule() {
    Schedule schedule = new Schedule(retried(HOUR).with(Job.Column.FIXED_SCHEDULE, true));

    long next = schedule.afterFailures(3, micros("2026-03-01T10:20:00Z"), new SimRng(1));

    assertThat(time(next)).isEqualTo("2026-03-01T11:00:00Z");
  }

  @Test
  void periodsBelowZeroOrBeyondAllTimesStillGiveAStart() {
    var ages = new Interval(Integer.MAX_VALUE, 0, 0);
    long finish = micros("2026-03-01T10:20:00Z");
    var rng = new SimRng(1);

    assertThat(new Schedule(retried(new Interval(0, -1, 0))).afterFailures(1, finish, rng))
        .isEqualTo(finish);
    assertThat(minutes(new Schedule(retried(ages)).afterFailures(20, finish, rng) - finish))
        .isBetween(262.0, 338.0);
    assertThat(schedule(ages, null, "UTC").afterSuccess(finish)).isEqualTo(Timestamps.INFINITY);
  }

  private static Job retried(Interval period) {
    return Job.of("test", 10, HOUR)
        .with(Job.Column.INITIAL_START, 0L)
        .with(Job.Column.RETRY_PERIOD, period);
  }

  private static double minutes(long micros) {
    return micros / 60e6;
  }

  @Test
  void onlyAJobThatIsCutOffTwiceInARowRestsLongAfterAFailover() {
    Schedule schedule = new Schedule(retried(HOUR));

    assertThat(schedule.afterFailover(1, 0, new SimRng(1))).isEqualTo(Schedule.AFTER_FAILOVER);
    assertThat(schedule.afterFailover(2, 0, new SimRng(1)))
        .isGreaterThanOrEqualTo(Schedule.AFTER_CRASH);
  }

  @Test
  void anInterruptedRunIsDueAtOnceUnlessItHasSetATime() {
    JobStatistics running = JobStatistics.of(1_000).started(1).finished(2, false).started(5);

    assertThat(running.interrupted(9).nextStart()).isEqualTo(9);
    assertThat(running.interrupted(9).consecutiveFailures()).isEqualTo(1);
    assertThat(running.interrupted(9).consecutiveCrashes()).isZero();
    assertThat(running.withNextStart(20).interrupted(9).nextStart()).isEqualTo(20);
  }

  @Test
  void aRunIsACrashUntilItHasEnded() {
    JobStatistics running = JobStatistics.of(1_000).started(5);

    assertThat(running.isRunning()).isTrue();
    assertThat(running.consecutiveCrashes()).isEqualTo(1);

    JobStatistics failed = running.finished(9, false);

    assertThat(failed.consecutiveCrashes()).isZero();
    assertThat(failed.number(JobStatistics.Column.TOTAL_CRASHES)).isZero();
    assertThat(failed.consecutiveFailures()).isEqualTo(1);
    assertThat(failed.withNextStart(20).started(20).finished(21, true).consecutiveFailures())
        .isZero();
  }
}
