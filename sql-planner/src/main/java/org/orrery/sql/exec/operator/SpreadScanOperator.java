package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.spool.StoredRowsOperator;

/**
 * A table scan on a cluster whose rows are passed on. When its filter has kept few of many rows,
 * other nodes search the rest with it. Their rows come after this node's.
 */
final class SpreadScanOperator implements Operator, PartReader<RowStore> {
  /** Sending a value costs about as much as reading this many. */
  private static final int SENT_VALUE_COST = 16;

  private final PhysicalPlan.TableScan scan;
  private final ExecutionContext context;
  private final SharedInput input;
  private final Queue<QueryMemory.Share> memories = new ConcurrentLinkedQueue<>();
  private @Nullable RemoteParts<RowStore> remote;
  private @Nullable Operator rows;
  private long kept;

  SpreadScanOperator(PhysicalPlan.TableScan scan, OperatorFactory factory) {
    this.scan = scan;
    this.context = factory.context();
    this.input = new SharedInput(scan, factory, List.of(), null);
  }

  /** Whether other nodes might help with a scan. A scan that looks its rows up needs no help. */
  static boolean suits(PhysicalPlan.TableScan scan, ExecutionContext context) {
    return scan.filter() != null
        && scan.indexes().ofBounds() == 0
        && context.isParallelSafe()
        && context.session(ScanSpread.class).nodes() != null
        && Pipelines.parallelScan(scan) != null;
  }

  @Override
  public @Nullable Batch next() {
    if (remote == null) {
      ScanSpread spread = context.session(ScanSpread.class);
      remote = new RemoteParts<>(input, this, spread, Objects.requireNonNull(spread.nodes()));
      remote.watch(
          () ->
              kept * scan.columns().size() * SENT_VALUE_COST
                  <= spread.blocksMin() * Batch.ROWS_MAX);
      rows = input.start();
    }
    while (rows != null) {
      Batch batch = rows.next();
      if (batch != null) {
        kept += batch.size();
        return batch;
      }
      rows.close();
      rows = remote.next(StoredRowsOperator::new);
    }
    return null;
  }

  @Override
  public PhysicalPlan over(PhysicalPlan same) {
    return same;
  }

  @Override
  public RowStore readAll() {
    return ParallelParts.read(input, this);
  }

  @Override
  public RowStore read(Operator part) {
    QueryMemory.Share memory = context.memory().hashShare("A scan");
    memories.add(memory);
    var found = new RowStore(scan.types());
    try (part) {
      for (Batch batch = part.next(); batch != null; batch = part.next()) {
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
    return BatchBytes.readAll(scan.types(), source.source());
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
    if (remote != null) {
      remote.close();
    }
    input.close();
    memories.forEach(QueryMemory.Share::close);
  }
}
