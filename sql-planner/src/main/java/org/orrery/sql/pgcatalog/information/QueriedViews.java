package org.orrery.sql.pgcatalog.information;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;

/** The views of {@code information_schema} that {@code information.sql} defines. */
final class QueriedViews {

  private static final String SCHEMA = "_schema";

  private QueriedViews() {}

  static void addTo(Fillers to) {
    var queries = new CatalogQueries("information.sql");
    for (String name : queries.names()) {
      String sql = Objects.requireNonNull(queries.text(name));
      to.session("information_schema." + name, (context, rows) -> fill(context, sql, rows));
    }
  }

  /** Runs a view's query, for the objects of one name if only these are asked for. */
  private static CatalogQueries.Result run(EvaluationContext context, String sql, RowWriter rows) {
    for (var column :
        Objects.requireNonNull(SessionAccess.of(context).planOwn(sql, List.of()).columns())) {
      byte[] name = column.name().endsWith("_name") ? rows.wantedText(column.name()) : null;
      if (name != null) {
        String narrowed = "SELECT * FROM (" + sql + ") AS whole WHERE " + column.name() + " = $1";
        return CatalogQueries.run(context, narrowed, List.of(BuiltinTypes.TEXT), List.of(name));
      }
    }
    return CatalogQueries.run(context, sql, List.of(), List.of());
  }

  private static void fill(EvaluationContext context, String sql, RowWriter rows) {
    String database = SessionInfo.of(context).databaseName();
    CatalogQueries.Result result = run(context, sql, rows);
    for (@Nullable Object[] values : result.rows()) {
      rows.row();
      for (int i = 0; i < values.length; i++) {
        String column = result.columns().get(i).name();
        rows.set(column, values[i]);
        if (values[i] != null && column.endsWith(SCHEMA)) {
          rows.set(column.substring(0, column.length() - SCHEMA.length()) + "_catalog", database);
        }
      }
    }
  }
}
