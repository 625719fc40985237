package org.orrery.sql.function;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.orrery.base.fuzz.Draws;

/**
 * JSON values as plain Java values: a {@code Map}, a {@code List}, a {@code String}, a {@code
 * BigDecimal}, a {@code Boolean} or {@link #NULL}.
 */
public final class JsonTrees {
  public static final Object NULL = new Object();

  /** Keys of several lengths; escapes make some texts longer than the keys. */
  private static final List<String> KEYS =
      List.of("a", "b", "", "\"", "\n", "ä", "ab", "a\\", "abc");

  private JsonTrees() {}

  /** An empty object, which keeps its keys as {@code jsonb} does. */
  public static Map<String, Object> object() {
    return new TreeMap<>(
        Comparator.<String>comparingInt(key -> key.getBytes(UTF_8).length)
            .thenComparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned));
  }

  public static String key(Draws draws) {
    return draws.oneOf(KEYS);
  }

  /** A value of at most {@code depth} levels of containers. */
  public static Object draw(Draws draws, int depth) {
    if (depth == 0 || draws.oneIn(5)) {
      return draws.<Object>oneOf(
          NULL,
          true,
          false,
          key(draws),
          key(draws),
          new BigDecimal(draws.oneOf("1", "1.0", "2", "-0.50")));
    }
    List<Object> parts = draws.list(0, 4, () -> draw(draws, depth - 1));
    if (draws.oneIn(2)) {
      return parts;
    }
    Map<String, Object> members = object();
    parts.forEach(part -> members.put(key(draws), part));
    return members;
  }

  /** An object's members, in a copy; none for another value. */
  public static Map<String, Object> members(Object value) {
    Map<String, Object> members = object();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, member) -> members.put((String) key, member));
    }
    return members;
  }

  /** An array's elements, in a copy; another value is its only element. */
  public static List<Object> elements(Object value) {
    return new ArrayList<>(value instanceof List<?> list ? list : List.of(value));
  }

  /** The text that {@code jsonb} gives. */
  public static String print(Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(each -> print(each.getKey()) + ": " + print(each.getValue()))
              .collect(joining(", ", "{", "}"));
      case List<?> list -> list.stream().map(JsonTrees::print).collect(joining(", ", "[", "]"));
      case String string ->
          '"' + string.replaceAll("[\"\\\\]", "\\\\$0").replace("\n", "\\n") + '"';
      default -> value.equals(NULL) ? "null" : value.toString();
    };
  }

  public static Operand jsonb(Object value) {
    return Operand.of("jsonb", print(value));
  }

  /** Whether two scalars are equal, numbers by their values. */
  public static boolean isSame(Object a, Object b) {
    return (a instanceof BigDecimal x && b instanceof BigDecimal y)
        ? x.compareTo(y) == 0
        : a.equals(b);
  }
}
