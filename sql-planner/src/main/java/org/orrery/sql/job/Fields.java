package org.orrery.sql.job;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Interval;

/**
 * A row of a table whose columns are the constants of an enum, in their order. Immutable.
 *
 * @param <C> the columns
 * @param values as given by {@link org.orrery.data.Vector#get}
 */
@SuppressWarnings("EnumOrdinal") // The constants are in the order of the table's columns.
record Fields<C extends Enum<C>>(List<@Nullable Object> values) {

  Fields(List<@Nullable Object> values) {
    this.values = Collections.unmodifiableList(new ArrayList<>(values));
  }

  /** A row of NULLs. */
  static <C extends Enum<C>> Fields<C> empty(Class<C> columns) {
    return new Fields<>(Arrays.asList(new @Nullable Object[columns.getEnumConstants().length]));
  }

  @Nullable Object get(C column) {
    return values.get(column.ordinal());
  }

  /** The row with another value; text may be given as a String, numbers as any of Java's. */
  Fields<C> with(C column, @Nullable Object value) {
    List<@Nullable Object> changed = new ArrayList<>(values);
    changed.set(
        column.ordinal(),
        switch (value) {
          case String text -> text.getBytes(StandardCharsets.UTF_8);
          case Integer number -> number.longValue();
          case Boolean flag -> flag ? 1L : 0L;
          case null, default -> value;
        });
    return new Fields<>(changed);
  }

  long number(C column) {
    if (get(column) instanceof Long number) {
      return number;
    }
    throw Invariant.broken("no number in " + column);
  }

  boolean isOn(C column) {
    return number(column) != 0;
  }

  Interval interval(C column) {
    if (get(column) instanceof Interval interval) {
      return interval;
    }
    throw Invariant.broken("no interval in " + column);
  }

  @Nullable String text(C column) {
    return get(column) instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : null;
  }

  String requiredText(C column) {
    String text = text(column);
    if (text == null) {
      throw Invariant.broken("no text in " + column);
    }
    return text;
  }
}
