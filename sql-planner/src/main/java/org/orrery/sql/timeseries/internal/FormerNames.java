package org.orrery.sql.timeseries.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;

/**
 * Functions that were in {@code _timescaledb_internal} before they were in {@code
 * _timescaledb_functions}, and can still be called there with a warning.
 */
public final class FormerNames {

  private static final String FORMER = "_timescaledb_internal";
  private static final String CURRENT = "_timescaledb_functions";
  private static final int OID_FIRST = 15_700;

  private static final Set<String> MOVED =
      Set.of(
          "to_timestamp",
          "to_timestamp_without_timezone",
          "to_date",
          "to_interval",
          "to_unix_microseconds",
          "time_to_internal",
          "interval_to_usec",
          "range_value_to_pretty",
          "cagg_watermark",
          "cagg_watermark_materialized",
          "chunk_status",
          "get_partition_hash",
          "get_partition_for_key",
          "drop_chunk",
          "start_background_workers",
          "stop_background_workers",
          "restart_background_workers");

  /** These have the OIDs behind those of {@link #MOVED}. */
  private static final Set<String> ALSO_MOVED =
      Set.of(
          "alter_job_set_hypertable_id",
          "chunk_id_from_relid",
          "chunks_local_size",
          "compressed_chunk_local_stats",
          "create_chunk",
          "freeze_chunk",
          "get_create_command",
          "get_git_commit",
          "get_os_info",
          "hypertable_local_size",
          "relation_size",
          "show_chunk",
          "subtract_integer_from_now",
          "tsl_loaded",
          "unfreeze_chunk");

  /** These have the OIDs behind those of {@link #ALSO_MOVED}. */
  private static final Set<String> OF_NODES =
      Set.of("ping_data_node", "remote_txn_heal_data_node", "health", "chunk_drop_replica");

  private FormerNames() {}

  /** The former names of those functions that have any. */
  public static List<FunctionContribution> of(List<FunctionContribution> all) {
    var former = new ArrayList<FunctionContribution>();
    for (Set<String> names : List.of(MOVED, ALSO_MOVED, OF_NODES)) {
      for (FunctionContribution each : all) {
        if (each instanceof FunctionContribution.Own(FunctionDef function)
            && function.schema().equals(CURRENT)
            && names.contains(function.name())) {
          former.add(new FunctionContribution.Own(former(function, OID_FIRST + former.size())));
        }
      }
    }
    return former;
  }

  private static FunctionDef former(FunctionDef function, int oid) {
    return new FunctionDef(
        oid,
        FORMER,
        function.name(),
        function.argumentTypes(),
        function.argumentNames(),
        function.defaults(),
        function.isVariadic(),
        function.returnType(),
        function.outputs(),
        function.isStrict(),
        function.volatility(),
        function.isLeakproof(),
        warning(function));
  }

  private static Implementation warning(FunctionDef function) {
    String name = signature(function);
    return switch (function.implementation()) {
      case Implementation.Scalar(ScalarKernel kernel) ->
          new Implementation.Scalar(new Warning(name, kernel));
      case Implementation.SetReturning(SetFunction set) ->
          new Implementation.SetReturning(
              (context, arguments, types) -> {
                warn(context, name);
                return set.call(context, arguments, types);
              });
      default -> throw Invariant.broken("not a plain function: " + name);
    };
  }

  private static void warn(EvaluationContext context, String name) {
    context.notice(
        Notice.warning(
            SqlState.WARNING,
            ("function %s.%s is deprecated and has been moved to %s schema. this compatibility"
                    + " function will be removed in a future version.")
                .formatted(FORMER, name, CURRENT)));
  }

  private static String signature(FunctionDef function) {
    return function.argumentTypes().stream()
        .map(type -> TypeNames.format(type, Typmods.NONE))
        .collect(Collectors.joining(",", function.name() + "(", ")"));
  }

  /** Warns, then does what the function does. */
  private record Warning(String name, ScalarKernel kernel) implements ScalarKernel {

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      warn(context, name);
      kernel.evaluate(context, arguments, selection, count, result);
    }

    @Override
    public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
      return new Warning(name, kernel.forTypes(argumentTypes, resultType));
    }
  }
}
