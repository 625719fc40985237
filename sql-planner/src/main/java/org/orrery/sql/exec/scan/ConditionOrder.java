package org.orrery.sql.exec.scan;

import java.util.Arrays;
import java.util.List;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.rows.RowScatter;
import org.orrery.sql.function.FunctionDef;

/**
 * The order in which a scan tests its conjuncts. Strings that are no codes of a dictionary cost far
 * more to unpack and to search than anything else, which only the blocks show. So plain comparisons
 * pass the conjuncts that have read many such bytes. Nothing else moves forward, since it could
 * fail or tell of rows that a policy hides.
 */
final class ConditionOrder {
  /** One of so many blocks is looked at. */
  private static final int SAMPLED_EVERY = 16;

  /** A comparison mostly ends at the length or the first bytes; other calls read them all. */
  private static final int SEARCH_FACTOR = 3;

  private final List<Expr> conjuncts;
  private final int[] order;

  /** By conjunct, the bytes of its strings for each row when it was last seen. */
  private final long[] costs;

  private int blocks;

  ConditionOrder(List<Expr> conjuncts) {
    this.conjuncts = conjuncts;
    this.order = new int[conjuncts.size()];
    this.costs = new long[order.length];
    Arrays.setAll(order, place -> place);
  }

  /** The conjunct that is tested at a place. */
  int at(int place) {
    return order[place];
  }

  /** Begins a block, and tells whether its conjuncts should be {@link #weigh}ed. */
  boolean beginBlock() {
    int turn = ++blocks % SAMPLED_EVERY;
    if (turn == 0) {
      sort();
    }
    return order.length > 1 && turn == SAMPLED_EVERY - 1;
  }

  /** Looks at the columns that a conjunct reads, unless it has done without them. */
  void weigh(int conjunct, Batch batch, int[] columns) {
    long bytes = 0;
    for (int column : columns) {
      if (batch.column(column) == null) {
        return;
      }
      if (batch.column(column) instanceof BytesVector strings && strings.dictionary() == null) {
        bytes += RowScatter.stringBytes(batch, column);
      }
    }
    costs[conjunct] = bytes / batch.size() * (isPlain(conjuncts.get(conjunct)) ? 1 : SEARCH_FACTOR);
  }

  private void sort() {
    for (int conjunct = 0; conjunct < order.length; conjunct++) {
      int place = conjunct;
      for (; place > 0 && passes(conjunct, order[place - 1]); place--) {
        order[place] = order[place - 1];
      }
      order[place] = conjunct;
    }
  }

  private boolean passes(int later, int earlier) {
    return 2 * costs[later] < costs[earlier]
        && isPlain(conjuncts.get(later))
        && Exprs.hasNoTrace(conjuncts.get(earlier));
  }

  private static boolean isPlain(Expr conjunct) {
    return Exprs.all(
        conjunct,
        node ->
            switch (node) {
              case Expr.Input _, Expr.Constant _, Expr.Parameter _, Expr.Relabel _, Expr.In _ ->
                  true;
              case Expr.And _, Expr.Or _, Expr.Not _, Expr.IsNull _, Expr.IsBoolean _ -> true;
              case Expr.Call call -> isPlain(call.function());
              case Expr.Quantified any -> isPlain(any.operator());
              default -> false;
            });
  }

  private static boolean isPlain(FunctionDef function) {
    return function.isLeakproof() && Oids.isBuiltIn(function.oid());
  }
}
