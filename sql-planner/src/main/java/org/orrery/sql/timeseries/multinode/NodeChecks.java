package org.orrery.sql.timeseries.multinode;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.NAME;
import static org.orrery.data.type.BuiltinTypes.OID;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.timeseries.hypertable.DataNodes;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.State;

/**
 * What monitors and maintenance jobs ask about data nodes. The answers come from the leader's
 * heartbeats, so no call waits for a node.
 */
public final class NodeChecks {
  private NodeChecks() {}

  /** Declares the functions of schema {@code _timescaledb_functions}. */
  public static void declare(FunctionList list) {
    list.scalar(
        "ping_data_node",
        List.of(required("node_name", NAME), optional("timeout", INTERVAL, "NULL")),
        BOOL,
        Volatility.VOLATILE,
        (context, a, _) ->
            DataNodes.of(context).named(a[0]).state() == State.UNREACHABLE ? 0L : 1L);
    // The usual job calls this for each foreign server of timescaledb_fdw, and finds none.
    list.scalar(
        "remote_txn_heal_data_node",
        List.of(required("foreign_server_oid", OID)),
        INT4,
        Volatility.VOLATILE,
        (_, _, _) -> {
          throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "no foreign server is a data node")
              .withDetail("The leader commits alone, so no node has transactions to resolve.");
        });
  }

  /** Declares {@code health}, which gives a row for each node. */
  public static void declareHealth(FunctionList list) {
    List<OutputColumn> columns =
        List.of(
            new OutputColumn("node_name", NAME),
            new OutputColumn("healthy", BOOL),
            new OutputColumn("in_recovery", BOOL),
            new OutputColumn("error", TEXT));
    list.table(
        "health",
        List.of(),
        columns,
        (context, _, _) -> {
          RowsOf rows = RowsOf.columns(columns);
          for (NodeStatus node : DataNodes.of(context).statuses()) {
            var _ =
                switch (node.state()) {
                  case STREAMING -> rows.add(node.name(), true, false);
                  case CATCHUP, COPYING -> rows.add(node.name(), true, true);
                  case FULL -> rows.add(node.name(), false, false, "the node's volume is full");
                  case UNREACHABLE ->
                      rows.add(node.name(), false, null, "the node does not answer");
                };
          }
          return rows.rows();
        });
  }
}
