package org.orrery.sql.function.json;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.json.JsonCursor;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.kernel.Errors;

/**
 * Functions that make rows of objects. What columns these have is said by a first argument of a
 * composite type or by the query.
 */
final class JsonRecords {

  private static final byte[] NO_MEMBERS = {'{', '}'};

  private JsonRecords() {}

  static void bind(Bindings to) {
    for (String type : List.of("json", "jsonb")) {
      String flag = type.equals("json") ? ",bool)" : ")";
      String populate = type + "_populate_record";
      to.scalar(new One(populate, 1, null), populate + "(anyelement," + type + flag);
      String populateSet = populate + "set";
      to.set(new Many(populateSet, 1, null), populateSet + "(anyelement," + type + flag);
      String make = type + "_to_record";
      to.scalar(new One(make, 0, null), make + "(" + type + ")");
      to.set(new Many(make + "set", 0, null), make + "set(" + type + ")");
    }
  }

  private static OrreryException undetermined(String function) {
    return OrreryException.notSupported("could not determine row type for result of %s", function)
        .withHint(
            "Provide a non-null record argument, or call the function in the FROM clause using a"
                + " column definition list.");
  }

  private static JsonReader reader(EvaluationContext context, String function) {
    return new JsonReader(context.format(), function.startsWith("jsonb"));
  }

  /** The record to begin with, among the arguments of a function in FROM. */
  private static @Nullable RecordValue base(@Nullable Object[] arguments, int json) {
    return json > 0 && arguments[0] != null
        ? RecordValue.read((BytesVector) Vector.of(PhysicalKind.BYTES, arguments[0]), 0)
        : null;
  }

  /** The columns of a record that no type describes. */
  private static JsonColumns columnsOf(String function, @Nullable RecordValue base) {
    if (base == null) {
      throw undetermined(function);
    }
    var columns = new ArrayList<SqlType.Attribute>();
    for (int i = 0; i < base.types().size(); i++) {
      columns.add(
          new SqlType.Attribute(i + 1, nameOf(base, i), base.types().get(i), Typmods.NONE, 0));
    }
    return new JsonColumns(columns);
  }

  private static String nameOf(RecordValue base, int field) {
    return base.names().isEmpty() ? "f" + (field + 1) : base.names().get(field);
  }

  /** The columns that a query lists. An anonymous record must have them, and gives their keys. */
  private static JsonColumns listed(@Nullable RecordValue base, JsonColumns columns) {
    if (base == null) {
      return columns;
    }
    RecordShapes.requireQuerySpecified(base.types(), columns.types());
    var named = new ArrayList<SqlType.Attribute>();
    for (SqlType.Attribute each : columns.attributes()) {
      String name = nameOf(base, named.size());
      named.add(
          new SqlType.Attribute(
              each.number(), name, each.type(), each.typmod(), each.declaredOid()));
    }
    return named.equals(columns.attributes()) ? columns : new JsonColumns(named);
  }

  private static List<SqlType.Attribute> columnsOf(String function, SqlType type) {
    if (type.variety() != SqlType.Variety.COMPOSITE) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH, "first argument of %s must be a row type", function);
    }
    return type.attributes();
  }

  /**
   * One record of one object.
   *
   * @param json which argument is the object; one before it is the record to begin with
   * @param columns null until they are known
   * @param isAnonymous whether the record to begin with is of no type, so may have other fields
   */
  private record One(String name, int json, @Nullable JsonColumns columns, boolean isAnonymous)
      implements ScalarKernel {
    One(String name, int json, @Nullable JsonColumns columns) {
      this(name, json, columns, false);
    }

    @Override
    public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
      return resultType == BuiltinTypes.RECORD
          ? new One(name, json, columns, true)
          : columns != null ? this : forRow(columnsOf(name, resultType));
    }

    @Override
    public ScalarKernel forRow(List<SqlType.Attribute> newColumns) {
      return new One(name, json, new JsonColumns(newColumns));
    }

    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      var reader = reader(context, name);
      var cursor = new JsonCursor();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (arguments[json].isNull(row)) {
          result.copyFrom(arguments[0], row, row);
          continue;
        }
        RecordValue base =
            json == 0 || arguments[0].isNull(row)
                ? null
                : RecordValue.read((BytesVector) arguments[0], row);
        JsonColumns known = columns == null ? columnsOf(name, base) : columns;
        if (isAnonymous && columns != null) {
          known = listed(base, known);
        }
        cursor.reset((BytesVector) arguments[json], row);
        reader.record(cursor, known, base, result, row);
      }
    }

    @Override
    public @Nullable SetFunction asFields() {
      return columns == null ? null : (context, a, types) -> fields(context, a, types, columns);
    }

    private SetFunction.Rows fields(
        EvaluationContext context, @Nullable Object[] a, SqlType[] types, JsonColumns given) {
      RecordValue base = base(a, json);
      JsonColumns known = types[0] == BuiltinTypes.RECORD ? listed(base, given) : given;
      byte[] text = a[json] instanceof byte[] object ? object : NO_MEMBERS;
      var cursor = new JsonCursor();
      cursor.reset(text, 0, text.length);
      Vector[] values = known.allocate(1);
      reader(context, name).fields(cursor, known, base, values, 0);
      return VectorRows.of(context, 1, values);
    }
  }

  /** A row for each object of an array. */
  private record Many(String name, int json, @Nullable JsonColumns columns) implements SetFunction {

    @Override
    public SetFunction forRow(List<SqlType.Attribute> newColumns) {
      return new Many(name, json, new JsonColumns(newColumns));
    }

    @Override
    public Rows call(
        EvaluationContext context, @Nullable Object[] arguments, SqlType[] argumentTypes) {
      if (json > 0 && argumentTypes[0] != BuiltinTypes.RECORD) {
        var _ = columnsOf(name, argumentTypes[0]);
      }
      byte[] text = (byte[]) arguments[json];
      RecordValue base = base(arguments, json);
      JsonColumns known = columns == null ? columnsOf(name, base) : columns;
      if (argumentTypes[0] == BuiltinTypes.RECORD) {
        known = listed(base, known);
      }
      var cursor = new JsonCursor();
      int count = 0;
      if (text != null) {
        cursor.reset(text, 0, text.length);
        checkArray(cursor);
        count = cursor.count();
      }
      // Where nobody has named the columns, a row is one value.
      boolean areRecords = columns == null;
      Vector[] values = areRecords ? new Vector[] {new BytesVector(count)} : known.allocate(count);
      var reader = reader(context, name);
      int row = 0;
      for (boolean has = text != null && cursor.enter(); has; has = cursor.next()) {
        if (!cursor.isObject()) {
          throw Errors.invalidParameter("argument of " + name + " must be an array of objects");
        }
        if (areRecords) {
          reader.record(cursor, known, base, values[0], row);
        } else {
          reader.fields(cursor, known, base, values, row);
        }
        row++;
      }
      return VectorRows.of(context, count, values);
    }

    private void checkArray(JsonCursor cursor) {
      if (!cursor.isArray()) {
        throw Errors.invalidParameter(
            "cannot call "
                + name
                + " on "
                + (name.startsWith("jsonb")
                    ? "a non-array"
                    : cursor.isObject() ? "an object" : "a scalar"));
      }
    }
  }
}
