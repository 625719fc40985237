package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.portion.SharedPortions;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.spread.PartReader;
import org.orrery.sql.exec.spread.RemoteParts;
import org.orrery.sql.exec.spread.Sample;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.top.LeadingRows;

/**
 * A table scan on a cluster whose rows are passed on, maybe through joins. When few of many rows
 * have come out, other nodes search the rest. Their rows come after this node's. Below a window
 * that wants the first rows of its partitions, they send only their {@link LeadingRows}. The rows
 * of portions are shared likewise, and keep their order.
 */
final class SpreadScanOperator implements Operator, PartReader<RowStore> {
  private final PhysicalPlan plan;
  private final OperatorFactory factory;
  private final ExecutionContext context;
  private final Queue<QueryMemory.Share> memories = new ConcurrentLinkedQueue<>();
  private @Nullable SharedInput input;
  private @Nullable RemoteParts<RowStore> remote;
  private @Nullable Operator rows;
  private boolean hasBegun;
  private long kept;

  /** What the rows of portions have taken; an aggregate may give all its values as one array. */
  private long keptBytes;

  /** Null unless rows that cannot be among the first of their partitions may be left out. */
  private final FirstRanks.@Nullable Wanted wanted;

  private @Nullable LeadingRows leading;

  /** What this node computes of the rows of all nodes; null for nothing. */
  private PhysicalPlan.@Nullable Project above;

  SpreadScanOperator(PhysicalPlan plan, OperatorFactory factory) {
    this(plan, factory, null);
  }

  SpreadScanOperator(
      PhysicalPlan plan, OperatorFactory factory, FirstRanks.@Nullable Wanted wanted) {
    this.wanted = wanted;
    this.plan = plan;
    this.factory = factory;
    this.context = factory.context();
    // A join reads its right input only when a row is asked for.
    this.input = plan instanceof PhysicalPlan.TableScan ? prepare() : null;
  }

  private SharedInput prepare() {
    return new SharedInput(plan, factory, List.of(), null);
  }

  /** A projection of such rows. This node's threads compute it as they read ahead. */
  static Operator below(PhysicalPlan.Project project, OperatorFactory factory) {
    var rows = new SpreadScanOperator(project.input(), factory);
    rows.above = project;
    return rows;
  }

  private Operator projected(Operator part) {
    if (above == null) {
      return part;
    }
    var outputs = new ProjectOperator(part, above.expressions(), factory.expressions());
    return MeasuredOperator.of(above, outputs, context, this);
  }

  /** The rows of a plan's portions in their order, which other nodes help to compute. */
  static Operator inOrder(PhysicalPlan plan, SharedPortions portions, OperatorFactory factory) {
    if (!hasNodes(factory.context())) {
      return portions.reader();
    }
    var rows = new SpreadScanOperator(plan, factory);
    rows.input = new SharedInput(plan, portions, factory);
    return rows;
  }

  /** Whether other nodes might help with a plan. A scan that looks its rows up needs no help. */
  static boolean suits(PhysicalPlan plan, OperatorFactory factory) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan ->
          scan.filter() != null
              && scan.indexes().ofBounds() == 0
              && hasNodes(factory.context())
              && Pipelines.hasSafeFilter(scan, Pipelines::isSafeOnceSettled);
      case PhysicalPlan.HashJoin join ->
          hasNodes(factory.context()) && SharedInput.isOverLargeScan(join, factory);
      case PhysicalPlan.NestedLoop join ->
          hasNodes(factory.context()) && SharedLoop.suits(join, factory);
      default -> false;
    };
  }

  /** The leading rows of a plan, which other nodes help to find where they can. */
  static Operator leading(PhysicalPlan plan, FirstRanks.Wanted wanted, OperatorFactory factory) {
    ExecutionContext context = factory.context();
    if (!hasNodes(context) || !SharedInput.isOverLargeScan(plan, factory) || !isSafeAbove(plan)) {
      return wanted.of(factory.create(plan), context);
    }
    var scan = new SpreadScanOperator(plan, factory, wanted);
    scan.leading = wanted.of(scan, context);
    return scan.leading;
  }

  /** If not, nodes may still help with the filter or the join below. */
  private static boolean isSafeAbove(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          project.expressions().stream().allMatch(Pipelines::isSafeOnceSettled)
              && isSafeAbove(project.input());
      case PhysicalPlan.Filter filter ->
          Pipelines.isSafeOnceSettled(filter.condition()) && isSafeAbove(filter.input());
      default -> true;
    };
  }

  /** Whether a plan that begins now could be shared with other nodes. */
  static boolean hasNodes(ExecutionContext context) {
    return context.isParallelSafe()
        && context.hasTables()
        && context.session(ScanSpread.class).nodes() != null;
  }

  private Operator start() {
    SharedInput prepared = input == null ? prepare() : input;
    input = prepared;
    remote = RemoteParts.of(prepared, this);
    if (remote != null) {
      remote.watch();
    }
    Supplier<Operator> own = () -> projected(prepared.start());
    return ReadAhead.suits(plan, factory)
        ? new ReadAhead(prepared, own, (above == null ? plan : above).types())
        : own.get();
  }

  @Override
  public boolean isWorthSharing(Sample sample) {
    long passing = leading == null ? kept : Math.min(kept, leading.passingCount());
    return sample.paysForRows(Math.max(passing * plan.types().size(), keptBytes / Long.BYTES));
  }

  @Override
  public @Nullable Batch next() {
    if (!hasBegun) {
      hasBegun = true;
      rows = start();
    }
    while (rows != null) {
      Batch batch = rows.next();
      if (batch != null) {
        kept += batch.size();
        keptBytes += isOfPortions() ? stringBytes(batch) : 0;
        return batch;
      }
      rows.close();
      Operator further = remote == null ? null : remote.next(StoredRowsOperator::new);
      rows = further == null ? null : projected(further);
    }
    return null;
  }

  private boolean isOfPortions() {
    return input != null && input.work() instanceof SharedPortions;
  }

  /** A rough figure, for which no string is read. */
  private static long stringBytes(Batch batch) {
    long bytes = 0;
    for (Vector column : batch.columns()) {
      bytes +=
          column instanceof BytesVector
              ? column.retainedBytes() - Long.BYTES * (long) column.capacity()
              : 0;
    }
    return bytes * batch.size() / batch.rowCount();
  }

  @Override
  public PhysicalPlan over(PhysicalPlan same) {
    return wanted == null ? same : wanted.over(same);
  }

  @Override
  public RowStore readAll() {
    input = input == null ? prepare() : input;
    return isOfPortions() ? read(input.start()) : ParallelParts.read(input, this);
  }

  @Override
  public RowStore read(Operator part) {
    QueryMemory.Share memory = context.memory().hashShare("A scan");
    memories.add(memory);
    var found = new RowStore(plan.types());
    try (Operator few = wanted == null ? part : wanted.of(part, context)) {
      for (Batch batch = few.next(); batch != null; batch = few.next()) {
        found.append(batch);
        memory.set(found.retainedBytes());
        if (memory.isTight()) {
          throw new NotPortable("too many rows");
        }
      }
    }
    return found;
  }

  @Override
  public RowStore merge(List<RowStore> parts) {
    return RowStore.of(parts);
  }

  @Override
  public void write(RowStore result, PortableWriter target) {
    BatchBytes.writeAll(result, target.sink());
  }

  @Override
  public RowStore decode(PortableReader source) {
    return BatchBytes.readAll(plan.types(), source.source());
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
    if (remote != null) {
      remote.close();
    }
    if (input != null) {
      input.close();
    }
    memories.forEach(QueryMemory.Share::close);
  }
}
