package org.orrery.data.type;

import org.jspecify.annotations.Nullable;
import org.orrery.data.Numeric;
import org.orrery.data.Vector;

/**
 * A bound of a range.
 *
 * @param value as given by {@link org.orrery.data.Vector#get}; null for an infinite bound
 * @param isInclusive whether the value itself is in the range; false for an infinite bound
 * @param isLower whether it is the lower one
 * @param type of the value, which says how bytes are ordered
 */
public record RangeBound(@Nullable Object value, boolean isInclusive, boolean isLower, SqlType type)
    implements Comparable<RangeBound> {

  /** A bound that leaves nothing out. */
  static RangeBound infinite(boolean isLower) {
    return new RangeBound(null, false, isLower, BuiltinTypes.UNKNOWN);
  }

  /** Whether it leaves nothing out. */
  public boolean isInfinite() {
    return value == null;
  }

  /** The order of two values of a subtype. */
  int compareValues(Object a, Object b) {
    if (a instanceof Long x && b instanceof Long y) {
      return TypeOrder.isUnsigned(type) ? Long.compareUnsigned(x, y) : Long.compare(x, y);
    }
    if (a instanceof Numeric x && b instanceof Numeric y) {
      return x.compareTo(y);
    }
    Vector both = Vector.allocate(type.kind(), 2);
    both.set(0, a);
    both.set(1, b);
    return TypeOrder.compare(type, both, 0, both, 1);
  }

  /** PostgreSQL's order: by value, and for the same value by what is in the range beside it. */
  @Override
  public int compareTo(RangeBound other) {
    Object otherValue = other.value;
    if (value == null || otherValue == null) {
      if (value == null && otherValue == null) {
        return isLower == other.isLower ? 0 : isLower ? -1 : 1;
      }
      return value == null ? (isLower ? -1 : 1) : (other.isLower ? 1 : -1);
    }
    int order = compareValues(value, otherValue);
    if (order != 0 || (isInclusive && other.isInclusive)) {
      return order;
    }
    if (!isInclusive && !other.isInclusive) {
      return isLower == other.isLower ? 0 : isLower ? 1 : -1;
    }
    return isInclusive ? (other.isLower ? -1 : 1) : (isLower ? 1 : -1);
  }

  /** Whether no value is between this upper bound and a lower one, nor in both ranges. */
  boolean touches(RangeBound lower) {
    return value != null
        && lower.value != null
        && compareValues(value, lower.value) == 0
        && isInclusive != lower.isInclusive;
  }

  /** The same value as the bound of what is on its other side. */
  RangeBound flipped() {
    return value == null ? this : new RangeBound(value, !isInclusive, !isLower, type);
  }
}
