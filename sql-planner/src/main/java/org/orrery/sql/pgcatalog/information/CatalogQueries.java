package org.orrery.sql.pgcatalog.information;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningAccess;
import org.orrery.sql.session.SessionAccess;

/**
 * Queries of the system catalogs that the server asks itself, from a file beside {@link Resources}.
 * A line {@code -- name: x} begins each; one that is called {@code common} is a WITH clause for
 * all.
 */
public final class CatalogQueries {

  private static final String HEAD = "-- name: ";

  private final Map<String, String> queries = new LinkedHashMap<>();
  private final String common;

  /** Reads a file. */
  public CatalogQueries(String file) {
    String name = "";
    for (String[] parts : Resources.rows(file)) {
      String line = parts[0];
      if (line.startsWith(HEAD)) {
        name = line.substring(HEAD.length());
      } else if (!line.startsWith("--")) {
        queries.merge(name, line + "\n", String::concat);
      }
    }
    this.common = Objects.requireNonNullElse(queries.remove("common"), "");
  }

  /** The names of the queries. */
  public Set<String> names() {
    return Collections.unmodifiableSet(queries.keySet());
  }

  /** The text of a query; null when there is none of that name. */
  public @Nullable String text(String name) {
    String query = queries.get(name);
    return query == null ? null : common + query;
  }

  /** The result of a query: its columns, and its rows as {@link Vector#get} gives values. */
  public record Result(List<ResultColumn> columns, List<@Nullable Object[]> rows) {}

  /** Runs a query for a function or a system relation, with parameters of the given types. */
  public static Result run(
      EvaluationContext context, String sql, List<SqlType> types, List<@Nullable Object> values) {
    PlanningAccess session = SessionAccess.of(context);
    PlannedStatement plan = session.planOwn(sql, types);
    List<ResultColumn> columns = Objects.requireNonNull(plan.columns());
    var rows = new ArrayList<@Nullable Object[]>();
    Executor.run(
        plan.plan(),
        session.execution(values, context.session(ExecutionContext.class).snapshot()),
        batch -> {
          for (int i = 0; i < batch.size(); i++) {
            var row = new @Nullable Object[columns.size()];
            for (int column = 0; column < row.length; column++) {
              row[column] = batch.column(column).get(batch.position(i));
            }
            rows.add(row);
          }
        });
    return new Result(columns, rows);
  }
}
