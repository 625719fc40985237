package org.orrery.sql.job;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.JobTables;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.session.JobControl;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;
import org.orrery.storage.api.lock.SessionLocks.Scope;

/** Jobs and what became of them, as rows of tables. Thread: the session's. */
public final class JobStore {

  /** Tells the locks of jobs from applications' advisory locks. */
  private static final int LOCK_FORM = 3;

  private final SessionAccess session;

  public JobStore(SessionAccess session) {
    this.session = session;
  }

  private SystemTable table(int oid) {
    return new SystemTable(session, oid);
  }

  /** The jobs that a snapshot sees, by number. */
  public List<Job> jobs(Snapshot snapshot) {
    return jobs(table(JobTables.JOB), snapshot);
  }

  /** The jobs that another database has committed. */
  public List<Job> jobsIn(CatalogValue other) {
    var table = new SystemTable(session, other, JobTables.JOB);
    return jobs(table, table.newest());
  }

  private static List<Job> jobs(SystemTable table, Snapshot snapshot) {
    return table.rows(snapshot).stream()
        .map(row -> new Job(new Fields<>(row.values())))
        .sorted((a, b) -> Integer.compare(a.id(), b.id()))
        .toList();
  }

  /** The jobs that are committed now, with the changes of this transaction. */
  public List<Job> jobs() {
    return jobs(newest());
  }

  /** A snapshot of all commits so far, and of the own transaction. */
  public Snapshot newest() {
    return session.transaction().newest();
  }

  /** The jobs that go with a hypertable and run a procedure of the server's own. */
  public List<Job> policies(int hypertableId, String procedure) {
    return jobs().stream()
        .filter(
            job ->
                job.hypertableId() == hypertableId
                    && procedure.equals(job.text(Job.Column.PROC_NAME)))
        .toList();
  }

  /**
   * A job, which no other transaction changes until the transaction ends; null when there is none.
   */
  public @Nullable Job locked(int id) {
    lock(id);
    return job(id);
  }

  /** Locks some jobs, and gives them as they are after the wait. */
  private List<Job> locked(Predicate<Job> wanted) {
    var found = new ArrayList<Job>();
    for (Job seen : jobs()) {
      Job job = wanted.test(seen) ? locked(seen.id()) : null;
      if (job != null && wanted.test(job)) {
        found.add(job);
      }
    }
    return found;
  }

  /** A job as it is now; null when there is none. */
  @Nullable Job job(int id) {
    List<SystemTable.Row> rows = table(JobTables.JOB).about(id, newest());
    return rows.isEmpty() ? null : new Job(new Fields<>(rows.getFirst().values()));
  }

  private void lock(int id) {
    var tag =
        new LockTag.Advisory(session.catalog().database().oid(), JobTables.JOB, id, LOCK_FORM);
    session.locks().acquire(tag, LockMode.EXCLUSIVE, Scope.TRANSACTION, true);
  }

  private SequenceEntry ids() {
    if (session.catalog().relation(JobTables.JOB_IDS) instanceof SequenceEntry sequence) {
      return sequence;
    }
    throw Invariant.broken("no sequence of jobs");
  }

  /** Whether nobody has asked for a job's number yet, in all the time of the database. */
  public boolean isUnused() {
    return session.tables().sequences().state(ids().storageId()) == null && jobs().isEmpty();
  }

  /** Ends the time before any job. */
  public void markUsed() {
    var first = new SequenceStore.State(JobTables.FIRST_ID, false);
    session.tables().sequences().set(ids().storageId(), first);
  }

  /** A number that no job has had. */
  public int nextId() {
    return (int) next(JobTables.JOB_IDS);
  }

  private long next(int sequenceOid) {
    if (session.catalog().relation(sequenceOid) instanceof SequenceEntry sequence) {
      return session
          .tables()
          .sequences()
          .next(sequence.storageId(), sequence.range())
          .orElseThrow(
              () ->
                  OrreryException.of(
                      SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED,
                      "nextval: reached maximum value of sequence \"%s\"",
                      sequence.name()));
    }
    throw Invariant.broken("no sequence " + sequenceOid);
  }

  /** Adds a job, which the scheduler sees when the transaction commits. */
  public void add(Job job) {
    table(JobTables.JOB).add(job.fields().values());
    announce();
  }

  /** Puts a job in the place of the one with its number, which must be locked. */
  public void replace(Job job) {
    remove(JobTables.JOB, job.id());
    add(job);
  }

  /** Deletes a locked job and what is said of it; a run of it ends soon after the commit. */
  public void delete(int id) {
    remove(JobTables.JOB, id);
    remove(JobTables.STATISTICS, id);
    int databaseOid = session.catalog().database().oid();
    int processId = session.processId();
    JobControl scheduler = session.jobs();
    session.afterCommit(() -> scheduler.deleted(databaseOid, id, processId));
  }

  /** Deletes the jobs that go with a hypertable. */
  public void deleteOf(int hypertableId) {
    delete(job -> job.hypertableId() == hypertableId);
  }

  /** Deletes the jobs that run a user's function or are checked by it. */
  public void deleteUsing(RoutineEntry routine) {
    delete(job -> isUsedBy(job, routine));
  }

  /** Whether a job runs a user's function or is checked by it. */
  public boolean isUsedBy(Job job, RoutineEntry routine) {
    SchemaEntry schema = session.catalog().schema(routine.schemaOid());
    return schema != null && (job.runs(schema, routine) || job.isCheckedBy(schema, routine));
  }

  /** Keeps the jobs of a user's function that gets another schema or name. */
  public void move(RoutineEntry routine, String newSchema, String newName) {
    SchemaEntry schema = session.catalog().schema(routine.schemaOid());
    for (Job job : locked(each -> isUsedBy(each, routine))) {
      replace(
          job.runs(Objects.requireNonNull(schema), routine)
              ? job.with(Job.Column.PROC_SCHEMA, newSchema).with(Job.Column.PROC_NAME, newName)
              : job.with(Job.Column.CHECK_SCHEMA, newSchema).with(Job.Column.CHECK_NAME, newName));
    }
  }

  /** Deletes some jobs. */
  public void delete(Predicate<Job> wanted) {
    locked(wanted).forEach(job -> delete(job.id()));
  }

  /**
   * Gives the policies of a hypertable to its new owner. Other jobs keep their owner, because their
   * code must not run with another role's rights.
   */
  public void givePolicies(int hypertableId, int ownerOid) {
    give(job -> job.hypertableId() == hypertableId && job.isBuiltIn(), ownerOid);
  }

  /** Gives jobs to another owner. */
  public void give(Predicate<Job> wanted, int ownerOid) {
    Roles.keep(session, ownerOid);
    locked(wanted)
        .forEach(job -> replace(job.with(Job.Column.OWNER, Integer.toUnsignedLong(ownerOid))));
  }

  /** Has a commit wake the scheduler if SQL statements have written the tables that it reads. */
  public static void announceWrites(SessionAccess session, IntPredicate isWritten) {
    if (isWritten.test(JobTables.JOB) || isWritten.test(JobTables.STATISTICS)) {
      new JobStore(session).announce();
    }
  }

  private void announce() {
    session.afterCommit(session.jobs()::wake);
  }

  private void remove(int oid, int id) {
    Snapshot newest = newest();
    SystemTable table = table(oid);
    table.delete(table.about(id, newest), newest);
  }

  /** What became of all jobs, as a snapshot sees it. */
  public List<JobStatistics> statistics(Snapshot snapshot) {
    return table(JobTables.STATISTICS).rows(snapshot).stream()
        .map(row -> new JobStatistics(new Fields<>(row.values())))
        .toList();
  }

  /** What became of a job; null when it has neither run nor been put off. */
  public @Nullable JobStatistics statistics(int id) {
    List<SystemTable.Row> rows = table(JobTables.STATISTICS).about(id, newest());
    return rows.isEmpty() ? null : new JobStatistics(new Fields<>(rows.getLast().values()));
  }

  /** Changes what is said of a locked job. */
  public JobStatistics update(int id, UnaryOperator<JobStatistics> change) {
    JobStatistics before = statistics(id);
    JobStatistics after = change.apply(before == null ? JobStatistics.of(id) : before);
    if (before != null) {
      remove(JobTables.STATISTICS, id);
    }
    table(JobTables.STATISTICS).add(after.fields().values());
    return after;
  }

  /** Says when a locked job is to run next. */
  public void setNextStart(int id, long micros) {
    update(id, statistics -> statistics.withNextStart(micros));
    announce();
  }

  /**
   * Adds a run to the history.
   *
   * @param start µs
   * @param finish µs; null when nobody knows
   * @param failure null when it ended well
   */
  public void addRun(
      Job job,
      int processId,
      long start,
      @Nullable Long finish,
      @Nullable OrreryException failure) {
    var about = new LinkedHashMap<String, JsonValue>();
    about.put("proc_schema", string(job.requiredText(Job.Column.PROC_SCHEMA)));
    about.put("proc_name", string(job.requiredText(Job.Column.PROC_NAME)));
    JsonValue config = job.config();
    if (config != null) {
      about.put("config", config);
    }
    var data = new LinkedHashMap<String, JsonValue>();
    data.put("job", JsonObject.of(about));
    if (failure != null) {
      data.put("error_data", error(failure));
    }
    var row = new ArrayList<@Nullable Object>();
    row.add(next(JobTables.HISTORY_IDS));
    row.add((long) job.id());
    row.add(processId == 0 ? null : (Long) (long) processId);
    row.add(start);
    row.add(finish);
    row.add(failure == null ? 1L : 0L);
    row.add(JsonObject.of(data).toText().getBytes(StandardCharsets.UTF_8));
    table(JobTables.HISTORY).add(row);
  }

  private static JsonValue string(String text) {
    return new JsonString(text);
  }

  private static JsonValue error(OrreryException failure) {
    var error = new LinkedHashMap<String, JsonValue>();
    error.put("sqlerrcode", string(failure.code()));
    error.put("message", string(failure.message()));
    putIfThere(error, "detail", failure.detail());
    putIfThere(error, "hint", failure.hint());
    putIfThere(error, "context", failure.context());
    return JsonObject.of(error);
  }

  private static void putIfThere(Map<String, JsonValue> target, String key, @Nullable String text) {
    if (text != null) {
      target.put(key, string(text));
    }
  }

  /** Runs that are over, as a snapshot sees them: id, job, pid, start, finish, succeeded, data. */
  public List<SystemTable.Row> runs(Snapshot snapshot) {
    return table(JobTables.HISTORY).rows(snapshot);
  }

  /** Deletes runs from the history. */
  void deleteRuns(List<SystemTable.Row> runs, Snapshot snapshot) {
    table(JobTables.HISTORY).delete(runs, snapshot);
  }
}
