package org.orrery.sql.catalog;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGROLE;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/**
 * The tables of background jobs, their statistics and their history. They are ordinary tables, so a
 * job commits together with its subject.
 */
public final class JobTables {

  /** The jobs. */
  public static final int JOB = 14_100;

  /** What became of each job so far. */
  public static final int STATISTICS = 14_122;

  /** Runs that are over. */
  public static final int HISTORY = 14_123;

  /** Numbers of jobs. */
  public static final int JOB_IDS = 14_150;

  /** Numbers of runs. */
  public static final int HISTORY_IDS = 14_151;

  /** {@code _timescaledb_config.bgw_job}, the jobs under their former name. */
  public static final int FORMER_JOB = 14_121;

  /** Jobs below come with the server. */
  public static final int FIRST_ID = 1_000;

  static final List<CatalogEntry> ALL =
      List.of(
          new Columns()
              .withDefault(INT4, "id", "nextval('" + JOB_IDS + "'::regclass)")
              .required(NAME, "application_name")
              .required(INTERVAL, "schedule_interval", "max_runtime")
              .required(INT4, "max_retries")
              .required(INTERVAL, "retry_period")
              .required(NAME, "proc_schema", "proc_name")
              .withDefault(REGROLE, "owner", "(quote_ident((CURRENT_ROLE)::text))::regrole")
              .withDefault(BOOL, "scheduled", "true")
              .withDefault(BOOL, "fixed_schedule", "true")
              .optional(TIMESTAMPTZ, "initial_start")
              .optional(INT4, "hypertable_id")
              .optional(JSONB, "config")
              .optional(NAME, "check_schema", "check_name")
              .optional(TEXT, "timezone")
              .table(JOB, SystemSchemas.TIMESCALEDB_CATALOG, "bgw_job"),
          new Columns()
              .required(INT4, "job_id")
              .required(
                  TIMESTAMPTZ, "last_start", "last_finish", "next_start", "last_successful_finish")
              .required(BOOL, "last_run_success")
              .required(INT8, "total_runs")
              .required(INTERVAL, "total_duration", "total_duration_failures")
              .required(INT8, "total_successes", "total_failures", "total_crashes")
              .required(INT4, "consecutive_failures", "consecutive_crashes", "flags")
              .table(STATISTICS, SystemSchemas.TIMESCALEDB_INTERNAL, "bgw_job_stat"),
          new Columns()
              .withDefault(INT8, "id", "nextval('" + HISTORY_IDS + "'::regclass)")
              .required(INT4, "job_id")
              .optional(INT4, "pid")
              .required(TIMESTAMPTZ, "execution_start")
              .optional(TIMESTAMPTZ, "execution_finish")
              .optional(BOOL, "succeeded")
              .optional(JSONB, "data")
              .table(HISTORY, SystemSchemas.TIMESCALEDB_INTERNAL, "bgw_job_stat_history"),
          sequence(JOB_IDS, SystemSchemas.TIMESCALEDB_CATALOG, "bgw_job_id_seq", INT4, FIRST_ID),
          sequence(
              HISTORY_IDS,
              SystemSchemas.TIMESCALEDB_INTERNAL,
              "bgw_job_stat_history_id_seq",
              INT8,
              1));

  /** Their rows are where their OIDs say: user tables get greater numbers. */
  static final List<Long> STORAGES =
      List.of((long) JOB, (long) STATISTICS, (long) HISTORY, (long) JOB_IDS, (long) HISTORY_IDS);

  private JobTables() {}

  private static SequenceEntry sequence(
      int oid, int schemaOid, String name, SqlType type, long start) {
    long max = type == BuiltinTypes.INT4 ? Integer.MAX_VALUE : Long.MAX_VALUE;
    return new SequenceEntry(
        oid,
        schemaOid,
        name,
        SystemSchemas.POSTGRES_ROLE,
        type,
        start,
        start,
        1,
        1,
        max,
        1,
        false,
        oid,
        0,
        0,
        SequenceEntry.NO_IDENTITY,
        0);
  }

  /** Columns of a table, in order. */
  private static final class Columns {

    private final List<ColumnEntry> columns = new ArrayList<>();

    Columns required(SqlType type, String... names) {
      return add(type, true, names);
    }

    Columns withDefault(SqlType type, String name, String sql) {
      columns.add(
          new ColumnEntry(columns.size() + 1, name, type, -1, true, null, null).withDefault(sql));
      return this;
    }

    Columns optional(SqlType type, String... names) {
      return add(type, false, names);
    }

    private Columns add(SqlType type, boolean isNotNull, String... names) {
      for (String name : names) {
        columns.add(new ColumnEntry(columns.size() + 1, name, type, -1, isNotNull, null, null));
      }
      return this;
    }

    TableEntry table(int oid, int schemaOid, String name) {
      return new TableEntry(
          oid,
          schemaOid,
          name,
          SystemSchemas.POSTGRES_ROLE,
          oid,
          1,
          columns,
          columns.size(),
          List.of(),
          null);
    }
  }
}
