package org.orrery.sql.exec.fragment;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.cluster.ScanNodes;

/**
 * Whether and when a session's scans are divided, among nodes or into portions. Safe for all
 * threads.
 */
public interface ScanSpread {
  /** Null when this node reads alone. */
  @Nullable ScanNodes nodes();

  /** How many blocks of columns a scan reads before it asks other nodes. */
  long blocksMin();

  /** About how many rows of a large table are sorted or grouped together; 0 for all. */
  default long portionRows() {
    return 0;
  }

  /** The functions that every node has. */
  FunctionRegistry builtins();
}
