package org.orrery.sql.exec.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.LeftRowsFirst;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.SliceOperator;

/**
 * An inner join of which a limit wants any few rows, where an index finds the partners of each
 * right row in a large table. Each round joins some more right rows, and the last one the rest. The
 * rounds do not depend on the limit, so that pages without ORDER BY fit together.
 */
final class RightRounds implements Operator {

  private static final int FIRST_ROWS = 16;
  private static final int GROWTH = 8;

  /** The left table must have so many rows for each right row of a round. */
  private static final int TABLE_ROWS_A_KEY = 256;

  private final HashJoin join;
  private final OperatorFactory factory;
  private final Operator right;
  private final double roundRowsMax;
  private long roundRows = FIRST_ROWS;
  private boolean isLast;

  /** How many more right rows this round may take. */
  private long allowed;

  private @Nullable SharedInput prepared;
  private @Nullable Operator round;

  private RightRounds(HashJoin join, OperatorFactory factory) {
    this.join = join;
    this.factory = factory;
    this.right = new SliceOperator(factory.create(join.right()), () -> allowed);
    this.roundRowsMax = Math.min(KeyFilter.LISTED_MAX, leftRows(join, factory) / TABLE_ROWS_A_KEY);
  }

  /** Whether a plan is such a join, maybe below projections. */
  static boolean suits(PhysicalPlan plan, OperatorFactory factory) {
    return JoinInRounds.belowProjections(plan) instanceof HashJoin join
        && join.kind() == JoinKind.INNER
        && leftRows(join, factory) >= FIRST_ROWS * TABLE_ROWS_A_KEY
        // Rounds of left rows suit better unless a condition takes most of their partners.
        && !(JoinInRounds.isRead(join.right(), false) && JoinInRounds.suits(join, factory))
        && Plans.isPure(plan)
        && !Plans.readsAround(join);
  }

  /** The rows of the left table, if each that an index finds is a partner; else 0. */
  private static double leftRows(HashJoin join, OperatorFactory factory) {
    if (!(join.left() instanceof PhysicalPlan.TableScan scan)
        || scan.filter() != null
        || !scan.bounds().isEmpty()
        || scan.table().partitioning() != null
        || !factory.context().hasTables()) {
      return 0;
    }
    return (join.ifFew() instanceof FewOuterRows.Paired few && !few.isOfLeft())
            || isByIndexedKey(join, scan)
        ? factory.context().access().rowsEstimate(scan.table().storageId())
        : 0;
  }

  private static boolean isByIndexedKey(HashJoin join, PhysicalPlan.TableScan left) {
    List<Integer> keys = join.alternatives().getFirst().left();
    return LeftRowsFirst.isPossible(join)
        && join.residual() == null
        && keys.size() == 1
        && keys.getFirst() < left.columns().size()
        && KeyFilter.canList(left.types().get(keys.getFirst()))
        && FewRows.isIndexed(left.table(), left.columns().get(keys.getFirst()));
  }

  /** All rows of a plan that {@link #suits}. */
  static Operator of(PhysicalPlan plan, OperatorFactory factory) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, var outputs)) {
      var rows = new ProjectOperator(of(input, factory), outputs, factory.expressions());
      return MeasuredOperator.of(plan, rows, factory.context(), null);
    }
    return new RightRounds((HashJoin) plan, factory);
  }

  @Override
  public @Nullable Batch next() {
    while (round != null || !isLast) {
      round = round == null ? startRound() : round;
      Batch batch = round.next();
      if (batch != null) {
        return batch;
      }
      endRound();
    }
    return null;
  }

  private Operator startRound() {
    isLast = roundRows > roundRowsMax;
    allowed = isLast ? Long.MAX_VALUE : roundRows;
    roundRows *= GROWTH;
    prepared = SharedInput.withRight(join, new RoundRows(), factory);
    return prepared.start();
  }

  private void endRound() {
    if (round != null) {
      round.close();
    }
    if (prepared != null) {
      prepared.close();
    }
    round = null;
    prepared = null;
  }

  @Override
  public void close() {
    isLast = true;
    endRound();
    right.close();
  }

  /** The right rows of one round. */
  private final class RoundRows implements Operator {
    @Override
    public @Nullable Batch next() {
      if (allowed == 0) {
        return null;
      }
      Batch batch = right.next();
      isLast |= batch == null;
      allowed = batch == null ? 0 : allowed - batch.size();
      return batch;
    }

    @Override
    public void close() {
      // The next round reads on.
    }
  }
}
