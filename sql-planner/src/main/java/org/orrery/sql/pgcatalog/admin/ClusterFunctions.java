package org.orrery.sql.pgcatalog.admin;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.multinode.ChunkTransfer;
import org.orrery.storage.api.cluster.ClusterAccess;

/**
 * {@code orrery.add_nodes}, {@code orrery.remove_node}, {@code orrery.drain} and {@code
 * orrery.move_chunk}, under the names that {@link ClusterNames} explains. As PostgreSQL's functions
 * for administrators, they do nothing and give NULL for a NULL argument.
 */
public final class ClusterFunctions {

  private static final int ADD_NODES_OID = 14_950;
  private static final int REMOVE_NODE_OID = 14_951;
  private static final int DRAIN_OID = 14_952;
  private static final int MOVE_CHUNK_OID = 14_953;

  private ClusterFunctions() {}

  public static void addTo(Contributions to) {
    to.add(
        function(
            ADD_NODES_OID,
            "add_nodes",
            BuiltinTypes.TEXT_ARRAY,
            BuiltinTypes.VOID,
            (cluster, context, argument, row) -> {
              cluster.addNodes(peers(argument, row), context::checkCancelled);
              return false;
            }));
    to.add(
        function(
            REMOVE_NODE_OID,
            "remove_node",
            BuiltinTypes.TEXT,
            BuiltinTypes.VOID,
            (cluster, context, argument, row) -> {
              cluster.removeNode(argument.getString(row), context::checkCancelled);
              return false;
            }));
    to.add(
        function(
            DRAIN_OID,
            "drain",
            BuiltinTypes.TEXT,
            BuiltinTypes.BOOL,
            (cluster, context, argument, row) -> {
              boolean wasLeading = cluster.drain(argument.getString(row));
              if (wasLeading) {
                SessionAccess session = SessionAccess.of(context);
                session.jobs().drainedBy(session.processId());
              }
              return wasLeading;
            }));
    to.add(moveChunk());
  }

  private static FunctionContribution moveChunk() {
    var list = new FunctionList("pg_catalog", MOVE_CHUNK_OID);
    list.strictly()
        .scalar(
            ClusterNames.PREFIX + "move_chunk",
            List.of(
                FunctionList.required("chunk", BuiltinTypes.REGCLASS),
                FunctionList.required("nodes", BuiltinTypes.TEXT_ARRAY)),
            BuiltinTypes.VOID,
            Volatility.VOLATILE,
            (context, a, _) -> {
              if (a[0] == null || a[1] == null) {
                return null;
              }
              new ChunkTransfer(context, "orrery.move_chunk()", a[0]).to(a[1]);
              return 0L;
            });
    return list.functions().getFirst();
  }

  /** A change of the cluster; one without a result gives false, which is how void is stored. */
  @FunctionalInterface
  private interface Change {
    boolean make(ClusterAccess cluster, EvaluationContext context, BytesVector argument, int row);
  }

  private static FunctionContribution function(
      int oid, String name, SqlType parameter, SqlType resultType, Change change) {
    ScalarKernel kernel =
        Kernels.rows(
            (context, arguments, row, result) -> {
              checkAllowed(context, ClusterNames.SCHEMA + "." + name);
              ClusterAccess cluster = context.session(ClusterAccess.class);
              boolean answer = change.make(cluster, context, (BytesVector) arguments[0], row);
              result.set(row, answer ? 1L : 0L);
            });
    return new FunctionContribution.Own(
        new FunctionDef(
            oid,
            "pg_catalog",
            ClusterNames.PREFIX + name,
            List.of(parameter),
            List.of(parameter.isArray() ? "peers" : "node"),
            List.of(),
            parameter.isArray(),
            resultType,
            List.of(),
            true,
            Volatility.VOLATILE,
            false,
            new Implementation.Scalar(kernel)));
  }

  static void checkAllowed(EvaluationContext context, String function) {
    SessionInfo session = SessionInfo.of(context);
    if (!session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "must be superuser to call %s()", function);
    }
    SequenceFunctions.checkWritable(context, function + "()");
  }

  private static List<String> peers(BytesVector argument, int row) {
    ArrayValue array = ArrayValue.read(BuiltinTypes.TEXT, argument, row);
    Vector elements = array.elements();
    var peers = new ArrayList<String>();
    for (int i = 0; i < array.count(); i++) {
      if (elements.isNull(i)) {
        throw OrreryException.of(SqlState.NULL_VALUE_NOT_ALLOWED, "a peer must not be null");
      }
      peers.add(((BytesVector) elements).getString(i));
    }
    if (peers.isEmpty()) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "no peer is named")
          .withHint("Write each as 'name=host:port'.");
    }
    return peers;
  }
}
