package org.orrery.sql.function.aggregate;

import static org.orrery.sql.function.aggregate.BinarySums.lostIn;

import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.sql.function.StateTransfer;
import org.orrery.sql.function.kernel.Errors;

/**
 * Exact sums of products of doubles for many groups. A product is two doubles: the rounded product,
 * and what rounding has lost. Only digits below the least double are left out.
 *
 * @see <a href="https://doi.org/10.1137/030601818">Ogita, Rump and Oishi, Accurate Sum and Dot
 *     Product</a>
 */
final class ProductSums {

  /** What rounding loses in a smaller product may itself be too small for a double. */
  private static final double EXACT_PRODUCT_MIN = 0x1p-900;

  /** Each pass over the terms of a difference makes up for about 50 bits that cancel. */
  private static final int PASSES_MAX = 4;

  private final BinnedSums rounded = new BinnedSums();
  private final BinnedSums lost = new BinnedSums();
  private final double[] terms = new double[16];
  private double[] parts = new double[0];

  void grow(int count) {
    rounded.grow(count);
    lost.grow(count);
  }

  /** As {@link BinnedSums#addAll}; leaves out products with a factor that is infinite or NaN. */
  void addAll(int @Nullable [] groups, int only, double[] a, double[] b, int count) {
    if (parts.length < count) {
      parts = new double[count];
    }
    double[] values = parts;
    for (int i = 0; i < count; i++) {
      values[i] = a[i] * b[i];
    }
    if (!rounded.addAll(groups, only, values, count)) {
      for (int i = 0; i < count; i++) {
        add(groups == null ? only : groups[i], a[i], b[i]);
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      values[i] = Math.fma(a[i], b[i], -values[i]);
    }
    Invariant.check(lost.addAll(groups, only, values, count), "less is lost than a product has");
  }

  private void add(int group, double a, double b) {
    double product = a * b;
    if (Double.isFinite(product)) {
      rounded.beside().add(group, product);
      lost.beside().add(group, Math.fma(a, b, -product));
    } else if (Double.isFinite(a) && Double.isFinite(b)) {
      rounded
          .beside()
          .add(group, new BigDecimal(a).multiply(new BigDecimal(b)).toBigIntegerExact());
    }
  }

  void merge(ProductSums other, int otherGroup, int group) {
    rounded.beside().merge(other.rounded.settled(), otherGroup, group);
    lost.beside().merge(other.lost.settled(), otherGroup, group);
  }

  void transfer(StateTransfer states) {
    rounded.settled().transfer(states);
    lost.settled().transfer(states);
  }

  /**
   * The sum of the products of the factors' differences from their means: {@code (count × Σab − Σa
   * × Σb) / count}. The dividend is rounded once. NaN if a factor was infinite or NaN.
   *
   * @param a the sums of the first factors
   * @throws org.orrery.base.error.OrreryException {@code 22003} when the result is past the doubles
   */
  double central(int group, long count, BinarySums a, BinarySums b) {
    if (!a.isFinite(group) || !b.isFinite(group)) {
      return Double.NaN;
    }
    if (count < 2) {
      return 0;
    }
    double quick = quickDividend(group, (double) count, a, b);
    if (Double.isFinite(quick)) {
      return quick / count;
    }
    var divisor = new BigDecimal(count);
    BigDecimal dividend =
        rounded
            .settled()
            .exact(group)
            .add(lost.settled().exact(group))
            .multiply(divisor)
            .subtract(a.exact(group).multiply(b.exact(group)));
    double result = dividend.doubleValue() / count;
    if (Double.isInfinite(result)) {
      result = dividend.divide(divisor, MathContext.DECIMAL128).doubleValue();
    }
    if (Double.isInfinite(result)) {
      throw Errors.floatOverflow();
    }
    return result;
  }

  /** The rounded dividend, computed with doubles; not finite when they do not suffice. */
  private double quickDividend(int group, double count, BinarySums a, BinarySums b) {
    BinarySums high = rounded.settled();
    BinarySums low = lost.settled();
    if (high.rest(group) != null
        || low.rest(group) != null
        || a.rest(group) != null
        || b.rest(group) != null) {
      return Double.NaN;
    }
    setProduct(0, count, low.trailing(group));
    setProduct(2, count, low.leading(group));
    setProduct(4, count, high.trailing(group));
    setProduct(6, -a.trailing(group), b.trailing(group));
    setProduct(8, -a.trailing(group), b.leading(group));
    setProduct(10, -a.leading(group), b.trailing(group));
    setProduct(12, -a.leading(group), b.leading(group));
    setProduct(14, count, high.leading(group));
    return roundedTerms();
  }

  private void setProduct(int index, double a, double b) {
    double product = a * b;
    boolean isExact = Math.abs(product) >= EXACT_PRODUCT_MIN || a == 0 || b == 0;
    terms[index] = isExact ? Math.fma(a, b, -product) : Double.NaN;
    terms[index + 1] = product;
  }

  /** The sum of the terms, rounded once; NaN when the rounding stays in doubt. */
  private double roundedTerms() {
    for (int pass = 0; pass < PASSES_MAX; pass++) {
      double tail = 0;
      double doubt = 0;
      for (int i = 1; i < terms.length; i++) {
        double sum = terms[i - 1] + terms[i];
        terms[i - 1] = lostIn(terms[i - 1], terms[i], sum);
        terms[i] = sum;
        tail += terms[i - 1];
        doubt += 0x1p-48 * Math.abs(terms[i - 1]);
      }
      double sum = terms[terms.length - 1];
      if (sum + (tail - doubt) == sum + (tail + doubt)) {
        return sum + tail;
      }
    }
    return Double.NaN;
  }

  long retainedBytes() {
    return rounded.retainedBytes() + lost.retainedBytes();
  }
}
