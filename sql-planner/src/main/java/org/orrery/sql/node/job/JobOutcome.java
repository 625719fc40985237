package org.orrery.sql.node.job;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobHistory;
import org.orrery.sql.job.JobStatistics;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.job.Schedule;
import org.orrery.sql.node.SqlNode;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes down how runs of jobs begin and end, and when the next ones are. */
final class JobOutcome {

  private static final Logger LOG = LoggerFactory.getLogger(JobOutcome.class);

  private final SessionAccess session;
  private final JobStore store;
  private final Clock clock;
  private final Rng rng;
  private final ClusterAccess cluster;

  JobOutcome(SessionAccess session, SqlNode node) {
    this.session = session;
    this.store = new JobStore(session);
    this.clock = node.clock();
    this.rng = node.rng();
    this.cluster = node.cluster();
  }

  /** A run begins; the job as it is now, empty when it is not to run after all. */
  Optional<Job> begin(int id) {
    Job job = store.locked(id);
    if (job == null || !job.isScheduled()) {
      return Optional.empty();
    }
    long now = clock.wallMicros();
    JobStatistics statistics = store.statistics(id);
    if (statistics != null && statistics.nextStart() > now) {
      return Optional.empty();
    }
    store.update(id, each -> each.started(now));
    return Optional.of(job);
  }

  /**
   * A run has ended.
   *
   * @param start when it began, µs
   * @param failure null when it ended well
   */
  void end(int id, int processId, long start, @Nullable OrreryException failure) {
    Job job = store.locked(id);
    if (job == null) {
      // It was deleted while it ran.
      return;
    }
    long now = clock.wallMicros();
    JobStatistics statistics =
        store.update(id, each -> scheduled(job, each.finished(now, failure == null), now));
    if (failure != null || session.settings().isOn("timescaledb.enable_job_execution_logging")) {
      store.addRun(job, processId, start, now, failure);
    }
    if (failure != null) {
      LOG.warn("job.failed job={} state={} message={}", id, failure.code(), failure.message());
      int most = job.maxRetries();
      if (most >= 0 && statistics.consecutiveFailures() >= most) {
        LOG.warn(
            "job.unscheduled job={} max_retries={} consecutive_failures={}",
            id,
            most,
            statistics.consecutiveFailures());
        store.replace(job.with(Job.Column.SCHEDULED, false));
      }
    }
  }

  /** A run that began at {@code start}, µs, was ended because the server stops or leads no more. */
  void interrupted(int id, int processId, long start, OrreryException reason) {
    Job job = store.locked(id);
    if (job != null) {
      long now = clock.wallMicros();
      store.update(id, each -> each.interrupted(now));
      store.addRun(job, processId, start, now, reason);
      LOG.info("job.interrupted job={}", id);
    }
  }

  /** With the time of the next start, unless the run has set one itself. */
  private JobStatistics scheduled(Job job, JobStatistics ended, long now) {
    if (ended.nextStart() != JobStatistics.NEVER) {
      return ended;
    }
    var schedule = new Schedule(job);
    return ended.withNextStart(
        ended.consecutiveFailures() == 0
            ? schedule.afterSuccess(now)
            : schedule.afterFailures(ended.consecutiveFailures(), now, rng));
  }

  /** Adds the jobs that come with the server, once for each database. */
  void addBuiltin() {
    if (!store.isUnused()) {
      return;
    }
    Job history = JobHistory.job();
    store.add(history);
    store.setNextStart(history.id(), new Schedule(history).afterSuccess(clock.wallMicros()));
    store.markUsed();
  }

  /**
   * Runs that were under way when the server stopped are crashes; their jobs rest for a while.
   *
   * @return how many there were
   */
  int putOffCrashed() {
    int count = 0;
    for (JobStatistics statistics : store.statistics(store.newest())) {
      Job job = statistics.isRunning() ? store.locked(statistics.jobId()) : null;
      if (job != null) {
        count++;
        long now = clock.wallMicros();
        var schedule = new Schedule(job);
        long next =
            cluster.nodes().size() > 1
                ? schedule.afterFailover(statistics.consecutiveCrashes(), now, rng)
                : schedule.afterCrash(statistics.consecutiveCrashes(), now, rng);
        store.update(job.id(), each -> each.crashed(Math.max(next, each.nextStart())));
        store.addRun(
            job,
            0,
            statistics.number(JobStatistics.Column.LAST_START),
            null,
            OrreryException.of(SqlState.INTERNAL_ERROR, "job crash detected, see server logs"));
        LOG.warn("job.crashed job={} consecutive={}", job.id(), statistics.consecutiveCrashes());
      }
    }
    return count;
  }
}
