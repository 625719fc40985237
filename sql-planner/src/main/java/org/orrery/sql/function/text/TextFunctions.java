package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.bytesAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.function.IntUnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.text.CharacterTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** String functions that work on characters; positions count code points from 1. */
public final class TextFunctions {

  /** Characters that {@code repeat}, {@code lpad} and the like may make. */
  private static final int LENGTH_MAX = (1 << 30) - 1;

  private TextFunctions() {}

  public static void bind(Bindings to) {
    bindLengths(to);
    bindCases(to);
    TextParts.bind(to);
    bindPadding(to);
    bindReplacements(to);
    bindCodes(to);
    bindConcatenation(to);
  }

  private static void bindConcatenation(Bindings to) {
    to.scalar(
        Kernels.rows(
            (_, a, row, result) -> {
              var left = (BytesVector) a[0];
              var right = (BytesVector) a[1];
              int leftLength = left.lengths()[row];
              int rightLength = right.lengths()[row];
              byte[] joined = new byte[leftLength + rightLength];
              System.arraycopy(left.data(), left.offsets()[row], joined, 0, leftLength);
              System.arraycopy(right.data(), right.offsets()[row], joined, leftLength, rightLength);
              ((BytesVector) result).setBytes(row, joined, 0, joined.length);
            }),
        "textcat(text,text)",
        "byteacat(bytea,bytea)");
  }

  private static void bindLengths(Bindings to) {
    ScalarKernel characters =
        Kernels.toLong(
            (_, a, row) -> {
              var text = (BytesVector) a[0];
              return CharacterTypes.characters(
                  text.data(), text.offsets()[row], text.lengths()[row]);
            });
    to.scalar(
        characters, "textlen(text)", "length(text)", "char_length(text)", "character_length(text)");
    ScalarKernel trimmed =
        Kernels.toLong((_, a, row) -> codePoints(stripBlanks(textAt(a, 0, row))));
    to.scalar(trimmed, "length(bpchar)", "char_length(bpchar)", "character_length(bpchar)");
    ScalarKernel bytes = Kernels.toLong((_, a, row) -> ((BytesVector) a[0]).lengths()[row]);
    to.scalar(
        bytes,
        "octet_length(text)",
        "octet_length(bpchar)",
        "octet_length(bytea)",
        "length(bytea)");
    to.scalar(
        Kernels.toLong((_, a, row) -> 8L * ((BytesVector) a[0]).lengths()[row]),
        "bit_length(text)",
        "bit_length(bytea)");
  }

  private static int codePoints(String text) {
    return text.codePointCount(0, text.length());
  }

  public static String stripBlanks(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(0, end);
  }

  private static void bindCases(Bindings to) {
    to.scalar(
        Kernels.rows((_, a, row, result) -> mapCase(a[0], row, false, result)), "lower(text)");
    to.scalar(Kernels.rows((_, a, row, result) -> mapCase(a[0], row, true, result)), "upper(text)");
    to.scalar(Kernels.toText((_, a, row) -> capitalise(textAt(a, 0, row))), "initcap(text)");
  }

  /** Changes the letters of ASCII in a copy; only other texts become strings. */
  private static void mapCase(Vector source, int row, boolean isUpper, Vector target) {
    var texts = (BytesVector) source;
    var result = (BytesVector) target;
    result.setBytes(row, texts.data(), texts.offsets()[row], texts.lengths()[row]);
    byte[] data = result.data();
    int first = isUpper ? 'a' : 'A';
    for (int at = result.offsets()[row], end = at + result.lengths()[row]; at < end; at++) {
      if (data[at] < 0) {
        result.setString(row, mapCase(texts.getString(row), isUpper));
        return;
      }
      if (data[at] >= first && data[at] <= first + ('z' - 'a')) {
        data[at] = (byte) (data[at] ^ ('a' - 'A'));
      }
    }
  }

  /** Maps one character to one, as C libraries do (ß stays ß). */
  private static String mapCase(String text, boolean isUpper) {
    var mapped = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c ->
                mapped.appendCodePoint(
                    isUpper ? Character.toUpperCase(c) : Character.toLowerCase(c)));
    return mapped.toString();
  }

  private static String capitalise(String text) {
    var result = new StringBuilder(text.length());
    boolean isInside = false;
    for (int at = 0; at < text.length(); ) {
      int c = text.codePointAt(at);
      result.appendCodePoint(isInside ? Character.toLowerCase(c) : Character.toUpperCase(c));
      isInside = Character.isLetterOrDigit(c);
      at += Character.charCount(c);
    }
    return result.toString();
  }

  private static String firstCharacters(String text, int count) {
    return text.substring(0, text.offsetByCodePoints(0, count));
  }

  private static void bindPadding(Bindings to) {
    to.scalar(
        Kernels.toText((_, a, row) -> pad(textAt(a, 0, row), intAt(a, 1, row), " ", true)),
        "lpad(text,int4)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> pad(textAt(a, 0, row), intAt(a, 1, row), textAt(a, 2, row), true)),
        "lpad(text,int4,text)");
    to.scalar(
        Kernels.toText((_, a, row) -> pad(textAt(a, 0, row), intAt(a, 1, row), " ", false)),
        "rpad(text,int4)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> pad(textAt(a, 0, row), intAt(a, 1, row), textAt(a, 2, row), false)),
        "rpad(text,int4,text)");
  }

  private static String pad(String text, int length, String fill, boolean isLeft) {
    int wanted = Math.max(0, length);
    checkLength(wanted);
    int present = codePoints(text);
    if (wanted <= present || fill.isEmpty()) {
      return firstCharacters(text, Math.min(wanted, present));
    }
    int missing = wanted - present;
    int fillLength = codePoints(fill);
    // Two bytes a character, and the padding exists on its own before.
    return HeapGuard.allocate(
        4L * wanted,
        () -> {
          String padding =
              fill.repeat(missing / fillLength) + firstCharacters(fill, missing % fillLength);
          return isLeft ? padding + text : text + padding;
        });
  }

  private static void checkLength(long length) {
    if (length > LENGTH_MAX) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "requested length too large");
    }
  }

  private static void bindReplacements(Bindings to) {
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              String from = textAt(a, 1, row);
              String text = textAt(a, 0, row);
              return from.isEmpty() ? text : replace(text, from, textAt(a, 2, row));
            }),
        "replace(text,text,text)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> translate(textAt(a, 0, row), textAt(a, 1, row), textAt(a, 2, row))),
        "translate(text,text,text)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              String text = textAt(a, 0, row);
              int times = Math.max(0, intAt(a, 1, row));
              long length = (long) text.length() * times;
              checkLength(length);
              return HeapGuard.allocate(2 * length, () -> text.repeat(times));
            }),
        "repeat(text,int4)");
    to.scalar(
        Kernels.toText((_, a, row) -> new StringBuilder(textAt(a, 0, row)).reverse().toString()),
        "reverse(text)");
  }

  private static String replace(String text, String from, String target) {
    long length = text.length();
    for (int at = text.indexOf(from); at >= 0; at = text.indexOf(from, at + from.length())) {
      length += target.length() - from.length();
    }
    checkLength(length);
    return HeapGuard.allocate(2 * length, () -> text.replace(from, target));
  }

  static String translate(String text, String from, String target) {
    return translate(text, from, target, IntUnaryOperator.identity());
  }

  /** {@code translate}, which folds each character of the text before it looks for it. */
  public static String translate(String text, String from, String target, IntUnaryOperator fold) {
    int[] sources = from.codePoints().toArray();
    int[] targets = target.codePoints().toArray();
    var result = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            c -> {
              int folded = fold.applyAsInt(c);
              int index = 0;
              while (index < sources.length && sources[index] != folded) {
                index++;
              }
              if (index == sources.length) {
                result.appendCodePoint(c);
              } else if (index < targets.length) {
                result.appendCodePoint(targets[index]);
              }
            });
    return result.toString();
  }

  private static void bindCodes(Bindings to) {
    to.scalar(Kernels.toText((_, a, row) -> character(intAt(a, 0, row))), "chr(int4)");
    to.scalar(Kernels.toText((_, a, row) -> Integer.toHexString(intAt(a, 0, row))), "to_hex(int4)");
    to.scalar(Kernels.toText((_, a, row) -> Long.toHexString(longAt(a, 0, row))), "to_hex(int8)");
    to.scalar(
        Kernels.toText((_, a, row) -> Encodings.digest("MD5", bytesAt(a, 0, row))),
        "md5(text)",
        "md5(bytea)");
    to.scalar(
        Quoting.withNames((_, a, row) -> QuotedNames.of(textAt(a, 0, row))), "quote_ident(text)");
    to.scalar(
        Kernels.toText((_, a, row) -> Quoting.literal(textAt(a, 0, row))), "quote_literal(text)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> a[0].isNull(row) ? "NULL" : Quoting.literal(textAt(a, 0, row))),
        "quote_nullable(text)");
    to.scalar(
        Kernels.toText((_, a, row) -> Encodings.encode(bytesAt(a, 0, row), textAt(a, 1, row))),
        "encode(bytea,text)");
    to.scalar(
        Kernels.rows(
            (_, a, row, result) ->
                result.set(row, Encodings.decode(textAt(a, 0, row), textAt(a, 1, row)))),
        "decode(text,text)");
    for (String size : new String[] {"224", "256", "384", "512"}) {
      to.scalar(
          Kernels.rows(
              (_, a, row, result) ->
                  result.set(row, Encodings.hash("SHA-" + size, bytesAt(a, 0, row)))),
          "sha" + size + "(bytea)");
    }
  }

  private static String character(int code) {
    if (code == 0) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "null character not permitted");
    }
    if (code < 0) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "character number must be positive");
    }
    boolean isSurrogate = code >= 0xd800 && code < 0xe000;
    if (isSurrogate || !Character.isValidCodePoint(code)) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          isSurrogate
              ? "requested character not valid for encoding: %d"
              : "requested character too large for encoding: %d",
          code);
    }
    return Character.toString(code);
  }
}
