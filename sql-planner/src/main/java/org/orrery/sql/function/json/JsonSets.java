package org.orrery.sql.function.json;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Errors;

/** Functions that give a row for each part of an array or object. */
final class JsonSets {

  private JsonSets() {}

  static void bind(Bindings to) {
    for (String type : List.of("json", "jsonb")) {
      for (boolean asText : new boolean[] {false, true}) {
        String suffix = asText ? "_text" : "";
        String each = type + "_each" + suffix;
        to.set(
            (context, a, _) -> members(context, cursor(a[0]), each, asText),
            each + "(" + type + ")");
        String elements = type + "_array_elements" + suffix;
        to.set(
            (context, a, _) -> elements(context, cursor(a[0]), elements, asText),
            elements + "(" + type + ")");
      }
      String keys = type + "_object_keys";
      to.set((context, a, _) -> keys(context, cursor(a[0]), keys), keys + "(" + type + ")");
    }
  }

  private static JsonCursor cursor(@Nullable Object argument) {
    byte[] bytes = (byte[]) Objects.requireNonNull(argument);
    var cursor = new JsonCursor();
    cursor.reset(bytes, 0, bytes.length);
    return cursor;
  }

  private static SetFunction.Rows members(
      EvaluationContext context, JsonCursor cursor, String function, boolean asText) {
    if (!cursor.isObject()) {
      boolean isBinary = function.startsWith("jsonb");
      throw Errors.invalidParameter(
          isBinary
              ? "cannot call " + function + " on a non-object"
              : "cannot deconstruct " + (cursor.isArray() ? "an array as an object" : "a scalar"));
    }
    return new Parts(context, cursor, true, asText ? JsonSets::storeText : JsonCursor::store);
  }

  private static SetFunction.Rows elements(
      EvaluationContext context, JsonCursor cursor, String function, boolean asText) {
    if (!cursor.isArray()) {
      throw notAnArray(cursor, function);
    }
    return new Parts(context, cursor, false, asText ? JsonSets::storeText : JsonCursor::store);
  }

  private static void storeText(JsonCursor cursor, BytesVector target, int row) {
    if (cursor.isNull()) {
      target.setNull(row);
    } else {
      cursor.storeText(target, row);
    }
  }

  private static OrreryException notAnArray(JsonCursor cursor, String function) {
    if (function.startsWith("jsonb")) {
      return Errors.invalidParameter(
          "cannot extract elements from " + (cursor.isObject() ? "an object" : "a scalar"));
    }
    return Errors.invalidParameter(
        "cannot call " + function + " on a " + (cursor.isObject() ? "non-array" : "scalar"));
  }

  private static SetFunction.Rows keys(
      EvaluationContext context, JsonCursor cursor, String function) {
    if (!cursor.isObject()) {
      throw Errors.invalidParameter(
          "cannot call " + function + " on " + (cursor.isArray() ? "an array" : "a scalar"));
    }
    return new Parts(context, cursor, true, null);
  }

  /** Stores the value that a cursor is at. */
  private interface Store {
    void store(JsonCursor cursor, BytesVector target, int row);
  }

  /** The keys, the values, or both, of the parts of an array or object, in one reading. */
  private static final class Parts implements SetFunction.Rows {

    /** A batch has room for all parts unless they are shorter than this. */
    private static final int PART_BYTES = 8;

    private final EvaluationContext context;
    private final JsonCursor cursor;
    private final boolean hasKeys;
    private final @Nullable Store values;
    private final int rowsMax;
    private boolean hasPart;

    Parts(EvaluationContext context, JsonCursor cursor, boolean hasKeys, @Nullable Store values) {
      this.context = context;
      this.cursor = cursor;
      this.hasKeys = hasKeys;
      this.values = values;
      this.rowsMax = Math.min(Batch.ROWS_MAX, 4 + (cursor.end() - cursor.start()) / PART_BYTES);
      this.hasPart = cursor.enter();
    }

    @Override
    public @Nullable Batch next() {
      if (!hasPart) {
        return null;
      }
      context.checkCancelled();
      var first = new BytesVector(rowsMax);
      BytesVector last = hasKeys && values != null ? new BytesVector(rowsMax) : first;
      var key = new JsonCursor();
      int row = 0;
      for (; hasPart && row < rowsMax; hasPart = cursor.next(), row++) {
        if (hasKeys) {
          key.reset(cursor.data(), cursor.keyStart() - 1, cursor.keyEnd() + 1);
          key.storeText(first, row);
        }
        if (values != null) {
          values.store(cursor, last, row);
        }
      }
      return new Batch(last == first ? new Vector[] {first} : new Vector[] {first, last}, row);
    }
  }
}
