package org.orrery.sql.job;

import org.orrery.base.seam.Rng;
import org.orrery.data.Interval;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;

/** When a job runs next. Times are µs of the wall clock. */
public final class Schedule {

  /** How long a job that was cut off by a crash is left alone at least. */
  static final long AFTER_CRASH = 5 * 60 * 1_000_000L;

  /** Time for a lost leader to start again, in case it was the job that ended its process. */
  static final long AFTER_FAILOVER = 10 * 1_000_000L;

  /** Failures beyond these do not make the wait longer. */
  private static final int FAILURES_MAX = 20;

  /** The longest wait for a retry, in intervals of the schedule. */
  private static final int INTERVALS_MAX = 5;

  /** Retries are spread by one part in this many, either way. */
  private static final int JITTER = 8;

  /** Some ten thousand years: longer periods mean never, and sums of them would overflow. */
  private static final long WAIT_MAX = 3_650_000 * Timestamps.DAY;

  private static final int MONTH_DAYS_MAX = 31;

  private final Job job;

  public Schedule(Job job) {
    this.job = job;
  }

  /** The start after a run that ended well; never before its end. */
  public long afterSuccess(long finish) {
    Interval interval = job.interval(Job.Column.SCHEDULE_INTERVAL);
    Long initial = job.initialStart();
    if (interval.clampedMicros() > WAIT_MAX) {
      return Timestamps.INFINITY;
    }
    return job.isFixed() && initial != null
        ? slotAfter(initial, interval, finish)
        : TimeArithmetic.plus(finish, interval, job.zone());
  }

  /** The first of the whole intervals from {@code initial} that is later than {@code time}. */
  private long slotAfter(long initial, Interval interval, long time) {
    if (initial > time) {
      return initial;
    }
    if (!Timestamps.isFinite(initial)) {
      return TimeArithmetic.plus(time, interval, job.zone());
    }
    long width =
        Math.max(
            1,
            (interval.months() * (long) MONTH_DAYS_MAX + interval.days()) * Timestamps.DAY
                + interval.micros());
    // One less than what fits, since days of local time may be shorter.
    long count = Math.max(0, (time - initial) / width - 1);
    long slot;
    do {
      count++;
      var shift =
          new Interval(
              Math.toIntExact(interval.months() * count),
              Math.toIntExact(interval.days() * count),
              interval.micros() * count);
      slot = TimeArithmetic.plus(initial, shift, job.zone());
    } while (slot <= time);
    return slot;
  }

  /** The start after failures, the last at {@code finish}. A fixed schedule misses no start. */
  public long afterFailures(int count, long finish, Rng rng) {
    long retry = micros(Job.Column.RETRY_PERIOD);
    long most = micros(Job.Column.SCHEDULE_INTERVAL);
    long wait = Math.clamp(count, 1, FAILURES_MAX) * retry;
    if (most > 0) {
      wait = Math.min(wait, INTERVALS_MAX * most);
    }
    int spread = (int) Math.min(Integer.MAX_VALUE / 2, wait / 1_000 / JITTER);
    long jitter = spread == 0 ? 0 : rng.nextInt(2 * spread + 1) - spread;
    long next = finish + wait + 1_000 * jitter;
    return job.isFixed() ? Math.min(next, afterSuccess(finish)) : next;
  }

  /** The start after a run of which nobody knows how it ended. */
  public long afterCrash(int count, long now, Rng rng) {
    return Math.max(now + AFTER_CRASH, afterFailures(count, now, rng));
  }

  /**
   * The start after such a run in a cluster. Leaders are lost for many reasons, so only a job that
   * is cut off twice in a row is suspected.
   */
  public long afterFailover(int count, long now, Rng rng) {
    return count > 1 ? afterCrash(count, now, rng) : now + AFTER_FAILOVER;
  }

  private long micros(Job.Column period) {
    return Math.clamp(job.interval(period).clampedMicros(), 0, WAIT_MAX);
  }
}
