package org.orrery.data.search;

import java.util.function.IntPredicate;

/** Makes documents of other documents. Words are chosen by their index. */
public final class TsVectors {

  private TsVectors() {}

  /** The words without their places. */
  public static TsVector stripped(TsVector document) {
    var writer = new TsVectorWriter(document.length());
    for (int word = 0; word < document.size(); word++) {
      writer.word(document, word);
    }
    return writer.finish();
  }

  /** The document with one weight at all places of the chosen words. */
  public static TsVector weighted(TsVector document, int weight, IntPredicate isChosen) {
    var writer = new TsVectorWriter(document.length());
    for (int word = 0; word < document.size(); word++) {
      boolean changes = isChosen.test(word);
      writer.word(document, word);
      for (int place = 0; place < document.placeCount(word); place++) {
        writer.place(
            document.position(word, place), changes ? weight : document.weight(word, place));
      }
    }
    return writer.finish();
  }

  /** The document without the chosen words. */
  public static TsVector without(TsVector document, IntPredicate isChosen) {
    var writer = new TsVectorWriter(document.length());
    for (int word = 0; word < document.size(); word++) {
      if (!isChosen.test(word)) {
        writer.word(document, word);
        writer.places(document, word, 0);
      }
    }
    return writer.finish();
  }

  /**
   * The places that have one of some weights, with their words.
   *
   * @param weights bit 0 for D to bit 3 for A
   */
  public static TsVector filtered(TsVector document, int weights) {
    var writer = new TsVectorWriter(document.length());
    for (int word = 0; word < document.size(); word++) {
      boolean isWritten = false;
      for (int place = 0; place < document.placeCount(word); place++) {
        if ((weights >> document.weight(word, place) & 1) == 0) {
          continue;
        }
        if (!isWritten) {
          writer.word(document, word);
          isWritten = true;
        }
        writer.place(document.position(word, place), document.weight(word, place));
      }
    }
    return writer.finish();
  }

  /** Both documents; the second one's positions follow the first one's. */
  public static TsVector joined(TsVector first, TsVector second) {
    int shift = lastPosition(first);
    var writer = new TsVectorWriter(first.length() + second.length());
    int i = 0;
    int j = 0;
    while (i < first.size() || j < second.size()) {
      int order = i == first.size() ? 1 : j == second.size() ? -1 : first.compareWord(i, second, j);
      if (order <= 0) {
        writer.word(first, i);
        writer.places(first, i++, 0);
      } else {
        writer.word(second, j);
      }
      if (order >= 0) {
        writer.places(second, j++, shift);
      }
    }
    return writer.finish();
  }

  private static int lastPosition(TsVector document) {
    int last = 0;
    for (int word = 0; word < document.size(); word++) {
      int count = document.placeCount(word);
      last = count == 0 ? last : Math.max(last, document.position(word, count - 1));
    }
    return last;
  }

  /** The document with words and places in order and none twice, however a client sent them. */
  static TsVector normalized(TsVector received) {
    var builder = new TsVector.Builder();
    for (int word = 0; word < received.size(); word++) {
      Lexeme lexeme = received.lexeme(word);
      builder.add(lexeme.word(), lexeme.positions());
    }
    return builder.build();
  }
}
