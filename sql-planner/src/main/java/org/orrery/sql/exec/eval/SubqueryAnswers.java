package org.orrery.sql.exec.eval;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.aggregate.ArraysState;

/** Makes the value of a subquery of its rows, however these were found. */
public final class SubqueryAnswers {

  private final Expr.Subquery subquery;
  private final ExecutionContext context;
  private final List<SqlType> types;
  private @Nullable ScalarKernel comparison;

  public SubqueryAnswers(Expr.Subquery subquery, ExecutionContext context) {
    this.subquery = subquery;
    this.context = context;
    this.types = subquery.plan().types();
  }

  /** Whether {@link #answerAll} serves a subquery: any but IN of several columns. */
  public static boolean takeLists(Expr.Subquery subquery) {
    return subquery.operands().size() <= 1;
  }

  /** Which rows of a subquery decide its value. */
  public static Subplans.Need need(Expr.Subquery subquery) {
    return switch (subquery.kind()) {
      case SCALAR, ARRAY -> Subplans.Need.ALL_ROWS;
      case ANY, ALL -> Subplans.Need.FIRST_ROWS;
      case EXISTS -> Subplans.Need.ANY_ROW;
    };
  }

  /** Sets what some lists say for the outer rows that a batch selects, one for each. */
  public void answerAll(RowLists found, Vector[] compared, Batch outer, Vector result) {
    if (subquery.isByKey()) {
      var sought = new Batch(compared, outer.rowCount());
      sought.select(outer.selection(), outer.size());
      members(sought, found, (LongVector) result);
      return;
    }
    for (int i = 0; i < found.count(); i++) {
      int row = outer.position(i);
      switch (subquery.kind()) {
        case SCALAR -> scalar(found.rows(), found.start(i), found.size(i), row, result);
        case EXISTS -> ((LongVector) result).setLong(row, Math.min(1, found.size(i)));
        case ANY, ALL, ARRAY -> list(found.values(i), found.size(i), compared, row, result);
      }
    }
  }

  /** Sets what the subquery's rows say for one outer row, unless a hash table of them does. */
  void answer(RowStore rows, Vector[] compared, int row, Vector result) {
    switch (subquery.kind()) {
      case SCALAR -> scalar(rows, 0, rows.rowCount(), row, result);
      case EXISTS -> result.set(row, rows.rowCount() > 0 ? 1L : 0L);
      case ANY, ALL, ARRAY -> list(column(rows), rows.rowCount(), compared, row, result);
    }
  }

  /** The same from the rows that were found for the keys of the selected outer rows. */
  void answerByKeys(
      Subplans.Keyed found,
      int[] keys,
      Vector[] compared,
      int @Nullable [] selection,
      int count,
      Vector result) {
    if (subquery.kind() == Expr.Subquery.Kind.SCALAR) {
      scalars(found, keys, selection, count, result);
    } else {
      lists(found, keys, compared, selection, count, result);
    }
  }

  /** IN of one column, where each operand has a list of its own. */
  private static void members(Batch operands, RowLists lists, LongVector result) {
    RowStore values = lists.rows();
    var table = new KeyTable(values.types());
    var wanted = new int[operands.size()];
    table.assign(operands.columns(), operands.selection(), wanted.length, wanted);
    int[] found = lists.numbersIn(table, List.of(0));
    for (int list = 0; list < wanted.length; list++) {
      int position = operands.position(list);
      boolean isFound = false;
      boolean hasNull = false;
      for (int row = lists.start(list), end = row + lists.size(list);
          row < end && !isFound;
          row++) {
        boolean isUnknown =
            values.columnOf(row, 0).isNull(RowStore.positionOf(row))
                || operands.column(0).isNull(position);
        hasNull |= isUnknown;
        isFound = !isUnknown && found[row] == wanted[list];
      }
      result.setLong(position, isFound ? 1 : 0);
      if (hasNull && !isFound) {
        result.setNull(position);
      }
    }
  }

  private static void scalars(
      Subplans.Keyed found, int[] keys, int @Nullable [] selection, int count, Vector result) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      int first = found.first(keys[i]);
      if (first == Subplans.Keyed.NONE) {
        result.setNull(row);
      } else if (found.next(first) != Subplans.Keyed.NONE) {
        throw severalRows();
      } else {
        result.copyFrom(found.rows().columnOf(first, 0), RowStore.positionOf(first), row);
      }
    }
  }

  private void lists(
      Subplans.Keyed found,
      int[] keys,
      Vector[] compared,
      int @Nullable [] selection,
      int count,
      Vector result) {
    PhysicalKind kind = types.getFirst().kind();
    for (int i = 0; i < count; i++) {
      context.checkCancelled();
      int size = 0;
      for (int at = found.first(keys[i]); at != Subplans.Keyed.NONE; at = found.next(at)) {
        size++;
      }
      Vector values = Vector.allocate(kind, size);
      for (int at = found.first(keys[i]), n = 0; n < size; at = found.next(at), n++) {
        values.copyFrom(found.rows().columnOf(at, 0), RowStore.positionOf(at), n);
      }
      list(values, size, compared, selection == null ? i : selection[i], result);
    }
  }

  /** Sets what ARRAY, ANY or ALL makes of the subquery's values for one row. */
  private void list(Vector values, int count, Vector[] compared, int row, Vector result) {
    if (subquery.kind() == Expr.Subquery.Kind.ARRAY) {
      array(values, count, result, row);
    } else {
      result.set(row, quantified(values, count, compared[0], row));
    }
  }

  /** Sets a row to the one value of {@code count} rows from {@code first} on. */
  static void scalar(RowStore rows, int first, int count, int row, Vector result) {
    if (count > 1) {
      throw severalRows();
    }
    if (count == 0) {
      result.setNull(row);
    } else {
      result.copyFrom(rows.columnOf(first, 0), RowStore.positionOf(first), row);
    }
  }

  private static OrreryException severalRows() {
    return OrreryException.of(
        SqlState.CARDINALITY_VIOLATION,
        "more than one row returned by a subquery used as an expression");
  }

  private @Nullable Long quantified(Vector values, int count, Vector compared, int row) {
    SqlType operandType = subquery.operands().getFirst().type();
    if (comparison == null) {
      SqlType type = types.getFirst();
      comparison = ExpressionCompiler.kernel(subquery.operators().getFirst(), operandType, type);
    }
    return QuantifiedComparison.quantify(
        context,
        comparison,
        subquery.operators().getFirst().isStrict(),
        operandType,
        compared,
        row,
        values,
        count,
        subquery.kind() == Expr.Subquery.Kind.ALL);
  }

  private void array(Vector values, int count, Vector result, int row) {
    SqlType type = types.getFirst();
    if (type == subquery.type()) {
      ArraysState.store(type, values, count, result, row);
    } else {
      ArrayValue.of(Objects.requireNonNull(subquery.type().element()), values, count)
          .store((BytesVector) result, row);
    }
  }

  private static Vector column(RowStore rows) {
    if (rows.rowCount() <= Batch.ROWS_MAX && rows.rowCount() > 0) {
      return rows.column(0, 0);
    }
    Vector all = Vector.allocate(rows.types().getFirst().kind(), rows.rowCount());
    for (int i = 0; i < rows.rowCount(); i++) {
      all.copyFrom(rows.columnOf(i, 0), RowStore.positionOf(i), i);
    }
    return all;
  }
}
