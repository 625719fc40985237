package org.orrery.sql.function.json;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.json.JsonCursor;
import org.orrery.sql.function.kernel.CancelCheck;

/**
 * Tells whether one jsonb contains another, from their texts and without trees. Serves one call of
 * a kernel.
 */
final class JsonbContainment {

  private final CancelCheck cancel;
  private final JsonCursor value = new JsonCursor();
  private final JsonCursor wanted = new JsonCursor();

  /** Looks at the parts of this level's two values; made when they first have parts. */
  private @Nullable JsonbContainment inner;

  JsonbContainment(CancelCheck cancel) {
    this.cancel = cancel;
  }

  /** Whether the jsonb of a row in {@code values} contains that row's in {@code parts}. */
  boolean contains(BytesVector values, BytesVector parts, int row) {
    value.nextRow(values, row);
    wanted.resetCanonical(parts, row);
    if (value.isListed() && value.isObject() && wanted.isObject()) {
      return hasListedMembers(values, row);
    }
    // An array contains a scalar that is its element, but only as a whole value.
    return (value.isArray() && !wanted.isArray() && !wanted.isObject())
        ? inner().hasElement(value, wanted)
        : contains(value, wanted);
  }

  /** No key of a listed object has an escape, so the wanted keys are compared as written. */
  private boolean hasListedMembers(BytesVector values, int row) {
    for (boolean has = wanted.enter(); has; has = wanted.next()) {
      value.nextRow(values, row);
      if (!value.member(wanted.data(), wanted.keyStart(), wanted.keyEnd())
          || !contains(value, wanted)) {
        return false;
      }
    }
    return true;
  }

  private JsonbContainment inner() {
    if (inner == null) {
      inner = new JsonbContainment(cancel);
    }
    return inner;
  }

  private boolean contains(JsonCursor outer, JsonCursor part) {
    if (part.isObject()) {
      return outer.isObject() && inner().hasMembers(outer, part);
    }
    if (part.isArray()) {
      return outer.isArray() && inner().hasElements(outer, part);
    }
    return isSame(outer, part);
  }

  /** Both objects have their keys in one order, so each is read once. */
  private boolean hasMembers(JsonCursor object, JsonCursor members) {
    value.reset(object);
    wanted.reset(members);
    boolean isFirst = true;
    for (boolean has = wanted.enter(); has; has = wanted.next()) {
      boolean hasMore = isFirst ? value.enter() : value.next();
      if (!hasMore || !value.advanceToKeyOf(wanted) || !contains(value, wanted)) {
        return false;
      }
      isFirst = false;
    }
    return true;
  }

  private boolean hasElements(JsonCursor array, JsonCursor elements) {
    wanted.reset(elements);
    for (boolean has = wanted.enter(); has; has = wanted.next()) {
      if (!hasElement(array, wanted)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasElement(JsonCursor array, JsonCursor element) {
    value.reset(array);
    for (boolean has = value.enter(); has; has = value.next()) {
      cancel.after(1);
      if (contains(value, element)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSame(JsonCursor a, JsonCursor b) {
    return Arrays.equals(a.data(), a.start(), valueEnd(a), b.data(), b.start(), valueEnd(b));
  }

  /** Where a value ends without the zeros behind a decimal point, which do not count. */
  private static int valueEnd(JsonCursor value) {
    byte[] text = value.data();
    int end = value.end();
    if (!value.isNumber() || text[end - 1] != '0') {
      return end;
    }
    int point = value.start();
    while (point < end && text[point] != '.') {
      point++;
    }
    while (end > point && (text[end - 1] == '0' || end - 1 == point)) {
      end--;
    }
    return end;
  }
}
