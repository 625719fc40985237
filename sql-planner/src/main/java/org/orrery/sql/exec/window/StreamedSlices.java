package org.orrery.sql.exec.window;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;

/**
 * Cuts sorted rows into slices of whole partitions while they come, as from the files of a sort.
 */
final class StreamedSlices {
  private final Operator sorted;
  private final List<SqlType> types;
  private final RowOrder partition;
  private final ExecutionContext context;

  /** The input's batch, of which the rows before {@link #next} were given. */
  private @Nullable Batch batch;

  private int next;

  /** The caller closes the input. */
  StreamedSlices(
      Operator sorted, List<SqlType> types, RowOrder partition, ExecutionContext context) {
    this.sorted = sorted;
    this.types = types;
    this.partition = partition;
    this.context = context;
    batch = sorted.next();
  }

  boolean isAtEnd() {
    return batch == null;
  }

  /**
   * The next partitions, with at least so many rows unless they are the last. The caller closes
   * them.
   */
  RowStore take(int rowsMin, QueryMemory.Share memory) {
    var rows = RowStore.forJumps(types);
    try {
      for (; batch != null; batch = sorted.next(), next = 0) {
        context.checkCancelled();
        int end = rows.rowCount() < rowsMin ? batch.size() : endOfPartition(rows, batch);
        rows.append(batch, next, end - next);
        memory.hold(rows);
        if (end < batch.size()) {
          next = end;
          break;
        }
      }
      return rows;
    } catch (RuntimeException e) {
      rows.close();
      memory.close();
      throw e;
    }
  }

  /** How many of the following rows belong to the partition of a store's last row. */
  private int endOfPartition(RowStore rows, Batch following) {
    int last = rows.rowCount() - 1;
    Vector[] page = rows.pageOf(last);
    int low = 0;
    for (int high = following.size(), tried = high - 1; low < high; tried = (low + high) >>> 1) {
      if (partition.compare(
              page, RowStore.positionOf(last), following.columns(), following.position(tried))
          == 0) {
        low = tried + 1;
      } else {
        high = tried;
      }
    }
    return low;
  }
}
