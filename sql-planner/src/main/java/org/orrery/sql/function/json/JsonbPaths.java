package org.orrery.sql.function.json;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.json.JsonWriter;
import org.orrery.sql.function.kernel.Errors;

/**
 * Changes the part of a jsonb that a path of keys and array indexes leads to. The text before and
 * behind that part is copied as it is.
 */
final class JsonbPaths {

  /** What happens at the end of the path. */
  enum Change {
    /** Replaces an existing value. */
    REPLACE,
    /** Replaces an existing value or adds it. */
    CREATE,
    /** Puts it before the array element that is there, or adds it. */
    INSERT_BEFORE,
    /** Puts it behind the array element that is there, or adds it. */
    INSERT_AFTER,
    /** Removes an existing value. */
    DELETE;

    boolean adds() {
      return this == CREATE || isInsert();
    }

    boolean isInsert() {
      return this == INSERT_BEFORE || this == INSERT_AFTER;
    }
  }

  private final JsonCursor cursor;
  private final JsonCursor replacement;
  private final Change change;
  private final ByteSink sink;
  private final int end;

  /** Up to where the value's text is written or left out. */
  private int done;

  private JsonbPaths(JsonCursor value, JsonCursor replacement, Change change, ByteSink sink) {
    this.cursor = value;
    this.replacement = replacement;
    this.change = change;
    this.sink = sink;
    this.done = value.start();
    this.end = value.end();
  }

  /** Writes the result of {@code jsonb_set} or {@code jsonb_insert}. */
  static void set(
      JsonCursor value,
      List<? extends @Nullable String> path,
      JsonCursor replacement,
      Change change,
      ByteSink sink) {
    if (!Jsons.isContainer(value)) {
      throw Errors.invalidParameter(
          change == Change.DELETE ? "cannot delete path in scalar" : "cannot set path in scalar");
    }
    new JsonbPaths(value, replacement, change, sink).write(path);
  }

  /** Writes the result of {@code #-}. */
  static void delete(JsonCursor value, List<? extends @Nullable String> path, ByteSink sink) {
    set(value, path, new JsonCursor(), Change.DELETE, sink);
  }

  private void write(List<? extends @Nullable String> path) {
    boolean isEmpty = end - done == "[]".length();
    boolean goesOn = !isEmpty || change.adds();
    for (int level = 0; goesOn && level < path.size(); level++) {
      String step = path.get(level);
      if (step == null) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "path element at position %d is null", level + 1);
      }
      boolean isLast = level == path.size() - 1;
      if (cursor.isObject() && isLast) {
        changeMember(step);
      } else if (cursor.isArray() && isLast) {
        changeElement(index(step, level));
      } else {
        goesOn = cursor.isArray() ? cursor.element(index(step, level)) : hasMember(cursor, step);
      }
    }
    sink.writeBytes(cursor.data(), done, end - done);
  }

  private void changeMember(String key) {
    var member = new JsonCursor();
    member.reset(cursor);
    if (!hasMember(member, key)) {
      if (change.adds()) {
        leaveOut(cursor);
        JsonbPieces.concatenate(cursor, objectOf(key), sink);
      }
    } else if (change.isInsert()) {
      throw Errors.invalidParameter("cannot replace existing key")
          .withHint("Try using the function jsonb_set to replace key value.");
    } else if (change == Change.DELETE) {
      leaveOut(cursor);
      JsonbPieces.without(cursor, AskedTexts.of(key), sink);
    } else {
      leaveOut(member);
      writeReplacement(sink);
    }
  }

  private void changeElement(int given) {
    int count = cursor.count();
    long index = given < 0 ? (long) given + count : given;
    boolean exists = index >= 0 && index < count;
    if (change == Change.DELETE) {
      leaveOut(cursor);
      JsonbPieces.without(cursor, index, sink);
    } else if (exists && !change.isInsert()) {
      cursor.element(index);
      leaveOut(cursor);
      writeReplacement(sink);
    } else if (change.adds()) {
      leaveOut(cursor);
      JsonbPieces.insert(
          cursor, change == Change.INSERT_AFTER ? index + 1 : index, replacement, sink);
    }
  }

  /** Writes the text before a part, whose own text the caller writes anew. */
  private void leaveOut(JsonCursor part) {
    sink.writeBytes(part.data(), done, part.start() - done);
    done = part.end();
  }

  private void writeReplacement(ByteSink to) {
    to.writeBytes(replacement.data(), replacement.start(), replacement.end() - replacement.start());
  }

  /** The object whose only member is the replacement. */
  private JsonCursor objectOf(String key) {
    var text = new ByteSink(64);
    text.writeByte('{');
    JsonWriter.writeString(key, text);
    text.writeString(": ");
    writeReplacement(text);
    text.writeByte('}');
    var object = new JsonCursor();
    object.reset(text.array(), 0, text.length());
    return object;
  }

  /** Moves to the member of a key; false when there is none. */
  static boolean hasMember(JsonCursor value, String key) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    return value.member(bytes, 0, bytes.length);
  }

  /** The index that a step into an array is. */
  static int index(String step, int level) {
    Integer index = Jsons.index(step);
    if (index == null) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "path element at position %d is not an integer: \"%s\"",
          level + 1,
          step);
    }
    return index;
  }
}
