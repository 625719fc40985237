package org.orrery.sql.function.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** jsonb with another value in one place, which is made when it is not there. */
public final class JsonbAssignment {

  /** The jsonb, the value and the subscripts as text to the new one; not in {@code pg_proc}. */
  public static final FunctionDef PUT =
      FunctionDef.internal(
          -996,
          "jsonb_put",
          List.of(BuiltinTypes.JSONB, BuiltinTypes.JSONB, BuiltinTypes.TEXT),
          BuiltinTypes.JSONB,
          false,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.rows((_, a, row, result) -> Jsons.store(put(a, row), result, row)));

  private final List<String> path;
  private final JsonValue value;

  private JsonbAssignment(List<String> path, JsonValue value) {
    this.path = path;
    this.value = value;
  }

  private static JsonValue put(Vector[] a, int row) {
    var path = new ArrayList<String>();
    for (int i = 2; i < a.length; i++) {
      if (a[i].isNull(row)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "jsonb subscript in assignment must not be null");
      }
      path.add(Kernels.textAt(a, i, row));
    }
    JsonValue value = a[1].isNull(row) ? JsonNull.INSTANCE : Jsons.at(a, 1, row);
    return new JsonbAssignment(path, value).at(a[0].isNull(row) ? null : Jsons.at(a, 0, row), 0);
  }

  private JsonValue at(@Nullable JsonValue here, int level) {
    if (level == path.size()) {
      return value;
    }
    String step = path.get(level);
    Integer index = Jsons.index(step);
    if (here == null && index != null && index < 0 && level > 0) {
      // A missing inner array gets its first element for any negative index.
      return new JsonArray(List.of(at(null, level + 1)));
    }
    return switch (here) {
      case null ->
          index == null ? inObject(new LinkedHashMap<>(), level) : inArray(List.of(), level);
      case JsonObject(var members) -> inObject(new LinkedHashMap<>(members), level);
      case JsonArray(var elements) -> inArray(elements, level);
      default ->
          throw Errors.invalidParameter("cannot replace existing key")
              .withDetail("The path assumes key is a composite object, but it is a scalar value.");
    };
  }

  private JsonValue inObject(Map<String, JsonValue> members, int level) {
    String key = path.get(level);
    members.put(key, at(members.get(key), level + 1));
    return JsonObject.of(members);
  }

  private JsonValue inArray(List<JsonValue> present, int level) {
    Integer index = Jsons.index(path.get(level));
    if (index == null) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "path element at position %d is not an integer: \"%s\"",
          level + 1,
          path.get(level));
    }
    int place = index < 0 ? index + present.size() : index;
    if (place < 0) {
      throw Errors.invalidParameter(
          "path element at position " + (level + 1) + " is out of range: " + index);
    }
    List<JsonValue> elements = new ArrayList<>(present);
    HeapGuard.require(8L * Math.max(0, place - elements.size()));
    while (elements.size() < place) {
      elements.add(JsonNull.INSTANCE);
    }
    if (place == elements.size()) {
      elements.add(at(null, level + 1));
    } else {
      elements.set(place, at(elements.get(place), level + 1));
    }
    return new JsonArray(elements);
  }
}
