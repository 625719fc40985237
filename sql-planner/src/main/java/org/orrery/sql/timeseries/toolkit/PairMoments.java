package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.optional;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionList;

/**
 * {@code stats_agg} of two variables: the moments of each, and the sum of the products of their
 * distances from the means.
 */
final class PairMoments implements Summary<PairMoments> {

  private static final int BYTES = 150;

  private final Moments x;
  private final Moments y;
  private double products;

  private PairMoments(Moments x, Moments y, double products) {
    this.x = x;
    this.y = y;
    this.products = products;
  }

  static void declare(FunctionList list) {
    var functions = new SummaryFunctions<>(list, SummaryTypes.STATISTICS_2D, PairMoments::decode);
    for (String name : List.of("stats_agg", "stats_agg_no_inv")) {
      functions.aggregate(
          name,
          List.of(FLOAT8, FLOAT8),
          (_, _) -> new PairMoments(new Moments(), new Moments(), 0),
          (pair, a, row) ->
              pair.merge(
                  new PairMoments(
                      Moments.of(((DoubleVector) a[1]).getDouble(row)),
                      Moments.of(((DoubleVector) a[0]).getDouble(row)),
                      0)));
    }
    functions.rollup();
    functions.rollup("rolling");
    Moments.declareReaders(functions, "_x", pair -> pair.x);
    Moments.declareReaders(functions, "_y", pair -> pair.y);
    functions.reader("num_vals", INT8, pair -> pair.x.count());
    functions.reader(
        "covariance",
        FLOAT8,
        List.of(optional("method", TEXT, "'sample'")),
        (pair, _, a) -> pair.x.power(pair.products, a[1]));
    functions.reader("slope", FLOAT8, PairMoments::slope);
    functions.reader("intercept", FLOAT8, PairMoments::intercept);
    functions.reader("x_intercept", FLOAT8, PairMoments::root);
    functions.reader("corr", FLOAT8, PairMoments::correlation);
    functions.reader("determination_coeff", FLOAT8, PairMoments::determination);
  }

  private @Nullable Object slope() {
    double spread = x.squares();
    return spread == 0 ? null : (Object) (products / spread);
  }

  private @Nullable Object intercept() {
    return slope() instanceof Double slope ? (Object) (y.mean() - slope * x.mean()) : null;
  }

  /** Where the line through the points is 0. */
  private @Nullable Object root() {
    return slope() instanceof Double slope && slope != 0
        ? (Object) (x.mean() - y.mean() / slope)
        : null;
  }

  private @Nullable Object correlation() {
    double spread = x.squares() * y.squares();
    return spread == 0 ? null : (Object) (products / Math.sqrt(spread));
  }

  /** As {@code regr_r2}: a level line has no correlation, but fits perfectly. */
  private @Nullable Object determination() {
    if (x.squares() != 0 && y.squares() == 0) {
      return 1.0;
    }
    return correlation() instanceof Double r ? (Object) (r * r) : null;
  }

  @Override
  public void merge(PairMoments other) {
    if (x.count() > 0 && other.x.count() > 0) {
      double a = x.count();
      double b = other.x.count();
      double between = (other.x.mean() - x.mean()) * (other.y.mean() - y.mean());
      products += between * a * b / (a + b);
    }
    products += other.products;
    x.merge(other.x);
    y.merge(other.y);
  }

  private static PairMoments decode(ByteBuffer bytes) {
    Moments x = Moments.decode(bytes);
    return new PairMoments(x, Moments.decode(x.count(), bytes), bytes.getDouble());
  }

  @Override
  public byte[] encode() {
    byte[] ofY = y.encode();
    return ByteBuffer.allocate(2 * ofY.length)
        .put(x.encode())
        .put(ofY, Long.BYTES, ofY.length - Long.BYTES)
        .putDouble(products)
        .array();
  }

  @Override
  public long retainedBytes() {
    return BYTES;
  }
}
