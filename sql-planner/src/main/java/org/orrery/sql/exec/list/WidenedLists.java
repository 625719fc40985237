package org.orrery.sql.exec.list;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * The input of a node, followed by what the node's expressions read of the outer rows. Work on the
 * strings of an outer row is done once for that row.
 */
final class WidenedLists implements Operator {

  /**
   * So many bytes of an outer row's array are searched in the time in which a scan passes a row.
   */
  private static final int BYTES_A_SEARCHED_ROW = 2;

  private final Operator input;
  private final int width;
  private final ListOperators operators;
  private final List<Expr> values = new ArrayList<>();

  /** The values that are arrays which each row searches. */
  private final List<Expr> searched = new ArrayList<>();

  /**
   * Computes the values for each owner; null if the input is the owners themselves, or there are no
   * values.
   */
  private final @Nullable Operator ofOwners;

  private @Nullable Batch computed;

  /** The input has {@code width} columns beside the owner. */
  WidenedLists(Operator input, int width, List<Expr> expressions, ListOperators operators) {
    this.input = input;
    this.width = width;
    this.operators = operators;
    expressions.forEach(this::note);
    this.ofOwners = isOfOwners() || values.isEmpty() ? null : operators.ofOwners(values);
  }

  private boolean isOfOwners() {
    return input instanceof OuterSlice.Owners;
  }

  private void note(Expr node) {
    if (!isOfOwners()
        && node instanceof Expr.Quantified any
        && ListExpressions.isOfOuterRow(any.array())) {
      values.add(any.array());
      searched.add(any.array());
      note(any.operand());
    } else if (node instanceof Expr.Outer outer
        ? operators.slice().provide(outer)
        : !isOfOwners() && ListExpressions.isOuterWork(node)) {
      if (!values.contains(node)) {
        values.add(node);
      }
    } else {
      Exprs.children(node).forEach(this::note);
    }
  }

  Operator rows() {
    return values.isEmpty() ? input : this;
  }

  List<SqlType> outerTypes() {
    return Exprs.types(values);
  }

  List<Expr.Call> moved(List<Expr.Call> calls) {
    return Each.mapped(
        calls,
        call ->
            new Expr.Call(
                call.function(), Each.mapped(call.arguments(), this::moved), call.type()));
  }

  /** An expression over these rows. The other side of a join follows the outer values. */
  Expr moved(Expr node) {
    int place = values.indexOf(node);
    if (place >= 0) {
      return new Expr.Input(1 + width + place, node.type());
    }
    Expr whole = Exprs.withChildren(node, Each.mapped(Exprs.children(node), this::moved));
    return switch (whole) {
      case Expr.Input(int index, var type) ->
          new Expr.Input(1 + index + (index < width ? 0 : values.size()), type);
      case Expr.Subquery subquery when operators.isNested(subquery) ->
          NestedSubquery.capturing(subquery, ListOperators.OWNER);
      default -> whole;
    };
  }

  @Override
  public @Nullable Batch next() {
    Batch rows = input.next();
    if (rows == null) {
      return null;
    }
    OuterSlice slice = operators.slice();
    computed = computed == null && ofOwners != null ? slice.valuesOf(ofOwners) : computed;
    long[] owners = OuterSlice.owners(rows);
    var places = new int[rows.rowCount()];
    for (int i = 0; i < rows.size(); i++) {
      places[rows.position(i)] = (int) owners[rows.position(i)];
    }
    Vector[] columns = Arrays.copyOf(rows.columns(), 1 + width + values.size());
    for (int i = 0; i < values.size(); i++) {
      columns[1 + width + i] =
          computed == null
              ? slice.picked((Expr.Outer) values.get(i), places)
              : VectorCopy.picked(computed.column(i), places, places.length);
    }
    for (Expr array : searched) {
      slice.searched(
          bytes((BytesVector) columns[1 + width + values.indexOf(array)], rows)
              / BYTES_A_SEARCHED_ROW);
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

  @Override
  public boolean rewind() {
    computed = null;
    return input.rewind() && (ofOwners == null || ofOwners.rewind());
  }

  @Override
  public void close() {
    computed = null;
    input.close();
    if (ofOwners != null) {
      ofOwners.close();
    }
  }
}
