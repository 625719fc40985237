package org.orrery.sql.rule;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PlanShuttle;

/** Finds and replaces what a subquery reads of its outer row. */
public final class OuterValues {

  /** In the place of a correlation: any row around what is looked at. */
  public static final int OF_ANY = -2;

  private OuterValues() {}

  /** Number of the captured value a node is, or -1. */
  public static int captured(RexNode node, int correlation) {
    return node instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.Outer(int of, int index)
            && of == correlation
        ? index
        : -1;
  }

  public static boolean isReadBy(RexNode node, int correlation) {
    var finder = new Finder(correlation);
    node.accept(finder);
    return finder.hasFound();
  }

  public static boolean isReadBy(RelNode node, int correlation) {
    var finder = new Finder(correlation);
    node.accept(finder.plans());
    return finder.hasFound();
  }

  /** The correlations of the rows around a plan that it reads. */
  static Set<Integer> correlationsAround(RelNode node) {
    var finder = new Finder(OF_ANY);
    node.accept(finder.plans());
    finder.read.removeAll(finder.bound);
    return finder.read;
  }

  /** The columns of an outer row that a plan reads. */
  static ImmutableBitSet columnsReadBy(RelNode node, int correlation) {
    var finder = new Finder(correlation);
    node.accept(finder.plans());
    return finder.columns.build();
  }

  /** A plan that reads the columns of an outer row at other places. */
  static RelNode moved(RelNode plan, int correlation, IntUnaryOperator places) {
    RexBuilder rex = plan.getCluster().getRexBuilder();
    var values =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall given) {
            var call = (RexCall) super.visitCall(given);
            PgForm.Form moved =
                switch (call.getOperator() instanceof PgForm form ? form.form() : null) {
                  case PgForm.Outer(int of, int index) when of == correlation ->
                      new PgForm.Outer(of, places.applyAsInt(index));
                  case PgForm.Subquery(var kind, RelNode inner, int own, var operators) ->
                      new PgForm.Subquery(kind, moved(inner, correlation, places), own, operators);
                  case null, default -> null;
                };
            return moved == null
                ? call
                : rex.makeCall(
                    call.getType(), new PgForm(moved, call.getType()), call.getOperands());
          }
        };
    return plan.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return visitChildren(node).accept(values);
          }
        });
  }

  /** Whether running a plan again gives the same rows. */
  public static boolean isRepeatable(RelNode node) {
    var finder = new Finder(-1);
    node.accept(finder.plans());
    return !finder.isVolatile;
  }

  /**
   * An expression with the values themselves in the place of captured ones; null when a subquery in
   * it captures them too.
   */
  public static @Nullable RexNode replaced(RexNode node, int correlation, List<RexNode> values) {
    var finder = new Finder(correlation);
    node.accept(finder);
    if (finder.isFoundBelow) {
      return null;
    }
    return node.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            int index = captured(call, correlation);
            return index < 0 ? super.visitCall(call) : values.get(index);
          }
        });
  }

  private static final class Finder extends RexShuttle {
    private final int correlation;
    private final ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
    private int depth;
    private boolean isFound;
    private boolean isFoundBelow;
    private boolean isVolatile;

    /** Correlations that are read, and rows that are bound within what is looked at. */
    private final Set<Integer> read = new HashSet<>();

    private final Set<Integer> bound = new HashSet<>();

    Finder(int correlation) {
      this.correlation = correlation;
    }

    boolean hasFound() {
      return correlation == OF_ANY ? !bound.containsAll(read) : isFound || isFoundBelow;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      if (captured(call, correlation) >= 0) {
        columns.set(captured(call, correlation));
        isFound |= depth == 0;
        isFoundBelow |= depth > 0;
      }
      isVolatile |= !call.getOperator().isDeterministic();
      if (call.getOperator() instanceof PgForm form
          && form.form() instanceof PgForm.Outer(int of, int _)) {
        read.add(of);
      }
      if (call.getOperator() instanceof PgForm form
          && form.form() instanceof PgForm.Subquery subquery) {
        bound.add(subquery.correlation());
        depth++;
        subquery.plan().accept(plans());
        depth--;
      }
      return super.visitCall(call);
    }

    PlanShuttle plans() {
      return new PlanShuttle() {
        @Override
        public RelNode visit(RelNode node) {
          if (node instanceof LogicalCorrelate correlate) {
            bound.add(correlate.getCorrelationId().getId());
          }
          node.accept(Finder.this);
          return super.visit(node);
        }
      };
    }
  }
}
