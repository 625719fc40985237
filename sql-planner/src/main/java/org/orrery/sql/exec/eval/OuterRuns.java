package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.KeyTable;

/**
 * Counts the runs of a subquery that a batch of outer rows asks for. Rows with equal keys share a
 * run, so the readings of one device are no reason to compute the subquery for all devices.
 */
public final class OuterRuns {
  /** A key counts as so many runs at most. Once would put off too long what many keys need. */
  public static final int RUNS_A_KEY = 16;

  private OuterRuns() {}

  /** Whether keys are plain columns. Runs are shared by those, not by what is computed of them. */
  public static boolean areShared(List<Expr> keys) {
    return keys.stream()
        .map(key -> key instanceof Expr.Relabel text ? text.operand() : key)
        .allMatch(key -> key instanceof Expr.Input || key instanceof Expr.Outer);
  }

  /** The runs for the selected rows, whose keys have these types; at most {@code count}. */
  public static int of(List<SqlType> types, Vector[] keys, int @Nullable [] selection, int count) {

    var distinct = new KeyTable(types);
    distinct.assign(keys, selection, count, new int[count]);
    return Math.min(count, distinct.count() * RUNS_A_KEY);
  }
}
