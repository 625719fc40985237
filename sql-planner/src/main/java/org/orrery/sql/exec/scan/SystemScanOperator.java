package org.orrery.sql.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.RowSource.Wanted;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * Reads a system relation or a trigger's transition table: all its rows are made at the first call.
 */
public final class SystemScanOperator implements Operator {

  private final PhysicalPlan.SystemScan scan;
  private final ExecutionContext context;

  /** Null when no row can match. */
  private final @Nullable Wanted wanted;

  private final RowStore rows;
  private RowStore.@Nullable Reader reader;

  /** The rows that are in further ranges too, by the relation's columns. */
  public SystemScanOperator(
      PhysicalPlan.SystemScan scan, Operators factory, List<ColumnRange> further) {
    this.scan = scan;
    this.context = factory.context();
    this.rows = new RowStore(scan.types(), context.memory().heapShare("A scan"));
    // The filter above raises the error of a bound if a row gets that far.
    List<ColumnRange> ranges = ScanBounds.ranges(scan.bounds(), factory.expressions(), _ -> {});
    for (ColumnRange range : further) {
      ranges = ranges == null ? null : ScanBounds.with(ranges, range);
    }
    this.wanted =
        ranges == null
            ? null
            : new Wanted(
                ranges,
                TextTests.of(scan, factory.expressions()),
                TextTests.isOnPath(scan),
                scan.columns()::contains);
  }

  @Override
  public @Nullable Batch next() {
    if (reader == null) {
      if (wanted != null) {
        scan.source().produce(context, wanted, this::append);
      }
      reader = rows.reader();
    }
    return reader.next();
  }

  private void append(Batch batch) {
    context.checkCancelled();
    var kept = new Batch(batch.columns(scan.columns()), batch.rowCount());
    kept.select(batch.selection(), batch.size());
    rows.append(kept);
  }

  @Override
  public void close() {
    rows.close();
  }
}
