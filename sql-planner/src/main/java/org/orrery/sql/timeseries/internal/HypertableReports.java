package org.orrery.sql.timeseries.internal;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.data.type.BuiltinTypes.REGPROC;
import static org.orrery.data.type.BuiltinTypes.REGTYPE;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.Hypertables;

/** What tools ask about one hypertable, by its OID or by its number. */
final class HypertableReports {

  private static final List<OutputColumn> INFO =
      List.of(
          new OutputColumn("hypertable_id", INT4),
          new OutputColumn("schema_name", NAME),
          new OutputColumn("table_name", NAME),
          new OutputColumn("is_cagg", BOOL));
  private static final List<OutputColumn> DIMENSION =
      List.of(
          new OutputColumn("column_name", NAME),
          new OutputColumn("column_type", REGTYPE),
          new OutputColumn("integer_now_func", REGPROC));
  private static final List<OutputColumn> CLOCK =
      List.of(new OutputColumn("hypertable", REGCLASS), new OutputColumn("integer_func", REGPROC));

  private HypertableReports() {}

  static void declare(FunctionList list) {
    List<FunctionList.Parameter> id = List.of(required("hypertable_id", INT4));
    list.row(
        "get_hypertable_info",
        List.of(required("relation", REGCLASS)),
        INFO,
        Volatility.STABLE,
        (context, a, _) -> info(context, Hypertables.hypertable(SessionAccess.of(context), a[0])));
    list.row(
        "get_hypertable_info_by_id",
        id,
        INFO,
        Volatility.STABLE,
        (context, a, _) -> info(context, numbered(context, a[0])));
    list.row(
        "get_primary_dimension",
        id,
        DIMENSION,
        Volatility.STABLE,
        (context, a, _) -> {
          TableEntry table = numbered(context, a[0]);
          ColumnEntry time = table.column(Hypertables.of(table).timeColumn());
          return RowsOf.columns(DIMENSION).add(time.name(), time.type().oid(), clock(table)).rows();
        });
    list.row(
        "get_integer_now_func",
        List.of(required("htid", INT4)),
        CLOCK,
        Volatility.STABLE,
        (context, a, _) -> {
          TableEntry table = numbered(context, a[0]);
          return RowsOf.columns(CLOCK).add(table.oid(), clock(table)).rows();
        });
    list.scalar(
        "get_create_command",
        List.of(required("table_name", NAME)),
        TEXT,
        Volatility.STABLE,
        (context, a, _) ->
            createCommand(SessionAccess.of(context), a[0]).getBytes(StandardCharsets.UTF_8));
  }

  private static @Nullable Integer clock(TableEntry table) {
    int oid = Hypertables.of(table).integerNow();
    return oid == 0 ? null : oid;
  }

  private static TableEntry numbered(EvaluationContext context, @Nullable Object id) {
    return Hypertables.all(SessionAccess.of(context).catalog()).stream()
        .filter(table -> id instanceof Long number && number == Hypertables.of(table).id())
        .findFirst()
        .orElseThrow(
            () ->
                OrreryException.of(
                    SqlState.TS_HYPERTABLE_NOT_EXIST,
                    "hypertable with id %s not found",
                    String.valueOf(id)));
  }

  private static SetFunction.Rows info(EvaluationContext context, TableEntry table) {
    Catalog catalog = SessionAccess.of(context).catalog();
    return RowsOf.columns(INFO)
        .add(
            Hypertables.of(table).id(),
            SqlNames.schema(catalog, table.schemaOid()),
            table.name(),
            catalog.aggregateKeptIn(table.oid()) != null)
        .rows();
  }

  /** The call of {@code create_hypertable} that gives a table the dimensions of a hypertable. */
  private static String createCommand(SessionAccess session, @Nullable Object given) {
    String name = given instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : "";
    TableEntry table =
        Hypertables.all(session.catalog()).stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    OrreryException.of(
                        SqlState.TS_OPERATION_NOT_SUPPORTED, "hypertable \"%s\" not found", name));
    TableEntry.Hypertable hypertable = Hypertables.of(table);
    List<TableEntry.Dimension> further = hypertable.further();
    if (further.size() > 1 || further.stream().anyMatch(each -> !each.isSpace())) {
      throw OrreryException.of(
          SqlState.TS_OPERATION_NOT_SUPPORTED,
          "get_create_command only supports hypertables with up to 2 dimensions");
    }
    var arguments = new ArrayList<String>();
    arguments.add(
        Deparser.literal(
            Deparser.qualifiedName(
                List.of(SqlNames.schema(session.catalog(), table.schemaOid()), name))));
    arguments.add(Deparser.literal(table.column(hypertable.timeColumn()).name()));
    for (TableEntry.Dimension space : further) {
      arguments.add(Deparser.literal(table.column(space.column()).name()));
      arguments.add(Integer.toString(space.partitions()));
    }
    return "SELECT create_hypertable(%s, chunk_time_interval => %d, create_default_indexes=>FALSE);"
        .formatted(String.join(", ", arguments), hypertable.chunkInterval());
  }
}
