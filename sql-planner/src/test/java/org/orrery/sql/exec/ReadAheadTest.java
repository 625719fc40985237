package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.sql.exec.Lab.INT;
import static org.orrery.sql.exec.Lab.in;
import static org.orrery.sql.exec.Lab.lit;
import static org.orrery.sql.exec.Lab.op;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.storage.api.schema.TableSchema;

/** Threads that read ahead of a scan's reader give what one thread would give. */
class ReadAheadTest {
  private static final int CHUNKS = 20;
  private static final int CHUNK_BLOCKS = 10;
  private static final int ROWS = CHUNKS * CHUNK_BLOCKS * Batch.ROWS_MAX;
  private static final int STEP = 500;
  private static final TableSchema TABLE = FakeTables.schema(1, "t", List.of("n"), List.of(INT));

  private final Lab lab = new Lab();

  @BeforeEach
  void fill() {
    lab.session.threads = 3;
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      lab.tables.add(
          TABLE,
          IntStream.range(chunk * CHUNK_BLOCKS, (chunk + 1) * CHUNK_BLOCKS)
              .mapToObj(ReadAheadTest::block)
              .toList());
    }
  }

  @AfterEach
  void allChunksAreClosed() {
    assertThat(lab.tables.closed).hasValue(lab.tables.opened.get());
  }

  private static Batch block(int number) {
    long first = (long) number * Batch.ROWS_MAX;
    var values = new LongVector(LongStream.range(first, first + Batch.ROWS_MAX).toArray());
    return new Batch(new Vector[] {values}, Batch.ROWS_MAX);
  }

  /** The multiples of {@link #STEP}; one row fails. */
  private static PhysicalPlan multiples(int failing) {
    Expr zero = op(lit(0), "/", op(in(0, INT), "-", lit(failing)));
    return Lab.scan(TABLE, List.of(INT), op(op(in(0, INT), "%", lit(STEP)), "=", zero));
  }

  private static List<String> multiplesBelow(int end) {
    return IntStream.range(0, Math.ceilDiv(end, STEP)).mapToObj(i -> "" + i * STEP).toList();
  }

  /** Time passes for each batch, so the scan soon takes itself for slow. Returns the batches. */
  private int read(PhysicalPlan plan, List<String> rows) {
    var batchCount = new int[1];
    Executor.run(
        plan,
        lab.context(),
        batch -> {
          rows.addAll(Lab.text(batch, plan.types()));
          batchCount[0]++;
          lab.session.clock.advance(1_000_000);
        });
    return batchCount[0];
  }

  @Test
  void rowsThatWereReadAheadKeepTheirOrder() {
    var rows = new ArrayList<String>();

    int batchCount = read(multiples(-1), rows);

    assertThat(rows).isEqualTo(multiplesBelow(ROWS));
    assertThat(batchCount)
        .as("a stretch that is read ahead is one batch")
        .isLessThan(CHUNKS * CHUNK_BLOCKS / 2);
  }

  @Test
  void anErrorComesBehindAllRowsBeforeIt() {
    Draws.repeat(
        20,
        draws -> {
          int failing = draws.between(1, ROWS - 1);
          var rows = new ArrayList<String>();

          assertThatThrownBy(() -> read(multiples(failing), rows)).hasMessage("division by zero");
          assertThat(rows).isEqualTo(multiplesBelow(failing));
        });
  }

  @Test
  void aLimitNeverMeetsTheErrorOfALaterChunk() {
    var rows = new ArrayList<String>();

    int _ = read(new PhysicalPlan.Limit(multiples(ROWS / 2), null, lit(100L), List.of()), rows);

    assertThat(rows).isEqualTo(multiplesBelow(100 * STEP));
  }

  /** All numbers, by a division that fails for one. */
  private static PhysicalPlan computed(int failing) {
    Expr zero = op(lit(0), "/", op(in(0, INT), "-", lit(failing)));
    return new PhysicalPlan.Project(
        Lab.scan(TABLE, List.of(INT), null), List.of(op(in(0, INT), "+", zero)));
  }

  private static List<String> numbersBelow(int end) {
    return IntStream.range(0, end).mapToObj(Integer::toString).toList();
  }

  private void makeBlocksCostly() {
    lab.tables.onBlock = () -> lab.session.clock.advance(500_000);
  }

  @Test
  void costlyRowsAreComputedInStretchesAndKeepTheirOrder() {
    makeBlocksCostly();

    assertThat(lab.run(computed(-1))).isEqualTo(numbersBelow(ROWS));
    assertThat(lab.tables.opened).hasValueGreaterThan(2 * CHUNKS);
    assertThat(lab.memory.bytes()).isZero();
  }

  @Test
  void rowsThatCostLessThanTheirReaderAreNotReadAhead() {
    lab.tables.onBlock = () -> lab.session.clock.advance(100_000);
    var rows = new ArrayList<String>();

    int _ = read(computed(-1), rows);

    assertThat(rows).isEqualTo(numbersBelow(ROWS));
    assertThat(lab.tables.opened).hasValue(CHUNKS);
  }

  @Test
  void theErrorOfACostlyRowComesBehindAllRowsBeforeIt() {
    makeBlocksCostly();
    Draws.repeat(
        10,
        draws -> {
          int failing = draws.between(1, ROWS - 1);
          var rows = new ArrayList<String>();

          assertThatThrownBy(() -> read(computed(failing), rows)).hasMessage("division by zero");
          assertThat(rows).isEqualTo(numbersBelow(failing));
        });
  }

  @Test
  void aLimitPaysForFewCostlyRowsBeyondIt() {
    makeBlocksCostly();
    var limit = new PhysicalPlan.Limit(computed(-1), null, lit(ROWS / 2L), List.of());

    assertThat(lab.run(limit)).isEqualTo(numbersBelow(ROWS / 2));
    assertThat(lab.tables.blocksRead).hasValueLessThan(CHUNKS * CHUNK_BLOCKS * 3 / 4);
  }

  @Test
  void rowsWaitOnlyWhileMemoryIsFree() {
    makeBlocksCostly();
    lab.memory = Lab.pool(200_000).query();
    var aheadMax = new AtomicInteger();
    var given = new AtomicInteger();

    Executor.run(
        computed(-1),
        lab.context(),
        _ ->
            aheadMax.accumulateAndGet(
                lab.tables.blocksRead.get() - given.incrementAndGet(), Math::max));

    assertThat(aheadMax.get()).isBetween(1, 10);
  }

  @ParameterizedTest
  @EnumSource(JoinKind.class)
  void joinsGiveTheRowsOfOneThread(JoinKind kind) {
    makeBlocksCostly();
    PhysicalPlan partners =
        Lab.literals(List.of(INT), "-5", "3", "70000", "70000", "150000", "204799", "900000");
    var keys = new PhysicalPlan.HashJoin.Keys(List.of(0), List.of(0));
    var join = new PhysicalPlan.HashJoin(kind, computed(-1), partners, List.of(keys), false, null);
    List<String> together = lab.run(join);

    lab.session.threads = 1;

    assertThat(together).isNotEmpty().isEqualTo(lab.run(join));
  }
}
