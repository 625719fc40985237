package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.array.SliceAssignment;
import org.orrery.sql.function.geometry.ShapeSubscripts;
import org.orrery.sql.function.json.JsonbAssignment;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.scalar.HstoreSubscripts;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Subscript;

/**
 * An array, jsonb, hstore or shape with a part that subscripts lead to replaced.
 *
 * @param type the type of the value
 * @param value as given by {@link Vector#get}
 */
record SubscriptedValue(Frame frame, Queries queries, SqlType type, @Nullable Object value) {

  /** The value with the part that is given in its place. */
  @Nullable Object with(List<Subscript> subscripts, @Nullable Object part, SqlType partType) {
    SqlType element = type.element();
    if (type == BuiltinTypes.JSONB) {
      return inJson(subscripts, frame.convert(part, partType, type, -1));
    }
    if (type == BuiltinTypes.HSTORE) {
      if (subscripts.size() > 1 || subscripts.getFirst().isSlice()) {
        throw HstoreSubscripts.notOneSubscript();
      }
      return withOnePart(HstoreSubscripts.PUT, subscripts.getFirst(), part, partType);
    }
    ShapeSubscripts parts = ShapeSubscripts.of(type);
    if (parts != null) {
      if (subscripts.stream().anyMatch(Subscript::isSlice)) {
        throw OrreryException.notSupported("slices of fixed-length arrays not implemented");
      } else if (subscripts.size() > 1) {
        throw Errors.wrongSubscripts();
      }
      return withOnePart(parts.setter(), subscripts.getFirst(), part, partType);
    }
    if (element == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "cannot subscript type %s because it does not support subscripting",
              TypeNames.format(type, -1))
          .at(0);
    }
    if (subscripts.stream().anyMatch(Subscript::isSlice)) {
      return inSlice(subscripts, frame.convert(part, partType, type, -1));
    }
    long[] places = places(subscripts);
    Object converted = frame.convert(part, partType, element, -1);
    var array = new ExpandedArray(element, (byte[]) value);
    array.put(places, converted);
    return array.toBytes();
  }

  /** By a function that takes the value, the part and one subscript. */
  private @Nullable Object withOnePart(
      FunctionDef setter, Subscript subscript, @Nullable Object part, SqlType partType) {
    List<SqlType> types = setter.argumentTypes();
    var values = new ArrayList<@Nullable Object>();
    values.add(value);
    values.add(frame.convert(part, partType, types.get(1), -1));
    values.add(evaluated(subscript.upper(), types.get(2)));
    return call(setter, types, values);
  }

  /** What subscripts of an assignment to an element are. */
  long[] places(List<Subscript> subscripts) {
    var places = new long[subscripts.size()];
    for (int i = 0; i < places.length; i++) {
      Object place = evaluated(subscripts.get(i).upper(), BuiltinTypes.INT4);
      if (place == null) {
        throw Errors.nullSubscript();
      }
      places[i] = (Long) place;
    }
    return places;
  }

  private @Nullable Object evaluated(@Nullable SqlFragment subscript, SqlType wanted) {
    if (subscript == null) {
      return null;
    }
    long known = subscript.integer(frame, wanted);
    if (known != IntegerExpression.UNKNOWN) {
      return known;
    }
    Queries.Value result = queries.evaluate(subscript);
    return frame.convert(result.value(), result.type(), wanted, -1);
  }

  private @Nullable Object inJson(List<Subscript> subscripts, @Nullable Object part) {
    var types = new ArrayList<>(List.of(type, type, BuiltinTypes.BOOL));
    var values = new ArrayList<@Nullable Object>();
    values.add(value);
    values.add(part);
    for (Subscript subscript : subscripts) {
      if (subscript.isSlice()) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH, "jsonb subscript does not support slices");
      }
      Queries.Value key = queries.evaluate(Objects.requireNonNull(subscript.upper()));
      if (values.size() < types.size()) {
        values.add(key.type().base().isInteger() ? 1L : 0L);
      }
      types.add(BuiltinTypes.TEXT);
      values.add(frame.convert(key.value(), key.type(), BuiltinTypes.TEXT, -1));
    }
    return call(JsonbAssignment.PUT, types, values);
  }

  /** With one slice, a subscript alone is a slice from 1 to it. */
  private @Nullable Object inSlice(List<Subscript> subscripts, @Nullable Object part) {
    var types = new ArrayList<>(List.of(type, type));
    var values = new ArrayList<@Nullable Object>();
    values.add(value);
    values.add(part);
    var given = new ArrayList<Boolean>();
    for (Subscript subscript : subscripts) {
      given.add(!subscript.isSlice() || subscript.lower() != null);
      values.add(
          subscript.isSlice() ? evaluated(subscript.lower(), BuiltinTypes.INT4) : (Object) 1L);
      given.add(subscript.upper() != null);
      values.add(evaluated(subscript.upper(), BuiltinTypes.INT4));
      types.add(BuiltinTypes.INT4);
      types.add(BuiltinTypes.INT4);
    }
    return call(SliceAssignment.function(type, given), types, values);
  }

  private @Nullable Object call(
      FunctionDef function, List<SqlType> types, List<@Nullable Object> values) {
    if (!(function.implementation() instanceof FunctionDef.Implementation.Scalar(var kernel))) {
      throw Invariant.broken(function.name() + " is not a scalar function");
    }
    var arguments = new Vector[values.size()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = Vector.allocate(types.get(i).kind(), 1);
      arguments[i].set(0, values.get(i));
    }
    Vector result = Vector.allocate(type.kind(), 1);
    kernel
        .forTypes(types, type)
        .evaluate(frame.session().runner().evaluation(), arguments, null, 1, result);
    return result.get(0);
  }
}
