package org.orrery.sql.exec.derived;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;

/** The conjuncts of a scan, each of which may begin a {@link Derivation}. One thread. */
public final class DerivedConditions {
  private final List<Expr> conjuncts;
  private final ExpressionCompiler compiler;
  private final List<int[]> strings;
  private final @Nullable Evaluator[] tests;
  private final Derivation derivation = new Derivation();

  public DerivedConditions(List<Expr> conjuncts, ExpressionCompiler compiler) {
    this.conjuncts = conjuncts;
    this.compiler = compiler;
    this.strings = Each.mapped(conjuncts, each -> Derivation.stringsOf(List.of(each)));
    this.tests = new @Nullable Evaluator[conjuncts.size()];
  }

  /** Turns to the next block. */
  public void begin(Batch batch, Derivation.Source source) {
    derivation.begin(batch, source);
  }

  /** A conjunct's evaluator, which loads its columns itself; null until this {@link #takesOver}. */
  public @Nullable Evaluator test(int conjunct) {
    return tests[conjunct];
  }

  /** Makes a conjunct's {@link #test} if its columns in the block show that this pays. */
  public boolean takesOver(int conjunct, Batch batch) {
    if (derivation.pays(batch, strings.get(conjunct))) {
      tests[conjunct] = derivation.compiler(compiler).compile(conjuncts.get(conjunct));
    }
    return tests[conjunct] != null;
  }
}
