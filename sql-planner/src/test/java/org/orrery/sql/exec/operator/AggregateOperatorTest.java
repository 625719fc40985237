package org.orrery.sql.exec.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.FakeTables;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.storage.api.schema.TableSchema;

class AggregateOperatorTest {
  private static final List<SqlType> TYPES = List.of(Lab.BIGINT);
  private static final int BLOCKS = 400;

  private final Lab lab = new Lab();

  @Test
  void aPartThatIsDroppedAddsNothingToThePartitions() {
    PhysicalPlan scan = uniqueKeys();
    var plan =
        (PhysicalPlan.HashAggregate)
            Lab.group(scan, List.of(0), Lab.agg("count(any)", Lab.BIGINT, 0));
    var factory = new OperatorFactory(lab.context());
    long counted = 0;

    try (var groups = new AggregateOperator(plan, factory, List.of())) {
      Batch batch = groups.next();
      groups.keepPartsApart();
      var _ = groups.read(factory.create(scan));
      for (; batch != null; batch = groups.next()) {
        counted += Arrays.stream(((LongVector) batch.column(1)).values(), 0, batch.size()).sum();
      }
    }

    assertThat(counted).isEqualTo((long) BLOCKS * Batch.ROWS_MAX);
    assertThat(lab.memory.bytes()).isZero();
  }

  private PhysicalPlan uniqueKeys() {
    var random = new SplittableRandom(1);
    var blocks = new ArrayList<Batch>();
    while (blocks.size() < BLOCKS) {
      var keys = new LongVector(Batch.ROWS_MAX);
      Arrays.setAll(keys.values(), _ -> random.nextLong());
      blocks.add(new Batch(new Vector[] {keys}, Batch.ROWS_MAX));
    }
    TableSchema table = FakeTables.schema(1, "t", List.of("a"), TYPES);
    lab.tables.add(table, blocks);
    return Lab.scan(table, TYPES, null);
  }
}
