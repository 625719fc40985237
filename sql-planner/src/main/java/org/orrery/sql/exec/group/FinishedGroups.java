package org.orrery.sql.exec.group;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.HashOrder;
import org.orrery.sql.exec.rows.QueryMemory;

/**
 * The output rows of {@link GroupPartitions}. All free threads finish a few partitions each, whose
 * rows are then passed on. No thread works between two calls.
 */
public final class FinishedGroups implements Operator {
  private static final int PARTITIONS_A_THREAD = 4;

  private final GroupPartitions partitions;
  private final ExecutionContext context;
  private final Queue<Finished> ready = new ArrayDeque<>();
  private int nextPartition;

  /** Reads partitions that have all their rows. The caller closes them. */
  public FinishedGroups(GroupPartitions partitions, ExecutionContext context) {
    this.partitions = partitions;
    this.context = context;
  }

  @Override
  public @Nullable Batch next() {
    while (!ready.isEmpty() || nextPartition < HashOrder.PARTITIONS) {
      if (ready.isEmpty()) {
        finishSome();
      }
      Batch batch = ready.element().next();
      if (batch != null) {
        return batch;
      }
      ready.remove().close();
    }
    return null;
  }

  private void finishSome() {
    int first = nextPartition;
    int count = Math.min(HashOrder.PARTITIONS - first, PARTITIONS_A_THREAD * context.threadCount());
    while (count > 1 && !partitions.hasRoomFor(count)) {
      count /= 2;
    }
    List<Finished> some = Stream.generate(Finished::new).limit(count).toList();
    ready.addAll(some);
    nextPartition += count;
    if (count == 1) {
      some.getFirst().finish(first, false);
    } else {
      HelpingThreads.deal(context, count, () -> i -> some.get(i).finish(first + i, true));
    }
  }

  @Override
  public void close() {
    ready.forEach(Finished::close);
    ready.clear();
  }

  /** The groups of one partition. */
  private final class Finished implements Operator {
    private final QueryMemory.Share memory = context.memory().hashShare("Grouping");
    private final Queue<Batch> computed = new ArrayDeque<>();
    private @Nullable GroupResults rest;

    void finish(int partition, boolean computesResults) {
      Grouping table = partitions.takeGroups(partition);
      var groups = new GroupingSets(List.of(table), false);
      var results = new GroupResults(groups, memory::close, context);
      rest = results;
      partitions.makeRoom(table);
      partitions.takeRows(partition, rows -> groups.add(rows, memory, 0));
      if (computesResults && !groups.overflows()) {
        computeResults(results, groups.retainedBytes());
      }
    }

    private void computeResults(GroupResults results, long tableBytes) {
      long bytes = 0;
      while (!memory.isTight()) {
        Batch batch = results.next();
        if (batch == null) {
          results.close();
          rest = null;
          memory.set(bytes);
          return;
        }
        computed.add(batch);
        bytes += Vector.retainedBytes(batch.columns());
        memory.set(tableBytes + bytes);
        context.checkCancelled();
      }
    }

    @Override
    public @Nullable Batch next() {
      return computed.isEmpty() && rest != null ? rest.next() : computed.poll();
    }

    @Override
    public void close() {
      memory.close();
      if (rest != null) {
        rest.close();
      }
    }
  }
}
