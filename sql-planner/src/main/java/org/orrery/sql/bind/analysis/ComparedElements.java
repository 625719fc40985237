package org.orrery.sql.bind.analysis;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.function.FunctionDef;

/** Functions of arrays that compare elements, which not every type allows. */
final class ComparedElements {

  private ComparedElements() {}

  /**
   * Requires that the elements of an array are comparable, if a built-in function compares them.
   */
  static void require(Analysis analysis, FunctionDef function, List<RexNode> operands) {
    String symbol =
        switch (function.name()) {
          case "array_eq",
              "array_ne",
              "array_position",
              "array_positions",
              "array_remove",
              "array_replace",
              "arraycontains",
              "arraycontained",
              "arrayoverlap" ->
              "=";
          case "array_lt", "array_le", "array_gt", "array_ge", "btarraycmp" -> "<";
          default -> null;
        };
    if (symbol == null || !Oids.isBuiltIn(function.oid())) {
      return;
    }
    SqlType element = PgRelType.typeOf(operands.getFirst().getType()).element();
    if (element != null && !new OperatorResolver(analysis).comparesInside(symbol, element)) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "could not identify %s for type %s",
          symbol.equals("=") ? "an equality operator" : "a comparison function",
          TypeNames.format(element, -1));
    }
  }
}
