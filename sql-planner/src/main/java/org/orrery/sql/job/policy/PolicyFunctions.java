package org.orrery.sql.job.policy;

import static org.orrery.data.type.BuiltinTypes.ANY;
import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.job.JobFunctions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;

/** The functions that add, remove and are policies, for the registry. */
public final class PolicyFunctions {

  private static final int OID_FIRST = 15_900;
  private static final int INTERNAL_OID_FIRST = 15_930;

  private PolicyFunctions() {}

  /** All functions of this package. */
  public static List<FunctionContribution> all() {
    var list = new FunctionList("public", OID_FIRST);
    declareRetention(list);
    declareColumnstore(list);
    declareRefresh(list);
    declareReorder(list);
    var internal = new FunctionList(JobFunctions.INTERNAL, INTERNAL_OID_FIRST);
    body(internal, "policy_retention", RetentionPolicy::run, RetentionPolicy::check);
    body(internal, "policy_compression", ColumnstorePolicy::run, ColumnstorePolicy::check);
    body(internal, "policy_recompression", ColumnstorePolicy::run, ColumnstorePolicy::check);
    body(internal, "policy_refresh_continuous_aggregate", RefreshPolicy::run, RefreshPolicy::check);
    body(internal, "policy_reorder", ReorderPolicy::run, ReorderPolicy::check);
    internal
        .strictly()
        .scalar(
            "subtract_integer_from_now",
            List.of(required("hypertable_relid", REGCLASS), required("lag", INT8)),
            INT8,
            Volatility.STABLE,
            (context, a, _) -> beforeNow(SessionAccess.of(context), a[0], a[1]));
    internal.procedure(
        "policy_compression_execute",
        List.of(
            required("job_id", INT4),
            required("htid", INT4),
            required("lag", ANYELEMENT),
            required("maxchunks", INT4),
            required("verbose_log", BOOL),
            required("recompress_enabled", BOOL),
            required("reindex_enabled", BOOL),
            required("use_creation_time", BOOL)),
        (context, a, types) -> {
          if (!types[2].isInteger() && types[2] != INTERVAL) {
            throw OrreryException.of(
                SqlState.INVALID_PARAMETER_VALUE, "lag must be an interval or an integer");
          }
          checkWritable(context, "policy_compression_execute()");
          ColumnstorePolicy.run(context, a);
          return null;
        });
    var all = new ArrayList<>(list.functions());
    all.addAll(internal.functions());
    all.addAll(ExperimentalPolicies.functions());
    return List.copyOf(all);
  }

  /** What time it was a while ago on a hypertable whose time is a number. */
  private static @Nullable Object beforeNow(
      SessionAccess session, @Nullable Object oid, @Nullable Object lag) {
    TableEntry table = Hypertables.hypertable(session, oid);
    if (!(lag instanceof Long back)) {
      return null;
    }
    var target = new PolicyTarget(table, table.name());
    long now = target.integerNow(session);
    long most = target.time().integerMax();
    if (back < 0 ? now > most + back : now < ~most + back) {
      throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "integer time overflow");
    }
    return now - back;
  }

  /** The procedure that is a policy's body, and the function that checks its configuration. */
  private static void body(
      FunctionList list,
      String name,
      BiConsumer<EvaluationContext, JobConfig> run,
      BiConsumer<SessionAccess, JobConfig> check) {
    body(list, name, (context, _, config) -> run.accept(context, config), check);
  }

  /** What a policy does in a run of a job. */
  private interface Run {
    void accept(EvaluationContext context, int jobId, JobConfig config);
  }

  private static void body(
      FunctionList list, String name, Run run, BiConsumer<SessionAccess, JobConfig> check) {
    list.procedure(
        name,
        List.of(required("job_id", INT4), required("config", JSONB)),
        (context, a, _) -> {
          checkWritable(context, name + "()");
          run.accept(context, a[0] instanceof Long id ? id.intValue() : 0, JobConfig.of(a[1]));
          return null;
        });
    list.scalar(
        name + "_check",
        List.of(required("config", JSONB)),
        VOID,
        Volatility.VOLATILE,
        (context, a, _) -> {
          check.accept(SessionAccess.of(context), JobConfig.of(a[0]));
          return JobFunctions.NOTHING;
        });
  }

  private static void declareRetention(FunctionList list) {
    list.scalar(
        "add_retention_policy",
        aged("relation", "drop_after", "drop_created_before"),
        INT4,
        Volatility.VOLATILE,
        (context, a, types) -> {
          checkWritable(context, "add_retention_policy()");
          return a[0] == null || a[2] == null ? null : RetentionPolicy.add(context, a, types);
        });
    removal(list, "remove_retention_policy", "relation", VOID, PolicyKind.RETENTION);
  }

  /** The parameters of a policy for chunks of some age. */
  private static List<Parameter> aged(String relation, String byTime, String byCreation) {
    return List.of(
        required(relation, REGCLASS),
        optional(byTime, ANY, "NULL"),
        optional("if_not_exists", BOOL, "false"),
        optional("schedule_interval", INTERVAL, "NULL"),
        optional("initial_start", TIMESTAMPTZ, "NULL"),
        optional("timezone", TEXT, "NULL"),
        optional(byCreation, INTERVAL, "NULL"));
  }

  /**
   * The parameters of the columnstore's policy, with an argument of older releases that means
   * nothing.
   */
  private static List<Parameter> converting(String byTime, String byCreation) {
    var parameters = new ArrayList<>(aged("hypertable", byTime, byCreation));
    parameters.add(optional("hypercore_use_access_method", BOOL, "NULL"));
    return parameters;
  }

  private static void declareColumnstore(FunctionList list) {
    list.scalar(
        "add_compression_policy",
        converting("compress_after", "compress_created_before"),
        INT4,
        Volatility.VOLATILE,
        (context, a, types) -> {
          checkWritable(context, "add_compression_policy()");
          return a[0] == null || a[2] == null ? null : ColumnstorePolicy.add(context, a, types);
        });
    list.procedure(
        "add_columnstore_policy",
        converting("after", "created_before"),
        (context, a, types) -> {
          checkWritable(context, "add_columnstore_policy()");
          return a[0] == null || a[2] == null ? null : ColumnstorePolicy.add(context, a, types);
        });
    removal(list, "remove_compression_policy", "hypertable", BOOL, PolicyKind.COLUMNSTORE);
    list.procedure(
        "remove_columnstore_policy",
        List.of(required("hypertable", REGCLASS), optional("if_exists", BOOL, "false")),
        (context, a, _) ->
            remove(context, "remove_columnstore_policy()", PolicyKind.COLUMNSTORE, a[0], a[1]));
  }

  private static void declareRefresh(FunctionList list) {
    list.scalar(
        "add_continuous_aggregate_policy",
        List.of(
            required("continuous_aggregate", REGCLASS),
            required("start_offset", ANY),
            required("end_offset", ANY),
            required("schedule_interval", INTERVAL),
            optional("if_not_exists", BOOL, "false"),
            optional("initial_start", TIMESTAMPTZ, "NULL"),
            optional("timezone", TEXT, "NULL"),
            optional("include_tiered_data", BOOL, "NULL"),
            optional("buckets_per_batch", INT4, "NULL"),
            optional("max_batches_per_execution", INT4, "NULL"),
            optional("refresh_newest_first", BOOL, "NULL")),
        INT4,
        Volatility.VOLATILE,
        (context, a, types) -> {
          checkWritable(context, "add_continuous_aggregate_policy()");
          return RefreshPolicy.add(context, a, types);
        });
    list.scalar(
        "remove_continuous_aggregate_policy",
        List.of(
            required("continuous_aggregate", REGCLASS),
            optional("if_not_exists", BOOL, "false"),
            optional("if_exists", BOOL, "NULL")),
        VOID,
        Volatility.VOLATILE,
        (context, a, _) -> {
          RefreshPolicy.target(SessionAccess.of(context), a[0]);
          remove(
              context,
              "remove_continuous_aggregate_policy()",
              PolicyKind.REFRESH,
              a[0],
              a[2] == null ? a[1] : a[2]);
          return JobFunctions.NOTHING;
        });
  }

  private static void declareReorder(FunctionList list) {
    list.scalar(
        "add_reorder_policy",
        List.of(
            required("hypertable", REGCLASS),
            required("index_name", NAME),
            optional("if_not_exists", BOOL, "false"),
            optional("initial_start", TIMESTAMPTZ, "NULL"),
            optional("timezone", TEXT, "NULL")),
        INT4,
        Volatility.VOLATILE,
        (context, a, _) -> {
          checkWritable(context, "add_reorder_policy()");
          return a[0] == null || a[1] == null || a[2] == null
              ? null
              : ReorderPolicy.add(context, a);
        });
    removal(list, "remove_reorder_policy", "hypertable", VOID, PolicyKind.REORDER);
    list.scalar(
        "reorder_chunk",
        List.of(
            required("chunk", REGCLASS),
            optional("index", REGCLASS, "NULL"),
            optional("verbose", BOOL, "false")),
        VOID,
        Volatility.VOLATILE,
        (context, a, _) -> {
          checkWritable(context, "reorder_chunk()");
          ReorderPolicy.reorder(context, a);
          return JobFunctions.NOTHING;
        });
  }

  private static void removal(
      FunctionList list, String name, String relation, SqlType result, PolicyKind kind) {
    list.strictly()
        .scalar(
            name,
            List.of(required(relation, REGCLASS), optional("if_exists", BOOL, "false")),
            result,
            Volatility.VOLATILE,
            (context, a, _) -> {
              boolean isAny = remove(context, name + "()", kind, a[0], a[1]);
              return result == VOID ? JobFunctions.NOTHING : (Object) (isAny ? 1L : 0L);
            });
  }

  private static boolean remove(
      EvaluationContext context,
      String command,
      PolicyKind kind,
      @Nullable Object relation,
      @Nullable Object ifExists) {
    checkWritable(context, command);
    PolicyTarget target = PolicyTarget.locked(SessionAccess.of(context), relation);
    return new Policies(context, kind).remove(target, HypertableFunctions.isTrue(ifExists));
  }

  static void checkWritable(EvaluationContext context, String command) {
    SessionAccess.of(context).checkWritable(command);
  }
}
