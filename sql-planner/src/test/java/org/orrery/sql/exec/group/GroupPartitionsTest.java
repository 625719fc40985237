package org.orrery.sql.exec.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.sql.exec.Lab.BIGINT;
import static org.orrery.sql.exec.Lab.INT;
import static org.orrery.sql.exec.Lab.TEXT;
import static org.orrery.sql.exec.Lab.agg;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.MemoryPool;

/** Groups that go to partitions at any moment are the groups of one hash table. */
class GroupPartitionsTest {
  private static final List<SqlType> TYPES =
      List.of(
          INT,
          TEXT,
          BuiltinTypes.NUMERIC,
          BuiltinTypes.INTERVAL,
          BuiltinTypes.FLOAT8,
          BuiltinTypes.BPCHAR,
          BuiltinTypes.JSONB,
          INT);
  private static final int VALUE = 7;
  private static final int BATCHES = 24;
  private static final AggregateCall[] FOLDING = {
    agg("sum(int4)", BIGINT, VALUE), agg("count(any)", BIGINT, 2), agg("max(text)", TEXT, 1)
  };

  private final SplittableRandom random = new SplittableRandom(Long.getLong("orrery.seed", 1));
  private final Lab lab = new Lab();
  private final List<Batch> batches = Stream.generate(this::batch).limit(BATCHES).toList();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void equalKeysMeetHoweverTheyAreWritten(int key) {
    var plan = plan(List.of(key), FOLDING);

    assertThat(withoutFirstColumn(partitioned(plan, 3))).isEqualTo(withoutFirstColumn(whole(plan)));
  }

  @Test
  void keysComeBackWithTheirNulls() {
    var plan = plan(List.of(1, VALUE, 0), FOLDING);

    assertThat(partitioned(plan, 2)).isEqualTo(whole(plan));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void rowsWaitInAFileWhenMemoryIsShort(int readers) {
    var plan = plan(List.of(0, VALUE), FOLDING);
    List<String> expected = whole(plan);
    MemoryPool little = Lab.pool(12_000_000);
    lab.memory = little.query();

    assertThat(partitioned(plan, readers)).isEqualTo(expected);
    assertThat(lab.memory.files().created()).isPositive();
    assertThat(lab.memory.files().bytes()).isZero();
    assertThat(little.bytes()).isZero();
  }

  @Test
  void aFileThatFailsLeavesNothing() {
    MemoryPool little = Lab.pool(12_000_000);
    lab.memory = little.query();
    lab.memory.files().limit(1_000);

    assertThatThrownBy(() -> partitioned(plan(List.of(0, VALUE), FOLDING), 1))
        .hasMessageContaining("temp_file_limit");
    assertThat(lab.memory.files().bytes()).isZero();
    assertThat(little.bytes()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {12_000_000, Long.MAX_VALUE})
  void theRowsOfOneReaderKeepTheirOrderInEachGroup(long bytesMax) {
    var plan =
        plan(List.of(0), agg("array_agg(anynonarray)", Objects.requireNonNull(INT.array()), VALUE));
    List<String> expected = whole(plan);
    lab.memory = Lab.pool(bytesMax).query();

    assertThat(partitioned(plan, 1)).isEqualTo(expected);
  }

  @Test
  void groupsThatMoveAreCountedOnce() {
    var plan = plan(List.of(0, VALUE), FOLDING);
    GroupingSets groups = groups(plan);
    batches.forEach(groups::add);
    groups.count(lab.memory.hashShare("Grouping"), 0);

    try (var partitions = new GroupPartitions(plan, lab.context())) {
      groups.moveTo(partitions);
    }

    assertThat(lab.memory.bytes()).isZero();
  }

  private Batch batch() {
    return Lab.batch(TYPES, Stream.generate(this::row).limit(Batch.ROWS_MAX).toList());
  }

  private String row() {
    int key = random.nextInt(4) == 0 ? 0 : random.nextInt(5_000);
    boolean isOther = random.nextBoolean();
    String number =
        key
            + (key % 3 == 1 ? "0".repeat(25) : "")
            + (isOther ? "." + "0".repeat(random.nextInt(1, 25)) : "");
    return Stream.of(
            key + "",
            "t".repeat(key % 20) + key,
            number,
            isOther ? key + " days" : 24 * key + " hours",
            isOther && key == 0 ? "-0" : key + "",
            key + (isOther ? "  " : ""),
            "[" + number + "]",
            random.nextInt(100) + "")
        .map(value -> random.nextInt(30) == 0 ? "\\N" : value)
        .collect(Collectors.joining("|"));
  }

  private static PhysicalPlan.HashAggregate plan(List<Integer> keys, AggregateCall... calls) {
    return (PhysicalPlan.HashAggregate) Lab.group(Lab.literals(TYPES), keys, calls);
  }

  private GroupingSets groups(PhysicalPlan.HashAggregate plan) {
    return new GroupingSets(
        List.of(new Grouping(plan, plan.groupingSets().getFirst(), 0, true, lab.context())), false);
  }

  private List<String> whole(PhysicalPlan.HashAggregate plan) {
    GroupingSets groups = groups(plan);
    batches.forEach(groups::add);
    return sorted(plan, List.of(new GroupResults(groups, () -> {}, lab.context())));
  }

  /** A single reader keeps its first groups. A third one has put rows into files of its own. */
  private List<String> partitioned(PhysicalPlan.HashAggregate plan, int readerCount) {
    try (var partitions = new GroupPartitions(plan, lab.context())) {
      List<GroupingSets> readers = Stream.generate(() -> groups(plan)).limit(readerCount).toList();
      IntStream.range(0, readerCount)
          .parallel()
          .forEach(
              reader -> {
                GroupingSets groups = readers.get(reader);
                groups.mayPartition(() -> partitions, () -> 0, readerCount > 1);
                for (int i = reader; i < BATCHES; i += readerCount) {
                  groups.add(batches.get(i));
                  if (reader == 2) {
                    groups.first().admitNoMore(0);
                  } else {
                    groups.moveTo(partitions);
                  }
                }
                groups.moveTo(partitions);
              });
      return sorted(
          plan,
          List.of(
              new GroupResults(readers.getFirst(), () -> {}, lab.context()),
              new FinishedGroups(partitions, lab.context())));
    }
  }

  private static List<String> sorted(PhysicalPlan plan, List<Operator> results) {
    var rows = new ArrayList<String>();
    for (Operator each : results) {
      try (each) {
        CallValues.drain(each::next, batch -> rows.addAll(Lab.text(batch, plan.types())));
      }
    }
    return rows.stream().sorted().toList();
  }

  private static List<String> withoutFirstColumn(List<String> rows) {
    return rows.stream().map(row -> row.substring(row.indexOf('|'))).sorted().toList();
  }
}
