package org.orrery.sql.pgcatalog.timescale;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Interval;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobHistory;
import org.orrery.sql.job.JobStatistics;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.storage.api.Snapshot;

/** Background jobs, what became of them and their history. */
final class JobViews {

  private static final String INFORMATION = "timescaledb_information.";

  private JobViews() {}

  static void addTo(Fillers to) {
    to.session(INFORMATION + "jobs", JobViews::jobs);
    to.session(INFORMATION + "job_stats", JobViews::statistics);
    to.session(INFORMATION + "job_errors", (context, rows) -> runs(context, rows, true));
    to.session(INFORMATION + "job_history", (context, rows) -> runs(context, rows, false));
    to.session("timescaledb_experimental.policies", JobViews::policies);
    to.session("_timescaledb_config.bgw_job", JobViews::configuration);
    to.session("_timescaledb_internal.bgw_policy_chunk_stats", JobViews::reordered);
  }

  private static void reordered(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    List<Integer> jobs = store(context).jobs(snapshot(context)).stream().map(Job::id).toList();
    for (ChunkEntry entry : catalog.all(ChunkEntry.class)) {
      ChunkEntry.Reordering runs = entry.reordering();
      ChunkRelation chunk = catalog.chunkOf(entry.oid());
      if (runs != null && chunk != null && jobs.contains(runs.jobId())) {
        rows.row()
            .set("job_id", runs.jobId())
            .set("chunk_id", chunk.info().number())
            .set("num_times_job_run", runs.runCount())
            .set("last_time_job_run", runs.lastMicros());
      }
    }
  }

  private static JobStore store(EvaluationContext context) {
    return new JobStore(SessionAccess.of(context));
  }

  /** What the statement sees. */
  private static Snapshot snapshot(EvaluationContext context) {
    return context.session(ExecutionContext.class).snapshot();
  }

  private static Map<Integer, JobStatistics> statisticsById(EvaluationContext context) {
    Map<Integer, JobStatistics> all = new HashMap<>();
    store(context).statistics(snapshot(context)).forEach(each -> all.put(each.jobId(), each));
    return all;
  }

  private static Map<Integer, TableEntry> hypertables(Catalog catalog) {
    Map<Integer, TableEntry> all = new HashMap<>();
    HypertableViews.hypertables(catalog)
        .forEach(each -> all.put(each.hypertable().id(), each.table()));
    return all;
  }

  /** Columns whose names are the table's, from a job's row. */
  private static RowWriter set(RowWriter row, Job job, Job.Column... columns) {
    for (Job.Column column : columns) {
      row.set(column.name().toLowerCase(Locale.ROOT), shown(job.get(column)));
    }
    return row;
  }

  private static @Nullable Object shown(@Nullable Object value) {
    return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value;
  }

  private static void jobs(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    Map<Integer, TableEntry> hypertables = hypertables(catalog);
    Map<Integer, JobStatistics> statistics = statisticsById(context);
    for (Job job : store(context).jobs(snapshot(context))) {
      JobStatistics about = statistics.get(job.id());
      set(
              rows.row().set("job_id", job.id()),
              job,
              Job.Column.APPLICATION_NAME,
              Job.Column.SCHEDULE_INTERVAL,
              Job.Column.MAX_RUNTIME,
              Job.Column.MAX_RETRIES,
              Job.Column.RETRY_PERIOD,
              Job.Column.PROC_SCHEMA,
              Job.Column.PROC_NAME,
              Job.Column.OWNER,
              Job.Column.SCHEDULED,
              Job.Column.FIXED_SCHEDULE,
              Job.Column.CONFIG,
              Job.Column.INITIAL_START,
              Job.Column.CHECK_SCHEMA,
              Job.Column.CHECK_NAME)
          .set("next_start", about == null ? job.initialStart() : (Long) about.nextStart());
      TableEntry table = hypertables.get(job.hypertableId());
      ContinuousAggregateEntry aggregate =
          table == null ? null : catalog.aggregateKeptIn(table.oid());
      hypertable(rows, catalog, aggregate == null ? table : catalog.relation(aggregate.oid()));
    }
  }

  /** What a job is for; a policy of a continuous aggregate has the name that users know. */
  private static void hypertable(RowWriter row, Catalog catalog, @Nullable Relation table) {
    if (table != null) {
      row.set("hypertable_schema", SqlNames.schema(catalog, table.schemaOid()))
          .set("hypertable_name", table.name());
    }
  }

  private static void statistics(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    Map<Integer, TableEntry> hypertables = hypertables(catalog);
    Map<Integer, JobStatistics> statistics = statisticsById(context);
    for (Job job : store(context).jobs(snapshot(context))) {
      JobStatistics about = statistics.get(job.id());
      if (about == null) {
        continue;
      }
      long start = about.number(JobStatistics.Column.LAST_START);
      long finish = about.number(JobStatistics.Column.LAST_FINISH);
      boolean hasEnded = finish != JobStatistics.NEVER;
      boolean isSuccess = about.number(JobStatistics.Column.LAST_RUN_SUCCESS) != 0;
      rows.row()
          .set("job_id", job.id())
          .set("last_run_started_at", start)
          .set("last_successful_finish", about.number(JobStatistics.Column.LAST_SUCCESSFUL_FINISH))
          .set("last_run_status", hasEnded ? isSuccess ? "Success" : "Failed" : null)
          .set(
              "job_status",
              about.isRunning() ? "Running" : job.isScheduled() ? "Scheduled" : "Paused")
          .set("last_run_duration", hasEnded ? new Interval(0, 0, finish - start) : null)
          .set("next_start", job.isScheduled() ? (Long) about.nextStart() : null)
          .set("total_runs", about.number(JobStatistics.Column.TOTAL_RUNS))
          .set("total_successes", about.number(JobStatistics.Column.TOTAL_SUCCESSES))
          .set("total_failures", about.number(JobStatistics.Column.TOTAL_FAILURES));
      hypertable(rows, catalog, hypertables.get(job.hypertableId()));
    }
  }

  /** Runs of jobs whose owner the user may act for. */
  private static void runs(EvaluationContext context, RowWriter rows, boolean failuresOnly) {
    SessionInfo session = SessionInfo.of(context);
    // The database's owner sees all jobs.
    boolean seesAll =
        session.permissions().hasPrivilegesOf(session.catalog().database().ownerOid());
    Map<Integer, Job> jobs = new HashMap<>();
    store(context).jobs(snapshot(context)).forEach(job -> jobs.put(job.id(), job));
    List<SystemTable.Row> runs = store(context).runs(snapshot(context));
    for (SystemTable.Row run : runs) {
      Job job = jobs.get((int) run.number(1));
      boolean isSuccess = JobHistory.isSuccess(run);
      boolean isVisible =
          seesAll || (job != null && session.permissions().hasPrivilegesOf(job.ownerOid()));
      if (!isVisible || (failuresOnly && isSuccess) || !rows.wants("job_id", (int) run.number(1))) {
        continue;
      }
      JsonObject data = object(JsonParser.parse(String.valueOf(shown(run.values().get(6)))));
      JsonObject about = object(data.members().get("job"));
      JsonObject error = object(data.members().get("error_data"));
      JsonValue config = about.members().get("config");
      rows.row()
          .set("job_id", run.number(1))
          .set("proc_schema", text(about, "proc_schema"))
          .set("proc_name", text(about, "proc_name"))
          .set("pid", run.values().get(2))
          .set("start_time", run.number(3))
          .set("finish_time", run.values().get(4))
          .set("sqlerrcode", text(error, "sqlerrcode"))
          .set("err_message", text(error, "message"));
      if (!failuresOnly) {
        rows.set("id", run.number(0))
            .set("succeeded", run.values().get(5))
            .set("config", config == null ? null : config.toText());
      }
    }
  }

  private static JsonObject object(@Nullable JsonValue value) {
    return value instanceof JsonObject object ? object : JsonObject.of(Map.of());
  }

  private static @Nullable String text(JsonObject object, String key) {
    return object.members().get(key) instanceof JsonString(var text) ? text : null;
  }

  private static void policies(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    Map<Integer, TableEntry> hypertables = hypertables(catalog);
    for (Job job : store(context).jobs(snapshot(context))) {
      TableEntry table = hypertables.get(job.hypertableId());
      var aggregate = table == null ? null : catalog.aggregateKeptIn(table.oid());
      var view = aggregate == null ? null : catalog.relation(aggregate.oid());
      if (table == null || view == null) {
        continue;
      }
      set(
              rows.row(),
              job,
              Job.Column.SCHEDULE_INTERVAL,
              Job.Column.PROC_SCHEMA,
              Job.Column.PROC_NAME,
              Job.Column.CONFIG)
          .set("relation_name", view.name())
          .set("relation_schema", SqlNames.schema(catalog, view.schemaOid()));
      hypertable(rows, catalog, table);
    }
  }

  /** Where the jobs were in older releases. */
  private static void configuration(EvaluationContext context, RowWriter rows) {
    for (Job job : store(context).jobs(snapshot(context))) {
      set(rows.row(), job, Job.Column.values());
    }
  }
}
