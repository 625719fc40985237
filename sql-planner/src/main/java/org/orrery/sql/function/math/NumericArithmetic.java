package org.orrery.sql.function.math;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.orrery.data.Numeric;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;
import org.orrery.sql.function.kernel.SmallNumerics;
import org.orrery.sql.function.kernel.SmallQuotients;
import org.orrery.sql.function.kernel.SmallRoundings;

/** Operators and rounding functions of numeric. */
public final class NumericArithmetic {

  private NumericArithmetic() {}

  public static void bind(Bindings to) {
    to.scalar(SmallNumerics.sum(false), "numeric_add(numeric,numeric)");
    to.scalar(SmallNumerics.sum(true), "numeric_sub(numeric,numeric)");
    to.scalar(SmallNumerics.product(), "numeric_mul(numeric,numeric)");
    to.scalar(SmallQuotients.quotient(), "numeric_div(numeric,numeric)");
    to.scalar(
        binary(Numerics::divideTruncated),
        "numeric_div_trunc(numeric,numeric)",
        "div(numeric,numeric)");
    to.scalar(binary(Numerics::modulo), "numeric_mod(numeric,numeric)", "mod(numeric,numeric)");
    to.scalar(SmallNumerics.negation(false), "numeric_uminus(numeric)");
    to.scalar(Kernels.identity(), "numeric_uplus(numeric)");
    to.scalar(SmallNumerics.negation(true), "numeric_abs(numeric)", "abs(numeric)");
    to.scalar(binary((a, b) -> a.compareTo(b) >= 0 ? a : b), "numeric_larger(numeric,numeric)");
    to.scalar(binary((a, b) -> a.compareTo(b) <= 0 ? a : b), "numeric_smaller(numeric,numeric)");
    to.scalar(unary(NumericArithmetic::sign), "sign(numeric)");
    to.scalar(SmallRoundings.by(RoundingMode.CEILING), "ceil(numeric)", "ceiling(numeric)");
    to.scalar(SmallRoundings.by(RoundingMode.FLOOR), "floor(numeric)");
    to.scalar(SmallRoundings.by(RoundingMode.HALF_UP), "round(numeric)", "round(numeric,int4)");
    to.scalar(SmallRoundings.by(RoundingMode.DOWN), "trunc(numeric)", "trunc(numeric,int4)");
    to.scalar(unary(Numerics::squareRoot), "sqrt(numeric)", "numeric_sqrt(numeric)");
    to.scalar(unary(a -> Numerics.add(a, Numeric.of(1))), "numeric_inc(numeric)");
    bindPowers(to);
    bindScales(to);
  }

  private static void bindPowers(Bindings to) {
    to.scalar(unary(NumericPowers::exp), "exp(numeric)", "numeric_exp(numeric)");
    to.scalar(unary(NumericPowers::ln), "ln(numeric)", "numeric_ln(numeric)");
    to.scalar(unary(a -> NumericPowers.log(Numeric.of(10), a)), "log(numeric)", "log10(numeric)");
    to.scalar(binary(NumericPowers::log), "log(numeric,numeric)", "numeric_log(numeric,numeric)");
    to.scalar(
        binary(NumericPowers::power),
        "power(numeric,numeric)",
        "pow(numeric,numeric)",
        "numeric_power(numeric,numeric)");
    to.scalar(
        Kernels.forBatch(context -> binary((a, b) -> NumericPowers.gcd(a, b, context))),
        "gcd(numeric,numeric)");
    to.scalar(
        Kernels.forBatch(context -> binary((a, b) -> NumericPowers.lcm(a, b, context))),
        "lcm(numeric,numeric)");
  }

  private static void bindScales(Bindings to) {
    to.scalar(
        Kernels.rows(
            (_, arguments, row, result) -> {
              Numeric value = Kernels.numericAt(arguments, 0, row);
              result.set(row, value.isFinite() ? (Long) (long) value.value().scale() : null);
            }),
        "scale(numeric)");
    to.scalar(
        Kernels.rows(
            (_, arguments, row, result) -> {
              Numeric value = Kernels.numericAt(arguments, 0, row);
              result.set(
                  row, value.isFinite() ? (Long) (long) trimmed(value).value().scale() : null);
            }),
        "min_scale(numeric)");
    to.scalar(unary(NumericArithmetic::trimmed), "trim_scale(numeric)");
  }

  /** Without zeros at the end of the fraction. */
  private static Numeric trimmed(Numeric a) {
    return a.isFinite() ? Numeric.of(a.value().stripTrailingZeros()) : a;
  }

  private static ScalarKernel unary(UnaryOperator<Numeric> operator) {
    return Kernels.toNumeric(
        (_, arguments, row) -> operator.apply(Kernels.numericAt(arguments, 0, row)));
  }

  private static ScalarKernel binary(BinaryOperator<Numeric> operator) {
    return Kernels.toNumeric(
        (_, arguments, row) ->
            operator.apply(
                Kernels.numericAt(arguments, 0, row), Kernels.numericAt(arguments, 1, row)));
  }

  private static Numeric sign(Numeric a) {
    return a.kind() == Numeric.Kind.NAN ? a : Numeric.of(BigDecimal.valueOf(Numerics.sign(a)));
  }
}
