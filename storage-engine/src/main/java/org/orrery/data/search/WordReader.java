package org.orrery.data.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.search.Lexeme.Position;

/** Reads words, bare or in quotes, from the text forms of documents and queries. */
final class WordReader {

  private final String text;
  private final String type;

  /** Whether operators end a word, and {@code :} is the caller's. */
  private final boolean isQuery;

  private final StringBuilder word = new StringBuilder();
  private final List<Position> positions = new ArrayList<>();
  private int at;

  WordReader(String text, String type, boolean isQuery) {
    HeapGuard.requireObjects(text.length());
    this.text = text;
    this.type = type;
    this.isQuery = isQuery;
  }

  String word() {
    return word.toString();
  }

  List<Position> positions() {
    return positions;
  }

  char peek() {
    return at < text.length() ? text.charAt(at) : 0;
  }

  boolean isAtEnd() {
    return at == text.length();
  }

  void skip(int count) {
    at += count;
  }

  void skipBlanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  OrreryException wrong() {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "syntax error in %s: \"%s\"", type, text);
  }

  /** Reads a word with its places; false at the end. */
  boolean next() {
    skipBlanks();
    if (isAtEnd()) {
      return false;
    }
    readWord();
    int bytes = word().getBytes(StandardCharsets.UTF_8).length;
    if (bytes > Lexeme.WORD_BYTES_MAX && !isQuery) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "word is too long (%d bytes, max %d bytes)",
          bytes,
          Lexeme.WORD_BYTES_MAX);
    }
    positions.clear();
    if (!isQuery && peek() == ':') {
      readPositions();
    }
    return true;
  }

  private void readWord() {
    word.setLength(0);
    boolean isQuoted = peek() == '\'';
    at += isQuoted ? 1 : 0;
    while (true) {
      char c = peek();
      if (isAtEnd()) {
        if (isQuoted || word.isEmpty()) {
          throw wrong();
        }
        return;
      }
      if (c == '\\') {
        if (at + 1 == text.length()) {
          throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "there is no escaped character: \"%s\"", text);
        }
        word.append(text.charAt(at + 1));
        at += 2;
      } else if (isQuoted && c == '\'') {
        at++;
        if (peek() != '\'') {
          if (word.isEmpty()) {
            throw wrong();
          }
          return;
        }
        word.append(c);
        at++;
      } else if (!isQuoted && isEnd(c)) {
        if (word.isEmpty()) {
          throw wrong();
        }
        return;
      } else {
        word.append(c);
        at++;
      }
    }
  }

  private boolean isEnd(char c) {
    return (c == ':' && !word.isEmpty())
        || Character.isWhitespace(c)
        || (isQuery && "!|&()<".indexOf(c) >= 0);
  }

  /** Whether {@code <->} or {@code <2>} is here, with something after it. */
  boolean isPhrase() {
    int end = text.indexOf('>', at);
    String distance = end < 0 || end + 1 == text.length() ? "" : text.substring(at + 1, end);
    return distance.equals("-")
        || (!distance.isEmpty() && distance.chars().allMatch(c -> c >= '0' && c <= '9'));
  }

  private void readPositions() {
    do {
      at++;
      int start = at;
      while (Character.isDigit(peek())) {
        at++;
      }
      if (at == start) {
        throw wrong();
      }
      int place =
          at - start > 6 ? Lexeme.POSITION_MAX : Integer.parseInt(text.substring(start, at));
      if (place == 0) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR, "wrong position info in tsvector: \"%s\"", text);
      }
      int weight = peek() == '*' ? Position.weightOf('A') : Position.weightOf(peek());
      if (weight >= 0 && peek() != 0) {
        at++;
      }
      positions.add(Position.of(place, Math.max(weight, 0)));
    } while (peek() == ',');
    if (!isAtEnd() && !Character.isWhitespace(peek())) {
      throw wrong();
    }
  }
}
