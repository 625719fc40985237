package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.PolymorphicTypes;
import org.orrery.data.type.PolymorphicTypes.Form;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;

/** The polymorphic pseudo-types: what {@code anyelement} and its kin stand for in a call. */
public final class Polymorphism {

  private Polymorphism() {}

  public static boolean isPolymorphic(SqlType type) {
    return PolymorphicTypes.isPolymorphic(type);
  }

  /** What the arguments of one family of polymorphic types say. */
  private static final class Family {
    final List<SqlType> elements = new ArrayList<>();
    final Set<Form> forms = EnumSet.noneOf(Form.class);
    @Nullable SqlType range;
    @Nullable SqlType element;

    /** The type of arrays whose elements are arrays: only a domain over an array has one. */
    @Nullable SqlType arrayOfArrays;

    /** Whether an argument is polymorphic itself, as in the definition of an aggregate. */
    boolean isGeneric;

    /** Takes an argument; false when it has not the form. */
    boolean add(SqlType given, SqlType declared, Form form) {
      SqlType type = asArray(given);
      forms.add(form);
      if (type == BuiltinTypes.UNKNOWN || type == declared) {
        isGeneric |= type == declared;
        return true;
      }
      SqlType part =
          switch (form) {
            case ELEMENT, NONARRAY, ENUM -> type;
            case ARRAY -> type.isArray() ? asArray(Objects.requireNonNull(type.element())) : null;
            case RANGE -> boundOf(type);
            case MULTIRANGE ->
                type.variety() == SqlType.Variety.MULTIRANGE ? boundOf(type.subtype()) : null;
          };
      if (part != null && part.isArray() && arrayOfArrays == null) {
        arrayOfArrays = form == Form.ARRAY ? type : given.array();
      }
      return part != null && elements.add(part);
    }

    private @Nullable SqlType boundOf(@Nullable SqlType type) {
      if (type == null
          || type.variety() != SqlType.Variety.RANGE
          || (range != null && range != type)) {
        return null;
      }
      range = type;
      return type.boundType();
    }

    /** Whether the element type is of a sort that all declared types allow. */
    boolean isAllowed() {
      boolean isEnum = element == null ? isGeneric : element.variety() == SqlType.Variety.ENUM;
      return (isEnum || !forms.contains(Form.ENUM))
          && !(element != null && element.isArray() && forms.contains(Form.NONARRAY))
          && (range == null || range.boundType() == element);
    }
  }

  /** The type of an argument for {@link #resolve}: a domain counts only if it is over an array. */
  public static SqlType typeOf(Bound argument) {
    return asArray(argument.declared()) == argument.declared()
        ? argument.type()
        : argument.declared();
  }

  /** The array type that a domain is over; any other type itself. */
  private static SqlType asArray(SqlType type) {
    return type.variety() == SqlType.Variety.DOMAIN && type.base().isArray() ? type.base() : type;
  }

  private record Binding(Family same, Family compatible) {
    Family of(SqlType declared) {
      return PolymorphicTypes.isCompatible(declared) ? compatible : same;
    }
  }

  /** Whether arguments fit declared types as far as polymorphism goes. */
  public static boolean isConsistent(
      Coercion coercion, List<SqlType> actual, List<SqlType> declared) {
    return !hasPolymorphic(declared) || bind(coercion, actual, declared) != null;
  }

  private static boolean hasPolymorphic(List<SqlType> types) {
    for (SqlType type : types) {
      if (isPolymorphic(type)) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Binding bind(
      Coercion coercion, List<SqlType> actual, List<SqlType> declared) {
    var binding = new Binding(new Family(), new Family());
    for (int i = 0; i < actual.size(); i++) {
      Form form = PolymorphicTypes.form(declared.get(i));
      if (form != null && !binding.of(declared.get(i)).add(actual.get(i), declared.get(i), form)) {
        return null;
      }
    }
    Family same = binding.same();
    for (SqlType type : same.elements) {
      if (same.element != null && same.element != type) {
        return null;
      }
      same.element = type;
    }
    if (same.isGeneric && same.element != null && !isPolymorphic(same.element)) {
      // Arguments of any type are not all of this one.
      return null;
    }
    Family compatible = binding.compatible();
    if (!compatible.elements.isEmpty()) {
      SqlType common = UnionTypes.commonOrNull(coercion, compatible.elements);
      for (SqlType type : compatible.elements) {
        if (common == null || !coercion.isPossible(type, common, Context.IMPLICIT)) {
          return null;
        }
      }
      compatible.element = common;
    } else if (!compatible.isGeneric) {
      compatible.element = BuiltinTypes.TEXT;
    }
    return same.isAllowed() && compatible.isAllowed() ? binding : null;
  }

  /** Declared types with the polymorphic ones replaced; the last is the result's type. */
  public static List<SqlType> resolve(
      Coercion coercion,
      List<SqlType> actual,
      List<SqlType> declared,
      SqlType result,
      int position) {
    if (actual.contains(BuiltinTypes.ANYARRAY) && declared.contains(BuiltinTypes.ANYARRAY)) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH, "cannot determine element type of \"anyarray\" argument");
    }
    return resolveGeneric(coercion, actual, declared, result, position);
  }

  /** As {@link #resolve}, but arguments may be polymorphic; the result then stays so. */
  public static List<SqlType> resolveGeneric(
      Coercion coercion,
      List<SqlType> actual,
      List<SqlType> declared,
      SqlType result,
      int position) {
    var resolved = new ArrayList<SqlType>(declared);
    resolved.add(result);
    if (!hasPolymorphic(resolved)) {
      return resolved;
    }
    Binding binding = bind(coercion, actual, declared);
    if (binding == null) {
      // The call was chosen without the defaults of its arguments.
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH, "arguments declared \"anyelement\" are not all alike");
    }
    for (int i = 0; i < resolved.size(); i++) {
      SqlType type = resolved.get(i);
      // A column of catalog vectors keeps its own type where an array is wanted.
      boolean isKept =
          i < actual.size() && type == BuiltinTypes.ANYARRAY && asArray(actual.get(i)).isArray();
      resolved.set(i, isKept ? asArray(actual.get(i)) : made(type, binding.of(type), position));
    }
    return resolved;
  }

  /** A function whose polymorphic OUT columns have the types that a call gives them. */
  public static FunctionDef withOutputs(
      Coercion coercion,
      FunctionDef function,
      List<SqlType> actual,
      List<SqlType> declared,
      int position) {
    var outputs = new ArrayList<OutputColumn>();
    for (OutputColumn output : function.outputs()) {
      SqlType type = resolve(coercion, actual, declared, output.type(), position).getLast();
      outputs.add(new OutputColumn(output.name(), type));
    }
    return outputs.equals(function.outputs()) ? function : function.withOutputs(outputs);
  }

  /** What a declared type is in its family. */
  private static SqlType made(SqlType declared, Family family, int position) {
    Form form = PolymorphicTypes.form(declared);
    SqlType element = family.element;
    if (form == null || (element == null && family.isGeneric)) {
      return declared;
    }
    if (element == null) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "could not determine polymorphic type because input has type unknown");
    }
    return switch (form) {
      case ELEMENT -> element;
      case NONARRAY -> matched(!element.isArray(), declared, "an array", element);
      case ENUM ->
          matched(element.variety() == SqlType.Variety.ENUM, declared, "not an enum", element);
      case ARRAY ->
          family.arrayOfArrays == null ? arrayOf(element, position) : family.arrayOfArrays;
      case RANGE, MULTIRANGE -> {
        SqlType range = family.range;
        if (range == null) {
          throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "could not determine polymorphic type %s because input has type unknown",
              declared.name());
        }
        yield form == Form.RANGE ? range : Objects.requireNonNull(range.multirange());
      }
    };
  }

  private static SqlType matched(boolean fits, SqlType declared, String sort, SqlType element) {
    if (!fits) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "type matched to %s is %s type: %s",
          declared.name(),
          sort,
          TypeNames.format(element, -1));
    }
    return element;
  }

  public static SqlType arrayOf(SqlType element, int position) {
    SqlType array = BuiltinTypes.arrayOf(element);
    if (array == null) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT,
              "could not find array type for data type %s",
              TypeNames.format(element, -1))
          .at(position);
    }
    return array;
  }
}
