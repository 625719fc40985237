package org.orrery.sql.function.kernel;

import java.math.RoundingMode;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.WideDecimal;
import org.orrery.data.form.Typmods;
import org.orrery.data.number.NumericText;
import org.orrery.sql.function.ScalarKernel;

/** Rounds numerics whose results fit a long. Other rows go through {@link Numerics}. */
public final class SmallRoundings {
  private static final long TOO_LARGE = SmallNumerics.TOO_LARGE;
  private static final int DIGITS_MAX = 18;

  private SmallRoundings() {}

  /**
   * Rounds to the scale in the second argument, or to a whole number if there is none.
   *
   * @param mode {@code HALF_UP}, {@code DOWN}, {@code FLOOR} or {@code CEILING}
   */
  public static ScalarKernel by(RoundingMode mode) {
    return (_, arguments, selection, count, result) -> {
      var values = (NumericVector) arguments[0];
      var target = (NumericVector) result;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        int scale = arguments.length > 1 ? Kernels.intAt(arguments, 1, row) : 0;
        long mantissa = rounded(values, row, scale, mode);
        if (mantissa == TOO_LARGE) {
          target.setNumeric(row, Numerics.scaled(values.getNumeric(row), scale, mode));
        } else {
          target.setSmall(row, mantissa, scale);
        }
      }
    };
  }

  /** The cast to {@code numeric(p, s)}, whose modifier is the second argument. */
  public static ScalarKernel toModifier() {
    return (_, arguments, selection, count, result) -> {
      var values = (NumericVector) arguments[0];
      var target = (NumericVector) result;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        int typmod = Kernels.intAt(arguments, 1, row);
        int scale = typmod < Typmods.HEADER ? -1 : Typmods.numericScale(typmod);
        long mantissa = rounded(values, row, scale, RoundingMode.HALF_UP);
        if (mantissa == TOO_LARGE
            || ByteSink.digitsOf(Math.abs(mantissa)) > Typmods.numericPrecision(typmod)) {
          WideDecimal wide = values.widened(row);
          if (wide == null) {
            target.setNumeric(row, Typmods.applyNumeric(values.getNumeric(row), typmod));
          } else {
            NumericText.store(wide, typmod, target, row);
          }
        } else {
          target.setSmall(row, mantissa, scale);
        }
      }
    };
  }

  /** A numeric rounded to a whole number of {@code bits} bits, as {@link Numerics#toLong} does. */
  public static ScalarKernel toLong(int bits, String title) {
    int unused = Long.SIZE - bits;
    return (_, arguments, selection, count, result) -> {
      var values = (NumericVector) arguments[0];
      long[] target = ((LongVector) result).values();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        long whole = rounded(values, row, 0, RoundingMode.HALF_UP);
        target[row] =
            whole == TOO_LARGE || whole << unused >> unused != whole
                ? Numerics.toLong(values.getNumeric(row), bits, title)
                : whole;
      }
    };
  }

  /** A row's mantissa for another scale, or {@link #TOO_LARGE}. */
  private static long rounded(NumericVector values, int row, int scale, RoundingMode mode) {
    if (scale < 0 || scale > DIGITS_MAX) {
      return TOO_LARGE;
    }
    long mantissa = values.mantissas()[row];
    int dropped = values.scales()[row] - scale;
    if (dropped <= 0 && !values.isBig(row)) {
      return SmallNumerics.shifted(mantissa, -dropped);
    }
    // An estimate is quicker than a division of longs.
    long estimated = WideNumerics.rounded(values, row, scale, mode);
    if (estimated != TOO_LARGE || values.isBig(row) || dropped > DIGITS_MAX) {
      return estimated;
    }
    long power = NumericText.power(dropped);
    long quotient = mantissa / power;
    long rest = mantissa - quotient * power;
    boolean isAwayFromZero =
        switch (mode) {
          case HALF_UP -> 2 * Math.abs(rest) >= power;
          case FLOOR -> rest < 0;
          case CEILING -> rest > 0;
          default -> false;
        };
    return isAwayFromZero ? quotient + Long.signum(mantissa) : quotient;
  }
}
