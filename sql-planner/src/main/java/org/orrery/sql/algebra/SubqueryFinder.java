package org.orrery.sql.algebra;

import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexVisitorImpl;
import org.jspecify.annotations.Nullable;

/** Finds subqueries in expressions, as the binder makes them and as they are after planning. */
public final class SubqueryFinder extends RexVisitorImpl<Void> {

  private boolean isFound;

  private SubqueryFinder() {
    super(true);
  }

  /** Whether an expression has a subquery. */
  public static boolean hasSubquery(RexNode expression) {
    var finder = new SubqueryFinder();
    expression.accept(finder);
    return finder.isFound;
  }

  @Override
  public @Nullable Void visitSubQuery(RexSubQuery subquery) {
    isFound = true;
    return null;
  }

  @Override
  public Void visitCall(RexCall call) {
    isFound |= call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Subquery;
    return super.visitCall(call);
  }
}
