package org.orrery.sql.bind.expression;

import java.util.List;
import java.util.Set;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.CastDef.Context;

/**
 * The lists of values in {@code pg_stats}. PostgreSQL's are {@code anyarray}. Ours are {@code
 * text}, which programs rely on, and count as {@code text[]} for a function that takes no text.
 */
final class StatisticsLists {

  private static final Set<String> COLUMNS =
      Set.of("most_common_vals", "histogram_bounds", "most_common_elems");

  private StatisticsLists() {}

  /** Arguments with such lists as arrays; equal to the given ones when there is none. */
  static List<Bound> asArrays(Analysis analysis, List<Bound> arguments) {
    return arguments.stream()
        .map(
            each ->
                isList(analysis, each)
                    ? analysis.coercion.convertOrFail(
                        each, BuiltinTypes.TEXT_ARRAY, -1, Context.EXPLICIT, each.position())
                    : each)
        .toList();
  }

  private static boolean isList(Analysis analysis, Bound argument) {
    Target source = Target.of("", argument);
    Relation view = analysis.catalog.relation(SystemSchemas.PG_CATALOG, "pg_stats");
    return view != null
        && view.oid() == source.tableOid()
        && view.columns().stream()
            .anyMatch(
                each -> each.number() == source.columnNumber() && COLUMNS.contains(each.name()));
  }
}
