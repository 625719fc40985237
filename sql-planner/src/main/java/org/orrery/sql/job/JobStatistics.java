package org.orrery.sql.job;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;

/** The outcome of a job's runs so far: a row of {@code bgw_job_stat}. Immutable. */
public record JobStatistics(Fields<Column> fields) {

  /** The columns of {@code bgw_job_stat}, in order. */
  public enum Column {
    JOB_ID,
    LAST_START,
    LAST_FINISH,
    NEXT_START,
    LAST_SUCCESSFUL_FINISH,
    LAST_RUN_SUCCESS,
    TOTAL_RUNS,
    TOTAL_DURATION,
    TOTAL_DURATION_FAILURES,
    TOTAL_SUCCESSES,
    TOTAL_FAILURES,
    TOTAL_CRASHES,
    CONSECUTIVE_FAILURES,
    CONSECUTIVE_CRASHES,
    FLAGS
  }

  /** {@code -infinity}: what has not come yet. */
  public static final long NEVER = Long.MIN_VALUE;

  /** What {@link Column#FLAGS} holds after a crash that has been dealt with. */
  private static final long CRASH_KNOWN = 1;

  /** The statistics of a job that has not run. */
  static JobStatistics of(int jobId) {
    var none = new Interval(0, 0, 0);
    var fields = Fields.empty(Column.class);
    for (Column column : Column.values()) {
      fields =
          fields.with(
              column,
              switch (column) {
                case JOB_ID -> (long) jobId;
                case LAST_START, LAST_FINISH, NEXT_START, LAST_SUCCESSFUL_FINISH -> NEVER;
                case TOTAL_DURATION, TOTAL_DURATION_FAILURES -> none;
                case LAST_RUN_SUCCESS -> 1L;
                default -> 0L;
              });
    }
    return new JobStatistics(fields);
  }

  private JobStatistics with(Column column, @Nullable Object value) {
    return new JobStatistics(fields.with(column, value));
  }

  private JobStatistics plus(Column column, long more) {
    return with(column, number(column) + more);
  }

  public int jobId() {
    return (int) number(Column.JOB_ID);
  }

  public long number(Column column) {
    return fields.number(column);
  }

  /** When it is to run next, µs; {@link #NEVER} while it runs. */
  public long nextStart() {
    return number(Column.NEXT_START);
  }

  public JobStatistics withNextStart(long micros) {
    return with(Column.NEXT_START, micros);
  }

  /** Whether a run has begun that has neither ended nor been found to have crashed. */
  public boolean isRunning() {
    return number(Column.TOTAL_RUNS) > 0
        && number(Column.LAST_FINISH) == NEVER
        && number(Column.FLAGS) == 0;
  }

  public int consecutiveFailures() {
    return (int) number(Column.CONSECUTIVE_FAILURES);
  }

  public int consecutiveCrashes() {
    return (int) number(Column.CONSECUTIVE_CRASHES);
  }

  /** A run begins, which counts as a crash until it ends. */
  public JobStatistics started(long now) {
    return with(Column.LAST_START, now)
        .with(Column.LAST_FINISH, NEVER)
        .with(Column.FLAGS, 0L)
        .withNextStart(NEVER)
        .plus(Column.TOTAL_RUNS, 1)
        .plus(Column.TOTAL_CRASHES, 1)
        .plus(Column.CONSECUTIVE_CRASHES, 1);
  }

  /** The run was cut off: its end will never be known. */
  public JobStatistics crashed(long nextStart) {
    return with(Column.FLAGS, CRASH_KNOWN).withNextStart(nextStart);
  }

  /** The run has ended. */
  public JobStatistics finished(long now, boolean isSuccess) {
    JobStatistics ended =
        with(Column.LAST_FINISH, now)
            .with(Column.LAST_RUN_SUCCESS, isSuccess)
            .plus(Column.TOTAL_CRASHES, -1)
            .with(Column.CONSECUTIVE_CRASHES, 0);
    long micros = Math.max(0, now - number(Column.LAST_START));
    return isSuccess
        ? ended
            .with(Column.LAST_SUCCESSFUL_FINISH, now)
            .with(Column.CONSECUTIVE_FAILURES, 0)
            .plus(Column.TOTAL_SUCCESSES, 1)
            .longer(Column.TOTAL_DURATION, micros)
        : ended
            .plus(Column.CONSECUTIVE_FAILURES, 1)
            .plus(Column.TOTAL_FAILURES, 1)
            .longer(Column.TOTAL_DURATION_FAILURES, micros);
  }

  /**
   * The server has ended the run because it stops. That says nothing about the job, so the failure
   * is none of those in a row, and the job is due at once unless the run has set a time.
   */
  public JobStatistics interrupted(long now) {
    return finished(now, false)
        .plus(Column.CONSECUTIVE_FAILURES, -1)
        .withNextStart(nextStart() == NEVER ? now : nextStart());
  }

  private JobStatistics longer(Column column, long micros) {
    return with(column, new Interval(0, 0, fields.interval(column).micros() + micros));
  }
}
