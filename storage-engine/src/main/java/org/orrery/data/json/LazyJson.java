package org.orrery.data.json;

import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * Trees of jsonb whose objects parse a member only when it is asked for by its key. A tree is for
 * one thread, and is valid while its text stays unchanged.
 */
public final class LazyJson {

  /** How often the heap is looked at, in elements of an array. */
  private static final int ELEMENTS_A_LOOK = 8192;

  private static final long ELEMENT_BYTES = 256;

  private LazyJson() {}

  /** The tree of the jsonb that is {@code text[from … to)}. */
  public static JsonValue of(byte[] text, int from, int to) {
    if (text[from] != '[') {
      return element(text, from, to);
    }
    var elements = new ArrayList<JsonValue>();
    var cursor = new JsonCursor();
    cursor.resetCanonical(text, from, to);
    for (boolean has = cursor.enter(); has; has = cursor.next()) {
      elements.add(element(text, cursor.start(), cursor.end()));
      if (elements.size() % ELEMENTS_A_LOOK == 0) {
        HeapGuard.require(ELEMENTS_A_LOOK * ELEMENT_BYTES);
      }
    }
    return new JsonValue.JsonArray(elements);
  }

  /** An array in an array is parsed whole, so that deep nesting is not read once for each level. */
  private static JsonValue element(byte[] text, int from, int to) {
    return text[from] == '{'
        ? new JsonValue.JsonObject(new Members(text, from, to))
        : parsed(text, from, to);
  }

  private static JsonValue parsed(byte[] text, int from, int to) {
    return JsonParser.parse(new String(text, from, to - from, StandardCharsets.UTF_8));
  }

  /** Gives the same object for a key each time, because paths tell objects apart by identity. */
  private static final class Members extends AbstractMap<String, JsonValue>
      implements SequencedMap<String, JsonValue> {
    private final byte[] text;
    private final int from;
    private final int to;
    private final Map<String, Optional<JsonValue>> asked = new HashMap<>();
    private @Nullable SequencedMap<String, JsonValue> all;

    Members(byte[] text, int from, int to) {
      this.text = text;
      this.from = from;
      this.to = to;
    }

    @Override
    public @Nullable JsonValue get(Object key) {
      return all == null
          ? asked.computeIfAbsent((String) key, this::find).orElse(null)
          : all.get(key);
    }

    private Optional<JsonValue> find(String key) {
      byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
      var cursor = new JsonCursor();
      cursor.resetCanonical(text, from, to);
      return cursor.member(bytes, 0, bytes.length)
          ? Optional.of(of(text, cursor.start(), cursor.end()))
          : Optional.empty();
    }

    private SequencedMap<String, JsonValue> all() {
      if (all == null) {
        SequencedMap<String, JsonValue> members =
            ((JsonValue.JsonObject) parsed(text, from, to)).members();
        asked.forEach((key, value) -> value.ifPresent(known -> members.put(key, known)));
        all = members;
      }
      return all;
    }

    @Override
    public Set<Map.Entry<String, JsonValue>> entrySet() {
      return all().entrySet();
    }

    @Override
    public SequencedMap<String, JsonValue> reversed() {
      return all().reversed();
    }
  }
}
