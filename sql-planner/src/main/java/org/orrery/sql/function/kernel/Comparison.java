package org.orrery.sql.function.kernel;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/** The six comparisons, with loops of their own for longs and doubles. */
public enum Comparison {
  EQ("eq"),
  NE("ne"),
  LT("lt"),
  LE("le"),
  GT("gt"),
  GE("ge");

  /** Orders the values of two vectors at a row. */
  @FunctionalInterface
  public interface RowOrder {
    int compare(EvaluationContext context, Vector left, Vector right, int row);
  }

  private final String suffix;

  Comparison(String suffix) {
    this.suffix = suffix;
  }

  /** How PostgreSQL's function names end. */
  public String suffix() {
    return suffix;
  }

  /** Whether an order of the operands makes this comparison true. */
  public boolean holds(int order) {
    return switch (this) {
      case EQ -> order == 0;
      case NE -> order != 0;
      case LT -> order < 0;
      case LE -> order <= 0;
      case GT -> order > 0;
      case GE -> order >= 0;
    };
  }

  /** Compares values of any type by an order. */
  public ScalarKernel by(RowOrder order) {
    int truths = truths();
    return (context, arguments, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        int sign = Integer.signum(order.compare(context, arguments[0], arguments[1], row));
        target[row] = truths >> (sign + 1) & 1;
      }
    };
  }

  /** Compares longs. */
  public ScalarKernel longs() {
    return (_, arguments, selection, count, result) -> {
      long[] a = ((LongVector) arguments[0]).values();
      long[] b = ((LongVector) arguments[1]).values();
      long[] target = ((LongVector) result).values();
      switch (this) {
        case EQ -> equal(a, b, selection, count, target);
        case NE -> unequal(a, b, selection, count, target);
        case LT -> less(a, b, selection, count, target);
        case LE -> atMost(a, b, selection, count, target);
        case GT -> less(b, a, selection, count, target);
        case GE -> atMost(b, a, selection, count, target);
      }
    };
  }

  /** Compares doubles as PostgreSQL does: NaN equals itself and is above all numbers. */
  public ScalarKernel doubles() {
    return Kernels.withShortcut(
        1,
        anyDoubles(),
        (_, a, selection, count, result) ->
            decimals(a, selection, count, ((LongVector) result).values()));
  }

  /** Compares stored decimals with one number by their mantissas. */
  private boolean decimals(
      Vector[] arguments, int @Nullable [] selection, int count, long[] target) {
    var values = (DoubleVector) arguments[0];
    int[] mantissas = values.mantissas();
    double number = ((DoubleVector) arguments[1]).getDouble(selection == null ? 0 : selection[0]);
    if (mantissas == null || Double.isNaN(number)) {
      return false;
    }
    // The comparison, or its opposite, holds from low to before high.
    long low = this == EQ || this == NE ? values.leastMantissa(number) : Integer.MIN_VALUE;
    long high = values.leastMantissa(this == LT || this == GE ? number : Math.nextUp(number));
    long flip = holds(1) ? 1 : 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      long mantissa = mantissas[row];
      target[row] = (((low - 1 - mantissa) & (mantissa - high)) >>> (Long.SIZE - 1)) ^ flip;
    }
    return true;
  }

  private ScalarKernel anyDoubles() {
    return (_, arguments, selection, count, result) -> {
      double[] a = ((DoubleVector) arguments[0]).valuesToRead();
      double[] b = ((DoubleVector) arguments[1]).valuesToRead();
      long[] target = ((LongVector) result).values();
      switch (this) {
        case EQ -> equal(a, b, selection, count, target, 1);
        case NE -> equal(a, b, selection, count, target, 0);
        case LT -> less(a, b, selection, count, target, 1);
        case LE -> less(b, a, selection, count, target, 0);
        case GT -> less(b, a, selection, count, target, 1);
        case GE -> less(a, b, selection, count, target, 0);
      }
    };
  }

  /** Compares byte strings, which for text is code-point order. */
  public ScalarKernel bytes() {
    if (this == EQ || this == NE) {
      long ifSame = this == EQ ? 1 : 0;
      return (_, arguments, selection, count, result) ->
          sameBytes(
              (BytesVector) arguments[0],
              (BytesVector) arguments[1],
              selection,
              count,
              ((LongVector) result).values(),
              ifSame);
    }
    return by((_, a, b, row) -> BytesVector.compare((BytesVector) a, row, (BytesVector) b, row));
  }

  /** Compares numerics. */
  public ScalarKernel numerics() {
    int truths = truths();
    return (_, arguments, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      if (SmallNumerics.compareAlike(
          (NumericVector) arguments[0],
          (NumericVector) arguments[1],
          truths,
          selection,
          count,
          target)) {
        return;
      }
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        int order = Integer.signum(SmallNumerics.compare(arguments[0], row, arguments[1], row));
        target[row] = truths >> (order + 1) & 1;
      }
    };
  }

  /** Compares intervals. */
  public ScalarKernel intervals() {
    int truths = truths();
    return (_, arguments, selection, count, result) -> {
      var a = (IntervalVector) arguments[0];
      var b = (IntervalVector) arguments[1];
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = truths >> (IntervalVector.compare(a, row, b, row) + 1) & 1;
      }
    };
  }

  /** The order of two longs, without a branch. */
  static int order(long a, long b) {
    return (a > b ? 1 : 0) - (a < b ? 1 : 0);
  }

  /** Bit {@code n + 1} says whether the comparison holds for the order {@code n}. */
  private int truths() {
    return (holds(-1) ? 1 : 0) | (holds(0) ? 2 : 0) | (holds(1) ? 4 : 0);
  }

  /** Names of one length mostly differ in their last bytes, which spares them a call. */
  private static void sameBytes(
      BytesVector a,
      BytesVector b,
      int @Nullable [] selection,
      int count,
      long[] target,
      long ifSame) {
    int[] lengths = a.lengths();
    int[] rightLengths = b.lengths();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      int last = lengths[row] - 1;
      boolean isSame =
          lengths[row] == rightLengths[row]
              && (last < 0
                  || (a.data()[a.offsets()[row] + last] == b.data()[b.offsets()[row] + last]
                      && BytesVector.compare(a, row, b, row) == 0));
      target[row] = isSame ? ifSame : 1 - ifSame;
    }
  }

  private static void equal(
      long[] a, long[] b, int @Nullable [] selection, int count, long[] target) {
    if (selection == null) {
      for (int i = 0; i < count; i++) {
        target[i] = a[i] == b[i] ? 1 : 0;
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      int row = selection[i];
      target[row] = a[row] == b[row] ? 1 : 0;
    }
  }

  private static void unequal(
      long[] a, long[] b, int @Nullable [] selection, int count, long[] target) {
    if (selection == null) {
      for (int i = 0; i < count; i++) {
        target[i] = a[i] != b[i] ? 1 : 0;
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      int row = selection[i];
      target[row] = a[row] != b[row] ? 1 : 0;
    }
  }

  private static void less(
      long[] a, long[] b, int @Nullable [] selection, int count, long[] target) {
    if (selection == null) {
      for (int i = 0; i < count; i++) {
        target[i] = a[i] < b[i] ? 1 : 0;
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      int row = selection[i];
      target[row] = a[row] < b[row] ? 1 : 0;
    }
  }

  private static void atMost(
      long[] a, long[] b, int @Nullable [] selection, int count, long[] target) {
    if (selection == null) {
      for (int i = 0; i < count; i++) {
        target[i] = a[i] <= b[i] ? 1 : 0;
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      int row = selection[i];
      target[row] = a[row] <= b[row] ? 1 : 0;
    }
  }

  /** Writes {@code yes} where the values are equal and its opposite elsewhere. */
  private static void equal(
      double[] a, double[] b, int @Nullable [] selection, int count, long[] target, long yes) {
    long no = 1 - yes;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      double x = a[row];
      double y = b[row];
      target[row] = x == y || (Double.isNaN(x) && Double.isNaN(y)) ? yes : no;
    }
  }

  private static void less(
      double[] a, double[] b, int @Nullable [] selection, int count, long[] target, long yes) {
    long no = 1 - yes;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      double x = a[row];
      double y = b[row];
      double difference = (x - y) + 0.0;
      // The difference's sign needs no branch. It has none beside NaN, or for equal infinities.
      if (Double.isNaN(difference)) {
        target[row] = Double.isNaN(y) && !Double.isNaN(x) ? yes : no;
      } else {
        target[row] = (Double.doubleToRawLongBits(difference) >>> (Long.SIZE - 1)) ^ no;
      }
    }
  }
}
