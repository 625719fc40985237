package org.orrery.sql.bind;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.FunctionScanRel;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.RecursiveUnionRel;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.algebra.SharedResult.Origin;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.rule.OneRowJoins;

/**
 * Decides which results are shared. It takes away those that only one place reads. It adds one for
 * each volatile call in FROM that reads no row around it, where a subquery or a recursion would
 * repeat the call: PostgreSQL makes it once.
 */
final class Spools {

  private Spools() {}

  static RelNode decided(Analysis analysis, RelNode rel) {
    if (analysis.spoolReferences.isEmpty() && !analysis.hasVolatileInFrom) {
      return rel;
    }
    return rel.accept(new Inliner(analysis));
  }

  private static boolean isCalledOnce(FunctionScanRel scan) {
    return Each.all(scan.calls(), Spools::readsNoRow) && Volatility.isVolatile(scan);
  }

  private static boolean readsNoRow(RexNode node) {
    return node instanceof RexCall call
        ? !(call instanceof RexSubQuery) && Each.all(call.getOperands(), Spools::readsNoRow)
        : node instanceof RexLiteral || node instanceof RexDynamicParam;
  }

  private static final class Inliner extends PlanShuttle {

    private final Analysis analysis;
    private final Map<Integer, RelNode> definitions = new HashMap<>();

    /** Whether the node at hand may run for each of many rows or rounds. */
    private boolean isRepeated;

    private final RexShuttle subqueries =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            RexSubQuery rewritten = (RexSubQuery) super.visitSubQuery(subquery);
            return rewritten.clone(visited(rewritten.rel, true));
          }
        };

    Inliner(Analysis analysis) {
      this.analysis = analysis;
    }

    @Override
    public RelNode visit(RelNode node) {
      analysis.checkCancelled();
      return switch (node) {
        case SharedResult shared -> read(shared);
        case FunctionScanRel scan when isRepeated && isCalledOnce(scan) ->
            new SharedResult(scan, analysis.nextNumber(), Origin.FENCE);
        case Correlate _, RecursiveUnionRel _ ->
            node.copy(
                node.getTraitSet(),
                List.of(visit(node.getInput(0)), visited(node.getInput(1), true)));
        default -> super.visit(node).accept(subqueries);
      };
    }

    private RelNode visited(RelNode node, boolean isThere) {
      boolean former = isRepeated;
      isRepeated = isThere;
      RelNode visited = node.accept(this);
      isRepeated = former;
      return visited;
    }

    private RelNode read(SharedResult shared) {
      RelNode definition = definitions.get(shared.number());
      if (definition == null) {
        definition = visited(shared.definition(), false);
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
