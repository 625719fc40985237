package org.orrery.sql.bind.analysis;

import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;

/** Binds expressions that the catalog keeps as SQL text; their errors have no position. */
public final class CatalogExpressions {

  private CatalogExpressions() {}

  /** A DEFAULT or a function's default argument. */
  public static Bound bindDefault(Analysis analysis, String sql) {
    return ofCatalog(analysis, () -> bindDefault(analysis, ExpressionSql.parse(sql)));
  }

  /** Binds a default as it is written in a statement. */
  public static Bound bindDefault(Analysis analysis, Expression expression) {
    return analysis.binders.expression(Scope.inside(analysis, null), Clause.DEFAULT, expression);
  }

  public static Bound bind(Scope scope, Clause clause, String sql) {
    return ofCatalog(
        scope.analysis,
        () -> scope.analysis.binders.expression(scope, clause, ExpressionSql.parse(sql)));
  }

  /**
   * Binds text that the catalog keeps. Whatever is stored is bound here, so that names in it mean
   * the same whoever reads it.
   */
  public static <T> T ofCatalog(Analysis analysis, Supplier<T> binding) {
    return analysis.ofCatalog(() -> OrreryException.withoutPosition(binding));
  }
}
