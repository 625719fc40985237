package org.orrery.sql.exec.derived;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.DeferredInput;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.storage.api.DerivedValues;

/** The input of an operator whose expressions may begin a {@link Derivation}. One thread. */
public final class DerivingInput implements Derivation.Source {
  private final Operator input;
  private final Supplier<List<Expr>> expressions;
  private int rowsBefore = DeferredInput.ROWS_BEFORE;
  private int[] strings = {};
  private @Nullable Derivation derivation;
  private @Nullable Batch last;

  /** An input over which these expressions are computed. */
  public DerivingInput(Operator input, Supplier<List<Expr>> expressions) {
    this.input = input;
    this.expressions = expressions;
  }

  /**
   * Turns to the input's next batch. True once at most: the operator then takes the {@link
   * #compiler}, and has the input defer its columns.
   */
  public boolean beginsAt(Batch batch) {
    if (derivation == null) {
      rowsBefore -= batch.rowCount();
      if (rowsBefore > 0) {
        return false;
      }
      derivation = new Derivation();
      strings = Derivation.stringsOf(expressions.get());
    }
    last = batch;
    derivation.begin(batch, this);
    boolean begins = derivation.pays(batch, strings);
    strings = begins ? new int[0] : strings;
    return begins;
  }

  /** A compiler whose evaluators complete the columns that they need. */
  public ExpressionCompiler compiler(ExpressionCompiler plain) {
    return Objects.requireNonNull(derivation).compiler(plain);
  }

  @Override
  public @Nullable DerivedValues derived(int column) {
    return input.derived(column);
  }

  @Override
  public void load(int column) {
    var asked = new BitSet();
    asked.set(column);
    input.complete(Objects.requireNonNull(last), asked);
  }
}
