package org.orrery.sql.exec.top;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.scan.ScanBounds;

/** A scan's rows, grouped by the columns that must be equal to values of the row around. */
final class KeyGroups {

  /** Stands for a key that no row has. */
  static final int NONE = -1;

  private final RowStore rows;
  private final List<Integer> keyColumns;
  private final List<SqlType> keyTypes;
  private final KeyTable keys;
  private final List<Evaluator> keyValues;
  private final int[] order;

  /** The last key's values, if they are a list. */
  private final @Nullable Expr list;

  /** Where each group begins in {@link #order}, and the last ends. */
  private final int[] starts;

  /** Groups some rows of a store; each group keeps their order. */
  KeyGroups(RowStore rows, int[] sorted, OuterBounds bounds, Operators factory) {
    this.rows = rows;
    this.keyColumns = bounds.keyColumns();
    this.keyTypes = keyColumns.stream().map(rows.types()::get).toList();
    this.keys = new KeyTable(keyTypes);
    this.keyValues = compile(bounds.keyBounds(), factory);
    this.list = bounds.hasList() ? bounds.keyBounds().getLast().value() : null;
    int[] numbers = numbers();
    this.starts = new int[Math.max(1, keys.count()) + 1];
    // A loop of its own, so that the cache misses of many rows overlap.
    var ofSorted = new int[sorted.length];
    Arrays.setAll(ofSorted, i -> numbers[sorted[i]]);
    for (int group : ofSorted) {
      starts[group + 1]++;
    }
    for (int i = 1; i < starts.length; i++) {
      starts[i] += starts[i - 1];
    }
    int[] next = starts.clone();
    this.order = new int[sorted.length];
    int[] places = ofSorted;
    Arrays.setAll(places, i -> next[ofSorted[i]]++);
    for (int i = 0; i < sorted.length; i++) {
      order[places[i]] = sorted[i];
    }
  }

  static List<Evaluator> compile(List<Bound> bounds, Operators factory) {
    return factory.expressions().compileAll(bounds.stream().map(Bound::value).toList());
  }

  /** The group of each row. */
  private int[] numbers() {
    var numbers = new int[rows.rowCount()];
    if (keyColumns.isEmpty()) {
      return numbers;
    }
    var ofPage = new int[Batch.ROWS_MAX];
    int row = 0;
    RowStore.Reader reader = rows.reader();
    for (Batch page = reader.next(); page != null; page = reader.next()) {
      keys.assign(page.columns(keyColumns), null, page.size(), ofPage);
      System.arraycopy(ofPage, 0, numbers, row, page.size());
      row += page.size();
    }
    return numbers;
  }

  /** The numbers of the rows, group after group. */
  int[] order() {
    return order;
  }

  /** How many rows a group has, on average. */
  int averageSize() {
    return order.length / (starts.length - 1);
  }

  /** The one group for the row around that is bound now, or {@link #NONE}. */
  int current() {
    return find(1, List.of())[0];
  }

  /** The groups for that row, each of them once; null when its list is too long. */
  int @Nullable [] allCurrent() {
    if (list == null) {
      return find(1, List.of());
    }
    List<Object> listed =
        ExpressionCompiler.evaluateOnce(keyValues.getLast()) instanceof byte[] array
            ? ScanBounds.listed(list, array)
            : List.of();
    if (listed == null || listed.size() > Batch.ROWS_MAX) {
      return null;
    }
    if (listed.isEmpty()) {
      return new int[0];
    }
    int[] found = find(listed.size(), listed);
    Arrays.sort(found);
    for (int i = found.length - 1; i > 0; i--) {
      found[i] = found[i] == found[i - 1] ? NONE : found[i];
    }
    return found;
  }

  /** The groups of so many keys, which differ in their last values if these are listed. */
  private int[] find(int count, List<Object> listed) {
    Vector[] values = VectorCopy.allocate(keyTypes, count);
    for (int key = 0; key < values.length; key++) {
      boolean isListed = !listed.isEmpty() && key == values.length - 1;
      Object value = isListed ? null : ExpressionCompiler.evaluateOnce(keyValues.get(key));
      if (value == null && !isListed) {
        return new int[] {NONE};
      }
      for (int i = 0; i < count; i++) {
        values[key].set(i, isListed ? listed.get(i) : value);
      }
    }
    return find(values, count);
  }

  /** The groups of the first rows of key columns. */
  int[] find(Vector[] values, int count) {
    var found = new int[count];
    if (!keyColumns.isEmpty()) {
      keys.find(values, null, count, found);
    }
    return found;
  }

  /** Where a group begins in {@link #order}. */
  int start(int group) {
    return group == NONE ? 0 : starts[group];
  }

  /** Where a group ends in {@link #order}. */
  int end(int group) {
    return group == NONE ? 0 : starts[group + 1];
  }

  /** A copy of at most a batch of rows. */
  Batch batch(int[] numbers, int first, int count) {
    Vector[] columns = VectorCopy.allocate(rows.types(), count);
    for (int column = 0; column < columns.length; column++) {
      rows.gather(column, numbers, first, count, columns[column]);
    }
    return new Batch(columns, count);
  }
}
