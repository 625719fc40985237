package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.function.text.EditDistance;

/** Hints at columns whose names are like one that does not exist. */
final class Suggestions {

  private static final int DISTANCE_MAX = 3;

  private Suggestions() {}

  /** The hint, or null when nothing is near enough. */
  static @Nullable String forColumn(Scope scope, @Nullable String table, String name) {
    int best = DISTANCE_MAX + 1;
    List<String> nearest = new ArrayList<>();
    for (Scope each = scope; each != null; each = each.parent) {
      for (Item item : each.knownItems()) {
        if (item.name() == null) {
          continue;
        }
        int tableDistance = table == null ? 0 : EditDistance.of(table, item.name());
        if (tableDistance == 0 && has(item, name)) {
          return "There is a column named \"%s\" in table \"%s\", but it cannot be referenced from this part of the query."
              .formatted(name, item.name());
        }
        for (Column column : item.columns()) {
          int columnDistance = EditDistance.of(name, column.name());
          int total = tableDistance + columnDistance;
          if (columnDistance > name.length() / 2 || total > best || total > DISTANCE_MAX) {
            continue;
          }
          if (total < best) {
            best = total;
            nearest.clear();
          }
          nearest.add(item.name() + "." + column.name());
        }
      }
    }
    return switch (nearest.size()) {
      case 1 -> "Perhaps you meant to reference the column \"" + nearest.getFirst() + "\".";
      case 2 ->
          "Perhaps you meant to reference the column \""
              + nearest.get(0)
              + "\" or the column \""
              + nearest.get(1)
              + "\".";
      default -> null;
    };
  }

  private static boolean has(Item item, String name) {
    return item.columns().stream().anyMatch(column -> column.name().equals(name))
        || (item.rowName() != null && Scope.SYSTEM_COLUMNS.contains(name));
  }
}
