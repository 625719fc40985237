package org.orrery.sql.exec.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.IndexedPartners;
import org.orrery.sql.exec.join.ShortRanges;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.SliceOperator;

/**
 * A join of which a limit wants any few rows, where an index finds the partners of each right row
 * in a large table, its partitions or further joins, and no left row comes out without a partner.
 * Each round joins some more right rows, and the last one the rest. The rounds do not depend on the
 * limit, so that pages without ORDER BY fit together.
 *
 * <p>The same serves a subquery that wants one row for each outer row, such as any order of an
 * organisation's users.
 */
final class RightRounds implements Operator {

  private static final int FIRST_ROWS = 16;
  private static final int FIRST_ROWS_OF_RUN = 2;
  private static final int GROWTH = 8;

  /** The left table must have so many rows for each right row of a round. */
  private static final int TABLE_ROWS_A_KEY = 256;

  private final HashJoin join;
  private final OperatorFactory factory;
  private final Operator right;
  private final double roundRowsMax;
  private long roundRows;
  private boolean isLast;

  /** How many more right rows this round may take. */
  private long allowed;

  private @Nullable Operator round;

  private RightRounds(HashJoin join, int firstRows, OperatorFactory factory) {
    this.join = join;
    this.roundRows = firstRows;
    this.factory = factory;
    // The right input may be such a join too.
    Operator rows =
        Plans.readsAround(join.right())
            ? anyRow(join.right(), factory)
            : JoinInRounds.of(join.right(), firstRows, factory);
    this.right = new SliceOperator(rows, () -> allowed);
    this.roundRowsMax = partners(join, factory).keysMax(TABLE_ROWS_A_KEY);
  }

  /** Whether a plan is such a join, maybe below projections. */
  static boolean suits(PhysicalPlan plan, OperatorFactory factory) {
    return JoinInRounds.belowProjections(plan) instanceof HashJoin join
        && decidesEachRightRow(join.kind())
        && (SearchCosts.readsOnly(join.left(), RightRounds::isReadWhole)
            || isOverJoins(join, factory))
        && partners(join, factory).keysMax(TABLE_ROWS_A_KEY) >= FIRST_ROWS
        // Rounds of left rows suit better unless a condition takes most of their partners.
        && !((join.kind() == JoinKind.RIGHT || JoinInRounds.isRead(join.right(), false))
            && JoinInRounds.suits(join, factory))
        && Plans.isPure(plan)
        && !Plans.readsAround(join);
  }

  /**
   * Whether the left side would read large tables for its own joins before it gives a row, and the
   * keys of a round get to all of them.
   */
  private static boolean isOverJoins(HashJoin join, OperatorFactory factory) {
    return factory.context().hasTables()
        && factory.context().isParallelSafe()
        && join.ifFew() == null
        && Plans.has(
            join.left(),
            node ->
                node instanceof HashJoin below
                    && factory.readsTableOf(KeyFilter.LISTED_MAX, below.right()))
        && JoinInRounds.isRead(join.left(), true)
        && !Plans.has(
            join.left(),
            node -> node instanceof HashJoin below && !isIndexedBothWays(below, factory))
        && !new ShortRanges(factory, ShortRanges.SHORT_ROWS).fewRows().of(join.left(), List.of());
  }

  private static boolean isIndexedBothWays(HashJoin join, OperatorFactory factory) {
    var few = new FewRows(factory.context());
    HashJoin.Keys keys = join.alternatives().getFirst();
    return join.alternatives().size() == 1
        && few.finds(join.left(), keys.left())
        && few.finds(join.right(), keys.right());
  }

  /** Whether the results for some right rows and for the rest add up to the join's. */
  private static boolean decidesEachRightRow(JoinKind kind) {
    return switch (kind) {
      case INNER, RIGHT, RIGHT_SEMI, RIGHT_ANTI -> true;
      case LEFT, FULL, SEMI, ANTI -> false;
    };
  }

  /** Whether a join suits whose right rows alone depend on an outer row. */
  private static boolean suitsRuns(HashJoin join, OperatorFactory factory) {
    return join.kind() == JoinKind.INNER
        && join.left() instanceof PhysicalPlan.TableScan left
        && isReadWhole(left)
        && Plans.readsAround(join.right())
        && Plans.isClosed(left)
        && partners(join, factory).keysMax(TABLE_ROWS_A_KEY) >= FIRST_ROWS;
  }

  /** Whether a scan names no values to an index. {@code deleted_at IS NULL} leaves most rows. */
  private static boolean isReadWhole(PhysicalPlan.TableScan scan) {
    ScanIndexes.Asked asked = scan.indexes().asked();
    return scan.indexes().ofBounds() == 0
        && scan.indexes().ofPartial() == 0
        && asked.terms().isEmpty()
        && asked.oneOf().isEmpty()
        && asked.tids() == null;
  }

  /** The plain tables on the left side, if an index finds the partners in them. */
  private static IndexedPartners partners(HashJoin join, OperatorFactory factory) {
    if (!factory.context().hasTables() || readsHypertable(join.left())) {
      return IndexedPartners.NONE;
    }
    TableSizes sizes = factory.context();
    if (join.ifFew() instanceof FewOuterRows.Paired few
        && !few.isOfLeft()
        && join.left() instanceof PhysicalPlan.TableScan scan) {
      return new IndexedPartners(sizes.rowsOf(scan), 1);
    }
    List<Integer> keys = join.alternatives().getFirst().left();
    // A plain inner join gives rows while it reads, so rounds pay only if they are likely to serve.
    boolean mayPay = join.kind() != JoinKind.INNER || (join.residual() == null && keys.size() == 1);
    return mayPay && !join.nullsMatch() && join.alternatives().size() == 1
        ? IndexedPartners.of(join.left(), keys, sizes)
        : IndexedPartners.NONE;
  }

  private static boolean readsHypertable(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.TableScan scan
        ? scan.table().partitioning() != null
        : Plans.inputs(plan).stream().anyMatch(RightRounds::readsHypertable);
  }

  /** All rows of a plan that {@link #suits}. */
  static Operator of(PhysicalPlan plan, OperatorFactory factory) {
    return of(plan, FIRST_ROWS, factory);
  }

  private static Operator of(PhysicalPlan plan, int firstRows, OperatorFactory factory) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, var outputs)) {
      var rows = new ProjectOperator(of(input, firstRows, factory), outputs, factory.expressions());
      return MeasuredOperator.of(plan, rows, factory.context(), null);
    }
    return new RightRounds((HashJoin) plan, firstRows, factory);
  }

  /** All rows of any plan, for a subquery that needs one of them. */
  static Operator anyRow(PhysicalPlan plan, OperatorFactory factory) {
    return JoinInRounds.belowProjections(plan) instanceof HashJoin join
            && suitsRuns(join, factory)
            && Plans.isPure(plan)
        ? new Runs(plan, join, factory)
        : factory.create(plan);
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
    return SharedInput.withRight(join, new RoundRows(), factory);
  }

  private void endRound() {
    if (round != null) {
      round.close();
    }

    round = null;
  }

  @Override
  public void close() {
    isLast = true;
    endRound();
    right.close();
  }

  /** Runs in rounds, until plain runs may pay by what they keep ({@link KeptBuilds}). */
  private static final class Runs implements Operator {
    private final PhysicalPlan plan;
    private final HashJoin join;
    private final OperatorFactory factory;
    private @Nullable Operator run;

    Runs(PhysicalPlan plan, HashJoin join, OperatorFactory factory) {
      this.plan = plan;
      this.join = join;
      this.factory = factory;
    }

    @Override
    public @Nullable Batch next() {
      if (run == null) {
        run =
            factory.builds().beginShortRun(join, partners(join, factory).rows())
                ? of(plan, FIRST_ROWS_OF_RUN, factory)
                : factory.create(plan);
      }
      return run.next();
    }

    @Override
    public boolean rewind() {
      if (run != null && !run.rewind()) {
        run.close();
        run = null;
      }
      return true;
    }

    @Override
    public void close() {
      if (run != null) {
        run.close();
      }
    }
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
