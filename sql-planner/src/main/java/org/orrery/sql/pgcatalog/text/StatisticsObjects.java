package org.orrery.sql.pgcatalog.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ExtendedStatistics;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;

/** {@code pg_statistic_ext}, and its rows as the statements that make them. */
public final class StatisticsObjects {

  private StatisticsObjects() {}

  public static void addTo(Fillers to) {
    to.session("pg_catalog.pg_statistic_ext", StatisticsObjects::fill);
  }

  private static void forEach(Catalog catalog, BiConsumer<TableEntry, ExtendedStatistics> action) {
    for (StorageSettingsEntry settings : catalog.all(StorageSettingsEntry.class)) {
      if (!settings.statistics().isEmpty()
          && catalog.relation(settings.oid()) instanceof TableEntry table) {
        settings.statistics().forEach(each -> action.accept(table, each));
      }
    }
  }

  private static void fill(EvaluationContext context, RowWriter rows) {
    forEach(
        SessionInfo.of(context).catalog(),
        (table, each) -> {
          rows.row()
              .set("oid", each.oid())
              .set("stxrelid", table.oid())
              .set("stxname", each.name())
              .set("stxnamespace", each.schemaOid(SessionInfo.of(context).catalog(), table.oid()))
              .set("stxowner", each.ownerOid())
              .set("stxstattarget", each.target())
              .set("stxkeys", each.columns())
              .set("stxkind", letters(each))
              .set(
                  "stxexprs",
                  each.expressions().isEmpty() ? null : String.join(", ", each.expressions()));
        });
  }

  /** The letters of an object's kinds, as {@code stxkind} has them. */
  public static List<Character> letters(ExtendedStatistics object) {
    return (object.kinds() + (object.expressions().isEmpty() ? "" : "e"))
        .chars()
        .mapToObj(kind -> (char) kind)
        .toList();
  }

  /** The schema of an object; null when there is none. */
  public static @Nullable Integer schema(Catalog catalog, int oid) {
    var schema = new @Nullable Integer[1];
    forEach(
        catalog,
        (table, each) ->
            schema[0] =
                each.oid() == oid ? (Integer) each.schemaOid(catalog, table.oid()) : schema[0]);
    return schema[0];
  }

  /** The columns and expressions of an object, as they are written; null when there is none. */
  public static @Nullable List<String> parts(
      EvaluationContext context, int oid, boolean withColumns) {
    var parts = new ArrayList<String>();
    boolean[] isThere = {false};
    forEach(
        SessionInfo.of(context).catalog(),
        (table, each) -> {
          if (each.oid() == oid) {
            isThere[0] = true;
            if (withColumns) {
              each.columns()
                  .forEach(number -> parts.add(Deparser.identifier(table.column(number).name())));
            }
            for (String sql : each.expressions()) {
              String text = StoredText.shown(context, ExpressionText.definition(sql, withColumns));
              parts.add(IndexColumns.isCall(sql) || !withColumns ? text : "(" + text + ")");
            }
          }
        });
    return isThere[0] ? parts : null;
  }

  /** CREATE STATISTICS of an object; null when there is none. */
  public static @Nullable String statement(EvaluationContext context, int oid) {
    List<String> parts = parts(context, oid, true);
    var text = new StringBuilder();
    SessionInfo session = SessionInfo.of(context);
    forEach(
        session.catalog(),
        (table, each) -> {
          if (each.oid() == oid && parts != null) {
            String schema =
                SqlNames.schema(session.catalog(), each.schemaOid(session.catalog(), table.oid()));
            text.append("CREATE STATISTICS ")
                .append(Deparser.qualifiedName(List.of(schema, each.name())))
                .append(kinds(each))
                .append(" ON ")
                .append(String.join(", ", parts))
                .append(" FROM ")
                .append(SqlNames.relation(session.catalog(), session.searchPath(), table));
          }
        });
    return text.isEmpty() ? null : text.toString();
  }

  private static String kinds(ExtendedStatistics statistics) {
    String kinds = statistics.kinds();
    if (kinds.isEmpty() || kinds.equals(ExtendedStatistics.ALL_KINDS)) {
      return "";
    }
    var names = new ArrayList<String>();
    kinds
        .chars()
        .forEach(
            kind -> names.add(kind == 'd' ? "ndistinct" : kind == 'f' ? "dependencies" : "mcv"));
    return " (" + String.join(", ", names) + ")";
  }
}
