package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.join.HashJoinOperator;
import org.orrery.sql.exec.join.JoinBuild;
import org.orrery.sql.exec.join.JoinFilters;
import org.orrery.sql.exec.join.JoinTable;
import org.orrery.sql.exec.join.KeyJoin;
import org.orrery.sql.exec.join.LeftRowsFirst;
import org.orrery.sql.exec.join.PartitionedJoin;
import org.orrery.sql.exec.operator.SharedInput.Chain;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.TurnedJoins;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.spread.UnfinishedJoins;
import org.orrery.sql.exec.stream.FilterOperator;

/**
 * The joins of a {@link SharedInput} in one run, and what they hold. Each reads its right input,
 * and hands its keys to the plan below as {@link KeyFilter}s. Where an input proves far smaller or
 * larger than planned, the join takes another way.
 */
final class PreparedJoins implements AutoCloseable {
  /** A join exchanges its sides once it has so many right rows for each row of its left table. */
  private static final int RIGHT_ROWS_A_LEFT_ROW_MAX = 2;

  /** It keeps so many right rows more in any case. */
  private static final int KEPT_ROWS_MIN = 1 << 16;

  private final SharedInput input;
  private final PhysicalPlan plan;
  private final OperatorFactory factory;

  /** The right rows of the joins, from the top down. */
  private final List<Supplier<RowStore>> rightRows = new ArrayList<>(0);

  /** The builds of joins that give right rows after all left ones, in that order. */
  private final List<JoinBuild> keepingRight = new ArrayList<>(0);

  private final List<SharedLoop> loops = new ArrayList<>(0);

  /** The builds that no later run will use. */
  private final List<JoinBuild> owned = new ArrayList<>(0);

  /** The rows that take the place of the right input of the join at the top. */
  private final @Nullable Operator givenRight;

  /** The rows at the bottom of the chain, if they were read before the join's right input. */
  private @Nullable LeftRowsFirst early;

  /** What {@link #early} reads. */
  private @Nullable SharedInput ofEarly;

  /** The rows at the bottom of the chain, if look-ups took the place of a join. */
  private @Nullable LookedUpPairs lookedUp;

  /** Whether a join has read rows for this run, so that the next run must be prepared anew. */
  private boolean hasFreshJoin;

  private boolean isTurned;

  /** No joins yet, of the plan that {@code input} prepares. */
  PreparedJoins(
      SharedInput input,
      PhysicalPlan plan,
      @Nullable Operator givenRight,
      OperatorFactory factory) {
    this.input = input;
    this.plan = plan;
    this.givenRight = givenRight;
    this.factory = factory;
  }

  /**
   * Whether a join has exchanged its sides, so that the {@link SharedInput#links} do not tell what
   * runs.
   */
  boolean isTurned() {
    return isTurned;
  }

  /** The right inputs of the joins among the {@link SharedInput#links}, in their order. */
  List<RowStore> tables() {
    return rightRows.stream().map(Supplier::get).toList();
  }

  /** Holds back the right rows of the joins among the {@link SharedInput#links} that keep them. */
  void holdBack(UnfinishedJoins joins) {
    keepingRight.forEach(joins::hold);
  }

  /** Whether a join gives right rows after all left ones. */
  boolean keepRight() {
    return !keepingRight.isEmpty();
  }

  boolean hasFreshJoin() {
    return hasFreshJoin;
  }

  /** Whether the first rows at the bottom of the chain were read already. */
  boolean hasBegun() {
    return early != null;
  }

  /** Whether the nested loops have their right rows, so that further readers may start. */
  boolean areReady() {
    return loops.isEmpty() || loops.stream().allMatch(SharedLoop::isReady);
  }

  Chain loop(PhysicalPlan.NestedLoop join, List<KeyFilter> filters) {
    var right = new SharedLoop(join, factory);
    loops.add(right);
    rightRows.add(right::rows);
    hasFreshJoin = true;
    return input
        .chain(join.left(), KeyFilter.moved(filters, i -> KeySources.leftColumn(join, i)), null)
        .below(
            join.condition() == null || input.isSafe(join.condition()),
            left -> new NestedLoopOperator(join, factory, left, right));
  }

  /** Prepares one run of a join, which may have exchanged its sides after earlier runs. */
  Chain run(HashJoin join, List<KeyFilter> filters, @Nullable BitSet wanted) {
    if (givenRight(join) == null && factory.isLookUp(join)) {
      hasFreshJoin = true;
      return new Chain(() -> new KeyJoin(join, factory), null);
    }
    PhysicalPlan turned = givenRight(join) == null ? factory.builds().beginRun(join) : null;
    return turned == null ? join(join, filters, wanted) : turned(turned, filters);
  }

  private Chain turned(PhysicalPlan turned, List<KeyFilter> filters) {
    input.dropBound();
    isTurned = true;
    return input.chain(turned, filters, null);
  }

  private Chain join(HashJoin join, List<KeyFilter> filters, @Nullable BitSet wanted) {
    JoinFilters handed = JoinFilters.of(join, filters);
    JoinBuild kept = givenRight(join) == null ? factory.builds().of(join) : null;
    hasFreshJoin |= kept == null;
    FewOuterRows.Paired paired = join.ifFew() instanceof FewOuterRows.Paired each ? each : null;
    boolean isFresh = kept == null && givenRight(join) == null;
    LeftRowsFirst ahead = null;
    if (isFresh
        && paired != null
        && paired.isOfLeft()
        && LookedUpPairs.isWorthForLeft(join, handed.left(), factory)) {
      ahead = leftFirst(join, handed);
      RowStore outer = ahead.readAtMost(paired.rowsMax());
      Chain pairs = outer == null ? null : pairs(join, paired, outer);
      if (pairs != null) {
        return pairs;
      }
      if (Pipelines.scan(join.left()) != null) {
        // Threads can share a scan only from its start.
        closeEarly(ahead);
        ahead = null;
      }
    }
    boolean narrows = isFresh && LeftRowsFirst.isWorth(join, handed, factory);
    LeftRowsFirst first = ahead == null && narrows ? leftFirst(join, handed) : ahead;
    List<KeyFilter> ofRight =
        first != null && narrows ? first.narrow(handed.right()) : handed.right();
    FewOuterRows.Tested few = join.ifFew() instanceof FewOuterRows.Tested test ? test : null;
    if (few != null && join.kind().givesLeft() && first != null && first.hasAtMost(few.rowsMax())) {
      return tested(join, join.left(), first, few);
    }
    JoinBuild build = kept != null ? kept : build(join, ofRight, first == null, wanted);
    if (build.isGivenUp()) {
      return turned(
          TurnedJoins.restored(join, Objects.requireNonNull(TurnedJoins.of(join))), filters);
    }
    note(join, build);
    PartitionedJoin files = build.partitioned();
    if (join.ifFew() instanceof FewOuterRows.Crowded(PhysicalPlan.NestedLoop loop, long rowsMax)
        && (files != null || build.rows().rowCount() > rowsMax)) {
      noteSubstitute(join, loop);
      Operator left =
          first == null ? SharedInput.alone(join.left(), factory, handed.left()) : first;
      return new Chain(() -> new NestedLoopOperator(loop, factory, left), null);
    }
    if (files != null) {
      files.withLeft(
          first == null ? SharedInput.alone(join.left(), factory, handed.left()) : first);
      return new Chain(() -> files, null);
    }
    if (few != null && !join.kind().givesLeft() && build.rows().rowCount() <= few.rowsMax()) {
      return tested(join, join.right(), new StoredRowsOperator(build.rows()), few);
    }
    // Keys from above may leave fewer left rows than the look-ups would find.
    if (paired != null
        && !paired.isOfLeft()
        && handed.left().isEmpty()
        && build.rows().rowCount() <= paired.rowsMax()) {
      Chain pairs = pairs(join, paired, build.rows());
      if (pairs != null) {
        return pairs;
      }
    }
    if (first != null && !first.hasLostTo(build.rows())) {
      return goingOn(join, build, first, wanted);
    }
    closeEarly(first);
    return probed(join, build, handed, kept != null, wanted);
  }

  /** A join whose first left rows were read. Other threads may help with the rest, but no nodes. */
  private Chain goingOn(
      HashJoin join, JoinBuild build, LeftRowsFirst first, @Nullable BitSet wanted) {
    SharedInput left = Objects.requireNonNull(ofEarly);
    var isTaken = new AtomicBoolean();
    boolean isShared =
        factory.context().isParallelSafe()
            && (join.residual() == null || input.isSafe(join.residual()));
    return new Chain(
        () ->
            new HashJoinOperator(
                build, factory, _ -> isTaken.getAndSet(true) ? left.start() : first, false, wanted),
        isShared ? left.work() : null);
  }

  private void closeEarly(@Nullable LeftRowsFirst rows) {
    if (rows != null) {
      rows.close();
      Objects.requireNonNull(ofEarly).close();
      early = null;
      ofEarly = null;
    }
  }

  private void note(HashJoin join, JoinBuild build) {
    rightRows.add(build::rows);
    if (join.kind().keepsRight() && build.partitioned() == null) {
      keepingRight.add(build);
      UnfinishedJoins ofFragment = factory.unfinished();
      if (ofFragment != null) {
        ofFragment.hold(build);
      }
    }
  }

  private LeftRowsFirst leftFirst(HashJoin join, JoinFilters handed) {
    ofEarly = new SharedInput(join.left(), factory, handed.left(), null);
    early = new LeftRowsFirst(join, factory, ofEarly.start());
    return early;
  }

  /** The rows of a join, by look-ups for its outer rows; null when the hash join must find them. */
  private @Nullable Chain pairs(HashJoin join, FewOuterRows.Paired paired, RowStore outer) {
    noteSubstitute(join, paired.loop());
    var pairs = new LookedUpPairs(paired, factory);
    if (!pairs.read(outer)) {
      return null;
    }
    lookedUp = pairs;
    return new Chain(pairs::start, null);
  }

  /** The left rows of a join, narrowed by its right rows and passed through its tables. */
  private Chain probed(
      HashJoin join, JoinBuild build, JoinFilters handed, boolean isKept, @Nullable BitSet wanted) {
    List<JoinTable> tables = build.tables();
    if (JoinFilters.isOneByOne(join, tables)) {
      return new Chain(
          () ->
              new HashJoinOperator(
                  build,
                  factory,
                  table ->
                      SharedInput.alone(
                          join.left(), factory, handed.leftWith(join, tables.get(table))),
                  true,
                  wanted),
          null);
    }
    List<KeyFilter> ofLeft = handed.left();
    if (tables.size() == 1) {
      // The rows of a kept build are not gone through again for each run.
      ofLeft = isKept ? handed.leftWith(join, tables.getFirst()) : handed.leftWith(build, factory);
    }
    Chain left = input.chain(join.left(), ofLeft, null);
    return new Chain(
        () -> new HashJoinOperator(build, factory, _ -> left.start().get(), false, wanted),
        join.residual() == null || input.isSafe(join.residual()) ? left.work() : null);
  }

  private void noteSubstitute(HashJoin join, PhysicalPlan other) {
    PlanMeasures measures = factory.context().measures();
    if (measures != null) {
      measures.substitute(join, other);
    }
  }

  private Chain tested(
      HashJoin join, PhysicalPlan outer, Operator outerRows, FewOuterRows.Tested few) {
    noteSubstitute(join, new PhysicalPlan.Filter(outer, few.test()));
    return new Chain(() -> new FilterOperator(outerRows, few.test(), factory.expressions()), null);
  }

  @SuppressWarnings("ReferenceEquality") // Only the node at the top is meant.
  private @Nullable Operator givenRight(HashJoin join) {
    return join == plan ? givenRight : null;
  }

  /** From how many right rows on a join had better keep its left table, and read them again. */
  private long rightRowsMax(HashJoin join) {
    ExecutionContext context = factory.context();
    PhysicalPlan.TableScan left = Pipelines.scan(join.left());
    PhysicalPlan.TableScan right = Pipelines.joinedScan(join.right());
    if (left == null
        || right == null
        || right.isByKey()
        || input.hasBound()
        || !context.isParallelSafe()
        || !context.hasTables()
        || context.measures() != null) {
      return Long.MAX_VALUE;
    }

    long rows = KEPT_ROWS_MIN + RIGHT_ROWS_A_LEFT_ROW_MAX * (long) context.rowsOf(left);
    return context.rowsOf(right) > 2.0 * rows && TurnedJoins.isPlain(join) ? rows : Long.MAX_VALUE;
  }

  /** The right columns that a join and its reader need. */
  private static BitSet readOfRight(HashJoin join, @Nullable BitSet wanted) {
    int leftWidth = join.left().types().size();
    int width = join.right().types().size();
    BitSet read =
        join.residual() == null
            ? new BitSet()
            : Exprs.inputSet(List.of(join.residual())).get(leftWidth, leftWidth + width);
    join.alternatives().forEach(keys -> keys.right().forEach(read::set));
    boolean givesRight = join.kind() != JoinKind.SEMI && join.kind() != JoinKind.ANTI;
    if (join.ifFew() != null || (givesRight && wanted == null)) {
      read.set(0, width);
    } else if (givesRight && wanted != null) {
      int first = join.kind().givesPairs() ? leftWidth : 0;
      read.or(wanted.get(first, first + width));
    }
    return read;
  }

  /** Reads the right input of a join. */
  private JoinBuild build(
      HashJoin join, List<KeyFilter> filters, boolean mayTurn, @Nullable BitSet wanted) {
    Operator given = givenRight(join);
    boolean mayBeKept = given == null && filters.isEmpty() && factory.builds().wantsNext(join);
    // A later run may have another reader.
    Supplier<BitSet> read = () -> readOfRight(join, mayBeKept ? null : wanted);
    JoinBuild build =
        JoinBuild.of(
            join,
            factory,
            0,
            mayTurn && given == null ? rightRowsMax(join) : Long.MAX_VALUE,
            reader ->
                given != null
                    ? List.of(reader.apply(given))
                    : ParallelParts.read(
                        join.right(),
                        factory,
                        filters,
                        true,
                        rows -> {
                          rows.readOnly(() -> ColumnUse.of(read.get()));
                          return reader.apply(rows);
                        }));
    if (!build.isGivenUp() && !(mayBeKept && factory.builds().keep(join, build))) {
      owned.add(build);
    }
    return build;
  }

  @Override
  public void close() {
    if (early != null) {
      early.close();
    }
    if (ofEarly != null) {
      ofEarly.close();
    }
    if (lookedUp != null) {
      lookedUp.close();
    }
    loops.forEach(SharedLoop::close);
    owned.forEach(JoinBuild::close);
  }
}
