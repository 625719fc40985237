package org.orrery.data.type;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;

/**
 * Reads array literals: optional bounds {@code [l:u]…=}, then nested braces. One object reads one
 * text.
 */
final class ArrayParser {

  /** The length of an element that is NULL. */
  private static final int NULL = -1;

  private final byte[] text;
  private final int first;
  private final int end;
  private final int[] sizes = new int[ArrayValue.DIMENSIONS_MAX];
  private final boolean hasNulls;
  private final char delimiter;

  /** The elements without their quotes and escapes, one after the other. */
  private final byte[] contents;

  private int written;
  private int[] lengths = new int[16];
  private int elementCount;
  private int depthMax;
  private int start;
  private int at;

  private ArrayParser(byte[] text, int offset, int length, boolean hasNulls, char delimiter) {
    this.text = text;
    this.first = offset;
    this.end = offset + length;
    this.hasNulls = hasNulls;
    this.delimiter = delimiter;
    this.contents = new byte[length];
    this.start = offset;
    this.at = offset;
    Arrays.fill(sizes, -1);
  }

  /**
   * The array that a literal in UTF-8 means.
   *
   * @throws OrreryException {@code 22P02}, {@code 2202E}, {@code 54000} or an element's error
   */
  static ArrayValue parse(
      byte[] text,
      int offset,
      int length,
      SqlType elementType,
      int typmod,
      FormatSettings settings) {
    return new ArrayParser(
            text, offset, length, settings.arrayNulls(), ArrayCodec.delimiter(elementType))
        .run(elementType, typmod, settings);
  }

  private ArrayValue run(SqlType elementType, int typmod, FormatSettings settings) {
    List<int[]> bounds = bounds();
    if (peek() != '{') {
      throw bounds.isEmpty()
          ? malformed("Array value must start with \"{\" or dimension information.")
          : malformed("Array contents must start with \"{\".");
    }
    start = at;
    depthMax = depth();
    brace(0);
    skipSpaces();
    if (at < end) {
      throw malformed("Junk after closing right brace.");
    }
    if (elementCount == 0) {
      if (!bounds.isEmpty()) {
        throw dimensionMismatch();
      }
      return ArrayValue.empty(elementType);
    }
    int[] lowerBounds = new int[depthMax];
    Arrays.fill(lowerBounds, 1);
    if (!bounds.isEmpty()) {
      checkBounds(bounds, lowerBounds);
    }
    Vector values = Vector.allocate(elementType.kind(), elementCount);
    TypeCodec codec = elementType.codec();
    for (int i = 0, from = 0; i < elementCount; i++) {
      if (lengths[i] == NULL) {
        values.setNull(i);
      } else {
        codec.parseText(contents, from, lengths[i], typmod, settings, values, i);
        from += lengths[i];
      }
    }
    return new ArrayValue(elementType, Arrays.copyOf(sizes, depthMax), lowerBounds, values);
  }

  private void checkBounds(List<int[]> bounds, int[] lowerBounds) {
    boolean isMatch = bounds.size() == depthMax;
    for (int i = 0; isMatch && i < depthMax; i++) {
      int[] bound = bounds.get(i);
      isMatch = bound[1] - bound[0] + 1 == sizes[i];
      lowerBounds[i] = bound[0];
    }
    if (!isMatch) {
      throw dimensionMismatch();
    }
  }

  private OrreryException malformed(String detail) {
    return OrreryException.of(
            SqlState.INVALID_TEXT_REPRESENTATION,
            "malformed array literal: \"%s\"",
            ByteArrays.string(text, start, end - start))
        .withDetail(detail);
  }

  private List<int[]> bounds() {
    var bounds = new ArrayList<int[]>();
    skipSpaces();
    while (peek() == '[') {
      if (bounds.size() == ArrayValue.DIMENSIONS_MAX) {
        throw ArrayValue.tooManyDimensions(bounds.size() + 1);
      }
      at++;
      int given = bound();
      int lower = 1;
      int upper = given;
      if (peek() == ':') {
        at++;
        lower = given;
        upper = bound();
      }
      if (peek() != ']') {
        throw malformed("Missing \"]\" after array dimensions.");
      }
      at++;
      if (upper < lower) {
        throw OrreryException.of(
            SqlState.ARRAY_SUBSCRIPT_ERROR, "upper bound cannot be less than lower bound");
      }
      bounds.add(new int[] {lower, upper});
      skipSpaces();
    }
    if (!bounds.isEmpty()) {
      if (peek() != '=') {
        throw malformed("Missing \"=\" after array dimensions.");
      }
      at++;
      skipSpaces();
    }
    return bounds;
  }

  private int bound() {
    int start = at;
    if (peek() == '-' || peek() == '+') {
      at++;
    }
    while (Ascii.isDigit(peek())) {
      at++;
    }
    String digits = ByteArrays.string(text, start, at - start);
    if (digits.isEmpty()) {
      throw malformed("\"[\" must introduce explicitly-specified array dimensions.");
    }
    if (!Ascii.isDigit(digits.charAt(digits.length() - 1))) {
      throw malformed("Missing \"]\" after array dimensions.");
    }
    try {
      return Integer.parseInt(digits);
    } catch (NumberFormatException e) {
      throw OrreryException.of(
              SqlState.PROGRAM_LIMIT_EXCEEDED, "array bound is out of integer range: %s", digits)
          .causedBy(e);
    }
  }

  /** Counts the braces that open before the first element. */
  private int depth() {
    int depth = 0;
    for (int i = at; i < end; i++) {
      byte c = text[i];
      if (c == '{') {
        depth++;
      } else if (!Ascii.isSpace(c)) {
        break;
      }
    }
    if (depth > ArrayValue.DIMENSIONS_MAX) {
      throw ArrayValue.tooManyDimensions(depth);
    }
    return depth;
  }

  private void brace(int level) {
    at++;
    int count = 0;
    skipSpaces();
    if (peek() == '}') {
      if (level > 0) {
        throw malformed("Unexpected \"}\" character.");
      }
      at++;
      setSize(level, 0);
      return;
    }
    while (true) {
      skipSpaces();
      if (level + 1 < depthMax) {
        if (peek() != '{') {
          throw at == end ? endOfInput() : unexpectedElement();
        }
        brace(level + 1);
      } else {
        element();
      }
      count++;
      skipSpaces();
      char c = peek();
      if (c == '}') {
        at++;
        setSize(level, count);
        return;
      }
      if (c != delimiter) {
        throw at == end ? endOfInput() : junk(c);
      }
      at++;
    }
  }

  private OrreryException unexpectedElement() {
    char c = peek();
    return c == '}' || c == delimiter
        ? malformed("Unexpected \"" + c + "\" character.")
        : malformed("Unexpected array element.");
  }

  private OrreryException dimensionMismatch() {
    // Known only after the contents were counted, so the whole literal is shown.
    start = first;
    return malformed("Specified array dimensions do not match array contents.");
  }

  private OrreryException junk(char c) {
    return c == '\\' || c == '{'
        ? malformed("Unexpected \"" + c + "\" character.")
        : malformed("Unexpected array element.");
  }

  private OrreryException endOfInput() {
    return malformed("Unexpected end of input.");
  }

  private void setSize(int level, int count) {
    if (sizes[level] >= 0 && sizes[level] != count) {
      throw malformed("Multidimensional arrays must have sub-arrays with matching dimensions.");
    }
    sizes[level] = count;
  }

  private void element() {
    ArrayValue.checkCount(elementCount + 1L);
    char c = peek();
    if (at == end) {
      throw endOfInput();
    }
    if (c == '{' || c == '}' || c == delimiter) {
      throw malformed("Unexpected \"" + c + "\" character.");
    }
    int length = c == '"' ? quoted() : bare();
    if (elementCount == lengths.length) {
      lengths = Arrays.copyOf(lengths, 2 * elementCount);
    }
    lengths[elementCount++] = length;
  }

  /** Adds an element in quotes to the contents, and returns its length. */
  private int quoted() {
    int from = written;
    at++;
    for (byte c = take(); c != '"'; c = take()) {
      contents[written++] = c == '\\' ? take() : c;
    }
    skipSpaces();
    if (at < end && peek() != delimiter && peek() != '}') {
      throw junk(peek());
    }
    return written - from;
  }

  /** The same for an element without quotes. Blanks at its end do not belong to it. */
  private int bare() {
    int from = written;
    copyPlain();
    int kept = written;
    boolean hasEscape = false;
    for (byte c = take(); c != delimiter && c != '}'; c = take()) {
      if (c == '{' || c == '"') {
        throw junk((char) c);
      }
      hasEscape |= c == '\\';
      contents[written++] = c == '\\' ? take() : c;
      kept = Ascii.isSpace(c) ? kept : written;
    }
    at--;
    boolean isNull =
        hasNulls && !hasEscape && Ascii.equalsIgnoreCase(contents, from, kept - from, "null");
    written = isNull ? from : kept;
    return isNull ? NULL : kept - from;
  }

  /** Adds the next bytes to the contents while they can have no special meaning, as digits. */
  private void copyPlain() {
    int next = at;
    int to = written;
    for (; next < end && isPlain(text[next]); next++) {
      contents[to++] = text[next];
    }
    at = next;
    written = to;
  }

  private static boolean isPlain(byte c) {
    return (c >= '-' && c <= '9') || (c >= 'a' && c <= 'z');
  }

  private void skipSpaces() {
    while (Ascii.isSpace(peek())) {
      at++;
    }
  }

  private byte take() {
    if (at == end) {
      throw endOfInput();
    }
    return text[at++];
  }

  private char peek() {
    return at < end ? (char) (text[at] & 0xff) : 0;
  }
}
