package org.orrery.sql.bind.expression;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.UsersOrder;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.SortItem;

/** ASC, DESC, USING and NULLS FIRST of a sort item. */
public final class SortDirections {

  private SortDirections() {}

  /**
   * A direction with its place of NULLs.
   *
   * @param using the order of the operator after USING; null when it is the type's own
   */
  public record Direction(boolean isDescending, boolean nullsFirst, @Nullable UsersOrder using) {
    public static final Direction ASCENDING = new Direction(false, false, null);

    /** What is sorted in the place of a value. */
    RexNode key(Analysis analysis, RexNode value) {
      return using == null ? value : using.key(analysis, value);
    }
  }

  /** Whether texts are sorted by their bytes, whatever their collation is. */
  public static boolean isBytewise(SortItem item) {
    var using = item.using();
    return using != null && using.symbol().startsWith("~");
  }

  /** The direction for values of a type, which must have an order. */
  public static Direction of(Analysis analysis, SortItem item, SqlType type) {
    var operators = new OperatorResolver(analysis);
    boolean isDescending = item.direction() == SortItem.Direction.DESC;
    var using = item.using();
    UsersOrder order = null;
    if (using != null) {
      OperatorDef operator = operators.resolve(using, type, type, item.position()).operator();
      isDescending = using.symbol().contains(">");
      if (operator.isUsers() || !List.of("<", "~<~", ">", "~>~").contains(using.symbol())) {
        UsersOrder.Directed directed = directed(analysis, operator, item.position());
        order = directed.order();
        isDescending = directed.isDescending();
        if (operator.isUsers() && analysis.storedNames != null) {
          analysis.storedNames.noteOrder(using, operator);
        }
      }
    }
    if (order == null) {
      operators.requireOrdering(type, item.expression().position());
    }
    boolean nullsFirst =
        switch (item.nulls()) {
          case FIRST -> true;
          case LAST -> false;
          case DEFAULT -> isDescending;
        };
    return new Direction(isDescending, nullsFirst, order);
  }

  private static UsersOrder.Directed directed(
      Analysis analysis, OperatorDef operator, int position) {
    UsersOrder.Directed directed = UsersOrder.of(analysis, operator);
    if (directed == null) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "operator %s is not a valid ordering operator",
              operator.name())
          .withHint("Ordering operators must be \"<\" or \">\" members of btree operator families.")
          .at(position);
    }
    return directed;
  }
}
