package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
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

  private final FormatSettings settings;
  private final boolean isCanonical;

  /** The columns of the row types that were met inside the objects. */
  private @Nullable IdentityHashMap<SqlType, JsonColumns> known;

  /** A reader of jsonb if {@code isCanonical}, else of json. */
  JsonReader(FormatSettings settings, boolean isCanonical) {
    this.settings = settings;
    this.isCanonical = isCanonical;
  }

  /**
   * Sets a fresh row of a vector for each column to the members of an object.
   *
   * @param base a record whose fields stand for members that are missing; null for NULLs
   */
  void fields(
      JsonCursor object,
      JsonColumns columns,
      @Nullable RecordValue base,
      Vector[] targets,
      int row) {
    if (!object.isObject()) {
      throw Errors.invalidParameter(
          "cannot call populate_composite on " + (object.isArray() ? "an array" : "a scalar"));
    }
    int[] places = columns.places(object, isCanonical);
    var member = new JsonCursor();
    for (int i = 0; i < targets.length; i++) {
      SqlType.Attribute column = columns.attributes().get(i);
      SqlType type = column.type();
      if (places[2 * i + 1] > 0) {
        member.reset(object.data(), places[2 * i], places[2 * i + 1]);
        if (base != null && type.variety() == SqlType.Variety.COMPOSITE && member.isObject()) {
          // A row inside the base keeps the fields that its object leaves out, too.
          var former = (BytesVector) base.field(i, type);
          RecordValue inner = former.isNull(0) ? null : RecordValue.read(former, 0);
          record(member, columnsOf(type), inner, targets[i], row);
        } else {
          read(member, type, column.typmod(), targets[i], row, column.name());
        }
      } else if (base != null) {
        targets[i].copyFrom(base.field(i, type), 0, row);
      } else {
        targets[i].setNull(row);
      }
    }
  }

  /** Stores the {@link #fields} as a record. */
  void record(
      JsonCursor object, JsonColumns columns, @Nullable RecordValue base, Vector target, int row) {
    Vector[] values = columns.allocate(1);
    fields(object, columns, base, values, 0);
    columns.store(values, target, row);
  }

  private JsonColumns columnsOf(SqlType type) {
    known = known == null ? new IdentityHashMap<>(2) : known;
    return known.computeIfAbsent(type, _ -> new JsonColumns(type.attributes()));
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
    } else if (type == BuiltinTypes.JSONB && isCanonical) {
      value.store((BytesVector) target, row);
    } else if (type == BuiltinTypes.JSON || type == BuiltinTypes.JSONB) {
      parse(value.data(), value.start(), value.end() - value.start(), type, typmod, target, row);
    } else if (type.isArray() && !value.isString()) {
      new ArrayReader(type, typmod, key).read(value, target, row);
    } else if (type.variety() == SqlType.Variety.COMPOSITE && !value.isString()) {
      record(value, columnsOf(type), null, target, row);
    } else if (!JsonColumns.hasEscape(value.data(), value.start(), value.end())) {
      int quotes = value.isString() ? 1 : 0;
      int length = value.end() - value.start() - 2 * quotes;
      parse(value.data(), value.start() + quotes, length, type, typmod, target, row);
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
          HeapGuard.listed(values.size());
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
