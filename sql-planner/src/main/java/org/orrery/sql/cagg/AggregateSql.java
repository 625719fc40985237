package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.timeseries.hypertable.InternalTime;

/** The texts of the queries around a continuous aggregate. */
final class AggregateSql {

  /** Where hypertables of aggregates and their helping views are. */
  static final String SCHEMA = "_timescaledb_internal";

  private static final String FUNCTIONS = "_timescaledb_functions.";

  private AggregateSql() {}

  /** A hypertable of an aggregate by name. */
  static String tableName(int id) {
    return "_materialized_hypertable_" + id;
  }

  private static String qualified(Catalog catalog, TableEntry table) {
    return SqlNames.qualified(catalog, table.schemaOid(), table.name());
  }

  /** The watermark, less some µs, as a value of the time column. */
  private static String watermark(int id, SqlType time, long less) {
    String mark = FUNCTIONS + "cagg_watermark(" + id + ")";
    if (less != 0) {
      mark = "GREATEST(" + mark + ", '" + (first(time) + less) + "'::bigint)";
      mark += " OPERATOR(pg_catalog.-) " + less;
    }
    if (time == BuiltinTypes.TIMESTAMPTZ) {
      return "COALESCE("
          + FUNCTIONS
          + "to_timestamp("
          + mark
          + "), '-infinity'::timestamp with time zone)";
    }
    if (time == BuiltinTypes.TIMESTAMP) {
      return "COALESCE("
          + FUNCTIONS
          + "to_timestamp_without_timezone("
          + mark
          + "), '-infinity'::timestamp without time zone)";
    }
    if (time == BuiltinTypes.DATE) {
      return "COALESCE(" + FUNCTIONS + "to_date(" + mark + "), '-infinity'::date)";
    }
    String type = TypeNames.format(time, Typmods.NONE);
    return "COALESCE((" + mark + ")::" + type + ", '" + least(time) + "'::" + type + ")";
  }

  /** The watermark and the threshold before there is any row: the first finite time. */
  static long first(SqlType time) {
    return time.isInteger() ? least(time) : Timestamps.MIN;
  }

  /** The least value of a type, as a number. */
  static long least(SqlType time) {
    if (time == BuiltinTypes.INT2) {
      return Short.MIN_VALUE;
    }
    return time == BuiltinTypes.INT4 ? Integer.MIN_VALUE : InternalTime.MIN;
  }

  /**
   * The query of the view that users read.
   *
   * @param columns names of the table's columns that it shows
   * @param bucket name of the column that says which bucket
   */
  static String view(
      AggregateQuery query,
      TableEntry table,
      int id,
      List<String> columns,
      String bucket,
      boolean isMaterializedOnly) {
    String rows = rows(query, table, id, columns, bucket, isMaterializedOnly);
    return Deparser.query(ViewText.parse(rows).orderedBy(query.order()));
  }

  private static String rows(
      AggregateQuery query,
      TableEntry table,
      int id,
      List<String> columns,
      String bucket,
      boolean isMaterializedOnly) {
    Catalog catalog = query.catalog();
    String name = Deparser.identifier(table.name());
    String kept =
        " SELECT "
            + columns.stream()
                .map(each -> name + "." + Deparser.identifier(each))
                .collect(Collectors.joining(",\n    "))
            + "\n   FROM "
            + qualified(catalog, table);
    if (isMaterializedOnly) {
      return kept.strip();
    }
    SqlType time = query.timeColumn().type();
    String mark = watermark(id, time, 0);
    Expression earliest = expression(watermark(id, time, query.buckets().stray()));
    var unstored = new AggregateQuery.Condition(">=", expression(mark), earliest);
    String live = Deparser.query(query.over(null, List.of(unstored)));
    return kept.strip()
        + "\n  WHERE "
        + name
        + "."
        + Deparser.identifier(bucket)
        + " OPERATOR(pg_catalog.<) "
        + mark
        + "\nUNION ALL\n "
        + live.strip();
  }

  /** An expression from its text. */
  static Expression expression(String sql) {
    if (ViewText.parse("SELECT " + sql).body() instanceof QueryBody.Select select) {
      return select.targets().getFirst().expression();
    }
    throw Invariant.broken("not an expression: " + sql);
  }

  /**
   * The rows to keep, with the bucket even if the query does not show it.
   *
   * @param hidden the name of the bucket's column if the view does not show it, else null
   */
  static String partial(AggregateQuery query, @Nullable String hidden) {
    return Deparser.query(query.over(hidden, List.of())).strip();
  }

  /**
   * The name of the bucket's column if the view does not show it, else null. The table tells, not
   * the query: a dump may spell a target like the bucket although its author did not.
   */
  static @Nullable String hiddenBucket(TableEntry table, List<ColumnEntry> shown) {
    return table.columns().size() > shown.size() ? Tracking.timeColumn(table).name() : null;
  }

  /** The table's columns in the order of {@link #partial}, where a hidden bucket is last. */
  static List<ColumnEntry> kept(TableEntry table, @Nullable String hidden) {
    return table.columns().stream()
        .sorted(Comparator.comparing(column -> column.name().equals(hidden)))
        .toList();
  }

  /** Deletes the kept rows of a range; its limits are parameters where it has them. */
  static String delete(Catalog catalog, TableEntry table, String bucket, Window range) {
    return "DELETE FROM " + qualified(catalog, table) + where(Deparser.identifier(bucket), range);
  }

  private static String where(String column, Window range) {
    var conditions = new ArrayList<String>();
    if (range.hasStart()) {
      conditions.add(column + " >= $1");
    }
    if (range.hasEnd()) {
      conditions.add(column + " < $2");
    }
    return conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions);
  }

  /** Computes the rows of a range and keeps them. */
  static String insert(
      AggregateQuery query, TableEntry table, @Nullable String hidden, Window range) {
    var conditions = new ArrayList<AggregateQuery.Condition>();
    if (range.hasStart()) {
      conditions.add(new AggregateQuery.Condition(">=", expression("$1"), expression("$3")));
    }
    if (range.hasEnd()) {
      conditions.add(new AggregateQuery.Condition("<", expression("$2"), expression("$4")));
    }
    String columns =
        kept(table, hidden).stream()
            .map(ColumnEntry::name)
            .map(Deparser::identifier)
            .collect(Collectors.joining(", "));
    return "INSERT INTO "
        + qualified(query.catalog(), table)
        + " ("
        + columns
        + ") "
        + Deparser.query(query.over(hidden, conditions));
  }

  /** The last bucket that has rows. */
  static String lastBucket(Catalog catalog, TableEntry table, String bucket, SqlType time) {
    String column = Deparser.identifier(bucket);
    return "SELECT max(" + column + ") FROM " + qualified(catalog, table) + finite(column, time);
  }

  /**
   * The first or last time that a source has rows of; those at infinity are in no bucket with an
   * end.
   *
   * @param which {@code min} or {@code max}
   * @param name the source in SQL
   * @param type the type of the time
   */
  static String edgeTime(String which, String name, TableEntry source, SqlType type) {
    String time = Tracking.timeOf(source, Deparser.identifier(Tracking.timeColumn(source).name()));
    return "SELECT " + which + "(" + time + ") FROM " + name + finite(time, type);
  }

  private static String finite(String time, SqlType type) {
    return type.isInteger()
        ? ""
        : " WHERE " + time + " > '-infinity' AND " + time + " < 'infinity'";
  }
}
