package org.orrery.sql.exec;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.PackedViews;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.storage.api.UnreadValues;

/**
 * The root of an execution, which closing it ends. Below it, long strings may stay in their files
 * until something reads their bytes. The rows that it gives need no file.
 */
public final class WholePlan implements Operator {
  private final Operator root;
  private final ExecutionContext context;
  private final UnreadValues unread;
  private final LongRowSlices slices = new LongRowSlices();

  private WholePlan(Operator root, ExecutionContext context, UnreadValues unread) {
    this.root = root;
    this.context = context;
    this.unread = unread;
  }

  /** Starts the operators of a plan. */
  public static Operator start(
      PhysicalPlan plan, ExecutionContext context, Supplier<Operator> operators) {
    // Written rows, and the keys of locked ones, outlast the execution.
    var unread = new UnreadValues(() -> !Plans.mayWrite(plan) && Plans.rowLock(plan) == null);
    context.leaveUnread(unread);
    WholePlan started = null;
    try {
      started = new WholePlan(operators.get(), context, unread);
      return started;
    } finally {
      if (started == null) {
        unread.close();
      }
    }
  }

  @Override
  public @Nullable Batch next() {
    try {
      Batch rows = slices.next();
      rows = rows == null ? slices.first(root.next()) : rows;
      return rows != null && unread.hasAny() ? PackedViews.detached(rows) : rows;
    } catch (OrreryException e) {
      throw ReadableColumns.withKey(e, context);
    }
  }

  @Override
  public void close() {
    try (unread;
        context) {
      root.close();
    }
  }
}
