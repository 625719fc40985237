package org.orrery.sql.bind;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.query.QueryBinder;
import org.orrery.sql.bind.query.RelationBinder;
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

/**
 * {@code UPDATE pg_settings SET setting = …}, which is {@code set_config} for each row that it
 * finds.
 */
final class SettingsUpdate {

  private SettingsUpdate() {}

  /**
   * Binds such a statement. It counts no row as updated, as in PostgreSQL.
   *
   * @return null for any other UPDATE
   */
  static @Nullable BoundQuery bind(Analysis analysis, UpdateStatement update) {
    Assignment assignment = update.assignments().getFirst();
    AssignmentTarget column = assignment.targets().getFirst();
    if (!update.table().name().name().equals("pg_settings")
        || !(new RelationBinder(analysis).find(update.table().name()) instanceof SystemRelation)
        || update.assignments().size() > 1
        || assignment.multiple()
        || !column.column().equals("setting")
        || !column.indirection().isEmpty()
        || !update.returning().isEmpty()) {
      return null;
    }
    int at = update.position();
    TableRef.Alias alias = update.table().alias();
    var name =
        new Expression.ColumnRef(
            List.of(alias == null ? "pg_settings" : alias.name(), "name"), false, at);
    var value = new Expression.TypeCast(assignment.value(), TypeName.system("text", at), at);
    var set =
        Expression.FunctionCall.of(
            List.of("pg_catalog", "set_config"),
            List.of(name, value, new Expression.BooleanLiteral(false, at)),
            at);
    // The call never gives NULL, so no row is counted.
    var count =
        new Expression.FunctionCall(
            List.of("pg_catalog", "count"),
            List.of(),
            true,
            false,
            List.of(),
            false,
            new Expression.NullTest(set, false, at),
            null,
            at);
    List<TableRef> from = Stream.concat(Stream.of(update.table()), update.from().stream()).toList();
    QueryBody body =
        QueryBody.Select.of(List.of(new TargetItem(count, null, at)), from, update.where(), at);
    var query =
        new SelectStatement(update.with(), body, List.of(), null, false, null, List.of(), at);
    return new BoundQuery(new QueryBinder(analysis).bind(query, null).finish().rel(), List.of());
  }
}
