package org.orrery.sql.exec.plan;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.TupleIds;

/** {@code ctid}: storage's name of a row as a {@code tid}. */
public final class TupleId {

  /** Takes the ids of the row and of its chunk; it has no row in {@code pg_proc}. */
  public static final FunctionDef FUNCTION =
      FunctionDef.internal(
          Integer.MIN_VALUE + 2,
          "ctid",
          List.of(BuiltinTypes.INT8, BuiltinTypes.INT8),
          BuiltinTypes.TID,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          TupleId::evaluate);

  /**
   * How a transaction names the rows of each chunk: as they were when it first read a {@code ctid}
   * there. Programs expect a {@code ctid} to last until they commit. Any thread.
   */
  public static final class Names {

    private final Map<Long, LongUnaryOperator> byChunk = new ConcurrentHashMap<>();

    private volatile long timestamp = Long.MAX_VALUE;

    /** Names rows as of a shared snapshot, so that its readers can split a table by ranges. */
    public void share(long snapshotTimestamp) {
      timestamp = snapshotTimestamp;
    }

    /** The transaction has ended. */
    public void clear() {
      byChunk.clear();
      timestamp = Long.MAX_VALUE;
    }

    /** Fixes the names of a chunk's rows now, for a scan that may leave all of them out. */
    public void fix(long chunkId, TableAccess tables) {
      var _ = of(chunkId, tables);
    }

    private LongUnaryOperator of(long chunkId, TableAccess tables) {
      return byChunk.computeIfAbsent(chunkId, id -> tables.lastingIds(id, timestamp));
    }
  }

  private TupleId() {}

  private static void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    var rowIds = (LongVector) arguments[0];
    var chunkIds = (LongVector) arguments[1];
    long[] tids = ((LongVector) result).values();
    LongUnaryOperator lasting = null;
    long chunkId = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (lasting == null || chunkIds.getLong(row) != chunkId) {
        chunkId = chunkIds.getLong(row);
        lasting = context.session(Names.class).of(chunkId, context.session(TableAccess.class));
      }
      tids[row] = TupleIds.of(lasting.applyAsLong(rowIds.getLong(row)));
    }
  }

  /** The input column with the row ids whose {@code ctid} an expression is; else -1. */
  public static int rowIdColumn(Expr expression) {
    return expression instanceof Expr.Call call
            && call.function().oid() == FUNCTION.oid()
            && call.arguments().getFirst() instanceof Expr.Input(int column, var _)
        ? column
        : -1;
  }

  /** The row ids that tids stand for, if any row has them. */
  public static List<Object> rowIds(List<Object> tids) {
    return tids.stream().<Object>map(tid -> TupleIds.rowIdOf((Long) tid)).toList();
  }
}
