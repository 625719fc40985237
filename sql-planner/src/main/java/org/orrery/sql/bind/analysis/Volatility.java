package org.orrery.sql.bind.analysis;

import java.util.HashSet;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.PlanShuttle;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.function.FunctionDef;

/** Looks for volatile functions. */
public final class Volatility {

  /** PostgreSQL replaces these by a cast to text, so they are as mutable as that cast. */
  private static final Set<String> CASTING_TO_TEXT =
      Set.of("textanycat", "anytextcat", "quote_literal", "quote_nullable");

  private Volatility() {}

  public static boolean isVolatile(RelNode rel) {
    var search = new Search();
    rel.accept(search);
    return search.found;
  }

  public static boolean isVolatile(RexNode value) {
    var search = new Search();
    value.accept(search.expressions);
    return search.found;
  }

  /** Whether a value may be another for the same row at another time. */
  public static boolean isMutable(RexNode value) {
    boolean[] found = {false};
    value.accept(
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            found[0] |=
                switch (call.getOperator()) {
                  case PgOperator operator
                      when CASTING_TO_TEXT.contains(operator.function().name()) ->
                      call.getOperands().stream()
                          .map(each -> PgRelType.typeOf(each.getType()))
                          .anyMatch(type -> dependsOnSettings(type) || type.isDefined());
                  case PgOperator operator ->
                      operator.function().volatility() != FunctionDef.Volatility.IMMUTABLE;
                  case PgForm form when form.form() instanceof PgForm.ArrayCast(RexNode element) ->
                      isMutable(element);
                  case PgForm form when form.form() instanceof PgForm.TextCast ->
                      dependsOnSettings(PgRelType.typeOf(call.getType()))
                          || dependsOnSettings(
                              PgRelType.typeOf(call.getOperands().getFirst().getType()));
                  default -> false;
                };
            return super.visitCall(call);
          }
        });
    return found[0];
  }

  /**
   * Whether a type's text depends on settings or the catalog. Named row types do not count, unlike
   * in PostgreSQL: stored indexes and their dumps may read their text.
   */
  private static boolean dependsOnSettings(SqlType type) {
    return type == BuiltinTypes.TIMESTAMPTZ
        || type == BuiltinTypes.TIMESTAMP
        || type == BuiltinTypes.DATE
        || type == BuiltinTypes.RECORD
        || type.isArray()
        || type.name().startsWith("reg");
  }

  private static final class Search extends PlanShuttle {

    private final Set<Integer> seen = new HashSet<>();
    private boolean found;
    private final RexShuttle expressions =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            found |=
                call.getOperator() instanceof PgOperator operator
                    && operator.function().isVolatile();
            return super.visitCall(call);
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            subquery.rel.accept(Search.this);
            return super.visitSubQuery(subquery);
          }
        };

    @Override
    public RelNode visit(RelNode node) {
      if (node instanceof SharedResult shared && seen.add(shared.number())) {
        shared.definition().accept(this);
      }
      node.accept(expressions);
      return super.visit(node);
    }
  }
}
