package org.orrery.sql.timeseries.hypertable;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.timeseries.hypertable.HypertableFunctions.isTrue;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;

/**
 * {@code enable_chunk_skipping} and its counterpart. They say whose ranges the catalog lists;
 * queries skip chunks and blocks by the ranges of all columns in any case.
 */
public final class SkippingFunctions {

  private static final String SETTING = "timescaledb.enable_chunk_skipping";

  private SkippingFunctions() {}

  public static void declare(FunctionList list) {
    list.table(
        "enable_chunk_skipping",
        List.of(
            required("hypertable", REGCLASS),
            required("column_name", NAME),
            optional("if_not_exists", BOOL, "false")),
        List.of(new OutputColumn("column_stats_id", INT4), new OutputColumn("enabled", BOOL)),
        (context, a, _) -> enable(context, a));
    list.table(
        "disable_chunk_skipping",
        List.of(
            required("hypertable", REGCLASS),
            required("column_name", NAME),
            optional("if_not_exists", BOOL, "false")),
        List.of(
            new OutputColumn("hypertable_id", INT4),
            new OutputColumn("column_name", NAME),
            new OutputColumn("disabled", BOOL)),
        (context, a, _) -> disable(context, a));
  }

  private static SetFunction.Rows enable(EvaluationContext context, @Nullable Object[] a) {
    if (!context.session(SessionSettings.class).value(SETTING).text().equals("on")) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "chunk skipping functionality disabled, enable it by first setting %s to on",
          SETTING);
    }
    TableEntry table = DimensionFunctions.locked(context, "enable_chunk_skipping()", a[0]);
    ColumnEntry column = DimensionAddition.column(table, HypertableFunctions.column(a[1]));
    if (!column.type().isInteger() && !column.type().isPointInTime()) {
      throw OrreryException.notSupported(
              "data type \"%s\" unsupported for range calculation",
              TypeNames.format(column.type(), Typmods.NONE))
          .withHint("Integer-like, timestamp-like data types supported currently.");
    }
    Hypertable hypertable = Hypertables.of(table);
    boolean isNew = !hypertable.skipping().contains(column.number());
    if (isNew) {
      var columns = new ArrayList<>(hypertable.skipping());
      columns.add(column.number());
      DimensionFunctions.apply(context, table, hypertable.withSkipping(columns));
    } else {
      tell(context, isTrue(a[2]), "already enabled for column \"" + column.name() + "\"");
    }
    return new RowsOf(List.of(INT4, BOOL))
        .add(ColumnRanges.id(SessionAccess.of(context), table, column.number()), isNew)
        .rows();
  }

  private static SetFunction.Rows disable(EvaluationContext context, @Nullable Object[] a) {
    TableEntry table = DimensionFunctions.locked(context, "disable_chunk_skipping()", a[0]);
    ColumnEntry column = DimensionAddition.column(table, HypertableFunctions.column(a[1]));
    Hypertable hypertable = Hypertables.of(table);
    boolean isThere = hypertable.skipping().contains(column.number());
    if (isThere) {
      List<Integer> others =
          hypertable.skipping().stream().filter(each -> each != column.number()).toList();
      DimensionFunctions.apply(context, table, hypertable.withSkipping(others));
    } else {
      tell(context, isTrue(a[2]), "statistics not enabled for column \"" + column.name() + "\"");
    }
    return new RowsOf(List.of(INT4, NAME, BOOL))
        .add(hypertable.id(), column.name(), isThere)
        .rows();
  }

  private static void tell(EvaluationContext context, boolean isExpected, String message) {
    if (!isExpected) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "%s", message);
    }
    context.notice(Notice.notice(SqlState.DUPLICATE_OBJECT, message + ", skipping"));
  }
}
