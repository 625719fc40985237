package org.orrery.sql.function.set;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.array.ArrayElements;
import org.orrery.sql.function.text.TextSplitting;

/** {@code unnest}, {@code generate_subscripts} and {@code string_to_table}. */
final class ArraySets {

  private ArraySets() {}

  static void bind(Bindings to) {
    to.set(new Unnest(), "unnest(anyarray)");
    to.set(ArraySets::ranges, "unnest(anymultirange)");
    to.set(
        (context, a, _) -> subscripts(context, shape(a), number(a[1]), false),
        "generate_subscripts(anyarray,int4)");
    to.set(
        (context, a, _) -> subscripts(context, shape(a), number(a[1]), number(a[2]) != 0),
        "generate_subscripts(anyarray,int4,bool)");
    to.set((context, a, _) -> parts(context, a, null), "string_to_table(text,text)");
    to.set((context, a, _) -> parts(context, a, a[2]), "string_to_table(text,text,text)");
  }

  /** The ranges of a multirange. */
  private static SetFunction.Rows ranges(
      EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    var source = new BytesVector(1);
    source.set(0, arguments[0]);
    List<RangeValue> ranges = RangeValue.all(types[0], source, 0);
    var values = new BytesVector(ranges.size());
    for (int i = 0; i < ranges.size(); i++) {
      ranges.get(i).store(types[0].boundType(), values, i);
    }
    return VectorRows.of(context, ranges.size(), values);
  }

  static ArrayValue array(@Nullable Object[] arguments) {
    byte[] bytes = (byte[]) Objects.requireNonNull(arguments[0]);
    var vector = new BytesVector(1);
    vector.setBytes(0, bytes, 0, bytes.length);
    return ArrayElements.read(vector, 0);
  }

  private static ArrayValue shape(@Nullable Object[] arguments) {
    return ArrayValue.shapeOf(BuiltinTypes.TEXT, (byte[]) Objects.requireNonNull(arguments[0]), 0);
  }

  private static long number(@Nullable Object argument) {
    return (Long) Objects.requireNonNull(argument);
  }

  private static SetFunction.Rows subscripts(
      EvaluationContext context, ArrayValue array, long dimension, boolean isReverse) {
    if (dimension < 1 || dimension > array.dimensions()) {
      return VectorRows.of(context, 0, new LongVector(0));
    }
    int size = array.sizes()[(int) dimension - 1];
    int low = array.lowerBounds()[(int) dimension - 1];
    var values = new LongVector(size);
    for (int i = 0; i < size; i++) {
      values.setLong(i, isReverse ? low + size - 1L - i : low + (long) i);
    }
    return VectorRows.of(context, size, values);
  }

  private static SetFunction.Rows parts(
      EvaluationContext context, @Nullable Object[] a, @Nullable Object nullText) {
    if (a[0] == null) {
      return VectorRows.of(context, 0, new BytesVector(0));
    }
    BytesVector parts = TextSplitting.split((byte[]) a[0], (byte[]) a[1], (byte[]) nullText);
    return VectorRows.of(context, parts.capacity(), parts);
  }
}
