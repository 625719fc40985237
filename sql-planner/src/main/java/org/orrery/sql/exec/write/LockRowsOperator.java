package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Locks the rows that its input was made of, in order, and leaves out the rows that cannot be
 * locked. All rows are locked before the first row is given, so that the statement can start again
 * until then; but no more rows than {@code rowsNeeded}.
 */
public final class LockRowsOperator implements Operator {

  private final PhysicalPlan.LockRows plan;
  private final Operator input;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final long rowsNeeded;
  private long count;
  private final RowStore rows;
  private RowStore.@Nullable Reader locked;

  /** Locks the rows of an input that may ask how many more are needed. */
  public LockRowsOperator(
      PhysicalPlan.LockRows plan,
      Function<LongSupplier, Operator> input,
      ExecutionContext context,
      long rowsNeeded) {
    this.plan = plan;

    this.context = context;
    this.memory = context.memory().share("FOR UPDATE");
    this.rowsNeeded = rowsNeeded;
    this.rows = new RowStore(plan.types());
    this.input = input.apply(() -> rowsNeeded - count);
  }

  @Override
  public @Nullable Batch next() {
    if (locked == null) {
      lockAll();
      locked = rows.reader();
    }
    return locked.next();
  }

  private void lockAll() {
    while (count < rowsNeeded) {
      Batch batch = input.next();
      if (batch == null) {
        break;
      }
      for (int from = 0; from < batch.size() && count < rowsNeeded; ) {
        context.checkCancelled();
        int to = (int) Math.min(batch.size(), from + (rowsNeeded - count));
        Batch part = lock(batch, from, to);
        rows.append(part);
        count += part.size();
        from = to;
      }
      memory.hold(rows);
    }
  }

  /** The rows {@code [from, to)} of a batch that are locked now. */
  private Batch lock(Batch batch, int from, int to) {
    boolean[] isLocked = new boolean[to - from];
    Arrays.fill(isLocked, true);
    for (PhysicalPlan.LockRows.Table table : plan.tables()) {
      var chunks = (LongVector) batch.column(table.chunkColumn());
      long[] rowIds = ((LongVector) batch.column(table.rowColumn())).values();
      Map<Long, List<Integer>> byChunk = new LinkedHashMap<>();
      for (int i = 0; i < isLocked.length; i++) {
        if (isLocked[i] && !chunks.isNull(batch.position(from + i))) {
          long chunk = chunks.getLong(batch.position(from + i));
          byChunk.computeIfAbsent(chunk, _ -> new ArrayList<>()).add(i);
        }
      }
      byChunk.forEach(
          (chunk, ofChunk) -> {
            var ids = new long[ofChunk.size()];
            for (int i = 0; i < ids.length; i++) {
              ids[i] = rowIds[batch.position(from + ofChunk.get(i))];
            }
            boolean[] done =
                context
                    .transaction()
                    .lock(
                        schemaOf(table, batch, batch.position(from + ofChunk.getFirst())),
                        context.snapshot(),
                        chunk,
                        ids,
                        ids.length,
                        table.lock(),
                        table.policy());
            for (int i = 0; i < done.length; i++) {
              isLocked[ofChunk.get(i)] = done[i];
            }
          });
    }
    int[] positions = new int[isLocked.length];
    int kept = 0;
    for (int i = 0; i < isLocked.length; i++) {
      if (isLocked[i]) {
        positions[kept++] = batch.position(from + i);
      }
    }
    return batch.at(positions, kept);
  }

  private static TableSchema schemaOf(PhysicalPlan.LockRows.Table table, Batch batch, int row) {
    if (table.oidColumn() < 0) {
      return table.schemas().values().iterator().next();
    }
    long oid = ((LongVector) batch.column(table.oidColumn())).getLong(row);
    return Objects.requireNonNull(table.schemas().get((int) oid));
  }

  @Override
  public void close() {
    input.close();
    rows.close();
    memory.close();
  }
}
