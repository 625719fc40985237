package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Columns of a query that are computed above its ORDER BY and LIMIT: conversions that may fail, and
 * calls of volatile functions, as {@code SELECT compress_chunk(c) FROM show_chunks('t') AS c ORDER
 * BY c LIMIT 1}. What they are computed from goes up as further columns.
 *
 * @param values the columns by position, over the further columns
 * @param inputs the further columns
 */
record LateColumns(Map<Integer, RexNode> values, List<RexNode> inputs) {

  /** Says which columns are late. */
  @FunctionalInterface
  interface Choice {
    boolean isLate(int column, RexNode value);
  }

  static LateColumns of(List<RexNode> columns, Choice choice) {
    var inputs = new ArrayList<RexNode>();
    var values = new TreeMap<Integer, RexNode>();
    for (int i = 0; i < columns.size(); i++) {
      if (choice.isLate(i, columns.get(i))) {
        values.put(i, moved(columns.get(i), columns.size(), inputs));
      }
    }
    return new LateColumns(values, inputs);
  }

  private static RexNode moved(RexNode value, int firstInput, List<RexNode> inputs) {
    return value.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            int place = inputs.indexOf(reference);
            if (place < 0) {
              place = inputs.size();
              inputs.add(reference);
            }
            return new RexInputRef(firstInput + place, reference.getType());
          }
        });
  }

  boolean isEmpty() {
    return values.isEmpty();
  }

  /** A late column over the others; null for one that is not late. */
  @Nullable RexNode value(int column) {
    return values.get(column);
  }

  /**
   * The columns that are computed below, each in its place; nothing reads the places of late
   * columns.
   */
  List<RexNode> early(List<RexNode> columns, RexBuilder rex) {
    var early = new ArrayList<>(columns);
    values.keySet().forEach(column -> early.set(column, rex.makeLiteral(true)));
    early.addAll(inputs);
    return early;
  }

  /** Names of what is computed below. */
  List<String> names(List<String> names) {
    var all = new ArrayList<>(names);
    for (int i = 0; i < inputs.size(); i++) {
      all.add("input" + i);
    }
    return all;
  }
}
