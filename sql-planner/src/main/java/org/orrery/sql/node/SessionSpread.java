package org.orrery.sql.node;

import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.cluster.ScanNodes;

/** Lets a session's scans use the cluster's other nodes, as its settings say. */
record SessionSpread(SqlNode node, SessionSettings settings) implements ScanSpread {
  @Override
  public @Nullable ScanNodes nodes() {
    ScanNodes nodes = node.cluster().scanNodes();
    return nodes == null || blocksMin() < 0 ? null : nodes;
  }

  @Override
  public long blocksMin() {
    return settings.number("orrery.min_remote_scan_blocks");
  }

  @Override
  public FunctionRegistry builtins() {
    return node.catalog().builtins();
  }

  @Override
  public long portionRows() {
    return settings.number("orrery.portion_rows");
  }
}
