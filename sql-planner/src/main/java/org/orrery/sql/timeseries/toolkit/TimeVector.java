package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.RowsOf;

/** {@code timevector}, {@code lttb} and {@code asap_smooth}: a series as one value. */
final class TimeVector implements Summary<TimeVector> {

  /** Makes a series smaller. */
  @FunctionalInterface
  private interface Reduction {
    Points reduce(Points points, long count);
  }

  private final Points points = new Points();
  private final UnaryOperator<Points> finish;

  private TimeVector(UnaryOperator<Points> finish) {
    this.finish = finish;
  }

  static SummaryFunctions<TimeVector> functions(FunctionList list) {
    return SummaryFunctions.ofSeries(list, SummaryTypes.TIMEVECTOR, TimeVector::decode);
  }

  Points points() {
    return points;
  }

  static void declare(FunctionList list) {
    SummaryFunctions<TimeVector> functions = functions(list);
    functions.aggregate(
        "timevector",
        List.of(TIMESTAMPTZ, FLOAT8),
        (_, _) -> new TimeVector(UnaryOperator.identity()),
        TimeVector::add);
    functions.rollup();
    reduction(functions, "lttb", Smoothing::largestTriangles);
    reduction(functions, "asap_smooth", Smoothing::smoothest);
    list.expansion(
        "unnest",
        List.of(required("series", SummaryTypes.TIMEVECTOR)),
        List.of(new OutputColumn("time", TIMESTAMPTZ), new OutputColumn("value", FLOAT8)),
        (_, a, _) -> {
          var rows = new RowsOf(List.of(TIMESTAMPTZ, FLOAT8));
          Object series = a[0];
          Points points = series == null ? new Points() : functions.of(series).points;
          for (int i = 0; i < points.count(); i++) {
            rows.add(points.time(i), points.value(i));
          }
          return rows.rows();
        });
  }

  /** {@code gp_lttb}, with and without the width from which a pause is a gap. */
  static void declareWithGaps(FunctionList list) {
    SummaryFunctions<TimeVector> functions = functions(list);
    functions.aggregate(
        "gp_lttb",
        List.of(TIMESTAMPTZ, FLOAT8, INT4),
        (a, row) -> withGaps(null, Kernels.longAt(a, 2, row)),
        TimeVector::add);
    functions.aggregate(
        "gp_lttb",
        List.of(TIMESTAMPTZ, FLOAT8, INTERVAL, INT4),
        (a, row) -> withGaps(Kernels.intervalAt(a, 2, row), Kernels.longAt(a, 3, row)),
        TimeVector::add);
  }

  private static TimeVector withGaps(@Nullable Interval gap, long count) {
    return new TimeVector(points -> Smoothing.betweenGaps(points, gap, count));
  }

  private static void reduction(
      SummaryFunctions<TimeVector> functions, String name, Reduction reduction) {
    functions.aggregate(
        name,
        List.of(TIMESTAMPTZ, FLOAT8, INT4),
        (a, row) -> {
          long count = ((LongVector) a[2]).getLong(row);
          return new TimeVector(points -> reduction.reduce(points, count));
        },
        TimeVector::add);
    functions.reader(
        name,
        SummaryTypes.TIMEVECTOR,
        List.of(required("resolution", INT4)),
        (series, _, a) -> encode(reduction.reduce(series.points.sorted(), (Long) a[1])));
  }

  private void add(Vector[] arguments, int row) {
    points.add(
        ((LongVector) arguments[0]).getLong(row), ((DoubleVector) arguments[1]).getDouble(row));
  }

  @Override
  public void merge(TimeVector other) {
    points.addAll(other.points);
  }

  private static TimeVector decode(ByteBuffer bytes) {
    var series = new TimeVector(UnaryOperator.identity());
    while (bytes.hasRemaining()) {
      series.points.add(bytes.getLong(), bytes.getDouble());
    }
    return series;
  }

  @Override
  public byte[] encode() {
    return encode(finish.apply(points.sorted()));
  }

  static byte[] encode(Points points) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES * points.count());
    for (int i = 0; i < points.count(); i++) {
      bytes.putLong(points.time(i)).putDouble(points.value(i));
    }
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return points.retainedBytes();
  }
}
