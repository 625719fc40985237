package org.orrery.sql.exec.operator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ColumnUse;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.group.BlockSummaries;
import org.orrery.sql.exec.group.FinishedGroups;
import org.orrery.sql.exec.group.GroupPartitions;
import org.orrery.sql.exec.group.GroupResults;
import org.orrery.sql.exec.group.GroupedCall;
import org.orrery.sql.exec.group.GroupingSets;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.portion.GroupTrial;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillPartitions;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.PassingRows;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.spread.PartReader;
import org.orrery.sql.exec.spread.Sample;
import org.orrery.sql.exec.stream.MeasuredOperator;

/**
 * Groups and aggregates by hash tables. Over a large table scan, parts of the input are aggregated
 * on the compute pool and merged; the result does not depend on that. Very many groups go to {@link
 * GroupPartitions} instead. When the tables hold too much memory, rows of further groups go to
 * files.
 */
final class AggregateOperator implements Operator, PartReader<GroupingSets> {

  /** Smaller tables keep PostgreSQL's last digits of variances, and are read by one thread. */
  private static final int EXACT_TABLE_ROWS_MIN = 1 << 17;

  private final PhysicalPlan.HashAggregate plan;
  private final OperatorFactory factory;
  private final @Nullable BlockSummaries summaries;
  private final @Nullable GroupTrial trial;
  private final boolean hasDistinct;
  private final boolean isForNoOuterRow;

  /** Whether several grouping sets read a table that is large enough for parts. */
  private final boolean hasLargeSets;

  /** Whether some calls round after each row, so that parts cannot be merged. */
  private boolean isBySteps;

  /**
   * Whether calls with DISTINCT find too many values for parts; counts while there is one reader.
   */
  private boolean hasManyValues;

  private final AtomicLong addedRows = new AtomicLong();

  /** What the readers have added to their tables; counted only where other nodes may help. */
  private final AtomicLong addedGroups = new AtomicLong();

  private final AtomicLong addedValues = new AtomicLong();
  private boolean isCounted;

  /** Whether groups or values have gone to partitions, and so are too many to send. */
  private volatile boolean hasLeftTables;

  /** Filters on the keys of the groups, which the input gets too. */
  private final List<KeyFilter> filters;

  private @Nullable PassingRows passing;

  private final Queue<QueryMemory.Share> memories = new ConcurrentLinkedQueue<>();
  private final Queue<GroupingSets> created = new ConcurrentLinkedQueue<>();
  private boolean isComputed;

  /** Whether rows reach the partitions only by a {@link #merge}. */
  private boolean arePartsApart;

  /** About how many rows the input reads; any thread may ask. */
  private LongSupplier inputRows = () -> 0;

  private final Queue<Operator> results = new ArrayDeque<>(2);

  /**
   * The operator that gives the results, and owns the partitions; null if they go to another node.
   */
  private @Nullable AggregateOperator owner;

  /** Null until a reader has found very many groups. This object's lock guards their making. */
  private @Nullable GroupPartitions partitions;

  /** The input if it reads no table, as the elements of an outer row's array; once it has begun. */
  private @Nullable Operator listed;

  /** Null unless the input is a part of a union. */
  private @Nullable Total total;

  /** The groups of the earlier parts, until the first reader takes them. */
  private final AtomicReference<@Nullable Total> begun = new AtomicReference<>();

  /** The groups of all parts of a union so far, and their memory. */
  private record Total(GroupingSets groupings, QueryMemory.Share memory) {}

  /** An operator that may leave out the groups that fail some filters. */
  AggregateOperator(
      PhysicalPlan.HashAggregate plan, OperatorFactory factory, List<KeyFilter> wanted) {
    this.filters =
        wanted.isEmpty()
            ? wanted
            : Each.kept(wanted, each -> KeySources.key(plan, each.column()) >= 0);
    this.plan = plan;
    this.factory = factory;
    this.isForNoOuterRow = factory.context().isParallelSafe();
    this.hasDistinct = Each.any(plan.calls(), AggregateCall::isDistinct);
    this.hasLargeSets =
        plan.groupingSets().size() > 1 && factory.readsTableOf(EXACT_TABLE_ROWS_MIN, plan.input());
    this.trial = factory.portioning.trialOf(plan);
    this.summaries = BlockSummaries.of(plan);
    this.isBySteps =
        Each.any(plan.calls(), GroupedCall::hasExactForm)
            && !factory.readsTableOf(EXACT_TABLE_ROWS_MIN, plan.input());
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      Batch batch = nextGroups();
      if (batch == null || filters.isEmpty()) {
        return batch;
      }
      // A group that fails a filter may lack some of its rows, so nothing may be computed from it.
      passing = passing == null ? new PassingRows(filters) : passing;
      Batch kept = passing.of(batch);
      if (kept.size() > 0) {
        return kept;
      }
    }
  }

  private @Nullable Batch nextGroups() {
    if (!isComputed) {
      owner = this;
      GroupingSets groups = compute();
      if (isGivenUp()) {
        isComputed = true;
        return null;
      }
      results.add(new GroupResults(groups, this::release, factory.context()));
      if (partitions != null) {
        groups.moveTo(partitions);
        results.add(new FinishedGroups(partitions, factory.context()));
      }
      isComputed = true;
    }
    while (!results.isEmpty()) {
      Batch batch = results.element().next();
      if (batch != null) {
        return batch;
      }
      results.remove().close();
      release();
    }
    return null;
  }

  private boolean isGivenUp() {
    return trial != null && trial.isGivenUp();
  }

  private synchronized GroupPartitions partitions() {
    partitions = partitions == null ? new GroupPartitions(plan, factory.context()) : partitions;
    return partitions;
  }

  @Override
  public boolean rewind() {
    close();
    isComputed = false;
    return listed != null && listed.rewind();
  }

  private static boolean isListed(PhysicalPlan rows) {
    return switch (rows) {
      case PhysicalPlan.Filter filter -> isListed(filter.input());
      case PhysicalPlan.Project project -> isListed(project.input());
      case PhysicalPlan.FunctionScan _, PhysicalPlan.Values _ -> true;
      default -> false;
    };
  }

  private GroupingSets compute() {
    if (listed == null && filters.isEmpty() && isListed(plan.input())) {
      listed = factory.create(plan.input());
    }
    if (listed != null) {
      return read(listed);
    }
    if (filters.isEmpty()
        && !EdgeRows.areRepeated(plan, factory)
        && factory.isInKeptRange(plan.input())) {
      return read(factory.create(plan.input()));
    }
    Operator edges = EdgeRows.of(plan, factory, summaries != null);
    if (edges != null) {
      return aggregate(edges);
    }
    List<TopBound> ends = summaries == null ? List.of() : EdgeRows.ofTime(plan, factory);
    return ends.isEmpty() ? readAll() : merge(ends.stream().map(this::readAll).toList());
  }

  @Override
  public GroupingSets readAll() {
    return readAll(null);
  }

  private GroupingSets readAll(@Nullable TopBound bound) {
    boolean isMergeable = isMergeable();
    if (!isMergeable && filters.isEmpty() && bound == null) {
      countTables();
      return read(factory.create(plan.input()));
    }
    UnionParts parts =
        isBySteps || !filters.isEmpty() || bound != null
            ? null
            : UnionParts.of(plan.input(), factory);
    if (parts != null) {
      countTables();
      return readParts(parts);
    }
    try (var input =
        new SharedInput(plan.input(), factory, KeyFilter.moved(filters, plan.keys()::get), bound)) {
      if (trial != null) {
        trial.reads(input);
      }
      // The size of a table was only estimated, from a few of its chunks.
      ScanSplits splits = input.splits();
      isBySteps = isBySteps && (splits == null || splits.rows() < EXACT_TABLE_ROWS_MIN);
      SharedWork work = input.work();
      isCounted = work != null && SpreadScanOperator.hasNodes(factory.context());
      if (work != null && hasDistinct) {
        work.shareOnce(() -> !hasManyValues);
      }
      if (splits == null) {
        countTables();
      } else {
        inputRows = splits::rows;
        // Where the time goes into new groups, merging the parts would take it again.
        splits.shareCostlyWhile(
            () ->
                !ParallelParts.areMany(
                    created.stream().mapToLong(GroupingSets::groupCount).sum(), addedRows.get()));
      }
      // Each merge goes through the files again.
      boolean hasFiles = total != null && total.groupings().overflows();
      return isMergeable && !isBySteps && !hasFiles
          ? ParallelParts.read(input, this)
          : read(input.start());
    }
  }

  private void countTables() {
    if (isForNoOuterRow
        && (hasDistinct || !plan.keys().isEmpty())
        && factory.context().hasTables()) {
      long rows = Plans.tableRows(plan.input(), factory.context());
      inputRows = () -> rows;
    }
  }

  /** Adds one part of a union after the other to the same groups. */
  private GroupingSets readParts(UnionParts parts) {
    Total all = total == null ? new Total(newGroupings(), newMemory()) : total;
    for (PhysicalPlan input = parts.next(); input != null; input = parts.next()) {
      try (var part = new AggregateOperator(with(input), factory, List.of())) {
        part.isBySteps = false;
        part.total = all;
        part.owner = owner;
        part.begun.set(all);
        var _ = part.readAll();
      }
      all.groupings().count(all.memory(), 0);
    }
    return all.groupings();
  }

  private PhysicalPlan.HashAggregate with(PhysicalPlan input) {
    return new PhysicalPlan.HashAggregate(input, plan.keys(), plan.groupingSets(), plan.calls());
  }

  @Override
  public PhysicalPlan over(PhysicalPlan input) {
    return takesRows() ? input : with(input);
  }

  /** Whether other nodes answer with rows, because the states of some call hold all its values. */
  private boolean takesRows() {
    List<SqlType> types = plan.input().types();
    return !Each.all(plan.calls(), call -> GroupedCall.isPortable(call, types, factory.context()));
  }

  @Override
  public boolean isWorthSharing(Sample sample) {
    // The batch under way counts, lest a scan that has given nothing yet seem sparse.
    long rows = addedRows.get() + Batch.ROWS_MAX;
    if (takesRows()) {
      return sample.paysForRows(rows * plan.input().types().size());
    }
    long groups = addedGroups.get();
    return !hasLeftTables
        && (trial == null || !trial.mayEnd(groups, rows))
        && sample.paysForGroups(groups * plan.types().size() + addedValues.get());
  }

  @Override
  public GroupingSets read(Operator part) {
    Total earlier = begun.getAndSet(null);
    return earlier == null
        ? aggregate(part)
        : aggregate(part, earlier.groupings(), earlier.memory());
  }

  @Override
  public void keepPartsApart() {
    arePartsApart = true;
  }

  @Override
  public GroupingSets merge(List<GroupingSets> parts) {
    GroupingSets result = total == null ? parts.getFirst() : total.groupings();
    if (isGivenUp()) {
      return result;
    }
    GroupPartitions divided = owner == null ? null : owner.partitions;
    if (divided != null) {
      HelpingThreads.deal(factory.context(), parts.size(), () -> i -> parts.get(i).moveTo(divided));
    } else if (parts.size() > 1) {
      var others = new ArrayList<>(fewer(parts, result));
      others.remove(result);
      result.merge(others, total == null);
    }
    return result;
  }

  /**
   * Merges the parts of many threads in pairs. The first part stays, so no other may be the result.
   */
  private List<GroupingSets> fewer(List<GroupingSets> parts, GroupingSets result) {
    if (hasDistinct || parts.indexOf(result) > 0) {
      return parts;
    }
    List<GroupingSets> own = parts.stream().takeWhile(GroupingSets::mayAbsorb).toList();
    List<GroupingSets> merged =
        PairMerges.of(own, factory.context(), GroupingSets::groupCount, GroupingSets::absorb);
    return Stream.concat(merged.stream(), parts.stream().skip(own.size())).toList();
  }

  @Override
  public long valueCount(GroupingSets result) {
    return result.groupCount() * plan.types().size();
  }

  @Override
  public void write(GroupingSets result, PortableWriter target) {
    result.completed().forEach(grouping -> grouping.write(target));
  }

  @Override
  public GroupingSets decode(PortableReader source) {
    if (takesRows()) {
      RowStore rows = BatchBytes.readAll(plan.input().types(), source.source());
      return aggregate(new StoredRowsOperator(rows));
    }
    GroupingSets read = newGroupings();
    read.completed().forEach(grouping -> grouping.read(source));
    read.count(newMemory(), SpillPartitions.LEVELS_MAX);
    return read;
  }

  private GroupingSets newGroupings() {
    var sets = GroupingSets.of(plan, !isBySteps, hasLargeSets, factory.context());
    created.add(sets);
    if (owner != null && mayPartition()) {
      sets.mayPartition(owner::partitions, inputRows, isMergeable());
    }
    return sets;
  }

  /** Tells a scan what the aggregates can do without: the order of rows, or rows themselves. */
  private void prepare(TableScanOperator scan, GroupingSets target) {
    if (plan.keys().isEmpty() && plan.calls().stream().allMatch(GroupedCall::isFolding)) {
      scan.inAnyOrder();
    }
    BlockSummaries known = summaries;
    if (known != null) {
      scan.summarise(block -> target.first().add(block, known));
    }
  }

  private boolean isMergeable() {
    return Each.all(
        plan.calls(),
        call -> GroupedCall.isFolding(call) || GroupedCall.isMergeable(call, plan.input().types()));
  }

  private boolean mayPartition() {
    // The values of DISTINCT would be in too many small tables for any of them to go to a file.
    return !isBySteps
        && !arePartsApart
        && isForNoOuterRow
        && (isMergeable()
            || (!hasDistinct
                && Each.all(
                    plan.calls(),
                    call -> GroupedCall.runsOnAnyThread(call, plan.input().types()))));
  }

  private Needs needs() {
    if (isBySteps || listed != null || !isMergeable()) {
      return Needs.ROWS_IN_ORDER;
    }
    return Each.all(plan.calls(), AggregateCall::isDistinct) && Plans.isPure(plan.input())
        ? Needs.DIFFERENT_ROWS
        : Needs.ROWS;
  }

  private QueryMemory.Share newMemory() {
    QueryMemory.Share memory = factory.context().memory().hashShare("Grouping");
    memories.add(memory);
    return memory;
  }

  private GroupingSets aggregate(Operator input) {
    return aggregate(input, newGroupings(), newMemory());
  }

  private GroupingSets aggregate(Operator input, GroupingSets target, QueryMemory.Share memory) {
    if (MeasuredOperator.inner(input) instanceof TableScanOperator scan) {
      prepare(scan, target);
    }
    input.readLate(needs());
    long valuesBefore = hasDistinct ? target.distinctCount() : 0;
    long rows = 0;
    input.readOnly(() -> new ColumnUse(readColumns(true), readColumns(false)));
    try (input) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        factory.context().checkCancelled();
        add(batch, target, memory);
        addedRows.addAndGet(batch.size());
        rows += batch.size();
        if (trial != null && trial.endsAt(target.groupCount(), rows, memory)) {
          break;
        }
        if (hasDistinct) {
          hasManyValues = ParallelParts.areMany(target.distinctCount() - valuesBefore, rows);
        }
      }
    }
    return target;
  }

  private void add(Batch batch, GroupingSets target, QueryMemory.Share memory) {
    if (!isCounted) {
      target.add(batch, memory, 0);
      return;
    }
    long groups = target.groupCount();
    long values = hasDistinct ? target.distinctCount() : 0;
    target.add(batch, memory, 0);
    long moreGroups = target.groupCount() - groups;
    long moreValues = hasDistinct ? target.distinctCount() - values : 0;
    addedGroups.addAndGet(moreGroups);
    addedValues.addAndGet(moreValues);
    if (moreGroups < 0 || moreValues < 0) {
      hasLeftTables = true;
    }
  }

  private BitSet readColumns(boolean withCounted) {
    var read = new BitSet();
    plan.keys().forEach(read::set);
    for (AggregateCall call : plan.calls()) {
      if (withCounted || !call.isPlainCount()) {
        call.arguments().forEach(read::set);
      }
      call.order().forEach(key -> read.set(key.column()));
      if (call.filter() >= 0) {
        read.set(call.filter());
      }
    }
    return read;
  }

  /** Frees the readers' groups. */
  private void release() {
    created.forEach(GroupingSets::close);
    created.clear();
    memories.forEach(QueryMemory.Share::close);
    memories.clear();
  }

  @Override
  public void close() {
    release();
    results.forEach(Operator::close);
    results.clear();
    if (partitions != null) {
      partitions.close();
      partitions = null;
    }
  }
}
