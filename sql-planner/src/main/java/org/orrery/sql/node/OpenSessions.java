package org.orrery.sql.node;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.node.literal.ChangingLiterals;
import org.orrery.sql.notify.Channels;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.statistics.SessionCounters;

/** The sessions that clients have open, by process id. */
public final class OpenSessions implements SessionDirectory {

  private static final int JOB_IDS = 1_023;

  private final Map<Integer, SqlSession> byProcess = new ConcurrentHashMap<>();
  private final AtomicInteger jobCount = new AtomicInteger();

  /** A process id for the session of a background job, which no other session has. */
  public int processIdOfJob() {
    int id;
    do {
      id = SessionActivity.JOB_ID_FIRST + Math.floorMod(jobCount.getAndIncrement(), JOB_IDS);
    } while (byProcess.containsKey(id));
    return id;
  }

  private final Map<Integer, Channels> channels = new ConcurrentHashMap<>();

  private final NodePlans plans = new NodePlans();
  private final ChangingLiterals changingLiterals = new ChangingLiterals();

  /** The literals that the sessions have changed between statements. */
  ChangingLiterals changingLiterals() {
    return changingLiterals;
  }

  /** The plans that the sessions hand on to each other. */
  NodePlans plans() {
    return plans;
  }

  /** Adds a session; one inside of the process has no id and stays unseen. */
  void add(SqlSession session) {
    int processId = session.client().processId();
    if (processId != 0) {
      byProcess.put(processId, session);
      session.counters().sessions().add(SessionCounters.Count.BEGUN, 1);
    }
  }

  /** The channels of a database and their listeners. */
  Channels channels(DatabaseEntry database) {
    return channels.computeIfAbsent(database.oid(), _ -> new Channels());
  }

  /** How many sessions are as asked for. */
  long count(Predicate<SessionActivity> wanted) {
    return byProcess.values().stream().map(SqlSession::activity).filter(wanted).count();
  }

  /** How many clients there are. */
  long clientCount() {
    return byProcess.keySet().stream().filter(id -> id < SessionActivity.JOB_ID_FIRST).count();
  }

  void remove(SqlSession session) {
    byProcess.remove(session.client().processId(), session);
  }

  @Override
  public List<SessionActivity> activities() {
    Collection<SqlSession> open = byProcess.values();
    return open.stream()
        .map(SqlSession::activity)
        .sorted(Comparator.comparingInt(SessionActivity::processId))
        .toList();
  }

  @Override
  public @Nullable SessionActivity activity(int processId) {
    SqlSession session = byProcess.get(processId);
    return session == null ? null : session.activity();
  }

  @Override
  public void cancel(int processId) {
    SqlSession session = byProcess.get(processId);
    if (session != null) {
      session.cancel();
    }
  }

  @Override
  public void terminate(int processId) {
    SqlSession session = byProcess.get(processId);
    if (session != null) {
      session
          .client()
          .terminate(
              OrreryException.of(
                  SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command"));
    }
  }
}
