package org.orrery.sql.bind;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.query.QueryBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.privilege.Privilege;

/**
 * The UPDATEs of system relations that clients and tools rely on. Each becomes a query that calls a
 * function for the rows that it finds: {@code set_config} for {@code pg_settings}, and {@code
 * pg_orrery_update} for the others.
 */
final class CatalogUpdateBinder {

  private static final String SETTINGS = "pg_settings";

  /** The columns that can be assigned, with their types. */
  private static final Map<String, Map<String, String>> COLUMNS =
      Map.of(
          SETTINGS,
          Map.of("setting", "text"),
          "pg_database",
          Map.of("datistemplate", "bool", "datallowconn", "bool", "datconnlimit", "int4"),
          "pg_constraint",
          Map.of("convalidated", "bool"));

  private CatalogUpdateBinder() {}

  /** Binds such a statement; null for any other UPDATE. */
  static @Nullable BoundQuery bind(Analysis analysis, UpdateStatement update) {
    String name = update.table().name().name();
    Map<String, String> columns = COLUMNS.get(name);
    if (columns == null
        || !(new RelationBinder(analysis).find(update.table().name())
            instanceof SystemRelation relation)
        || !update.returning().isEmpty()) {
      return null;
    }
    int at = update.position();
    TableRef.Alias alias = update.table().alias();
    String qualifier = alias == null ? name : alias.name();
    Expression counted = null;
    for (Assignment assignment : update.assignments()) {
      AssignmentTarget target = assignment.targets().getFirst();
      String type = columns.get(target.column());
      if (type == null || assignment.multiple() || !target.indirection().isEmpty()) {
        return null;
      }
      Expression value = cast(assignment.value(), type);
      Expression call =
          name.equals(SETTINGS)
              ? set(qualifier, value)
              : changed(qualifier, target.column(), value);
      counted = counted == null ? call : call("booland_statefunc", at, counted, call);
    }
    if (!name.equals(SETTINGS)) {
      analysis.accesses.needs(relation, Privilege.UPDATE);
    }
    var count =
        new Expression.FunctionCall(
            List.of("pg_catalog", "count"),
            List.of(),
            true,
            false,
            List.of(),
            false,
            counted,
            null,
            at);
    List<TableRef> from = Stream.concat(Stream.of(update.table()), update.from().stream()).toList();
    QueryBody body =
        QueryBody.Select.of(List.of(new TargetItem(count, null, at)), from, update.where(), at);
    var query =
        new SelectStatement(update.with(), body, List.of(), null, false, null, List.of(), at);
    return new BoundQuery(new QueryBinder(analysis).bind(query, null).finish().rel(), List.of());
  }

  /** Changes a setting and is false: PostgreSQL counts no row of {@code pg_settings} as updated. */
  private static Expression set(String qualifier, Expression value) {
    int at = value.position();
    var name = new Expression.ColumnRef(List.of(qualifier, "name"), false, at);
    Expression set = call("set_config", at, name, value, new Expression.BooleanLiteral(false, at));
    return new Expression.NullTest(set, false, at);
  }

  /** Changes a column of an object and is true. */
  private static Expression changed(String qualifier, String column, Expression value) {
    int at = value.position();
    return call(
        ClusterNames.PREFIX + "update",
        at,
        new Expression.ColumnRef(List.of(qualifier, "oid"), false, at),
        new Expression.StringLiteral(column, at),
        cast(value, "int4"));
  }

  private static Expression cast(Expression value, String type) {
    return new Expression.TypeCast(
        value, TypeName.system(type, value.position()), value.position());
  }

  private static Expression call(String function, int at, Expression... arguments) {
    return Expression.FunctionCall.of(List.of("pg_catalog", function), List.of(arguments), at);
  }
}
