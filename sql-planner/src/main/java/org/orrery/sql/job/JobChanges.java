package org.orrery.sql.job;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.job.Job.Column;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Extensions;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** Users' changes of jobs, with their checks. */
public final class JobChanges {

  private static final Interval RETRY_PERIOD = new Interval(0, 0, 5 * 60 * 1_000_000L);
  private static final Interval NO_TIME = new Interval(0, 0, 0);

  private final EvaluationContext context;
  private final SessionAccess session;
  private final JobStore store;

  /** Changes jobs for a function that runs in {@code session}. */
  public JobChanges(EvaluationContext context, SessionAccess session) {
    this.context = context;
    this.session = session;
    this.store = new JobStore(session);
  }

  /**
   * {@code add_job}.
   *
   * @param a its arguments: procedure, interval, config, initial start, scheduled, check, fixed,
   *     time zone, name
   * @return the job's number
   */
  int add(@Nullable Object[] a) {
    FunctionDef procedure = function(a[0]);
    if (procedure == null) {
      throw a[0] == null
          ? Errors.invalidParameter("function or procedure cannot be NULL")
          : unknownFunction(0);
    }
    if (!(a[1] instanceof Interval interval)) {
      throw Errors.invalidParameter("schedule interval cannot be NULL");
    }
    boolean isFixed = !isFalse(a[6]);
    String name = Kernels.textOrNull(a[8]);
    Job job =
        Job.of(procedure.name(), currentRole().oid(), interval)
            .with(Column.PROC_SCHEMA, procedure.schema())
            .with(Column.RETRY_PERIOD, RETRY_PERIOD)
            .with(Column.CONFIG, a[2])
            .with(Column.SCHEDULED, !isFalse(a[4]));
    job =
        scheduled(job, isFixed, isFixed && a[3] == null ? context.transactionMicros() : a[3], a[7]);
    return add(withCheck(job, a[5]), name == null ? "User-Defined Action" : name);
  }

  /** Sets how a job is scheduled, from arguments. */
  public static Job scheduled(
      Job job, boolean isFixed, @Nullable Object initialStart, @Nullable Object timezone) {
    String zone = Kernels.textOrNull(timezone);
    if (zone != null) {
      checkZone(zone);
    }
    return job.with(Column.FIXED_SCHEDULE, isFixed)
        .with(Column.INITIAL_START, initialStart)
        .with(Column.TIMEZONE, zone);
  }

  /**
   * Checks a new job and adds it. A job that is refused takes no number.
   *
   * @param title its application's name, without its number
   * @return the job's number
   */
  public int add(Job unnamed, String title) {
    checkSchedule(unnamed);
    checkConfig(unnamed);
    Roles.keep(session, unnamed.ownerOid());
    Job job = unnamed.named(store.nextId(), title);
    new Extensions(session).ensureTimescaledb();
    store.add(job);
    Long first = job.initialStart();
    if (first != null) {
      store.setNextStart(job.id(), first);
    }
    return job.id();
  }

  /** Refuses a schedule that no job can have. */
  static void checkSchedule(Job job) {
    Interval interval = job.interval(Column.SCHEDULE_INTERVAL);
    if (interval.compareTo(NO_TIME) <= 0) {
      throw Errors.invalidParameter("schedule interval must be greater than 0");
    }
    if (job.isFixed()
        && interval.months() != 0
        && (interval.days() != 0 || interval.micros() != 0)) {
      throw OrreryException.notSupported("month intervals cannot have day or time component")
          .withHint("Fixed schedule jobs do not support such schedule intervals.");
    }
  }

  /** Has a job's own function check its configuration. */
  void checkConfig(Job job) {
    String check = JobCall.checkOf(session.catalog(), job);
    if (check != null) {
      JobCall.run(session, check);
    }
  }

  Job withCheck(Job job, @Nullable Object oid) {
    if (Long.valueOf(0).equals(oid)) {
      return job.with(Column.CHECK_SCHEMA, null).with(Column.CHECK_NAME, null);
    }
    FunctionDef check = function(oid);
    return check == null
        ? job
        : job.with(Column.CHECK_SCHEMA, check.schema()).with(Column.CHECK_NAME, check.name());
  }

  /** A function for a job, which the role may call; null for NULL and 0. */
  private @Nullable FunctionDef function(@Nullable Object oid) {
    if (!(oid instanceof Long number) || number == 0) {
      return null;
    }
    FunctionDef function = session.catalog().functions().function(number.intValue());
    if (function == null) {
      throw unknownFunction(number.intValue());
    }
    SecuredObject object = SecuredObject.of(session.catalog(), function);
    if (!Privilege.EXECUTE.isIn(session.permissions().privileges(object))) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied for function \"%s\"",
          function.name());
    }
    return function;
  }

  private static OrreryException unknownFunction(int oid) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "function or procedure with OID %s does not exist",
        Integer.toUnsignedString(oid));
  }

  private static void checkZone(String name) {
    if (Job.zone(name) == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "time zone \"%s\" not recognized", name);
    }
  }

  private RoleEntry currentRole() {
    RoleEntry role = session.currentRole();
    checkLogin(role);
    return role;
  }

  /** Refuses an owner who may not log in, as whom no job could run. */
  public static void checkLogin(RoleEntry role) {
    if (!role.canLogin()) {
      throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied to start background process as role \"%s\"",
              role.name())
          .withHint("Hypertable owner must have LOGIN permission to run background tasks.");
    }
  }

  /** {@code delete_job}. */
  void delete(int id) {
    store.delete(owned(id, "delete").id());
  }

  private static Job found(int id, @Nullable Job job) {
    if (job == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "job %d not found", id);
    }
    return job;
  }

  /**
   * A job that the user may change, locked.
   *
   * @param verb what is to happen to it
   */
  Job owned(int id, String verb) {
    Job job = found(id, store.locked(id));
    checkOwner(job, verb);
    return job;
  }

  /** A job that the user may run. */
  Job runnable(int id) {
    Job job = found(id, store.job(id));
    checkOwner(job, "run");
    return job;
  }

  private void checkOwner(Job job, String verb) {
    if (session.permissions().hasPrivilegesOf(job.ownerOid())) {
      return;
    }
    throw verb.equals("delete")
        ? OrreryException.of(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "insufficient permissions to delete job owned by \"%s\"",
            SqlNames.role(session.catalog(), job.ownerOid()))
        : OrreryException.of(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "insufficient permissions to %s job %d",
            verb,
            job.id());
  }

  static boolean isFalse(@Nullable Object value) {
    return value instanceof Long flag && flag == 0;
  }
}
