package org.orrery.sql.bind.analysis;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;

/** A resolved call with its arguments converted. */
public record ResolvedCall(
    FunctionDef function,
    List<RexNode> arguments,
    SqlType type,
    List<OutputColumn> outputs,
    @Nullable SqlType domain) {
  /** A call whose result is of no domain. */
  public ResolvedCall(
      FunctionDef function, List<RexNode> arguments, SqlType type, List<OutputColumn> outputs) {
    this(function, arguments, type, outputs, null);
  }
}
