package org.orrery.data.type;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.TypeErrors;
import org.orrery.data.form.Typmods;

/**
 * A range taken apart. In memory and on the wire: a byte of flags, then for each finite bound int32
 * length and its binary form. A multirange is int32 number of ranges, in order and apart from each
 * other, then for each int32 length and the range.
 *
 * @param lower lower bound; unspecified for an empty range
 * @param upper upper bound; unspecified for an empty range
 */
public record RangeValue(boolean isEmpty, RangeBound lower, RangeBound upper)
    implements Comparable<RangeValue> {

  private static final int EMPTY_FLAG = 0x01;
  private static final int LOWER_INCLUSIVE = 0x02;
  private static final int UPPER_INCLUSIVE = 0x04;
  private static final int LOWER_INFINITE = 0x08;
  private static final int UPPER_INFINITE = 0x10;

  /** The range without values. */
  public static final RangeValue EMPTY =
      new RangeValue(true, RangeBound.infinite(true), RangeBound.infinite(false));

  /**
   * The range between two values; NULL leaves a side open. The built-in ranges of whole numbers and
   * days always have their lower bound and lack their upper one.
   *
   * @param type a range type, or its multirange type
   * @throws OrreryException {@code 22000} when the lower bound is above the upper one
   */
  public static RangeValue of(
      SqlType type,
      @Nullable Object lower,
      boolean hasLower,
      @Nullable Object upper,
      boolean hasUpper) {
    return unchanged(type.boundType(), lower, hasLower, upper, hasUpper, false)
        .canonical(type.boundType(), !type.isDefined());
  }

  static RangeValue unchanged(
      SqlType subtype,
      @Nullable Object lower,
      boolean hasLower,
      @Nullable Object upper,
      boolean hasUpper,
      boolean isStored) {
    var first = new RangeBound(lower, hasLower && lower != null, true, subtype);
    var last = new RangeBound(upper, hasUpper && upper != null, false, subtype);
    // Earlier builds ordered unsigned bounds with a sign.
    boolean isInSignedOrder = lower instanceof Long x && upper instanceof Long y && x < y;
    return isStored && isInSignedOrder ? new RangeValue(false, first, last) : between(first, last);
  }

  /** The same values in the one form that a built-in type has for them; users' types have none. */
  RangeValue canonical(SqlType subtype, boolean isBuiltIn) {
    if (isEmpty || !isBuiltIn || !isDiscrete(subtype)) {
      return this;
    }
    RangeBound first = lower;
    if (lower.value() instanceof Long value && !lower.isInclusive() && isFinite(subtype, value)) {
      first = new RangeBound(next(subtype, value), true, true, subtype);
    }
    RangeBound last = upper;
    if (upper.value() instanceof Long value && upper.isInclusive() && isFinite(subtype, value)) {
      last = new RangeBound(next(subtype, value), false, false, subtype);
    }
    return between(first, last);
  }

  private static RangeValue between(RangeBound lower, RangeBound upper) {
    Object first = lower.value();
    Object last = upper.value();
    if (first != null && last != null) {
      int order = lower.compareValues(first, last);
      if (order > 0) {
        throw OrreryException.of(
            SqlState.DATA_EXCEPTION,
            "range lower bound must be less than or equal to range upper bound");
      }
      if (order == 0 && !(lower.isInclusive() && upper.isInclusive())) {
        return EMPTY;
      }
    }
    return new RangeValue(false, lower, upper);
  }

  private static boolean isDiscrete(SqlType subtype) {
    return subtype == BuiltinTypes.INT4
        || subtype == BuiltinTypes.INT8
        || subtype == BuiltinTypes.DATE;
  }

  private static boolean isFinite(SqlType subtype, long value) {
    return subtype != BuiltinTypes.DATE
        || (value != Integer.MIN_VALUE && value != Integer.MAX_VALUE);
  }

  private static Long next(SqlType subtype, long value) {
    if (value == (subtype == BuiltinTypes.INT8 ? Long.MAX_VALUE : Integer.MAX_VALUE)) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "%s out of range",
          TypeNames.format(subtype, Typmods.NONE));
    }
    return value + 1;
  }

  /** The ranges of a row: one for a range, any number for a multirange. Empty ones are left out. */
  public static List<RangeValue> all(SqlType type, Vector source, int row) {
    if (type.variety() == SqlType.Variety.MULTIRANGE) {
      return readAll(type.boundType(), source, row);
    }
    RangeValue range = read(type.boundType(), source, row);
    return range.isEmpty ? List.of() : List.of(range);
  }

  /** The range of a row, with bounds of {@code subtype}. */
  public static RangeValue read(SqlType subtype, Vector source, int row) {
    var bytes = (BytesVector) source;
    return read(subtype, bytes.data(), bytes.offsets()[row], bytes.lengths()[row], false);
  }

  static List<RangeValue> readAll(SqlType subtype, Vector source, int row) {
    var bytes = (BytesVector) source;
    return readAll(subtype, bytes.data(), bytes.offsets()[row], bytes.lengths()[row], false);
  }

  static RangeValue read(SqlType subtype, byte[] bytes, int offset, int length, boolean isSent) {
    if (length < 1) {
      throw TypeErrors.insufficientData();
    }
    int flags = bytes[offset];
    int end = offset + length;
    int at = offset + 1;
    if ((flags & EMPTY_FLAG) != 0) {
      return EMPTY;
    }
    var bounds = new RangeBound[2];
    for (int i = 0; i < 2; i++) {
      boolean isLower = i == 0;
      if ((flags & (isLower ? LOWER_INFINITE : UPPER_INFINITE)) != 0) {
        bounds[i] = RangeBound.infinite(isLower);
        continue;
      }
      int size = end - at < 4 ? -1 : Ascii.readInt(bytes, at);
      at += 4;
      if (size < 0 || size > end - at) {
        throw TypeErrors.insufficientData();
      }
      Vector value = Vector.allocate(subtype.kind(), 1);
      if (isSent) {
        subtype.codec().parseBinary(bytes, at, size, Typmods.NONE, value, 0);
      } else {
        subtype.codec().readStored(bytes, at, size, value, 0);
      }
      at += size;
      boolean isInclusive = (flags & (isLower ? LOWER_INCLUSIVE : UPPER_INCLUSIVE)) != 0;
      bounds[i] = new RangeBound(value.get(0), isInclusive, isLower, subtype);
    }
    if (at != end) {
      throw TypeErrors.badBinary();
    }
    // Earlier builds ordered unsigned bounds with a sign, so stored ones may be the wrong way
    // round.
    return isSent ? between(bounds[0], bounds[1]) : new RangeValue(false, bounds[0], bounds[1]);
  }

  static List<RangeValue> readAll(
      SqlType subtype, byte[] bytes, int offset, int length, boolean isSent) {
    if (length < 4) {
      throw TypeErrors.insufficientData();
    }
    int end = offset + length;
    int at = offset + 4;
    var ranges = new ArrayList<RangeValue>();
    for (int left = Ascii.readInt(bytes, offset); left > 0; left--) {
      int size = end - at < 4 ? -1 : Ascii.readInt(bytes, at);
      at += 4;
      if (size < 0 || size > end - at) {
        throw TypeErrors.insufficientData();
      }
      ranges.add(read(subtype, bytes, at, size, isSent));
      at += size;
    }
    if (at != end) {
      throw TypeErrors.badBinary();
    }
    return ranges;
  }

  /** The first byte of the binary form: which bounds there are, and which are inclusive. */
  public int flags() {
    return isEmpty
        ? EMPTY_FLAG
        : (lower.isInclusive() ? LOWER_INCLUSIVE : 0)
            | (upper.isInclusive() ? UPPER_INCLUSIVE : 0)
            | (lower.isInfinite() ? LOWER_INFINITE : 0)
            | (upper.isInfinite() ? UPPER_INFINITE : 0);
  }

  /** Appends the binary form. */
  private void write(SqlType subtype, ByteSink sink) {
    sink.writeByte(flags());
    if (!isEmpty) {
      write(subtype, lower.value(), sink);
      write(subtype, upper.value(), sink);
    }
  }

  private static void write(SqlType subtype, @Nullable Object bound, ByteSink sink) {
    if (bound != null) {
      Vector value = Vector.of(subtype.kind(), bound);
      int lengthAt = sink.length();
      sink.writeInt(0);
      subtype.codec().formatBinary(value, 0, sink);
      sink.putInt(lengthAt, sink.length() - lengthAt - 4);
    }
  }

  /** Stores the range in a row, which becomes not NULL. */
  public void store(SqlType subtype, Vector target, int row) {
    var sink = new ByteSink(32);
    write(subtype, sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  /** Stores ranges as a multirange in a row, which becomes not NULL. */
  public static void storeAll(SqlType subtype, List<RangeValue> ranges, Vector target, int row) {
    List<RangeValue> apart = Ranges.apart(ranges);
    var sink = new ByteSink(64);
    sink.writeInt(apart.size());
    for (RangeValue range : apart) {
      int lengthAt = sink.length();
      sink.writeInt(0);
      range.write(subtype, sink);
      sink.putInt(lengthAt, sink.length() - lengthAt - 4);
    }
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  /** PostgreSQL's order: the empty range first, then by lower and upper bound. */
  @Override
  public int compareTo(RangeValue other) {
    if (isEmpty || other.isEmpty) {
      return Boolean.compare(other.isEmpty, isEmpty);
    }
    int order = lower.compareTo(other.lower);
    return order == 0 ? upper.compareTo(other.upper) : order;
  }
}
