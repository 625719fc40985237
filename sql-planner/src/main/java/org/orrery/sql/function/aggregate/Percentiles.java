package org.orrery.sql.function.aggregate;

import java.util.List;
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
   * @param list at least one value, in the order of WITHIN GROUP
   * @param fraction a double or an array of them
   */
  @Nullable Object of(List<Object> list, @Nullable Object fraction) {
    if (fraction == null) {
      return null;
    }
    return fraction instanceof byte[] array ? array(list, array) : at(list, (Double) fraction);
  }

  /** An array of the shape of the fractions, NULL where they are. */
  private Object array(List<Object> list, byte[] fractionArray) {
    ArrayValue given = ArrayValue.read(BuiltinTypes.FLOAT8, fractionArray, 0, fractionArray.length);
    Vector elements = Vector.allocate(valueType.kind(), given.count());
    for (int i = 0; i < given.count(); i++) {
      Object fraction = given.elements().get(i);
      elements.set(i, fraction == null ? null : at(list, (Double) fraction));
    }
    var stored = new BytesVector(1);
    new ArrayValue(valueType, given.sizes(), given.lowerBounds(), elements).store(stored, 0);
    return stored.getBytes(0);
  }

  private Object at(List<Object> list, double fraction) {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "percentile value %s is not between 0 and 1",
          ValueWriter.significant(fraction));
    }
    if (!isContinuous) {
      return list.get((int) Math.max(0, Math.ceil(fraction * list.size()) - 1));
    }
    double place = fraction * (list.size() - 1);
    int first = (int) Math.floor(place);
    int second = (int) Math.ceil(place);
    Object low = list.get(first);
    return first == second ? low : between(low, list.get(second), place - first);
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
