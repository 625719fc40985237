package org.orrery.sql.timeseries.hypertable;

import static org.orrery.data.type.BuiltinTypes.ANYELEMENT;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.REGPROC;
import static org.orrery.data.type.BuiltinTypes.VOID;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.textOrNull;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.NO_INTERVAL;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.column;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.isTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Dimension;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/** {@code by_range}, {@code by_hash}, {@code add_dimension} and what changes dimensions. */
public final class DimensionFunctions {

  private DimensionFunctions() {}

  public static void declare(FunctionList list) {
    builders(list);
    additions(list);
    changes(list);
  }

  private static void builders(FunctionList list) {
    list.scalar(
        "by_range",
        List.of(
            required("column_name", NAME),
            optional("partition_interval", ANYELEMENT, NO_INTERVAL),
            optional("partition_func", REGPROC, "NULL")),
        DimensionInfo.TYPE,
        Volatility.IMMUTABLE,
        (context, a, types) -> info(context, true, a, types).encode());
    list.scalar(
        "by_hash",
        List.of(
            required("column_name", NAME),
            required("number_partitions", INT4),
            optional("partition_func", REGPROC, "NULL")),
        DimensionInfo.TYPE,
        Volatility.IMMUTABLE,
        (context, a, types) -> info(context, false, a, types).encode());
  }

  private static DimensionInfo info(
      EvaluationContext context, boolean isRange, @Nullable Object[] a, SqlType[] types) {
    if (a[1] != null
        && !(types[1].isInteger()
            || types[1] == BuiltinTypes.INTERVAL
            || types[1].category() == 'S'
            || String.valueOf(formatted(a[1], types[1])).matches("[0-9]+"))) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "invalid interval type for dimension")
          .withHint("Use an interval of type integer or interval.");
    }
    return new DimensionInfo(
        isRange,
        column(Hypertables.given(a[0], "column_name")),
        formatted(a[1], types[1]),
        PartitioningFunctions.name(context, a[2]));
  }

  private static @Nullable String formatted(@Nullable Object value, SqlType type) {
    if (value == null) {
      return null;
    }
    if (value instanceof byte[] bytes) {
      return new String(bytes, StandardCharsets.UTF_8);
    }
    Vector vector = Vector.of(type.kind(), value);
    var sink = new ByteSink(16);
    type.codec().formatText(vector, 0, FormatSettings.DEFAULT, sink);
    return sink.toString();
  }

  private static void additions(FunctionList list) {
    list.table(
        "add_dimension",
        List.of(
            required("hypertable", REGCLASS),
            required("column_name", NAME),
            optional("number_partitions", INT4, "NULL"),
            optional("chunk_time_interval", ANYELEMENT, NO_INTERVAL),
            optional("partitioning_func", REGPROC, "NULL"),
            optional("if_not_exists", BOOL, "false")),
        List.of(
            new OutputColumn("dimension_id", INT4),
            new OutputColumn("schema_name", NAME),
            new OutputColumn("table_name", NAME),
            new OutputColumn("column_name", NAME),
            new OutputColumn("created", BOOL)),
        DimensionFunctions::addClassic);
    list.table(
        "add_dimension",
        List.of(
            required("hypertable", REGCLASS),
            required("dimension", DimensionInfo.TYPE),
            optional("if_not_exists", BOOL, "false")),
        List.of(new OutputColumn("dimension_id", INT4), new OutputColumn("created", BOOL)),
        DimensionFunctions::addGeneralized);
  }

  private static SetFunction.Rows addClassic(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    if (a[2] != null && a[3] != null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "cannot specify both the number of partitions and an interval");
    }
    if (a[2] == null && a[3] == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "must specify either the number of partitions or an interval");
    }
    String function = PartitioningFunctions.name(context, a[4]);
    DimensionRequest request =
        a[2] instanceof Long partitions
            ? DimensionRequest.byHash(column(a[1]), partitions, function)
            : DimensionRequest.byRange(column(a[1]), a[3], types[3], function);
    DimensionAddition.Result result =
        new DimensionAddition(context).add(a[0], request, isTrue(a[5]));
    return new RowsOf(List.of(INT4, NAME, NAME, NAME, BOOL))
        .add(
            result.id(),
            result.schemaName(),
            result.tableName(),
            request.column(),
            result.isCreated())
        .rows();
  }

  private static SetFunction.Rows addGeneralized(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    if (a[1] == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "dimension cannot be NULL");
    }
    DimensionRequest request = DimensionInfo.decode((byte[]) a[1]).request();
    DimensionAddition.Result result =
        new DimensionAddition(context).add(a[0], request, isTrue(a[2]));
    return new RowsOf(List.of(INT4, BOOL)).add(result.id(), result.isCreated()).rows();
  }

  private static void changes(FunctionList list) {
    for (String name : List.of("set_chunk_time_interval", "set_partitioning_interval")) {
      boolean isOld = name.startsWith("set_chunk");
      list.scalar(
          name,
          List.of(
              required("hypertable", REGCLASS),
              required(isOld ? "chunk_time_interval" : "partition_interval", ANYELEMENT),
              optional("dimension_name", NAME, "NULL")),
          VOID,
          Volatility.VOLATILE,
          (context, a, types) -> setInterval(context, name + "()", a, types));
    }
    list.scalar(
        "set_number_partitions",
        List.of(
            required("hypertable", REGCLASS),
            required("number_partitions", INT4),
            optional("dimension_name", NAME, "NULL")),
        VOID,
        Volatility.VOLATILE,
        DimensionFunctions::setPartitions);
    list.strictly()
        .scalar(
            "set_integer_now_func",
            List.of(
                required("hypertable", REGCLASS),
                required("integer_now_func", REGPROC),
                optional("replace_if_exists", BOOL, "false")),
            VOID,
            Volatility.VOLATILE,
            DimensionFunctions::setIntegerNow);
  }

  /** The value of a function that returns {@code void}. */
  public static Object nothing() {
    return VOID.kind() == PhysicalKind.BYTES ? new byte[0] : (Object) 0L;
  }

  public static TableEntry locked(EvaluationContext context, String command, @Nullable Object oid) {
    SessionAccess session = SessionAccess.of(context);
    session.checkWritable(command);
    Hypertables.locked(
        session, Hypertables.given(oid, "hypertable"), LockMode.SHARE_UPDATE_EXCLUSIVE);
    return Hypertables.hypertable(session, oid);
  }

  static void apply(EvaluationContext context, TableEntry table, Hypertable changed) {
    SessionAccess session = SessionAccess.of(context);
    session.put(table.withHypertable(changed).nextVersion());
  }

  private static OrreryException noDimension(TableEntry table) {
    return OrreryException.of(
        SqlState.TS_DIMENSION_NOT_EXIST,
        "hypertable \"%s\" does not have a matching dimension",
        table.name());
  }

  /**
   * The dimension with a name among the dimensions of one sort; without a name, that sort's only
   * dimension.
   */
  private static Dimension choose(
      TableEntry table, List<Dimension> dimensions, @Nullable String name, String sort) {
    if (name == null && dimensions.size() > 1) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "hypertable \"%s\" has multiple %s dimensions",
              table.name(),
              sort)
          .withHint("An explicit dimension name needs to be specified.");
    }
    return dimensions.stream()
        .filter(each -> name == null || table.column(each.column()).name().equals(name))
        .findFirst()
        .orElseThrow(() -> noDimension(table));
  }

  static Hypertable with(Hypertable hypertable, Dimension changed) {
    return hypertable.withFurther(
        hypertable.further().stream()
            .map(each -> each.id() == changed.id() ? changed : each)
            .toList());
  }

  private static Object setInterval(
      EvaluationContext context, String command, @Nullable Object[] a, SqlType[] types) {
    TableEntry table = locked(context, command, a[0]);
    Hypertable hypertable = Hypertables.of(table);
    List<Dimension> open =
        hypertable.dimensions().stream().filter(each -> !each.isSpace()).toList();
    Dimension chosen = choose(table, open, textOrNull(a[2]), "time");
    if (a[1] == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid interval: an explicit interval must be specified");
    }
    long interval = TimeDimension.interval(context, table.valuesOf(chosen).type(), a[1], types[1]);
    apply(
        context,
        table,
        chosen.oid() == 0
            ? hypertable.withInterval(interval)
            : with(hypertable, chosen.with(0, interval)));
    return nothing();
  }

  private static Object setPartitions(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    TableEntry table = locked(context, "set_number_partitions()", a[0]);
    Hypertable hypertable = Hypertables.of(table);
    if (!(a[1] instanceof Long count) || count < 1 || count > DimensionAddition.PARTITIONS_MAX) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid number of partitions: must be between 1 and %d",
          DimensionAddition.PARTITIONS_MAX);
    }
    List<Dimension> spaces = hypertable.further().stream().filter(Dimension::isSpace).toList();
    Dimension chosen = choose(table, spaces, textOrNull(a[2]), "space");
    apply(context, table, with(hypertable, chosen.with(count.intValue(), 0)));
    return nothing();
  }

  private static Object setIntegerNow(
      EvaluationContext context, @Nullable Object[] a, SqlType[] types) {
    TableEntry table = locked(context, "set_integer_now_func()", a[0]);
    Hypertable hypertable = Hypertables.of(table);
    ColumnEntry time = Hypertables.timeColumn(table);
    SessionAccess session = SessionAccess.of(context);
    // The function may have been dropped since.
    boolean isSet = session.catalog().functions().function(hypertable.integerNow()) != null;
    if (isSet && !isTrue(a[2])) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "custom time function already set for hypertable \"%s\"",
          table.name());
    }
    if (!time.type().isInteger()) {
      throw OrreryException.notSupported("custom time function not supported")
          .withHint(
              "A custom time function can only be set for hypertables that have integer time"
                  + " dimensions.");
    }
    FunctionDef function =
        a[1] instanceof Long oid ? session.catalog().functions().function(oid.intValue()) : null;
    boolean isValid =
        function != null
            && function.argumentTypes().isEmpty()
            && function.volatility() != Volatility.VOLATILE
            && function.returnType() == time.type();
    if (!isValid) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid custom time function")
          .withHint(
              "A custom time function must take no arguments, be STABLE, and return the same type"
                  + " as the time column.");
    }
    session.permissions().requireExecute(Objects.requireNonNull(function));
    apply(context, table, hypertable.withIntegerNow(function.oid()));
    return nothing();
  }
}
