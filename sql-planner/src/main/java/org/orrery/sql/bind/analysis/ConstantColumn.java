package org.orrery.sql.bind.analysis;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.time.DatetimeWords;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TypeName;

/**
 * Reads the constants of one column of VALUES as their text says, without making expressions of
 * them. The binder uses it, and so does a node that packs rows for the binder.
 */
public final class ConstantColumn {

  /** Types that read a number's text as the value that the number becomes in a column of them. */
  private static final Set<SqlType> NUMBERS =
      Set.of(
          BuiltinTypes.INT2,
          BuiltinTypes.INT4,
          BuiltinTypes.INT8,
          BuiltinTypes.FLOAT4,
          BuiltinTypes.FLOAT8,
          BuiltinTypes.NUMERIC);

  private static final @Nullable SqlType TIMETZ_ARRAY = BuiltinTypes.arrayOf(BuiltinTypes.TIMETZ);

  /** What the text of a constant means. */
  public interface Meanings {

    /** Sets a value as a type reads the text; throws the type's errors. */
    void parse(String text, SqlType type, int typmod, Vector target, int row);

    /** Whether a name without modifiers is known to mean a type. */
    boolean means(TypeName name, SqlType type);
  }

  /**
   * All that the values of a column depend on, besides their text and the session's formats.
   *
   * @param castName a name by which casts mean the type; empty for none
   */
  public record Shape(SqlType type, int typmod, List<String> castName) {}

  private final SqlType type;
  private final Meanings meanings;

  /** The name by which a cast has last meant the type. */
  private List<String> castName;

  private boolean hasFailed;

  /** A column whose casts may have {@code castName}, or another name of the type. */
  public ConstantColumn(SqlType type, List<String> castName, Meanings meanings) {
    this.type = type;
    this.castName = castName;
    this.meanings = meanings;
  }

  public Shape shape(int typmod) {
    return new Shape(type, typmod, castName);
  }

  /**
   * Sets a row of a vector to a constant.
   *
   * @return false when the value has to be bound: it is something else, or the type does not take
   *     the text as it is
   */
  public boolean read(Expression value, int typmod, Vector target, int row) {
    if (hasFailed) {
      return false;
    }
    switch (value) {
      case Expression.NullLiteral _ -> target.setNull(row);
      case Expression.BooleanLiteral(boolean truth, int _) when type == BuiltinTypes.BOOL ->
          ((LongVector) target).setLong(row, truth ? 1 : 0);
      case Expression.IntegerLiteral(int number, int _)
          when type == BuiltinTypes.INT4 || type == BuiltinTypes.INT8 ->
          ((LongVector) target).setLong(row, number);
      case Expression.IntegerLiteral(int number, int _) when type == BuiltinTypes.FLOAT8 ->
          ((DoubleVector) target).setDouble(row, number);
      case Expression.StringLiteral(String text, int _) -> {
        return parse(text, typmod, target, row);
      }
      case Expression.TypeCast(Expression.StringLiteral(String text, int _), var name, int _) -> {
        return typmod < 0 && isOwnType(name) && parse(text, typmod, target, row);
      }
      default -> {
        String number = number(value);
        if (number == null || !NUMBERS.contains(type) || !parse(number, typmod, target, row)) {
          return false;
        }
        if (target instanceof DoubleVector doubles) {
          // The number -0.0 is 0, but its text is a double's negative zero.
          doubles.setDouble(row, doubles.getDouble(row) + 0.0);
        }
      }
    }
    return true;
  }

  /** Whether a cast names the column's type and nothing more, as drivers write times. */
  private boolean isOwnType(TypeName name) {
    if (!name.modifiers().isEmpty()
        || !name.arrayBounds().isEmpty()
        || name.intervalFields() != null) {
      return false;
    }
    if (!name.names().equals(castName)) {
      if (!meanings.means(name, type)) {
        return false;
      }
      castName = name.names();
    }
    return true;
  }

  /** A number as it is written; null for other expressions. */
  public static @Nullable String number(Expression value) {
    return switch (value) {
      case Expression.IntegerLiteral(int number, int _) -> Integer.toString(number);
      case Expression.NumericLiteral(String text, int _) -> text;
      case Expression.OperatorCall call when call.isNegativeNumber() -> "-" + number(call.right());
      default -> null;
    };
  }

  private boolean parse(String text, int typmod, Vector target, int row) {
    try {
      meanings.parse(text, type, typmod, target, row);
      return true;
    } catch (OrreryException e) {
      // The binder converts the value, or says with its place what is wrong.
      hasFailed = true;
      return false;
    }
  }

  /** Whether a type may read a text as a time that depends on the present one. */
  public static boolean mayNamePresent(String text, SqlType type) {
    if (type == BuiltinTypes.TIMETZ || type == TIMETZ_ARRAY) {
      // Without an offset it gets the one that the session's zone has today.
      return true;
    }
    // Arrays, ranges and rows may have dates and times in them.
    return "DARC".indexOf(type.category()) >= 0 && DatetimeWords.mayNamePresent(text);
  }
}
