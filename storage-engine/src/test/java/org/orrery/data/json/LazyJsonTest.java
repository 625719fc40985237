package org.orrery.data.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.orrery.data.Numeric;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonObject;

class LazyJsonTest {

  /** Escapes make some keys longer in the text than keys that come after them. */
  private static final List<String> WORDS =
      List.of(
          "", "a", "b", "\"", "\\", "\n", "\u0001", "ä", "ab", "a\\", "\\\"", "}]", "{[\"", "abc");

  @Test
  void membersThatAreAskedForAreThoseOfTheParsedTree() {
    var random = new Random(1);
    for (int i = 0; i < 500; i++) {
      JsonValue tree = value(random, 4);
      byte[] text = tree.toText().getBytes(UTF_8);
      JsonValue lazy = LazyJson.of(text, 0, text.length);

      assertSameMembers(lazy, tree);
      assertThat(lazy.toText()).isEqualTo(tree.toText());
    }
  }

  private static void assertSameMembers(JsonValue lazy, JsonValue tree) {
    switch (tree) {
      case JsonObject(var members) -> {
        var found = ((JsonObject) lazy).members();
        for (String key : WORDS) {
          JsonValue member = found.get(key);
          JsonValue expected = members.get(key);
          assertThat(member == null).isEqualTo(expected == null);
          if (member != null && expected != null) {
            assertSameMembers(member, expected);
          }
        }
        JsonValue asked = found.get("a");
        assertThat(found.size()).isEqualTo(members.size());
        assertThat(found.get("a")).isEqualTo(asked);
        if (asked instanceof JsonObject || asked instanceof JsonArray) {
          // keyvalue() finds an object in its document by identity.
          assertThat(found.get("a")).isSameAs(asked);
        }
      }
      case JsonArray(var elements) -> {
        for (int i = 0; i < elements.size(); i++) {
          assertSameMembers(((JsonArray) lazy).elements().get(i), elements.get(i));
        }
      }
      default -> assertThat(lazy).isEqualTo(tree);
    }
  }

  private static JsonValue value(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 7)) {
      case 0 -> JsonValue.JsonNull.INSTANCE;
      case 1 -> new JsonValue.JsonNumber(Numeric.of(random.nextInt(200) - 100L));
      case 2 -> new JsonValue.JsonString(WORDS.get(random.nextInt(WORDS.size())));
      case 3 -> {
        var elements = new ArrayList<JsonValue>();
        for (int left = random.nextInt(4); left > 0; left--) {
          elements.add(value(random, depth - 1));
        }
        yield new JsonArray(elements);
      }
      default -> {
        var members = new HashMap<String, JsonValue>();
        for (int left = random.nextInt(6); left > 0; left--) {
          members.put(WORDS.get(random.nextInt(WORDS.size())), value(random, depth - 1));
        }
        yield JsonObject.of(members);
      }
    };
  }
}
