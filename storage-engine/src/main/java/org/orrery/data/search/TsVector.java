package org.orrery.data.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.search.Lexeme.Position;

/**
 * The type {@code tsvector}: the different words of a document, sorted. In memory and on the wire:
 * int32 number of words; per word its UTF-8 and a zero byte, int16 number of places, and per place
 * int16, the weight in the two upper bits.
 */
public record TsVector(List<Lexeme> lexemes) {

  private static final int WEIGHT_SHIFT = 14;

  public TsVector {
    lexemes = List.copyOf(lexemes);
  }

  /** Collects words and places in any order. */
  public static final class Builder {

    private final Map<String, TreeSet<Position>> words = new TreeMap<>(Lexeme::compare);

    /** Adds a word; of the same place with several weights the highest counts. */
    public Builder add(String word, Collection<Position> positions) {
      TreeSet<Position> known = words.computeIfAbsent(word, _ -> new TreeSet<>());
      for (Position position : positions) {
        Position same = known.floor(position);
        if (same != null && same.at() == position.at() && same.weight() < position.weight()) {
          known.remove(same);
        }
        known.add(position);
      }
      return this;
    }

    /** The words so far. */
    public TsVector build() {
      return build(Lexeme.POSITIONS_MAX);
    }

    /** The words so far, each with its first positions. */
    public TsVector build(int positionsMax) {
      var lexemes = new ArrayList<Lexeme>(words.size());
      words.forEach(
          (word, positions) ->
              lexemes.add(new Lexeme(word, positions.stream().limit(positionsMax).toList())));
      return new TsVector(lexemes);
    }
  }

  /**
   * Parses the text form.
   *
   * @throws OrreryException {@code 42601}
   */
  static TsVector parse(String text) {
    var reader = new WordReader(text, "tsvector", false);
    var builder = new Builder();
    while (reader.next()) {
      builder.add(reader.word(), reader.positions());
    }
    return builder.build();
  }

  /** Reads the form in memory. */
  public static TsVector read(byte[] bytes, int offset, int length) {
    int end = offset + length;
    int at = offset + 4;
    if (length < 4) {
      throw malformed();
    }
    int count = intAt(bytes, offset);
    var lexemes = new ArrayList<Lexeme>();
    for (int i = 0; i < count; i++) {
      int start = at;
      while (at < end && bytes[at] != 0) {
        at++;
      }
      if (at + 3 > end) {
        throw malformed();
      }
      var word = new String(bytes, start, at - start, StandardCharsets.UTF_8);
      int places = shortAt(bytes, at + 1);
      at += 3;
      if (at + 2L * places > end) {
        throw malformed();
      }
      var positions = new ArrayList<Position>(places);
      for (int place = 0; place < places; place++, at += 2) {
        int packed = shortAt(bytes, at);
        positions.add(new Position(packed & Lexeme.POSITION_MAX, packed >>> WEIGHT_SHIFT));
      }
      lexemes.add(new Lexeme(word, positions));
    }
    if (at != end) {
      throw malformed();
    }
    return new TsVector(lexemes);
  }

  private static int intAt(byte[] bytes, int at) {
    return shortAt(bytes, at) << 16 | shortAt(bytes, at + 2);
  }

  private static int shortAt(byte[] bytes, int at) {
    return (bytes[at] & 0xff) << 8 | (bytes[at + 1] & 0xff);
  }

  private static OrreryException malformed() {
    return OrreryException.of(SqlState.INVALID_BINARY_REPRESENTATION, "invalid size of tsvector");
  }

  /** Appends the form in memory. */
  public void write(ByteSink sink) {
    sink.writeInt(lexemes.size());
    for (Lexeme lexeme : lexemes) {
      sink.writeString(lexeme.word());
      sink.writeByte(0);
      writeShort(lexeme.positions().size(), sink);
      for (Position position : lexeme.positions()) {
        writeShort(position.weight() << WEIGHT_SHIFT | position.at(), sink);
      }
    }
  }

  private static void writeShort(int value, ByteSink sink) {
    sink.writeByte(value >>> 8);
    sink.writeByte(value);
  }

  /** The text form. */
  @Override
  public String toString() {
    var text = new StringBuilder();
    for (Lexeme lexeme : lexemes) {
      text.append(text.isEmpty() ? "" : " ");
      quote(lexeme.word(), text);
      char separator = ':';
      for (Position position : lexeme.positions()) {
        text.append(separator).append(position.at());
        if (position.weight() > 0) {
          text.append(Position.WEIGHTS.charAt(position.weight()));
        }
        separator = ',';
      }
    }
    return text.toString();
  }

  /** Appends a word in quotes. */
  static void quote(String word, StringBuilder text) {
    text.append('\'');
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (c == '\'' || c == '\\') {
        text.append(c);
      }
      text.append(c);
    }
    text.append('\'');
  }
}
