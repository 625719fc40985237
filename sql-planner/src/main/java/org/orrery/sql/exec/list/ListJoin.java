package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;

/**
 * What a hash join or a nested loop of a single list asks of its sides.
 *
 * @param condition over left, then right columns; null for none
 * @param isTurned whether the result has the right columns first
 */
record ListJoin(
    JoinKind kind,
    List<SqlType> leftTypes,
    List<SqlType> rightTypes,
    HashJoin.Keys keys,
    boolean nullsMatch,
    @Nullable Expr condition,
    boolean isTurned) {

  /** Whether each row of the result comes of a left row. */
  boolean mayLead() {
    return !kind.keepsRight();
  }

  /** What a demand on the result asks of the left side. */
  ListDemand onLeft(ListDemand demand) {
    int first = isTurned && kind.givesPairs() ? rightTypes.size() : 0;
    return mayLead()
        ? demand.moved(column -> column - first < leftTypes.size() ? column - first : -1)
        : new ListDemand(demand.complete().need());
  }

  /** Whether it gives the right rows that have the key of a left row, as IN does. */
  boolean isRightInLeft() {
    return kind == JoinKind.RIGHT_SEMI && condition == null;
  }

  /** The same keys, for pairs that begin with the right row. */
  ListJoin rightFirst() {
    return new ListJoin(JoinKind.INNER, leftTypes, rightTypes, keys, nullsMatch, condition, true);
  }

  /**
   * What a left row, which is read under the number {@code correlation}, wants of the right rows.
   */
  List<ListDemand.WantedKey> wanted(int correlation) {
    var wanted = new ArrayList<ListDemand.WantedKey>();
    for (int column : keys.left()) {
      wanted.add(
          new ListDemand.WantedKey(
              keys.right().get(wanted.size()),
              new Expr.Outer(correlation, column, leftTypes.get(column))));
    }
    return wanted;
  }

  /** The same join with its sides exchanged. */
  ListJoin turned() {
    int width = leftTypes.size() + rightTypes.size();
    UnaryOperator<Expr> moved =
        leaf ->
            leaf instanceof Expr.Input(int index, var type)
                ? new Expr.Input((index + rightTypes.size()) % width, type)
                : leaf;
    return new ListJoin(
        kind.turned(),
        /* leftTypes= */ rightTypes,
        /* rightTypes= */ leftTypes,
        new HashJoin.Keys(/* left= */ keys.right(), /* right= */ keys.left()),
        nullsMatch,
        condition == null ? null : Exprs.withLeaves(condition, moved),
        !isTurned);
  }
}
