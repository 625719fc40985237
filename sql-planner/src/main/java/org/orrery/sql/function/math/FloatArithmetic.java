package org.orrery.sql.function.math;

import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Floating-point arithmetic with PostgreSQL's checks: a result that is infinite or zero when no
 * operand asks for it is an error. float4 results are rounded to a float. One loop computes, on
 * vectors where it can, and another checks.
 */
public final class FloatArithmetic {

  private enum Operation {
    ADD,
    SUBTRACT,
    MULTIPLY,
    DIVIDE
  }

  private FloatArithmetic() {}

  public static void bind(Bindings to) {
    String[][] pairs = {
      {"float4", "float4", "float4"}, {"float8", "float8", "float8"},
      {"float48", "float4", "float8"}, {"float84", "float8", "float4"}
    };
    for (String[] pair : pairs) {
      boolean isSingle = pair[0].equals("float4");
      String arguments = "(" + pair[1] + "," + pair[2] + ")";
      to.scalar(kernel(Operation.ADD, isSingle), pair[0] + "pl" + arguments);
      to.scalar(kernel(Operation.SUBTRACT, isSingle), pair[0] + "mi" + arguments);
      to.scalar(kernel(Operation.MULTIPLY, isSingle), pair[0] + "mul" + arguments);
      to.scalar(kernel(Operation.DIVIDE, isSingle), pair[0] + "div" + arguments);
    }
    for (String type : new String[] {"float4", "float8"}) {
      String one = "(" + type + ")";
      String two = "(" + type + "," + type + ")";
      to.scalar(Kernels.doubles(a -> -a), type + "um" + one);
      to.scalar(Kernels.identity(), type + "up" + one);
      to.scalar(Kernels.doubles(Math::abs), type + "abs" + one, "abs" + one);
      to.scalar(
          Kernels.doubles((a, b) -> DoubleVector.compare(a, b) > 0 ? a : b), type + "larger" + two);
      to.scalar(
          Kernels.doubles((a, b) -> DoubleVector.compare(a, b) < 0 ? a : b),
          type + "smaller" + two);
    }
  }

  private static ScalarKernel kernel(Operation operation, boolean isSingle) {
    return (_, arguments, selection, count, result) -> {
      double[] a = ((DoubleVector) arguments[0]).valuesToRead();
      double[] b = ((DoubleVector) arguments[1]).valuesToRead();
      double[] target = ((DoubleVector) result).values();
      switch (operation) {
        case ADD -> add(a, b, selection, count, target);
        case SUBTRACT -> subtract(a, b, selection, count, target);
        case MULTIPLY -> multiply(a, b, selection, count, target);
        case DIVIDE -> divide(a, b, selection, count, target);
      }
      for (int i = 0; isSingle && i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = (float) target[row];
      }
      checkAll(operation, a, b, selection, count, target);
    };
  }

  private static void add(
      double[] a, double[] b, int @Nullable [] selection, int count, double[] target) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = a[row] + b[row];
    }
  }

  private static void subtract(
      double[] a, double[] b, int @Nullable [] selection, int count, double[] target) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = a[row] - b[row];
    }
  }

  private static void multiply(
      double[] a, double[] b, int @Nullable [] selection, int count, double[] target) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = a[row] * b[row];
    }
  }

  private static void divide(
      double[] a, double[] b, int @Nullable [] selection, int count, double[] target) {
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      target[row] = a[row] / b[row];
    }
  }

  private static void checkAll(
      Operation operation,
      double[] a,
      double[] b,
      int @Nullable [] selection,
      int count,
      double[] results) {
    boolean mayUnderflow = operation == Operation.MULTIPLY || operation == Operation.DIVIDE;
    long suspects = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      long magnitude = magnitude(results[row]);
      // Negative for a result that is not finite, or that is zero although no operand is.
      suspects |= magnitude(Double.MAX_VALUE) - magnitude;
      suspects |= mayUnderflow ? (magnitude - 1) & -magnitude(a[row]) & -magnitude(b[row]) : 0;
    }
    for (int i = 0; suspects < 0 && i < count; i++) {
      int row = selection == null ? i : selection[i];
      check(operation, a[row], b[row], results[row]);
    }
  }

  private static long magnitude(double value) {
    return Double.doubleToRawLongBits(value) & Long.MAX_VALUE;
  }

  private static void check(Operation operation, double a, double b, double value) {
    if (operation == Operation.DIVIDE && b == 0 && !Double.isNaN(a)) {
      throw Errors.divisionByZero();
    }
    if (Double.isInfinite(value) && !Double.isInfinite(a) && !Double.isInfinite(b)) {
      throw Errors.floatOverflow();
    }
    if (value != 0) {
      return;
    }
    boolean isUnderflow =
        switch (operation) {
          case ADD, SUBTRACT -> false;
          case MULTIPLY -> a != 0 && b != 0;
          case DIVIDE -> a != 0 && !Double.isInfinite(b);
        };
    if (isUnderflow) {
      throw Errors.floatUnderflow();
    }
  }
}
