package org.orrery.sql.function.aggregate;

import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.ValueWriter;
import org.orrery.data.BytesVector;
import org.orrery.data.Interval;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.time.TimeArithmetic;

/**
 * The results of {@code percentile_cont} and {@code percentile_disc}.
 *
 * @param isContinuous whether a result may lie between two values
 */
record Percentiles(boolean isContinuous, SqlType valueType) {

  /**
   * The percentile of some values, or an array of percentiles.
   *
   * @param count how many values there are, at least one
   * @param values gives the value at a place in the order of WITHIN GROUP
   * @param fraction a double or an array of them
   */
  @Nullable Object of(long count, LongFunction<Object> values, @Nullable Object fraction) {
    if (fraction == null) {
      return null;
    }
    return fraction instanceof byte[] array
        ? array(count, values, array)
        : at(count, values, (Double) fraction);
  }

  /** An array of the shape of the fractions, NULL where they are. */
  private Object array(long count, LongFunction<Object> values, byte[] fractionArray) {
    ArrayValue given = fractions(fractionArray);
    Vector elements = Vector.allocate(valueType.kind(), given.count());
    for (int i = 0; i < given.count(); i++) {
      Object fraction = given.elements().get(i);
      elements.set(i, fraction == null ? null : at(count, values, (Double) fraction));
    }
    var stored = new BytesVector(1);
    new ArrayValue(valueType, given.sizes(), given.lowerBounds(), elements).store(stored, 0);
    return stored.getBytes(0);
  }

  private Object at(long count, LongFunction<Object> values, double fraction) {
    double place = place(count, fraction);
    long first = (long) Math.floor(place);
    long second = (long) Math.ceil(place);
    Object low = values.apply(first);
    return first == second ? low : between(low, values.apply(second), place - first);
  }

  /** The place of a percentile among so many values; a continuous one may lie between two. */
  private double place(long count, double fraction) {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "percentile value %s is not between 0 and 1",
          ValueWriter.significant(fraction));
    }
    return isContinuous ? fraction * (count - 1) : Math.max(0, Math.ceil(fraction * count) - 1);
  }

  /** The places whose values {@link #of} asks for, ascending. */
  long[] places(long count, @Nullable Object fraction) {
    var places = new TreeSet<Long>();
    ArrayValue given = fraction instanceof byte[] array ? fractions(array) : null;
    for (int i = 0; i < (given == null ? 1 : given.count()); i++) {
      if ((given == null ? fraction : given.elements().get(i)) instanceof Double each) {
        double place = place(count, each);
        places.add((long) Math.floor(place));
        places.add((long) Math.ceil(place));
      }
    }
    return places.stream().mapToLong(Long::longValue).toArray();
  }

  private static ArrayValue fractions(byte[] array) {
    return ArrayValue.read(BuiltinTypes.FLOAT8, array, 0, array.length);
  }

  private static Object between(Object low, Object high, double proportion) {
    if (low instanceof Interval from && high instanceof Interval to) {
      return TimeArithmetic.plus(
          from, TimeArithmetic.multiply(TimeArithmetic.minus(to, from), proportion));
    }
    double from = (Double) low;
    return from + proportion * ((Double) high - from);
  }
}
