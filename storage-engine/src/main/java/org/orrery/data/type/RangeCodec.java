package org.orrery.data.type;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.data.ByteArrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.TypeCodec;
import org.orrery.data.form.Typmods;

/** Ranges such as {@code [1,10)} and multiranges such as <code>{[1,3),[5,6)}</code>. */
final class RangeCodec implements TypeCodec {

  private final SqlType subtype;
  private final boolean isMulti;
  private final boolean isBuiltIn;

  /**
   * A codec.
   *
   * @param subtype type of the bounds
   * @param isMulti whether values are multiranges
   * @param isBuiltIn whether the type is not a user's
   */
  RangeCodec(SqlType subtype, boolean isMulti, boolean isBuiltIn) {
    this.isBuiltIn = isBuiltIn;
    this.subtype = subtype;
    this.isMulti = isMulti;
  }

  @Override
  public void parseText(
      byte[] text,
      int offset,
      int length,
      int typmod,
      FormatSettings settings,
      Vector target,
      int row) {
    var reader = new Reader(ByteArrays.string(text, offset, length), settings);
    store(isMulti ? reader.ranges() : List.of(reader.only()), target, row);
  }

  private void store(List<RangeValue> given, Vector target, int row) {
    List<RangeValue> ranges = Each.mapped(given, each -> each.canonical(subtype, isBuiltIn));
    if (isMulti) {
      RangeValue.storeAll(subtype, ranges, target, row);
    } else {
      ranges.getFirst().store(subtype, target, row);
    }
  }

  @Override
  public void formatText(Vector source, int row, FormatSettings settings, ByteSink sink) {
    if (!isMulti) {
      format(RangeValue.read(subtype, source, row), settings, sink);
      return;
    }
    sink.writeByte('{');
    List<RangeValue> ranges = RangeValue.readAll(subtype, source, row);
    for (int i = 0; i < ranges.size(); i++) {
      if (i > 0) {
        sink.writeByte(',');
      }
      format(ranges.get(i), settings, sink);
    }
    sink.writeByte('}');
  }

  private void format(RangeValue range, FormatSettings settings, ByteSink sink) {
    if (range.isEmpty()) {
      sink.writeString("empty");
      return;
    }
    sink.writeByte(range.lower().isInclusive() ? '[' : '(');
    format(range.lower().value(), settings, sink);
    sink.writeByte(',');
    format(range.upper().value(), settings, sink);
    sink.writeByte(range.upper().isInclusive() ? ']' : ')');
  }

  private void format(@Nullable Object bound, FormatSettings settings, ByteSink sink) {
    if (bound == null) {
      return;
    }
    Vector value = Vector.of(subtype.kind(), bound);
    var text = new ByteSink(32);
    subtype.codec().formatText(value, 0, settings, text);
    byte[] plain = text.array();
    boolean isQuoted = text.length() == 0;
    for (int i = 0; i < text.length() && !isQuoted; i++) {
      isQuoted = "\"\\()[],".indexOf(plain[i]) >= 0 || Ascii.isSpace(plain[i]);
    }
    if (!isQuoted) {
      sink.writeBytes(plain, 0, text.length());
      return;
    }
    sink.writeByte('"');
    for (int i = 0; i < text.length(); i++) {
      if (plain[i] == '"' || plain[i] == '\\') {
        sink.writeByte(plain[i]);
      }
      sink.writeByte(plain[i]);
    }
    sink.writeByte('"');
  }

  @Override
  public void parseBinary(
      byte[] bytes, int offset, int length, int typmod, Vector target, int row) {
    store(
        isMulti
            ? RangeValue.readAll(subtype, bytes, offset, length, true)
            : List.of(RangeValue.read(subtype, bytes, offset, length, true)),
        target,
        row);
  }

  @Override
  public void formatBinary(Vector source, int row, ByteSink sink) {
    ((BytesVector) source).writeTo(row, sink);
  }

  /** Takes the text form apart. */
  private final class Reader {

    private final String text;
    private final FormatSettings settings;
    private int at;

    Reader(String text, FormatSettings settings) {
      this.text = text;
      this.settings = settings;
    }

    private OrreryException malformed(String detail) {
      return OrreryException.of(
              SqlState.INVALID_TEXT_REPRESENTATION,
              "malformed %s literal: \"%s\"",
              isMulti ? "multirange" : "range",
              text)
          .withDetail(detail);
    }

    private void skipBlanks() {
      while (at < text.length() && Ascii.isSpace(text.charAt(at))) {
        at++;
      }
    }

    private boolean accept(char c) {
      boolean isThere = at < text.length() && text.charAt(at) == c;
      at += isThere ? 1 : 0;
      return isThere;
    }

    RangeValue only() {
      Supplier<RangeValue> range = range();
      skipBlanks();
      if (at < text.length()) {
        throw malformed(
            Character.isLetter(text.strip().charAt(0))
                ? "Junk after \"empty\" key word."
                : "Junk after right parenthesis or bracket.");
      }
      return range.get();
    }

    List<RangeValue> ranges() {
      var ranges = new ArrayList<RangeValue>();
      skipBlanks();
      if (!accept('{')) {
        throw malformed("Missing left brace.");
      }
      skipBlanks();
      while (!accept('}')) {
        if (!ranges.isEmpty() && !accept(',')) {
          throw malformed(
              at == text.length()
                  ? "Unexpected end of input."
                  : "Expected comma or end of multirange.");
        }
        skipBlanks();
        if (at == text.length()) {
          throw malformed("Unexpected end of input.");
        }
        ranges.add(member());
        HeapGuard.listed(ranges.size());
        skipBlanks();
      }
      skipBlanks();
      if (at < text.length()) {
        throw malformed("Junk after closing right brace.");
      }
      return ranges;
    }

    /**
     * A range of a multirange: its end is found first, so its faults are reported as a range's
     * faults.
     */
    private RangeValue member() {
      int start = at;
      if (!accept('[') && !accept('(')) {
        return range().get();
      }
      boolean isQuoted = false;
      for (; at < text.length(); at++) {
        char c = text.charAt(at);
        if (c == '\\') {
          at++;
        } else if (c == '"') {
          isQuoted = !isQuoted;
        } else if (!isQuoted && (c == ']' || c == ')')) {
          return new RangeCodec(subtype, false, isBuiltIn)
              .new Reader(text.substring(start, ++at), settings)
              .only();
        }
      }
      throw malformed("Unexpected end of input.");
    }

    /** Reads a range. Its bounds become values later, since faults of the syntax come first. */
    private Supplier<RangeValue> range() {
      skipBlanks();
      if (text.regionMatches(true, at, "empty", 0, 5)) {
        at += 5;
        return () -> RangeValue.EMPTY;
      }
      boolean hasLower = accept('[');
      if (!hasLower && !accept('(')) {
        throw malformed(isMulti ? "Expected range start." : "Missing left parenthesis or bracket.");
      }
      String lower = bound();
      if (!accept(',')) {
        throw malformed("Missing comma after lower bound.");
      }
      String upper = bound();
      boolean hasUpper = accept(']');
      if (!hasUpper && !accept(')')) {
        throw malformed("Too many commas.");
      }
      return () ->
          RangeValue.unchanged(
              subtype, value(lower), hasLower, value(upper), hasUpper, settings.isStored());
    }

    private @Nullable String bound() {
      if (at < text.length() && ",)]".indexOf(text.charAt(at)) >= 0) {
        return null;
      }
      var value = new StringBuilder();
      boolean isQuoted = false;
      while (true) {
        if (at == text.length()) {
          throw malformed("Unexpected end of input.");
        }
        char c = text.charAt(at);
        if (!isQuoted && (c == ',' || c == ')' || c == ']')) {
          break;
        }
        at++;
        if (c == '\\') {
          if (at == text.length()) {
            throw malformed("Unexpected end of input.");
          }
          value.append(text.charAt(at++));
        } else if (c != '"') {
          value.append(c);
        } else if (isQuoted && accept('"')) {
          value.append('"');
        } else {
          isQuoted = !isQuoted;
        }
      }
      return value.toString();
    }

    private @Nullable Object value(@Nullable String bound) {
      if (bound == null) {
        return null;
      }
      byte[] bytes = bound.getBytes(StandardCharsets.UTF_8);
      Vector parsed = Vector.allocate(subtype.kind(), 1);
      subtype.codec().parseText(bytes, 0, bytes.length, Typmods.NONE, settings, parsed, 0);
      return Objects.requireNonNull(parsed.get(0));
    }
  }
}
