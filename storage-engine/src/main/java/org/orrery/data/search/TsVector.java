package org.orrery.data.search;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.search.Lexeme.Position;
import org.orrery.data.text.CharacterTypes;

/**
 * The type {@code tsvector}: the different words of a document, sorted. In memory and on the wire:
 * int32 number of words; per word its UTF-8 and a zero byte, int16 number of places, and per place
 * int16, the weight in the two upper bits.
 *
 * <p>A value is a view of those bytes, and is valid while they stay unchanged. Words are named by
 * their index, and only those that are asked for become objects.
 */
public final class TsVector {

  static final int WEIGHT_SHIFT = 14;

  /** The zero byte and the number of places, between a word and its places. */
  private static final int GAP = 3;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final byte[] bytes;
  private final int offset;

  /** Where each word's zero byte stands. */
  private final int[] wordEnds;

  private TsVector(byte[] bytes, int offset, int[] wordEnds) {
    this.bytes = bytes;
    this.offset = offset;
    this.wordEnds = wordEnds;
  }

  /** Collects words and places in any order. */
  public static final class Builder {

    /** Of the same place with several weights the highest comes first. */
    private static final Comparator<Position> ORDER =
        (a, b) -> a.at() != b.at() ? a.at() - b.at() : b.weight() - a.weight();

    private final Map<String, List<Position>> words = new HashMap<>();
    private int addedCount;

    /** Adds a word; of the same place with several weights the highest counts. */
    public Builder add(String word, Collection<Position> positions) {
      words.computeIfAbsent(word, _ -> new ArrayList<>(positions.size())).addAll(positions);
      HeapGuard.listed(++addedCount);
      return this;
    }

    /** The words so far. */
    public TsVector build() {
      return build(Lexeme.POSITIONS_MAX);
    }

    /** The words so far, each with its first positions. */
    public TsVector build(int positionsMax) {
      var sorted = new ArrayList<>(words.entrySet());
      sorted.sort(Map.Entry.comparingByKey(Lexeme::compare));
      var writer = new TsVectorWriter(16 * sorted.size());
      for (var word : sorted) {
        writer.word(word.getKey());
        word.getValue().sort(ORDER);
        for (Position position : word.getValue()) {
          if (writer.placeCount() < positionsMax) {
            writer.place(position.at(), position.weight());
          }
        }
      }
      return writer.finish();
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

  /**
   * Views the form in memory.
   *
   * @throws OrreryException {@code 22P03}
   */
  public static TsVector read(byte[] bytes, int offset, int length) {
    int count = length < 4 ? -1 : shortAt(bytes, offset) << 16 | shortAt(bytes, offset + 2);
    if (count < 0 || count > length / GAP) {
      throw malformed();
    }
    int end = offset + length;
    int at = offset + 4;
    int[] wordEnds = new int[count];
    for (int i = 0; i < count; i++) {
      at = firstZero(bytes, at, end);
      if (at + GAP > end) {
        throw malformed();
      }
      wordEnds[i] = at;
      at += GAP + 2 * shortAt(bytes, at + 1);
    }
    if (at != end) {
      throw malformed();
    }
    return new TsVector(bytes, offset, wordEnds);
  }

  /** Reads eight bytes at a time, since the processor cannot foresee where a word ends. */
  private static int firstZero(byte[] bytes, int from, int end) {
    int at = from;
    for (; at <= end - Long.BYTES; at += Long.BYTES) {
      long eight = (long) LONGS.get(bytes, at);
      long zeros = (eight - 0x0101010101010101L) & ~eight & 0x8080808080808080L;
      if (zeros != 0) {
        return at + Long.numberOfTrailingZeros(zeros) / Byte.SIZE;
      }
    }
    while (at < end && bytes[at] != 0) {
      at++;
    }
    return at;
  }

  private static int shortAt(byte[] bytes, int at) {
    return (bytes[at] & 0xff) << 8 | (bytes[at + 1] & 0xff);
  }

  private static OrreryException malformed() {
    return invalid("invalid size of tsvector");
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_BINARY_REPRESENTATION, "%s", message);
  }

  /** The number of different words. */
  public int size() {
    return wordEnds.length;
  }

  /** Where a word begins; for {@link #size} the end of the value. */
  private int start(int word) {
    return word == 0 ? offset + 4 : wordEnds[word - 1] + GAP + 2 * placeCount(word - 1);
  }

  /** A word's text. */
  public String word(int word) {
    return new String(bytes, start(word), wordBytes(word), StandardCharsets.UTF_8);
  }

  /** The length of a word in UTF-8. */
  public int wordBytes(int word) {
    return wordEnds[word] - start(word);
  }

  /** How many places of a word are known. */
  public int placeCount(int word) {
    return shortAt(bytes, wordEnds[word] + 1);
  }

  /** Where a word stands; its places ascend. */
  public int position(int word, int place) {
    return shortAt(bytes, wordEnds[word] + GAP + 2 * place) & Lexeme.POSITION_MAX;
  }

  /** The weight of one of a word's places: 0 for D to 3 for A. */
  public int weight(int word, int place) {
    return shortAt(bytes, wordEnds[word] + GAP + 2 * place) >>> WEIGHT_SHIFT;
  }

  /** A word with its places. */
  public Lexeme lexeme(int word) {
    var positions = new Position[placeCount(word)];
    Arrays.setAll(positions, place -> new Position(position(word, place), weight(word, place)));
    return new Lexeme(word(word), List.of(positions));
  }

  /** The order of a word and one of another document. */
  public int compareWord(int word, TsVector other, int otherWord) {
    return Arrays.compareUnsigned(
        bytes,
        start(word),
        wordEnds[word],
        other.bytes,
        other.start(otherWord),
        other.wordEnds[otherWord]);
  }

  /** The first word that is not less than a text in UTF-8; {@link #size} if there is none. */
  public int firstFrom(byte[] text) {
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(bytes, start(middle), wordEnds[middle], text, 0, text.length)
          < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Whether a word begins with a text in UTF-8. */
  public boolean startsWith(int word, byte[] text) {
    int start = start(word);
    return wordEnds[word] - start >= text.length
        && Arrays.equals(bytes, start, start + text.length, text, 0, text.length);
  }

  /** Refuses what a client has sent if its text could not be read again. */
  void checkSent() {
    for (int word = 0; word < size(); word++) {
      CharacterTypes.checkUtf8(bytes, start(word), wordBytes(word));
      if (wordBytes(word) == 0) {
        throw invalid("invalid tsvector: empty lexeme");
      }
      for (int place = 0; place < placeCount(word); place++) {
        if (position(word, place) == 0) {
          throw invalid("invalid tsvector: position 0");
        }
      }
    }
  }

  /** Appends a word's UTF-8. */
  public void writeWord(int word, ByteSink sink) {
    sink.writeBytes(bytes, start(word), wordBytes(word));
  }

  /** The length of the form in memory. */
  int length() {
    return start(size()) - offset;
  }

  /** Appends the form in memory. */
  void write(ByteSink sink) {
    sink.writeBytes(bytes, offset, length());
  }

  /** Makes it the value of a row. */
  public void store(BytesVector target, int row) {
    target.setBytes(row, bytes, offset, length());
  }

  /** The text form. */
  @Override
  public String toString() {
    var text = new StringBuilder();
    for (int word = 0; word < size(); word++) {
      text.append(word == 0 ? "" : " ");
      quote(word(word), text);
      for (int place = 0; place < placeCount(word); place++) {
        text.append(place == 0 ? ':' : ',').append(position(word, place));
        if (weight(word, place) > 0) {
          text.append(Position.WEIGHTS.charAt(weight(word, place)));
        }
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
