package org.orrery.sql.function.json.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonBoolean;
import org.orrery.data.json.JsonValue.JsonNull;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.LazyJson;
import org.orrery.data.json.path.JsonPath;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.kernel.KeptParses;
import org.orrery.sql.function.kernel.Kernels;

/** Binds the functions that take a path. */
public final class PathFunctions {

  private static final String ARGUMENTS = "(jsonb,jsonpath,jsonb,bool)";
  private static final JsonObject NO_VARIABLES = JsonObject.of(Map.of());

  private static final KeptParses<JsonPath> PATHS = new KeptParses<>(JsonPath::parse);

  private PathFunctions() {}

  /** Asks a path about one value; null for NULL. */
  @FunctionalInterface
  private interface Question {
    @Nullable JsonValue answer(PathEvaluator evaluator);
  }

  /** Binds all of them. */
  public static void bind(Bindings to) {
    for (boolean usesZone : new boolean[] {false, true}) {
      String suffix = (usesZone ? "_tz" : "") + ARGUMENTS;
      to.scalar(
          kernel(usesZone, PathFunctions::exists, TextPath::exists), "jsonb_path_exists" + suffix);
      to.scalar(
          kernel(usesZone, PathFunctions::match, TextPath::match), "jsonb_path_match" + suffix);
      to.scalar(
          kernel(usesZone, evaluator -> new JsonArray(all(evaluator)), TextPath::array),
          "jsonb_path_query_array" + suffix);
      to.scalar(
          kernel(usesZone, PathFunctions::first, TextPath::first),
          "jsonb_path_query_first" + suffix);
      to.set((context, a, _) -> query(context, a, usesZone), "jsonb_path_query" + suffix);
    }
    to.scalar(
        kernel(false, PathFunctions::exists, TextPath::exists),
        "jsonb_path_exists_opr(jsonb,jsonpath)");
    to.scalar(
        kernel(false, PathFunctions::match, TextPath::match),
        "jsonb_path_match_opr(jsonb,jsonpath)");
  }

  private static @Nullable JsonValue exists(PathEvaluator evaluator) {
    Boolean exists = evaluator.exists();
    return exists == null ? null : new JsonBoolean(exists);
  }

  private static @Nullable JsonValue match(PathEvaluator evaluator) {
    List<JsonValue> found = all(evaluator);
    if (found.size() == 1 && found.getFirst() instanceof JsonBoolean truth) {
      return truth;
    }
    if (evaluator.isSilent() || (found.size() == 1 && found.getFirst() instanceof JsonNull)) {
      return null;
    }
    throw OrreryException.of(
        SqlState.SINGLETON_SQL_JSON_ITEM_REQUIRED, "single boolean result is expected");
  }

  private static List<JsonValue> all(PathEvaluator evaluator) {
    var found = new ArrayList<JsonValue>();
    evaluator.query(
        item -> {
          PathEvaluator.keep(item, found);
          return false;
        });
    return found;
  }

  private static @Nullable JsonValue first(PathEvaluator evaluator) {
    List<JsonValue> found = all(evaluator);
    return found.isEmpty() ? null : found.getFirst();
  }

  /**
   * A kernel that looks up its path, the second argument, when it changes: mostly once.
   *
   * @param ofText answers the same question for the paths that need no tree
   */
  private static ScalarKernel kernel(
      boolean usesZone, Question question, Function<JsonPath, TextPath.@Nullable Answer> ofText) {
    return (context, arguments, selection, count, result) -> {
      var paths = (BytesVector) arguments[1];
      int known = -1;
      JsonPath path = null;
      TextPath.Answer direct = null;
      boolean isOperator = arguments.length == 2;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (path == null || BytesVector.compare(paths, known, paths, row) != 0) {
          path = PATHS.of(paths.getString(row));
          known = row;
          direct = ofText.apply(path);
        }
        if (direct != null && (isOperator || isEmptyObject(arguments[2], row))) {
          direct.store((BytesVector) arguments[0], row, result);
          continue;
        }
        JsonValue value = value(arguments, 0, row);
        PathEvaluator evaluator =
            isOperator
                ? new PathEvaluator(context, path, value, null, true, usesZone)
                : new PathEvaluator(
                    context,
                    path,
                    value,
                    isEmptyObject(arguments[2], row)
                        ? NO_VARIABLES
                        : variables(value(arguments, 2, row)),
                    Kernels.boolAt(arguments, 3, row),
                    usesZone);
        store(question.answer(evaluator), result, row);
      }
    };
  }

  private static JsonValue value(Vector[] arguments, int index, int row) {
    var values = (BytesVector) arguments[index];
    int start = values.offsets()[row];
    return LazyJson.of(values.data(), start, start + values.lengths()[row]);
  }

  private static boolean isEmptyObject(Vector values, int row) {
    var texts = (BytesVector) values;
    return texts.lengths()[row] == 2 && texts.data()[texts.offsets()[row]] == '{';
  }

  private static JsonObject variables(JsonValue value) {
    if (value instanceof JsonObject object) {
      return object.members().isEmpty() ? NO_VARIABLES : object;
    }
    throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "\"vars\" argument is not an object")
        .withDetail("Jsonpath parameters should be encoded as key-value pairs of \"vars\" object.");
  }

  private static void store(@Nullable JsonValue answer, Vector result, int row) {
    if (answer == null) {
      result.setNull(row);
    } else if (result instanceof LongVector truth) {
      truth.setLong(row, ((JsonBoolean) answer).value() ? 1 : 0);
    } else {
      var text = new ByteSink(64);
      answer.write(text);
      ((BytesVector) result).setBytes(row, text);
    }
  }

  private static SetFunction.Rows query(
      EvaluationContext context, @Nullable Object[] arguments, boolean usesZone) {
    var document = (byte[]) Objects.requireNonNull(arguments[0]);
    var variables = (byte[]) Objects.requireNonNull(arguments[2]);
    var evaluator =
        new PathEvaluator(
            context,
            PATHS.of(Kernels.text(arguments[1])),
            LazyJson.of(document, 0, document.length),
            variables(LazyJson.of(variables, 0, variables.length)),
            (Long) Objects.requireNonNull(arguments[3]) != 0,
            usesZone);
    List<JsonValue> found = all(evaluator);
    var values = new BytesVector(found.size());
    for (int i = 0; i < found.size(); i++) {
      store(found.get(i), values, i);
    }
    return VectorRows.of(context, found.size(), values);
  }
}
