package org.orrery.sql.exec.stream;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;

/**
 * A limit with ties and {@link PhysicalPlan.Limit.Neighbours}. It reads on until each partition of
 * the wanted rows has its neighbours, which is to the end if one has too few.
 */
public final class NeighboursOperator implements Operator {

  /** Where the wanted rows have more partitions, all rows are given. */
  private static final int PARTITIONS_MAX = 16_384;

  private static final class Partition {
    /** One of its rows, in {@link #samples}. */
    final int sample;

    /** How many sets of ties it still lacks. */
    long lacking;

    /** The number of the last set that it has got. */
    long lastSet;

    Partition(int sample, long lacking) {
      this.sample = sample;
      this.lacking = lacking;
    }
  }

  private final Operator input;
  private final boolean isDense;
  private final long distance;
  private final RowOrder ties;
  private final RowOrder byPartition;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final RowStore samples;

  /** In the order {@link #byPartition}. */
  private final List<Partition> partitions = new ArrayList<>();

  private final int[] selection = new int[Batch.ROWS_MAX];
  private RowStore lastRow;
  private long toKeep;

  /** The number of the current set of tied rows, from 1. */
  private long set;

  private boolean isBehindWanted;
  private int lackingPartitions;
  private boolean givesAll;
  private boolean isDone;

  /** The limit over the sorted rows; {@code count} is the value of its {@code fetch}. */
  public NeighboursOperator(
      Operator input,
      PhysicalPlan.Limit limit,
      PhysicalPlan.Limit.Neighbours neighbours,
      long count,
      ExecutionContext context) {
    this.input = input;
    this.isDense = limit.isDense();
    this.distance = neighbours.distance();
    this.ties = new RowOrder(limit.tieKeys(), limit.types());
    this.byPartition = new RowOrder(neighbours.partition(), limit.types());
    this.context = context;
    this.memory = context.memory().share("A window");
    this.samples = new RowStore(limit.types());
    this.lastRow = new RowStore(limit.types());
    this.toKeep = count;
    this.isDone = count == 0;
  }

  @Override
  public @Nullable Batch next() {
    while (!isDone) {
      context.checkCancelled();
      Batch batch = input.next();
      if (batch == null || givesAll) {
        return batch;
      }
      int count = select(batch);
      if (count > 0) {
        return batch.at(selection, count);
      }
    }
    input.close();
    return null;
  }

  /** Selects the rows of a batch that are wanted or neighbours. */
  private int select(Batch batch) {
    Vector[] columns = batch.columns();
    int count = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      boolean beginsSet =
          i > 0
              ? ties.compare(columns, row, columns, batch.position(i - 1)) != 0
              : set == 0 || ties.compare(columns, row, lastRow.pageOf(0), 0) != 0;
      if (beginsSet) {
        set++;
        isBehindWanted = toKeep <= 0;
        if (isBehindWanted && lackingPartitions == 0) {
          isDone = true;
          return count;
        }
      }
      if (!isBehindWanted) {
        toKeep -= beginsSet || !isDense ? 1 : 0;
        notePartition(columns, row);
      }
      if (!isBehindWanted || takesNeighbour(columns, row)) {
        selection[count++] = row;
      }
    }
    lastRow = new RowStore(samples.types());
    lastRow.appendRow(columns, batch.position(batch.size() - 1));
    memory.set(samples.retainedBytes());
    // Once a row is left out, no later one of its partition may be given.
    givesAll = !isBehindWanted && (partitions.size() > PARTITIONS_MAX || memory.isTight());
    return count;
  }

  private void notePartition(Vector[] columns, int row) {
    int place = place(columns, row);
    if (place < 0) {
      partitions.add(~place, new Partition(samples.rowCount(), distance));
      samples.appendRow(columns, row);
      lackingPartitions++;
    }
  }

  private boolean takesNeighbour(Vector[] columns, int row) {
    int place = place(columns, row);
    if (place < 0) {
      return false;
    }
    Partition partition = partitions.get(place);
    if (partition.lastSet != set && partition.lacking > 0) {
      partition.lastSet = set;
      lackingPartitions -= --partition.lacking == 0 ? 1 : 0;
    }
    return partition.lastSet == set;
  }

  /** The index of a row's partition, or the complement of where it would be. */
  private int place(Vector[] columns, int row) {
    int low = 0;
    int high = partitions.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      int sample = partitions.get(middle).sample;
      int order =
          byPartition.compare(samples.pageOf(sample), RowStore.positionOf(sample), columns, row);
      if (order == 0) {
        return middle;
      }
      low = order < 0 ? middle + 1 : low;
      high = order < 0 ? high : middle;
    }
    return ~low;
  }

  @Override
  public void close() {
    input.close();
    memory.close();
  }
}
