package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.eval.SettledSubqueries;
import org.orrery.sql.exec.gapfill.GapFillOperator;
import org.orrery.sql.exec.group.DistinctOnOperator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.portion.PortionSource;
import org.orrery.sql.exec.portion.SharedPortions;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.KeyTuples;
import org.orrery.sql.exec.scan.PartRows;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.SharedScans;
import org.orrery.sql.exec.scan.SystemScanOperator;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.spread.SpreadInput;
import org.orrery.sql.exec.spread.UnfinishedJoins;
import org.orrery.sql.exec.stream.FilterOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.stream.ProjectSetOperator;
import org.orrery.sql.exec.top.TimesOfKeys;
import org.orrery.sql.exec.window.WindowSlices;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * A plan that is ready to be read, where possible by several threads that share a scan, a union of
 * scans, a window, or portions. Between that and the readers there may be filters, projections,
 * joins, and functions that give sets.
 *
 * <p>Preparing goes from the top down, since {@link PreparedJoins} narrow the plan below them.
 */
final class SharedInput implements PortionSource, SpreadInput {

  /** A smaller table is read before further readers could help. */
  static final int LARGE_ROWS_MIN = 1 << 17;

  private final OperatorFactory factory;

  private final PhysicalPlan plan;
  private final PreparedJoins joins;

  /** For the scan at the bottom of the plan's left inputs. */
  private @Nullable TopBound bound;

  private final Chain top;
  private SettledSubqueries.@Nullable Awaited awaited;

  /** The portions that the plan was prepared with. */
  private final List<SharedPortions> portions = new ArrayList<>(0);

  /**
   * The operators from a node down.
   *
   * @param start makes them
   * @param work what several such chains share; null when only one may be started
   */
  record Chain(Supplier<Operator> start, @Nullable SharedWork work) {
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
    this.joins = new PreparedJoins(this, plan, givenRight, factory);
    this.plan = plan;
    this.bound = bound;
    this.factory = factory;
    boolean isPrepared = false;
    try {
      this.top = chain(plan, filters, null);
      if ((awaited != null || !joins.areReady()) && top.work != null) {
        top.work.shareOnce(this::mayShare);
      }
      isPrepared = true;
    } finally {
      if (!isPrepared) {
        close();
      }
    }
  }

  /** A plan that is read in the order of its portions, which stay the caller's. */
  SharedInput(PhysicalPlan plan, SharedPortions all, OperatorFactory factory) {
    this.joins = new PreparedJoins(this, plan, null, factory);
    this.plan = plan;
    this.factory = factory;
    this.top = new Chain(all::reader, all);
  }

  private boolean mayShare() {
    return joins.areReady() && (awaited == null || awaited.settle());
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
    return alone(
        () -> new SharedInput(join, factory, List.of(), null, rows), SharedInput::start, false);
  }

  /** One operator for all rows, which prepares the plan when the first row is asked for. */
  static Operator alone(PhysicalPlan plan, OperatorFactory factory, List<KeyFilter> filters) {
    // Filters may belong to one run of a join above.
    return alone(
        () -> new SharedInput(plan, factory, filters, null), SharedInput::start, filters.isEmpty());
  }

  /** The same without filters, read by an operator that is made for the prepared plan. */
  static Operator alone(
      PhysicalPlan plan, OperatorFactory factory, Function<SharedInput, ? extends Operator> start) {
    return alone(() -> new SharedInput(plan, factory, List.of(), null), start, true);
  }

  private static Operator alone(
      Supplier<SharedInput> prepare,
      Function<SharedInput, ? extends Operator> start,
      boolean mayRewind) {
    return new Operator() {
      private @Nullable SharedInput input;
      private @Nullable Operator rows;
      private boolean isDeferring;

      @Override
      public @Nullable Batch next() {
        if (rows == null) {
          input = prepare.get();
          rows = start.apply(input);
          if (isDeferring) {
            rows.defer();
          }
        }
        return rows.next();
      }

      @Override
      public void defer() {
        isDeferring = true;
        if (rows != null) {
          rows.defer();
        }
      }

      @Override
      public @Nullable DerivedValues derived(int column) {
        return rows == null ? null : rows.derived(column);
      }

      @Override
      public void complete(Batch batch, @Nullable BitSet columns) {
        if (rows != null) {
          rows.complete(batch, columns);
        }
      }

      @Override
      public boolean rewind() {
        if (!mayRewind) {
          return false;
        }
        if (input == null || rows == null || input.joins.hasFreshJoin() || !rows.rewind()) {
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
  @Override
  public Operator start() {
    return top.start.get();
  }

  /** What readers share; null when the plan can have one reader only. */
  @Nullable SharedWork work() {
    return top.work;
  }

  /** The {@link #work} if it is a scan that nobody has begun; else null. */
  @Nullable ScanSplits splits() {
    return unbegunWork() instanceof ScanSplits splits ? splits : null;
  }

  /** The {@link #splits} if the rows of any part of them need no other part; else null. */
  @Nullable ScanSplits separableSplits() {
    return joins.keepRight() ? null : splits();
  }

  @Override
  public @Nullable SharedWork unbegunWork() {
    return joins.hasBegun() ? null : top.work;
  }

  @Override
  public boolean isTurned() {
    return joins.isTurned();
  }

  @Override
  public List<RowStore> tables() {
    List<RowStore> below = top.work instanceof SharedPortions all ? all.tables() : List.of();
    return Stream.concat(joins.tables().stream(), below.stream()).toList();
  }

  @Override
  public void holdBack(UnfinishedJoins unfinished) {
    joins.holdBack(unfinished);
  }

  @Override
  public @Nullable ScanSplits plannedSplits() {
    return joins.isTurned() || awaited != null ? null : splits();
  }

  /** Whether a top-N lets the scan skip rows. */
  boolean hasBound() {
    return bound != null;
  }

  /** The scan at the bottom now reads another table. */
  void dropBound() {
    bound = null;
  }

  @Override
  public OperatorFactory factory() {
    return factory;
  }

  @Override
  public List<PhysicalPlan> links() {
    return Pipelines.links(plan);
  }

  /**
   * Prepares a node.
   *
   * @param wanted the columns that are read; null for all
   */
  Chain chain(PhysicalPlan plan, List<KeyFilter> filters, @Nullable BitSet wanted) {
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
    SharedPortions divided =
        bound == null ? factory.portioning.start(plan, filters, factory) : null;
    if (divided != null) {
      portions.add(divided);
      return new Chain(
          () ->
              divided.isUnordered()
                  ? divided.reader()
                  : SpreadScanOperator.inOrder(plan, divided, factory),
          divided);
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
            () -> new TableScanOperator(scan, factory, PartRows.partOf(splits), filters),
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
      case PhysicalPlan.Project project when Each.all(project.expressions(), Pipelines::isStable) ->
          project(project, filters, kept);
      case HashJoin join -> joins.run(join, filters, wanted);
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
          when !filters.isEmpty() && Each.all(sets.calls(), Pipelines::isStable) -> {
        List<KeyFilter> ofInput = KeyFilter.moved(filters, i -> KeySources.inputColumn(sets, i));
        yield new Chain(
            () -> new ProjectSetOperator(sets, factory, alone(sets.input(), factory, ofInput)),
            null);
      }
      case PhysicalPlan.DistinctOn first when !filters.isEmpty() -> distinctOn(first, filters);
      case PhysicalPlan.NestedLoop join when SharedLoop.suits(join, factory) ->
          joins.loop(join, filters);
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
  boolean isSafe(Expr expression) {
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
    if (window.first() != null) {
      return new Chain(() -> FirstRanks.of(window, ofKeys, factory), null);
    }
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
    if (new FewRows(factory.context()).of(first.input(), ofKeys)) {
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
    boolean isParallelSafe = Each.all(outputs, Pipelines::isParallelSafe);
    BitSet wanted =
        isParallelSafe && project.input() instanceof HashJoin ? Exprs.inputSet(outputs) : null;
    List<ColumnRange> kept =
        filters.isEmpty() || !above.isEmpty() ? above : KeyFilter.keptRanges(filters, project);
    List<KeyFilter> below = KeyFilter.below(filters, outputs);
    below.addAll(TimesOfKeys.below(filters, project, factory));
    return chain(project.input(), below, wanted, kept)
        .below(
            isParallelSafe || Each.all(outputs, this::isSafe),
            rows -> new ProjectOperator(rows, outputs, factory.expressions()));
  }

  /** Frees what the joins hold, after all readers have ended. */
  @Override
  public void close() {
    portions.forEach(SharedPortions::release);
    joins.close();
    if (awaited != null) {
      awaited.close();
    }
  }
}
