package org.orrery.sql.exec.operator;

import static org.orrery.sql.exec.scan.Pipelines.isOverSort;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.WholePlan;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.gapfill.GapFillOperator;
import org.orrery.sql.exec.group.DistinctOnOperator;
import org.orrery.sql.exec.group.SetOperationOperator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.KeyJoin;
import org.orrery.sql.exec.join.RowsByKey;
import org.orrery.sql.exec.list.ShortLists;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.portion.PortionSource;
import org.orrery.sql.exec.portion.Portioning;
import org.orrery.sql.exec.portion.SharedPortions;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanBound;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.SystemScanOperator;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.spool.KeptInputOperator;
import org.orrery.sql.exec.spool.RecursiveUnionOperator;
import org.orrery.sql.exec.spool.WithRowsOperator;
import org.orrery.sql.exec.spool.WithWritesOperator;
import org.orrery.sql.exec.spool.WorkTableOperator;
import org.orrery.sql.exec.spread.UnfinishedJoins;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.FunctionScanOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;
import org.orrery.sql.exec.stream.ValuesOperator;
import org.orrery.sql.exec.top.AnyRow;
import org.orrery.sql.exec.top.ChunkRounds;
import org.orrery.sql.exec.top.NearestRows;
import org.orrery.sql.exec.top.OrderedScanOperator;
import org.orrery.sql.exec.top.RepeatedOrder;
import org.orrery.sql.exec.top.RepeatedRanges;
import org.orrery.sql.exec.top.RepeatedScans;
import org.orrery.sql.exec.top.SettledClock;
import org.orrery.sql.exec.top.SettledOrder;
import org.orrery.sql.exec.top.TimeOrder;
import org.orrery.sql.exec.top.TopByTime;
import org.orrery.sql.exec.top.TopOfParts;
import org.orrery.sql.exec.top.TopOperator;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Split;

/** Makes the operators of a plan for one execution. */
public final class OperatorFactory implements Portioning.Factory {

  private final ExecutionContext context;
  private final ExpressionCompiler expressions;

  /** By the node itself, so that a subquery that is run again finds its parts again. */
  private final IdentityHashMap<PhysicalPlan.Sort, TopOfParts> tops = new IdentityHashMap<>(1);

  /** By the node itself: the orders whose first rows are all that its aggregates need. */
  private final IdentityHashMap<PhysicalPlan.HashAggregate, List<PhysicalPlan.Sort>> edges =
      new IdentityHashMap<>(1);

  /** By the node itself, with the rows that each has read for all outer rows. */
  private final IdentityHashMap<PhysicalPlan.KeyedRows, RowsByKey> keyed = new IdentityHashMap<>(1);

  final Portioning portioning;
  private final Misses misses = new Misses();

  private @Nullable SharedQueries shared;

  /** By the node itself, so that each run of a subquery has the same node in its place. */
  private @Nullable IdentityHashMap<PhysicalPlan.Sort, PhysicalPlan.Sort> settled;

  /** By the node itself: the limits that {@link TimeOrder} runs in its place. */
  private @Nullable IdentityHashMap<PhysicalPlan.Sort, PhysicalPlan.Limit> byTime;

  /** By the node itself: {@link #findsMany}. */
  private @Nullable IdentityHashMap<PhysicalPlan, Boolean> counted;

  private @Nullable RepeatedScans repeatedScans;

  /** By the node itself, so that each run of a subquery has the same nodes in its place. */
  private @Nullable IdentityHashMap<PhysicalPlan.Sort, FirstRowsJoined> firstJoined;

  private @Nullable WindowSearches searches;
  private @Nullable KeptBuilds builds;
  private @Nullable SteadyResults steady;

  /** The whole plan; null when only parts or expressions are run. */
  private @Nullable PhysicalPlan whole;

  private boolean isOfCursor;

  /** Whether a recursion has begun, whose rounds keep the hash tables of their joins. */
  private boolean hasRecursion;

  private @Nullable Boolean keepsSettings;

  private @Nullable Function<@Nullable ScanBound, ScanSplits> pieces;
  private @Nullable UnfinishedJoins unfinished;

  /** A factory for one execution. */
  public OperatorFactory(ExecutionContext context) {
    this(context, Portioning.ofWhole());
  }

  OperatorFactory(ExecutionContext context, Portioning portioning) {
    this.portioning = portioning;
    this.context = context;
    this.expressions = new ExpressionCompiler(context, this);
  }

  /** Has a fragment's one scan read what the leader has dealt, which takes a top-N's bound. */
  void readPieces(Function<@Nullable ScanBound, ScanSplits> dealt, UnfinishedJoins joins) {
    pieces = dealt;
    unfinished = joins;
  }

  /** The joins of a fragment that the leader finishes; null for other plans. */
  @Nullable UnfinishedJoins unfinished() {
    return unfinished;
  }

  /** Whether a plan reads a table of about so many rows or more. A fragment's table counts. */
  boolean readsTableOf(int rows, PhysicalPlan plan) {
    return pieces != null
        || portioning.isOfPortion()
        || Plans.has(
            plan,
            node -> node instanceof PhysicalPlan.TableScan scan && context.rowsOf(scan) >= rows);
  }

  /** What a scan reads, of rows that are in further ranges too, or that a top-N may skip. */
  ScanSplits splits(
      PhysicalPlan.TableScan scan, List<ColumnRange> further, @Nullable TopBound bound) {
    if (pieces != null) {
      return pieces.apply(bound);
    }
    return bound == null
        ? TableScanOperator.splits(scan, this, further)
        : TableScanOperator.splits(scan, this, further, bound);
  }

  @Override
  public ExecutionContext context() {
    return context;
  }

  @Override
  public ExpressionCompiler expressions() {
    return expressions;
  }

  /** Starts a whole plan; closing its operator ends the execution. */
  public Operator start(PhysicalPlan plan) {
    whole = plan;
    return WholePlan.start(plan, context, () -> create(plan));
  }

  /** Computes the inits of a plan, if it has any; returns what is left to run. */
  public PhysicalPlan afterInits(PhysicalPlan plan) {
    if (!(plan instanceof PhysicalPlan.WithInits with)) {
      return plan;
    }
    context.init(with.values().stream().map(expressions::valueOf).toArray());
    return with.input();
  }

  /** Starts the whole plan of a cursor, whose first {@code needed} rows should come soon. */
  public Operator startCursor(PhysicalPlan plan, LongSupplier needed) {
    whole = plan;
    isOfCursor = true;
    context.mayStopAfter(JoinInRounds.CURSOR_ROWS);
    return WholePlan.start(plan, context, () -> ofCursor(afterInits(plan), needed));
  }

  private Operator ofCursor(PhysicalPlan plan, LongSupplier needed) {
    Portioning.beforeCursor(plan, context);
    if (isCounted(plan)
        && (Plans.hasExpression(plan, Exprs::changesState) || Plans.skipsLockedRows(plan))) {
      return new NeededRows(this, needed).of(plan);
    }
    if (isOverSort(plan) && !NeededRows.matter(plan)) {
      return sortedForCursor(plan);
    }
    var sorts = new InnerSorts(this);
    return sorts.suit(plan)
        ? sorts.start(plan, InnerSorts.SOME)
        : JoinInRounds.ofCursor(plan, this);
  }

  /** The rows of a sort below projections, the first of which should come soon. */
  Operator sortedForCursor(PhysicalPlan plan) {
    return overSort(plan, this::ofCursor);
  }

  private Operator ofCursor(PhysicalPlan.Sort sort) {
    Operator ordered = OrderedScanOperator.ofCursor(sort, this);
    return ordered == null ? EarlyRows.ofCursor(sort, this) : ordered;
  }

  @Override
  public Operator create(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.WithInits) {
      return create(afterInits(plan));
    }
    if (RowTurns.matter(plan, context)) {
      return RowTurns.inBatches(plan, this);
    }
    if (isLookUp(plan)) {
      Operator row =
          plan instanceof PhysicalPlan.HashJoin join ? new KeyJoin(join, this) : operator(plan);
      return MeasuredOperator.of(plan, row, context, null);
    }
    Operator divided = portioning.isOfPortion() ? portioning.givenRows(plan) : inPortions(plan);
    if (divided != null) {
      return divided;
    }
    if (SpreadScanOperator.suits(plan, this)) {
      return new SpreadScanOperator(plan, this);
    }
    Operator ahead = ReadAhead.of(plan, this);
    if (ahead != null) {
      return ahead;
    }
    if (SteadyResults.maySuit(plan) && !context.isParallelSafe()) {
      steady = steady == null ? new SteadyResults(this) : steady;
      Operator kept = steady.start(plan);
      if (kept != null) {
        return kept;
      }
    }
    Operator operator = operator(plan);
    // The operators of a join measure themselves, with the time that their right inputs take.
    return plan instanceof PhysicalPlan.HashJoin
        ? operator
        : MeasuredOperator.of(plan, operator, context, null);
  }

  /**
   * Whether a plan only looks one row up by unique keys, and runs once. Threads, other nodes and
   * hash tables then have nothing to offer.
   */
  boolean isLookUp(PhysicalPlan plan) {
    return KeyJoin.isLookUp(plan)
        && context.isParallelSafe()
        && context.hasTables()
        && !hasRecursion
        && !portioning.isOfPortion();
  }

  @Override
  public Operator sorted(PhysicalPlan.Sort sort) {
    // Portions would measure the sort a second time.
    Operator divided = context.measures() == null ? inPortions(sort) : null;
    return divided != null ? divided : ChunkRounds.orAtOnce(sort, this);
  }

  private @Nullable Operator inPortions(PhysicalPlan plan) {
    SharedPortions portions = portioning.start(plan, List.of(), this);
    return portions == null
        ? null
        : portions.owning(SpreadScanOperator.inOrder(plan, portions, this));
  }

  @Override
  public Operators with(ExecutionContext own, Portioning part) {
    return new OperatorFactory(own, part);
  }

  @Override
  public PortionSource prepare(PhysicalPlan source, List<KeyFilter> filters) {
    return new SharedInput(source, this, filters, null);
  }

  private Operator operator(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Values values -> new ValuesOperator(values, expressions);
      case PhysicalPlan.TableScan scan -> scan(scan);
      case PhysicalPlan.SystemScan scan -> new SystemScanOperator(scan, this, List.of());
      case PhysicalPlan.FunctionScan scan -> new FunctionScanOperator(scan, this);
      case PhysicalPlan.Filter filter ->
          new FilterOperator(
              input(filter.input(), List.of(filter.condition())), filter.condition(), expressions);
      case PhysicalPlan.Project project ->
          new ProjectOperator(
              input(project.input(), project.expressions()), project.expressions(), expressions);
      case PhysicalPlan.ProjectSet projectSet ->
          new ProjectSetOperator(projectSet, this, create(projectSet.input()));
      case PhysicalPlan.HashAggregate aggregate ->
          new AggregateOperator(aggregate, this, List.of());
      case PhysicalPlan.Sort sort -> ChunkRounds.orAtOnce(sort, this);
      case PhysicalPlan.Limit limit -> new Limits(this, context, expressions).start(limit);
      case PhysicalPlan.DistinctOn distinct -> distinctOn(distinct);
      case PhysicalPlan.LockRows lock -> lockRows(lock, Long.MAX_VALUE);
      case PhysicalPlan.Window window -> FirstRanks.of(window, List.of(), this);
      case PhysicalPlan.HashJoin join -> SharedInput.alone(join, this, List.of());
      case PhysicalPlan.NestedLoop join -> new NestedLoopOperator(join, this, create(join.left()));
      case PhysicalPlan.Append append -> new AppendOperator(append, this, List.of());
      case PhysicalPlan.SetOperation operation -> new SetOperationOperator(operation, this);
      case PhysicalPlan.Spool spool -> spool(spool, () -> Long.MAX_VALUE);
      case PhysicalPlan.KeyedRows rows -> keyed(rows).start();
      case PhysicalPlan.RecursiveUnion union -> {
        hasRecursion = true;
        yield new RecursiveUnionOperator(union, this);
      }
      case PhysicalPlan.WorkTable table -> new WorkTableOperator(table, context);
      case PhysicalPlan.WithRows with -> new WithRowsOperator(with, this);
      case PhysicalPlan.WithInits with -> create(with);
      case PhysicalPlan.WithWrites with -> new WithWritesOperator(with, this);
      case Modify modify -> new ModifyOperator(modify, this);
      case GapFill gapFill -> new GapFillOperator(gapFill, this);
    };
  }

  @Override
  public Operator anyRow(PhysicalPlan plan) {
    context.mayStopAfter(1);
    Operator found = firstRows(plan, 1);
    if (found != null) {
      return found;
    }
    Operator first = pieces == null && !isInKeptRange(plan) ? AnyRow.of(plan, this) : null;
    return first == null ? AnyRows.of(plan, this) : first;
  }

  @Override
  public Operator join(PhysicalPlan.NestedLoop join, Operator left) {
    return new NestedLoopOperator(join, this, left);
  }

  @Override
  public List<Integer> chosen(PhysicalPlan.Append union) {
    return new AppendOperator(union, this, List.of()).chosen();
  }

  @Override
  public boolean findsAtMost(PhysicalPlan plan, long rowsMax) {
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    return scan != null
        && !scan.bounds().isEmpty()
        && new FewRows(context)
            .hasAtMost(TableScanOperator.splitsToCount(scan, this, List.of()), rowsMax);
  }

  @Override
  public synchronized boolean findsMany(PhysicalPlan.TableScan scan) {
    if (pieces != null || scan.isByKey() || context.rowsOf(scan) <= KeyFilter.LISTED_MAX) {
      return false;
    }
    counted = counted == null ? new IdentityHashMap<>(1) : counted;
    // Outer rows change between runs, and a subquery may fail although the scan never runs.
    return counted.computeIfAbsent(
        scan,
        _ ->
            !Plans.readsAround(scan)
                && !Plans.hasSubqueries(scan)
                && !findsAtMost(scan, KeyFilter.LISTED_MAX));
  }

  @Override
  public boolean keepsSettings() {
    if (keepsSettings == null) {
      keepsSettings =
          whole != null && !isOfCursor && !Plans.mayWrite(whole) && !Plans.hasEffects(whole);
    }
    return keepsSettings;
  }

  @Override
  public RowsByKey keyed(PhysicalPlan.KeyedRows rows) {
    return keyed.computeIfAbsent(rows, _ -> KeyedLimits.rowsOf(rows, this));
  }

  @Override
  public @Nullable ShortLists lists(PhysicalPlan plan, int correlation, Need need) {
    var kept = repeatedScans().keptIn(plan, need, groups -> edges.getOrDefault(groups, List.of()));
    return ShortLists.of(plan, correlation, need, kept, this);
  }

  @Override
  public int keptScanCount() {
    return repeatedScans == null ? 0 : repeatedScans.keptCount();
  }

  @Override
  public boolean keepsAfter(PhysicalPlan plan, long startCount) {
    return repeatedScans().keepsAfter(plan, startCount);
  }

  RepeatedScans repeatedScans() {
    repeatedScans = repeatedScans == null ? new RepeatedScans(this) : repeatedScans;
    return repeatedScans;
  }

  @Override
  public boolean readListed(
      PhysicalPlan plan,
      Vector[] keys,
      int @Nullable [] selection,
      int count,
      boolean maySearch,
      Predicate<Batch> reader) {
    return ListedKeys.read(plan, keys, selection, count, maySearch, reader, this);
  }

  /** The input of expressions, read in advance when they may write what it scans. */
  Operator input(PhysicalPlan input, List<Expr> computed) {
    for (Expr each : computed) {
      if (Exprs.mayWrite(each)
          && Exprs.has(each, context.session(StatementTriggers.Source.class)::mayWrite)
          && Plans.scansStorage(input)) {
        return new KeptInputOperator(input, this);
      }
    }
    return create(input);
  }

  /**
   * The chunks that a scan would read now, by range; null when that depends on rows of other
   * tables.
   */
  public @Nullable List<Split> chunks(PhysicalPlan.TableScan scan) {
    return TableScanOperator.chunks(scan, this);
  }

  /** Reads a shared query; {@code needed} says how many more rows the reader needs. */
  Operator spool(PhysicalPlan.Spool spool, LongSupplier needed) {
    shared = shared == null ? new SharedQueries(this, whole, isOfCursor) : shared;
    return shared.read(spool, needed);
  }

  private Operator distinctOn(PhysicalPlan.DistinctOn distinct) {
    if (distinct.input() instanceof PhysicalPlan.Sort sort) {
      if (context.measures() != null) {
        context.measures().join(sort, distinct);
      }
      if (KeyJoin.givesOneRow(sort.input())) {
        var sorted = new SortOperator(create(sort.input()), sort, context);
        return new DistinctOnOperator(sorted, distinct, context);
      }
      return new FirstOfKeyOperator(distinct, sort, this);
    }
    return new DistinctOnOperator(create(distinct.input()), distinct, context);
  }

  /** At least so many rows, if a plan has them; null unless it sorts fewer rows for these. */
  @Nullable Operator firstRows(PhysicalPlan plan, long rows) {
    var sorts = new InnerSorts(this);
    return sorts.suit(plan)
        ? sorts.start(plan, rows)
        : searched(plan, List.of(), rows, () -> create(plan));
  }

  /** Whether a scan may begin anew, although its rows may have other ids by then. */
  boolean mayReadAgain() {
    return isOfCursor
        || (whole != null
            && !Plans.has(
                whole, node -> node instanceof PhysicalPlan.TableScan scan && scan.withRowIds()));
  }

  /** See {@link WindowSearches#start}. */
  @Nullable Operator searched(
      PhysicalPlan plan, List<SortKey> order, long rows, Supplier<Operator> otherwise) {
    if (!WindowSearches.maySuit(plan)) {
      return null;
    }
    searches = searches == null ? new WindowSearches(this) : searches;
    return searches.start(plan, order, rows, otherwise);
  }

  /** Whether a plan below a limit must run for the needed rows only. */
  boolean isCounted(PhysicalPlan plan) {
    return context.measures() == null && NeededRows.matter(plan);
  }

  /** The kept first row of a sort, if the row around says where it begins; else null. */
  @Nullable Operator firstBeyond(PhysicalPlan.Sort sort) {
    RepeatedOrder order = orderOfEdge(sort);
    return order == null ? null : order.start();
  }

  /** What the starts of {@link #firstBeyond} share; null when they share nothing. */
  @Nullable RepeatedOrder orderOfEdge(PhysicalPlan.Sort sort) {
    return context.isParallelSafe() ? null : repeatedScans().orderOfEdge(sort);
  }

  private Operator scan(PhysicalPlan.TableScan scan) {
    RepeatedRanges kept = ranges(scan);
    Operator rows = kept == null ? null : kept.start();
    return rows != null
        ? rows
        : new TableScanOperator(scan, this, TableScanOperator.splits(scan, this));
  }

  /** Whether {@link #create} finds the rows of a chain over a scan in memory, and they are few. */
  boolean isInKeptRange(PhysicalPlan plan) {
    RepeatedRanges kept = ranges(plan);
    return kept != null && kept.isReady();
  }

  private @Nullable RepeatedRanges ranges(PhysicalPlan plan) {
    return context.isParallelSafe() ? null : repeatedScans().ranges(plan);
  }

  /** The hash tables that serve several runs of their joins. */
  synchronized KeptBuilds builds() {
    builds = builds == null ? new KeptBuilds(this) : builds;
    return builds;
  }

  /** What the starts of a limit share; null when they share nothing. */
  @Nullable RepeatedOrder order(PhysicalPlan.Limit limit) {
    return repeatedScans().order(limit);
  }

  @Override
  public Firsts firsts(PhysicalPlan plan, int correlation, boolean isValue) {
    return OuterFirstRows.of(plan, correlation, isValue, this);
  }

  Operator lockRows(PhysicalPlan.LockRows lock, long rowsNeeded) {
    return NeededRows.locked(lock, count -> rowsNeeded - count, this);
  }

  boolean isOfCursor() {
    return isOfCursor;
  }

  Operator overSort(PhysicalPlan plan, Function<PhysicalPlan.Sort, Operator> operatorOfSort) {
    return switch (plan) {
      case PhysicalPlan.Sort sort ->
          MeasuredOperator.of(
              sort, SettledClock.of(settled(sort), context, operatorOfSort), context, null);
      case PhysicalPlan.Project project ->
          new ProjectOperator(
              overSort(project.input(), operatorOfSort), project.expressions(), expressions);
      default -> throw Invariant.broken("not over a sort");
    };
  }

  private PhysicalPlan.Sort settled(PhysicalPlan.Sort sort) {
    if (!SettledOrder.suits(sort)) {
      return sort;
    }
    settled = settled == null ? new IdentityHashMap<>(1) : settled;
    return settled.computeIfAbsent(sort, _ -> SettledOrder.of(sort, expressions));
  }

  /** All rows of a sort, although the reader may stop after the first rows. */
  Operator inOrder(PhysicalPlan.Sort sort, long rowsNeeded) {
    Operator ordered = OrderedScanOperator.all(sort, rowsNeeded, this);
    return ordered == null ? EarlyRows.of(sort, rowsNeeded, this) : ordered;
  }

  /** {@link #topOfSort}, unless {@link FirstRowsJoined} gives the rows. */
  Operator topOfRun(PhysicalPlan.Sort sort, int rows) {
    if (rows == 0 || !FirstRowsJoined.maySuit(sort, this)) {
      return topOfSort(sort, rows);
    }
    firstJoined = firstJoined == null ? new IdentityHashMap<>(1) : firstJoined;
    FirstRowsJoined known = firstJoined.get(sort);
    if (known == null || known.rowsMax() < rows) {
      known = new FirstRowsJoined(sort, rows, !context.isParallelSafe(), this);
      firstJoined.put(sort, known);
    }
    return known.start(rows, () -> topOfSort(sort, rows));
  }

  @Override
  public @Nullable PhysicalPlan overFirstRows(PhysicalPlan.Sort sort, int rowCount) {
    return new FirstRowsJoined(sort, rowCount, true, this).sorted();
  }

  /** The first rows of a sort, which more may follow. */
  Operator topOfSort(PhysicalPlan.Sort sort, int rows) {
    var inner = new InnerSorts(this);
    if (inner.suit(sort.input()) && InnerSorts.give(sort.input(), sort.keys())) {
      return inner.start(sort.input(), rows);
    }
    // No index has the order of a value that is computed, such as a distance from the row around.
    boolean isComputed =
        !sort.keys().isEmpty()
            && Pipelines.scanColumn(sort.input(), sort.keys().getFirst().column()) < 0;
    if (isComputed && isInKeptRange(sort.input())) {
      return new TopOperator(create(sort.input()), sort, rows, context, null);
    }
    Operator timed = isComputed ? firstByTime(sort, rows) : null;
    timed = timed != null ? timed : topByTime(sort, rows);
    if (timed != null) {
      return timed;
    }
    Operator nearest = NearestRows.of(sort, rows, this, () -> topOfAll(sort, rows));
    if (nearest != null) {
      return nearest;
    }
    Supplier<Operator> unordered = () -> TopByKeys.of(sort, rows, this);
    Operator ordered = firstInOrder(sort, rows, unordered);
    ordered = ordered != null ? ordered : searched(sort.input(), sort.keys(), rows, unordered);
    return ordered == null ? unordered.get() : ordered;
  }

  /** {@link TopByTime}, also for a key of the row around that has many rows. */
  @Nullable Operator topByTime(PhysicalPlan.Sort sort, int rows) {
    if (!(sort.input() instanceof PhysicalPlan.KeyedRows byKey) || byKey.isListable()) {
      return TopByTime.of(sort, rows, this, each -> topOfAll(each, rows));
    }
    int missed = misses.before(byKey);
    if (missed < 0) {
      return null;
    }
    // A miss unless a try finds the rows.
    misses.add(byKey, missed);
    var each = new PhysicalPlan.Sort(byKey.each(), sort.keys());
    Operator alone =
        TopByTime.of(each, rows, this, all -> misses.add(byKey, missed, topOfAll(all, rows)));
    if (alone == null) {
      return null;
    }
    Supplier<Operator> tried =
        () -> {
          misses.forget(byKey);
          return alone;
        };
    return keyed(byKey).start(tried, kept -> new TopOperator(kept, sort, rows, context, null));
  }

  /** The first rows of a sort whose keys rise with a hypertable's time; null for other sorts. */
  @Nullable Operator firstByTime(PhysicalPlan.Sort sort, int rows) {
    byTime = byTime == null ? new IdentityHashMap<>(1) : byTime;
    return TimeOrder.of(sort, rows, this, byTime, each -> topOfAll(each, rows));
  }

  /** {@link OrderedScanOperator#first}; also null where that has given up in the last runs. */
  @Nullable Operator firstInOrder(PhysicalPlan.Sort sort, int rows, Supplier<Operator> unordered) {
    int missed = misses.before(sort);
    return missed < 0
        ? null
        : OrderedScanOperator.first(
            sort, rows, this, () -> misses.add(sort, missed, unordered.get()));
  }

  /** The first rows of a sort, found without an index. */
  Operator topOfAll(PhysicalPlan.Sort sort, int rows) {
    TopOfParts parts = parts(sort, rows);
    if (parts == null) {
      return new ParallelTopOperator(sort, rows, this);
    }
    Operator best = parts.start(chosen(parts.append()), this);
    return new TopOperator(best, sort, rows, context, null);
  }

  /** The parts of a sort's input; null when it has none. */
  @Nullable TopOfParts parts(PhysicalPlan.Sort sort, int rows) {
    TopOfParts known = tops.get(sort);
    TopOfParts parts = known != null && known.rows() == rows ? known : TopOfParts.of(sort, rows);
    if (parts != null) {
      tops.put(sort, parts);
    }
    return parts;
  }

  /** {@link EdgeRows#sorts}, which are the same nodes each time that a subquery is run. */
  List<PhysicalPlan.Sort> edges(PhysicalPlan.HashAggregate plan) {
    return edges.computeIfAbsent(plan, EdgeRows::sorts);
  }
}
