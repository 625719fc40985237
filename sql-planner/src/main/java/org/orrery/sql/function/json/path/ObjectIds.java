package org.orrery.sql.function.json.path;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonNumber;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;

/**
 * The numbers by which {@code .keyvalue()} tells objects apart. As in PostgreSQL, an id is the
 * number of a document times 10^10, plus the object's offset in that document's stored form.
 *
 * <p>There an array or object has a header of 4 bytes, 4 bytes for each element, key and value, and
 * then their data, keys first. Numbers, arrays and objects begin at multiples of 4.
 */
final class ObjectIds {

  private static final long IDS_A_DOCUMENT = 10_000_000_000L;
  private static final int WORD_BYTES = 4;

  /** A number has a short header while its scale and its weight are within this. */
  private static final int SHORT_HEADER_MAX = 63;

  private static final int DIGITS_A_GROUP = 4;

  /**
   * The root of a path, its variables, or an object that {@code .keyvalue()} has made.
   *
   * @param number 0 for the root, 1 for the variables, and then counting up
   */
  record Document(JsonValue value, long number) {}

  private final JsonValue wanted;
  private long offset;

  private ObjectIds(JsonValue wanted) {
    this.wanted = wanted;
  }

  /** The id of an object in a document. */
  static long of(JsonValue object, Document document) {
    var search = new ObjectIds(object);
    return document.number * IDS_A_DOCUMENT + (search.finds(document.value) ? search.offset : 0);
  }

  /** Moves the offset to the wanted object if the value holds it, and else behind the value. */
  @SuppressWarnings("ReferenceEquality") // Equal objects at two places are two objects.
  private boolean finds(JsonValue value) {
    switch (value) {
      case JsonString(var text) -> offset += bytes(text);
      case JsonNumber(var number) -> offset = aligned(offset) + bytes(number.value());
      case JsonArray(var elements) ->
          offset = aligned(offset) + WORD_BYTES * (1L + elements.size());
      case JsonObject(var members) -> {
        offset = aligned(offset);
        if (value == wanted) {
          return true;
        }
        offset += WORD_BYTES * (1 + 2L * members.size());
        members.keySet().forEach(key -> offset += bytes(key));
      }
      default -> {}
    }
    for (JsonValue part : PathMethods.parts(value)) {
      if (finds(part)) {
        return true;
      }
    }
    return false;
  }

  private static long aligned(long offset) {
    return Math.ceilDiv(offset, WORD_BYTES) * WORD_BYTES;
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /** A length word, a header, and 2 bytes for each group of digits between the outer zeros. */
  private static int bytes(BigDecimal number) {
    BigDecimal digits = number.stripTrailingZeros();
    int weight = Math.floorDiv(digits.precision() - digits.scale() - 1, DIGITS_A_GROUP);
    int groups =
        number.signum() == 0 ? 0 : weight - Math.floorDiv(-digits.scale(), DIGITS_A_GROUP) + 1;
    boolean isShort = number.scale() <= SHORT_HEADER_MAX && weight <= SHORT_HEADER_MAX;
    return WORD_BYTES + (isShort ? 2 : 4) + 2 * groups;
  }
}
