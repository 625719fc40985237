package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.NUMERIC;
import static org.orrery.data.type.BuiltinTypes.OID;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.statistics.StatementCounters;
import org.orrery.sql.statistics.StatementStatistics;

/** {@code pg_stat_statements}: what of a statement is not counted is 0. */
final class StatementFunctions {

  private static final String HIDDEN = "<insufficient privilege>";

  /** The unit of temporary files, as {@code block_size} shows it. */
  private static final int BLOCK_BYTES = 8192;

  private static final List<OutputColumn> COLUMNS =
      List.of(
          new OutputColumn("userid", OID),
          new OutputColumn("dbid", OID),
          new OutputColumn("toplevel", BOOL),
          new OutputColumn("queryid", INT8),
          new OutputColumn("query", TEXT),
          new OutputColumn("plans", INT8),
          new OutputColumn("total_plan_time", FLOAT8),
          new OutputColumn("min_plan_time", FLOAT8),
          new OutputColumn("max_plan_time", FLOAT8),
          new OutputColumn("mean_plan_time", FLOAT8),
          new OutputColumn("stddev_plan_time", FLOAT8),
          new OutputColumn("calls", INT8),
          new OutputColumn("total_exec_time", FLOAT8),
          new OutputColumn("min_exec_time", FLOAT8),
          new OutputColumn("max_exec_time", FLOAT8),
          new OutputColumn("mean_exec_time", FLOAT8),
          new OutputColumn("stddev_exec_time", FLOAT8),
          new OutputColumn("rows", INT8),
          new OutputColumn("shared_blks_hit", INT8),
          new OutputColumn("shared_blks_read", INT8),
          new OutputColumn("shared_blks_dirtied", INT8),
          new OutputColumn("shared_blks_written", INT8),
          new OutputColumn("local_blks_hit", INT8),
          new OutputColumn("local_blks_read", INT8),
          new OutputColumn("local_blks_dirtied", INT8),
          new OutputColumn("local_blks_written", INT8),
          new OutputColumn("temp_blks_read", INT8),
          new OutputColumn("temp_blks_written", INT8),
          new OutputColumn("blk_read_time", FLOAT8),
          new OutputColumn("blk_write_time", FLOAT8),
          new OutputColumn("temp_blk_read_time", FLOAT8),
          new OutputColumn("temp_blk_write_time", FLOAT8),
          new OutputColumn("wal_records", INT8),
          new OutputColumn("wal_fpi", INT8),
          new OutputColumn("wal_bytes", NUMERIC),
          new OutputColumn("jit_functions", INT8),
          new OutputColumn("jit_generation_time", FLOAT8),
          new OutputColumn("jit_inlining_count", INT8),
          new OutputColumn("jit_inlining_time", FLOAT8),
          new OutputColumn("jit_optimization_count", INT8),
          new OutputColumn("jit_optimization_time", FLOAT8),
          new OutputColumn("jit_emission_count", INT8),
          new OutputColumn("jit_emission_time", FLOAT8));

  private static final List<OutputColumn> INFO =
      List.of(new OutputColumn("dealloc", INT8), new OutputColumn("stats_reset", TIMESTAMPTZ));

  private StatementFunctions() {}

  static void declare(FunctionList list) {
    list.table(
        "pg_stat_statements",
        List.of(required("showtext", BOOL)),
        COLUMNS,
        (context, arguments, _) -> rows(context, arguments[0]));
    list.table(
        "pg_stat_statements_info",
        List.of(),
        INFO,
        (context, _, _) -> {
          StatementStatistics statistics = statistics(context);
          return new RowsOf(types(INFO))
              .add(statistics.evictions(), statistics.resetMicros())
              .rows();
        });
    list.scalar(
        "pg_stat_statements_reset",
        List.of(
            optional("userid", OID, "0"),
            optional("dbid", OID, "0"),
            optional("queryid", INT8, "0")),
        VOID,
        Volatility.VOLATILE,
        (context, arguments, _) -> {
          reset(context, arguments);
          return 0L;
        });
  }

  private static StatementStatistics statistics(EvaluationContext context) {
    return context.session(ServerStatistics.class).statements();
  }

  private static List<SqlType> types(List<OutputColumn> columns) {
    return columns.stream().map(OutputColumn::type).toList();
  }

  private static SetFunction.Rows rows(EvaluationContext context, @Nullable Object isWithText) {
    var rows = new RowsOf(types(COLUMNS));
    if (isWithText != null) {
      SessionInfo asking = SessionInfo.of(context);
      statistics(context)
          .all()
          .forEach((key, each) -> rows.add(row(asking, key, each, isWithText.equals(1L))));
    }
    return rows.rows();
  }

  private static @Nullable Object[] row(
      SessionInfo asking,
      StatementStatistics.Key key,
      StatementCounters statement,
      boolean isWithText) {
    boolean isSeen = asking.maySee(key.userOid());
    StatementCounters.Counts counts = statement.counts();
    var row = new ArrayList<@Nullable Object>();
    row.add(key.userOid());
    row.add(key.databaseOid());
    row.add(true);
    row.add(isSeen ? key.queryId() : null);
    String text = isSeen ? statement.text() : HIDDEN;
    row.add(isWithText ? text : null);
    while (!COLUMNS.get(row.size()).name().equals("calls")) {
      row.add(0);
    }
    row.add(counts.calls());
    row.add(counts.total());
    row.add(counts.least());
    row.add(counts.most());
    row.add(counts.mean());
    row.add(counts.deviation());
    row.add(counts.rows());
    while (!COLUMNS.get(row.size()).name().equals("temp_blks_read")) {
      row.add(0);
    }
    row.add(Math.ceilDiv(counts.files().readBytes(), BLOCK_BYTES));
    row.add(Math.ceilDiv(counts.files().writtenBytes(), BLOCK_BYTES));
    while (row.size() < COLUMNS.size()) {
      row.add(COLUMNS.get(row.size()).type() == NUMERIC ? "0" : 0);
    }
    return row.toArray();
  }

  private static void reset(EvaluationContext context, @Nullable Object[] arguments) {
    if (arguments[0] == null || arguments[1] == null || arguments[2] == null) {
      return;
    }
    int user = ((Number) arguments[0]).intValue();
    int database = ((Number) arguments[1]).intValue();
    long query = ((Number) arguments[2]).longValue();
    if (user == 0 && database == 0 && query == 0) {
      statistics(context).reset(context.clock().wallMicros());
      return;
    }
    statistics(context)
        .forget(
            key ->
                (user == 0 || key.userOid() == user)
                    && (database == 0 || key.databaseOid() == database)
                    && (query == 0 || key.queryId() == query));
  }
}
