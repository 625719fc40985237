package org.orrery.data;

import java.util.Arrays;
import org.orrery.base.error.Invariant;

/**
 * PostgreSQL's order of values by their physical kind. Strings compare as unsigned bytes, -0 equals
 * 0, and NaN is greatest and equals itself. No value may be NULL. Types with an order of their own
 * are compared by {@code TypeOrder}.
 */
public final class PlainOrder {

  private PlainOrder() {}

  /** Compares two values of vectors of one kind. */
  public static int compare(Vector a, int rowA, Vector b, int rowB) {
    return switch (a) {
      case LongVector v -> Long.compare(v.getLong(rowA), ((LongVector) b).getLong(rowB));
      case DoubleVector v ->
          DoubleVector.compare(v.getDouble(rowA), ((DoubleVector) b).getDouble(rowB));
      case BytesVector v -> BytesVector.compare(v, rowA, (BytesVector) b, rowB);
      case NumericVector v -> compare(v, rowA, (NumericVector) b, rowB);
      case IntervalVector v ->
          v.getInterval(rowA).compareTo(((IntervalVector) b).getInterval(rowB));
    };
  }

  private static int compare(NumericVector a, int rowA, NumericVector b, int rowB) {
    boolean isSmall = !a.isBig(rowA) && !b.isBig(rowB);
    if (isSmall && a.scales()[rowA] == b.scales()[rowB]) {
      return Long.compare(a.mantissas()[rowA], b.mantissas()[rowB]);
    }
    WideDecimal x = a.widened(rowA);
    WideDecimal y = b.widened(rowB);
    return x != null && y != null
        ? WideDecimal.compare(x, y)
        : a.getNumeric(rowA).compareTo(b.getNumeric(rowB));
  }

  /** Compares two values of one kind, as {@link Vector#get} gives them. */
  public static int compare(Object a, Object b) {
    return switch (a) {
      case Long value -> Long.compare(value, (Long) b);
      case Double value -> DoubleVector.compare(value, (Double) b);
      case byte[] value -> Arrays.compareUnsigned(value, (byte[]) b);
      case Numeric value -> value.compareTo((Numeric) b);
      case Interval value -> value.compareTo((Interval) b);
      default -> throw Invariant.broken("no order for " + a.getClass().getName());
    };
  }
}
