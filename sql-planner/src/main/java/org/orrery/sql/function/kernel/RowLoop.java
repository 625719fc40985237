package org.orrery.sql.function.kernel;

import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleToLongFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;

/**
 * The loop of a kernel around a function of one row. Each is a class without state or lambdas, so
 * that {@link LoopKernel} can copy it.
 *
 * @param <F> the function
 */
interface RowLoop<F> {
  /** As {@link org.orrery.sql.function.ScalarKernel#evaluate}. */
  void run(
      F function,
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result);

  final class Rows implements RowLoop<Kernels.RowFunction> {
    @Override
    public void run(
        Kernels.RowFunction function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        function.evaluate(context, arguments, row, result);
        CancelCheck.ifLong(context, result, row);
      }
    }
  }

  final class Test implements RowLoop<Kernels.RowPredicate> {
    @Override
    public void run(
        Kernels.RowPredicate function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.test(context, arguments, row) ? 1 : 0;
      }
    }
  }

  final class ToLong implements RowLoop<Kernels.RowToLong> {
    @Override
    public void run(
        Kernels.RowToLong function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.apply(context, arguments, row);
      }
    }
  }

  final class ToDouble implements RowLoop<Kernels.RowToDouble> {
    @Override
    public void run(
        Kernels.RowToDouble function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      double[] target = ((DoubleVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.apply(context, arguments, row);
      }
    }
  }

  final class OfLong implements RowLoop<LongUnaryOperator> {
    @Override
    public void run(
        LongUnaryOperator function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      long[] a = ((LongVector) arguments[0]).values();
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.applyAsLong(a[row]);
      }
    }
  }

  final class OfLongs implements RowLoop<LongBinaryOperator> {
    @Override
    public void run(
        LongBinaryOperator function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      long[] a = ((LongVector) arguments[0]).values();
      long[] b = ((LongVector) arguments[1]).values();
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.applyAsLong(a[row], b[row]);
      }
    }
  }

  final class OfDouble implements RowLoop<DoubleUnaryOperator> {
    @Override
    public void run(
        DoubleUnaryOperator function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      double[] a = ((DoubleVector) arguments[0]).valuesToRead();
      double[] target = ((DoubleVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.applyAsDouble(a[row]);
      }
    }
  }

  final class OfDoubles implements RowLoop<DoubleBinaryOperator> {
    @Override
    public void run(
        DoubleBinaryOperator function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      double[] a = ((DoubleVector) arguments[0]).valuesToRead();
      double[] b = ((DoubleVector) arguments[1]).valuesToRead();
      double[] target = ((DoubleVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.applyAsDouble(a[row], b[row]);
      }
    }
  }

  final class LongToDouble implements RowLoop<LongToDoubleFunction> {
    @Override
    public void run(
        LongToDoubleFunction function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      long[] a = ((LongVector) arguments[0]).values();
      double[] target = ((DoubleVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.applyAsDouble(a[row]);
      }
    }
  }

  final class DoubleToLong implements RowLoop<DoubleToLongFunction> {
    @Override
    public void run(
        DoubleToLongFunction function,
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      double[] a = ((DoubleVector) arguments[0]).valuesToRead();
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = function.applyAsLong(a[row]);
      }
    }
  }
}
