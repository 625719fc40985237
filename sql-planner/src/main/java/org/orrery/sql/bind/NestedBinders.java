package org.orrery.sql.bind;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Binders;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.QueryBinder;
import org.orrery.sql.bind.write.RuleBinder;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;

/** Hands each nested part of a statement to the binder of its kind. */
enum NestedBinders implements Binders {
  INSTANCE;

  @Override
  public Bound expression(Scope scope, Clause clause, Expression expression) {
    return ExpressionBinder.plain(scope, clause).bind(expression);
  }

  @Override
  public Bound.Value call(Analysis analysis, List<String> name, List<Bound> arguments) {
    return ExpressionBinder.plain(Scope.inside(analysis, null), Clause.SELECT)
        .calls()
        .invoke(name, arguments, OrreryException.NO_POSITION);
  }

  @Override
  public BoundQuery query(Analysis analysis, SelectStatement query, @Nullable Scope outer) {
    return new QueryBinder(analysis).bind(query, outer).finish();
  }

  @Override
  public BoundQuery write(Analysis analysis, PreparableStatement write, @Nullable Scope outer) {
    return RuleBinder.bind(analysis, write, outer);
  }
}
