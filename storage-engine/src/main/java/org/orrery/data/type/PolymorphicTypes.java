package org.orrery.data.type;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The pseudo-types that stand for the types of a call's arguments. There are two families, which
 * are independent of each other: {@code anyelement} with its kin, and {@code anycompatible} with
 * its kin.
 *
 * @see <a href="https://www.postgresql.org/docs/15/extend-type-system.html">PostgreSQL, 38.2.5</a>
 */
public final class PolymorphicTypes {
  /** How a polymorphic type is related to the element type of its family. */
  public enum Form {
    ELEMENT,
    NONARRAY,
    ENUM,
    ARRAY,
    RANGE,
    MULTIRANGE
  }

  private static final Map<SqlType, Form> SAME =
      Map.of(
          BuiltinTypes.ANYELEMENT, Form.ELEMENT,
          BuiltinTypes.ANYNONARRAY, Form.NONARRAY,
          BuiltinTypes.ANYENUM, Form.ENUM,
          BuiltinTypes.ANYARRAY, Form.ARRAY,
          BuiltinTypes.ANYRANGE, Form.RANGE,
          BuiltinTypes.ANYMULTIRANGE, Form.MULTIRANGE);

  private static final Map<SqlType, Form> COMPATIBLE =
      Map.of(
          BuiltinTypes.ANYCOMPATIBLE, Form.ELEMENT,
          BuiltinTypes.ANYCOMPATIBLENONARRAY, Form.NONARRAY,
          BuiltinTypes.ANYCOMPATIBLEARRAY, Form.ARRAY,
          BuiltinTypes.ANYCOMPATIBLERANGE, Form.RANGE,
          BuiltinTypes.ANYCOMPATIBLEMULTIRANGE, Form.MULTIRANGE);

  private PolymorphicTypes() {}

  /** The form of a polymorphic type; null for other types. */
  public static @Nullable Form form(SqlType type) {
    if (type.variety() != SqlType.Variety.PSEUDO) {
      return null;
    }
    return SAME.getOrDefault(type, COMPATIBLE.get(type));
  }

  /** Whether a type belongs to one of the two families. */
  public static boolean isPolymorphic(SqlType type) {
    return form(type) != null;
  }

  /** Whether a type belongs to the family of {@code anycompatible}. */
  public static boolean isCompatible(SqlType type) {
    return COMPATIBLE.containsKey(type);
  }

  /**
   * What a declared type is in a call that has been resolved.
   *
   * @param inputs declared types of the arguments
   * @param arguments their actual types, already converted
   * @return {@code declared} when it is not polymorphic or the arguments do not tell
   */
  public static SqlType actual(SqlType declared, List<SqlType> inputs, List<SqlType> arguments) {
    Form wanted = form(declared);
    for (int i = 0; wanted != null && i < Math.min(inputs.size(), arguments.size()); i++) {
      Form given = form(inputs.get(i));
      if (given != null && isCompatible(inputs.get(i)) == isCompatible(declared)) {
        SqlType type = related(arguments.get(i), given, wanted);
        if (type != null) {
          return type;
        }
      }
    }
    return declared;
  }

  private static @Nullable SqlType related(SqlType type, Form given, Form wanted) {
    if (given == wanted || isPolymorphic(type)) {
      return given == wanted ? type : null;
    }
    SqlType range = given == Form.RANGE ? type : given == Form.MULTIRANGE ? type.subtype() : null;
    SqlType element = range != null ? range.subtype() : given == Form.ARRAY ? type.element() : type;
    return switch (wanted) {
      case ELEMENT, NONARRAY, ENUM -> element;
      case ARRAY -> element == null ? null : element.array();
      case RANGE -> range;
      case MULTIRANGE -> range == null ? null : range.multirange();
    };
  }

  /** The type of the single arguments that a VARIADIC parameter of a type takes. */
  public static SqlType variadicElement(SqlType declared) {
    if (form(declared) == Form.ARRAY) {
      return isCompatible(declared) ? BuiltinTypes.ANYCOMPATIBLE : BuiltinTypes.ANYELEMENT;
    }
    return Objects.requireNonNullElse(declared.element(), declared);
  }

  /** Why inputs of these types do not determine a result's type, as a DETAIL; null when they do. */
  public static @Nullable String undetermined(SqlType result, List<SqlType> inputs) {
    Form wanted = form(result);
    if (wanted == null) {
      return null;
    }
    boolean isRanged = wanted == Form.RANGE || wanted == Form.MULTIRANGE;
    for (SqlType input : inputs) {
      Form given = form(input);
      if (given != null
          && isCompatible(input) == isCompatible(result)
          && (!isRanged || given == Form.RANGE || given == Form.MULTIRANGE)) {
        return null;
      }
    }
    String needed;
    if (isCompatible(result)) {
      needed =
          isRanged
              ? "anycompatiblerange or anycompatiblemultirange"
              : "anycompatible, anycompatiblearray, anycompatiblenonarray, anycompatiblerange, or"
                  + " anycompatiblemultirange";
    } else {
      needed =
          isRanged
              ? "anyrange or anymultirange"
              : "anyelement, anyarray, anynonarray, anyenum, anyrange, or anymultirange";
    }
    return "A result of type "
        + result.name()
        + " requires at least one input of type "
        + needed
        + ".";
  }
}
