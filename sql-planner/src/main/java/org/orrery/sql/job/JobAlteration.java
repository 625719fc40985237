package org.orrery.sql.job;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.job.Job.Column;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;

/** {@code alter_job}: what is NULL stays as it is. */
final class JobAlteration {

  private static final List<SqlType> TYPES =
      List.of(
          BuiltinTypes.INT4,
          BuiltinTypes.INTERVAL,
          BuiltinTypes.INTERVAL,
          BuiltinTypes.INT4,
          BuiltinTypes.INTERVAL,
          BuiltinTypes.BOOL,
          BuiltinTypes.JSONB,
          BuiltinTypes.TIMESTAMPTZ,
          BuiltinTypes.TEXT,
          BuiltinTypes.BOOL,
          BuiltinTypes.TIMESTAMPTZ,
          BuiltinTypes.TEXT,
          BuiltinTypes.NAME);

  private final EvaluationContext context;
  private final JobStore store;
  private final JobChanges changes;

  JobAlteration(EvaluationContext context, SessionAccess session) {
    this.context = context;
    this.store = new JobStore(session);
    this.changes = new JobChanges(context, session);
  }

  /** Alters a job by the function's arguments; the one row that it gives. */
  SetFunction.Rows run(@Nullable Object[] a) {
    int id = JobFunctions.id(a[0]);
    boolean ifExists = a[8] instanceof Long flag && flag != 0;
    if (ifExists && store.locked(id) == null) {
      context.notice(Notice.notice("job " + id + " not found, skipping"));
      return new RowsOf(TYPES).add(new @Nullable Object[TYPES.size()]).rows();
    }
    Job before = changes.owned(id, "alter");
    Job after = changed(before, a);
    JobChanges.checkSchedule(after);
    // A policy that cannot run any more, as when its index is gone, can still be paused.
    boolean isKept = a[6] == null && a[9] == null && a[14] == null;
    if (!isKept || !JobFunctions.INTERNAL.equals(after.text(Column.CHECK_SCHEMA))) {
      changes.checkConfig(after);
    }
    store.replace(after);
    setNextStart(before, after, a[7]);
    return row(after);
  }

  private Job changed(Job before, @Nullable Object[] a) {
    Job job = before;
    Column[] columns = {
      Column.SCHEDULE_INTERVAL,
      Column.MAX_RUNTIME,
      Column.MAX_RETRIES,
      Column.RETRY_PERIOD,
      Column.SCHEDULED,
      Column.CONFIG
    };
    for (int i = 0; i < columns.length; i++) {
      if (a[i + 1] != null) {
        job = job.with(columns[i], a[i + 1]);
      }
    }
    job = changes.withCheck(job, a[9]);
    boolean isFixed = a[10] == null ? job.isFixed() : !JobChanges.isFalse(a[10]);
    Object initial = a[11] == null ? job.initialStart() : a[11];
    if (isFixed && initial == null) {
      initial = context.transactionMicros();
    }
    job =
        JobChanges.scheduled(
            job, isFixed, initial, a[12] == null ? job.get(Column.TIMEZONE) : a[12]);
    String name = Kernels.textOrNull(a[13]);
    if (name != null) {
      job = job.named(job.id(), name);
    }
    String merged = Kernels.textOrNull(a[14]);
    return merged == null ? job : job.with(Column.CONFIG, merged(job.config(), merged));
  }

  private static String merged(@Nullable JsonValue config, String more) {
    var members = new LinkedHashMap<String, JsonValue>();
    if (config instanceof JsonObject(var old)) {
      members.putAll(old);
    }
    if (!(JsonParser.parse(more) instanceof JsonObject(var added))) {
      throw Errors.invalidParameter("config_merge must be a JSON object");
    }
    members.putAll(added);
    return JsonObject.of(members).toText();
  }

  private void setNextStart(Job before, Job after, @Nullable Object asked) {
    if (asked instanceof Long micros) {
      if (micros == JobStatistics.NEVER) {
        throw Errors.invalidParameter("next_start cannot be -infinity");
      }
      store.setNextStart(after.id(), micros);
      return;
    }
    boolean isOther =
        !after.interval(Column.SCHEDULE_INTERVAL).equals(before.interval(Column.SCHEDULE_INTERVAL))
            || after.isFixed() != before.isFixed()
            || !Objects.equals(after.initialStart(), before.initialStart());
    JobStatistics statistics = store.statistics(after.id());
    if (isOther && statistics != null && !statistics.isRunning()) {
      long finish = statistics.number(JobStatistics.Column.LAST_FINISH);
      Long initial = after.initialStart();
      if (finish != JobStatistics.NEVER) {
        store.setNextStart(after.id(), new Schedule(after).afterSuccess(finish));
      } else if (initial != null) {
        store.setNextStart(after.id(), initial);
      }
    }
  }

  private SetFunction.Rows row(Job job) {
    JobStatistics statistics = store.statistics(job.id());
    String checkSchema = job.text(Column.CHECK_SCHEMA);
    String checkName = job.text(Column.CHECK_NAME);
    return new RowsOf(TYPES)
        .add(
            job.id(),
            job.get(Column.SCHEDULE_INTERVAL),
            job.get(Column.MAX_RUNTIME),
            job.get(Column.MAX_RETRIES),
            job.get(Column.RETRY_PERIOD),
            job.get(Column.SCHEDULED),
            job.get(Column.CONFIG),
            statistics == null ? null : (Long) statistics.nextStart(),
            checkSchema == null || checkName == null
                ? null
                : Deparser.qualifiedName(List.of(checkSchema, checkName)),
            job.get(Column.FIXED_SCHEDULE),
            job.get(Column.INITIAL_START),
            job.get(Column.TIMEZONE),
            job.get(Column.APPLICATION_NAME))
        .rows();
  }
}
