package org.orrery.sql.function.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.json.JsonValue;
import org.orrery.data.json.JsonValue.JsonArray;
import org.orrery.data.json.JsonValue.JsonObject;
import org.orrery.data.json.JsonValue.JsonString;
import org.orrery.data.search.Lexeme;
import org.orrery.data.search.Lexeme.Position;
import org.orrery.data.search.QueryPart;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsQuery.Operator;
import org.orrery.data.search.TsQuery.Word;
import org.orrery.data.search.TsQueryParser;
import org.orrery.data.search.TsVector;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.search.JsonTokens.Sort;

/** Makes documents and queries of texts, by one configuration. */
record Documents(EvaluationContext context, Configuration configuration, CancelCheck cancel) {

  /** From this length on, a text is read in pieces: its tokens take thirty times its room. */
  private static final int LONG_TEXT = 1 << 16;

  private static final String FLAGS_HINT =
      "Possible values are: \"string\", \"numeric\", \"boolean\", \"key\", and \"all\".";

  /** The tokens of a text, except overlong tokens. */
  List<Token> tokens(String text) {
    List<Token> tokens = DocumentParser.parse(text, cancel);
    tokens.removeIf(this::isTooLong);
    return tokens;
  }

  /** Hands on what the tokens of a text stand for, in order. */
  private void read(String text, Consumer<Configuration.Found> each) {
    Consumer<List<Token>> reader =
        tokens -> {
          tokens.removeIf(this::isTooLong);
          configuration.read(tokens, cancel).forEach(each);
        };
    if (text.length() < LONG_TEXT || configuration.looksAhead()) {
      reader.accept(DocumentParser.parse(text, cancel));
    } else {
      DocumentParser.parse(text, cancel, reader);
    }
  }

  private boolean isTooLong(Token token) {
    String text = token.text();
    if (text.length() * 3L <= Lexeme.WORD_BYTES_MAX
        || text.getBytes(StandardCharsets.UTF_8).length <= Lexeme.WORD_BYTES_MAX) {
      return false;
    }
    context.notice(
        new Notice(
            Notice.Severity.NOTICE,
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "word is too long to be indexed",
            "Words longer than " + (Lexeme.WORD_BYTES_MAX + 1) + " characters are ignored.",
            null));
    return true;
  }

  /**
   * The document of texts that follow each other.
   *
   * @param areApart whether a position is left free, so that no phrase goes from one into the next
   */
  private TsVector vector(List<String> texts, boolean areApart) {
    var builder = new TsVector.Builder();
    int[] position = {0};
    for (String text : texts) {
      boolean[] hasWords = {false};
      read(
          text,
          found -> {
            for (SearchDictionary.Term term : found.terms()) {
              builder.add(term.word(), List.of(Position.of(position[0] + 1 + term.offset(), 0)));
              hasWords[0] = true;
            }
            position[0] += found.positions();
          });
      position[0] += areApart && hasWords[0] ? 1 : 0;
    }
    // PostgreSQL keeps one position less of a parsed text than the type could hold.
    return builder.build(Lexeme.POSITIONS_MAX - 1);
  }

  TsVector vector(String text) {
    return vector(List.of(text), false);
  }

  /** The document of some sorts of tokens in a JSON text. */
  TsVector vector(String json, Set<Sort> sorts) {
    var texts = new ArrayList<String>();
    JsonTokens.read(
        json,
        (sort, text) -> {
          if (sorts.contains(sort)) {
            texts.add(text);
          }
        });
    return vector(texts, true);
  }

  /** The last argument of {@code jsonb_to_tsvector}. */
  static Set<Sort> sorts(JsonValue flags) {
    if (flags instanceof JsonObject) {
      throw Errors.invalidParameter("wrong flag type, only arrays and scalars are allowed");
    }
    Set<Sort> sorts = EnumSet.noneOf(Sort.class);
    for (JsonValue name : flags instanceof JsonArray(var elements) ? elements : List.of(flags)) {
      if (!(name instanceof JsonString(var flag))) {
        throw Errors.invalidParameter("flag array element is not a string").withHint(FLAGS_HINT);
      }
      switch (flag.toLowerCase(Locale.ROOT)) {
        case "all" -> sorts.addAll(EnumSet.range(Sort.KEY, Sort.BOOLEAN));
        case "key", "string", "numeric", "boolean" ->
            sorts.add(Sort.valueOf(flag.toUpperCase(Locale.ROOT)));
        default ->
            throw Errors.invalidParameter("wrong flag in flag array: \"" + flag + "\"")
                .withHint(FLAGS_HINT);
      }
    }
    return sorts;
  }

  /** {@code to_tsquery}: operators as in the type's text form, words made of what is between. */
  TsQuery query(String text) {
    QueryPart all = new TsQueryParser(text, word -> joined(word, Operator.PHRASE)).parse();
    return noticed(all, text, text.isBlank());
  }

  /** {@code plainto_tsquery} and {@code phraseto_tsquery}: all words, in any or this order. */
  TsQuery plain(String text, Operator operator) {
    return noticed(joined(new Word(text, 0, false), operator), text, text.isEmpty());
  }

  /** {@code websearch_to_tsquery}. */
  TsQuery web(String text) {
    var query = new WebQuery(text, part -> joined(new Word(part, 0, false), Operator.PHRASE));
    return noticed(query.parse(), text, text.isBlank());
  }

  private TsQuery noticed(QueryPart all, String text, boolean isEmpty) {
    if (all.node() == null) {
      context.notice(
          isEmpty
              ? TsQuery.lacksLexemes(text)
              : Notice.notice(
                  "text-search query contains only stop words or doesn't contain lexemes,"
                      + " ignored"));
    }
    return new TsQuery(all.node());
  }

  /** The words of a text joined by an operator; of a phrase, as far apart as they are. */
  private QueryPart joined(Word written, Operator operator) {
    HeapGuard.requireObjects(written.word().length());
    TsQuery.Node all = null;
    int distance = 0;
    for (Configuration.Found found : configuration.read(tokens(written.word()), cancel)) {
      for (int offset = 0; offset < found.positions(); offset++) {
        distance += operator == Operator.PHRASE ? 1 : 0;
        TsQuery.Node node = anyVariant(found.terms(), offset, written);
        if (node != null) {
          all = TsQuery.join(operator, all, node, distance);
          distance = 0;
        }
      }
    }
    return QueryPart.of(all);
  }

  /** Asks for all words of any variant at one position; null where there is no word. */
  private static TsQuery.@Nullable Node anyVariant(
      List<SearchDictionary.Term> terms, int offset, Word written) {
    TsQuery.Node any = null;
    TsQuery.Node all = null;
    int variant = 0;
    for (SearchDictionary.Term term : terms) {
      if (term.offset() != offset) {
        continue;
      }
      if (term.variant() != variant) {
        any = TsQuery.join(Operator.OR, any, all, 0);
        all = null;
        variant = term.variant();
      }
      var word = new Word(term.word(), written.weights(), written.isPrefix() || term.isPrefix());
      all = TsQuery.join(Operator.AND, all, word, 0);
    }
    return TsQuery.join(Operator.OR, any, all, 0);
  }
}
