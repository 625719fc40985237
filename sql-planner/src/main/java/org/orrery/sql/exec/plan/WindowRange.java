package org.orrery.sql.exec.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;

/**
 * Tells a scan that its reader is a window, of whose rows a condition keeps only a range of the
 * first sort key. The scan may leave out the rows that no call reads for those in the range.
 *
 * @param scan the same scan without this knowledge
 * @param column its column that is the sort key: integers or times, never NULL
 * @param partition its columns that are the window's partition keys
 * @param wanted bounds of that column, by values that stay the same throughout an execution
 * @param below how far calls look to smaller values; null if they may read any
 * @param above the same for greater values
 */
public record WindowRange(
    TableScan scan,
    int column,
    List<Integer> partition,
    List<TableScan.Bound> wanted,
    @Nullable Reach below,
    @Nullable Reach above) {

  public WindowRange {
    partition = List.copyOf(partition);
    wanted = List.copyOf(wanted);
  }

  /** Whether the needed range depends on the table's rows. */
  public boolean countsRows() {
    return (below != null && below.rowCount > 0) || (above != null && above.rowCount > 0);
  }

  /**
   * How far calls look beyond a row's peers; the farther of the two counts.
   *
   * @param rowCount rows of the same partition; 0 unless the column is a hypertable's time
   * @param distance in the column's unit
   */
  public record Reach(long rowCount, long distance) {}
}
