package org.orrery.sql.function.scalar;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Kernels;

/** The functions that read and write modifiers of types, such as {@code numerictypmodin}. */
final class ModifierForms {

  private static final List<String> TYPES =
      List.of(
          "bit",
          "varbit",
          "bpchar",
          "varchar",
          "numeric",
          "time",
          "timetz",
          "timestamp",
          "timestamptz",
          "interval");

  /** The words of a type's name that stand before its modifier. */
  private static final Pattern LEADING = Pattern.compile("^\\w+( varying)?");

  private ModifierForms() {}

  static void bind(Bindings to) {
    for (String name : TYPES) {
      SqlType type = Objects.requireNonNull(BuiltinTypes.byName(name));
      to.scalar(
          Kernels.toText(
              (_, a, row) ->
                  LEADING
                      .matcher(TypeNames.format(type, Kernels.intAt(a, 0, row)))
                      .replaceFirst("")),
          name + "typmodout(int4)");
      // The numbers of an interval's fields are PostgreSQL's grammar's own.
      if (type != BuiltinTypes.INTERVAL) {
        to.scalar(
            Kernels.toLong((_, a, row) -> Typmods.of(name, numbers(a, row))),
            name + "typmodin(_cstring)");
      }
    }
  }

  private static List<Integer> numbers(Vector[] arguments, int row) {
    ArrayValue texts = ArrayValue.read(BuiltinTypes.CSTRING, (BytesVector) arguments[0], row);
    if (texts.sizes().length != 1) {
      throw OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "typmod array must be one-dimensional");
    }
    var numbers = new ArrayList<Integer>();
    var number = new LongVector(1);
    for (int i = 0; i < texts.count(); i++) {
      byte[] bytes = (byte[]) texts.elements().get(i);
      if (bytes == null) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "typmod array must not contain nulls");
      }
      BuiltinTypes.INT4
          .codec()
          .parseText(bytes, 0, bytes.length, Typmods.NONE, FormatSettings.DEFAULT, number, 0);
      numbers.add((int) number.getLong(0));
    }
    return numbers;
  }
}
