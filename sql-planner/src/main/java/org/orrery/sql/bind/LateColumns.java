package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/**
 * Columns of a query that are computed above its ORDER BY and LIMIT: conversions that may fail, and
 * calls of volatile functions, as {@code SELECT compress_chunk(c) FROM show_chunks('t') AS c ORDER
 * BY c LIMIT 1}, and subqueries that read the row. What they are computed from goes up as further
 * columns.
 *
 * <p>A subquery names the row's columns by their positions. So the whole row goes up for it, and is
 * put in front again; lowering leaves out the columns that nothing reads.
 *
 * @param values the columns by position, over the rows that {@link #above} gives
 * @param inputs the further columns
 * @param hasRow whether the further columns are the whole row
 */
record LateColumns(Map<Integer, RexNode> values, List<RexNode> inputs, boolean hasRow) {

  /** Says which columns are late. */
  @FunctionalInterface
  interface Choice {
    boolean isLate(int column, RexNode value);
  }

  static LateColumns of(RelNode rows, List<RexNode> columns, Choice choice) {
    var inputs = new ArrayList<RexNode>();
    var values = new TreeMap<Integer, RexNode>();
    for (int i = 0; i < columns.size(); i++) {
      if (choice.isLate(i, columns.get(i))) {
        values.put(i, columns.get(i));
      }
    }
    if (values.values().stream().anyMatch(QueryBinder::hasSubquery)) {
      inputs.addAll(rows.getCluster().getRexBuilder().identityProjects(rows.getRowType()));
      return new LateColumns(values, inputs, true);
    }
    values.replaceAll((_, value) -> moved(value, columns.size(), inputs));
    return new LateColumns(values, inputs, false);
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

  /** The sorted and limited rows as the late columns read them. */
  RelNode above(RelNode rows, int columnCount) {
    if (!hasRow) {
      return rows;
    }
    var all = rows.getCluster().getRexBuilder().identityProjects(rows.getRowType());
    var columns = new ArrayList<RexNode>(all.subList(columnCount, columnCount + inputs.size()));
    columns.addAll(all.subList(0, columnCount));
    return Relations.project(
        rows, columns, IntStream.range(0, columns.size()).mapToObj(i -> "$" + i).toList());
  }

  /** A column of the query, late or not, over the rows that {@link #above} gives. */
  RexNode value(RelNode above, int column) {
    RexNode late = values.get(column);
    return late != null
        ? late
        : RexInputRef.of((hasRow ? inputs.size() : 0) + column, above.getRowType());
  }

  /**
   * What is computed below, every column in its place; nothing reads the places of late columns.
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
