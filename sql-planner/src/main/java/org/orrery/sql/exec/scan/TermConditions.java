package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermQueries;
import org.orrery.data.term.TermQuery;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.function.text.SimilarityLimit;
import org.orrery.storage.api.ScanRequest.TermCondition;

/** Turns what a scan asks of indexes by terms into queries when execution starts. */
final class TermConditions {

  private TermConditions() {}

  /** The queries; null when an operand is NULL, so that no row can match. */
  static @Nullable List<TermCondition> of(List<TermBound> bounds, Operators factory) {
    var conditions = new ArrayList<TermCondition>();
    for (int number = 0; number < bounds.size(); number++) {
      TermBound bound = bounds.get(number);
      Expr test = bound.test();
      if (test != null && !Objects.equals(valueOf(test, factory), 1L)) {
        continue;
      }
      Object value = valueOf(bound.value(), factory);
      if (value == null) {
        return null;
      }
      double share =
          bound.kind() == TermKind.TRIGRAMS
              ? SimilarityLimit.of(bound.operator()).in(factory.context())
              : 0;
      TermQuery query =
          bound.isAny()
              ? ofAny(bound, (byte[]) value, share)
              : TermQueries.of(bound.kind(), bound.operator(), bound.value().type(), value, share);
      if (query != null) {
        boolean isExact = !bound.isAny() && TermQueries.isExact(bound.kind(), value);
        long proof = isExact ? proof(number) : 0;
        conditions.add(new TermCondition(bound.column(), bound.kind(), query, proof));
      }
    }
    return conditions;
  }

  private static long proof(int number) {
    return number < Long.SIZE ? 1L << number : 0;
  }

  /**
   * The {@link TermCondition#proof} that says what a conjunct of a scan's filter says; 0 for none.
   * The scan may have other columns than when its bounds were found.
   */
  static long proofOf(Expr conjunct, PhysicalPlan.TableScan scan) {
    List<TermBound> bounds = scan.indexes().asked().terms();
    for (int number = 0; number < bounds.size(); number++) {
      TermBound bound = bounds.get(number);
      if (conjunct instanceof Expr.Call(var function, List<Expr> sides, var _)
          && bound.condition() instanceof Expr.Call asked
          && function.equals(asked.function())) {
        int place = sides.indexOf(bound.value());
        if (place >= 0 && isColumn(sides.get(1 - place), bound.column(), scan)) {
          return proof(number);
        }
      }
    }
    return 0;
  }

  private static boolean isColumn(Expr value, int position, PhysicalPlan.TableScan scan) {
    IntUnaryOperator columns = i -> i < scan.columns().size() ? scan.columns().get(i) : -1;
    return value instanceof Expr.Input(int index, var _)
        ? columns.applyAsInt(index) == position
        : Each.any(
            scan.indexes().kept(), kept -> kept.column() == position && kept.is(value, columns));
  }

  private static @Nullable Object valueOf(Expr known, Operators factory) {
    return factory.expressions().valueOf(known);
  }

  /** The query for the rows that match any element of an array; null when any row may. */
  private static @Nullable TermQuery ofAny(TermBound bound, byte[] array, double share) {
    SqlType type = Objects.requireNonNull(bound.value().type().element());
    var queries = new ArrayList<@Nullable TermQuery>();
    for (Object element : ScanBounds.elements(bound.value().type(), array)) {
      queries.add(TermQueries.of(bound.kind(), bound.operator(), type, element, share));
    }
    return TermQuery.any(queries);
  }
}
