package org.orrery.sql.algebra;

import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.orrery.base.limit.HeapGuard;

/**
 * The planner that Calcite's nodes must have. It applies no rule itself, but ends the planning of a
 * cancelled statement, and of one whose plan the heap has no room for. Each node of a statement
 * knows its cluster's planner, so that every step can ask {@link #checkCancel}: binding, rewriting,
 * rules and lowering. One thread.
 */
public final class RulePlanner extends HepPlanner {

  /** Steps between two looks at the heap; statements with fewer steps never look. */
  private static final int STEPS_A_LOOK = 64;

  /** Columns of a node that weigh as much as a step. */
  public static final int COLUMNS_A_STEP = 16;

  /** Heap that planning leaves free for each step so far, so that a small plan needs little. */
  private static final long FREE_BYTES_A_STEP = 16L << 10;

  /** Heap that a large plan leaves free: an eighth, at most this. */
  private static final long FREE_BYTES_MAX = 256L << 20;

  private static final long FREE_BYTES = Math.min(FREE_BYTES_MAX, HeapGuard.divisibleBytes() / 8);

  private final Runnable cancellation;
  private long steps;
  private long nextLook = STEPS_A_LOOK;

  /**
   * A planner for a statement.
   *
   * @param cancellation throws {@code 57014} when the statement was cancelled or has timed out
   */
  public RulePlanner(Runnable cancellation) {
    super(HepProgram.builder().build());
    this.cancellation = cancellation;
  }

  /** Does nothing while the planning of a node's statement may go on; see {@link #checkCancel}. */
  public static void check(RelNode node) {
    ((RulePlanner) node.getCluster().getPlanner())
        .checkCancel(1 + node.getRowType().getFieldCount() / COLUMNS_A_STEP);
  }

  /**
   * Does nothing while the planning may go on.
   *
   * @throws org.orrery.base.error.OrreryException {@code 57014} when the statement was cancelled or
   *     has timed out; {@code 53200} when a large plan leaves no heap to others
   */
  @Override
  public void checkCancel() {
    checkCancel(1);
  }

  /**
   * Checks for a cancel after work that weighs as much as many steps, such as a table's columns.
   */
  public void checkCancel(int weight) {
    cancellation.run();
    steps += weight;
    if (steps >= nextLook) {
      nextLook = steps + STEPS_A_LOOK;
      HeapGuard.requireAgain(Math.min(FREE_BYTES, steps * FREE_BYTES_A_STEP));
    }
  }
}
