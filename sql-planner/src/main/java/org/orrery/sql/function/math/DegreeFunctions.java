package org.orrery.sql.function.math;

import java.util.function.DoubleUnaryOperator;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Trigonometry in degrees, exact where the result is: {@code sind(30)} is 0.5. Angles are reduced
 * to the first quadrant, and results there scaled by those of 30, 45 or 60 degrees.
 */
public final class DegreeFunctions {

  private static final double RADIAN = Math.PI / 180;
  private static final double SINE_30 = Math.sin(30 * RADIAN);
  private static final double VERSINE_60 = 1 - Math.cos(60 * RADIAN);
  private static final double TANGENT_45 = sine(45) / cosine(45);
  private static final double COTANGENT_45 = cosine(45) / sine(45);

  /** Above this, 1 vanishes beside a number's square, and the square may overflow. */
  private static final double HUGE = 0x1p28;

  private DegreeFunctions() {}

  public static void bind(Bindings to) {
    to.scalar(Kernels.doubles(angle(DegreeFunctions::sineOf)), "sind(float8)");
    to.scalar(Kernels.doubles(angle(DegreeFunctions::cosineOf)), "cosd(float8)");
    to.scalar(Kernels.doubles(angle(a -> tangentOf(a, false))), "tand(float8)");
    to.scalar(Kernels.doubles(angle(a -> tangentOf(a, true))), "cotd(float8)");
    to.scalar(
        Kernels.doubles(MathFunctions.unit(a -> a < 0 ? -arcSine(-a) : arcSine(a))),
        "asind(float8)");
    to.scalar(
        Kernels.doubles(MathFunctions.unit(a -> a < 0 ? 90 + arcSine(-a) : arcCosine(a))),
        "acosd(float8)");
    to.scalar(Kernels.doubles(a -> Math.atan(a) / Math.atan(1) * 45), "atand(float8)");
    to.scalar(
        Kernels.doubles((y, x) -> Math.atan2(y, x) / Math.atan(1) * 45), "atan2d(float8,float8)");
    to.scalar(Kernels.doubles(DegreeFunctions::areaSine), "asinh(float8)");
    to.scalar(
        Kernels.doubles(
            a -> {
              if (a < 1) {
                throw MathFunctions.inputOutOfRange();
              }
              if (a > HUGE) {
                return Math.log(a) + Math.log(2);
              }
              double above = a - 1;
              return above > 1
                  ? Math.log(2 * a - 1 / (a + Math.sqrt(a * a - 1)))
                  : Math.log1p(above + Math.sqrt(2 * above + above * above));
            }),
        "acosh(float8)");
    to.scalar(
        Kernels.doubles(
            MathFunctions.unit(
                a -> Math.copySign(0.5 * Math.log1p(2 * Math.abs(a) / (1 - Math.abs(a))), a))),
        "atanh(float8)");
  }

  private static double areaSine(double a) {
    double size = Math.abs(a);
    if (Double.isInfinite(a) || a == 0) {
      return a;
    }
    if (size > HUGE) {
      return Math.copySign(Math.log(size) + Math.log(2), a);
    }
    // Written so that small numbers keep their digits.
    return Math.copySign(Math.log1p(size + size * size / (1 + Math.hypot(1, size))), a);
  }

  private static DoubleUnaryOperator angle(DoubleUnaryOperator function) {
    return a -> {
      if (Double.isInfinite(a)) {
        throw MathFunctions.inputOutOfRange();
      }
      return function.applyAsDouble(a % 360);
    };
  }

  /** The sine of 0 to 90 degrees. */
  private static double sine(double a) {
    return a <= 30 ? smallSine(a) : smallCosine(90 - a);
  }

  /** The cosine of 0 to 90 degrees. */
  private static double cosine(double a) {
    return a <= 60 ? smallCosine(a) : smallSine(90 - a);
  }

  private static double smallSine(double a) {
    return Math.sin(a * RADIAN) / SINE_30 / 2;
  }

  private static double smallCosine(double a) {
    return 1 - (1 - Math.cos(a * RADIAN)) / VERSINE_60 / 2;
  }

  private static double sineOf(double angle) {
    double a = Math.abs(angle);
    double sign = angle < 0 ? -1 : 1;
    if (a > 180) {
      a = 360 - a;
      sign = -sign;
    }
    return sign * sine(a > 90 ? 180 - a : a);
  }

  private static double cosineOf(double angle) {
    double a = Math.abs(angle);
    a = a > 180 ? 360 - a : a;
    return a > 90 ? -cosine(180 - a) : cosine(a);
  }

  private static double tangentOf(double angle, boolean isCotangent) {
    double a = Math.abs(angle);
    double sign = angle < 0 ? -1 : 1;
    if (a > 180) {
      a = 360 - a;
      sign = -sign;
    }
    if (a > 90) {
      a = 180 - a;
      sign = -sign;
    }
    double result =
        sign
            * (isCotangent ? cosine(a) / sine(a) / COTANGENT_45 : sine(a) / cosine(a) / TANGENT_45);
    // There is no negative zero here.
    return result == 0 ? 0 : result;
  }

  /** The arc sine of 0 to 1. */
  private static double arcSine(double a) {
    return a <= 0.5 ? Math.asin(a) / Math.asin(0.5) * 30 : 90 - Math.acos(a) / Math.acos(0.5) * 60;
  }

  /** The arc cosine of 0 to 1. */
  private static double arcCosine(double a) {
    return a <= 0.5 ? 90 - Math.asin(a) / Math.asin(0.5) * 30 : Math.acos(a) / Math.acos(0.5) * 60;
  }
}
