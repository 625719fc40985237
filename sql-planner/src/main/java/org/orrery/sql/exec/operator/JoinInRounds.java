package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.HashJoinOperator;
import org.orrery.sql.exec.join.IndexedPartners;
import org.orrery.sql.exec.join.JoinBuild;
import org.orrery.sql.exec.join.LeftRowsFirst;
import org.orrery.sql.exec.join.PartitionedJoin;
import org.orrery.sql.exec.join.ShortRanges;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.PhysicalPlan.NestedLoop;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TurnedJoins;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.SliceOperator;

/**
 * A hash join of large tables of which a limit wants any few rows. Each round takes some more left
 * rows and looks their partners up by an index. The last round joins the rest with all right rows.
 * A LATERAL and a condition with a subquery get their first rows in such rounds, since they run for
 * all that they are given.
 */
final class JoinInRounds implements Operator {
  private static final int GROWTH = 8;

  /** The right table must have so many rows for each left row of a round. */
  private static final int TABLE_ROWS_A_KEY = 8;

  /** Rounds may be in vain where conditions leave out right rows, so they must cost less. */
  private static final int FILTERED_ROWS_A_KEY = 256;

  /** The same for all rounds of a limit that needs several. */
  private static final int ROWS_A_KEY_OF_LARGE_LIMIT = 128;

  /** For so many rows a cursor's join looks partners up at first. */
  static final int CURSOR_ROWS = 32;

  /** With more left rows for each right one, the right keys may spare the left scan much. */
  private static final int CURSOR_LEFT_ROWS_MAX = 4;

  /** A LATERAL gets whole batches instead of more left rows: these may be served all at once. */
  private static final int LOOP_ROWS_MAX = 128;

  private static final long ALL = Long.MAX_VALUE;

  private final HashJoin join;
  private final OperatorFactory factory;
  private final Operator left;
  private final double roundRowsMax;
  private long roundRows;

  /** How many more left rows go into rounds, where the limit alone is more than a round takes. */
  private long rowsOfLargeLimit;

  private boolean isLast;
  private @Nullable LeftRowsFirst first;
  private @Nullable JoinBuild build;
  private @Nullable Operator round;

  /** How many more left rows this round may take. */
  private long allowed;

  private JoinInRounds(HashJoin join, long rows, OperatorFactory factory) {
    this.join = join;
    this.factory = factory;
    this.left = new SliceOperator(of(join.left(), rows, factory), () -> allowed);
    this.roundRows = Math.max(1, rows);
    this.roundRowsMax = roundRowsMax(join, factory);
    this.rowsOfLargeLimit = rows > roundRowsMax ? 2 * rows : 0;
  }

  /** The largest limit that rounds serve. */
  private static double limitMax(HashJoin join, OperatorFactory factory) {
    double ofRound = roundRowsMax(join, factory);
    return ofRound < KeyFilter.LISTED_MAX
        ? ofRound
        : Math.max(ofRound, partners(join, factory).rows() / ROWS_A_KEY_OF_LARGE_LIMIT);
  }

  private static double roundRowsMax(HashJoin join, OperatorFactory factory) {
    boolean keepsLeft = join.kind() == JoinKind.LEFT || join.kind() == JoinKind.ANTI;
    int rowsAKey = isRead(join.right(), keepsLeft) ? TABLE_ROWS_A_KEY : FILTERED_ROWS_A_KEY;
    return partners(join, factory).keysMax(rowsAKey);
  }

  /** A right join as a left one, whose first round gives enough rows; other joins as they are. */
  private static HashJoin turned(HashJoin join) {
    return join.kind() == JoinKind.RIGHT && join.residual() == null
        ? TurnedJoins.ofAny(join)
        : join;
  }

  /** Whether a plan is such a join, maybe below projections. */
  static boolean suits(PhysicalPlan plan, OperatorFactory factory) {
    boolean isSuited =
        switch (belowProjections(plan)) {
          case HashJoin join -> hasIndexedPartners(turned(join), factory);
          // In a subquery the loop is started over, which rounds cannot be.
          case NestedLoop loop -> loop.correlation() >= 0 && factory.context().isParallelSafe();
          case PhysicalPlan.Filter filter ->
              factory.context().isParallelSafe() && Exprs.hasCorrelatedSubquery(filter.condition());
          default -> false;
        };
    return isSuited && Plans.isPure(plan);
  }

  static PhysicalPlan belowProjections(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project project ? belowProjections(project.input()) : plan;
  }

  private static boolean hasIndexedPartners(HashJoin join, OperatorFactory factory) {
    if (!LeftRowsFirst.isPossible(join)
        || join.kind() == JoinKind.RIGHT_SEMI
        || !isRead(join.right(), true)) {
      return false;
    }
    if (join.kind() != JoinKind.LEFT
        && join.kind() != JoinKind.ANTI
        && hasFewRightKeys(join, factory)) {
      return false;
    }
    // A right table of few rows is read at once, and its keys may find the left rows.
    return partners(join, factory).rows() > KeyFilter.LISTED_MAX;
  }

  /** Few right keys are better handed to the left scans, which rounds cannot do. */
  private static boolean hasFewRightKeys(HashJoin join, OperatorFactory factory) {
    FewRows few = new ShortRanges(factory, ShortRanges.SHORT_ROWS).fewRows();
    return few.of(join.right(), List.of())
        || (Plans.readsSeveral(join.right())
            && join.alternatives().getFirst().right().stream()
                .map(key -> KeySources.of(join.right(), key))
                .anyMatch(
                    sources ->
                        sources.size() == 1 && few.of(sources.getFirst().scan(), List.of())));
  }

  /** Whether a plan only reads, joins and groups tables. */
  static boolean isRead(PhysicalPlan plan, boolean mayFilter) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan ->
          mayFilter || (scan.filter() == null && scan.bounds().isEmpty());
      case PhysicalPlan.Project project -> isRead(project.input(), mayFilter);
      // Each round would run a subquery anew that is the same for all rows.
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
          mayFilter
              && Exprs.hasCorrelatedSubquery(condition)
              && !Exprs.has(
                  condition,
                  node -> node instanceof Expr.Subquery subquery && subquery.correlation() < 0)
              && isRead(input, true);
      case PhysicalPlan.HashAggregate groups ->
          !groups.keys().isEmpty() && isRead(groups.input(), mayFilter);
      case HashJoin join -> isRead(join.left(), mayFilter) && isRead(join.right(), mayFilter);
      case PhysicalPlan.Append union ->
          union.inputs().stream().allMatch(each -> isRead(each, mayFilter));
      default -> false;
    };
  }

  private static IndexedPartners partners(HashJoin join, OperatorFactory factory) {
    List<Integer> keys = join.alternatives().getFirst().right();
    return IndexedPartners.of(join.right(), keys, factory.context());
  }

  /** The rows of a cursor, which may read few or all. */
  static Operator ofCursor(PhysicalPlan plan, OperatorFactory factory) {
    return suits(plan, factory) && needsAllLeftRows(plan, factory)
        ? ofSuited(plan, CURSOR_ROWS, factory)
        : factory.create(plan);
  }

  /** Whether the joins lose little when their left scan is not narrowed by their right keys. */
  private static boolean needsAllLeftRows(PhysicalPlan plan, OperatorFactory factory) {
    if (!(plan instanceof HashJoin given)) {
      return !(plan instanceof PhysicalPlan.Project || plan instanceof PhysicalPlan.Filter)
          || needsAllLeftRows(Plans.inputs(plan).getFirst(), factory);
    }
    HashJoin join = turned(given);
    boolean keepsLeft = join.kind() == JoinKind.LEFT || join.kind() == JoinKind.ANTI;
    double rowsMax = CURSOR_LEFT_ROWS_MAX * partners(join, factory).rows();
    return needsAllLeftRows(join.left(), factory)
        && (keepsLeft
            || (isRead(join.right(), false) && !factory.readsTableOf((int) rowsMax, join.left())));
  }

  /** All rows of a plan, of which the first {@code rows} are likely to be enough. */
  static Operator of(PhysicalPlan plan, long rows, OperatorFactory factory) {
    if (suits(plan, factory)) {
      return ofSuited(plan, rows, factory);
    }
    return RightRounds.suits(plan, factory) ? RightRounds.of(plan, factory) : factory.create(plan);
  }

  /** The same for a plan that {@link #suits}. */
  private static Operator ofSuited(PhysicalPlan plan, long rows, OperatorFactory factory) {
    if (plan instanceof HashJoin join && rows > limitMax(turned(join), factory)) {
      return factory.create(plan);
    }
    Operator operator =
        switch (plan) {
          case PhysicalPlan.Project project ->
              new ProjectOperator(
                  ofSuited(project.input(), rows, factory),
                  project.expressions(),
                  factory.expressions());
          case NestedLoop loop ->
              new NestedLoopOperator(loop, factory, sliced(of(loop.left(), rows, factory), rows));
          case PhysicalPlan.Filter(PhysicalPlan input, Expr condition) ->
              new FilterOperator(
                  sliced(of(input, rows, factory), rows), condition, factory.expressions());
          default -> joined((HashJoin) plan, rows, factory);
        };
    return MeasuredOperator.of(plan, operator, factory.context(), null);
  }

  private static Operator sliced(Operator input, long rows) {
    LongSupplier sizes =
        LongStream.iterate(Math.max(1, rows), size -> size <= LOOP_ROWS_MAX ? size * GROWTH : size)
                .map(size -> size <= LOOP_ROWS_MAX ? size : ALL)
                .iterator()
            ::nextLong;
    return new SliceOperator(input, sizes);
  }

  private static Operator joined(HashJoin join, long rows, OperatorFactory factory) {
    HashJoin turned = turned(join);
    var rounds = new JoinInRounds(turned, rows, factory);
    if (turned.kind() == join.kind()) {
      return rounds;
    }
    List<SqlType> types = join.types();
    int shift = join.right().types().size();
    List<Expr> columns =
        IntStream.range(0, types.size())
            .<Expr>mapToObj(i -> new Expr.Input((i + shift) % types.size(), types.get(i)))
            .toList();
    return new ProjectOperator(rounds, columns, factory.expressions());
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
    isLast = roundRows > roundRowsMax && rowsOfLargeLimit <= 0;
    allowed = isLast ? ALL : Math.min(roundRows, (long) roundRowsMax);
    rowsOfLargeLimit -= isLast ? 0 : allowed;
    roundRows *= roundRows > roundRowsMax ? 1 : GROWTH;
    var rows = new LeftRowsFirst(join, factory, new RoundRows());
    first = rows;
    List<KeyFilter> keys =
        rows.readAtMost(KeyFilter.LISTED_MAX) == null ? List.of() : rows.narrow(List.of());
    build =
        JoinBuild.of(
            join,
            factory,
            0,
            reader -> ParallelParts.read(join.right(), factory, keys, true, reader));
    PartitionedJoin files = build.partitioned();
    if (files == null) {
      return new HashJoinOperator(build, factory, _ -> rows, false, null);
    }
    files.withLeft(rows);
    return files;
  }

  private void endRound() {
    if (round != null) {
      round.close();
    }
    if (first != null) {
      first.close();
    }
    if (build != null) {
      build.close();
    }
    round = null;
    first = null;
    build = null;
  }

  @Override
  public void close() {
    isLast = true;
    endRound();
    left.close();
  }

  /** The left rows of one round. */
  private final class RoundRows implements Operator {
    @Override
    public @Nullable Batch next() {
      if (allowed == 0) {
        return null;
      }
      Batch batch = left.next();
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
