package org.orrery.storage.chunk;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.PlainOrder;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.Tables.Row;

/** Values, lists and ranges in any column of an index, and the choice among several indexes. */
class IndexChoiceTest {
  private static final int TIME = 0;
  private static final int TAG = 1;
  private static final int VALUE = 2;
  private static final int ROWS = 40 * Batch.ROWS_MAX;

  private record Table(TableSchema schema, Chunk chunk) {

    /** Indexes and the order are given by ids of columns, which are their positions plus one. */
    static Table of(
        List<Row> rows,
        boolean isPlain,
        List<Integer> order,
        List<List<Integer>> indexes,
        boolean isSealed) {
      TableSchema cpu = Tables.CPU;
      var schema =
          new TableSchema(
              cpu.tableOid(),
              cpu.storageId(),
              2,
              cpu.schemaName(),
              cpu.name(),
              cpu.columns(),
              cpu.uniqueKeys(),
              isPlain ? null : cpu.partitioning(),
              order,
              indexes);
      var shard = new ShardDouble(new SimFileStore(), new TreeMap<>());
      shard.apply((chunk, _) -> chunk.applySchema(schema));
      for (int from = 0; from < rows.size(); from += Batch.ROWS_MAX) {
        Batch batch =
            Tables.batch(rows.subList(from, Math.min(rows.size(), from + Batch.ROWS_MAX)));
        shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch));
      }
      if (isSealed) {
        shard.seal(10);
      }
      return new Table(schema, shard.chunk);
    }

    List<Row> candidates(List<ColumnRange> ranges, List<Integer> nullColumns) {
      var snapshot = new Snapshot(100, 0);
      var request =
          new ScanRequest(
              schema, new int[] {0, 1, 2}, snapshot, ranges, null, List.of(), nullColumns);
      try (ScanCursor cursor = chunk.cursor(request.takingAtLeast(Batch.ROWS_MAX))) {
        return Tables.drain(cursor).stream().map(Tables.Named::row).toList();
      }
    }

    List<Row> candidates(ColumnRange... ranges) {
      return candidates(List.of(ranges), List.of());
    }
  }

  /** Tags take turns, and the values are in no order. */
  private static List<Row> rows(int tags) {
    return IntStream.range(0, ROWS)
        .mapToObj(i -> new Row(i, "t" + (1000 + i % tags), (double) (i * 1237 % ROWS)))
        .toList();
  }

  private static Table byTime(List<Row> rows, List<List<Integer>> indexes, boolean isSealed) {
    return Table.of(rows, /* isPlain= */ true, List.of(1), indexes, isSealed);
  }

  private static ColumnRange list(int column, List<Object> values) {
    return new ColumnRange(column, values.getFirst(), values.getLast(), values);
  }

  private static ColumnRange tags(int... numbers) {
    return list(
        TAG, IntStream.of(numbers).<Object>mapToObj(i -> Tables.utf8("t" + (1000 + i))).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aShortRangeServesBesideAFrequentValue(boolean isSealed) {
    Table table = byTime(rows(2), List.of(List.of(2), List.of(3)), isSealed);

    assertThat(table.candidates(tags(1), new ColumnRange(VALUE, 100.0, 129.0))).hasSize(30);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRangeNarrowsEachValueOfAList(boolean isSealed) {
    List<Row> rows = rows(8);
    Table table = byTime(rows, List.of(List.of(2, 3)), isSealed);
    List<ColumnRange> ranges = List.of(tags(1, 4, 6), new ColumnRange(VALUE, 100.0, 499.0));

    assertThat(table.candidates(ranges, List.of()))
        .hasSize(150)
        .allMatch(row -> isWanted(row, ranges, List.of()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aListNarrowsEachValueOfAList(boolean isSealed) {
    Table table = byTime(rows(2), List.of(List.of(2, 3)), isSealed);

    assertThat(table.candidates(tags(0, 1), list(VALUE, List.of(5.0, 6.0, 40_000.0)))).hasSize(3);
  }

  @Test
  void aSearchJumpsFromValueToValueOfARange() {
    Table table = byTime(rows(8), List.of(List.of(2, 3)), /* isSealed= */ true);
    var someTags = new ColumnRange(TAG, Tables.utf8("t1002"), Tables.utf8("t1003"));

    assertThat(table.candidates(someTags, new ColumnRange(VALUE, 80.0, 159.0))).hasSize(20);
  }

  @Test
  void statisticsOfAnotherColumnLeaveOutWhatAnIndexFinds() {
    Table table = byTime(rows(200), List.of(List.of(2)), /* isSealed= */ true);

    assertThat(table.candidates(tags(0), new ColumnRange(TIME, 10L, 700L)))
        .extracting(Row::time)
        .containsExactly(0L, 200L, 400L, 600L, 800L, 1000L);
  }

  @Test
  void aLongListIsNotSearchedWhereStatisticsLeaveOneBlock() {
    Table table = byTime(rows(2), List.of(List.of(3)), /* isSealed= */ true);
    List<Object> values = IntStream.range(0, 40).<Object>mapToObj(i -> i * 1000.0).toList();

    assertThat(table.candidates(list(VALUE, values), new ColumnRange(TIME, 10L, 700L)))
        .hasSize(Batch.ROWS_MAX);
  }

  @Test
  void candidatesAreStoredRowsAndIncludeAllThatAreWanted() {
    Draws.repeat(
        30,
        draws -> {
          List<Row> rows = drawnRows(draws);
          Set<Row> stored = new HashSet<>(rows);
          boolean isPlain = draws.oneIn(2);
          List<Integer> order =
              isPlain ? drawnIndex(draws) : draws.oneOf(List.of(1), List.of(2, 1), List.of(3, 1));
          List<List<Integer>> indexes = new ArrayList<>(draws.list(1, 3, () -> drawnIndex(draws)));
          indexes.add(order);
          Table table = Table.of(rows, isPlain, order, indexes, /* isSealed= */ !draws.oneIn(4));
          for (int i = 0; i < 60; i++) {
            var ranges = new ArrayList<ColumnRange>();
            var nulls = new ArrayList<Integer>();
            for (int column : draws.shuffled(List.of(TIME, TAG, VALUE))) {
              if (column != TIME && draws.oneIn(10)) {
                nulls.add(column);
              } else if (!draws.oneIn(4)) {
                ranges.add(drawnRange(draws, rows, column));
              }
            }

            List<Row> found = table.candidates(ranges, nulls);

            Set<Row> distinct = new HashSet<>(found);
            assertThat(distinct.size()).isEqualTo(found.size());
            assertThat(found.stream().filter(row -> !stored.contains(row))).isEmpty();
            Stream<Row> missing = rows.stream().filter(row -> !distinct.contains(row));
            assertThat(missing.filter(row -> isWanted(row, ranges, nulls))).isEmpty();
          }
        });
  }

  private static List<Row> drawnRows(Draws draws) {
    // Statistics do not hold long values.
    String prefix = draws.oneOf("t", "t", "long".repeat(40));
    int tags = draws.oneOf(2, 30, 2_000);
    int values = draws.oneOf(3, 100, 100_000);
    int nullsOneIn = draws.oneOf(5, 500, Integer.MAX_VALUE);
    int step = draws.oneOf(1, 1, 50);
    var rows = new ArrayList<Row>();
    for (int i = draws.between(200, 20_000); i > 0; i--) {
      String tag = draws.oneIn(nullsOneIn) ? null : prefix + draws.between(0, tags);
      double number = draws.oneIn(50) ? draws.oneOf(-0.0, Double.NaN) : draws.between(0, values);
      rows.add(new Row(rows.size() / step, tag, draws.oneIn(nullsOneIn) ? null : number));
    }
    return rows.stream().distinct().toList();
  }

  private static List<Integer> drawnIndex(Draws draws) {
    return draws.shuffled(List.of(1, 2, 3)).subList(0, draws.between(1, 3));
  }

  private static ColumnRange drawnRange(Draws draws, List<Row> rows, int column) {
    Comparator<Object> order = PlainOrder::compare;
    var drawn = new TreeSet<>(order);
    int count = draws.oneOf(1, 3, 40, 400);
    for (int i = 0; i < count || drawn.isEmpty(); i++) {
      Object value = valueOf(draws.oneOf(rows), column);
      if (value != null) {
        drawn.add(value instanceof Double number && draws.oneIn(9) ? number + 0.5 : value);
      }
    }
    List<Object> values = List.copyOf(drawn);
    Object low = draws.oneOf(values);
    Object next = drawn.higher(low);
    return switch (draws.between(0, 6)) {
      case 0, 1 -> new ColumnRange(column, low, low);
      case 2, 3 -> list(column, values);
      case 4 -> new ColumnRange(column, null, values.getFirst());
      case 5 -> new ColumnRange(column, values.getLast(), null);
      default -> new ColumnRange(column, low, next);
    };
  }

  private static @Nullable Object valueOf(Row row, int column) {
    return switch (column) {
      case TIME -> row.time();
      case TAG -> row.tag() == null ? null : Tables.utf8(requireNonNull(row.tag()));
      default -> row.value();
    };
  }

  private static boolean isWanted(Row row, List<ColumnRange> ranges, List<Integer> nullColumns) {
    return nullColumns.stream().allMatch(column -> valueOf(row, column) == null)
        && ranges.stream().allMatch(range -> isWithin(valueOf(row, range.column()), range));
  }

  private static boolean isWithin(@Nullable Object value, ColumnRange range) {
    if (value == null) {
      return false;
    }
    List<Object> listed = range.anyOf();
    if (listed != null) {
      return Collections.binarySearch(listed, value, PlainOrder::compare) >= 0;
    }
    return (range.low() == null || PlainOrder.compare(range.low(), value) <= 0)
        && (range.high() == null || PlainOrder.compare(range.high(), value) >= 0);
  }
}
