package org.orrery.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.sql.exec.Lab.INT;
import static org.orrery.sql.exec.Lab.in;
import static org.orrery.sql.exec.Lab.lit;
import static org.orrery.sql.exec.Lab.op;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.storage.api.schema.TableSchema;

/** A search of several chunks by several threads gives what one thread would give. */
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
    assertThat(batchCount).as("a chunk that is read ahead is one batch").isLessThan(2 * CHUNKS);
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
}
