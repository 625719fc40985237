package org.orrery.sql.exec.operator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.group.BlockSummaries;
import org.orrery.sql.exec.group.GroupedCall;
import org.orrery.sql.exec.group.Grouping;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.rows.SpillPartitions;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.scan.TopBound;
import org.orrery.sql.exec.spool.SpillScanOperator;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.MeasuredOperator;

/**
 * Groups and aggregates by hash tables. Over a large table scan, parts of the input are aggregated
 * on the compute pool and merged; the result does not depend on that. When the tables hold too much
 * memory, rows of further groups go to files by the hash of their keys, which are aggregated one
 * after the other at the end.
 */
final class AggregateOperator implements Operator, PartReader<List<Grouping>> {

  /** Smaller tables keep PostgreSQL's last digits of variances, and are read by one thread. */
  private static final int EXACT_TABLE_ROWS_MIN = 1 << 17;

  private final PhysicalPlan.HashAggregate plan;
  private final OperatorFactory factory;
  private final @Nullable BlockSummaries summaries;
  private final boolean hasDistinct;

  /** Whether some calls round after each row, so that parts cannot be merged. */
  private boolean isBySteps;

  /**
   * Whether calls with DISTINCT find too many values for parts; counts while there is one reader.
   */
  private boolean hasManyValues;

  /** Whether other nodes answer with rows, because the states of some call hold all its values. */
  private boolean takesRows;

  private final AtomicLong addedRows = new AtomicLong();

  /** Filters on the keys of the groups, which the input gets too. */
  private final List<KeyFilter> filters;

  private final Queue<QueryMemory.Share> memories = new ConcurrentLinkedQueue<>();
  private final Queue<Grouping> created = new ConcurrentLinkedQueue<>();
  private final Queue<Overflow> overflows = new ArrayDeque<>();
  private List<Grouping> groupings = List.of();
  private boolean isComputed;
  private int nextGrouping;
  private int nextGroup;

  /** The input if it reads no table, as the elements of an outer row's array; once it has begun. */
  private @Nullable Operator listed;

  /** Null unless the input is a part of a union. */
  private @Nullable Total total;

  /** The groups of the earlier parts, until the first reader takes them. */
  private final AtomicReference<@Nullable Total> begun = new AtomicReference<>();

  /** The groups of all parts of a union so far, and their memory. */
  private record Total(List<Grouping> groupings, QueryMemory.Share memory) {}

  /**
   * Rows of groups that were not in a table.
   *
   * @param set which grouping set's
   * @param level how often the rows have been partitioned
   */
  private record Overflow(int set, SpillFile rows, int level) {}

  /** An operator that may leave out the groups that fail some filters. */
  AggregateOperator(
      PhysicalPlan.HashAggregate plan, OperatorFactory factory, List<KeyFilter> wanted) {
    this.filters =
        wanted.isEmpty()
            ? wanted
            : wanted.stream().filter(each -> KeySources.key(plan, each.column()) >= 0).toList();
    this.plan = plan;
    this.factory = factory;
    this.hasDistinct = plan.calls().stream().anyMatch(AggregateCall::isDistinct);
    this.summaries = BlockSummaries.of(plan);
    this.isBySteps =
        plan.calls().stream().anyMatch(GroupedCall::hasExactForm)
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
      var selection = new int[batch.size()];
      for (KeyFilter filter : filters) {
        batch.select(selection, filter.select(batch, batch.selection(), batch.size(), selection));
      }
      if (batch.size() > 0) {
        return batch;
      }
    }
  }

  private @Nullable Batch nextGroups() {
    if (!isComputed) {
      start(compute(), 0);
      isComputed = true;
    }
    while (true) {
      while (nextGrouping < groupings.size()) {
        Batch batch = groupings.get(nextGrouping).results(nextGroup);
        if (batch != null) {
          nextGroup += batch.size();
          return batch;
        }
        nextGrouping++;
        nextGroup = 0;
      }
      Overflow overflow = overflows.poll();
      if (overflow == null) {
        return null;
      }
      groupings = List.of();
      created.forEach(Grouping::close);
      created.clear();
      memories.forEach(QueryMemory.Share::close);
      memories.clear();
      Operator rows = new SpillScanOperator(overflow.rows());
      start(
          aggregate(rows, List.of(newGrouping(overflow.set())), overflow.level()),
          overflow.level());
    }
  }

  /** Makes groupings those whose results come next. */
  private void start(List<Grouping> computed, int level) {
    for (Grouping grouping : computed) {
      grouping.finish();
      for (SpillFile file : grouping.finishOverflow()) {
        if (file.rowCount() > 0) {
          overflows.add(new Overflow(grouping.setNumber(), file, level + 1));
        }
      }
    }
    groupings = computed;
    nextGrouping = 0;
    nextGroup = 0;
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

  private List<Grouping> compute() {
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
      return aggregate(edges, newGroupings(), 0);
    }
    List<TopBound> ends = summaries == null ? List.of() : EdgeRows.ofTime(plan, factory);
    return ends.isEmpty() ? readAll() : merge(ends.stream().map(this::readAll).toList());
  }

  @Override
  public List<Grouping> readAll() {
    return readAll(null);
  }

  private List<Grouping> readAll(@Nullable TopBound bound) {
    List<SqlType> types = plan.input().types();
    boolean isMergeable =
        plan.calls().stream().allMatch(call -> GroupedCall.isMergeable(call, types));
    if (!isMergeable && filters.isEmpty() && bound == null) {
      return read(factory.create(plan.input()));
    }
    UnionParts parts =
        isBySteps || !filters.isEmpty() || bound != null
            ? null
            : UnionParts.of(plan.input(), factory);
    if (parts != null) {
      return readParts(parts);
    }
    try (var input =
        new SharedInput(plan.input(), factory, KeyFilter.moved(filters, plan.keys()::get), bound)) {
      // The size of a table was only estimated, from a few of its chunks.
      ScanSplits splits = input.splits();
      isBySteps = isBySteps && (splits == null || splits.rows() < EXACT_TABLE_ROWS_MIN);
      SharedWork work = input.work();
      if (work != null && hasDistinct) {
        work.shareOnce(() -> !hasManyValues);
      }
      if (splits != null) {
        // Where the time goes into new groups, merging the parts would take it again.
        splits.shareCostlyWhile(
            () ->
                !ParallelParts.areMany(
                    created.stream().mapToLong(Grouping::groupCount).sum(), addedRows.get()));
      }
      // Each merge goes through the files again.
      boolean hasFiles = total != null && total.groupings().stream().anyMatch(Grouping::overflows);
      return isMergeable && !isBySteps && !hasFiles
          ? ParallelParts.read(input, this)
          : read(input.start());
    }
  }

  private static long distinctCount(List<Grouping> target) {
    return target.stream().mapToLong(Grouping::distinctCount).sum();
  }

  /** Adds one part of a union after the other to the same groups. */
  private List<Grouping> readParts(UnionParts parts) {
    Total all = total == null ? new Total(newGroupings(), newMemory()) : total;
    for (PhysicalPlan input = parts.next(); input != null; input = parts.next()) {
      try (var part = new AggregateOperator(with(input), factory, List.of())) {
        part.isBySteps = false;
        part.total = all;
        part.begun.set(all);
        var _ = part.readAll();
      }
      count(all.groupings(), all.memory(), 0);
    }
    return all.groupings();
  }

  private PhysicalPlan.HashAggregate with(PhysicalPlan input) {
    return new PhysicalPlan.HashAggregate(input, plan.keys(), plan.groupingSets(), plan.calls());
  }

  @Override
  public PhysicalPlan over(PhysicalPlan input) {
    return takesRows ? input : with(input);
  }

  @Override
  public boolean isWorthSharing(long blocksRead) {
    takesRows = !newGrouping(0).isPortable();
    // The batch under way counts, lest a scan that has given nothing yet seem sparse.
    return !takesRows
        || factory.context().session(ScanSpread.class).blocksMin() == 0
        || SpreadScanOperator.areFew(addedRows.get() + Batch.ROWS_MAX, plan.input(), blocksRead);
  }

  @Override
  public List<Grouping> read(Operator part) {
    Total earlier = begun.getAndSet(null);
    return earlier == null
        ? aggregate(part, newGroupings(), 0)
        : aggregate(part, earlier.groupings(), earlier.memory(), 0);
  }

  @Override
  public List<Grouping> merge(List<List<Grouping>> parts) {
    List<Grouping> result = total == null ? parts.getFirst() : total.groupings();
    for (int i = 0; i < result.size() && parts.size() > 1; i++) {
      var others = new ArrayList<Grouping>();
      for (List<Grouping> part : parts) {
        others.add(part.get(i));
      }
      others.remove(result.get(i));
      result.get(i).merge(others, total == null);
    }
    return result;
  }

  @Override
  public long valueCount(List<Grouping> result) {
    return result.stream().mapToLong(Grouping::groupCount).sum() * plan.types().size();
  }

  @Override
  public void write(List<Grouping> result, PortableWriter target) {
    result.forEach(grouping -> grouping.write(target));
  }

  @Override
  public List<Grouping> decode(PortableReader source) {
    if (takesRows) {
      RowStore rows = BatchBytes.readAll(plan.input().types(), source.source());
      return aggregate(new StoredRowsOperator(rows), newGroupings(), 0);
    }
    List<Grouping> read = newGroupings();
    read.forEach(grouping -> grouping.read(source));
    newMemory().set(read.stream().mapToLong(Grouping::retainedBytes).sum());
    return read;
  }

  private List<Grouping> newGroupings() {
    var fresh = new ArrayList<Grouping>();
    for (int set = 0; set < plan.groupingSets().size(); set++) {
      fresh.add(newGrouping(set));
    }
    return fresh;
  }

  private Grouping newGrouping(int set) {
    var grouping =
        new Grouping(plan, plan.groupingSets().get(set), set, !isBySteps, factory.context());
    created.add(grouping);
    return grouping;
  }

  /** Tells a scan what the aggregates can do without: the order of rows, or rows themselves. */
  private void prepare(TableScanOperator scan, List<Grouping> target) {
    if (plan.keys().isEmpty() && plan.calls().stream().allMatch(GroupedCall::isFolding)) {
      scan.inAnyOrder();
    }
    BlockSummaries known = summaries;
    if (known != null) {
      scan.summarise(block -> target.getFirst().add(block, known));
    }
  }

  private QueryMemory.Share newMemory() {
    QueryMemory.Share memory = factory.context().memory().hashShare("Grouping");
    memories.add(memory);
    return memory;
  }

  private List<Grouping> aggregate(Operator input, List<Grouping> target, int level) {
    return aggregate(input, target, newMemory(), level);
  }

  private List<Grouping> aggregate(
      Operator input, List<Grouping> target, QueryMemory.Share memory, int level) {
    if (MeasuredOperator.inner(input) instanceof TableScanOperator scan) {
      prepare(scan, target);
    }
    input.readLate();
    long valuesBefore = hasDistinct ? distinctCount(target) : 0;
    long rows = 0;
    try (input) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        factory.context().checkCancelled();
        for (Grouping grouping : target) {
          grouping.add(batch);
        }
        count(target, memory, level);
        addedRows.addAndGet(batch.size());
        if (hasDistinct) {
          rows += batch.size();
          hasManyValues = ParallelParts.areMany(distinctCount(target) - valuesBefore, rows);
        }
      }
    }
    return target;
  }

  private static void count(List<Grouping> target, QueryMemory.Share memory, int level) {
    long bytes = 0;
    for (Grouping grouping : target) {
      bytes += grouping.retainedBytes();
    }
    memory.set(bytes);
    if (memory.isTight() && level < SpillPartitions.LEVELS_MAX) {
      target.forEach(grouping -> grouping.admitNoMore(level));
    }
  }

  @Override
  public void close() {
    created.forEach(Grouping::close);
    created.clear();
    groupings = List.of();
    overflows.forEach(overflow -> overflow.rows().close());
    overflows.clear();
    memories.forEach(QueryMemory.Share::close);
    memories.clear();
  }
}
