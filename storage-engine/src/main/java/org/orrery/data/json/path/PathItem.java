package org.orrery.data.json.path;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.data.json.JsonValue;
import org.orrery.data.regex.Regex;

/** A part of a path: what an expression begins with, or an accessor. */
public sealed interface PathItem {

  /** A string, number, boolean or null. */
  record Literal(JsonValue value) implements PathItem {}

  /** {@code $name}: a member of the object of variables. */
  record Variable(String name) implements PathItem {}

  /** The values that a path starts from. */
  enum Start implements PathItem {
    /** {@code $}: the whole value. */
    ROOT("$"),
    /** {@code @}: the item that a filter looks at. */
    CURRENT("@"),
    /** The last index of the array whose subscript this is in. */
    LAST("last");

    private final String text;

    Start(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /** Two expressions with an operator between. */
  record Binary(PathOperator operator, PathExpression left, PathExpression right)
      implements PathItem {}

  /** {@code -} or {@code +} before an expression. */
  record Sign(boolean isMinus, PathExpression argument) implements PathItem {}

  /** {@code !(…)}. */
  record Not(PathExpression argument) implements PathItem {}

  /** {@code (…) is unknown}. */
  record IsUnknown(PathExpression argument) implements PathItem {}

  /** {@code exists (…)}. */
  record Exists(PathExpression argument) implements PathItem {}

  /**
   * {@code … like_regex "…" flag "…"}.
   *
   * @param flags some of {@code ismxq}, in this order
   */
  record LikeRegex(PathExpression argument, String pattern, String flags) implements PathItem {

    /** The compiled pattern; fails with {@code 2201B} when it is wrong. */
    public Regex regex() {
      return Regex.of(pattern, options(), false);
    }

    /** XQuery's flags as flags of {@code regexp_match}, whose dot matches newlines by default. */
    private String options() {
      String options = flags.indexOf('i') >= 0 ? "i" : "";
      if (flags.indexOf('q') >= 0) {
        return options + "q";
      }
      boolean isDotAll = flags.indexOf('s') >= 0;
      boolean isMultiline = flags.indexOf('m') >= 0;
      if (isDotAll) {
        return isMultiline ? options + "w" : options;
      }
      return options + (isMultiline ? "n" : "p");
    }
  }

  /** {@code .key}. */
  record Key(String name) implements PathItem {}

  /** Accessors without arguments. */
  enum Wildcard implements PathItem {
    /** {@code .*}. */
    KEYS,
    /** {@code [*]}. */
    ELEMENTS
  }

  /** {@code [1, 2 to 3]}. */
  record Subscripts(List<Range> ranges) implements PathItem {

    /** An index, or indexes {@code from} to {@code to}. */
    public record Range(PathExpression from, @Nullable PathExpression to) {}
  }

  /**
   * {@code .**}: levels {@code first} to {@code last} below; {@link #LEVEL_LAST} is the deepest.
   */
  record Descent(int first, int last) implements PathItem {

    /** The level of parts that have none themselves. */
    public static final int LEVEL_LAST = Integer.MAX_VALUE;
  }

  /** {@code ?(…)}. */
  record Filter(PathExpression condition) implements PathItem {}

  /** {@code .type()} and its relatives. */
  enum Method implements PathItem {
    TYPE,
    SIZE,
    ABS,
    FLOOR,
    CEILING,
    DOUBLE,
    KEYVALUE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** {@code .datetime("template")}. */
  record Datetime(@Nullable String template) implements PathItem {}
}
