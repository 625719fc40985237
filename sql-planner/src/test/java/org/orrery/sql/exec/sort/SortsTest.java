package org.orrery.sql.exec.sort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.BytesVector;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.MergeSort;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.Evaluation;
import org.orrery.sql.function.FunctionDef;
import org.orrery.storage.kernel.RadixSort;

/** The sorts of row numbers against the JDK's stable sort. */
class SortsTest {

  private static final int[] SIZES = {0, 1, 2, 31, 33, 1000, 5000};

  private final Lab lab = new Lab();
  private final SplittableRandom random = new SplittableRandom(3);

  private static int[] sorted(int count, Comparator<Integer> order) {
    return IntStream.range(0, count).boxed().sorted(order).mapToInt(row -> row).toArray();
  }

  @Test
  void radixAndMergeSortAreStableForRanksOfAnyWidth() {
    for (int count : SIZES) {
      for (int shift : new int[] {0, 20, 55, 62}) {
        long[] ranks = random.longs(count).map(rank -> rank >> shift).toArray();
        int[] expected = sorted(count, Comparator.comparingLong(row -> ranks[row]));
        int[] byRadix = IntStream.range(0, count).toArray();
        int[] byMerge = byRadix.clone();

        new RadixSort(byRadix, ranks.clone()).sort(0, count);
        MergeSort.sort(byMerge, (a, b) -> Long.compare(ranks[a], ranks[b]));

        assertThat(byRadix).isEqualTo(expected);
        assertThat(byMerge).isEqualTo(expected);
      }
    }
  }

  @Test
  void radixSortLeavesRowsOutsideItsRangeAlone() {
    long[] ranks = random.longs(300).toArray();
    long[] expected = ranks.clone();
    Arrays.sort(expected, 50, 250);

    new RadixSort(new int[ranks.length], ranks).sort(50, 250);

    assertThat(ranks).isEqualTo(expected);
  }

  @Test
  void mergeSortPassesOnceOverSortedRows() {
    int[] rows = IntStream.range(0, 4096).toArray();
    var comparisons = new int[1];

    MergeSort.sort(
        rows,
        (a, b) -> {
          comparisons[0]++;
          return Integer.compare(a, b);
        });

    assertThat(comparisons[0]).isLessThanOrEqualTo(rows.length);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ranksOrderRowsAsComparisonsDo(boolean hasLongValues) {
    List<SqlType> types =
        List.of(
            BuiltinTypes.INT8,
            BuiltinTypes.FLOAT8,
            BuiltinTypes.TEXT,
            BuiltinTypes.BPCHAR,
            BuiltinTypes.NUMERIC,
            BuiltinTypes.INTERVAL);
    // Only types without an order of their own call the operator.
    FunctionDef unused = Evaluation.REGISTRY.functions("int8lt").getFirst();
    try (var store = new RowStore(types)) {
      for (int row = 0; row < 1500; row++) {
        store.appendRow(
            types.stream()
                .map(type -> value(type, hasLongValues && random.nextBoolean()))
                .toArray(Vector[]::new),
            0);
      }
      for (int round = 0; round < 30; round++) {
        List<SortKey> keys =
            random
                .ints(1 + round % 3, 0, types.size())
                .mapToObj(
                    column ->
                        new SortKey(column, unused, random.nextBoolean(), random.nextBoolean()))
                .toList();
        var order = new RowOrder(keys, types);

        assertThat(RankSort.of(store, order, lab.context()))
            .isEqualTo(
                sorted(
                    store.rowCount(),
                    (a, b) ->
                        order.compare(
                            store.pageOf(a),
                            RowStore.positionOf(a),
                            store.pageOf(b),
                            RowStore.positionOf(b))));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1, 63, 64, 1024, 1499})
  void aLastKeyIsSkippedOnlyIfAllRowsComeInItsOrder(int lateRow) {
    List<SqlType> types = List.of(BuiltinTypes.INT8, BuiltinTypes.INT8);
    ToLongFunction<Integer> time = row -> row == lateRow ? -1 : row / 2;
    try (var store = new RowStore(types)) {
      for (int row = 0; row < 1500; row++) {
        store.appendRow(
            new Vector[] {
              new LongVector(new long[] {row / 2 % 7}),
              new LongVector(new long[] {time.applyAsLong(row)})
            },
            0);
      }
      for (boolean isDescending : new boolean[] {false, true}) {
        List<SortKey> keys =
            List.of(
                Lab.key(0, BuiltinTypes.INT8, false, false),
                Lab.key(1, BuiltinTypes.INT8, isDescending, false));
        Comparator<Integer> byTime = Comparator.comparingLong(time);
        Comparator<Integer> bySeries = Comparator.comparingInt(row -> row / 2 % 7);

        assertThat(RankSort.of(store, new RowOrder(keys, types), lab.context()))
            .isEqualTo(
                sorted(1500, bySeries.thenComparing(isDescending ? byTime.reversed() : byTime)));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void threadsSortPiecesAndRunsOfManyRowsStably(int runRows) {
    lab.session.threads = 3;
    int count = 140_000;
    long[] series = random.longs(count, 0, 500).map(each -> Math.max(250, each)).toArray();
    List<String> names =
        random
            .ints(count, 0, 60)
            .mapToObj(each -> "https://example.org/" + "ab".repeat(each / 3) + "c".repeat(each % 3))
            .toList();
    try (var store = new RowStore(List.of(Lab.BIGINT, Lab.TEXT))) {
      for (int row = 0; row < count; row++) {
        var name = new BytesVector(1);
        name.setString(0, names.get(row));
        store.appendRow(new Vector[] {new LongVector(new long[] {series[row / runRows]}), name}, 0);
      }
      List<SortKey> keys =
          List.of(Lab.key(0, Lab.BIGINT, true, false), Lab.key(1, Lab.TEXT, false, false));
      Comparator<Integer> bySeries = Comparator.comparingLong(row -> -series[row / runRows]);

      assertThat(RankSort.of(store, new RowOrder(keys, store.types()), lab.context()))
          .isEqualTo(sorted(count, bySeries.thenComparing(names::get)));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 50, 99})
  void fallingRanksKeepTheOrderOfATie(int tiedRow) {
    long[] ranks =
        IntStream.range(0, 100).mapToLong(row -> row == tiedRow ? 1 - row : -row).toArray();
    int[] rows = IntStream.range(0, ranks.length).toArray();

    new RadixSort(rows, ranks.clone()).sort(0, ranks.length);

    assertThat(rows).isEqualTo(sorted(ranks.length, Comparator.comparingLong(row -> ranks[row])));
  }

  @Test
  void aCancelEndsASortInMemory() {
    lab.session.isCancelled.set(true);
    try (var store = new RowStore(List.of(Lab.TEXT))) {
      for (int row = 0; row < 10_000; row++) {
        store.appendRow(new Vector[] {value(Lab.TEXT, false)}, 0);
      }
      var order = new RowOrder(List.of(Lab.key(0, Lab.TEXT, false, false)), store.types());

      assertThatThrownBy(() -> SortedRows.sort(store, order, lab.context()))
          .hasMessageStartingWith("canceling statement");
    }
  }

  /** One of few values, so that later keys decide often. */
  private Vector value(SqlType type, boolean isLong) {
    double[] doubles = {Double.NaN, Double.NEGATIVE_INFINITY, -0.0, 0.0, -1.5, Double.MAX_VALUE};
    String[] endings = {"", " ", "é", "b"};
    Object value =
        switch (type.kind()) {
          case LONG -> random.nextLong() >> 61 << 61;
          case DOUBLE -> doubles[random.nextInt(doubles.length)];
          case BYTES ->
              ("a".repeat(random.nextInt(17)) + endings[random.nextInt(endings.length)])
                  .getBytes(StandardCharsets.UTF_8);
          case NUMERIC ->
              isLong
                  ? longNumeric()
                  : Numeric.of(BigDecimal.valueOf(random.nextInt(-20, 20), random.nextInt(3)));
          case INTERVAL ->
              new Interval(
                  isLong ? random.nextInt(-2, 3) << 29 : random.nextInt(2),
                  15 * random.nextInt(3),
                  random.nextInt(-1, 2));
        };
    Vector vector = Vector.allocate(type.kind(), 1);
    vector.set(0, random.nextInt(8) == 0 ? null : value);
    return vector;
  }

  /** Many of these have the same nearest double, and some are equal to short ones. */
  private Numeric longNumeric() {
    List<Numeric> special = List.of(Numeric.NAN, Numeric.INFINITY, Numeric.NEGATIVE_INFINITY);
    if (random.nextInt(8) == 0) {
      return special.get(random.nextInt(special.size()));
    }
    int[] scales = {-400, 17, 20, 400};
    return Numeric.of(
        BigDecimal.valueOf(random.nextInt(-3, 4), 1)
            .add(BigDecimal.valueOf(random.nextInt(-1, 2), scales[random.nextInt(scales.length)])));
  }
}
