package org.orrery.sql.node.job;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.Scheduler;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleSettingsEntry;
import org.orrery.sql.dump.DumpLoading;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobStatistics;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.node.SqlNode;
import org.orrery.sql.node.SystemSession;
import org.orrery.sql.session.JobControl;
import org.orrery.sql.session.SessionAccess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs jobs when they are due, each at most once at a time. It looks at the jobs when it is woken,
 * when one has ended, and when the next is due; between these it does nothing. When workers are
 * short, the job that has been due longest goes first. Thread-safe.
 */
public final class JobScheduler implements JobControl, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(JobScheduler.class);

  /** The longest sleep while a job waits for its time, since wall clocks may be set. */
  private static final long SLEEP_MICROS_MAX = 10 * 60 * 1_000_000L;

  private static final long NANOS_PER_MICRO = 1_000;

  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Map<Key, JobRun> running = new HashMap<>();

  @GuardedBy("lock")
  private @Nullable SqlNode node;

  /** OIDs of databases whose jobs do not run. */
  @GuardedBy("lock")
  private final Set<Integer> stopped = new HashSet<>();

  /** OIDs of databases whose jobs have not changed since they were read. */
  @GuardedBy("lock")
  private final Set<Integer> unchanged = new HashSet<>();

  /** What the last look found, by OID of the database. Used by the one thread that looks. */
  private Map<Integer, Outlook> outlooks = Map.of();

  @GuardedBy("lock")
  private State state = State.NEW;

  /** Whether a look at the jobs is under way, and whether another one must follow. */
  @GuardedBy("lock")
  private boolean isLooking;

  @GuardedBy("lock")
  private boolean isLookWanted;

  /** The timer of the next look; null for none. It keeps the whole node in the heap. */
  @GuardedBy("lock")
  private Scheduler.@Nullable Task alarm;

  /** When that timer goes off. */
  @GuardedBy("lock")
  private long alarmNanos;

  /** A job: each database numbers its own. */
  record Key(int databaseOid, int jobId) {}

  /** A job that waits for a worker since some time, µs. */
  private record Due(DatabaseEntry database, Job job, long sinceMicros) {}

  /**
   * The jobs of a database as they were read at some time.
   *
   * @param nextMicros when the next of those that were not due is; {@code Long.MAX_VALUE} for never
   */
  private record Outlook(List<Due> due, long readMicros, long nextMicros) {

    boolean holdsAt(long micros) {
      return micros >= readMicros && micros < Math.min(nextMicros, readMicros + SLEEP_MICROS_MAX);
    }
  }

  private enum State {
    NEW,
    RUNNING,
    CLOSED
  }

  /** Starts to run the jobs of a node. Jobs that a crash has cut off are postponed first. */
  public void start(SqlNode ofNode) {
    lock.lock();
    try {
      node = ofNode;
    } finally {
      lock.unlock();
    }
    ofNode.scheduler().spawn("jobs start", () -> begin(ofNode));
  }

  @Override
  public void added(DatabaseEntry database) {
    SqlNode ofNode;
    lock.lock();
    try {
      ofNode = node;
    } finally {
      lock.unlock();
    }
    if (ofNode != null && database.allowsConnections() && !database.isTemplate()) {
      prepare(ofNode, database);
    }
    wake();
  }

  private static void prepare(SqlNode ofNode, DatabaseEntry database) {
    int _ =
        transact(
            ofNode,
            database,
            session -> {
              var outcome = new JobOutcome(session, ofNode);
              outcome.addBuiltin();
              return outcome.putOffCrashed();
            });
  }

  private void begin(SqlNode ofNode) {
    for (DatabaseEntry database : databases(ofNode)) {
      try {
        prepare(ofNode, database);
      } catch (OrreryException e) {
        LOG.atLevel(levelOf(e))
            .log(
                "jobs.start.failed database={} state={} message={}",
                database.name(),
                e.state().code(),
                e.message());
      }
    }
    lock.lock();
    try {
      if (state == State.NEW) {
        state = State.RUNNING;
      }
    } finally {
      lock.unlock();
    }
    wake();
  }

  /** The databases that may have jobs to run. */
  private static List<DatabaseEntry> databases(SqlNode ofNode) {
    return ofNode.catalog().current().databases().stream()
        .filter(each -> each.allowsConnections() && !each.isTemplate())
        .toList();
  }

  @Override
  public void resume(int databaseOid) {
    lock.lock();
    try {
      stopped.remove(databaseOid);
    } finally {
      lock.unlock();
    }
    wake();
  }

  @Override
  public void stop(int databaseOid) {
    List<JobRun> runs;
    lock.lock();
    try {
      stopped.add(databaseOid);
      runs = running.values().stream().filter(run -> isOf(databaseOid, run)).toList();
    } finally {
      lock.unlock();
    }
    runs.forEach(run -> run.stop(terminated()));
    runs.forEach(JobRun::join);
  }

  @Override
  public void deleted(int databaseOid, int jobId, int processId) {
    JobRun run;
    lock.lock();
    try {
      run = running.get(new Key(databaseOid, jobId));
    } finally {
      lock.unlock();
    }
    if (run != null && run.processId() != processId) {
      run.stop(terminated());
    }
  }

  @Override
  public void drainedBy(int processId) {
    lock.lock();
    try {
      running.values().stream().filter(run -> run.processId() == processId).forEach(JobRun::blame);
    } finally {
      lock.unlock();
    }
  }

  private static boolean isOf(int databaseOid, JobRun run) {
    return run.key().databaseOid() == databaseOid;
  }

  /** Ends all runs and starts no others. The next scheduler repeats these runs at once. */
  @Override
  public void close() {
    List<JobRun> runs;
    lock.lock();
    try {
      state = State.CLOSED;
      cancelAlarm();
      runs = List.copyOf(running.values());
    } finally {
      lock.unlock();
    }
    runs.forEach(run -> run.interrupt(terminated()));
    runs.forEach(JobRun::join);
  }

  private static OrreryException terminated() {
    return OrreryException.of(
        SqlState.ADMIN_SHUTDOWN, "terminating background worker due to administrator command");
  }

  @Override
  public void wake() {
    lock.lock();
    try {
      unchanged.clear();
    } finally {
      lock.unlock();
    }
    lookSoon();
  }

  private void lookSoon() {
    lock.lock();
    try {
      isLookWanted = true;
      if (state == State.RUNNING && !isLooking && node != null) {
        isLooking = true;
        SqlNode ofNode = node;
        ofNode.scheduler().spawn("jobs", () -> look(ofNode));
      }
    } finally {
      lock.unlock();
    }
  }

  private void look(SqlNode ofNode) {
    while (isAnotherLookWanted()) {
      var due = new ArrayList<Due>();
      var found = new HashMap<Integer, Outlook>();
      for (DatabaseEntry database : databases(ofNode)) {
        Outlook outlook = isRestoring(ofNode, database) ? null : outlook(ofNode, database);
        if (outlook != null) {
          found.put(database.oid(), outlook);
          due.addAll(outlook.due());
          setAlarm(ofNode, outlook.nextMicros());
        }
      }
      outlooks = found;
      due.sort(Comparator.comparingLong(Due::sinceMicros));
      start(ofNode, due);
    }
  }

  /** The last outlook if it holds, else a new one; null when the database's jobs cannot run now. */
  private @Nullable Outlook outlook(SqlNode ofNode, DatabaseEntry database) {
    boolean isChanged;
    lock.lock();
    try {
      isChanged = unchanged.add(database.oid());
    } finally {
      lock.unlock();
    }
    Outlook last = isChanged ? null : outlooks.get(database.oid());
    return last != null && last.holdsAt(ofNode.clock().wallMicros())
        ? last
        : read(ofNode, database);
  }

  private @Nullable Outlook read(SqlNode ofNode, DatabaseEntry database) {
    try {
      // A dump that nobody has said to be whole is so when nobody loads it any more.
      boolean isWhole =
          transact(
              ofNode,
              database,
              session -> new DumpLoading(session.planning().evaluation()).endUnasked());
      return isWhole
          ? transact(ofNode, database, session -> read(ofNode, database, new JobStore(session)))
          : null;
    } catch (OrreryException e) {
      if (e.state() != SqlState.INVALID_CATALOG_NAME) {
        LOG.atLevel(levelOf(e))
            .log("jobs.look.failed state={} message={}", e.state().code(), e.message());
        setAlarm(ofNode, ofNode.clock().wallMicros() + SLEEP_MICROS_MAX);
      }
      return null;
    }
  }

  /**
   * A node that stops, or leads no more, needs nobody's help: the next one runs the jobs. Nor does
   * a database that was dropped.
   */
  static Level levelOf(OrreryException error) {
    boolean isHarmless =
        error.state() == SqlState.ADMIN_SHUTDOWN
            || error.state() == SqlState.INVALID_CATALOG_NAME
            || DiskErrors.isTakenOver(error);
    return isHarmless ? Level.DEBUG : Level.ERROR;
  }

  private boolean isAnotherLookWanted() {
    lock.lock();
    try {
      isLooking = isLookWanted && state == State.RUNNING;
      isLookWanted = false;
      return isLooking;
    } finally {
      lock.unlock();
    }
  }

  /** Whether a dump is being loaded, which jobs would change. */
  private static boolean isRestoring(SqlNode ofNode, DatabaseEntry database) {
    RoleSettingsEntry settings =
        ofNode.catalog().current().authorizations().settings(database.oid(), 0);
    return settings != null && "on".equals(settings.values().get("timescaledb.restoring"));
  }

  private static Outlook read(SqlNode ofNode, DatabaseEntry database, JobStore store) {
    long now = ofNode.clock().wallMicros();
    long next = Long.MAX_VALUE;
    var due = new ArrayList<Due>();
    Map<Integer, JobStatistics> statistics = new HashMap<>();
    for (JobStatistics each : store.statistics(store.newest())) {
      statistics.put(each.jobId(), each);
    }
    for (Job job : store.jobs()) {
      if (job.isScheduled()) {
        long start = dueAt(job, statistics.get(job.id()));
        if (start > now) {
          next = Math.min(next, start);
        } else {
          due.add(new Due(database, job, start));
        }
      }
    }
    return new Outlook(due, now, next);
  }

  private static long dueAt(Job job, @Nullable JobStatistics statistics) {
    if (statistics != null && statistics.nextStart() != JobStatistics.NEVER) {
      return statistics.nextStart();
    }
    Long initial = job.initialStart();
    return initial == null ? Long.MIN_VALUE : initial;
  }

  /** Starts jobs in their order while there are workers. */
  private void start(SqlNode ofNode, List<Due> due) {
    lock.lock();
    try {
      int most = (int) ofNode.settings().value("timescaledb.max_background_workers").number();
      for (Due each : due) {
        if (running.size() >= most || state != State.RUNNING) {
          return;
        }
        var key = new Key(each.database().oid(), each.job().id());
        if (!running.containsKey(key) && !stopped.contains(key.databaseOid())) {
          var run = new JobRun(ofNode, each.database(), each.job(), this::ended);
          running.put(key, run);
          run.start();
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private void ended(JobRun run) {
    lock.lock();
    try {
      running.remove(run.key(), run);
      unchanged.remove(run.key().databaseOid());
    } finally {
      lock.unlock();
    }
    lookSoon();
  }

  private void setAlarm(SqlNode ofNode, long micros) {
    if (micros == Long.MAX_VALUE) {
      return;
    }
    long sleep = Math.clamp(micros - ofNode.clock().wallMicros(), 0, SLEEP_MICROS_MAX);
    long deadline = ofNode.clock().nanos() + sleep * NANOS_PER_MICRO;
    lock.lock();
    try {
      if (state != State.CLOSED && (alarm == null || deadline < alarmNanos)) {
        cancelAlarm();
        alarmNanos = deadline;
        alarm =
            ofNode.scheduler().after(sleep * NANOS_PER_MICRO, "jobs alarm", () -> alarm(deadline));
      }
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void cancelAlarm() {
    if (alarm != null) {
      alarm.cancel();
      alarm = null;
    }
  }

  private void alarm(long deadline) {
    lock.lock();
    try {
      if (alarmNanos == deadline) {
        alarm = null;
      }
    } finally {
      lock.unlock();
    }
    lookSoon();
  }

  /** Does work on jobs in a transaction of its own, with all rights. */
  static <T> T transact(SqlNode node, DatabaseEntry database, Function<SessionAccess, T> work) {
    try (var session = new SystemSession(node, database)) {
      return session.transact(work);
    }
  }
}
