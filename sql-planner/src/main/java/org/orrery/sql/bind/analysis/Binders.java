package org.orrery.sql.bind.analysis;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;

/**
 * The ways back up from a part of a statement to a larger kind of part. SQL nests both ways: a
 * conversion runs a domain's check, an expression holds a query, and WITH holds a write.
 */
public interface Binders {

  /** Binds an expression that is no part of a select list. */
  Bound expression(Scope scope, Clause clause, Expression expression);

  /** Binds a call of the function that a name means for these arguments. */
  Bound.Value call(Analysis analysis, List<String> name, List<Bound> arguments);

  /** Binds a query, which sees the names of {@code outer}. */
  BoundQuery query(Analysis analysis, SelectStatement query, @Nullable Scope outer);

  /** Binds INSERT, UPDATE or DELETE with the rules that it fires. */
  BoundQuery write(Analysis analysis, PreparableStatement write, @Nullable Scope outer);
}
