package org.orrery.sql.exec.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.sql.exec.Lab.INT;
import static org.orrery.sql.exec.Lab.TEXT;
import static org.orrery.sql.exec.Lab.in;
import static org.orrery.sql.exec.Lab.lit;
import static org.orrery.sql.exec.Lab.op;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

class ConditionOrderTest {
  private static final Expr SEARCH = op(in(0, TEXT), "~~", lit(TEXT, "%timeout%"));
  private static final Expr COMPARISON = op(in(1, INT), "<>", lit(200));

  private final Batch block = Lab.batch(List.of(TEXT, INT), List.of("a long line of a log|200"));

  @Test
  void aComparisonPassesASearch() {
    assertThat(settled(SEARCH, COMPARISON)).containsExactly(COMPARISON, SEARCH);
  }

  @Test
  void aSearchInCodesKeepsItsPlace() {
    ((BytesVector) block.column(0)).setConstant(new Dictionary(new byte[20], new int[] {0, 20}), 1);

    assertThat(settled(SEARCH, COMPARISON)).containsExactly(SEARCH, COMPARISON);
  }

  @Test
  void aDivisionStaysBehindItsGuard() {
    Expr division = op(op(lit(1), "/", in(1, INT)), ">", lit(0));

    assertThat(settled(SEARCH, division)).containsExactly(SEARCH, division);
  }

  private List<Expr> settled(Expr... conjuncts) {
    var order = new ConditionOrder(List.of(conjuncts));
    for (int blocks = 0; blocks < 100; blocks++) {
      boolean isWeighed = order.beginBlock();
      for (int i = 0; isWeighed && i < conjuncts.length; i++) {
        order.weigh(i, block, Exprs.inputs(conjuncts[i]).stream().mapToInt(each -> each).toArray());
      }
    }
    return IntStream.range(0, conjuncts.length)
        .mapToObj(place -> conjuncts[order.at(place)])
        .toList();
  }
}
