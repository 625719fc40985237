package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.json.JsonWriter;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.kernel.Errors;

/**
 * Makes SQL values of JSON, as {@code json_populate_record} does: strings and scalars by their text
 * form, arrays of arrays, records of objects.
 */
final class JsonReader {

  /** Up to so many columns are each looked for; for more, an object is read through once. */
  private static final int SOUGHT_COLUMNS_MAX = 3;

  private final FormatSettings settings;

  /** For each row type that was met, its columns by their names. */
  private final IdentityHashMap<List<SqlType.Attribute>, Map<String, Integer>> known =
      new IdentityHashMap<>(2);

  JsonReader(FormatSettings settings) {
    this.settings = settings;
  }

  /**
   * The members of an object as values of columns, each in row 0.
   *
   * @param base a record whose fields stand for members that are missing; null for NULLs
   */
  List<Vector> fields(
      JsonCursor object, List<SqlType.Attribute> columns, @Nullable RecordValue base) {
    if (!object.isObject()) {
      throw Errors.invalidParameter(
          "cannot call populate_composite on " + (object.isArray() ? "an array" : "a scalar"));
    }
    int[] places = places(object, columns);
    var member = new JsonCursor();
    var values = new ArrayList<Vector>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      SqlType.Attribute column = columns.get(i);
      if (places[2 * i + 1] > 0) {
        member.reset(object.data(), places[2 * i], places[2 * i + 1]);
        Vector value = Vector.allocate(column.type().kind(), 1);
        SqlType type = column.type();
        if (base != null && type.variety() == SqlType.Variety.COMPOSITE && member.isObject()) {
          // A row inside the base keeps the fields that its object leaves out, too.
          var former = (BytesVector) base.field(i, type);
          RecordValue inner = former.isNull(0) ? null : RecordValue.read(former, 0);
          store(type.attributes(), fields(member, type.attributes(), inner), value, 0);
        } else {
          read(member, type, column.typmod(), value, 0, column.name());
        }
        values.add(value);
      } else if (base != null) {
        values.add(base.field(i, column.type()));
      } else {
        Vector missing = Vector.allocate(column.type().kind(), 1);
        missing.setNull(0);
        values.add(missing);
      }
    }
    return values;
  }

  /**
   * Where each column's value begins and ends; 0 for none. Of members with one key the last counts.
   */
  private int[] places(JsonCursor object, List<SqlType.Attribute> columns) {
    int[] places = new int[2 * columns.size()];
    var member = new JsonCursor();
    Map<String, Integer> byName =
        columns.size() > SOUGHT_COLUMNS_MAX
            ? known.computeIfAbsent(columns, JsonReader::byName)
            : Map.of();
    // An anonymous row may have two fields of one name.
    if (byName.size() < columns.size()) {
      for (int i = 0; i < columns.size(); i++) {
        byte[] key = columns.get(i).name().getBytes(StandardCharsets.UTF_8);
        member.reset(object);
        if (member.member(key, 0, key.length)) {
          places[2 * i] = member.start();
          places[2 * i + 1] = member.end();
        }
      }
      return places;
    }
    member.reset(object);
    for (boolean has = member.enter(); has; has = member.next()) {
      Integer column = byName.get(member.key());
      if (column != null) {
        places[2 * column] = member.start();
        places[2 * column + 1] = member.end();
      }
    }
    return places;
  }

  private static Map<String, Integer> byName(List<SqlType.Attribute> columns) {
    Map<String, Integer> byName = HashMap.newHashMap(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      byName.put(columns.get(i).name(), i);
    }
    return byName;
  }

  /** Stores a record of one row of values. */
  static void store(List<SqlType.Attribute> columns, List<Vector> values, Vector target, int row) {
    var sink = new ByteSink(64);
    var types = new ArrayList<SqlType>(columns.size());
    var names = new ArrayList<String>(columns.size());
    for (SqlType.Attribute column : columns) {
      types.add(column.type());
      names.add(column.name());
    }
    RecordValue.write(types, values, 0, sink);
    RecordValue.writeNames(names, sink);
    target.setNotNull(row);
    ((BytesVector) target).setBytes(row, sink);
  }

  /**
   * Reads a value.
   *
   * @param key the member that it is of, for hints
   */
  private void read(
      JsonCursor value, SqlType type, int typmod, Vector target, int row, String key) {
    if (value.isNull()) {
      target.setNull(row);
    } else if (type == BuiltinTypes.JSON && value.isString()) {
      var sink = new ByteSink(value.end() - value.start());
      JsonWriter.writeString(value.text(), sink);
      ((BytesVector) target).setBytes(row, sink);
    } else if (type == BuiltinTypes.JSON || type == BuiltinTypes.JSONB) {
      parse(value.data(), value.start(), value.end() - value.start(), type, typmod, target, row);
    } else if (type.isArray() && !value.isString()) {
      new ArrayReader(type, typmod, key).read(value, target, row);
    } else if (type.variety() == SqlType.Variety.COMPOSITE && !value.isString()) {
      store(type.attributes(), fields(value, type.attributes(), null), target, row);
    } else {
      byte[] text = value.text().getBytes(StandardCharsets.UTF_8);
      parse(text, 0, text.length, type, typmod, target, row);
    }
  }

  private void parse(
      byte[] text, int offset, int length, SqlType type, int typmod, Vector target, int row) {
    type.codec().parseText(text, offset, length, typmod, settings, target, row);
  }

  /** Reads arrays of arrays, which must have the same sizes. */
  private final class ArrayReader {

    private final SqlType element;
    private final int typmod;
    private final String key;
    private final List<Vector> values = new ArrayList<>();
    private final List<Integer> sizes = new ArrayList<>();
    private final List<Integer> indexes = new ArrayList<>();

    /** Dimensions, known when the first element that is no array is reached; else -1. */
    private int dimensions = -1;

    ArrayReader(SqlType type, int typmod, String key) {
      this.element = Objects.requireNonNull(type.element());
      this.typmod = typmod == Typmods.NONE ? element.baseTypmod() : typmod;
      this.key = key;
    }

    void read(JsonCursor array, Vector target, int row) {
      dimension(array, 0);
      Vector elements = Vector.allocate(element.kind(), values.size());
      for (int i = 0; i < values.size(); i++) {
        elements.copyFrom(values.get(i), 0, i);
      }
      ArrayValue made =
          values.isEmpty()
              ? ArrayValue.empty(element)
              : new ArrayValue(
                  element,
                  sizes.stream().mapToInt(Integer::intValue).toArray(),
                  sizes.stream().mapToInt(_ -> 1).toArray(),
                  elements);
      made.store((BytesVector) target, row);
    }

    private void dimension(JsonCursor array, int depth) {
      if (!array.isArray()) {
        throw arrayExpected();
      }
      int count = array.count();
      if (sizes.size() == depth) {
        sizes.add(count);
      } else if (sizes.get(depth) != count) {
        throw wrongDimensions();
      }
      var part = new JsonCursor();
      part.reset(array);
      int index = 0;
      for (boolean has = part.enter(); has; has = part.next()) {
        indexes.add(index++);
        if (dimensions < 0 && !part.isArray()) {
          dimensions = depth + 1;
        }
        if (dimensions == depth + 1) {
          if (part.isArray() && !isJson()) {
            throw wrongDimensions();
          }
          Vector value = Vector.allocate(element.kind(), 1);
          JsonReader.this.read(part, element, typmod, value, 0, key);
          values.add(value);
        } else {
          dimension(part, depth + 1);
        }
        indexes.removeLast();
      }
    }

    private boolean isJson() {
      return element == BuiltinTypes.JSON || element == BuiltinTypes.JSONB;
    }

    private OrreryException arrayExpected() {
      var place = new StringBuilder();
      indexes.forEach(index -> place.append('[').append(index).append(']'));
      return OrreryException.of(SqlState.INVALID_TEXT_REPRESENTATION, "expected JSON array")
          .withHint(
              place.isEmpty()
                  ? "See the value of key \"" + key + "\"."
                  : "See the array element " + place + " of key \"" + key + "\".");
    }

    private static OrreryException wrongDimensions() {
      return OrreryException.of(SqlState.INVALID_TEXT_REPRESENTATION, "malformed JSON array")
          .withDetail("Multidimensional arrays must have sub-arrays with matching dimensions.");
    }
  }
}
