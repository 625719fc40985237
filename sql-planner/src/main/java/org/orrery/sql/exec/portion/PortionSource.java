package org.orrery.sql.exec.portion;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.ScanSplits;

/** Filters, projections and joins over a scan, prepared once for all portions. */
public interface PortionSource extends AutoCloseable {
  /** Operators for one reader, who closes them. */
  Operator start();

  /** What the scan at the bottom reads, if any number of readers may start; else null. */
  @Nullable ScanSplits plannedSplits();

  /** The right inputs of the joins, from the top down. */
  List<RowStore> tables();

  @Override
  void close();
}
