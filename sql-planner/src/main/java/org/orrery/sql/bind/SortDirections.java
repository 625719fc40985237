package org.orrery.sql.bind;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.SortItem;

/** ASC, DESC, USING and NULLS FIRST of a sort item. */
final class SortDirections {

  private SortDirections() {}

  /** A direction with its place of NULLs. */
  record Direction(boolean isDescending, boolean nullsFirst) {}

  /** Whether texts are sorted by their bytes, whatever their collation is. */
  static boolean isBytewise(SortItem item) {
    var using = item.using();
    return using != null && using.symbol().startsWith("~");
  }

  /** The direction for values of a type, which must have an order. */
  static Direction of(OperatorResolver operators, SortItem item, SqlType type, int position) {
    boolean isDescending = item.direction() == SortItem.Direction.DESC;
    var using = item.using();
    if (using != null) {
      OperatorDef operator = operators.resolve(using, type, type, item.position()).operator();
      if (operator.isUsers() || !List.of("<", "~<~", ">", "~>~").contains(using.symbol())) {
        throw OrreryException.of(
                SqlState.WRONG_OBJECT_TYPE,
                "operator %s is not a valid ordering operator",
                using.symbol())
            .withHint(
                "Ordering operators must be \"<\" or \">\" members of btree operator families.")
            .at(item.position());
      }
      isDescending = using.symbol().contains(">");
    }
    operators.requireOrdering(type, position);
    boolean nullsFirst =
        switch (item.nulls()) {
          case FIRST -> true;
          case LAST -> false;
          case DEFAULT -> isDescending;
        };
    return new Direction(isDescending, nullsFirst);
  }
}
