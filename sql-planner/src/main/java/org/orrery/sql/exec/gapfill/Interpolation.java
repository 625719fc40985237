package org.orrery.sql.exec.gapfill;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.kernel.Errors;

/** Linear interpolation of one column of one group. */
final class Interpolation implements ColumnFiller {

  private final RowStore rows;
  private final int column;

  private final SqlType type;
  private final SqlType timeType;

  private final Supplier<@Nullable Object> previousRecord;
  private final Supplier<@Nullable Object> nextRecord;
  private @Nullable Point left;
  private @Nullable Point right;
  private boolean isRightKnown;

  /** A known point; {@code isNull} when its value is NULL, which makes its neighbourhood NULL. */
  private record Point(long time, double value, long whole, boolean isNull) {}

  /**
   * Interpolates one column. The (time, value) records before and after the range are asked for
   * when a gap needs them.
   */
  Interpolation(
      GapFill plan,
      RowStore rows,
      int column,
      Supplier<@Nullable Object> previousRecord,
      Supplier<@Nullable Object> nextRecord) {
    this.rows = rows;
    this.column = column;

    this.type = plan.types().get(column);
    this.timeType = plan.types().get(plan.bucketColumn());

    this.previousRecord = previousRecord;
    this.nextRecord = nextRecord;
  }

  @Override
  public void fill(FilledBuckets buckets, Vector target) {
    int[] present = buckets.rows();
    rows.gather(column, present, 0, buckets.count(), target);
    for (int i = 0; i < buckets.count(); i++) {
      if (present[i] == RowStore.NO_ROW) {
        fillGap(buckets, i, target);
      } else if (i + 1 == buckets.count() || present[i + 1] == RowStore.NO_ROW) {
        left = point(buckets.bucket(i), target, i);
        isRightKnown = false;
      }
    }
  }

  private void fillGap(FilledBuckets buckets, int position, Vector target) {
    if (buckets.isFirst(position) && (left == null || left.isNull())) {
      left = point(previousRecord.get());
    }
    if (!isRightKnown) {
      int row = buckets.rowAfter(position);
      right =
          row == RowStore.NO_ROW
              ? point(nextRecord.get())
              : pointOfRow(row, buckets.bucketAfter(position));
      isRightKnown = true;
    }
    if (left == null || right == null || left.isNull() || right.isNull()) {
      return;
    }
    long before = buckets.bucket(position) - left.time();
    long behind = right.time() - buckets.bucket(position);
    target.setNotNull(position);
    if (target instanceof LongVector longs) {
      longs.setLong(position, whole(left.whole(), behind, right.whole(), before));
    } else {
      ((DoubleVector) target).setDouble(position, between(left, right, before, behind));
    }
  }

  private Point pointOfRow(int row, long time) {
    return point(time, rows.columnOf(row, column), RowStore.positionOf(row));
  }

  private static Point point(long time, Vector values, int position) {
    if (values.isNull(position)) {
      return new Point(time, 0, 0, true);
    }
    return switch (values) {
      case LongVector longs ->
          new Point(time, longs.getLong(position), longs.getLong(position), false);
      case DoubleVector doubles -> new Point(time, doubles.getDouble(position), 0, false);
      default -> throw Invariant.broken("interpolation of what is no number");
    };
  }

  private @Nullable Point point(@Nullable Object record) {
    if (record == null) {
      return null;
    }
    var bytes = new BytesVector(1);
    bytes.set(0, record);
    RecordValue value = RecordValue.read(bytes, 0);
    if (value.types().size() != 2) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "interpolate RECORD arguments must have 2 elements");
    }
    SqlType given = value.types().getFirst();
    if (given != timeType && !(given.isInteger() && timeType.isInteger())) {
      throw mismatch("first", "timestamp", given, timeType);
    }
    SqlType number = value.types().getLast();
    boolean isFloat = number == BuiltinTypes.FLOAT4 || number == BuiltinTypes.FLOAT8;
    if (!number.isInteger() && (!isFloat || type.isInteger())) {
      throw mismatch("second", "interpolate", number, type);
    }
    if (value.values().get(0).isNull(0)) {
      return null;
    }
    return point(((LongVector) value.values().get(0)).getLong(0), value.values().get(1), 0);
  }

  private static OrreryException mismatch(
      String place, String what, SqlType given, SqlType wanted) {
    return OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "%s argument of interpolate returned record must match used %s datatype",
            place,
            what)
        .withDetail(
            "Returned type %s does not match expected type %s."
                .formatted(
                    TypeNames.format(given, Typmods.NONE), TypeNames.format(wanted, Typmods.NONE)));
  }

  /** The mean of two values, each weighed by the time's distance from the other. */
  private double between(Point left, Point right, long before, long behind) {
    long length = before + behind;
    if (left.value() == right.value()) {
      return left.value();
    }
    double value =
        type == BuiltinTypes.FLOAT4
            ? ((float) left.value() * (float) behind + (float) right.value() * (float) before)
                / (float) length
            : (left.value() * (double) behind + right.value() * (double) before) / (double) length;
    if (Double.isFinite(value)) {
      return value;
    }
    // The products may have overflowed where their mean does not.
    double share = (double) before / (double) length;
    double mean = left.value() * (1 - share) + right.value() * share;
    return type == BuiltinTypes.FLOAT4 ? (double) (float) mean : mean;
  }

  /** The weighted mean of whole numbers, exact, with halves rounded away from zero. */
  private long whole(long a, long weightOfA, long b, long weightOfB) {
    BigDecimal length = BigDecimal.valueOf(weightOfA).add(BigDecimal.valueOf(weightOfB));
    if (length.signum() == 0) {
      throw OrreryException.of(SqlState.DIVISION_BY_ZERO, "division by zero");
    }
    BigInteger mean =
        BigDecimal.valueOf(a)
            .multiply(BigDecimal.valueOf(weightOfA))
            .add(BigDecimal.valueOf(b).multiply(BigDecimal.valueOf(weightOfB)))
            .divide(length, 0, RoundingMode.HALF_UP)
            .toBigInteger();
    if (mean.bitLength() >= type.length() * Byte.SIZE) {
      throw Errors.outOfRange(TypeNames.format(type, Typmods.NONE));
    }
    return mean.longValue();
  }
}
