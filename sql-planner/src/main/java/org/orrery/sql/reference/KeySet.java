package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.MergeSort;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.CancelCheck;

/** Some rows of a store of keys, in order. Immutable. */
final class KeySet {

  private final RowStore keys;
  private final int[] rows;

  private KeySet(RowStore keys, int[] rows) {
    this.keys = keys;
    this.rows = rows;
  }

  static KeySet all(RowStore keys) {
    return new KeySet(keys, IntStream.range(0, keys.rowCount()).toArray());
  }

  /** The keys without a NULL. */
  static KeySet complete(RowStore keys) {
    var rows = new int[keys.rowCount()];
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      if (nullCount(keys, row) == 0) {
        rows[count++] = row;
      }
    }
    return new KeySet(keys, Arrays.copyOf(rows, count));
  }

  /** How many columns of a key are NULL. */
  static int nullCount(RowStore keys, int row) {
    int count = 0;
    for (int column = 0; column < keys.types().size(); column++) {
      count += keys.columnOf(row, column).isNull(RowStore.positionOf(row)) ? 1 : 0;
    }
    return count;
  }

  /** The keys for which {@code isKept} is true at their index. */
  KeySet where(boolean[] isKept) {
    var kept = new int[rows.length];
    int count = 0;
    for (int i = 0; i < rows.length; i++) {
      if (isKept[i]) {
        kept[count++] = rows[i];
      }
    }
    return new KeySet(keys, Arrays.copyOf(kept, count));
  }

  /**
   * The sets that can each be one statement's parameters. There are no arrays of arrays, and unnest
   * would take composite values apart.
   */
  List<KeySet> parts() {
    return areSingle()
        ? Arrays.stream(rows).mapToObj(row -> new KeySet(keys, new int[] {row})).toList()
        : List.of(this);
  }

  /** As {@link #parts()}, each of at most so many keys; none if there is no key. */
  List<KeySet> parts(int countMax) {
    return cut(countMax).stream().flatMap(each -> each.parts().stream()).toList();
  }

  /** Consecutive sets of at most so many keys. */
  List<KeySet> cut(int countMax) {
    var parts = new ArrayList<KeySet>();
    for (long from = 0; from < rows.length; from += countMax) {
      int to = (int) Math.min(rows.length, from + countMax);
      parts.add(new KeySet(keys, Arrays.copyOfRange(rows, (int) from, to)));
    }
    return parts;
  }

  private boolean areSingle() {
    return types().stream().anyMatch(type -> type.base().isArray() || type.isRow());
  }

  /**
   * The keys in an order in which their {@link #parts} can be replaced: one that gets another's
   * value comes after it, or its rows would move twice.
   *
   * @param after the new keys, beside the old
   * @throws OrreryException {@code 0A000} when there is no such order
   */
  KeySet toBeReplacedBy(RowStore after) {
    if (rows.length == 1 || !areSingle()) {
      return this;
    }
    int[] takesFrom = indexesOf(new KeySet(after, rows));
    var ordered = new LinkedHashSet<Integer>();
    for (int first = 0; first < rows.length; first++) {
      var chain = new LinkedHashSet<Integer>();
      for (int at = first; at >= 0 && !ordered.contains(rows[at]); at = takesFrom[at]) {
        if (!chain.add(rows[at])) {
          throw OrreryException.notSupported(
              "cannot cascade an exchange of keys that are arrays or rows");
        }
      }
      ordered.addAll(chain.reversed());
    }
    return new KeySet(keys, ordered.stream().mapToInt(Integer::intValue).toArray());
  }

  /** For each of as many others the index of the equal key at another index here, or -1. */
  private int[] indexesOf(KeySet others) {
    var known = new KeyTable(types());
    int[] number = new int[1];
    int[] indexes = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      known.assign(batch(i, i + 1).columns(), null, 1, number);
      indexes[number[0]] = i;
    }
    int[] found = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      known.find(others.batch(i, i + 1).columns(), null, 1, number);
      found[i] = number[0] < 0 || indexes[number[0]] == i ? -1 : indexes[number[0]];
    }
    return found;
  }

  /** The indexes of the keys, which have no NULL, in storage's order of some columns. */
  int[] orderBy(int[] columns, CancelCheck cancel) {
    int[] indexes = IntStream.range(0, rows.length).toArray();
    MergeSort.sort(
        indexes,
        (a, b) -> {
          cancel.after(columns.length);
          return compare(columns, rows[a], rows[b]);
        });
    return indexes;
  }

  private int compare(int[] columns, int a, int b) {
    int order = 0;
    for (int i = 0; i < columns.length && order == 0; i++) {
      order =
          PlainOrder.compare(
              keys.columnOf(a, columns[i]),
              RowStore.positionOf(a),
              keys.columnOf(b, columns[i]),
              RowStore.positionOf(b));
    }
    return order;
  }

  /** The keys at some indexes. */
  KeySet at(int[] indexes) {
    return new KeySet(keys, Arrays.stream(indexes).map(index -> rows[index]).toArray());
  }

  /** The first of the keys, of which there is one. */
  KeySet first() {
    return new KeySet(keys, new int[] {rows[0]});
  }

  int size() {
    return rows.length;
  }

  boolean isEmpty() {
    return rows.length == 0;
  }

  /** Number of a key's row in the store. */
  int row(int index) {
    return rows[index];
  }

  List<SqlType> types() {
    return keys.types();
  }

  /** Keys {@code [from, to)} as a batch of fresh vectors. */
  Batch batch(int from, int to) {
    var columns = new Vector[types().size()];
    for (int column = 0; column < columns.length; column++) {
      columns[column] = Vector.allocate(types().get(column).kind(), to - from);
      keys.gather(column, rows, from, to - from, columns[column]);
    }
    return new Batch(columns, to - from);
  }

  /** The values of the only key, as parameters. */
  static List<Object> values(RowStore keys, int row) {
    var values = new ArrayList<Object>();
    for (int column = 0; column < keys.types().size(); column++) {
      values.add(keys.columnOf(row, column).get(RowStore.positionOf(row)));
    }
    return values;
  }

  /** For each column of {@code store} the values in the rows of this set, as array parameters. */
  List<Object> arrays(RowStore store) {
    var arrays = new ArrayList<Object>();
    for (int column = 0; column < store.types().size(); column++) {
      SqlType type = store.types().get(column);
      Vector values = Vector.allocate(type.kind(), rows.length);
      store.gather(column, rows, 0, rows.length, values);
      var sink = new ByteSink(16 * rows.length + 64);
      ArrayValue.of(type, values, rows.length).write(sink);
      arrays.add(sink.toByteArray());
    }
    return arrays;
  }

  /** The store that the rows are of. */
  RowStore store() {
    return keys;
  }

  /** The type of an array of values. */
  static SqlType arrayOf(SqlType type) {
    return Objects.requireNonNull(BuiltinTypes.arrayOf(type), type::name);
  }

  /** A key's values as messages show them: {@code 1, x}. */
  static String text(RowStore keys, int row, EvaluationContext context) {
    var text = new ByteSink(64);
    for (int column = 0; column < keys.types().size(); column++) {
      text.writeString(column == 0 ? "" : ", ");
      Vector values = keys.columnOf(row, column);
      int position = RowStore.positionOf(row);
      if (values.isNull(position)) {
        text.writeString("null");
      } else {
        keys.types().get(column).codec().formatText(values, position, context.format(), text);
      }
    }
    return text.toString();
  }
}
