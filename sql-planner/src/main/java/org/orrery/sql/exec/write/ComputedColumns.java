package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.plan.TableTarget;

/**
 * Fills what a table computes of its new rows: generated columns, which everybody sees, and behind
 * the table's columns the keys that storage keeps for unique indexes. A result is valid until the
 * next call. One thread.
 */
public final class ComputedColumns {

  /** A column and how its values come about. */
  private record Column(int position, Evaluator value) {}

  private final int tableWidth;
  private final List<Column> generated = new ArrayList<>();
  private final List<Column> keys = new ArrayList<>();

  /**
   * The computed columns of a table.
   *
   * @param tableWidth how many columns the table has, stored keys not counted
   * @param computed in the schema's order
   * @param compiler gives their values
   */
  public ComputedColumns(
      int tableWidth,
      List<TableTarget.Computed> computed,
      Function<TableTarget.Computed, Evaluator> compiler) {
    this.tableWidth = tableWidth;
    for (TableTarget.Computed each : computed) {
      Evaluator value = compiler.apply(each);
      TableTarget.OtherRole role = each.role();
      var column =
          new Column(
              each.column(),
              role == null
                  ? value
                  : (rows, selection, count) ->
                      role.compute(() -> value.evaluate(rows, selection, count)));
      (each.column() < tableWidth ? generated : keys).add(column);
    }
  }

  /** The selected rows with generated columns in their places; what is behind stays behind. */
  Batch generated(Batch rows) {
    return generated.isEmpty() ? rows : filled(rows, rows.columns().clone(), generated);
  }

  /** The selected rows, generated columns in place, as storage takes them. */
  public Batch stored(Batch rows) {
    if (rows.columns().length == tableWidth && keys.isEmpty()) {
      return rows;
    }
    return filled(rows, Arrays.copyOf(rows.columns(), tableWidth + keys.size()), keys);
  }

  private static Batch filled(Batch rows, Vector[] columns, List<Column> computed) {
    for (Column each : computed) {
      columns[each.position] = each.value.evaluate(rows, rows.selection(), rows.size());
    }
    return BatchViews.withColumns(rows, columns);
  }
}
