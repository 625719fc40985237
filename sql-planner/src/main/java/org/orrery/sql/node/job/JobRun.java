package org.orrery.sql.node.job;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Scheduler;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobCall;
import org.orrery.sql.node.NoRows;
import org.orrery.sql.node.SilentClient;
import org.orrery.sql.node.SqlNode;
import org.orrery.sql.node.SqlSession;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a job, on a thread and in a session of its own. */
final class JobRun {

  private static final Logger LOG = LoggerFactory.getLogger(JobRun.class);

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  /** How long a job waits of whose run nothing could be written down. */
  private static final long UNRECORDED_NANOS = 60 * NANOS_PER_SECOND;

  /** How often one run of a policy begins before a deadlock counts as its failure. */
  private static final int POLICY_ATTEMPTS_MAX = 10;

  /** A century: a longer {@code max_runtime} is no limit, and would overflow in nanoseconds. */
  private static final long RUNTIME_MICROS_MAX = 36_500 * Timestamps.DAY;

  private final SqlNode node;
  private final DatabaseEntry database;
  private final Job job;
  private final Consumer<JobRun> onEnd;
  private final int processId;
  private volatile Scheduler.@Nullable Task task;
  private volatile @Nullable SqlSession session;
  private volatile @Nullable OrreryException stopReason;
  private volatile boolean isInterrupted;
  private volatile boolean isBlamed;
  private volatile boolean hasEnded;

  /**
   * A run that has not begun.
   *
   * @param onEnd told when it has ended and the job may run again
   */
  JobRun(SqlNode node, DatabaseEntry database, Job job, Consumer<JobRun> onEnd) {
    this.node = node;
    this.database = database;
    this.job = job;
    this.onEnd = onEnd;
    this.processId = node.sessions().processIdOfJob();
  }

  /** The job's key among the jobs of all databases. */
  JobScheduler.Key key() {
    return new JobScheduler.Key(database.oid(), job.id());
  }

  /** The process id of its session. */
  int processId() {
    return processId;
  }

  void start() {
    task = node.scheduler().spawn(job.name(), this::run);
  }

  /** Cancels what it does; {@code reason} is how it has failed. Any thread. */
  void stop(OrreryException reason) {
    if (stopReason == null) {
      stopReason = reason;
    }
    SqlSession running = session;
    if (running != null) {
      running.abandon();
    }
    if (!hasEnded) {
      // A cancel between two of its statements goes to neither.
      Scheduler.Task _ =
          node.scheduler().after(NANOS_PER_SECOND, job.name() + " stop", () -> stop(reason));
    }
  }

  /** Stops it because the server stops, unless it is being stopped for a reason of its own. */
  void interrupt(OrreryException reason) {
    isInterrupted = stopReason == null;
    stop(reason);
  }

  /** Makes an interruption its own failure: repeated at once, it would stop the next server too. */
  void blame() {
    isBlamed = true;
  }

  /** Waits for its end. */
  void join() {
    try {
      Objects.requireNonNull(task, "not started").join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    boolean isRecorded = false;
    try {
      Optional<Job> current =
          JobScheduler.transact(
              node, database, access -> new JobOutcome(access, node).begin(job.id()));
      if (current.isPresent()) {
        long start = node.clock().wallMicros();
        OrreryException failure = attempts(current.get());
        JobScheduler.transact(
            node,
            database,
            access -> {
              var outcome = new JobOutcome(access, node);
              if (failure != null && isInterrupted && !isBlamed) {
                outcome.interrupted(job.id(), processId, start, failure);
              } else {
                outcome.end(job.id(), processId, start, failure);
              }
              return true;
            });
      }
      isRecorded = true;
    } catch (OrreryException e) {
      LOG.atLevel(JobScheduler.levelOf(e))
          .log(
              "job.unrecorded job={} state={} message={}", job.id(), e.state().code(), e.message());
    } finally {
      hasEnded = true;
      if (isRecorded) {
        onEnd.accept(this);
      } else {
        Scheduler.Task _ =
            node.scheduler().after(UNRECORDED_NANOS, job.name(), () -> onEnd.accept(this));
      }
    }
  }

  /**
   * Runs the job; how that failed, or null. A policy that has given way to a client's locks begins
   * again, since it finds by itself what is left to do. A user's job might do its work twice.
   */
  private @Nullable OrreryException attempts(Job current) {
    OrreryException failure = execute(current);
    for (int i = 1; i < POLICY_ATTEMPTS_MAX && current.isBuiltIn() && isDeadlock(failure); i++) {
      LOG.info("job.gave_way job={}", current.id());
      failure = execute(current);
    }
    return failure;
  }

  private static boolean isDeadlock(@Nullable OrreryException failure) {
    return failure != null && failure.state() == SqlState.DEADLOCK_DETECTED;
  }

  /** Does what the job says; how that failed, or null. */
  private @Nullable OrreryException execute(Job current) {
    Scheduler.Task timer = null;
    try (SqlSession opened = open(current)) {
      session = opened;
      timer = limit(current);
      try {
        if (stopReason == null) {
          String sql = JobCall.of(node.catalog().current(database), current);
          Runnable _ = JobCall.configure(opened.settings(), current);
          opened.simpleQuery(sql, new NoRows());
          // What is done must not be done again by the next server.
          return isInterrupted ? null : stopReason;
        }
      } catch (OrreryException e) {
        opened.failed(e);
        return stopReason == null ? e : stopReason;
      }
      return stopReason;
    } catch (OrreryException e) {
      return e;
    } catch (RuntimeException e) {
      LOG.error("job.internal_error job={}", current.id(), e);
      return OrreryException.of(SqlState.INTERNAL_ERROR, "internal error").causedBy(e);
    } finally {
      session = null;
      if (timer != null) {
        timer.cancel();
      }
    }
  }

  private SqlSession open(Job current) {
    String owner = SqlNames.role(node.catalog().current(), current.ownerOid());
    var parameters =
        Map.of("user", owner, "database", database.name(), "application_name", current.name());
    return node.open(parameters, new Client());
  }

  /** Stops the run when it has taken as long as it may. */
  private Scheduler.@Nullable Task limit(Job current) {
    long micros = current.interval(Job.Column.MAX_RUNTIME).clampedMicros();
    if (micros <= 0 || micros > RUNTIME_MICROS_MAX) {
      return null;
    }
    var reason =
        OrreryException.of(
            SqlState.QUERY_CANCELED,
            "terminating background worker \"%s\" due to timeout",
            current.name());
    return node.scheduler().after(micros * 1_000, current.name() + " limit", () -> stop(reason));
  }

  /** Others see the session and may end it. */
  private final class Client extends SilentClient {

    @Override
    public void notice(Notice notice) {
      if (notice.severity() == Notice.Severity.WARNING) {
        LOG.warn("job.warning job={} message={}", job.id(), notice.message());
      }
    }

    @Override
    public int processId() {
      return processId;
    }

    @Override
    public void terminate(OrreryException reason) {
      stop(reason);
    }
  }
}
