package org.orrery.sql.bind.expression;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.RecordKeys;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;

/**
 * Users' casts to {@code json}. The functions that write any value as JSON get their arguments with
 * these casts made, also in the elements of arrays and the fields of rows. A NULL stays NULL.
 */
final class JsonCasts {

  private static final Set<String> WRITERS =
      Set.of(
          "to_json",
          "to_jsonb",
          "row_to_json",
          "array_to_json",
          "json_agg",
          "jsonb_agg",
          "json_object_agg",
          "jsonb_object_agg",
          "json_build_array",
          "jsonb_build_array",
          "json_build_object",
          "jsonb_build_object");

  private final Analysis analysis;

  private JsonCasts(Analysis analysis) {
    this.analysis = analysis;
  }

  /** The arguments that a function is to get. */
  static List<RexNode> arguments(Analysis analysis, FunctionDef function, List<RexNode> given) {
    if (!WRITERS.contains(function.name()) || !Oids.isBuiltIn(function.oid())) {
      return given;
    }
    var casts = new JsonCasts(analysis);
    return given.stream().map(casts::converted).toList();
  }

  private RexNode converted(RexNode value) {
    if (!needsCast(value)) {
      return value;
    }
    SqlType type = PgRelType.typeOf(value.getType());
    FunctionDef cast = castOf(type);
    if (cast != null) {
      return analysis.call(cast.asStrict(), BuiltinTypes.JSON, List.of(value));
    }
    SqlType element = type.element();
    if (type.isArray() && element != null) {
      RexNode each = converted(analysis.rex.makeInputRef(analysis.relType(element), 0));
      RexNode json = PgRelType.typeOf(each.getType()) == BuiltinTypes.JSON ? each : toJson(each);
      return analysis.form(new PgForm.ArrayCast(json), BuiltinTypes.JSON_ARRAY, List.of(value));
    }
    List<String> names =
        value instanceof RexCall call
                && call.getOperator() instanceof PgForm form
                && form.form() instanceof PgForm.RowOf(List<String> given)
            ? given
            : type.attributes().stream().map(SqlType.Attribute::name).toList();
    List<RexNode> fields =
        RecordKeys.fields(analysis, value).stream().map(this::converted).toList();
    return RecordKeys.unlessNull(
        analysis, value, analysis.form(new PgForm.RowOf(names), BuiltinTypes.RECORD, fields));
  }

  private RexNode toJson(RexNode value) {
    return analysis.call(
        analysis.functions.functions("to_json").getFirst(), BuiltinTypes.JSON, List.of(value));
  }

  private boolean needsCast(RexNode value) {
    SqlType type = PgRelType.typeOf(value.getType());
    return type == BuiltinTypes.RECORD
        ? RecordKeys.fields(analysis, value).stream().anyMatch(this::needsCast)
        : needsCast(type);
  }

  private boolean needsCast(SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    return castOf(type) != null
        || (element != null && needsCast(element))
        || type.attributes().stream().anyMatch(field -> needsCast(field.type()));
  }

  /** Arrays and rows are written by their parts, whatever casts they have. */
  private @Nullable FunctionDef castOf(SqlType type) {
    CastDef cast =
        type.isDefined() && !type.isArray() && !type.isRow()
            ? analysis.functions.cast(type, BuiltinTypes.JSON)
            : null;
    return cast == null ? null : cast.function();
  }
}
