package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.aggregate.CentralSums.Sum;
import org.orrery.sql.function.kernel.Errors;

/**
 * Correlation, covariance and linear regression of pairs (y, x): count, sums, and sums of squared
 * and multiplied differences from the means, kept as PostgreSQL keeps them so that the results
 * agree to the last digit. Pairs with a NULL do not count.
 *
 * @see VarianceAccumulator
 */
final class RegressionAccumulator extends ColumnAccumulator {

  /** The aggregate that is computed from the sums. */
  enum Result implements CentralSums.Statistic {
    COUNT,
    SXX,
    SYY,
    SXY,
    AVGX,
    AVGY,
    COVAR_POP,
    COVAR_SAMP,
    CORR,
    R2,
    SLOPE,
    INTERCEPT;

    @Override
    public boolean reads(Sum sum) {
      return switch (this) {
        case COUNT -> false;
        case SXX -> sum == Sum.XX;
        case SYY -> sum == Sum.YY;
        case SXY, COVAR_POP, COVAR_SAMP -> sum == Sum.XY;
        case AVGX -> sum == Sum.X;
        case AVGY -> sum == Sum.Y;
        case CORR, R2 -> sum != Sum.X && sum != Sum.Y;
        case SLOPE -> sum == Sum.XX || sum == Sum.XY;
        case INTERCEPT -> sum != Sum.YY;
      };
    }

    @Override
    public void write(CentralSums moments, Vector target, int row) {
      if (this == COUNT) {
        ((LongVector) target).setLong(row, moments.count());
      } else if (isDefined(moments)) {
        ((DoubleVector) target).setDouble(row, value(moments));
      } else {
        target.setNull(row);
      }
    }

    private boolean isDefined(CentralSums of) {
      return switch (this) {
        case COVAR_SAMP -> of.count() > 1;
        case CORR -> of.count() > 0 && of.xx() != 0 && of.yy() != 0;
        case R2, SLOPE, INTERCEPT -> of.count() > 0 && of.xx() != 0;
        default -> of.count() > 0;
      };
    }

    private double value(CentralSums of) {
      double n = (double) of.count();
      return switch (this) {
        case COUNT -> n;
        case SXX -> of.xx();
        case SYY -> of.yy();
        case SXY -> of.xy();
        case AVGX -> of.x() / n;
        case AVGY -> of.y() / n;
        case COVAR_POP -> of.xy() / n;
        case COVAR_SAMP -> of.xy() / (n - 1);
        case CORR -> of.xy() / Math.sqrt(of.xx() * of.yy());
        case R2 -> of.yy() == 0 ? 1 : of.xy() * of.xy() / (of.xx() * of.yy());
        case SLOPE -> of.xy() / of.xx();
        case INTERCEPT -> (of.y() - of.x() * of.xy() / of.xx()) / n;
      };
    }
  }

  private static final int N = 0;
  private static final int X = 1;
  private static final int XX = 2;
  private static final int Y = 3;
  private static final int YY = 4;
  private static final int XY = 5;
  private static final int WIDTH = 6;

  private final Result result;
  private double[] states = new double[0];

  RegressionAccumulator(Result result) {
    this.result = result;
  }

  @Override
  void grow(int count) {
    states = Arrays.copyOf(states, count * WIDTH);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    double[] y = ((DoubleVector) arguments[0]).values();
    double[] x = ((DoubleVector) arguments[1]).values();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (!arguments[1].isNull(row)) {
        addPair(x[row], y[row], groups[i] * WIDTH);
      }
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    double[] y = ((DoubleVector) arguments[0]).values();
    double[] x = ((DoubleVector) arguments[1]).values();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (!arguments[1].isNull(row)) {
        addPair(x[row], y[row], group * WIDTH);
      }
    }
  }

  private void addPair(double x, double y, int at) {
    double before = states[at + N];
    double n = before + 1;
    states[at + N] = n;
    if (result == Result.COUNT) {
      // Sums that nobody reads must not overflow.
      return;
    }
    states[at + X] += x;
    states[at + Y] += y;
    if (before > 0) {
      double differenceX = x * n - states[at + X];
      double differenceY = y * n - states[at + Y];
      double scale = 1.0 / (n * before);
      states[at + XX] += differenceX * differenceX * scale;
      states[at + YY] += differenceY * differenceY * scale;
      states[at + XY] += differenceX * differenceY * scale;
      checkOverflow(x, y, at);
    } else {
      if (!Double.isFinite(x)) {
        states[at + XX] = Double.NaN;
        states[at + XY] = Double.NaN;
      }
      if (!Double.isFinite(y)) {
        states[at + YY] = Double.NaN;
        states[at + XY] = Double.NaN;
      }
    }
  }

  /** Sums of finite numbers must not become infinite; sums of infinities are NaN. */
  private void checkOverflow(double x, double y, int at) {
    for (int sum = XX; sum <= XY; sum++) {
      if (sum != Y && Double.isInfinite(states[at + sum])) {
        if (Double.isFinite(x) && Double.isFinite(y)) {
          throw Errors.floatOverflow();
        }
        states[at + sum] = Double.NaN;
      }
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      int at = (firstGroup + row) * WIDTH;
      var moments =
          new CentralSums(
              (long) states[at + N],
              states[at + X],
              states[at + Y],
              states[at + XX],
              states[at + YY],
              states[at + XY]);
      result.write(moments, target, row);
    }
  }

  @Override
  public long retainedBytes() {
    return 8L * states.length;
  }
}
