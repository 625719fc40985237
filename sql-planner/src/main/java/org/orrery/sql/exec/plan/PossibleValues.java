package org.orrery.sql.exec.plan;

import org.orrery.sql.function.FunctionDef;

/**
 * Marks a kernel that lists the values which a column may have, for a bound of a scan. Where they
 * are too many, it gives an empty list, which bounds nothing.
 */
public interface PossibleValues {

  /** Whether an expression is the call of such a kernel. */
  static boolean areListedBy(Expr value) {
    return value instanceof Expr.Call call
        && call.function().implementation()
            instanceof FunctionDef.Implementation.Scalar(PossibleValues _);
  }
}
