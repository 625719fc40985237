package org.orrery.data.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.orrery.data.ByteSink;
import org.orrery.data.form.Ascii;

/**
 * Rewrites JSON as jsonb's canonical text in one pass over its bytes. What is rare is left to
 * {@link JsonParser}, which defines the result and words the errors: faults, exponents, escapes
 * that change, very deep values and very wide objects.
 */
public final class JsonbText {

  /** Each level of objects out of order copies its text once more. */
  private static final int DEPTH_MAX = 32;

  /** A member out of order moves the places of those behind it. */
  private static final int MEMBERS_MAX = 1024;

  /** Far from what numeric cannot hold. */
  private static final int DIGITS_MAX = 1000;

  /** For each member: where it begins, where its key ends, and where it ends in the sink. */
  private static final int WIDTH = 3;

  private static final byte[][] WORDS = {ascii("true"), ascii("false"), ascii("null")};

  private final byte[] text;
  private final int end;
  private final ByteSink sink;
  private int at;

  /** The members of the open objects, those of each in the order of their keys. */
  private int[] members = new int[8 * WIDTH];

  private int membersEnd;

  private JsonbText(byte[] text, int from, int to, ByteSink sink) {
    this.text = text;
    this.at = from;
    this.end = to;
    this.sink = sink;
  }

  /**
   * The canonical text of the UTF-8 in {@code text[from … to)}.
   *
   * @throws org.orrery.base.error.OrreryException as {@link JsonParser#parse} does
   */
  public static ByteSink of(byte[] text, int from, int to) {
    var sink = new ByteSink(16);
    sink.ensure(to - from + 16);
    var pass = new JsonbText(text, from, to, sink);
    if (!pass.value(0) || pass.peek() >= 0) {
      sink.truncate(0);
      JsonParser.parse(new String(text, from, to - from, StandardCharsets.UTF_8)).write(sink);
    }
    return sink;
  }

  /** The next byte that is no blank, or -1 at the end. */
  private int peek() {
    while (at < end
        && (text[at] == ' ' || text[at] == '\n' || text[at] == '\r' || text[at] == '\t')) {
      at++;
    }
    return at < end ? text[at] & 0xff : -1;
  }

  /** Copies the next sign if it is this one, with the blank that jsonb has behind some. */
  private boolean sign(char sign) {
    if (peek() != sign) {
      return false;
    }
    at++;
    sink.writeByte(sign);
    if (sign == ',' || sign == ':') {
      sink.writeByte(' ');
    }
    return true;
  }

  private boolean value(int depth) {
    return switch (peek()) {
      case '{' -> depth < DEPTH_MAX && object(depth + 1);
      case '[' -> depth < DEPTH_MAX && array(depth + 1);
      case '"' -> string("\"\\bfnrt");
      case 't', 'f', 'n' -> word();
      default -> number();
    };
  }

  private boolean array(int depth) {
    sign('[');
    if (peek() != ']') {
      do {
        if (!value(depth)) {
          return false;
        }
      } while (sign(','));
    }
    return sign(']');
  }

  private boolean object(int depth) {
    sign('{');
    int first = membersEnd;
    int from = sink.length();
    boolean isInOrder = true;
    if (peek() != '}') {
      do {
        int start = sink.length();
        if (peek() != '"' || !string("") || membersEnd - first == MEMBERS_MAX * WIDTH) {
          return false;
        }
        int keyEnd = sink.length();
        if (!sign(':') || !value(depth)) {
          return false;
        }
        isInOrder &= place(first, start, keyEnd);
      } while (sign(','));
    }
    if (!isInOrder) {
      reorder(first, from);
    }
    membersEnd = first;
    return sign('}');
  }

  /** Notes the member just written, instead of an earlier one of its key; true if it comes last. */
  private boolean place(int first, int start, int keyEnd) {
    byte[] written = sink.array();
    int place = membersEnd;
    int order = 1;
    for (; place > first; place -= WIDTH) {
      int otherStart = members[place - WIDTH];
      int otherEnd = members[place - WIDTH + 1];
      order = (keyEnd - start) - (otherEnd - otherStart);
      if (order == 0) {
        order = Arrays.compareUnsigned(written, start, keyEnd, written, otherStart, otherEnd);
      }
      if (order >= 0) {
        break;
      }
    }
    if (order == 0) {
      place -= WIDTH;
    } else {
      if (membersEnd == members.length) {
        members = Arrays.copyOf(members, 2 * membersEnd);
      }
      System.arraycopy(members, place, members, place + WIDTH, membersEnd - place);
      membersEnd += WIDTH;
    }
    members[place] = start;
    members[place + 1] = keyEnd;
    members[place + 2] = sink.length();
    return order != 0 && place + WIDTH == membersEnd;
  }

  /** Writes an object's members again in their order, and moves them to where the first began. */
  private void reorder(int first, int from) {
    int copy = sink.length();
    sink.ensure(copy - from);
    byte[] written = sink.array();
    for (int member = first; member < membersEnd; member += WIDTH) {
      if (member > first) {
        sink.writeByte(',');
        sink.writeByte(' ');
      }
      sink.writeBytes(written, members[member], members[member + 2] - members[member]);
    }
    int length = sink.length() - copy;
    System.arraycopy(written, copy, written, from, length);
    sink.truncate(from + length);
  }

  /** Copies a string that has no other escapes than these. */
  private boolean string(String escapes) {
    for (int i = at + 1; i < end; i++) {
      byte c = text[i];
      if (c == '"') {
        return copy(i + 1);
      }
      if (c == '\\' ? ++i == end || escapes.indexOf(text[i]) < 0 : c >= 0 && c < ' ') {
        return false;
      }
    }
    return false;
  }

  private boolean word() {
    for (byte[] word : WORDS) {
      int to = at + word.length;
      if (word.length <= end - at && Arrays.equals(text, at, to, word, 0, word.length)) {
        return copy(to);
      }
    }
    return false;
  }

  /** Copies a number without an exponent, unless it is a zero with a minus. */
  private boolean number() {
    int first = has(at, '-') ? at + 1 : at;
    int to = digitsEnd(first);
    if (to == first || (text[first] == '0' && to > first + 1)) {
      return false;
    }
    if (has(to, '.') && digitsEnd(to + 1) > to + 1) {
      to = digitsEnd(to + 1);
    }
    return to - at < DIGITS_MAX && !(first > at && isZero(first, to)) && copy(to);
  }

  private boolean isZero(int from, int to) {
    for (int i = from; i < to; i++) {
      if (text[i] != '0' && text[i] != '.') {
        return false;
      }
    }
    return true;
  }

  private int digitsEnd(int from) {
    int to = from;
    while (to < end && Ascii.isDigit(text[to])) {
      to++;
    }
    return to;
  }

  private boolean has(int index, char c) {
    return index < end && text[index] == c;
  }

  private boolean copy(int to) {
    sink.writeBytes(text, at, to - at);
    at = to;
    return true;
  }

  private static byte[] ascii(String word) {
    return word.getBytes(StandardCharsets.US_ASCII);
  }
}
