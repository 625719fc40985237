package org.orrery.sql.cagg;

import static org.orrery.data.type.BuiltinTypes.ANY;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.DATE;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMP;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.BucketFunction;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SystemTable;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.sql.timeseries.hypertable.WindowBound;

/** {@code refresh_continuous_aggregate} and the functions in views' definitions. */
public final class AggregateFunctions {

  private static final String INTERNAL = "_timescaledb_functions";
  private static final int OID_FIRST = 15_800;
  private static final int INTERNAL_OID_FIRST = 15_820;

  /** How large the batches are of a refresh that says only how many it may do. */
  private static final int BATCH_BUCKETS = 10;

  private static final List<OutputColumn> BUCKET_FUNCTION =
      List.of(
          new OutputColumn("bucket_func", TEXT),
          new OutputColumn("bucket_width", TEXT),
          new OutputColumn("bucket_origin", TEXT),
          new OutputColumn("bucket_offset", TEXT),
          new OutputColumn("bucket_timezone", TEXT),
          new OutputColumn("bucket_fixed_width", BOOL));

  private AggregateFunctions() {}

  /** All functions of this package. */
  public static List<FunctionContribution> all() {
    var list = new FunctionList("public", OID_FIRST);
    list.procedure(
        "refresh_continuous_aggregate",
        List.of(
            required("continuous_aggregate", REGCLASS),
            required("window_start", ANY),
            required("window_end", ANY),
            optional("force", BOOL, "false"),
            optional("options", JSONB, "NULL")),
        AggregateFunctions::refresh);
    var internal = new FunctionList(INTERNAL, INTERNAL_OID_FIRST);
    for (String name : List.of("cagg_watermark", "cagg_watermark_materialized")) {
      internal
          .strictly()
          .kernel(
              name,
              List.of(required("hypertable_id", INT4)),
              INT8,
              Volatility.STABLE,
              AggregateFunctions::watermark);
    }
    conversion(internal.strictly(), "to_timestamp", INT8, "unixtime_us", TIMESTAMPTZ);
    conversion(
        internal.strictly(), "to_timestamp_without_timezone", INT8, "unixtime_us", TIMESTAMP);
    conversion(internal.strictly(), "to_date", INT8, "unixtime_us", DATE);
    conversion(internal.strictly(), "to_unix_microseconds", TIMESTAMPTZ, "ts", INT8);
    AggregateValidation.declare(internal);
    internal.table(
        "cagg_get_bucket_function_info",
        List.of(required("mat_hypertable_id", INT4)),
        BUCKET_FUNCTION,
        (context, a, _) -> bucketFunction(SessionAccess.of(context), a[0]));
    internal
        .strictly()
        .scalar(
            "cagg_get_grouping_columns",
            List.of(required("cagg", REGCLASS)),
            BuiltinTypes.TEXT_ARRAY,
            Volatility.VOLATILE,
            (context, a, _) ->
                a[0] instanceof Long oid
                    ? groupingColumns(SessionAccess.of(context), oid.intValue())
                    : null);
    var all = new ArrayList<>(list.functions());
    all.addAll(internal.functions());
    return List.copyOf(all);
  }

  /** The names of the columns that an aggregate groups by, as an array. */
  private static @Nullable Object groupingColumns(SessionAccess session, int viewOid) {
    ContinuousAggregate aggregate = ContinuousAggregate.of(session, viewOid);
    var names = new ArrayList<>(List.of(aggregate.bucket().name()));
    aggregate
        .query()
        .groupTargets()
        .forEach(each -> names.add(aggregate.table().columns().get(each).name()));
    Vector array = Vector.allocate(BuiltinTypes.TEXT_ARRAY.kind(), 1);
    RowWriter.put(BuiltinTypes.TEXT_ARRAY, names, array, 0);
    return array.get(0);
  }

  private static SetFunction.Rows bucketFunction(SessionAccess session, @Nullable Object id) {
    var rows = new RowsOf(BUCKET_FUNCTION.stream().map(OutputColumn::type).toList());
    for (ContinuousAggregateEntry each : session.catalog().continuousAggregates()) {
      if (session.catalog().relation(each.tableOid()) instanceof TableEntry table
          && Long.valueOf(ContinuousAggregate.idOf(table)).equals(id)) {
        BucketFunction bucket = each.bucket();
        rows.add(
            bucket.signature(),
            bucket.width(),
            bucket.origin(),
            bucket.offset(),
            bucket.timezone(),
            bucket.isFixed());
      }
    }
    return rows.rows();
  }

  private static void conversion(
      FunctionList list, String name, SqlType from, String argument, SqlType to) {
    ScalarKernel kernel =
        (_, arguments, selection, count, result) -> {
          for (int i = 0; i < count; i++) {
            int row = selection == null ? i : selection[i];
            if (arguments[0].isNull(row)) {
              result.setNull(row);
            } else {
              long value = ((LongVector) arguments[0]).getLong(row);
              if (from == INT8 && value != InternalTime.MIN && value < Timestamps.MIN) {
                throw Timestamps.outOfRange();
              }
              ((LongVector) result).setLong(row, InternalTime.value(to, value));
            }
          }
        };
    list.kernel(name, List.of(required(argument, from)), to, Volatility.IMMUTABLE, kernel);
  }

  private static @Nullable Object refresh(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    SessionAccess session = SessionAccess.of(context);
    session.checkWritable("refresh_continuous_aggregate()");
    if (a[0] == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid continuous aggregate");
    }
    session.finishLoading();
    int oid = ((Long) a[0]).intValue();
    SqlType time = ContinuousAggregate.of(session, oid).time();
    session.permissions().requireHypertable(ContinuousAggregate.of(session, oid).table());
    var window =
        new Window(
            WindowBound.of(context, time, a[1], types[1], InternalTime.MIN),
            WindowBound.of(context, time, a[2], types[2], InternalTime.MAX));
    boolean isForced = a[3] instanceof Long flag && flag != 0;
    JobConfig options = a[4] == null ? JobConfig.EMPTY : JobConfig.of(a[4]);
    new AggregateRefresh(session, oid).run(window, options(options, isForced), false);
    return null;
  }

  /** The options of a refresh as users and policies write them. */
  public static RefreshOptions options(JobConfig config, boolean isForced) {
    long batchesMax = count(config, "max_batches_per_execution");
    return new RefreshOptions(
        isForced,
        batchesMax > 0 && !config.has("buckets_per_batch")
            ? BATCH_BUCKETS
            : count(config, "buckets_per_batch"),
        batchesMax,
        config.isOn("refresh_newest_first", true));
  }

  private static long count(JobConfig config, String key) {
    Long count = config.numberOrNull(key);
    if (count != null && count < 0) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "invalid %s", key.replace('_', ' '))
          .withDetail(key + ": " + count)
          .withHint("The " + key.replace('_', ' ') + " should be greater than or equal to zero.");
    }
    return count == null ? 0 : count;
  }

  /** The watermark as the statement's snapshot sees it, like the rows below it. */
  private static void watermark(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    ExecutionContext execution = context.session(ExecutionContext.class);
    boolean isKnown = false;
    int known = 0;
    long watermark = InternalTime.MIN;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (arguments[0].isNull(row)) {
        result.setNull(row);
        continue;
      }
      int id = (int) ((LongVector) arguments[0]).getLong(row);
      if (!isKnown || id != known) {
        watermark = execution.once("watermark " + id, () -> watermark(execution, id));
        isKnown = true;
        known = id;
      }
      ((LongVector) result).setLong(row, watermark);
    }
  }

  private static long watermark(ExecutionContext execution, int id) {
    SessionAccess session = SessionAccess.of(execution);
    List<SystemTable.Row> rows = StateTable.watermarks(session).about(id, execution.snapshot());
    if (!rows.isEmpty()) {
      return rows.getLast().number(1);
    }
    // A snapshot may be older than the aggregate.
    for (Relation each : session.catalog().relations()) {
      if (each instanceof TableEntry table
          && table.hypertable() != null
          && table.hypertable().id() == id
          && session.catalog().aggregateKeptIn(table.oid()) != null) {
        return AggregateSql.first(Tracking.timeColumn(table).type());
      }
    }
    throw OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "invalid materialized hypertable ID: %d", id);
  }
}
