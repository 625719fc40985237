package org.orrery.sql.cagg;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.session.SessionAccess;

/** {@code cagg_validate_query}: whether a query could define a continuous aggregate. */
final class AggregateValidation {

  private AggregateValidation() {}

  static void declare(FunctionList list) {
    list.table(
        "cagg_validate_query",
        List.of(required("query", TEXT)),
        List.of(
            new OutputColumn("is_valid", BOOL),
            new OutputColumn("error_level", TEXT),
            new OutputColumn("error_code", TEXT),
            new OutputColumn("error_message", TEXT),
            new OutputColumn("error_detail", TEXT),
            new OutputColumn("error_hint", TEXT)),
        (context, a, _) -> {
          var rows = new RowsOf(List.of(BOOL, TEXT, TEXT, TEXT, TEXT, TEXT));
          return a[0] instanceof byte[] text
              ? validated(SessionAccess.of(context), new String(text, StandardCharsets.UTF_8), rows)
                  .rows()
              : rows.add(new @Nullable Object[6]).rows();
        });
  }

  private static RowsOf validated(SessionAccess session, String sql, RowsOf rows) {
    try {
      List<ParsedStatement> statements = PgParser.parse(sql);
      if (statements.isEmpty()) {
        return rows.add(false, "ERROR", SqlState.INTERNAL_ERROR.code(), "failed to parse query");
      }
      String code = SqlState.FEATURE_NOT_SUPPORTED.code();
      if (statements.size() > 1) {
        return rows.add(false, "WARNING", code, "multiple statements are not supported");
      }
      if (!(statements.getFirst().statement() instanceof SelectStatement select)) {
        return rows.add(false, "WARNING", code, "only select statements are supported");
      }
      new AggregateCreation(session).check(select);
      return rows.add(true);
    } catch (OrreryException e) {
      return rows.add(false, "ERROR", e.code(), e.message(), e.detail(), e.hint());
    }
  }
}
