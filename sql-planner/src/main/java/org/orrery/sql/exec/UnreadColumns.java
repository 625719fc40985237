package org.orrery.sql.exec;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/**
 * The columns of a long input that only its conditions read. They go on as NULLs, so nobody decodes
 * them or keeps their values. One thread at a time.
 */
public final class UnreadColumns {
  private final Supplier<ColumnUse> use;
  private final Expr condition;
  private int rowsBefore;
  private int[] unread = {};
  private Vector[] nulls = {};

  /** The columns of a condition that a reader has no use for. */
  public UnreadColumns(Expr condition, Supplier<ColumnUse> use) {
    this(condition, use, DeferredInput.ROWS_BEFORE);
  }

  /** The same from the batch on that has the so-manyth row. */
  public UnreadColumns(Expr condition, Supplier<ColumnUse> use, int rowsBefore) {
    this.rowsBefore = rowsBefore;
    this.condition = condition;
    this.use = use;
  }

  /** Puts NULLs into the unread columns of a batch; returns how many of these it lacked. */
  public int replaceIn(Batch batch) {
    if (rowsBefore > 0) {
      rowsBefore -= batch.rowCount();
      if (rowsBefore <= 0) {
        begin(use.get().read());
      }
    }
    int lacked = 0;
    for (int i = 0; i < unread.length && batch.rowCount() <= Batch.ROWS_MAX; i++) {
      lacked += batch.column(unread[i]) == null ? 1 : 0;
      batch.columns()[unread[i]] = nulls[i];
    }
    return lacked;
  }

  /** A batch's worth of NULLs. */
  public static Vector nulls(PhysicalKind kind) {
    Vector none = Vector.allocate(kind, Batch.ROWS_MAX);
    none.setAllNull(Batch.ROWS_MAX);
    return none;
  }

  private void begin(BitSet wanted) {
    var columns = new LinkedHashMap<Integer, Vector>();
    Exprs.visit(
        condition,
        node -> {
          if (node instanceof Expr.Input(int column, SqlType type)
              && !wanted.get(column)
              && !columns.containsKey(column)) {
            columns.put(column, nulls(type.kind()));
          }
        });
    unread = columns.keySet().stream().mapToInt(column -> column).toArray();
    nulls = columns.values().toArray(Vector[]::new);
  }
}
