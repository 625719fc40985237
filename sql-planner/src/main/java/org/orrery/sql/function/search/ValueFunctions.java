package org.orrery.sql.function.search;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;
import static org.orrery.sql.function.search.SearchFunctions.queryAt;
import static org.orrery.sql.function.search.SearchFunctions.store;
import static org.orrery.sql.function.search.SearchFunctions.vectorAt;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.search.Lexeme;
import org.orrery.data.search.Lexeme.Position;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsQuery.Node;
import org.orrery.data.search.TsQuery.Operator;
import org.orrery.data.search.TsVector;
import org.orrery.data.search.TsVectors;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.array.TextArrays;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Functions of values of {@code tsvector} and {@code tsquery}, whatever text they came from. */
final class ValueFunctions {

  private ValueFunctions() {}

  static void bind(Bindings to) {
    bindVectors(to);
    bindQueries(to);
    for (String type : new String[] {"tsvector", "tsquery"}) {
      String arguments = "(" + type + "," + type + ")";
      to.scalar(
          Kernels.toLong((_, a, row) -> Integer.signum(compare(type, a, row))),
          type + "_cmp" + arguments);
      to.scalar(Kernels.test((_, a, row) -> compare(type, a, row) == 0), type + "_eq" + arguments);
      to.scalar(Kernels.test((_, a, row) -> compare(type, a, row) != 0), type + "_ne" + arguments);
      to.scalar(Kernels.test((_, a, row) -> compare(type, a, row) < 0), type + "_lt" + arguments);
      to.scalar(Kernels.test((_, a, row) -> compare(type, a, row) <= 0), type + "_le" + arguments);
      to.scalar(Kernels.test((_, a, row) -> compare(type, a, row) > 0), type + "_gt" + arguments);
      to.scalar(Kernels.test((_, a, row) -> compare(type, a, row) >= 0), type + "_ge" + arguments);
    }
  }

  private static int compare(String type, Vector[] a, int row) {
    return type.equals("tsquery")
        ? SearchOrder.compare(queryAt(a, 0, row), queryAt(a, 1, row))
        : SearchOrder.compare(vectorAt(a, 0, row), vectorAt(a, 1, row));
  }

  /** Makes a document of a function's first argument, which is a document, and its others. */
  @FunctionalInterface
  private interface Change {
    TsVector apply(TsVector document, Vector[] arguments, int row);
  }

  private static void change(Bindings to, String signature, Change change) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> store(change.apply(vectorAt(a, 0, row), a, row), result, row)),
        signature);
  }

  private static void bindVectors(Bindings to) {
    to.scalar(Kernels.toLong((_, a, row) -> vectorAt(a, 0, row).size()), "length(tsvector)");
    change(to, "strip(tsvector)", (document, _, _) -> TsVectors.stripped(document));
    change(
        to,
        "setweight(tsvector,char)",
        (document, a, row) -> TsVectors.weighted(document, weight(longAt(a, 1, row)), _ -> true));
    change(
        to,
        "setweight(tsvector,char,_text)",
        (document, a, row) ->
            TsVectors.weighted(
                document, weight(longAt(a, 1, row)), among(document, TextArrays.texts(a, 2, row))));
    change(
        to,
        "tsvector_concat(tsvector,tsvector)",
        (document, a, row) -> TsVectors.joined(document, vectorAt(a, 1, row)));
    change(
        to,
        "ts_delete(tsvector,text)",
        (document, a, row) ->
            TsVectors.without(document, among(document, List.of(textAt(a, 1, row)))));
    change(
        to,
        "ts_delete(tsvector,_text)",
        (document, a, row) ->
            TsVectors.without(document, among(document, TextArrays.texts(a, 1, row))));
    change(
        to,
        "ts_filter(tsvector,_char)",
        (document, a, row) -> TsVectors.filtered(document, weights(a, row)));
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> store(ofWords(TextArrays.texts(a, 0, row)), result, row)),
        "array_to_tsvector(_text)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              TsVector document = vectorAt(a, 0, row);
              texts(IntStream.range(0, document.size()).mapToObj(document::word).toList())
                  .store((BytesVector) result, row);
            }),
        "tsvector_to_array(tsvector)");
    to.set(ValueFunctions::unnest, "unnest(tsvector)");
  }

  /** Which words of a document are in a list. */
  private static IntPredicate among(TsVector document, List<? extends @Nullable String> words) {
    var found = new BitSet(document.size());
    for (String word : words) {
      int first = word == null ? -1 : document.firstFrom(word.getBytes(StandardCharsets.UTF_8));
      if (first >= 0 && first < document.size() && document.word(first).equals(word)) {
        found.set(first);
      }
    }
    return found::get;
  }

  private static TsVector ofWords(List<@Nullable String> words) {
    var builder = new TsVector.Builder();
    for (String word : words) {
      if (word == null) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "lexeme array may not contain nulls");
      }
      if (word.isEmpty()) {
        throw OrreryException.of(
            SqlState.ZERO_LENGTH_CHARACTER_STRING, "lexeme array may not contain empty strings");
      }
      builder.add(word, List.of());
    }
    return builder.build();
  }

  private static ArrayValue texts(List<String> texts) {
    var elements = new BytesVector(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      elements.setString(i, texts.get(i));
    }
    return ArrayValue.of(BuiltinTypes.TEXT, elements, texts.size());
  }

  private static int weight(long letter) {
    int weight = Position.weightOf((char) letter);
    if (weight < 0) {
      throw OrreryException.uncoded("unrecognized weight: %d", letter);
    }
    return weight;
  }

  /** The second argument of {@code ts_filter}, as a bit for each weight. */
  private static int weights(Vector[] a, int row) {
    ArrayValue letters = ArrayValue.read(BuiltinTypes.CHAR, (BytesVector) a[1], row);
    int weights = 0;
    for (int i = 0; i < letters.count(); i++) {
      if (letters.elements().isNull(i)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "weight array may not contain nulls");
      }
      char letter = (char) ((LongVector) letters.elements()).getLong(i);
      if (Position.weightOf(letter) < 0) {
        throw Errors.invalidParameter("unrecognized weight: \"" + letter + "\"");
      }
      weights |= 1 << Position.weightOf(letter);
    }
    return weights;
  }

  private static SetFunction.Rows unnest(
      EvaluationContext context, @Nullable Object[] arguments, SqlType[] types) {
    var source = new BytesVector(1);
    source.set(0, arguments[0]);
    TsVector document = vectorAt(new Vector[] {source}, 0, 0);
    var words = new BytesVector(document.size());
    var places = new BytesVector(document.size());
    var weights = new BytesVector(document.size());
    for (int i = 0; i < document.size(); i++) {
      List<Position> positions = document.lexeme(i).positions();
      words.setString(i, document.word(i));
      if (positions.isEmpty()) {
        places.setNull(i);
        weights.setNull(i);
        continue;
      }
      var numbers = new LongVector(positions.size());
      for (int place = 0; place < positions.size(); place++) {
        numbers.setLong(place, positions.get(place).at());
      }
      ArrayValue.of(BuiltinTypes.INT2, numbers, positions.size()).store(places, i);
      texts(
              positions.stream()
                  .map(place -> "DCBA".substring(place.weight(), place.weight() + 1))
                  .toList())
          .store(weights, i);
    }
    return VectorRows.of(context, document.size(), words, places, weights);
  }

  private static void bindQueries(Bindings to) {
    to.scalar(Kernels.toLong((_, a, row) -> queryAt(a, 0, row).size()), "numnode(tsquery)");
    join(to, "tsquery_and(tsquery,tsquery)", Operator.AND);
    join(to, "tsquery_or(tsquery,tsquery)", Operator.OR);
    join(to, "tsquery_phrase(tsquery,tsquery)", Operator.PHRASE);
    join(to, "tsquery_phrase(tsquery,tsquery,int4)", Operator.PHRASE);
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              Node root = queryAt(a, 0, row).root();
              store(root == null ? TsQuery.EMPTY : new TsQuery(new TsQuery.Not(root)), result, row);
            }),
        "tsquery_not(tsquery)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              Node root = queryAt(a, 0, row).root();
              Node indexed = indexed(root);
              return indexed == null && root != null ? "T" : new TsQuery(indexed).toString();
            }),
        "querytree(tsquery)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                store(
                    new QueryRewriting(queryAt(a, 0, row))
                        .replace(queryAt(a, 1, row), queryAt(a, 2, row))
                        .result(),
                    result,
                    row)),
        "ts_rewrite(tsquery,tsquery,tsquery)");
    to.scalar(
        Kernels.test((_, a, row) -> contains(queryAt(a, 0, row), queryAt(a, 1, row))),
        "tsq_mcontains(tsquery,tsquery)");
    to.scalar(
        Kernels.test((_, a, row) -> contains(queryAt(a, 1, row), queryAt(a, 0, row))),
        "tsq_mcontained(tsquery,tsquery)");
  }

  private static void join(Bindings to, String signature, Operator operator) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              int distance = operator != Operator.PHRASE ? 0 : a.length > 2 ? intAt(a, 2, row) : 1;
              if (distance < 0 || distance > Lexeme.POSITION_MAX + 1) {
                throw Errors.invalidParameter(
                    "distance in phrase operator must be an integer value between zero and "
                        + (Lexeme.POSITION_MAX + 1)
                        + " inclusive");
              }
              Node root =
                  TsQuery.join(
                      operator, queryAt(a, 0, row).root(), queryAt(a, 1, row).root(), distance);
              store(new TsQuery(root), result, row);
            }),
        signature);
  }

  /** What an index could answer of a query; null for all documents. */
  private static @Nullable Node indexed(@Nullable Node node) {
    return switch (node) {
      case null -> null;
      case TsQuery.Word word -> word;
      case TsQuery.Not _ -> null;
      case TsQuery.Binary(var operator, var left, var right, var distance) -> {
        Node a = indexed(left);
        Node b = indexed(right);
        yield operator == Operator.OR && (a == null || b == null)
            ? null
            : TsQuery.join(operator, a, b, distance);
      }
    };
  }

  private static boolean contains(TsQuery outer, TsQuery inner) {
    Set<String> words = new HashSet<>();
    outer.words().forEach(word -> words.add(word.word()));
    return inner.words().stream().allMatch(word -> words.contains(word.word()));
  }
}
