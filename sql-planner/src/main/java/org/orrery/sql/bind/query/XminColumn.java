package org.orrery.sql.bind.query;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.catalog.WriterColumn;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.write.FormerRows;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;

/** {@code xmin}: the transaction that has written a row, by the lower half of its number. */
public final class XminColumn {

  private static final long LOWER_HALF = 0xffff_ffffL;

  /** The running transaction. */
  private static final FunctionDef CURRENT = function(3, List.of(), XminColumn::current);

  /** The one that has written a row, of a chunk and a name. */
  private static final FunctionDef OF_ROW =
      function(4, List.of(BuiltinTypes.INT8, BuiltinTypes.INT8), XminColumn::ofRows);

  private XminColumn() {}

  /** A function without a row in {@code pg_proc}. */
  private static FunctionDef function(int number, List<SqlType> arguments, ScalarKernel kernel) {
    return new FunctionDef(
        Integer.MIN_VALUE + number,
        "pg_catalog",
        "xmin",
        arguments,
        arguments.stream().map(_ -> "").toList(),
        List.of(),
        false,
        BuiltinTypes.XID,
        List.of(),
        true,
        FunctionDef.Volatility.STABLE,
        false,
        new FunctionDef.Implementation.Scalar(kernel));
  }

  /** The running transaction, which writes new rows. */
  public static RexNode current(Analysis analysis) {
    return analysis.call(CURRENT, BuiltinTypes.XID, List.of());
  }

  /** The transaction that has written a row. */
  public static RexNode of(Analysis analysis, RexNode chunk, RexNode row) {
    return analysis.call(OF_ROW, BuiltinTypes.XID, List.of(chunk, row));
  }

  private static void current(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    long number = context.session(ExecutionContext.class).transaction().number() & LOWER_HALF;
    long[] target = ((LongVector) result).values();
    for (int i = 0; i < count; i++) {
      target[selection == null ? i : selection[i]] = number;
    }
  }

  private static void ofRows(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    var rows =
        new FormerRows(
            WriterColumn.ALONE, context.session(ExecutionContext.class).transaction(), count);
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      rows.add(((LongVector) arguments[0]).getLong(row), ((LongVector) arguments[1]).getLong(row));
    }
    Vector writers = rows.read(List.of(BuiltinTypes.XID), new int[] {0})[0];
    for (int i = 0; i < count; i++) {
      result.copyFrom(writers, i, selection == null ? i : selection[i]);
    }
  }
}
