package org.orrery.sql.timeseries.multinode;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.NAME_ARRAY;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.REGPROC;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.textOrNull;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.isTrue;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.sql.timeseries.hypertable.DimensionFunctions;
import org.orrery.sql.timeseries.hypertable.Distribution;
import org.orrery.sql.timeseries.hypertable.DistributionRequest;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.Hypertables;

/**
 * The functions by which TimescaleDB's releases up to 2.13 had users place data on nodes. The
 * functions in {@code public} give void, where TimescaleDB's give a row: Orrery was released with
 * that result. The order of declaration gives the OIDs, which stored queries hold.
 */
public final class MultiNodeFunctions {
  private static final String NULL = "NULL";
  private static final String FALSE = "false";
  private static final String TRUE = "true";
  private static final FunctionList.Parameter NODE = required("node_name", NAME);
  private static final FunctionList.Parameter ANY_TABLE = optional("hypertable", REGCLASS, NULL);
  private static final FunctionList.Parameter FORCE = optional("force", BOOL, FALSE);
  private static final FunctionList.Parameter REPARTITION = optional("repartition", BOOL, TRUE);

  private MultiNodeFunctions() {}

  /** What a function without a result does. */
  @FunctionalInterface
  private interface Action {
    void run(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types);
  }

  private static void declare(
      FunctionList list, String name, List<FunctionList.Parameter> parameters, Action action) {
    list.scalar(
        name,
        parameters,
        VOID,
        Volatility.VOLATILE,
        (context, a, types) -> {
          action.run(context, a, types);
          return DimensionFunctions.nothing();
        });
  }

  /** Declares the functions of schema {@code public}. */
  public static void declare(FunctionList list) {
    nodes(list);
    list.refusedFunction("create_distributed_restore_point", List.of(required("name", TEXT)));
    tables(list);
  }

  private static void nodes(FunctionList list) {
    declare(
        list,
        "add_data_node",
        List.of(
            NODE,
            required("host", TEXT),
            optional("database", NAME, NULL),
            optional("port", INT4, NULL),
            optional("if_not_exists", BOOL, FALSE),
            optional("bootstrap", BOOL, TRUE),
            optional("password", TEXT, NULL)),
        MultiNodeFunctions::add);
    declare(
        list,
        "delete_data_node",
        List.of(
            NODE,
            optional("if_exists", BOOL, FALSE),
            FORCE,
            REPARTITION,
            optional("drop_database", BOOL, FALSE)),
        MultiNodeFunctions::delete);
    declare(
        list,
        "attach_data_node",
        List.of(
            NODE,
            required("hypertable", REGCLASS),
            optional("if_not_attached", BOOL, FALSE),
            REPARTITION),
        (context, a, _) ->
            Distribution.of(context, "attach_data_node()", a[1])
                .attach(node(context, a[0]), isTrue(a[2]), isTrue(a[3])));
    declare(
        list,
        "detach_data_node",
        List.of(
            NODE,
            ANY_TABLE,
            optional("if_attached", BOOL, FALSE),
            FORCE,
            REPARTITION,
            optional("drop_remote_data", BOOL, FALSE)),
        MultiNodeFunctions::detach);
    declare(
        list,
        "alter_data_node",
        List.of(
            NODE,
            optional("host", TEXT, NULL),
            optional("database", NAME, NULL),
            optional("port", INT4, NULL),
            optional("available", BOOL, NULL)),
        (context, a, _) -> {
          new NodeMembership(context, "alter_data_node()")
              .alter(
                  DataNodes.name(a[0]),
                  textOrNull(a[1]),
                  (Long) a[3],
                  a[4] == null ? null : isTrue(a[4]));
          noteDatabase(context, a[2]);
        });
  }

  private static String node(EvaluationContext context, @Nullable Object name) {
    return DataNodes.of(context).named(name).name();
  }

  private static void add(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    var members = new NodeMembership(context, "add_data_node()");
    String host = Objects.requireNonNull(textOrNull(Hypertables.given(a[1], "host")));
    members.add(DataNodes.name(a[0]), host, (Long) a[3], isTrue(a[4]));
    noteDatabase(context, a[2]);
  }

  private static void noteDatabase(EvaluationContext context, @Nullable Object database) {
    if (database != null && !SessionInfo.of(context).databaseName().equals(textOrNull(database))) {
      context.notice(
          Notice.notice("database \"" + textOrNull(database) + "\" is not used")
              .withDetail("Every node serves all databases, under the same names."));
    }
  }

  private static void delete(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    var members = new NodeMembership(context, "delete_data_node()");
    if (isTrue(a[4])) {
      throw OrreryException.notSupported("drop_database is not supported")
          .withHint("Delete the node's data directory after its process has ended.");
    }
    members.delete(DataNodes.name(a[0]), isTrue(a[1]), isTrue(a[2]), isTrue(a[3]));
  }

  private static void detach(EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    List<Distribution> tables = Distribution.ofOneOrAll(context, "detach_data_node()", a[1]);
    String node = node(context, a[0]);
    for (Distribution each : tables) {
      if (a[1] != null || each.has(node)) {
        each.detach(node, isTrue(a[2]), isTrue(a[3]), isTrue(a[4]));
      }
    }
  }

  private static void tables(FunctionList list) {
    declare(
        list,
        "create_distributed_hypertable",
        List.of(
            required("relation", REGCLASS),
            required("time_column_name", NAME),
            optional("partitioning_column", NAME, NULL),
            optional("number_partitions", INT4, NULL),
            optional("associated_schema_name", NAME, NULL),
            optional("associated_table_prefix", NAME, NULL),
            optional("chunk_time_interval", ANYELEMENT, "NULL::bigint"),
            optional("create_default_indexes", BOOL, TRUE),
            optional("if_not_exists", BOOL, FALSE),
            optional("partitioning_func", REGPROC, NULL),
            optional("migrate_data", BOOL, FALSE),
            optional("chunk_target_size", TEXT, NULL),
            optional("chunk_sizing_func", REGPROC, NULL),
            optional("time_partitioning_func", REGPROC, NULL),
            optional("replication_factor", INT4, NULL),
            optional("data_nodes", NAME_ARRAY, NULL)),
        (context, a, types) -> {
          var request = new DistributionRequest((Long) a[14], a[15], true);
          var _ = HypertableFunctions.create(context, a, types, a[13], request);
        });
    list.procedure(
        "distributed_exec",
        List.of(
            required("query", TEXT),
            optional("node_list", NAME_ARRAY, NULL),
            optional("transactional", BOOL, TRUE)),
        (context, a, _) -> {
          new DistributedStatements(context)
              .run(textOrNull(a[0]), a[1], a[2] == null || isTrue(a[2]));
          return null;
        });
    declare(
        list,
        "set_replication_factor",
        List.of(required("hypertable", REGCLASS), required("replication_factor", INT4)),
        (context, a, _) ->
            Distribution.of(context, "set_replication_factor()", a[0])
                .setFactor(a[1] instanceof Long factor ? factor : 0));
  }

  /** Declares the functions of schema {@code timescaledb_experimental}. */
  public static void declareExperimental(FunctionList list) {
    FunctionList.Parameter node = required("data_node_name", NAME);
    list.scalar(
        "block_new_chunks",
        List.of(node, ANY_TABLE, FORCE),
        INT4,
        Volatility.VOLATILE,
        (context, a, _) -> block(context, "block_new_chunks()", a, true));
    list.scalar(
        "allow_new_chunks",
        List.of(node, ANY_TABLE),
        INT4,
        Volatility.VOLATILE,
        (context, a, _) -> block(context, "allow_new_chunks()", a, false));
    for (String name : List.of("move_chunk", "copy_chunk")) {
      list.procedure(
          name,
          List.of(
              required("chunk", REGCLASS),
              optional("source_node", NAME, NULL),
              optional("destination_node", NAME, NULL),
              optional("operation_id", NAME, NULL)),
          (context, a, _) -> {
            new ChunkTransfer(context, name + "()", a[0])
                .between(a[1], a[2], name.equals("move_chunk"));
            return null;
          });
    }
    list.procedure(
        "cleanup_copy_chunk_operation",
        List.of(required("operation_id", NAME)),
        (context, _, _) -> {
          context.notice(
              Notice.notice("there is nothing to clean up")
                  .withDetail("Nodes finish or give up the copies of chunks by themselves."));
          return null;
        });
  }

  /** Declares the functions of schema {@code _timescaledb_functions} that change something. */
  public static void declareInternal(FunctionList list) {
    declare(
        list,
        "chunk_drop_replica",
        List.of(required("chunk", REGCLASS), NODE),
        (context, a, _) -> new ChunkTransfer(context, "chunk_drop_replica()", a[0]).dropFrom(a[1]));
  }

  /** Gives the number of hypertables that have changed. */
  private static long block(
      EvaluationContext context, String command, @Nullable Object[] a, boolean isBlocked) {
    List<Distribution> tables = Distribution.ofOneOrAll(context, command, a[1]);
    String node = node(context, a[0]);
    long count = 0;
    for (Distribution each : tables) {
      if ((a[1] != null || each.has(node)) && each.block(node, isBlocked)) {
        count++;
      }
    }
    return count;
  }
}
