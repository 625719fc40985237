package org.orrery.sql.timeseries.hypertable;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.NAME_ARRAY;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.REGPROC;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;

/** Declares {@code create_hypertable} and reads its arguments. */
public final class HypertableFunctions {

  static final String NO_INTERVAL = "NULL::bigint";

  private HypertableFunctions() {}

  /** Declares both generations of {@code create_hypertable}. */
  public static void declare(FunctionList list) {
    classic(list);
    generalized(list);
  }

  private static void classic(FunctionList list) {
    list.table(
        "create_hypertable",
        List.of(
            required("relation", REGCLASS),
            required("time_column_name", NAME),
            optional("partitioning_column", NAME, "NULL"),
            optional("number_partitions", INT4, "NULL"),
            optional("associated_schema_name", NAME, "NULL"),
            optional("associated_table_prefix", NAME, "NULL"),
            optional("chunk_time_interval", ANYELEMENT, NO_INTERVAL),
            optional("create_default_indexes", BOOL, "true"),
            optional("if_not_exists", BOOL, "false"),
            optional("partitioning_func", REGPROC, "NULL"),
            optional("migrate_data", BOOL, "false"),
            optional("time_partitioning_func", REGPROC, "NULL"),
            optional("chunk_target_size", TEXT, "NULL"),
            optional("chunk_sizing_func", REGPROC, "NULL"),
            optional("replication_factor", INT4, "NULL"),
            optional("data_nodes", NAME_ARRAY, "NULL"),
            optional("distributed", BOOL, "NULL")),
        List.of(
            new OutputColumn("hypertable_id", INT4),
            new OutputColumn("schema_name", NAME),
            new OutputColumn("table_name", NAME),
            new OutputColumn("created", BOOL)),
        HypertableFunctions::createClassic);
  }

  /** Declares {@code set_adaptive_chunking}, which always answers that it is off. */
  public static void declareAdaptiveChunking(FunctionList list) {
    list.table(
        "set_adaptive_chunking",
        List.of(
            required("hypertable", REGCLASS),
            required("chunk_target_size", TEXT),
            optional("chunk_sizing_func", REGPROC, "NULL")),
        List.of(
            new OutputColumn("chunk_sizing_func", REGPROC),
            new OutputColumn("chunk_target_size", INT8)),
        (context, a, _) -> {
          Hypertables.ofOwner(SessionAccess.of(context), a[0]);
          return new RowsOf(List.of(REGPROC, INT8)).add(a[2], 0L).rows();
        });
  }

  private static SetFunction.Rows createClassic(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    var distribution =
        new DistributionRequest((Long) a[14], a[15], a[16] == null ? null : isTrue(a[16]));
    HypertableCreation.Result result = create(context, a, types, a[11], distribution);
    return new RowsOf(List.of(INT4, NAME, NAME, BOOL))
        .add(result.id(), result.schemaName(), result.tableName(), result.isCreated())
        .rows();
  }

  /** Makes a hypertable by the eleven arguments that both classic functions begin with. */
  public static HypertableCreation.Result create(
      EvaluationContext context,
      @Nullable Object[] a,
      SqlType[] types,
      @Nullable Object timeFunction,
      DistributionRequest distribution) {
    String space = Kernels.textOrNull(a[2]);
    var request =
        new HypertableCreation.Request(
            a[0],
            DimensionRequest.byRange(
                column(a[1]), a[6], types[6], PartitioningFunctions.name(context, timeFunction)),
            space == null
                ? null
                : DimensionRequest.byHash(
                    space,
                    a[3] instanceof Long count ? count : distribution.partitions(context),
                    PartitioningFunctions.name(context, a[9])),
            Kernels.textOrNull(a[4]),
            Kernels.textOrNull(a[5]),
            isTrue(a[7]),
            isTrue(a[8]),
            isTrue(a[10]));
    return new HypertableCreation(context, request).runAdvising(distribution);
  }

  static String column(@Nullable Object name) {
    String text = Kernels.textOrNull(name);
    if (text == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "partition column cannot be NULL");
    }
    return text;
  }

  public static boolean isTrue(@Nullable Object value) {
    return value instanceof Long flag && flag != 0;
  }

  private static void generalized(FunctionList list) {
    list.table(
        "create_hypertable",
        List.of(
            required("relation", REGCLASS),
            required("dimension", DimensionInfo.TYPE),
            optional("create_default_indexes", BOOL, "true"),
            optional("if_not_exists", BOOL, "false"),
            optional("migrate_data", BOOL, "false")),
        List.of(new OutputColumn("hypertable_id", INT4), new OutputColumn("created", BOOL)),
        HypertableFunctions::createGeneralized);
  }

  private static SetFunction.Rows createGeneralized(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    if (a[1] == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "dimension cannot be NULL");
    }
    DimensionInfo dimension = DimensionInfo.decode((byte[]) a[1]);
    if (!dimension.isRange()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "cannot partition using a closed dimension on primary column")
          .withHint("Use range partitioning on the primary column.");
    }
    var request =
        new HypertableCreation.Request(
            a[0], dimension.request(), null, null, null, isTrue(a[2]), isTrue(a[3]), isTrue(a[4]));
    HypertableCreation.Result result =
        new HypertableCreation(context, request).runAdvising(DistributionRequest.UNSAID);
    return new RowsOf(List.of(INT4, BOOL)).add(result.id(), result.isCreated()).rows();
  }
}
