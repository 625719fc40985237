package org.orrery.sql.parser.ast;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.orrery.data.time.IntervalTypmods;

/**
 * A type as written. SQL's spellings are already PostgreSQL's names: {@code integer} is {@code
 * pg_catalog.int4}, {@code double precision} is {@code pg_catalog.float8}, {@code char(3)} is
 * {@code pg_catalog.bpchar} with modifier 3.
 *
 * @param modifiers the expressions in parentheses; for intervals only the precision
 * @param arrayBounds one entry a dimension, -1 where no size is written; empty for no array
 * @param intervalFields the qualifier of an interval such as {@code day to second}
 * @param percentType {@code table.column%TYPE}
 */
public record TypeName(
    List<String> names,
    List<Expression> modifiers,
    List<Integer> arrayBounds,
    boolean setOf,
    @Nullable IntervalFields intervalFields,
    boolean percentType,
    int position)
    implements AstNode {

  /** The last part of the name. */
  public String name() {
    return names.getLast();
  }

  /** A system type {@code pg_catalog.name} without modifiers. */
  public static TypeName system(String name, int position) {
    return new TypeName(
        List.of("pg_catalog", name), List.of(), List.of(), false, null, false, position);
  }

  /** The fields an interval is restricted to. */
  public enum IntervalFields {
    YEAR,
    MONTH,
    DAY,
    HOUR,
    MINUTE,
    SECOND,
    YEAR_TO_MONTH,
    DAY_TO_HOUR,
    DAY_TO_MINUTE,
    DAY_TO_SECOND,
    HOUR_TO_MINUTE,
    HOUR_TO_SECOND,
    MINUTE_TO_SECOND;

    /** As SQL writes it: {@code day to second}. */
    public String sql() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The fields as a type modifier has them. */
    public int range() {
      return switch (this) {
        case YEAR -> IntervalTypmods.YEAR;
        case MONTH -> IntervalTypmods.MONTH;
        case DAY -> IntervalTypmods.DAY;
        case HOUR -> IntervalTypmods.HOUR;
        case MINUTE -> IntervalTypmods.MINUTE;
        case SECOND -> IntervalTypmods.SECOND;
        case YEAR_TO_MONTH -> IntervalTypmods.YEAR | IntervalTypmods.MONTH;
        case DAY_TO_HOUR -> IntervalTypmods.DAY | IntervalTypmods.HOUR;
        case DAY_TO_MINUTE -> IntervalTypmods.DAY | IntervalTypmods.HOUR | IntervalTypmods.MINUTE;
        case DAY_TO_SECOND ->
            IntervalTypmods.DAY
                | IntervalTypmods.HOUR
                | IntervalTypmods.MINUTE
                | IntervalTypmods.SECOND;
        case HOUR_TO_MINUTE -> IntervalTypmods.HOUR | IntervalTypmods.MINUTE;
        case HOUR_TO_SECOND ->
            IntervalTypmods.HOUR | IntervalTypmods.MINUTE | IntervalTypmods.SECOND;
        case MINUTE_TO_SECOND -> IntervalTypmods.MINUTE | IntervalTypmods.SECOND;
      };
    }
  }
}
