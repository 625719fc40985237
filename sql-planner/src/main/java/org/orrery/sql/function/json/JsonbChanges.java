package org.orrery.sql.function.json;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonCursor;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.json.JsonbPaths.Change;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Functions that make another jsonb of one: concatenation, deletion, setting, stripping. */
final class JsonbChanges {

  private JsonbChanges() {}

  /** Writes the jsonb that is made of the first argument. */
  @FunctionalInterface
  private interface Edit {
    void write(JsonCursor value, Vector[] arguments, int row, ByteSink sink);
  }

  static void bind(Bindings to) {
    bind(
        to,
        (value, a, row, sink) -> JsonbPieces.concatenate(value, Jsons.cursor(a[1], row), sink),
        "jsonb_concat(jsonb,jsonb)");
    bind(
        to,
        (value, a, row, sink) -> delete(value, AskedTexts.of(Kernels.textAt(a, 1, row)), sink),
        "jsonb_delete(jsonb,text)");
    to.scalar(
        Kernels.pairs(
            (a, _) -> a,
            (a, row) -> AskedTexts.of(Jsons.flatArray(a, 1, row)),
            (a, keys, row, result) ->
                store((value, _, _, sink) -> delete(value, keys, sink), a, row, result)),
        "jsonb_delete(jsonb,_text)");
    bind(
        to,
        (value, a, row, sink) -> delete(value, Kernels.intAt(a, 1, row), sink),
        "jsonb_delete(jsonb,int4)");
    bind(
        to,
        (value, _, _, sink) -> JsonbPieces.withoutNulls(value, sink),
        "jsonb_strip_nulls(jsonb)");
    bind(
        to,
        (value, a, row, sink) -> JsonbPaths.delete(value, Jsons.path(a, 1, row), sink),
        "jsonb_delete_path(jsonb,_text)");
    bind(
        to,
        (value, a, row, sink) -> set(value, Jsons.cursor(a[2], row), a, row, sink),
        "jsonb_set(jsonb,_text,jsonb,bool)");
    bind(
        to,
        (value, a, row, sink) ->
            JsonbPaths.set(
                value,
                Jsons.path(a, 1, row),
                Jsons.cursor(a[2], row),
                Kernels.boolAt(a, 3, row) ? Change.INSERT_AFTER : Change.INSERT_BEFORE,
                sink),
        "jsonb_insert(jsonb,_text,jsonb,bool)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              if (a[0].isNull(row) || a[1].isNull(row) || a[3].isNull(row)) {
                result.setNull(row);
              } else {
                store(JsonbChanges::setLax, a, row, result);
              }
            }),
        "jsonb_set_lax(jsonb,_text,jsonb,bool,text)");
    bind(to, (value, _, _, sink) -> JsonPretty.write(value, sink), "jsonb_pretty(jsonb)");
  }

  private static void bind(Bindings to, Edit edit, String signature) {
    to.scalar(Kernels.rows((_, a, row, result) -> store(edit, a, row, result)), signature);
  }

  private static void store(Edit edit, Vector[] a, int row, Vector result) {
    JsonCursor value = Jsons.cursor(a[0], row);
    var sink = new ByteSink(64);
    sink.ensure(value.end() - value.start() + 64);
    edit.write(value, a, row, sink);
    ((BytesVector) result).setBytes(row, sink);
  }

  private static void delete(JsonCursor value, AskedTexts keys, ByteSink sink) {
    if (!Jsons.isContainer(value)) {
      throw Errors.invalidParameter("cannot delete from scalar");
    }
    JsonbPieces.without(value, keys, sink);
  }

  private static void delete(JsonCursor value, int index, ByteSink sink) {
    if (value.isObject()) {
      throw Errors.invalidParameter("cannot delete from object using integer index");
    }
    if (!value.isArray()) {
      throw Errors.invalidParameter("cannot delete from scalar");
    }
    JsonbPieces.without(value, index < 0 ? (long) index + value.count() : index, sink);
  }

  private static void set(
      JsonCursor value, JsonCursor replacement, Vector[] a, int row, ByteSink sink) {
    Change change = Kernels.boolAt(a, 3, row) ? Change.CREATE : Change.REPLACE;
    JsonbPaths.set(value, Jsons.path(a, 1, row), replacement, change, sink);
  }

  private static void setLax(JsonCursor value, Vector[] a, int row, ByteSink sink) {
    if (a[4].isNull(row)) {
      throw unknownTreatment();
    }
    if (!a[2].isNull(row)) {
      set(value, Jsons.cursor(a[2], row), a, row, sink);
      return;
    }
    switch (Kernels.textAt(a, 4, row)) {
      case "raise_exception" ->
          throw OrreryException.of(SqlState.NULL_VALUE_NOT_ALLOWED, "JSON value must not be null")
              .withDetail(
                  "Exception was raised because null_value_treatment is \"raise_exception\".")
              .withHint(
                  "To avoid, either change the null_value_treatment argument or ensure that an"
                      + " SQL NULL is not passed.");
      case "use_json_null" -> set(value, Jsons.cursor("null"), a, row, sink);
      case "delete_key" -> JsonbPaths.delete(value, Jsons.path(a, 1, row), sink);
      case "return_target" -> ((BytesVector) a[0]).writeTo(row, sink);
      default -> throw unknownTreatment();
    }
  }

  private static OrreryException unknownTreatment() {
    return Errors.invalidParameter(
        "null_value_treatment must be \"delete_key\", \"return_target\", \"use_json_null\", or"
            + " \"raise_exception\"");
  }
}
