package org.orrery.bench.micro;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.StatelessContext;

/** Adding rows to the states of {@code max}, in runs of 64 rows for each group. */
public class AggregateBenchmark extends Throughput {

  private static final int RUN_ROWS = 64;

  private final int[] groups = new int[Batch.ROWS_MAX];
  private @Nullable Accumulator states;

  /** One block of rows. */
  @Benchmark
  public Accumulator add(BlockState state) {
    if (states == null) {
      List<SqlType> types = List.of(state.type());
      FunctionDef max =
          BuiltinFunctions.create().functions("max").stream()
              .filter(function -> function.argumentTypes().equals(types))
              .findFirst()
              .orElseThrow();
      AggregateFunction function = ((Implementation.Aggregate) max.implementation()).function();
      states = function.accumulator(StatelessContext.INSTANCE, types, state.type());
      states.ensureGroups(Batch.ROWS_MAX / RUN_ROWS);
      Arrays.setAll(groups, row -> row / RUN_ROWS);
    }
    states.add(state.rows.columns(), null, Batch.ROWS_MAX, groups);
    return states;
  }
}
