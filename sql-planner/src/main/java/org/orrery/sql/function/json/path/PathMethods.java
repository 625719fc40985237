package org.orrery.sql.function.json.path;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Numeric;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.json.path.PathItem.Method;
import org.orrery.data.number.FloatCodec;
import org.orrery.sql.function.kernel.Numerics;

/** Item methods of paths: {@code .type()}, {@code .size()} and so on. */
final class PathMethods {

  private final PathDatetimes datetimes;

  PathMethods(PathDatetimes datetimes) {
    this.datetimes = datetimes;
  }

  /** Elements of an array, values of an object, nothing of a scalar. */
  static Collection<JsonValue> parts(JsonValue value) {
    return switch (value) {
      case JsonArray(var elements) -> elements;
      case JsonObject(var members) -> members.values();
      default -> List.of();
    };
  }

  JsonValue datetime(JsonValue value, @Nullable String template) {
    if (!(value instanceof JsonString(var text))) {
      throw OrreryException.of(
          SqlState.INVALID_ARGUMENT_FOR_SQL_JSON_DATETIME_FUNCTION,
          "jsonpath item method .datetime() can only be applied to a string");
    }
    return datetimes.parse(text, template);
  }

  JsonValue compute(Method method, JsonValue value) {
    return switch (method) {
      case TYPE -> new JsonString(type(value));
      case SIZE -> new JsonNumber(Numeric.of(value instanceof JsonArray(var e) ? e.size() : 1));
      case ABS, FLOOR, CEILING -> new JsonNumber(rounded(method, value));
      case DOUBLE -> asDouble(value);
      case KEYVALUE -> throw new IllegalArgumentException("gives several items");
    };
  }

  private String type(JsonValue value) {
    return switch (value) {
      case JsonNull _ -> "null";
      case JsonBoolean _ -> "boolean";
      case JsonNumber _ -> "number";
      case JsonString _ -> datetimes.isDatetime(value) ? datetimes.type(value) : "string";
      case JsonArray _ -> "array";
      case JsonObject _ -> "object";
    };
  }

  private static Numeric rounded(Method method, JsonValue value) {
    if (!(value instanceof JsonNumber(var number))) {
      throw OrreryException.of(
          SqlState.NON_NUMERIC_SQL_JSON_ITEM,
          "jsonpath item method .%s() can only be applied to a numeric value",
          method);
    }
    return switch (method) {
      case FLOOR -> Numerics.scaled(number, 0, RoundingMode.FLOOR);
      case CEILING -> Numerics.scaled(number, 0, RoundingMode.CEILING);
      default -> Numeric.of(number.value().abs());
    };
  }

  private static JsonValue asDouble(JsonValue value) {
    if (value instanceof JsonNumber(var number)) {
      double nearest = number.value().doubleValue();
      if (Double.isInfinite(nearest) || (nearest == 0 && number.value().signum() != 0)) {
        throw notNumeric(
            "numeric argument of jsonpath item method .double() is out of range for type double"
                + " precision");
      }
      return value;
    }
    if (!(value instanceof JsonString(var text))) {
      throw notNumeric(
          "jsonpath item method .double() can only be applied to a string or numeric value");
    }
    double number;
    try {
      number = FloatCodec.parseDouble(text);
    } catch (OrreryException e) {
      throw notDouble().causedBy(e);
    }
    if (!Double.isFinite(number)) {
      throw notDouble();
    }
    return new JsonNumber(Numerics.fromDouble(number));
  }

  private static OrreryException notDouble() {
    return notNumeric(
        "string argument of jsonpath item method .double() is not a valid representation of a"
            + " double precision number");
  }

  private static OrreryException notNumeric(String message) {
    return OrreryException.of(SqlState.NON_NUMERIC_SQL_JSON_ITEM, "%s", message);
  }

  /** {@code .keyvalue()}: an object for each member, with a number that tells objects apart. */
  static List<JsonValue> members(JsonValue value, ObjectIds.Document document) {
    if (!(value instanceof JsonObject(var members))) {
      throw OrreryException.of(
          SqlState.SQL_JSON_OBJECT_NOT_FOUND,
          "jsonpath item method .keyvalue() can only be applied to an object");
    }
    var id = new JsonNumber(Numeric.of(ObjectIds.of(value, document)));
    var found = new ArrayList<JsonValue>();
    members.forEach(
        (key, member) -> {
          var described = new LinkedHashMap<String, JsonValue>();
          described.put("id", id);
          described.put("key", new JsonString(key));
          described.put("value", member);
          found.add(new JsonObject(described));
        });
    return found;
  }
}
