package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.orrery.sql.exec.Lab.BIGINT;
import static org.orrery.sql.exec.Lab.INT;
import static org.orrery.sql.exec.Lab.TEXT;
import static org.orrery.sql.exec.Lab.agg;
import static org.orrery.sql.exec.Lab.group;
import static org.orrery.sql.exec.Lab.in;
import static org.orrery.sql.exec.Lab.key;
import static org.orrery.sql.exec.Lab.op;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin.Keys;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.rows.MemoryPool;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.exec.rows.SpillPartitions;
import org.orrery.storage.api.schema.TableSchema;

/** Queries that need more memory than they may have give the answers of those that have enough. */
class SpillTest {

  private static final long SEED = Long.getLong("orrery.seed", 20261120L);
  private static final List<SqlType> TYPES =
      List.of(INT, TEXT, BuiltinTypes.NUMERIC, BuiltinTypes.INTERVAL, BuiltinTypes.FLOAT8);
  private static final int ROWS = 30_000;

  private final Random random = new Random(SEED);
  private final Lab lab = new Lab();

  /** A table of several chunks with rows of all kinds, NULLs among them. */
  private PhysicalPlan.TableScan table(int number, int keyCount) {
    return table(number, keyCount, ROWS);
  }

  private PhysicalPlan.TableScan table(int number, int keyCount, int rowCount) {
    TableSchema table =
        FakeTables.schema(number, "t" + number, List.of("a", "b", "c", "d", "e"), TYPES);
    for (int chunk = 0; chunk < 3; chunk++) {
      var rows = new ArrayList<String>();
      for (int i = 0; i < rowCount / 3; i++) {
        int key = random.nextInt(keyCount);
        rows.add(
            String.join(
                "|",
                orNull(key + ""),
                orNull("text " + key % 1000),
                orNull(random.nextInt(4) == 0 ? "12345678901234567890123.450" : key + ".10"),
                orNull(key % 50 + " days " + key % 7 + " mons"),
                orNull(random.nextInt(100) == 0 ? "NaN" : key / 8.0 + "")));
      }
      lab.fill(table, TYPES, rows, 1000);
    }
    return Lab.scan(table, TYPES, null);
  }

  private String orNull(String value) {
    return random.nextInt(20) == 0 ? "\\N" : value;
  }

  private void assertSameWithLittleMemory(PhysicalPlan plan, long bytesMax, boolean isOrdered) {
    lab.memory = Lab.pool(Long.MAX_VALUE).query();
    List<String> expected = isOrdered ? lab.run(plan) : lab.sorted(plan);
    MemoryPool little = Lab.pool(bytesMax);
    lab.memory = little.query();

    List<String> rows = isOrdered ? lab.run(plan) : lab.sorted(plan);

    assertThat(rows).isEqualTo(expected);
    assertThat(lab.memory.files().created()).as("it had to use files").isPositive();
    assertThat(lab.memory.files().bytes()).isZero();
    assertThat(little.bytes()).isZero();
  }

  /** Lets the files run into ever larger limits, until they suffice. */
  private void assertFailuresLeaveNothing(PhysicalPlan plan, long bytesMax) {
    for (long limit = 10_000; ; limit *= 2) {
      MemoryPool little = Lab.pool(bytesMax);
      lab.memory = little.query();
      lab.memory.files().limit(limit);

      Throwable failure = catchThrowable(() -> Executor.run(plan, lab.context(), _ -> {}));

      assertThat(lab.memory.files().bytes()).as("files left at a limit of %d", limit).isZero();
      assertThat(little.bytes()).isZero();
      if (failure == null) {
        return;
      }
      assertThat(failure).hasMessageContaining("temp_file_limit");
    }
  }

  @Test
  void groupingThatFailsLeavesNoFiles() {
    assertFailuresLeaveNothing(
        group(table(1, 20_000), List.of(0, 3, 4), agg("count(any)", BIGINT, 1)), 1_000_000);
  }

  @Test
  void theRowsOfInThatDoNotFitAreSearchedInAFile() {
    PhysicalPlan outer =
        new PhysicalPlan.Limit(table(1, 60_000), null, Lab.lit(BIGINT, "2000"), List.of());
    PhysicalPlan inner = table(2, 60_000);
    for (List<Integer> columns : List.of(List.of(0), List.of(2), List.of(1, 4))) {
      List<Expr> key = columns.stream().<Expr>map(each -> in(each, TYPES.get(each))).toList();
      var test =
          new Expr.Subquery(
              Expr.Subquery.Kind.ANY,
              new PhysicalPlan.Project(inner, key),
              -1,
              List.of(),
              key,
              key.stream().map(each -> Lab.operator("=", each.type(), each.type())).toList(),
              true,
              null,
              BuiltinTypes.BOOL);
      var plan = new PhysicalPlan.Project(outer, List.of(test));

      assertSameWithLittleMemory(plan, 100_000, true);
      if (columns.contains(0)) {
        assertFailuresLeaveNothing(plan, 100_000);
      }
    }
  }

  @Test
  void firstRowsThatDoNotFitAreSortedInFiles() {
    var keys = List.of(key(0, INT, true, false), key(1, TEXT, false, true));
    var plan =
        new PhysicalPlan.Limit(
            new PhysicalPlan.Sort(table(1, 60_000), keys),
            null,
            Lab.lit(BIGINT, "9001"),
            List.of());
    var firstKeys = new PhysicalPlan.Project(plan, List.of(in(0, INT), in(1, TEXT)));

    assertSameWithLittleMemory(firstKeys, 200_000, true);
    assertFailuresLeaveNothing(plan, 200_000);
  }

  @Test
  void aSortOfManyRunsIsStable() {
    PhysicalPlan scan = table(1, 500);
    var keys =
        List.of(
            key(2, BuiltinTypes.NUMERIC, true, false),
            key(1, TEXT, false, true),
            key(4, BuiltinTypes.FLOAT8, true, true));

    assertSameWithLittleMemory(new PhysicalPlan.Sort(scan, keys), 200_000, true);
    assertSameWithLittleMemory(new PhysicalPlan.Sort(scan, keys), 2_000_000, true);
  }

  @Test
  void groupsThatDoNotFitAreAggregatedLater() {
    PhysicalPlan scan = table(1, 20_000);
    for (List<Integer> keys : List.of(List.of(0), List.of(1, 2), List.of(0, 3, 4))) {
      assertSameWithLittleMemory(
          group(scan, keys, agg("count(any)", BIGINT, 1), agg("sum(int4)", BIGINT, 0)),
          1_000_000,
          false);
    }
  }

  @Test
  void partsOfALargeScanThatSpillAreMerged() {
    TableSchema table = FakeTables.schema(9, "big", List.of("a"), List.of(INT));
    for (int chunk = 0; chunk < 4; chunk++) {
      var rows = new ArrayList<String>();
      for (int i = 0; i < 60_000; i++) {
        rows.add(random.nextInt(40_000) + "");
      }
      lab.fill(table, List.of(INT), rows, 1024);
    }
    PhysicalPlan scan = Lab.scan(table, List.of(INT), null);

    assertSameWithLittleMemory(
        group(scan, List.of(0), agg("sum(int4)", BIGINT, 0)), 3_000_000, false);
  }

  @ParameterizedTest
  @EnumSource(JoinKind.class)
  void joinsOfPartitionsAreTheJoin(JoinKind kind) {
    // More than a batch for each partition; a key has no row, one or several.
    int rowCount = SpillPartitions.COUNT * 1_100;
    PhysicalPlan left = table(1, rowCount, rowCount);
    PhysicalPlan right = table(2, rowCount, rowCount);
    for (boolean nullsMatch : new boolean[] {false, true}) {
      var join =
          new PhysicalPlan.HashJoin(
              kind,
              left,
              right,
              List.of(new Keys(List.of(0, 1), List.of(0, 1))),
              nullsMatch,
              nullsMatch ? null : residual());

      assertSameWithLittleMemory(join, 500_000, false);
    }
  }

  private static Expr residual() {
    return op(in(4, BuiltinTypes.FLOAT8), "<=", in(9, BuiltinTypes.FLOAT8));
  }

  @Test
  void windowsOverPartitionsThatDoNotFit() {
    PhysicalPlan scan = table(1, 3);
    List<SortKey> partition = List.of(key(0, INT, false, false));
    List<SortKey> order =
        List.of(key(4, BuiltinTypes.FLOAT8, false, false), key(1, TEXT, false, false));
    WindowFrame<Expr> growing = WindowFrame.byDefault();
    var sliding =
        new WindowFrame<>(
            WindowFrame.Unit.ROWS,
            new WindowFrame.Bound<>(WindowFrame.BoundKind.OFFSET_PRECEDING, Lab.lit(20L)),
            new WindowFrame.Bound<>(WindowFrame.BoundKind.CURRENT_ROW, null),
            WindowFrame.Exclusion.NO_OTHERS);
    List<WindowCall> calls =
        List.of(
            window("rank()", BIGINT, growing),
            window("cume_dist()", BuiltinTypes.FLOAT8, growing),
            window("lag(anyelement)", TEXT, growing, 1),
            window("count(any)", BIGINT, growing, 1),
            window("max(int4)", INT, sliding, 0));

    assertSameWithLittleMemory(
        new PhysicalPlan.Window(scan, partition, order, calls), 4_000_000, false);
    assertSameWithLittleMemory(
        new PhysicalPlan.Window(scan, List.of(), order, calls), 4_000_000, false);
  }

  @Test
  void aWindowKeepsOnlyBitsForRowsInFiles() {
    var numbers = new PhysicalPlan.Project(table(1, 40, 150_000), List.of(in(0, INT)));
    List<SortKey> order = List.of(key(0, INT, false, false));
    List<WindowCall> calls =
        List.of(
            window("rank()", BIGINT, WindowFrame.byDefault()),
            window("count(any)", BIGINT, WindowFrame.byDefault(), 0));

    assertSameWithLittleMemory(
        new PhysicalPlan.Window(numbers, List.of(), order, calls), 1_000_000, true);
  }

  private static WindowCall window(
      String signature, SqlType type, WindowFrame<Expr> frame, Integer... arguments) {
    return new WindowCall(Lab.function(signature), List.of(arguments), -1, List.of(), frame, type);
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void setOperationsOnMoreRowsThanFit(boolean isExcept, boolean isAll) {
    PhysicalPlan left = group(table(1, 9_000), List.of(0, 1));
    PhysicalPlan right =
        new PhysicalPlan.Project(table(2, 9_000), List.of(in(0, INT), in(1, TEXT)));

    assertSameWithLittleMemory(
        new PhysicalPlan.SetOperation(isExcept, isAll, right, left), 1_500_000, false);
    assertSameWithLittleMemory(
        new PhysicalPlan.SetOperation(isExcept, isAll, left, right), 1_500_000, false);
  }

  @Test
  void distinctValuesThatDoNotFitAreAggregatedOnce() {
    PhysicalPlan scan = table(1, 20_000);
    AggregateCall count = distinct("count(any)", BIGINT, 0);
    AggregateCall sum = distinct("sum(float8)", BuiltinTypes.FLOAT8, 4);

    assertSameWithLittleMemory(group(scan, List.of(), count, sum), 1_500_000, false);
    assertSameWithLittleMemory(group(scan, List.of(3), count), 1_500_000, false);
  }

  private static AggregateCall distinct(String signature, SqlType type, Integer... arguments) {
    return new AggregateCall(
        Lab.function(signature), List.of(arguments), -1, true, List.of(), type);
  }

  @Test
  void theFirstRowOfEachKeyIsFoundAmongMoreKeysThanFit() {
    PhysicalPlan rows =
        new PhysicalPlan.Project(table(1, 20_000), List.of(in(0, INT), in(3, TYPES.get(3))));

    assertSameWithLittleMemory(new PhysicalPlan.DistinctOn(rows, List.of(0, 1)), 1_000_000, false);
  }

  @Test
  void aCommonTableThatDoesNotFitIsReadTwice() {
    var common = new PhysicalPlan.Spool(1, table(1, 20_000));
    var twice = new PhysicalPlan.Append(List.of(common, common), TYPES, null);

    assertSameWithLittleMemory(
        group(twice, List.of(), agg("count(any)", BIGINT, 1), agg("sum(int4)", BIGINT, 0)),
        2_500_000,
        false);
  }

  @Test
  void theRightSideOfANestedLoopMayNotFit() {
    PhysicalPlan left = Lab.literals(List.of(INT), "1", "2", "3");
    var join =
        new PhysicalPlan.NestedLoop(
            JoinKind.LEFT, left, table(1, 20_000), -1, op(in(0, INT), "=", in(1, INT)));

    assertSameWithLittleMemory(join, 2_500_000, false);
  }

  @ParameterizedTest
  @EnumSource(JoinKind.class)
  void rowsThatNoHashDividesAreJoinedInPieces(JoinKind kind) {
    PhysicalPlan left = withOneKey(table(1, 12_000, 9_000));
    PhysicalPlan right = withOneKey(table(2, 12_000, 12_000));
    Expr same = op(in(1, INT), "=", in(4, INT));
    var ofAll = new Keys(List.of(0), List.of(0));
    var ofNone = new Keys(List.of(), List.of());
    var either = List.of(new Keys(List.of(1), List.of(1)), new Keys(List.of(2), List.of(2)));
    Expr oneOfThem = new Expr.Or(List.of(same, op(in(2, Lab.DOUBLE), "=", in(5, Lab.DOUBLE))));

    for (List<Keys> keys : List.of(List.of(ofAll), List.of(ofNone), either)) {
      var join =
          new PhysicalPlan.HashJoin(
              kind, left, right, keys, false, keys.size() > 1 ? oneOfThem : same);
      assertSameWithLittleMemory(join, 400_000, false);
      if (kind == JoinKind.FULL) {
        assertFailuresLeaveNothing(join, 400_000);
      }
    }
  }

  private static PhysicalPlan withOneKey(PhysicalPlan table) {
    return new PhysicalPlan.Project(table, List.of(Lab.lit(1), in(0, INT), in(4, Lab.DOUBLE)));
  }

  @Test
  void rowsOfAggregatesWithAnOrderAreSortedInFiles() {
    PhysicalPlan scan = table(1, 5_000);
    var joined =
        new AggregateCall(
            Lab.function("string_agg(text,text)"),
            List.of(1, 1),
            -1,
            false,
            List.of(key(2, BuiltinTypes.NUMERIC, true, false)),
            TEXT);

    for (List<Integer> keys : List.of(List.<Integer>of(), List.of(3), List.of(0))) {
      assertSameWithLittleMemory(group(scan, keys, joined), 1_000_000, false);
    }
    assertFailuresLeaveNothing(group(scan, List.of(3), joined), 1_000_000);
  }

  @Test
  void statesThatGrowAreCompletedOneAfterTheOther() {
    PhysicalPlan plan =
        group(
            table(1, 40, 120_000),
            List.of(3),
            agg("string_agg(text,text)", TEXT, 1, 1),
            agg("json_agg(anyelement)", BuiltinTypes.JSON, 2),
            agg("sum(int4)", BIGINT, 0));

    assertSameWithLittleMemory(plan, 2_000_000, false);
    assertFailuresLeaveNothing(plan, 2_000_000);
  }

  @Test
  void oneStateThatDoesNotFitIsRefused() {
    PhysicalPlan plan = group(table(1, 40), List.of(), agg("string_agg(text,text)", TEXT, 1, 1));
    lab.memory = Lab.pool(100_000).query();

    assertThatThrownBy(() -> lab.run(plan)).hasMessage("out of memory");

    assertThat(lab.memory.files().created()).isZero();
    assertThat(lab.memory.bytes()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void percentilesTakeMoreValuesThanFit(boolean isContinuous, boolean isDescending) {
    List<Expr> columns =
        List.of(in(3, TYPES.get(3)), Lab.lit(Lab.DOUBLE, "0.37"), in(4, Lab.DOUBLE));
    var rows = new PhysicalPlan.Project(table(1, 700, 90_000), columns);
    var percentile =
        new AggregateCall(
            Lab.function(
                isContinuous
                    ? "percentile_cont(float8,float8)"
                    : "percentile_disc(float8,anyelement)"),
            List.of(1, 2),
            -1,
            false,
            List.of(key(2, Lab.DOUBLE, isDescending, isDescending)),
            Lab.DOUBLE);

    for (List<Integer> keys : List.of(List.<Integer>of(), List.of(0))) {
      assertSameWithLittleMemory(group(rows, keys, percentile), 600_000, false);
      assertFailuresLeaveNothing(group(rows, keys, percentile), 600_000);
    }
  }

  @Test
  void aJoinGoesWithoutTheIndexesThatDoNotFit() {
    TableSchema table = FakeTables.schema(9, "few", List.of("a"), List.of(INT));
    lab.fill(table, List.of(INT), List.of("1", "2", "3", "4"), 1024);
    var branches = new ArrayList<Expr>();
    for (int i = 0; i < 10; i++) {
      branches.add(op(in(0, INT), "=", in(1, INT)));
      branches.add(op(in(0, INT), ">", in(1, INT)));
    }
    var join =
        new PhysicalPlan.NestedLoop(
            JoinKind.LEFT,
            Lab.scan(table, List.of(INT), null),
            table(2, 9_000),
            -1,
            new Expr.Or(branches));
    List<String> expected = lab.sorted(join);
    lab.memory = Lab.pool(8_000_000).query();

    assertThat(lab.sorted(join)).isNotEmpty().isEqualTo(expected);
  }

  @Test
  void filesOfAFormerRunAreRemoved() throws IOException {
    var store = new SimFileStore();
    Path directory = Path.of("tmp");
    SpillFile left = SpillFiles.open(store, directory).create(List.of(INT));
    left.append(Lab.batch(List.of(INT), List.of("1")));
    left.finish();
    assertThat(store.list(directory)).hasSize(1);

    SpillFiles.open(store, directory);

    assertThat(store.list(directory)).isEmpty();
  }

  @Test
  void aBatchComesBackFromAFileAsItWas() throws IOException {
    PhysicalPlan scan = table(1, 100);
    SpillFiles files = SpillFiles.open(new SimFileStore(), Path.of("tmp"));
    List<String> written = new ArrayList<>();
    List<String> read = new ArrayList<>();
    try (SpillFile file = files.create(TYPES)) {
      Executor.run(
          scan,
          lab.context(),
          batch -> {
            int[] odd = IntStream.range(0, batch.size() / 2).map(i -> 2 * i + 1).toArray();
            Batch some = batch.at(odd, odd.length);
            written.addAll(Lab.text(some, TYPES));
            file.append(some);
          });
      file.finish();
      SpillFile.Reader reader = file.reader();
      for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
        read.addAll(Lab.text(batch, TYPES));
      }
      assertThat(file.rowCount()).isEqualTo(written.size());
    }

    assertThat(read).isEqualTo(written);
    assertThat(files.bytes()).isZero();
  }
}
