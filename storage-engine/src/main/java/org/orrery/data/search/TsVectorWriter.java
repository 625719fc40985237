package org.orrery.data.search;

import org.orrery.data.ByteSink;

/** Writes a {@link TsVector} from words that come in order, each followed by its places. */
final class TsVectorWriter {

  private final ByteSink sink;
  private int wordCount;

  /** Where the latest word's number of places stands. */
  private int placeCountAt;

  private int placeCount;
  private int lastPosition;

  TsVectorWriter(int bytesExpected) {
    sink = new ByteSink(bytesExpected + 4);
    sink.writeInt(0);
  }

  void word(String word) {
    sink.writeString(word);
    endWord();
  }

  /** Adds a word of another document, without its places. */
  void word(TsVector source, int word) {
    source.writeWord(word, sink);
    endWord();
  }

  private void endWord() {
    sink.writeByte(0);
    placeCountAt = sink.length();
    sink.writeShort(0);
    wordCount++;
    placeCount = 0;
    lastPosition = -1;
  }

  int placeCount() {
    return placeCount;
  }

  /** Adds a place to the latest word, unless it repeats the last one or the word is full. */
  void place(int position, int weight) {
    int kept = Math.min(position, Lexeme.POSITION_MAX);
    if (kept <= lastPosition || placeCount == Lexeme.POSITIONS_MAX) {
      return;
    }
    sink.writeShort(weight << TsVector.WEIGHT_SHIFT | kept);
    lastPosition = kept;
    placeCount++;
    sink.array()[placeCountAt] = (byte) (placeCount >>> 8);
    sink.array()[placeCountAt + 1] = (byte) placeCount;
  }

  /** Adds the places of another document's word, moved back by {@code shift}. */
  void places(TsVector source, int word, int shift) {
    for (int place = 0; place < source.placeCount(word); place++) {
      place(source.position(word, place) + shift, source.weight(word, place));
    }
  }

  TsVector finish() {
    sink.putInt(0, wordCount);
    return TsVector.read(sink.array(), 0, sink.length());
  }
}
