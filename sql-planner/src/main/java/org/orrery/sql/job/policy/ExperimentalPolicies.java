package org.orrery.sql.job.policy;

import static org.orrery.data.type.BuiltinTypes.ANY;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.TEXT_ARRAY;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.FunctionList.variadic;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;
import org.orrery.data.json.JsonValue;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.job.Job;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;

/**
 * All policies of a continuous aggregate at once: {@code timescaledb_experimental.add_policies}.
 */
final class ExperimentalPolicies {

  private static final int OID_FIRST = 15_960;
  private static final Interval HOURLY = new Interval(0, 0, 3_600_000_000L);

  /** The kinds of policies, in the order in which they are shown. */
  private static final List<PolicyKind> KINDS =
      List.of(PolicyKind.COLUMNSTORE, PolicyKind.REFRESH, PolicyKind.RETENTION);

  private ExperimentalPolicies() {}

  static List<FunctionContribution> functions() {
    var list = new FunctionList("timescaledb_experimental", OID_FIRST);
    list.scalar(
        "add_policies",
        parameters("if_not_exists"),
        BOOL,
        Volatility.VOLATILE,
        (context, a, types) -> {
          PolicyFunctions.checkWritable(context, "add_policies()");
          return add(context, a, types, HypertableFunctions.isTrue(a[1]), HOURLY);
        });
    list.scalar(
        "alter_policies",
        parameters("if_exists"),
        BOOL,
        Volatility.VOLATILE,
        (context, a, types) -> {
          PolicyFunctions.checkWritable(context, "alter_policies()");
          return alter(context, a, types);
        });
    list.scalar(
        "remove_policies",
        List.of(
            required("relation", REGCLASS),
            optional("if_exists", BOOL, "false"),
            variadic("policy_names", TEXT_ARRAY)),
        BOOL,
        Volatility.VOLATILE,
        (context, a, _) -> remove(context, a[0], a[1], names(a[2])));
    list.scalar(
        "remove_all_policies",
        List.of(required("relation", REGCLASS), optional("if_exists", BOOL, "false")),
        BOOL,
        Volatility.VOLATILE,
        (context, a, _) -> removeAll(context, a[0], a[1]));
    list.set(
        "show_policies",
        List.of(required("relation", REGCLASS)),
        JSONB,
        Volatility.VOLATILE,
        ExperimentalPolicies::show);
    return list.functions();
  }

  private static List<Parameter> parameters(String flag) {
    return List.of(
        required("relation", REGCLASS),
        optional(flag, BOOL, "false"),
        optional("refresh_start_offset", ANY, "NULL"),
        optional("refresh_end_offset", ANY, "NULL"),
        optional("compress_after", ANY, "NULL"),
        optional("drop_after", ANY, "NULL"));
  }

  private static PolicyTarget target(EvaluationContext context, @Nullable Object relation) {
    return RefreshPolicy.target(SessionAccess.of(context), relation);
  }

  private static Object add(
      EvaluationContext context,
      @Nullable Object[] a,
      SqlType[] types,
      boolean ifNotExists,
      Interval refreshes) {
    target(context, a[0]);
    if (a[2] == null && a[3] == null && a[4] == null && a[5] == null) {
      return 0L;
    }
    Long flag = ifNotExists ? 1L : 0L;
    SqlType none = BuiltinTypes.UNKNOWN;
    if (a[2] != null || a[3] != null) {
      @Nullable Object[] arguments = {
        a[0], a[2], a[3], refreshes, flag, null, null, null, null, null, null
      };
      RefreshPolicy.add(context, arguments, new SqlType[] {none, types[2], types[3]});
    }
    if (a[4] != null) {
      @Nullable Object[] arguments = {a[0], a[4], flag, null, null, null, null};
      ColumnstorePolicy.add(context, arguments, new SqlType[] {none, types[4]});
    }
    if (a[5] != null) {
      @Nullable Object[] arguments = {a[0], a[5], flag, null, null, null, null};
      RetentionPolicy.add(context, arguments, new SqlType[] {none, types[5]});
    }
    return 1L;
  }

  /** The given policies replace the existing policies. */
  private static Object alter(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    PolicyTarget target = target(context, a[0]);
    boolean ifExists = HypertableFunctions.isTrue(a[1]);
    var arguments = a.clone();
    var argumentTypes = types.clone();
    Interval refreshes = HOURLY;
    if (a[2] != null || a[3] != null) {
      // The schedule stays, and so does an offset that is not given.
      List<Job> there = new Policies(context, PolicyKind.REFRESH).of(target);
      if (there.size() > 1) {
        throw OrreryException.of(
                SqlState.INVALID_PARAMETER_VALUE,
                "continuous aggregate \"%s\" has several refresh policies",
                target.name())
            .withHint("Use alter_job() to change one of them.");
      }
      if (!there.isEmpty()) {
        refreshes = there.getFirst().interval(Job.Column.SCHEDULE_INTERVAL);
        JobConfig old = JobConfig.of(there.getFirst().get(Job.Column.CONFIG));
        for (int i = 2; i < 4; i++) {
          if (a[i] == null) {
            Object offset = old.age(i == 2 ? RefreshPolicy.START : RefreshPolicy.END);
            arguments[i] = offset;
            argumentTypes[i] = offset instanceof Long ? BuiltinTypes.INT8 : BuiltinTypes.INTERVAL;
          }
        }
      }
      new Policies(context, PolicyKind.REFRESH).remove(target, ifExists);
    }
    if (a[4] != null) {
      new Policies(context, PolicyKind.COLUMNSTORE).remove(target, ifExists);
    }
    if (a[5] != null) {
      new Policies(context, PolicyKind.RETENTION).remove(target, ifExists);
    }
    return add(context, arguments, argumentTypes, false, refreshes);
  }

  private static List<@Nullable String> names(@Nullable Object array) {
    var names = new ArrayList<@Nullable String>();
    ArrayValue.elementsOf(BuiltinTypes.TEXT, array)
        .forEach(each -> names.add(Kernels.textOrNull(each)));
    return names;
  }

  private static Object remove(
      EvaluationContext context,
      @Nullable Object relation,
      @Nullable Object ifExists,
      List<@Nullable String> names) {
    PolicyFunctions.checkWritable(context, "remove_policies()");
    PolicyTarget target = target(context, relation);
    boolean isAny = false;
    for (String name : names) {
      PolicyKind kind =
          KINDS.stream()
              .filter(each -> each.procedure().equals(name))
              .findFirst()
              .orElseThrow(
                  () ->
                      OrreryException.of(
                          SqlState.INVALID_PARAMETER_VALUE, "no relevant policy found"));
      isAny |= new Policies(context, kind).remove(target, HypertableFunctions.isTrue(ifExists));
    }
    return isAny ? 1L : 0L;
  }

  private static Object removeAll(
      EvaluationContext context, @Nullable Object relation, @Nullable Object ifExists) {
    PolicyFunctions.checkWritable(context, "remove_all_policies()");
    PolicyTarget target = target(context, relation);
    boolean isAny = false;
    for (PolicyKind kind : KINDS) {
      var policies = new Policies(context, kind);
      if (!policies.of(target).isEmpty()) {
        isAny |= policies.remove(target, true);
      }
    }
    if (!isAny) {
      String message = "no relevant policy found";
      if (!HypertableFunctions.isTrue(ifExists)) {
        throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s", message);
      }
      context.notice(Notice.notice(message));
    }
    return isAny ? 1L : 0L;
  }

  private static SetFunction.Rows show(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    PolicyTarget target = target(context, a[0]);
    var rows = new RowsOf(List.of(JSONB));
    for (PolicyKind kind : KINDS) {
      for (Job job : new Policies(context, kind).of(target)) {
        rows.add(shown(context, kind, job).toJsonb());
      }
    }
    return rows.rows();
  }

  private static JobConfig shown(EvaluationContext context, PolicyKind kind, Job job) {
    String prefix =
        switch (kind) {
          case REFRESH -> "refresh";
          case COLUMNSTORE -> "compress";
          case RETENTION, REORDER -> "retention";
        };
    Map<String, JsonValue> old = JobConfig.of(job.get(Job.Column.CONFIG)).members();
    var members = new LinkedHashMap<String, JsonValue>();
    old.forEach(
        (key, value) -> {
          if (key.endsWith("_offset")) {
            members.put("refresh_" + key, value);
          } else if (key.endsWith("_after")) {
            members.put(key, value);
          }
        });
    return new JobConfig(members)
        .with("policy_name", kind.procedure(), context.format())
        .with(prefix + "_interval", job.interval(Job.Column.SCHEDULE_INTERVAL), context.format());
  }
}
