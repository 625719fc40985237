package org.orrery.sql.bind.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TableRef;

/**
 * PostgreSQL's functions behind system views. Here the views come first: a function without
 * arguments in FROM is read as the view that has the same columns.
 */
final class ViewFunctions {

  private static final Map<String, String> VIEWS =
      Map.of(
          "pg_show_all_settings", "pg_settings",
          "pg_show_all_file_settings", "pg_file_settings",
          "pg_hba_file_rules", "pg_hba_file_rules",
          "pg_timezone_names", "pg_timezone_names",
          "pg_timezone_abbrevs", "pg_timezone_abbrevs",
          "pg_lock_status", "pg_locks",
          "pg_cursor", "pg_cursors",
          "pg_prepared_statement", "pg_prepared_statements");

  private ViewFunctions() {}

  /** The view that an item of FROM stands for, or null. */
  static TableRef.@Nullable Relation view(TableRef.Function item) {
    if (item.functions().size() != 1
        || item.withOrdinality()
        || !item.columnDefinitions().isEmpty()
        || !(item.functions().getFirst().call() instanceof Expression.FunctionCall call)
        || !call.arguments().isEmpty()) {
      return null;
    }
    List<String> name = call.name();
    boolean isSystem = name.size() == 1 || name.getFirst().equals("pg_catalog");
    String view = isSystem ? VIEWS.get(name.getLast()) : null;
    if (view == null) {
      return null;
    }
    int position = item.position();
    TableRef.Alias alias = item.alias();
    return new TableRef.Relation(
        new QualifiedName(List.of("pg_catalog", view), position),
        false,
        alias == null ? new TableRef.Alias(name.getLast(), List.of(), position) : alias,
        null,
        position);
  }
}
