package org.orrery.sql.function.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsQuery.Word;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.search.Token.Kind;

/**
 * {@code ts_headline}: the passages of a text that show best why it was found. A cover is a
 * shortest run of tokens from a given start for which the query holds.
 */
final class Headline {

  /** What the last argument of {@code ts_headline} may set. */
  private static final class Options {
    private int wordsMax = 35;
    private int wordsMin = 15;
    private int shortWord = 3;
    private int fragments;
    private boolean isAll;
    private String start = "<b>";
    private String stop = "</b>";
    private String delimiter = " ... ";

    static Options parse(String text) {
      var options = new Options();
      OptionList.parse(text).forEach(option -> options.set(option.name(), option.value()));
      options.check();
      return options;
    }

    private void set(String name, String value) {
      switch (name.toLowerCase(Locale.ROOT)) {
        case "maxwords" -> wordsMax = number(value);
        case "minwords" -> wordsMin = number(value);
        case "shortword" -> shortWord = number(value);
        case "maxfragments" -> fragments = number(value);
        case "highlightall" ->
            isAll =
                Set.of("1", "on", "true", "t", "y", "yes").contains(value.toLowerCase(Locale.ROOT));
        case "startsel" -> start = value;
        case "stopsel" -> stop = value;
        case "fragmentdelimiter" -> delimiter = value;
        default ->
            throw Errors.invalidParameter("unrecognized headline parameter: \"" + name + "\"");
      }
    }

    private static int number(String value) {
      try {
        return Integer.parseInt(value.strip());
      } catch (NumberFormatException e) {
        throw OrreryException.of(
                SqlState.INVALID_TEXT_REPRESENTATION,
                "invalid input syntax for type integer: \"%s\"",
                value)
            .causedBy(e);
      }
    }

    private void check() {
      if (isAll) {
        return;
      }
      if (wordsMin >= wordsMax) {
        throw Errors.invalidParameter("MinWords should be less than MaxWords");
      }
      if (wordsMin <= 0) {
        throw Errors.invalidParameter("MinWords should be positive");
      }
      if (shortWord < 0) {
        throw Errors.invalidParameter("ShortWord should be >= 0");
      }
      if (fragments < 0) {
        throw Errors.invalidParameter("MaxFragments should be >= 0");
      }
    }
  }

  /**
   * A token of the text. A token that several words of the query find is there once for each.
   *
   * @param finder the word of the query that finds it
   */
  private record Item(Token token, int position, @Nullable Word finder, boolean isRepeated) {}

  /** The items {@code from} to {@code to}, which is the last one. */
  private record Passage(int from, int to) {}

  private final Documents documents;
  private final Options options;
  private final TsQuery query;
  private final List<Item> items = new ArrayList<>();
  private final BitSet shown = new BitSet();

  private Headline(Documents documents, String text, TsQuery query, String options) {
    this.documents = documents;
    this.options = Options.parse(options);
    this.query = query;
    List<Word> wanted = query.words();
    List<Token> tokens = documents.tokens(text);
    int position = 0;
    int next = 0;
    for (Configuration.Found found : documents.configuration().read(tokens, documents.cancel())) {
      for (; next < found.to(); next++) {
        boolean isKnown = next >= found.from();
        add(tokens.get(next), position + 1, isKnown ? found.terms() : List.of(), wanted);
      }
      position += found.positions();
    }
    for (; next < tokens.size(); next++) {
      add(tokens.get(next), position, List.of(), wanted);
    }
  }

  private void add(
      Token token, int position, List<SearchDictionary.Term> terms, List<Word> wanted) {
    documents.cancel().after((long) terms.size() * wanted.size());
    int first = items.size();
    for (SearchDictionary.Term term : terms) {
      for (Word each : wanted) {
        if (each.finds(term.word())) {
          items.add(new Item(token, position + term.offset(), each, items.size() > first));
        }
      }
    }
    if (items.size() == first) {
      items.add(new Item(token, position, null, false));
    }
  }

  static String of(Documents documents, String text, TsQuery query, String options) {
    var headline = new Headline(documents, text, query, options);
    headline.choose();
    return headline.print();
  }

  /** 1 for an item that counts as a word, else 0. */
  private int words(int item) {
    Kind kind = items.get(item).token.kind();
    return kind == Kind.BLANK || kind == Kind.TAG || kind.hasParts() ? 0 : 1;
  }

  private boolean isHit(int item) {
    return items.get(item).finder != null && !items.get(item).isRepeated;
  }

  private int words(Passage passage) {
    return IntStream.rangeClosed(passage.from, passage.to).map(this::words).sum();
  }

  private int hits(Passage passage) {
    return (int) IntStream.rangeClosed(passage.from, passage.to).filter(this::isHit).count();
  }

  /**
   * A passage should not begin or end with a short word, a number or something other than a word.
   */
  private boolean isBadEnd(int item) {
    Token token = items.get(item).token;
    boolean isUnfit =
        switch (token.kind()) {
          case SFLOAT, VERSION, FLOAT, INT, UINT, PROTOCOL, ENTITY -> true;
          default -> token.text().getBytes(StandardCharsets.UTF_8).length <= options.shortWord;
        };
    return (isUnfit || words(item) == 0) && !isHit(item);
  }

  /** The passage from an item on that has so many words, or reaches the limit. */
  private Passage firstWords(int from, int limit, int count) {
    int to = from - 1;
    for (int left = count; left > 0 && to < limit; ) {
      left -= words(++to);
    }
    return new Passage(from, to);
  }

  private void show(Passage passage) {
    shown.set(passage.from, passage.to + 1);
  }

  private void choose() {
    if (options.isAll && options.fragments == 0) {
      shown.set(0, items.size());
      return;
    }
    List<Passage> covers = covers();
    if (covers.isEmpty()) {
      show(firstWords(0, items.size() - 1, options.wordsMin));
    } else if (options.fragments == 0) {
      show(best(covers));
    } else {
      showFragments(covers);
    }
  }

  private List<Passage> covers() {
    long lengthMax = Math.max(10L * options.wordsMax, 100) * Math.max(1, options.fragments);
    int[] found =
        IntStream.range(0, items.size()).filter(i -> items.get(i).finder != null).toArray();
    var covers = new ArrayList<Passage>();
    for (int first = 0; first < found.length; first++) {
      documents.context().checkCancelled();
      for (int last = first;
          last < found.length && found[last] - found[first] < lengthMax;
          last++) {
        if (within(found, first, last).holds(query.root())) {
          covers.add(new Passage(found[first], found[last]));
          break;
        }
      }
    }
    return covers;
  }

  @SuppressWarnings("ReferenceEquality") // A word that the query has twice finds two items.
  private Condition within(int[] found, int first, int last) {
    return word ->
        Arrays.stream(found, first, last + 1)
            .filter(i -> items.get(i).finder == word)
            .map(i -> items.get(i).position)
            .toArray();
  }

  /** The first passage that has all of its cover, then the most hits, then a good end. */
  private Passage best(List<Passage> covers) {
    Passage best = covers.getFirst();
    long bestScore = -1;
    for (Passage cover : covers) {
      Passage start = firstWords(cover.from, cover.to, options.wordsMax);
      Passage passage =
          words(start) < options.wordsMax ? lengthened(start) : shortened(start, cover);
      long score =
          (passage.to >= cover.to ? 1L << 40 : 0)
              + 2L * hits(passage)
              + (isBadEnd(passage.to) ? 0 : 1);
      if (score > bestScore) {
        bestScore = score;
        best = passage;
      }
    }
    return best;
  }

  /** Goes on to a good end between the least and the most words, else begins earlier. */
  private Passage lengthened(Passage cover) {
    int count = words(cover);
    int to = cover.to;
    while (to + 1 < items.size() && !isEnough(count, to)) {
      count += words(++to);
    }
    int from = cover.from;
    if (count < options.wordsMin) {
      while (from > 0 && !isEnough(count, from)) {
        count += words(--from);
      }
    }
    return new Passage(from, to);
  }

  private boolean isEnough(int count, int end) {
    return count >= options.wordsMax || (count >= options.wordsMin && !isBadEnd(end));
  }

  /** Goes back to a good end, beginning with the item behind a passage that was cut. */
  private Passage shortened(Passage passage, Passage cover) {
    int count = options.wordsMax;
    int to = passage.to;
    for (int i = Math.min(to + 1, cover.to); count > options.wordsMin && isBadEnd(i); i--) {
      count -= words(i);
      to = i - 1;
    }
    return new Passage(passage.from, to);
  }

  /** Cuts covers into pieces; shows the pieces with the most hits and the fewest words. */
  private void showFragments(List<Passage> covers) {
    record Piece(Passage passage, int hits, int words) {}
    var pieces = new ArrayList<Piece>();
    for (Passage cover : covers) {
      for (int from = cover.from; from <= cover.to; ) {
        while (from < cover.to && !isHit(from)) {
          from++;
        }
        Passage counted = firstWords(from, cover.to, options.wordsMax);
        int to = Math.min(cover.to, counted.to + 1);
        int count = words(counted);
        for (boolean isCut = to < cover.to; isCut && to > from && !isHit(to); to--) {
          count -= words(to);
        }
        pieces.add(new Piece(new Passage(from, to), hits(counted), count));
        from = to + 1;
      }
    }
    pieces.sort(Comparator.comparingInt((Piece it) -> -it.hits).thenComparingInt(Piece::words));
    int count = 0;
    for (Piece piece : pieces) {
      if (count < options.fragments
          && shown.get(piece.passage.from, piece.passage.to + 1).isEmpty()) {
        show(widened(piece.passage, options.wordsMax - piece.words));
        count++;
      }
    }
  }

  /** Adds up to so many words that are not shown yet, half of them before the passage. */
  private Passage widened(Passage passage, int room) {
    int added = 0;
    int from = passage.from;
    while (from > 0 && added < room / 2 && !shown.get(from - 1)) {
      added += words(--from);
    }
    while (from < passage.from && isBadEnd(from)) {
      added -= words(from++);
    }
    int to = passage.to;
    while (to + 1 < items.size() && added < room && !shown.get(to + 1)) {
      added += words(++to);
    }
    while (to > passage.to && isBadEnd(to)) {
      to--;
    }
    return new Passage(from, to);
  }

  private String print() {
    var text = new ByteSink(64);
    for (int i = shown.nextSetBit(0), last = i - 1; i >= 0; last = i, i = shown.nextSetBit(i + 1)) {
      Item item = items.get(i);
      text.writeString(i > last + 1 ? options.delimiter : "");
      if (item.token.kind() == Kind.TAG && !options.isAll) {
        text.writeByte(' ');
      } else if (!item.isRepeated && !item.token.kind().hasParts()) {
        text.writeString(
            isHit(i) ? options.start + item.token.text() + options.stop : item.token.text());
      }
    }
    return text.toString();
  }
}
