package org.orrery.sql.function.search;

import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.array.TextArrays;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.kernel.Kernels;

/** Functions that show how a text is split and what its words become. */
final class ParserFunctions {

  private ParserFunctions() {}

  static void bind(Bindings to) {
    to.scalar(
        Kernels.rows(
            (context, a, row, result) ->
                store(
                    SearchObjects.dictionary(context, longAt(a, 0, row)).lexize(textAt(a, 1, row)),
                    (BytesVector) result,
                    row)),
        "ts_lexize(regdictionary,text)");
    to.set((context, a, _) -> kinds(context, a[0]), "ts_token_type(text)", "ts_token_type(oid)");
    to.set(
        (context, a, _) -> tokens(context, a[0], Kernels.text(a[1])),
        "ts_parse(text,text)",
        "ts_parse(oid,text)");
    to.set(
        (context, a, _) -> {
          long oid =
              a[0] instanceof Long given ? given : SearchObjects.defaultConfiguration(context);
          return debug(
              context, SearchObjects.configuration(context, oid), Kernels.text(a[a.length - 1]));
        },
        "ts_debug(text)",
        "ts_debug(regconfig,text)");
  }

  /** Stores what a dictionary has said: an array of words, or NULL. */
  private static void store(
      @Nullable List<SearchDictionary.Term> terms, BytesVector result, int row) {
    if (terms == null) {
      result.setNull(row);
    } else {
      TextArrays.storeTexts(terms.stream().map(SearchDictionary.Term::word).toList(), result, row);
    }
  }

  /** The argument is a name or an OID. */
  private static void requireParser(EvaluationContext context, @Nullable Object parser) {
    if (parser instanceof Long oid) {
      if (oid != StandardSearch.PARSER_OID
          && !context.session(SearchObjects.class).hasParser(oid.intValue())) {
        throw OrreryException.uncoded("cache lookup failed for text search parser %d", oid);
      }
    } else {
      context.session(SearchObjects.class).requireParser(Kernels.text(parser));
    }
  }

  private static SetFunction.Rows kinds(EvaluationContext context, @Nullable Object parser) {
    requireParser(context, parser);
    Token.Kind[] kinds = Token.Kind.values();
    var numbers = new LongVector(kinds.length);
    var names = new BytesVector(kinds.length);
    var descriptions = new BytesVector(kinds.length);
    for (int i = 0; i < kinds.length; i++) {
      numbers.setLong(i, i + 1L);
      names.setString(i, kinds[i].alias());
      descriptions.setString(i, kinds[i].description());
    }
    return VectorRows.of(context, kinds.length, numbers, names, descriptions);
  }

  private static SetFunction.Rows tokens(
      EvaluationContext context, @Nullable Object parser, String text) {
    requireParser(context, parser);
    List<Token> tokens = DocumentParser.parse(text, new CancelCheck(context));
    var numbers = new LongVector(tokens.size());
    var texts = new BytesVector(tokens.size());
    for (int i = 0; i < tokens.size(); i++) {
      numbers.setLong(i, tokens.get(i).kind().number());
      texts.setString(i, tokens.get(i).text());
    }
    return VectorRows.of(context, tokens.size(), numbers, texts);
  }

  private static SetFunction.Rows debug(
      EvaluationContext context, Configuration configuration, String text) {
    List<Token> tokens = DocumentParser.parse(text, new CancelCheck(context));
    var names = new BytesVector(tokens.size());
    var descriptions = new BytesVector(tokens.size());
    var texts = new BytesVector(tokens.size());
    var dictionaries = new BytesVector(tokens.size());
    var dictionary = new LongVector(tokens.size());
    var lexemes = new BytesVector(tokens.size());
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      names.setString(i, token.kind().alias());
      descriptions.setString(i, token.kind().description());
      texts.setString(i, token.text());
      List<Configuration.Step> steps = configuration.stepsOf(token.kind());
      var oids = new LongVector(steps.size());
      List<SearchDictionary.Term> terms = null;
      dictionary.setNull(i);
      for (int step = 0; step < steps.size(); step++) {
        oids.setLong(step, steps.get(step).oid());
        if (terms == null && (terms = steps.get(step).dictionary().lexize(token.text())) != null) {
          dictionary.set(i, oids.getLong(step));
        }
      }
      store(terms, lexemes, i);
      ArrayValue.of(BuiltinTypes.REGDICTIONARY, oids, steps.size()).store(dictionaries, i);
    }
    return VectorRows.of(
        context, tokens.size(), names, descriptions, texts, dictionaries, dictionary, lexemes);
  }
}
