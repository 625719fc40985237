package org.orrery.sql.pgcatalog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * All rows of a system relation in one version of the catalog. A column gets a hash index when rows
 * are first asked for by its values. Thread-safe.
 */
final class KeptCatalogRows {
  /** Fewer rows are all given. */
  private static final int INDEXED_ROWS_MIN = 32;

  private final RowStore rows;

  /** By column: the numbers of the rows with each value, ascending. */
  private final Map<Integer, Map<Object, int[]>> indexes = new ConcurrentHashMap<>();

  KeptCatalogRows(RowStore rows) {
    this.rows = rows;
  }

  /** Gives at least the rows that are in all of the ranges, in the order of all rows. */
  void give(List<ColumnRange> wanted, Consumer<Batch> output) {
    int[] fewest = null;
    for (ColumnRange range : rows.rowCount() < INDEXED_ROWS_MIN ? List.<ColumnRange>of() : wanted) {
      List<Object> values = ChunkRowSource.values(range);
      PhysicalKind kind = rows.types().get(range.column()).kind();
      if (values != null && (kind == PhysicalKind.LONG || kind == PhysicalKind.BYTES)) {
        int[] found = find(range.column(), values);
        fewest = fewest == null || found.length < fewest.length ? found : fewest;
      }
    }
    if (fewest == null) {
      CatalogRowSource.give(rows, output);
    } else {
      give(fewest, output);
    }
  }

  private void give(int[] numbers, Consumer<Batch> output) {
    int next = 0;
    while (next < numbers.length) {
      int first = numbers[next] - RowStore.positionOf(numbers[next]);
      int rowCount = Math.min(Batch.ROWS_MAX, rows.rowCount() - first);
      var selection = new int[Math.min(rowCount, numbers.length - next)];
      int count = 0;
      while (next < numbers.length && numbers[next] < first + rowCount) {
        selection[count++] = numbers[next++] - first;
      }
      var batch = new Batch(rows.pageOf(first), rowCount);
      batch.select(selection, count);
      output.accept(batch);
    }
  }

  private int[] find(int column, List<Object> values) {
    Map<Object, int[]> index = indexes.computeIfAbsent(column, this::index);
    if (values.size() == 1) {
      return index.getOrDefault(key(values.getFirst()), new int[0]);
    }
    return values.stream()
        .map(value -> index.get(key(value)))
        .filter(Objects::nonNull)
        .flatMapToInt(Arrays::stream)
        .sorted()
        .toArray();
  }

  private Map<Object, int[]> index(int column) {
    Map<Object, List<Integer>> lists = new HashMap<>();
    for (int row = 0; row < rows.rowCount(); row++) {
      Object value = rows.columnOf(row, column).get(RowStore.positionOf(row));
      if (value != null) {
        lists.computeIfAbsent(key(value), _ -> new ArrayList<>(1)).add(row);
      }
    }
    Map<Object, int[]> index = HashMap.newHashMap(lists.size());
    lists.forEach(
        (key, list) -> index.put(key, list.stream().mapToInt(Integer::intValue).toArray()));
    return index;
  }

  /** A value in a form that maps can compare. */
  static Object key(Object value) {
    return value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
  }
}
