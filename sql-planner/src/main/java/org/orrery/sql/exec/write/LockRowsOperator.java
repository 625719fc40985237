package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.RowWait;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Locks the rows that its input was made of, in order, and leaves out the rows that cannot be
 * locked. It works in rounds, and locks all rows of a round before it gives the first. So a
 * statement with one round can start again until then.
 */
public final class LockRowsOperator implements Operator {

  private final PhysicalPlan.LockRows plan;
  private final Operator input;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final LongUnaryOperator round;
  private final boolean isSorted;
  private final boolean isPrompt;
  private long count;

  /** The count at which this round ends. */
  private long end;

  private @Nullable Batch batch;
  private int passed;
  private boolean isInputOver;
  private RowStore rows;
  private RowStore.@Nullable Reader locked;
  private @Nullable Claims claims;

  /**
   * Locks the rows of an input that may ask how many more are needed.
   *
   * @param round says how many rows the next round locks, given the rows of the rounds before
   * @param isSorted whether the rows come in the order of an ORDER BY
   * @param isPrompt whether nothing makes the statement pause between its snapshot and its locks
   */
  public LockRowsOperator(
      PhysicalPlan.LockRows plan,
      Function<LongSupplier, Operator> input,
      ExecutionContext context,
      LongUnaryOperator round,
      boolean isSorted,
      boolean isPrompt) {
    this.isSorted = isSorted;
    this.plan = plan;
    this.context = context;
    this.memory = context.memory().share("FOR UPDATE");
    this.round = round;
    this.isPrompt = isPrompt;
    this.end = round.applyAsLong(0);
    this.rows = new RowStore(plan.types());
    this.input = input.apply(() -> end - count);
  }

  @Override
  public @Nullable Batch next() {
    Batch more = locked == null ? null : locked.next();
    if (more != null || isInputOver) {
      return more;
    }
    end = count + Math.min(round.applyAsLong(count), Long.MAX_VALUE - count);
    if (rows.rowCount() > 0) {
      rows.close();
      rows = new RowStore(plan.types());
    }
    claims = Claims.of(plan, context, isSorted, end == Long.MAX_VALUE);
    lockRound();
    if (claims != null) {
      claims.finish();
    }
    locked = rows.reader();
    return locked.next();
  }

  private void lockRound() {
    while (count < end) {
      if (batch == null || passed == batch.size()) {
        batch = input.next();
        passed = 0;
      }
      if (batch == null) {
        isInputOver = true;
        return;
      }
      context.checkCancelled();
      int to = passed + (int) Math.min(batch.size() - passed, end - count);
      long changedBefore = changedCount();
      Batch part = lock(batch, passed, to);
      passed = to;
      rows.append(part);
      // A changed row's newest version is locked, and may count in the next run.
      count += part.size() + changedCount() - changedBefore;
      memory.hold(rows);
    }
  }

  private long changedCount() {
    return claims == null ? 0 : claims.changedCount();
  }

  /** The rows {@code [from, to)} of a batch that are locked now. */
  private Batch lock(Batch batch, int from, int to) {
    boolean[] isLocked = new boolean[to - from];
    Arrays.fill(isLocked, true);
    for (PhysicalPlan.LockRows.Table table : plan.tables()) {
      var chunks = (LongVector) batch.column(table.chunkColumn());
      long[] rowIds = ((LongVector) batch.column(table.rowColumn())).values();
      for (List<Integer> group : byChunk(chunks, batch, from, isLocked)) {
        var ids = new long[group.size()];
        Arrays.setAll(ids, i -> rowIds[batch.position(from + group.get(i))]);
        int first = batch.position(from + group.getFirst());
        boolean[] done = lock(table, schemaOf(table, batch, first), chunks.getLong(first), ids);
        for (int i = 0; i < done.length; i++) {
          isLocked[group.get(i)] = done[i];
        }
      }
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

  /**
   * The wanted rows in groups of one chunk, by their indexes behind {@code from}. Sorted rows do
   * not overtake each other, since applications avoid deadlocks by their order.
   */
  private List<List<Integer>> byChunk(
      LongVector chunks, Batch batch, int from, boolean[] areWanted) {
    List<List<Integer>> groups = new ArrayList<>();
    Map<Long, List<Integer>> open = new HashMap<>();
    for (int i = 0; i < areWanted.length; i++) {
      int position = batch.position(from + i);
      if (areWanted[i] && !chunks.isNull(position)) {
        List<Integer> group = open.get(chunks.getLong(position));
        if (group == null) {
          if (isSorted) {
            open.clear();
          }
          group = new ArrayList<>();
          groups.add(group);
          open.put(chunks.getLong(position), group);
        }
        group.add(i);
      }
    }
    return groups;
  }

  private boolean[] lock(
      PhysicalPlan.LockRows.Table table, TableSchema schema, long chunk, long[] ids) {
    return claims != null && table.policy() == RowWait.BLOCK
        ? claims.locked(schema, chunk, ids, table.lock())
        : context
            .transaction()
            .lock(schema, context.snapshot(), chunk, ids, ids.length, table.lock(), policy(table));
  }

  /**
   * A row that has changed since the snapshot was locked a moment ago. Skipping it too spares the
   * workers of a queue from running again for each other's rows.
   */
  private RowWait policy(PhysicalPlan.LockRows.Table table) {
    return (isPrompt || context.hasGivenRows()) && plan.skipsLocked()
        ? RowWait.SKIP_CHANGED
        : table.policy();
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
