package org.orrery.sql.job;

import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.required;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.data.Interval;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.storage.api.Snapshot;

/**
 * Keeps the history of runs from growing for ever: the body of a job that comes with the server.
 */
public final class JobHistory {

  private static final String NAME = "policy_job_stat_history_retention";

  private static final int ID = 3;
  private static final Long RUNS_MAX = 1_000L;

  private static final int START = 3;
  private static final int SUCCEEDED = 5;

  private JobHistory() {}

  /** The job that comes with the server: once in six hours. */
  public static Job job() {
    Interval interval = new Interval(0, 0, 6 * Timestamps.HOUR);
    JobConfig config =
        JobConfig.EMPTY
            .with("drop_after", new Interval(1, 0, 0), FormatSettings.DEFAULT)
            .with("max_successes_per_job", RUNS_MAX, FormatSettings.DEFAULT)
            .with("max_failures_per_job", RUNS_MAX, FormatSettings.DEFAULT);
    return Job.of(NAME, SystemSchemas.POSTGRES_ROLE, interval)
        .named(ID, "Job History Log Retention Policy")
        .with(Job.Column.FIXED_SCHEDULE, true)
        .with(Job.Column.INITIAL_START, 0L)
        .with(Job.Column.CONFIG, config.toJsonb())
        .with(Job.Column.CHECK_SCHEMA, JobFunctions.INTERNAL)
        .with(Job.Column.CHECK_NAME, NAME + "_check");
  }

  /** Whether a run is known to have succeeded; a row that a user has written may not say. */
  public static boolean isSuccess(SystemTable.Row run) {
    return run.values().get(SUCCEEDED) instanceof Long flag && flag != 0;
  }

  static void declare(FunctionList list) {
    list.procedure(
        NAME,
        List.of(required("job_id", INT4), required("config", JSONB)),
        (context, a, _) -> {
          trim(context, JobConfig.of(a[1]));
          return null;
        });
    list.scalar(
        NAME + "_check",
        List.of(required("config", JSONB)),
        VOID,
        Volatility.VOLATILE,
        (context, a, _) -> {
          JobConfig config = JobConfig.of(a[0]);
          config.interval("drop_after");
          config.number("max_successes_per_job");
          config.number("max_failures_per_job");
          return JobFunctions.NOTHING;
        });
  }

  private static void trim(EvaluationContext context, JobConfig config) {
    SessionAccess session = SessionAccess.of(context);
    Relation history =
        Objects.requireNonNull(
            session.catalog().relation(SystemSchemas.TIMESCALEDB_INTERNAL, "bgw_job_stat_history"));
    session
        .permissions()
        .require(SecuredObject.of(session.catalog(), history), Privilege.DELETE.bit());
    var store = new JobStore(session);
    Interval age = config.interval("drop_after");
    long oldest =
        TimeArithmetic.plus(
            context.transactionMicros(),
            new Interval(-age.months(), -age.days(), -age.micros()),
            context.format().timeZone());
    long successes = config.number("max_successes_per_job");
    long failures = config.number("max_failures_per_job");
    Snapshot newest = store.newest();
    List<SystemTable.Row> runs = new ArrayList<>(store.runs(newest));
    runs.sort((a, b) -> Long.compare(b.number(0), a.number(0)));
    record Kind(long job, boolean isSuccess) {}
    Map<Kind, Integer> counts = new HashMap<>();
    var old = new ArrayList<SystemTable.Row>();
    for (SystemTable.Row run : runs) {
      boolean isSuccess = isSuccess(run);
      int count = counts.merge(new Kind(run.number(1), isSuccess), 1, Integer::sum);
      if (run.number(START) < oldest || count > (isSuccess ? successes : failures)) {
        old.add(run);
      }
    }
    store.deleteRuns(old, newest);
  }
}
