package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.json.JsonWriter;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** jsonb with another value in one place, which is made when it is not there. */
public final class JsonbAssignment {

  /**
   * Takes the jsonb, the value, whether a NULL jsonb begins as an array, and the subscripts as
   * text. It is not in {@code pg_proc}.
   */
  public static final FunctionDef PUT =
      FunctionDef.internal(
          -996,
          "jsonb_put",
          List.of(BuiltinTypes.JSONB, BuiltinTypes.JSONB, BuiltinTypes.BOOL, BuiltinTypes.TEXT),
          BuiltinTypes.JSONB,
          false,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.rows((_, a, row, result) -> put(a, row, (BytesVector) result)));

  private static final byte[] NULL_ELEMENT = "null, ".getBytes(StandardCharsets.UTF_8);

  private final List<String> path;
  private final JsonCursor value;

  private JsonbAssignment(List<String> path, JsonCursor value) {
    this.path = path;
    this.value = value;
  }

  private static void put(Vector[] a, int row, BytesVector result) {
    var path = new ArrayList<String>();
    for (int i = 3; i < a.length; i++) {
      if (a[i].isNull(row)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "jsonb subscript in assignment must not be null");
      }
      path.add(Kernels.textAt(a, i, row));
    }
    JsonCursor value = a[1].isNull(row) ? Jsons.cursor("null") : Jsons.cursor(a[1], row);
    JsonCursor whole =
        a[0].isNull(row)
            ? Jsons.cursor(Kernels.boolAt(a, 2, row) ? "[]" : "{}")
            : Jsons.cursor(a[0], row);
    var sink = new ByteSink(64);
    new JsonbAssignment(path, value).write(whole, sink);
    result.setBytes(row, sink);
  }

  /** Follows the path as far as it exists, and sets what is missing there as one value. */
  private void write(JsonCursor whole, ByteSink sink) {
    var here = new JsonCursor();
    here.reset(whole);
    var missing = new ByteSink(64);
    int level = 0;
    while (step(here, level, missing) && level < path.size() - 1) {
      level++;
    }
    writeMissing(level + 1, missing);
    var added = new JsonCursor();
    added.reset(missing.array(), 0, missing.length());
    JsonbPaths.set(whole, path.subList(0, level + 1), added, JsonbPaths.Change.CREATE, sink);
  }

  /** Moves to a part if it exists. Else writes the nulls that fill an array up to it. */
  private boolean step(JsonCursor here, int level, ByteSink missing) {
    if (here.isObject()) {
      return JsonbPaths.hasMember(here, path.get(level));
    }
    if (!here.isArray()) {
      throw Errors.invalidParameter("cannot replace existing key")
          .withDetail("The path assumes key is a composite object, but it is a scalar value.");
    }
    int index = JsonbPaths.index(path.get(level), level);
    int count = here.count();
    if (index < -count) {
      throw Errors.invalidParameter(
          "path element at position " + (level + 1) + " is out of range: " + index);
    }
    writeNulls((long) index - count, missing);
    return here.element(index);
  }

  /** Writes the value within new arrays and objects for the steps from a level on. */
  private void writeMissing(int level, ByteSink sink) {
    if (level == path.size()) {
      sink.writeBytes(value.data(), value.start(), value.end() - value.start());
      return;
    }
    Integer index = Jsons.index(path.get(level));
    if (index == null) {
      sink.writeByte('{');
      JsonWriter.writeString(path.get(level), sink);
      sink.writeString(": ");
    } else {
      // A missing inner array gets its first element for any negative index.
      sink.writeByte('[');
      writeNulls(index, sink);
    }
    writeMissing(level + 1, sink);
    sink.writeByte(index == null ? '}' : ']');
  }

  private static void writeNulls(long count, ByteSink sink) {
    sink.ensure(Math.clamp(count * NULL_ELEMENT.length, 0, Integer.MAX_VALUE));
    for (long i = 0; i < count; i++) {
      sink.writeBytes(NULL_ELEMENT, 0, NULL_ELEMENT.length);
    }
  }
}
