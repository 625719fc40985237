package org.orrery.sql.exec.write;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Restarts;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.storage.api.ConcurrentChange;
import org.orrery.storage.api.RowClaim;
import org.orrery.storage.api.RowClaims;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Brings a statement to its end while others keep changing its rows. Once its runs have taken too
 * long, a write or FOR UPDATE {@linkplain RowClaims claims} all its rows, and fails only after the
 * last one. In the next run none of these can change. A row that still does has come to match since
 * the statement began, so it may be left out. One run of one node, one thread.
 */
final class Claims {
  private final RowClaims rows;
  private final Restarts restarts;
  private final PhysicalPlan node;
  private final boolean mayLeaveOut;
  private long changedCount;
  private boolean hasLocked;

  /**
   * Claims that have not begun.
   *
   * @param areOptional whether it does no harm to miss rows that the last run did not have
   */
  private Claims(
      ExecutionContext context,
      Restarts restarts,
      PhysicalPlan node,
      boolean keepsOrder,
      boolean areOptional) {
    this.rows = context.transaction().claims(context.snapshot(), keepsOrder);
    this.restarts = restarts;
    this.node = node;
    this.mayLeaveOut = areOptional && context.mayMissNewRows(node) && restarts.hasClaimed(node);
  }

  /** The claims of a write; null while it needs none. MERGE must not lose a row of its source. */
  static @Nullable Claims of(Modify write, ExecutionContext context) {
    Restarts restarts = context.restarts();
    return restarts == null
            || write.kind() == Modify.Kind.INSERT
            || write.target().isWrittenByTriggers()
        ? null
        : new Claims(
            context,
            restarts,
            write,
            write.traits().readsByKey(),
            write.kind() != Modify.Kind.MERGE);
  }

  /**
   * The claims of a round of FOR UPDATE; null while it needs none, and once it cannot run again.
   *
   * @param isWhole whether the round has all rows
   */
  static @Nullable Claims of(
      PhysicalPlan.LockRows lock, ExecutionContext context, boolean isSorted, boolean isWhole) {
    Restarts restarts = context.restarts();
    return restarts == null || context.hasGivenRows()
        ? null
        : new Claims(
            context,
            restarts,
            lock,
            isSorted,
            isWhole && lock.tables().size() == 1 && Plans.isClosed(lock));
  }

  /** Claims at most a batch of rows of a chunk; says which of them others have left alone. */
  boolean[] unchanged(TableSchema schema, long chunkId, long[] rowIds, RowLock lock) {
    return take(schema, chunkId, rowIds, lock, claim -> claim != RowClaim.CHANGED);
  }

  /** The same; also rules out the rows that the transaction itself has deleted. */
  boolean[] locked(TableSchema schema, long chunkId, long[] rowIds, RowLock lock) {
    return take(schema, chunkId, rowIds, lock, claim -> claim == RowClaim.LOCKED);
  }

  private boolean[] take(
      TableSchema schema, long chunkId, long[] rowIds, RowLock lock, Predicate<RowClaim> test) {
    RowClaim[] claims = rows.take(schema, chunkId, rowIds, lock);
    boolean[] passes = new boolean[claims.length];
    for (int i = 0; i < claims.length; i++) {
      changedCount += claims[i] == RowClaim.CHANGED ? 1 : 0;
      hasLocked |= claims[i] == RowClaim.LOCKED;
      passes[i] = test.test(claims[i]);
    }
    return passes;
  }

  /** How many of the rows others have changed. */
  long changedCount() {
    return changedCount;
  }

  /** Whether this run only claims the rest of its rows, and then fails. */
  boolean isLost() {
    return changedCount > 0 && !mayLeaveOut;
  }

  /**
   * All rows have been claimed. A statement that would be left without any runs again too, since
   * workers take that for the end of their queue.
   *
   * @throws org.orrery.base.error.OrreryException {@code 40001} if the statement must run again
   */
  void finish() {
    rows.finish();
    restarts.noteClaimed(node);
    if (isLost() || (changedCount > 0 && !hasLocked)) {
      throw new ConcurrentChange().error();
    }
  }
}
