package org.orrery.sql.pgcatalog.relation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ExtendedStatistics;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableAnalysis;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StatisticsObjects;

/** What ANALYZE has found for the objects of CREATE STATISTICS. */
final class JointStatisticsRows {

  private record Found(TableEntry table, ExtendedStatistics object, TableAnalysis.Joint joint) {}

  private JointStatisticsRows() {}

  static void addTo(Fillers to) {
    to.pg("pg_statistic_ext_data", JointStatisticsRows::data);
    to.session("pg_catalog.pg_stats_ext", JointStatisticsRows::objects);
    to.session("pg_catalog.pg_stats_ext_exprs", JointStatisticsRows::expressions);
  }

  private static List<Found> all(Catalog catalog) {
    var all = new ArrayList<Found>();
    for (StorageSettingsEntry settings : catalog.all(StorageSettingsEntry.class)) {
      for (ExtendedStatistics object : settings.statistics()) {
        for (TableAnalysis.Joint joint : settings.analysis().joints()) {
          if (joint.oid() == object.oid()
              && catalog.relation(settings.oid()) instanceof TableEntry table) {
            all.add(new Found(table, object, joint));
          }
        }
      }
    }
    return all;
  }

  /** Only a table's owner sees them, and only if no policy hides rows from it. */
  private static List<Found> readable(EvaluationContext context) {
    SessionInfo session = SessionInfo.of(context);

    return all(session.catalog()).stream()
        .filter(each -> session.permissions().hasPrivilegesOf(each.table.ownerOid()))
        .filter(
            each ->
                !context.session(ReadableColumns.Source.class).of(each.table.oid()).isFiltered())
        .toList();
  }

  private static void data(Catalog catalog, RowWriter rows) {
    for (Found found : all(catalog)) {
      rows.row()
          .set("stxoid", found.object.oid())
          .set("stxdinherit", found.joint.isInherited())
          .set("stxdndistinct", found.joint.distinct())
          .set("stxddependencies", found.joint.dependencies())
          .set("stxdmcv", items(found.joint));
    }
  }

  /** The common combinations as an array of arrays, which {@code pg_mcv_list_items} reads. */
  private static @Nullable String items(TableAnalysis.Joint joint) {
    return table(
        joint,
        each ->
            Stream.concat(
                Stream.of(each.share(), each.independentShare()).map(String::valueOf),
                values(each)));
  }

  private static RowWriter row(Catalog catalog, Found found, RowWriter rows) {
    RoleEntry owner = catalog.role(found.object.ownerOid());
    int schemaOid = found.object.schemaOid(catalog, found.table.oid());
    return rows.row()
        .set("schemaname", SqlNames.schema(catalog, found.table.schemaOid()))
        .set("tablename", found.table.name())
        .set("statistics_schemaname", SqlNames.schema(catalog, schemaOid))
        .set("statistics_name", found.object.name())
        .set("statistics_owner", owner == null ? null : owner.name())
        .set("inherited", found.joint.isInherited());
  }

  private static void objects(EvaluationContext context, RowWriter rows) {
    for (Found found : readable(context)) {
      List<TableAnalysis.Combination> common = found.joint.common();
      List<Integer> columns = found.object.columns();
      row(SessionInfo.of(context).catalog(), found, rows)
          .set(
              "attnames",
              some(columns.stream().map(each -> found.table.column(each).name()).toList()))
          .set("exprs", some(texts(context, found)))
          .set("kinds", StatisticsObjects.letters(found.object))
          .set("n_distinct", found.joint.distinct())
          .set("dependencies", found.joint.dependencies())
          .set("most_common_vals", table(found.joint, JointStatisticsRows::values))
          .set(
              "most_common_val_nulls",
              table(found.joint, each -> each.nulls().stream().map(String::valueOf)))
          .set(
              "most_common_freqs",
              some(common.stream().map(TableAnalysis.Combination::share).toList()))
          .set(
              "most_common_base_freqs",
              some(common.stream().map(TableAnalysis.Combination::independentShare).toList()));
    }
  }

  private static void expressions(EvaluationContext context, RowWriter rows) {
    for (Found found : readable(context)) {
      List<String> texts = texts(context, found);
      for (TableAnalysis.Column each : found.joint.expressions()) {
        row(SessionInfo.of(context).catalog(), found, rows).set("expr", texts.get(each.number()));
        StatisticsRows.addFigures(each, rows);
      }
    }
  }

  private static List<String> texts(EvaluationContext context, Found found) {
    return Objects.requireNonNull(StatisticsObjects.parts(context, found.object.oid(), false));
  }

  private static <T> @Nullable List<T> some(List<T> list) {
    return list.isEmpty() ? null : list;
  }

  /** A combination's values as an array's text has them. */
  private static Stream<String> values(TableAnalysis.Combination each) {
    return IntStream.range(0, each.values().size())
        .mapToObj(
            i ->
                each.nulls().get(i)
                    ? "NULL"
                    : '"' + each.values().get(i).replace("\\", "\\\\").replace("\"", "\\\"") + '"');
  }

  /** The text of an array with a row for each common combination; null when there is none. */
  private static @Nullable String table(
      TableAnalysis.Joint joint, Function<TableAnalysis.Combination, Stream<String>> cells) {
    return joint.common().isEmpty()
        ? null
        : joint.common().stream()
            .map(each -> cells.apply(each).collect(Collectors.joining(",", "{", "}")))
            .collect(Collectors.joining(",", "{", "}"));
  }
}
