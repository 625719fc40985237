package org.orrery.sql.function.json;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.Splitter;
import org.orrery.sql.function.kernel.Errors;

/** Functions that give a row for each part of an array or object. */
final class JsonSets {

  private JsonSets() {}

  static void bind(Bindings to) {
    for (String type : List.of("json", "jsonb")) {
      for (boolean asText : new boolean[] {false, true}) {
        String suffix = asText ? "_text" : "";
        Store values = asText ? JsonSets::storeText : JsonCursor::store;
        bind(to, type, new Parts(type + "_each" + suffix, true, values));
        bind(to, type, new Parts(type + "_array_elements" + suffix, false, values));
      }
      bind(to, type, new Parts(type + "_object_keys", true, null));
    }
  }

  private static void bind(Bindings to, String type, Parts function) {
    to.set(function, function.name + "(" + type + ")");
  }

  private static void storeText(JsonCursor cursor, BytesVector target, int row) {
    if (cursor.isNull()) {
      target.setNull(row);
    } else {
      cursor.storeText(target, row);
    }
  }

  /** Stores the value that a cursor is at. */
  private interface Store {
    void store(JsonCursor cursor, BytesVector target, int row);
  }

  /** A function that gives the keys of an object, its keys and values, or an array's values. */
  private record Parts(String name, boolean hasKeys, @Nullable Store values)
      implements SetFunction {
    /** A batch has room for all parts unless they are shorter than this. */
    private static final int PART_BYTES = 8;

    @Override
    public Splitter splitter() {
      return new Reader(this);
    }

    @Override
    public Rows call(EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
      byte[] text = (byte[]) Objects.requireNonNull(arguments[0]);
      var reader = new Reader(this);
      reader.start(text, 0, text.length);
      int rowsMax = Math.min(Batch.ROWS_MAX, 4 + text.length / PART_BYTES);
      return () -> {
        if (!reader.hasPart) {
          return null;
        }
        context.checkCancelled();
        var columns = new Vector[hasKeys && values != null ? 2 : 1];
        for (int i = 0; i < columns.length; i++) {
          columns[i] = new BytesVector(rowsMax);
        }
        return new Batch(columns, reader.read(columns, 0, 0, rowsMax));
      };
    }

    /** Why a value of the wrong type has no such parts. */
    String refusal(JsonCursor value) {
      boolean isBinary = name.startsWith("jsonb");
      String call = "cannot call " + name + " on ";
      if (values == null) {
        return call + (value.isArray() ? "an array" : "a scalar");
      }
      if (hasKeys) {
        return isBinary
            ? call + "a non-object"
            : "cannot deconstruct " + (value.isArray() ? "an array as an object" : "a scalar");
      }
      return isBinary
          ? "cannot extract elements from " + (value.isObject() ? "an object" : "a scalar")
          : call + (value.isObject() ? "a non-array" : "a scalar");
    }
  }

  /** Finds the parts of a value in one reading. */
  private static final class Reader implements Splitter {
    private final Parts function;
    private final JsonCursor cursor = new JsonCursor();
    private final JsonCursor key = new JsonCursor();
    private boolean hasPart;

    Reader(Parts function) {
      this.function = function;
    }

    @Override
    public void start(BytesVector values, int row) {
      int offset = values.offsets()[row];
      start(values.data(), offset, offset + values.lengths()[row]);
    }

    void start(byte[] text, int from, int to) {
      cursor.reset(text, from, to);
      if (function.hasKeys ? !cursor.isObject() : !cursor.isArray()) {
        throw Errors.invalidParameter(function.refusal(cursor));
      }
      hasPart = cursor.enter();
    }

    @Override
    public int read(Vector[] columns, int firstColumn, int firstRow, int rowsMax) {
      Store values = function.values;
      int count = 0;
      for (; hasPart && count < rowsMax; hasPart = cursor.next(), count++) {
        int column = firstColumn;
        if (function.hasKeys) {
          key.reset(cursor.data(), cursor.keyStart() - 1, cursor.keyEnd() + 1);
          key.storeText((BytesVector) columns[column++], firstRow + count);
        }
        if (values != null) {
          values.store(cursor, (BytesVector) columns[column], firstRow + count);
        }
      }
      return count;
    }
  }
}
