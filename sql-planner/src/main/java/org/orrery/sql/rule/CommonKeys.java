package org.orrery.sql.rule;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.Reevaluation;

/**
 * Joins the inputs that a subquery ties to the same outer value: of {@code a.owner = u.id AND
 * b.owner = u.id} follows {@code a.owner = b.owner}. Without that, the join for all outer rows
 * would pair the rows of different owners.
 */
final class CommonKeys {
  private CommonKeys() {}

  /** An equality of an expression over the rows with a value of the outer row. */
  private record Tie(RexCall equality, RexNode key, RexNode value) {
    /** Whether this equality's operator takes another key in the place of the value. */
    boolean takes(Tie other) {
      return PgRelType.typeOf(value.getType()) == PgRelType.typeOf(other.key.getType());
    }

    RexNode with(Tie other) {
      List<RexNode> sides =
          equality.getOperands().stream()
              .map(each -> each.equals(value) ? other.key : key)
              .toList();
      return equality.clone(equality.getType(), sides);
    }
  }

  /**
   * A join's conjuncts with the equalities that follow. All expressions are over its pairs.
   *
   * @param ofLeft conditions on the left input that read the outer row
   * @param ofRight the same for the right input
   */
  static List<RexNode> added(List<RexNode> conjuncts, List<RexNode> ofLeft, List<RexNode> ofRight) {
    var all = new ArrayList<>(conjuncts);
    List<Tie> lefts = ties(ofLeft);
    List<Tie> rights = ties(ofRight);
    for (Tie left : lefts) {
      for (Tie right : rights) {
        if (left.value.equals(right.value)
            && (left.takes(right) || right.takes(left))
            && !joins(all, keys(lefts, left.value), keys(rights, left.value))) {
          all.add(left.takes(right) ? left.with(right) : right.with(left));
        }
      }
    }
    return all;
  }

  private static List<Tie> ties(List<RexNode> conditions) {
    var ties = new ArrayList<Tie>();
    for (RexNode condition : conditions) {
      if (condition instanceof RexCall call
          && CorrelatedRows.isPlainEquality(call)
          && Reevaluation.isRepeatable(call)) {
        int own = RexUtil.containsInputRef(call.getOperands().getFirst()) ? 0 : 1;
        var tie = new Tie(call, call.getOperands().get(own), call.getOperands().get(1 - own));
        if (RexUtil.containsInputRef(tie.key)
            && !RexUtil.containsInputRef(tie.value)
            && !OuterValues.isReadBy(tie.key, OuterValues.OF_ANY)
            && Failures.isTotal(tie.key)) {
          ties.add(tie);
        }
      }
    }
    return ties;
  }

  private static List<RexNode> keys(List<Tie> ties, RexNode value) {
    return ties.stream().filter(each -> each.value.equals(value)).map(Tie::key).toList();
  }

  /** A second equality of the same keys would make the estimates too small. */
  private static boolean joins(List<RexNode> conjuncts, List<RexNode> left, List<RexNode> right) {
    return conjuncts.stream()
        .anyMatch(
            each ->
                each instanceof RexCall call
                    && call.getKind() == SqlKind.EQUALS
                    && call.getOperands().stream().anyMatch(left::contains)
                    && call.getOperands().stream().anyMatch(right::contains));
  }
}
