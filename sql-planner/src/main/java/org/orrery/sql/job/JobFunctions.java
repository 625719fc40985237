package org.orrery.sql.job;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.REGPROC;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.session.JobControl;
import org.orrery.sql.session.SessionAccess;

/** {@code add_job} and its kin, for the registry. */
public final class JobFunctions {

  /** Schema of what is not for everyday use. */
  public static final String INTERNAL = "_timescaledb_functions";

  private static final int OID_FIRST = 15_850;
  private static final int INTERNAL_OID_FIRST = 15_870;

  /** What a function without a result gives. */
  public static final Object NOTHING = 0L;

  private JobFunctions() {}

  /** All functions of this package. */
  public static List<FunctionContribution> all() {
    var list = new FunctionList("public", OID_FIRST);
    declareAdd(list);
    declareAlter(list);
    list.strictly()
        .scalar(
            "delete_job",
            List.of(required("job_id", INT4)),
            VOID,
            Volatility.VOLATILE,
            (context, a, _) -> {
              SessionAccess session = writable(context, "delete_job()");
              new JobChanges(context, session).delete(id(a[0]));
              return NOTHING;
            });
    list.procedure(
        "run_job",
        List.of(required("job_id", INT4)),
        (context, a, _) -> {
          SessionAccess session = SessionAccess.of(context);
          Job job = new JobChanges(context, session).runnable(id(a[0]));
          String sql = JobCall.of(session.catalog(), job);
          Runnable restore = JobCall.configure(session.settings(), job);
          try {
            JobCall.run(session, sql);
          } finally {
            restore.run();
          }
          return null;
        });
    var internal = new FunctionList(INTERNAL, INTERNAL_OID_FIRST);
    declareWorkers(internal);
    JobHistory.declare(internal);
    internal.scalar(
        "alter_job_set_hypertable_id",
        List.of(required("job_id", INT4), required("hypertable", REGCLASS)),
        INT4,
        Volatility.VOLATILE,
        JobFunctions::setHypertable);
    var all = new ArrayList<>(list.functions());
    all.addAll(internal.functions());
    return List.copyOf(all);
  }

  private static void declareAdd(FunctionList list) {
    list.scalar(
        "add_job",
        List.of(
            required("proc", REGPROC),
            required("schedule_interval", INTERVAL),
            optional("config", JSONB, "NULL"),
            optional("initial_start", TIMESTAMPTZ, "NULL"),
            optional("scheduled", BOOL, "true"),
            optional("check_config", REGPROC, "NULL"),
            optional("fixed_schedule", BOOL, "true"),
            optional("timezone", TEXT, "NULL"),
            optional("job_name", TEXT, "NULL")),
        INT4,
        Volatility.VOLATILE,
        (context, a, _) -> {
          SessionAccess session = writable(context, "add_job()");
          return (long) new JobChanges(context, session).add(a);
        });
  }

  private static void declareAlter(FunctionList list) {
    list.table(
        "alter_job",
        List.of(
            required("job_id", INT4),
            optional("schedule_interval", INTERVAL, "NULL"),
            optional("max_runtime", INTERVAL, "NULL"),
            optional("max_retries", INT4, "NULL"),
            optional("retry_period", INTERVAL, "NULL"),
            optional("scheduled", BOOL, "NULL"),
            optional("config", JSONB, "NULL"),
            optional("next_start", TIMESTAMPTZ, "NULL"),
            optional("if_exists", BOOL, "false"),
            optional("check_config", REGPROC, "NULL"),
            optional("fixed_schedule", BOOL, "NULL"),
            optional("initial_start", TIMESTAMPTZ, "NULL"),
            optional("timezone", TEXT, "NULL"),
            optional("job_name", TEXT, "NULL"),
            optional("config_merge", JSONB, "NULL")),
        List.of(
            new OutputColumn("job_id", INT4),
            new OutputColumn("schedule_interval", INTERVAL),
            new OutputColumn("max_runtime", INTERVAL),
            new OutputColumn("max_retries", INT4),
            new OutputColumn("retry_period", INTERVAL),
            new OutputColumn("scheduled", BOOL),
            new OutputColumn("config", JSONB),
            new OutputColumn("next_start", TIMESTAMPTZ),
            new OutputColumn("check_config", TEXT),
            new OutputColumn("fixed_schedule", BOOL),
            new OutputColumn("initial_start", TIMESTAMPTZ),
            new OutputColumn("timezone", TEXT),
            new OutputColumn("application_name", NAME)),
        (context, a, _) -> {
          SessionAccess session = writable(context, "alter_job()");
          return new JobAlteration(context, session).run(a);
        });
  }

  private static void declareWorkers(FunctionList list) {
    for (String verb : List.of("start", "stop", "restart")) {
      list.scalar(
          verb + "_background_workers",
          List.of(),
          BOOL,
          Volatility.VOLATILE,
          (context, _, _) -> {
            SessionAccess session = SessionAccess.of(context);
            RoleEntry role = session.catalog().role(session.currentUser());
            if (role == null || !role.isSuperuser()) {
              throw OrreryException.of(
                  SqlState.INSUFFICIENT_PRIVILEGE,
                  "must be superuser to %s background workers",
                  verb);
            }
            JobControl scheduler = session.jobs();
            if (!verb.equals("start")) {
              scheduler.stop(session.catalog().database().oid());
            }
            if (!verb.equals("stop")) {
              scheduler.resume(session.catalog().database().oid());
            }
            return 1L;
          });
    }
  }

  private static Object setHypertable(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = writable(context, "alter_job_set_hypertable_id()");
    Job job = new JobChanges(context, session).owned(id(a[0]), "alter");
    Long hypertable = null;
    if (a[1] instanceof Long oid) {
      if (!(session.catalog().relation(oid.intValue()) instanceof TableEntry table)
          || table.hypertable() == null) {
        throw OrreryException.of(
            SqlState.TS_HYPERTABLE_NOT_EXIST, "relation with OID %d is not a hypertable", oid);
      }
      session.permissions().requireHypertable(table);
      hypertable = (long) table.hypertable().id();
    }
    new JobStore(session).replace(job.with(Job.Column.HYPERTABLE_ID, hypertable));
    return (long) job.id();
  }

  private static SessionAccess writable(EvaluationContext context, String command) {
    SessionAccess session = SessionAccess.of(context);
    session.checkWritable(command);
    return session;
  }

  static int id(@Nullable Object argument) {
    if (argument instanceof Long id) {
      return id.intValue();
    }
    throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "job ID cannot be NULL");
  }
}
