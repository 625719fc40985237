package org.orrery.sql.exec.stream;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/**
 * The error of one row of a batch, held back until the rows before it have been passed on. A reader
 * that stops early, such as LIMIT, EXISTS or a cursor, never meets the error of a row it does not
 * need.
 *
 * <p>Cost: none until a batch fails; then its rows are computed again, one by one.
 */
public final class LateError {

  private final List<? extends Expr> expressions;
  private @Nullable OrreryException held;

  /** Serves an operator that computes these expressions. */
  public LateError(List<? extends Expr> expressions) {
    this.expressions = expressions;
  }

  /** Throws the error that is held back, if there is one. */
  public void raise() {
    if (held != null) {
      throw held;
    }
  }

  /** Forgets the error, because the operator begins again. */
  void forget() {
    held = null;
  }

  /**
   * Finds the first row that fails and holds back its error.
   *
   * @param error what computing the whole batch has raised
   * @param computation computes the expressions for the selected rows of a batch
   * @return the rows before the one that fails; at least one
   * @throws OrreryException when the first row fails, or rows must not be computed twice
   */
  public Batch rowsBefore(OrreryException error, Batch batch, Consumer<Batch> computation) {
    if (!ValueErrors.isOfValue(error) || !expressions.stream().allMatch(LateError::isRepeatable)) {
      throw error;
    }
    var positions = new int[batch.size()];
    var rows = new Batch(batch.columns(), batch.rowCount());
    for (int i = 0; i < positions.length; i++) {
      positions[i] = batch.position(i);
      rows.select(new int[] {positions[i]}, 1);
      try {
        computation.accept(rows);
      } catch (OrreryException e) {
        if (i == 0) {
          throw e;
        }
        held = e;
        rows.select(positions, i);
        return rows;
      }
    }
    throw error;
  }

  private static boolean isRepeatable(Expr expression) {
    return !Exprs.hasSubquery(expression) && !Exprs.hasEffects(expression);
  }
}
