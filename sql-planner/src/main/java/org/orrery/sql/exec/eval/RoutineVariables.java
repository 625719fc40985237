package org.orrery.sql.exec.eval;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExpandedArray;

/** The variables of a routine that are an expression's parameters. */
public interface RoutineVariables {

  /** An evaluator of a variable's whole value. */
  Evaluator value(int parameter);

  /** The array that a variable has when an expression runs; null for NULL. */
  @Nullable ExpandedArray array(int parameter);
}
