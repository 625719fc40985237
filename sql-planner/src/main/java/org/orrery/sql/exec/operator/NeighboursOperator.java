package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.sql.exec.sort.RowOrder;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.spool.StoredRowsOperator;
import org.orrery.sql.exec.stream.LimitOperator;
import org.orrery.sql.exec.top.TimeRounds;
import org.orrery.storage.api.Split;

/**
 * A limit with ties and {@link PhysicalPlan.Limit.Neighbours}. It looks for the neighbours in the
 * first rows of its sort, then in more of them. If a partition still has too few, it gives all rows
 * unsorted, since the window sorts them anyway.
 */
final class NeighboursOperator implements Operator {

  /** Where the wanted rows have more partitions, all rows are given. */
  private static final int PARTITIONS_MAX = 16_384;

  /** The first try has so many rows beyond those that are surely needed. */
  private static final int SPARE_ROWS = 512;

  private static final int GROWTH = 16;

  /** A try has at most this part of a table's rows. */
  private static final int SHARE = 16;

  private static final class Partition {
    /** One of its rows, among the kept ones. */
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

  private final PhysicalPlan.Sort sort;
  private final long count;
  private final long distance;
  private final RowOrder ties;
  private final RowOrder byPartition;
  private final OperatorFactory factory;
  private final QueryMemory.Share memory;

  /** In the order {@link #byPartition}. */
  private final List<Partition> partitions = new ArrayList<>();

  /** The wanted rows and the neighbours that this try has found. */
  private RowStore kept;

  private int lackingPartitions;
  private @Nullable Operator rows;

  NeighboursOperator(
      PhysicalPlan.Limit limit, PhysicalPlan.Limit.Neighbours neighbours, OperatorFactory factory) {
    this.sort = (PhysicalPlan.Sort) limit.input();
    this.count = LimitOperator.rowsNeeded(limit, factory.expressions());
    this.distance = neighbours.distance();
    this.ties = new RowOrder(limit.tieKeys(), limit.types());
    this.byPartition = new RowOrder(neighbours.partition(), limit.types());
    this.factory = factory;
    this.memory = factory.context().memory().share("A window");
    this.kept = new RowStore(limit.types());
  }

  @Override
  public @Nullable Batch next() {
    if (rows == null) {
      rows = start();
    }
    return rows.next();
  }

  private Operator start() {
    PhysicalPlan.TableScan scan = Pipelines.scan(sort.input());
    // A run for an outer row mostly has a small part of the table.
    long all =
        scan == null || !Pipelines.mayReadAgain(sort.input()) || Plans.readsAround(sort)
            ? 0
            : rowCount(scan);
    long rowsMax = Math.min(SortOperator.TOP_ROWS_MAX, all / SHARE);
    long scannedBefore = factory.context().scannedRows();
    for (double tried = SPARE_ROWS + count * (distance + 1.0); tried <= rowsMax; tried *= GROWTH) {
      Operator first = first((int) tried);
      if (first == null) {
        break;
      }
      if (areAmong(first, (int) tried)) {
        return new StoredRowsOperator(kept);
      }
      // Where few rows meet a condition, each try reads the whole table.
      if (isTooLarge() || factory.context().scannedRows() - scannedBefore > all / 2) {
        break;
      }
    }
    forget();
    return factory.create(sort.input());
  }

  /** The first rows, if chunks or an index have their order: else a miss costs too much. */
  private @Nullable Operator first(int rowCount) {
    return TimeRounds.isByTime(sort, factory)
        ? factory.topOfSort(sort, rowCount)
        : factory.firstInOrder(sort, rowCount, () -> factory.topOfAll(sort, rowCount));
  }

  private long rowCount(PhysicalPlan.TableScan scan) {
    return TableScanOperator.splits(scan, factory).all().stream()
        .mapToLong(Split::rowsEstimate)
        .sum();
  }

  /** Keeps the wanted rows and their neighbours; false if so many first rows do not have all. */
  private boolean areAmong(Operator first, int rowCount) {
    forget();
    int read = 0;
    // The number of the current set of tied rows, from 1, and a row of that set.
    long set = 0;
    var lastRow = new RowStore(sort.types());
    boolean isBehindWanted = false;
    try (first) {
      for (Batch batch = first.next(); batch != null; batch = first.next()) {
        factory.context().checkCancelled();
        Vector[] columns = batch.columns();
        for (int i = 0; i < batch.size(); i++) {
          int row = batch.position(i);
          if (i > 0
              ? ties.compare(columns, row, columns, batch.position(i - 1)) != 0
              : set == 0 || ties.compare(columns, row, lastRow.pageOf(0), 0) != 0) {
            set++;
            isBehindWanted = read >= count;
            if (isBehindWanted && lackingPartitions == 0) {
              return true;
            }
          }
          if (!isBehindWanted) {
            notePartition(columns, row);
          }
          if (!isBehindWanted || takesNeighbour(columns, row, set)) {
            kept.appendRow(columns, row);
          }
          if (++read == rowCount) {
            return false;
          }
        }
        lastRow = new RowStore(sort.types());
        lastRow.appendRow(columns, batch.position(batch.size() - 1));
        memory.set(kept.retainedBytes());
        if (isTooLarge()) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean isTooLarge() {
    return memory.isTight() || partitions.size() > PARTITIONS_MAX;
  }

  private void forget() {
    kept = new RowStore(sort.types());
    partitions.clear();
    lackingPartitions = 0;
    memory.set(0);
  }

  private void notePartition(Vector[] columns, int row) {
    int place = place(columns, row);
    if (place < 0) {
      partitions.add(~place, new Partition(kept.rowCount(), distance));
      lackingPartitions++;
    }
  }

  private boolean takesNeighbour(Vector[] columns, int row, long set) {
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
          byPartition.compare(kept.pageOf(sample), RowStore.positionOf(sample), columns, row);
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
    if (rows != null) {
      rows.close();
    }
    memory.close();
  }
}
