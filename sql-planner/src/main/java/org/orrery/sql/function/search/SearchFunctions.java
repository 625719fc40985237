package org.orrery.sql.function.search;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.json.JsonParser;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.SharedArgument;

/**
 * Binds the functions that make, match and rank documents. Functions of single values are in {@code
 * ValueFunctions}.
 */
public final class SearchFunctions {

  private SearchFunctions() {}

  /** Makes something of a text; the configuration is an argument or the session's. */
  @FunctionalInterface
  private interface OfText<T> {
    T apply(Documents documents, Vector[] arguments, int at, int row);
  }

  /** Binds all of them. */
  public static void bindAll(Bindings to) {
    ValueFunctions.bind(to);
    ParserFunctions.bind(to);
    bindDocuments(to);
    bindQueries(to);
    bindMatches(to);
    bindRanks(to);
    bindHeadlines(to);
  }

  /** An argument that is a document. */
  public static TsVector vectorAt(Vector[] arguments, int index, int row) {
    var bytes = (BytesVector) arguments[index];
    return TsVector.read(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
  }

  /** An argument that is a query. */
  public static TsQuery queryAt(Vector[] arguments, int index, int row) {
    var bytes = (BytesVector) arguments[index];
    return TsQuery.read(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
  }

  static void store(TsVector value, Vector result, int row) {
    value.store((BytesVector) result, row);
  }

  /** Makes a query the result of a row. */
  public static void store(TsQuery value, Vector result, int row) {
    var sink = new ByteSink(64);
    value.write(sink);
    ((BytesVector) result).setBytes(row, sink);
  }

  /** Binds a function in both forms: with a configuration before its arguments, and without. */
  private static <T> void bind(
      Bindings to, String name, String arguments, OfText<T> function, Store<T> store) {
    to.scalar(kernel(0, function, store), name + "(" + arguments + ")");
    to.scalar(kernel(1, function, store), name + "(regconfig," + arguments + ")");
  }

  /** {@code at} is 1 when the first argument is the configuration, 0 for the session's. */
  private static <T> ScalarKernel kernel(int at, OfText<T> function, Store<T> store) {
    return (context, a, selection, count, result) -> {
      var cancel = new CancelCheck(context);
      Documents documents = null;
      long oid = 0;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (documents == null || (at > 0 && longAt(a, 0, row) != oid)) {
          oid = at > 0 ? longAt(a, 0, row) : SearchObjects.defaultConfiguration(context);
          documents = new Documents(context, SearchObjects.configuration(context, oid), cancel);
        }
        store.store(function.apply(documents, a, at, row), result, row);
      }
    };
  }

  @FunctionalInterface
  private interface Store<T> {
    void store(T value, Vector result, int row);
  }

  private static void bindDocuments(Bindings to) {
    Store<TsVector> store = SearchFunctions::store;
    bind(to, "to_tsvector", "text", (by, a, at, row) -> by.vector(textAt(a, at, row)), store);
    for (String type : new String[] {"json", "jsonb"}) {
      bind(
          to,
          "to_tsvector",
          type,
          (by, a, at, row) -> by.vector(textAt(a, at, row), Set.of(JsonTokens.Sort.STRING)),
          store);
      bind(
          to,
          type + "_to_tsvector",
          type + ",jsonb",
          (by, a, at, row) ->
              by.vector(
                  textAt(a, at, row), Documents.sorts(JsonParser.parse(textAt(a, at + 1, row)))),
          store);
    }
    to.scalar(
        Kernels.toLong((context, _, _) -> SearchObjects.defaultConfiguration(context)),
        "get_current_ts_config()");
  }

  private static void bindQueries(Bindings to) {
    Map<String, BiFunction<Documents, String, TsQuery>> functions =
        Map.of(
            "to_tsquery",
            Documents::query,
            "plainto_tsquery",
            (by, text) -> by.plain(text, TsQuery.Operator.AND),
            "phraseto_tsquery",
            (by, text) -> by.plain(text, TsQuery.Operator.PHRASE),
            "websearch_to_tsquery",
            Documents::web);
    Store<TsQuery> store = SearchFunctions::store;
    functions.forEach(
        (name, function) ->
            bind(
                to,
                name,
                "text",
                (by, a, at, row) -> function.apply(by, textAt(a, at, row)),
                store));
  }

  private static void bindMatches(Bindings to) {
    to.scalar(match(0, 1), "ts_match_vq(tsvector,tsquery)");
    to.scalar(match(1, 0), "ts_match_qv(tsquery,tsvector)");
    Store<Boolean> store =
        (isMatch, result, row) -> ((LongVector) result).setLong(row, isMatch ? 1 : 0);
    to.scalar(
        kernel(
            0,
            (by, a, _, row) ->
                Matcher.matches(by.vector(textAt(a, 0, row)), queryAt(a, 1, row), by.cancel()),
            store),
        "ts_match_tq(text,tsquery)");
    to.scalar(
        kernel(
            0,
            (by, a, _, row) ->
                Matcher.matches(
                    by.vector(textAt(a, 0, row)),
                    by.plain(textAt(a, 1, row), TsQuery.Operator.AND),
                    by.cancel()),
            store),
        "ts_match_tt(text,text)");
  }

  private static ScalarKernel match(int documentAt, int queryAt) {
    return Kernels.forBatch(
        context -> {
          var cancel = new CancelCheck(context);
          return Kernels.test(
              queryAt,
              (a, row) -> queryAt(a, queryAt, row),
              (query, a, row) -> Matcher.matches(vectorAt(a, documentAt, row), query, cancel));
        });
  }

  private static void bindRanks(Bindings to) {
    for (String name : new String[] {"ts_rank", "ts_rank_cd"}) {
      boolean isCover = name.endsWith("_cd");
      to.scalar(
          rank(isCover, false), name + "(tsvector,tsquery)", name + "(tsvector,tsquery,int4)");
      to.scalar(
          rank(isCover, true),
          name + "(_float4,tsvector,tsquery)",
          name + "(_float4,tsvector,tsquery,int4)");
    }
  }

  private static ScalarKernel rank(boolean isCover, boolean hasWeights) {
    int first = hasWeights ? 1 : 0;
    return Kernels.forBatch(
        context -> {
          var cancel = new CancelCheck(context);
          var weights = new SharedArgument<>(0, (a, row) -> weights(a[0], row));
          var query =
              new SharedArgument<>(
                  first + 1, (a, row) -> Ranking.Query.of(queryAt(a, first + 1, row)));
          return Kernels.toDouble(
              (_, a, row) -> {
                var ranking =
                    new Ranking(
                        hasWeights ? weights.of(a, row) : Ranking.WEIGHTS,
                        vectorAt(a, first, row),
                        query.of(a, row),
                        cancel);
                int normalization = a.length > first + 2 ? intAt(a, first + 2, row) : 0;
                return isCover ? ranking.coverDensity(normalization) : ranking.rank(normalization);
              });
        });
  }

  private static float[] weights(Vector array, int row) {
    ArrayValue given = ArrayValue.read(BuiltinTypes.FLOAT4, (BytesVector) array, row);
    if (given.dimensions() != 1) {
      throw OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "array of weight must be one-dimensional");
    }
    if (given.count() < Ranking.WEIGHTS.length) {
      throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "array of weight is too short");
    }
    float[] weights = Ranking.WEIGHTS.clone();
    for (int i = 0; i < weights.length; i++) {
      if (given.elements().isNull(i)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "array of weight must not contain nulls");
      }
      double weight = ((DoubleVector) given.elements()).getDouble(i);
      if (weight > 1) {
        throw Errors.invalidParameter("weight out of range");
      }
      weights[i] = weight < 0 ? weights[i] : (float) weight;
    }
    return weights;
  }

  private static void bindHeadlines(Bindings to) {
    Store<String> store = (text, result, row) -> ((BytesVector) result).setString(row, text);
    for (String type : new String[] {"text", "json", "jsonb"}) {
      OfText<String> function =
          (by, a, at, row) -> {
            TsQuery query = queryAt(a, at + 1, row);
            String options = a.length > at + 2 ? textAt(a, at + 2, row) : "";
            UnaryOperator<String> headline = text -> Headline.of(by, text, query, options);
            return type.equals("text")
                ? headline.apply(textAt(a, at, row))
                : withStrings(textAt(a, at, row), headline, type.equals("jsonb"));
          };
      bind(to, "ts_headline", type + ",tsquery", function, store);
      bind(to, "ts_headline", type + ",tsquery,text", function, store);
    }
  }

  /** A JSON text with each string changed. */
  private static String withStrings(
      String json, UnaryOperator<String> change, boolean keepsBlanks) {
    var changed = new StringBuilder();
    JsonTokens.read(
        json,
        (sort, text) ->
            changed.append(
                switch (sort) {
                  case KEY -> new JsonString(text).toText();
                  case STRING -> new JsonString(change.apply(text)).toText();
                  case BLANK -> keepsBlanks ? text : "";
                  case NUMERIC, BOOLEAN, OTHER -> text;
                }));
    return changed.toString();
  }
}
