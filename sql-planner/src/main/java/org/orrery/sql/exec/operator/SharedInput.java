package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.eval.SettledSubqueries;
import org.orrery.sql.exec.gapfill.GapFillOperator;
import org.orrery.sql.exec.group.DistinctOnOperator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.HashJoinOperator;
import org.orrery.sql.exec.join.JoinBuild;
import org.orrery.sql.exec.join.JoinFilters;
import org.orrery.sql.exec.join.JoinTable;
import org.orrery.sql.exec.join.LeftRowsFirst;
import org.orrery.sql.exec.join.PartitionedJoin;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.KeyTuples;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.SharedScans;
import org.orrery.sql.exec.scan.SystemScanOperator;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;
import org.orrery.sql.exec.top.TimesOfKeys;
import org.orrery.sql.exec.window.WindowSlices;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * A plan that is ready to be read, where possible by several threads that share a scan, a union of
 * scans, or a window. Between that and the readers there may be filters, projections, joins, and
 * functions that give sets.
 *
 * <p>Preparing goes from the top down. Each join reads its right input, then hands its keys to the
 * plan below as {@link KeyFilter}s.
 */
final class SharedInput implements AutoCloseable {

  /** A smaller table is read before further readers could help. */
  static final int LARGE_ROWS_MIN = 1 << 17;

  private final OperatorFactory factory;

  /** The right rows of the joins, from the top down. */
  private final List<Supplier<RowStore>> rightRows = new ArrayList<>(0);

  /** The builds of joins that give right rows after all left ones, in that order. */
  private final List<JoinBuild> keepingRight = new ArrayList<>(0);

  private final List<SharedLoop> loops = new ArrayList<>(0);

  /** The builds that no later run will use. */
  private final List<JoinBuild> owned = new ArrayList<>(0);

  private final PhysicalPlan plan;

  /** For the scan at the bottom of the plan's left inputs. */
  private @Nullable TopBound bound;

  private final Chain top;
  private SettledSubqueries.@Nullable Awaited awaited;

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

  /**
   * The operators from a node down.
   *
   * @param start makes them
   * @param work what several such chains share; null when only one may be started
   */
  private record Chain(Supplier<Operator> start, @Nullable SharedWork work) {
    Chain below(boolean isParallelSafe, UnaryOperator<Operator> above) {
      return new Chain(() -> above.apply(start.get()), isParallelSafe ? work : null);
    }
  }

  /**
   * Prepares a plan that may leave out the rows that fail the filters.
   *
   * @param bound what a top-N lets the plan's scan skip; null for nothing
   */
  SharedInput(
      PhysicalPlan plan,
      OperatorFactory factory,
      List<KeyFilter> filters,
      @Nullable TopBound bound) {
    this(plan, factory, filters, bound, null);
  }

  private SharedInput(
      PhysicalPlan plan,
      OperatorFactory factory,
      List<KeyFilter> filters,
      @Nullable TopBound bound,
      @Nullable Operator givenRight) {
    this.givenRight = givenRight;
    this.plan = plan;
    this.bound = bound;
    this.factory = factory;
    boolean isPrepared = false;
    try {
      this.top = chain(plan, filters, null);
      if ((awaited != null || !loops.isEmpty()) && top.work != null) {
        top.work.shareOnce(this::mayShare);
      }
      isPrepared = true;
    } finally {
      if (!isPrepared) {
        close();
      }
    }
  }

  private boolean mayShare() {
    return loops.stream().allMatch(SharedLoop::isReady) && (awaited == null || awaited.settle());
  }

  /** Whether a plan is joins of a large table, for no outer row and no round of a recursion. */
  static boolean isOverLargeScan(PhysicalPlan plan, OperatorFactory factory) {
    PhysicalPlan.TableScan scan =
        factory.context().isParallelSafe() ? Pipelines.joinedScan(plan) : null;
    return scan != null
        && scan.indexes().ofBounds() == 0
        && factory.readsTableOf(LARGE_ROWS_MIN, scan)
        && (factory.unfinished() != null || Plans.isClosed(plan));
  }

  /** Like {@link #alone}, for a join with these rows in the place of its right input. */
  static Operator withRight(HashJoin join, Operator rows, OperatorFactory factory) {
    return alone(() -> new SharedInput(join, factory, List.of(), null, rows), false);
  }

  /** One operator for all rows, which prepares the plan when the first row is asked for. */
  static Operator alone(PhysicalPlan plan, OperatorFactory factory, List<KeyFilter> filters) {
    // Filters may belong to one run of a join above.
    return alone(() -> new SharedInput(plan, factory, filters, null), filters.isEmpty());
  }

  private static Operator alone(Supplier<SharedInput> prepare, boolean mayRewind) {
    return new Operator() {
      private @Nullable SharedInput input;
      private @Nullable Operator rows;

      @Override
      public @Nullable Batch next() {
        if (rows == null) {
          input = prepare.get();
          rows = input.start();
        }
        return rows.next();
      }

      @Override
      public boolean rewind() {
        if (!mayRewind) {
          return false;
        }
        if (input == null || rows == null || input.hasFreshJoin || !rows.rewind()) {
          close();
          input = null;
          rows = null;
        }
        return true;
      }

      @Override
      public void close() {
        if (rows != null) {
          rows.close();
        }
        if (input != null) {
          input.close();
        }
      }
    };
  }

  /** Operators for one reader, who closes them. Any thread, if there is {@link #work}. */
  Operator start() {
    return top.start.get();
  }

  /** What readers share; null when the plan can have one reader only. */
  @Nullable SharedWork work() {
    return top.work;
  }

  /** The {@link #work} if it is a scan that nobody has begun; else null. */
  @Nullable ScanSplits splits() {
    return early == null && top.work instanceof ScanSplits splits ? splits : null;
  }

  OperatorFactory factory() {
    return factory;
  }

  /** Whether a join has exchanged its sides, so that the {@link #links} do not tell what runs. */
  boolean isTurned() {
    return isTurned;
  }

  /** The nodes of a plan that has {@link #splits}, down to the scan. */
  List<PhysicalPlan> links() {
    return Pipelines.links(plan);
  }

  /** The right inputs of the joins among the {@link #links}, in their order. */
  List<RowStore> tables() {
    return rightRows.stream().map(Supplier::get).toList();
  }

  /** Holds back the right rows of the joins among the {@link #links} that keep them. */
  void holdBack(UnfinishedJoins joins) {
    keepingRight.forEach(joins::hold);
  }

  /**
   * Prepares a node.
   *
   * @param wanted the columns that are read; null for all
   */
  private Chain chain(PhysicalPlan plan, List<KeyFilter> filters, @Nullable BitSet wanted) {
    return chain(plan, filters, wanted, List.of());
  }

  /**
   * Prepares a node.
   *
   * @param kept what a scan asks of the hidden columns of indexes on expressions
   */
  private Chain chain(
      PhysicalPlan plan, List<KeyFilter> filters, @Nullable BitSet wanted, List<ColumnRange> kept) {
    for (KeyFilter filter : filters) {
      if (filter.isEmpty() && Plans.isRepeatable(plan)) {
        return new Chain(
            () -> factory.create(new PhysicalPlan.Values(List.of(), plan.types())), null);
      }
    }
    ExecutionContext context = factory.context();
    long begin = context.measures() == null ? 0 : context.clock().nanos();
    Chain chain = takesTurns(plan) ? null : unmeasured(plan, filters, wanted, kept);
    if (chain == null) {
      return new Chain(() -> factory.create(plan), null);
    }
    if (context.measures() == null) {
      return chain;
    }
    long nanos = context.clock().nanos() - begin;
    return chain.below(true, rows -> MeasuredOperator.of(plan, rows, context, chain, nanos));
  }

  private boolean takesTurns(PhysicalPlan plan) {
    return (plan instanceof PhysicalPlan.Project || plan instanceof PhysicalPlan.Filter)
        && RowTurns.matter(plan, factory.context());
  }

  /** Null for a node that neither is shared nor has a use for filters. */
  private @Nullable Chain unmeasured(
      PhysicalPlan plan, List<KeyFilter> filters, @Nullable BitSet wanted, List<ColumnRange> kept) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan when bound == null && factory.isInKeptRange(scan) -> null;
      case PhysicalPlan.TableScan scan -> {
        List<ColumnRange> ranges = KeyFilter.ranges(filters, scan);
        if (!kept.isEmpty()) {
          ranges = Stream.concat(ranges.stream(), kept.stream()).toList();
        }
        ScanSplits splits =
            factory.splits(KeyTuples.asked(scan, filters, factory.context()), ranges, bound);
        yield new Chain(
            () -> new TableScanOperator(scan, factory, splits, filters),
            Pipelines.hasSafeFilter(scan, this::isSafe) ? splits : null);
      }
      case PhysicalPlan.SystemScan scan ->
          new Chain(
              () ->
                  new SystemScanOperator(
                      scan, factory, KeyFilter.ranges(filters, scan.columns(), scan.types())),
              null);
      case PhysicalPlan.Filter(PhysicalPlan input, Expr condition)
          when !Exprs.mayWrite(condition) ->
          chain(input, filters, null, kept)
              .below(
                  isSafe(condition),
                  rows -> new FilterOperator(rows, condition, factory.expressions()));
      case PhysicalPlan.Project project
          when project.expressions().stream().allMatch(Pipelines::isStable) ->
          project(project, filters, kept);
      case HashJoin join -> run(join, filters, wanted);
      case PhysicalPlan.HashAggregate groups when !filters.isEmpty() ->
          new Chain(() -> new AggregateOperator(groups, factory, filters), null);
      case PhysicalPlan.Append union -> union(union, filters);
      case PhysicalPlan.Sort sort when !filters.isEmpty() ->
          new Chain(
              () ->
                  new SortOperator(alone(sort.input(), factory, filters), sort, factory.context()),
              null);
      case PhysicalPlan.Window window -> window(window, filters);
      case GapFill filling when !filters.isEmpty() -> filled(filling, filters);
      case PhysicalPlan.ProjectSet sets when isLargeExpansion(sets) -> expanded(sets, filters);
      case PhysicalPlan.NestedLoop join when isLargeExpansion(join) -> expanded(join, filters);
      case PhysicalPlan.ProjectSet sets
          when !filters.isEmpty() && sets.calls().stream().allMatch(Pipelines::isStable) -> {
        List<KeyFilter> ofInput = KeyFilter.moved(filters, i -> KeySources.inputColumn(sets, i));
        yield new Chain(
            () -> new ProjectSetOperator(sets, factory, alone(sets.input(), factory, ofInput)),
            null);
      }
      case PhysicalPlan.DistinctOn first when !filters.isEmpty() -> distinctOn(first, filters);
      case PhysicalPlan.NestedLoop join when SharedLoop.suits(join, factory) -> loop(join, filters);
      case PhysicalPlan.NestedLoop join when !filters.isEmpty() -> {
        List<KeyFilter> ofLeft = KeyFilter.moved(filters, i -> KeySources.leftColumn(join, i));
        yield new Chain(
            () -> new NestedLoopOperator(join, factory, alone(join.left(), factory, ofLeft)), null);
      }
      default -> null;
    };
  }

  private boolean isLargeExpansion(PhysicalPlan plan) {
    return Pipelines.expands(plan) && isOverLargeScan(plan, factory);
  }

  private Chain expanded(PhysicalPlan.ProjectSet sets, List<KeyFilter> filters) {
    return chain(sets.input(), KeyFilter.moved(filters, i -> KeySources.inputColumn(sets, i)), null)
        .below(true, rows -> new ProjectSetOperator(sets, factory, rows));
  }

  private Chain expanded(PhysicalPlan.NestedLoop join, List<KeyFilter> filters) {
    return chain(join.left(), KeyFilter.moved(filters, i -> KeySources.leftColumn(join, i)), null)
        .below(true, left -> NestedLoopOperator.ofReader(join, factory.context(), left));
  }

  /** Whether several readers may compute an expression, be it only after its subqueries ran. */
  private boolean isSafe(Expr expression) {
    if (Pipelines.isParallelSafe(expression)) {
      return true;
    }
    if (!Pipelines.isSafeOnceSettled(expression)) {
      return false;
    }
    awaited = awaited == null ? factory.expressions().settled().await() : awaited;
    awaited.addAllOf(expression);
    return true;
  }

  private Chain loop(PhysicalPlan.NestedLoop join, List<KeyFilter> filters) {
    var right = new SharedLoop(join, factory);
    loops.add(right);
    rightRows.add(right::rows);
    hasFreshJoin = true;
    return chain(join.left(), KeyFilter.moved(filters, i -> KeySources.leftColumn(join, i)), null)
        .below(
            join.condition() == null || isSafe(join.condition()),
            left -> new NestedLoopOperator(join, factory, left, right));
  }

  /** In a cluster each input may go to other nodes, which one thread asks. */
  private @Nullable Chain union(PhysicalPlan.Append union, List<KeyFilter> filters) {
    Supplier<Operator> alone = () -> new AppendOperator(union, factory, filters);
    if (bound != null
        || !factory.context().isParallelSafe()
        || SpreadScanOperator.hasNodes(factory.context())) {
      return filters.isEmpty() ? null : new Chain(alone, null);
    }
    var scans = new SharedScans(() -> new AppendOperator(union, factory, filters).shared(), alone);
    return new Chain(scans::reader, scans);
  }

  private @Nullable Chain window(PhysicalPlan.Window window, List<KeyFilter> filters) {
    boolean isPlain = window.first() == null && factory.context().isParallelSafe();
    if (filters.isEmpty() && !isPlain) {
      return null;
    }
    List<KeyFilter> ofKeys = KeyFilter.moved(filters, i -> KeySources.key(window, i));
    var slices =
        new WindowSlices(
            window,
            factory,
            () ->
                filters.isEmpty()
                    ? factory.create(window.input())
                    : alone(window.input(), factory, ofKeys));
    return new Chain(slices::reader, isPlain ? slices : null);
  }

  private Chain filled(GapFill filling, List<KeyFilter> filters) {
    List<KeyFilter> ofKeys = KeyFilter.moved(filters, i -> KeySources.key(filling, i));
    return new Chain(
        () -> new GapFillOperator(filling, factory, () -> alone(filling.input(), factory, ofKeys)),
        null);
  }

  /** Null unless few keys are wanted: storage may know the first rows of all keys. */
  private @Nullable Chain distinctOn(PhysicalPlan.DistinctOn first, List<KeyFilter> filters) {
    List<KeyFilter> ofKeys = KeyFilter.moved(filters, i -> KeySources.key(first, i));
    if (new FewRows(factory.context().access()).of(first.input(), ofKeys)) {
      return new Chain(
          () ->
              new DistinctOnOperator(
                  alone(first.input(), factory, ofKeys), first, factory.context()),
          null);
    }
    return first.input() instanceof PhysicalPlan.Sort sort
            && factory.context().measures() == null
            && factory.context().isParallelSafe()
            && ofKeys.stream().anyMatch(each -> each.listed() != null)
        ? new Chain(() -> FirstOfKeyOperator.ofKeys(first, sort, ofKeys, factory), null)
        : null;
  }

  private Chain project(
      PhysicalPlan.Project project, List<KeyFilter> filters, List<ColumnRange> above) {
    for (KeyFilter filter : filters) {
      PhysicalPlan.Append parts =
          filter.listed() == null ? null : Pipelines.inParts(project, filter.column());
      if (parts != null) {
        return new Chain(() -> new AppendOperator(parts, factory, filters), null);
      }
    }
    List<Expr> outputs = project.expressions();
    boolean isParallelSafe = outputs.stream().allMatch(Pipelines::isParallelSafe);
    BitSet wanted = null;
    if (isParallelSafe && project.input() instanceof HashJoin) {
      wanted = new BitSet();
      for (Expr output : outputs) {
        Exprs.inputs(output).forEach(wanted::set);
      }
    }
    List<ColumnRange> kept =
        filters.isEmpty() || !above.isEmpty() ? above : KeyFilter.keptRanges(filters, project);
    List<KeyFilter> below = KeyFilter.below(filters, outputs);
    below.addAll(TimesOfKeys.below(filters, project, factory));
    return chain(project.input(), below, wanted, kept)
        .below(
            isParallelSafe || outputs.stream().allMatch(this::isSafe),
            rows -> new ProjectOperator(rows, outputs, factory.expressions()));
  }

  /** Prepares one run of a join, which may have exchanged its sides after earlier runs. */
  private Chain run(HashJoin join, List<KeyFilter> filters, @Nullable BitSet wanted) {
    PhysicalPlan turned = givenRight(join) == null ? factory.builds().beginRun(join) : null;
    if (turned == null) {
      return join(join, filters, wanted);
    }
    // The scan at the bottom now reads another table.
    bound = null;
    isTurned = true;
    return chain(turned, filters, null);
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
    JoinBuild build = kept != null ? kept : build(join, ofRight);
    note(join, build);
    PartitionedJoin files = build.partitioned();
    if (join.ifFew() instanceof FewOuterRows.Crowded(PhysicalPlan.NestedLoop loop, long rowsMax)
        && (files != null || build.rows().rowCount() > rowsMax)) {
      noteSubstitute(join, loop);
      Operator left = first == null ? alone(join.left(), factory, handed.left()) : first;
      return new Chain(() -> new NestedLoopOperator(loop, factory, left), null);
    }
    if (files != null) {
      files.withLeft(first == null ? alone(join.left(), factory, handed.left()) : first);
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
        factory.context().isParallelSafe() && (join.residual() == null || isSafe(join.residual()));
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
                  table -> alone(join.left(), factory, handed.leftWith(join, tables.get(table))),
                  true,
                  wanted),
          null);
    }
    List<KeyFilter> ofLeft = handed.left();
    if (tables.size() == 1) {
      // The rows of a kept build are not gone through again for each run.
      ofLeft = isKept ? handed.leftWith(join, tables.getFirst()) : handed.leftWith(build, factory);
    }
    Chain left = chain(join.left(), ofLeft, null);
    return new Chain(
        () -> new HashJoinOperator(build, factory, _ -> left.start.get(), false, wanted),
        join.residual() == null || isSafe(join.residual()) ? left.work : null);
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

  /** Reads the right input of a join. */
  private JoinBuild build(HashJoin join, List<KeyFilter> filters) {
    Operator given = givenRight(join);
    JoinBuild build =
        JoinBuild.of(
            join,
            factory,
            0,
            reader ->
                given != null
                    ? List.of(reader.apply(given))
                    : ParallelParts.read(join.right(), factory, filters, true, reader));
    if (given != null || !filters.isEmpty() || !factory.builds().keep(join, build)) {
      owned.add(build);
    }
    return build;
  }

  /** Frees what the joins hold, after all readers have ended. */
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
    if (awaited != null) {
      awaited.close();
    }
    loops.forEach(SharedLoop::close);
    owned.forEach(JoinBuild::close);
  }
}
