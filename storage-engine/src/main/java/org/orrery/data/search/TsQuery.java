package org.orrery.data.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.text.CharacterTypes;

/**
 * The type {@code tsquery}: words joined by operators. In memory and on the wire: int32 number of
 * nodes, then the tree from its root, right operands before left ones. Per node a byte: 1 for a
 * word, with a byte of weights, a byte whether it is a prefix, and its UTF-8 with a zero byte; 2
 * for an operator, with a byte for it, and int16 the distance of a phrase.
 *
 * @param root null for the empty query, which finds nothing
 */
public record TsQuery(@Nullable Node root) {

  /** Finds nothing. */
  public static final TsQuery EMPTY = new TsQuery(null);

  /** Each operator of a chain is a level, so this bounds the words of a plain text too. */
  private static final int DEPTH_MAX = 20_000;

  private static final int VALUE = 1;

  /** A bit for each of A to D. */
  private static final int ALL_WEIGHTS = 0xF;

  private static final int OPERATOR = 2;
  private static final int NOT_CODE = 1;

  /** A part of a query. */
  public sealed interface Node {}

  /**
   * A word.
   *
   * @param weights bit 0 for D to bit 3 for A: which places count; 0 for all
   * @param isPrefix whether longer words count, too
   */
  public record Word(String word, int weights, boolean isPrefix) implements Node {

    /** Whether it finds a word of a document, whatever its weight. */
    public boolean finds(String other) {
      return isPrefix ? other.startsWith(word) : other.equals(word);
    }

    /** Whether positions of a weight count. */
    public boolean takes(int weight) {
      return weights == 0 || (weights >> weight & 1) != 0;
    }
  }

  /** {@code !operand}. */
  public record Not(Node operand) implements Node {}

  /**
   * Two operands.
   *
   * @param distance of a phrase, how many places the right one is behind the left one; else 0
   */
  public record Binary(Operator operator, Node left, Node right, int distance) implements Node {}

  /** Operators of two operands; the higher the priority, the closer they bind. */
  public enum Operator {
    AND(2, 2),
    OR(3, 1),
    PHRASE(4, 3);

    private final int code;
    private final int priority;

    Operator(int code, int priority) {
      this.code = code;
      this.priority = priority;
    }

    int priority() {
      return priority;
    }

    private static Operator of(int code) {
      for (Operator operator : values()) {
        if (operator.code == code) {
          return operator;
        }
      }
      throw malformed();
    }
  }

  /** The query of both operands, or of the one that there is. */
  public static @Nullable Node join(
      Operator operator, @Nullable Node left, @Nullable Node right, int distance) {
    return left == null
        ? right
        : right == null ? left : new Binary(operator, left, right, distance);
  }

  /**
   * Parses the text form.
   *
   * @throws OrreryException {@code 42601}
   */
  static TsQuery parse(String text) {
    return new TsQuery(new TsQueryParser(text, QueryPart::of).parse().node());
  }

  /** The notice about a query that is empty as written. */
  public static Notice lacksLexemes(String text) {
    return Notice.notice("text-search query doesn't contain lexemes: \"" + text + "\"");
  }

  /** Its words from right to left, as often as they are there. */
  public List<Word> words() {
    var words = new ArrayList<Word>();
    collect(root, words);
    return words;
  }

  private static void collect(@Nullable Node node, List<Word> words) {
    switch (node) {
      case null -> {}
      case Word word -> words.add(word);
      case Not(var operand) -> collect(operand, words);
      case Binary(_, var left, var right, _) -> {
        collect(right, words);
        collect(left, words);
      }
    }
  }

  /** Number of nodes. Refuses a query that is too deep to be read again. */
  public int size() {
    return root == null ? 0 : size(root, 0);
  }

  private static int size(Node node, int depth) {
    if (depth > DEPTH_MAX) {
      throw OrreryException.tooDeep();
    }
    return switch (node) {
      case Word _ -> 1;
      case Not(var operand) -> 1 + size(operand, depth + 1);
      case Binary(_, var left, var right, _) -> 1 + size(left, depth + 1) + size(right, depth + 1);
    };
  }

  /** Appends the form in memory. */
  public void write(ByteSink sink) {
    sink.writeInt(size());
    if (root != null) {
      write(root, sink);
    }
  }

  private static void write(Node node, ByteSink sink) {
    switch (node) {
      case Word(var word, var weights, var isPrefix) -> {
        sink.writeByte(VALUE);
        sink.writeByte(weights);
        sink.writeByte(isPrefix ? 1 : 0);
        sink.writeString(word);
        sink.writeByte(0);
      }
      case Not(var operand) -> {
        sink.writeByte(OPERATOR);
        sink.writeByte(NOT_CODE);
        write(operand, sink);
      }
      case Binary(var operator, var left, var right, var distance) -> {
        sink.writeByte(OPERATOR);
        sink.writeByte(operator.code);
        if (operator == Operator.PHRASE) {
          sink.writeByte(distance >>> 8);
          sink.writeByte(distance);
        }
        write(right, sink);
        write(left, sink);
      }
    }
  }

  /** Reads the form in memory. */
  public static TsQuery read(byte[] bytes, int offset, int length) {
    return read(new Reader(bytes, offset, offset + length, false));
  }

  /** Refuses what a client has sent if its text could not be read again. */
  static void checkSent(byte[] bytes, int offset, int length) {
    var _ = read(new Reader(bytes, offset, offset + length, true));
  }

  private static TsQuery read(Reader reader) {
    int size = 0;
    for (int i = 0; i < 4; i++) {
      size = size << 8 | reader.next();
    }
    Node root = size == 0 ? null : reader.node(0);
    if (reader.at != reader.end) {
      throw malformed();
    }
    return new TsQuery(root);
  }

  private static OrreryException malformed() {
    return invalid("invalid size of tsquery");
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_BINARY_REPRESENTATION, "%s", message);
  }

  private static final class Reader {

    private final byte[] bytes;
    private final int end;
    private final boolean isSent;
    private int at;

    Reader(byte[] bytes, int start, int end, boolean isSent) {
      this.isSent = isSent;
      this.bytes = bytes;
      this.at = start;
      this.end = end;
    }

    private int next() {
      if (at >= end) {
        throw malformed();
      }
      return bytes[at++] & 0xff;
    }

    private Node node(int depth) {
      if (depth > DEPTH_MAX) {
        throw OrreryException.tooDeep();
      }
      if (next() == VALUE) {
        int weights = next();
        if (weights > ALL_WEIGHTS) {
          throw invalid("invalid tsquery: invalid weight bitmap");
        }
        boolean isPrefix = next() != 0;
        int start = at;
        while (next() != 0) {
          // The word ends at a zero byte.
        }
        if (isSent) {
          CharacterTypes.checkUtf8(bytes, start, at - start - 1);
          if (at - start == 1) {
            throw invalid("invalid tsquery: empty operand");
          }
        }
        var word = new String(bytes, start, at - start - 1, StandardCharsets.UTF_8);
        return new Word(word, weights, isPrefix);
      }
      int code = next();
      if (code == NOT_CODE) {
        return new Not(node(depth + 1));
      }
      Operator operator = Operator.of(code);
      int distance = operator == Operator.PHRASE ? next() << 8 | next() : 0;
      if (isSent && distance > Lexeme.POSITION_MAX + 1) {
        throw invalid("invalid tsquery: distance out of range");
      }
      Node right = node(depth + 1);
      return new Binary(operator, node(depth + 1), right, distance);
    }
  }

  /** The text form, with as few parentheses as PostgreSQL writes. */
  @Override
  public String toString() {
    var text = new StringBuilder();
    if (root != null) {
      print(root, 0, false, text);
    }
    return text.toString();
  }

  private static void print(Node node, int around, boolean isRightOfPhrase, StringBuilder text) {
    if (node instanceof Word word) {
      print(word, text);
      return;
    }
    int priority = node instanceof Binary binary ? binary.operator().priority() : 4;
    boolean isPhrase = node instanceof Binary binary && binary.operator() == Operator.PHRASE;
    boolean hasParentheses = priority < around || (isPhrase && isRightOfPhrase);
    text.append(hasParentheses ? "( " : "");
    switch (node) {
      case Not(var operand) -> {
        text.append('!');
        print(operand, priority, false, text);
      }
      case Binary(var operator, var left, var right, var distance) -> {
        print(left, priority, false, text);
        text.append(
            switch (operator) {
              case AND -> " & ";
              case OR -> " | ";
              case PHRASE -> distance == 1 ? " <-> " : " <" + distance + "> ";
            });
        print(right, priority, isPhrase, text);
      }
      case Word _ -> throw new IllegalArgumentException("a word has no operator");
    }
    text.append(hasParentheses ? " )" : "");
  }

  private static void print(Word word, StringBuilder text) {
    TsVector.quote(word.word(), text);
    if (word.weights() != 0 || word.isPrefix()) {
      text.append(':').append(word.isPrefix() ? "*" : "");
      for (int weight = 3; weight >= 0; weight--) {
        if ((word.weights() >> weight & 1) != 0) {
          text.append(Lexeme.Position.WEIGHTS.charAt(weight));
        }
      }
    }
  }
}
