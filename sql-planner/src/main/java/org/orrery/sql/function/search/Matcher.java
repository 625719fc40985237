package org.orrery.sql.function.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.search.Lexeme;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsQuery.Word;
import org.orrery.data.search.TsVector;
import org.orrery.sql.function.kernel.CancelCheck;

/** Finds the words of queries in a document. */
record Matcher(TsVector document, CancelCheck cancel) implements Condition {

  private static final int WORD_STEPS = 64;

  static boolean matches(TsVector document, TsQuery query, CancelCheck cancel) {
    return new Matcher(document, cancel).holds(query.root());
  }

  /** The words of the document from {@code first} to before {@code end}. */
  private record Found(int first, int end) {}

  private Found find(Word word) {
    byte[] text = word.word().getBytes(StandardCharsets.UTF_8);
    int first = document.firstFrom(text);
    int end = first;
    while (end < document.size()
        && document.startsWith(end, text)
        && (word.isPrefix() || document.wordBytes(end) == text.length)) {
      end++;
    }
    cancel.after(WORD_STEPS * (1L + end - first));
    return new Found(first, end);
  }

  /** The lexemes that a word of a query finds, whatever their weights. */
  List<Lexeme> lexemes(Word word) {
    Found found = find(word);
    var lexemes = new ArrayList<Lexeme>(found.end - found.first);
    for (int i = found.first; i < found.end; i++) {
      lexemes.add(document.lexeme(i));
    }
    return lexemes;
  }

  /** A lexeme without positions has every weight. */
  @Override
  public int @Nullable [] positions(Word word) {
    Found found = find(word);
    int count = 0;
    for (int i = found.first; i < found.end; i++) {
      if (document.placeCount(i) == 0) {
        return null;
      }
      count += document.placeCount(i);
    }
    int[] positions = new int[count];
    count = 0;
    for (int i = found.first; i < found.end; i++) {
      for (int place = 0; place < document.placeCount(i); place++) {
        if (word.takes(document.weight(i, place))) {
          positions[count++] = document.position(i, place);
        }
      }
    }
    return found.end - found.first > 1
        ? Arrays.stream(positions, 0, count).sorted().distinct().toArray()
        : Arrays.copyOf(positions, count);
  }
}
