package org.orrery.sql.exec.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.exec.Lab.BIGINT;
import static org.orrery.sql.exec.Lab.TEXT;
import static org.orrery.sql.exec.Lab.agg;
import static org.orrery.sql.exec.Lab.group;
import static org.orrery.sql.exec.Lab.in;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.sql.exec.FakeTables;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.storage.api.schema.TableSchema;

/** A long scan asks storage for the values of strings only if somebody reads them. */
class NullTestedColumnsTest {

  private static final int BLOCKS = 10;
  private static final TableSchema TABLE = FakeTables.schema(1, "t", List.of("s"), List.of(TEXT));
  private static final Expr HAS_VALUE = new Expr.IsNull(in(0, TEXT), true);

  private final Lab lab = new Lab();

  @BeforeEach
  void fill() {
    lab.tables.withoutStatistics();
    List<String> rows =
        IntStream.range(0, BLOCKS * Batch.ROWS_MAX)
            .mapToObj(i -> i % 2 == 0 ? "\\N" : "s" + i)
            .toList();
    lab.fill(TABLE, List.of(TEXT), rows, Batch.ROWS_MAX);
  }

  @Test
  void countsAndTestsForNullNeedNoValues() {
    PhysicalPlan scan = Lab.scan(TABLE, List.of(TEXT), HAS_VALUE);
    var projected = new PhysicalPlan.Project(scan, List.of(HAS_VALUE, in(0, TEXT)));

    assertThat(lab.run(group(projected, List.of(0), agg("count(any)", BIGINT, 1))))
        .containsExactly("t|5120");
    assertThat(lab.tables.columnsDecoded).hasValueLessThan(3);
  }

  @Test
  void oneReaderOfTheValuesGetsThemAll() {
    PhysicalPlan scan = Lab.scan(TABLE, List.of(TEXT), HAS_VALUE);

    assertThat(
            lab.run(
                group(scan, List.of(), agg("count(any)", BIGINT, 0), agg("max(text)", TEXT, 0))))
        .containsExactly("5120|s9999");
    assertThat(lab.tables.columnsDecoded).hasValue(BLOCKS);
  }
}
