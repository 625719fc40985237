package org.orrery.sql.function.search;

import java.nio.charset.StandardCharsets;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.search.TsQuery;
import org.orrery.data.search.TsVector;

/**
 * PostgreSQL's order of documents and of queries. It has no meaning: what takes less room is less.
 */
public final class SearchOrder {

  private SearchOrder() {}

  private static int bytes(String word) {
    return word.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Weights and prefixes do not count. */
  static int compare(TsQuery a, TsQuery b) {
    int order = a.size() != b.size() ? a.size() - b.size() : bytes(a) - bytes(b);
    return order != 0 || a.root() == null || b.root() == null
        ? order
        : QueryRewriting.compare(a.root(), b.root());
  }

  private static int bytes(TsQuery query) {
    return query.words().stream().mapToInt(word -> bytes(word.word()) + 1).sum();
  }

  /** The order of two documents that are not NULL. */
  public static int compareDocuments(Vector a, int rowA, Vector b, int rowB) {
    return compare(document(a, rowA), document(b, rowB));
  }

  /** Writes bytes whose order is the documents' order, so that a sort reads each of them once. */
  public static void writeSortKey(Vector documents, int row, ByteSink key) {
    TsVector document = document(documents, row);
    key.writeInt(bytes(document));
    key.writeInt(document.size());
    for (int word = 0; word < document.size(); word++) {
      int places = document.placeCount(word);
      key.writeByte(places == 0 ? 1 : 0);
      document.writeWord(word, key);
      key.writeByte(0);
      key.writeShort(~places);
      for (int place = 0; place < places; place++) {
        key.writeShort(~(document.position(word, place) << 2 | document.weight(word, place)));
      }
    }
  }

  private static TsVector document(Vector documents, int row) {
    var values = (BytesVector) documents;
    return TsVector.read(values.data(), values.offsets()[row], values.lengths()[row]);
  }

  static int compare(TsVector a, TsVector b) {
    int order = bytes(a) - bytes(b);
    order = order != 0 ? order : a.size() - b.size();
    for (int word = 0; order == 0 && word < a.size(); word++) {
      order = compare(a, b, word);
    }
    return order;
  }

  /** Four bytes for each lexeme, then the words with their positions, which are aligned. */
  private static int bytes(TsVector document) {
    int bytes = 0;
    for (int word = 0; word < document.size(); word++) {
      bytes += document.wordBytes(word);
      if (document.placeCount(word) > 0) {
        bytes += bytes % 2 + 2 + 2 * document.placeCount(word);
      }
    }
    return bytes + 4 * document.size();
  }

  private static int compare(TsVector a, TsVector b, int word) {
    int order = Boolean.compare(a.placeCount(word) == 0, b.placeCount(word) == 0);
    order = order != 0 ? order : a.compareWord(word, b, word);
    order = order != 0 ? order : b.placeCount(word) - a.placeCount(word);
    for (int place = 0; order == 0 && place < a.placeCount(word); place++) {
      order = b.position(word, place) - a.position(word, place);
      order = order != 0 ? order : b.weight(word, place) - a.weight(word, place);
    }
    return order;
  }
}
