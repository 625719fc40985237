package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;

/** The input of a node, followed by the columns of outer rows that the node's expressions read. */
final class WidenedLists {

  /**
   * So many bytes of an outer row's array are searched in the time in which a scan passes a row.
   */
  private static final int BYTES_A_SEARCHED_ROW = 2;

  private final Operator input;
  private final int width;
  private final ListOperators operators;
  private final List<Expr.Outer> values = new ArrayList<>();

  /** The places of the values that make arrays which each row searches. */
  private final BitSet searched = new BitSet();

  /** The input has {@code width} columns beside the owner. */
  WidenedLists(Operator input, int width, List<Expr> expressions, ListOperators operators) {
    this.input = input;
    this.width = width;
    this.operators = operators;
    expressions.forEach(each -> note(each, false));
  }

  private void note(Expr node, boolean isSearched) {
    if (node instanceof Expr.Outer outer && operators.slice().provide(outer)) {
      if (!values.contains(outer)) {
        values.add(outer);
      }
      if (isSearched) {
        searched.set(values.indexOf(outer));
      }
    } else if (node instanceof Expr.Quantified any) {
      note(any.operand(), isSearched);
      note(any.array(), true);
    } else {
      Exprs.children(node).forEach(each -> note(each, isSearched));
    }
  }

  Operator rows() {
    return values.isEmpty() ? input : new ChangedBatches(input, this::widened);
  }

  List<SqlType> outerTypes() {
    return Exprs.types(values);
  }

  List<Expr.Call> moved(List<Expr.Call> calls) {
    return Each.mapped(calls, call -> (Expr.Call) moved(call, true));
  }

  /** An expression over these rows. The other side of a join follows the outer columns. */
  Expr moved(Expr node) {
    return moved(node, input instanceof OuterSlice.Owners);
  }

  /** {@code isOnce} says that it is computed once for each owner anyway. */
  private Expr moved(Expr node, boolean isOnce) {
    if (!isOnce && ListExpressions.isOuterWork(node)) {
      return operators.onceAnOwner(moved(node, true));
    }
    Expr whole =
        Exprs.withChildren(node, Each.mapped(Exprs.children(node), each -> moved(each, isOnce)));
    return switch (whole) {
      case Expr.Input(int index, var type) ->
          new Expr.Input(1 + index + (index < width ? 0 : values.size()), type);
      case Expr.Outer outer when values.contains(outer) ->
          new Expr.Input(1 + width + values.indexOf(outer), outer.type());
      case Expr.Subquery subquery when operators.isNested(subquery) ->
          NestedSubquery.capturing(subquery, ListOperators.OWNER);
      default -> whole;
    };
  }

  private Batch widened(Batch rows) {
    long[] owners = OuterSlice.owners(rows);
    var places = new int[rows.rowCount()];
    for (int i = 0; i < rows.size(); i++) {
      places[rows.position(i)] = (int) owners[rows.position(i)];
    }
    Vector[] columns = Arrays.copyOf(rows.columns(), 1 + width + values.size());
    for (int i = 0; i < values.size(); i++) {
      columns[1 + width + i] = operators.slice().picked(values.get(i), places);
      if (searched.get(i) && columns[1 + width + i] instanceof BytesVector arrays) {
        operators.slice().searched(bytes(arrays, rows) / BYTES_A_SEARCHED_ROW);
      }
    }
    return OuterSlice.like(rows, columns);
  }

  private static long bytes(BytesVector arrays, Batch rows) {
    long bytes = 0;
    int[] lengths = arrays.lengths();
    for (int i = 0; i < rows.size(); i++) {
      bytes += arrays.isNull(rows.position(i)) ? 0 : lengths[rows.position(i)];
    }
    return bytes;
  }
}
