package org.orrery.sql.bind;

import java.util.HashMap;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.algebra.SharedResult.Origin;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.rule.OneRowJoins;

/** Takes away shared results that only one place reads. */
final class Spools {

  private Spools() {}

  static RelNode inlineSingle(Analysis analysis, RelNode rel) {
    if (analysis.spoolReferences.isEmpty()) {
      return rel;
    }
    return rel.accept(new Inliner(analysis));
  }

  private static final class Inliner extends PlanShuttle {

    private final Analysis analysis;
    private final Map<Integer, RelNode> definitions = new HashMap<>();
    private final RexShuttle subqueries =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            RexSubQuery rewritten = (RexSubQuery) super.visitSubQuery(subquery);
            return rewritten.clone(rewritten.rel.accept(Inliner.this));
          }
        };

    Inliner(Analysis analysis) {
      this.analysis = analysis;
    }

    @Override
    public RelNode visit(RelNode node) {
      analysis.checkCancelled();
      if (!(node instanceof SharedResult shared)) {
        return super.visit(node).accept(subqueries);
      }
      RelNode definition = definitions.get(shared.number());
      if (definition == null) {
        definition = shared.definition().accept(this);
        definitions.put(shared.number(), definition);
      }
      boolean hasReaders = analysis.spoolReferences.getOrDefault(shared.number(), 0) > 1;
      boolean isFence =
          analysis.materialized.contains(shared.number()) || Volatility.isVolatile(definition);
      return isFence || (hasReaders && !OneRowJoins.isRowOfSettings(definition))
          ? new SharedResult(definition, shared.number(), isFence ? Origin.FENCE : Origin.WRITTEN)
          : definition;
    }
  }
}
