package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.bytesAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.function.IntUnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.QuotedNames;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.CodePoints;
import org.orrery.data.text.LetterCase;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.CancelCheck;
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
    TextSplitting.bind(to);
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
    to.scalar(Kernels.rewriting(LetterCase.LOWER::write), "lower(text)");
    to.scalar(Kernels.rewriting(LetterCase.UPPER::write), "upper(text)");
    to.scalar(Kernels.rewriting(TextFunctions::capitalise), "initcap(text)");
  }

  private static void capitalise(byte[] text, int from, int to, ByteSink sink) {
    boolean isInside = false;
    for (int at = from; at < to; ) {
      int next = CodePoints.after(text, at, to);
      int c = CodePoints.of(text, at, next);
      CodePoints.write((isInside ? LetterCase.LOWER : LetterCase.UPPER).of(c), sink);
      isInside = Character.isLetterOrDigit(c);
      at = next;
    }
  }

  static void checkLength(long length) {
    if (length > LENGTH_MAX) {
      throw OrreryException.of(SqlState.PROGRAM_LIMIT_EXCEEDED, "requested length too large");
    }
  }

  private static void bindReplacements(Bindings to) {
    to.scalar(
        Kernels.toBytes(
            (context, a, row, sink) -> {
              translate(
                  context,
                  bytesAt(a, 0, row),
                  bytesAt(a, 1, row),
                  bytesAt(a, 2, row),
                  IntUnaryOperator.identity(),
                  sink);
              return true;
            }),
        "translate(text,text,text)");
    to.scalar(Kernels.toBytes(TextFunctions::repeat), "repeat(text,int4)");
    to.scalar(
        Kernels.toText((_, a, row) -> new StringBuilder(textAt(a, 0, row)).reverse().toString()),
        "reverse(text)");
  }

  /** Appends {@code translate} of UTF-8, and folds each character before it looks for it. */
  public static void translate(
      EvaluationContext context,
      byte[] text,
      byte[] from,
      byte[] target,
      IntUnaryOperator fold,
      ByteSink sink) {
    int[] sources = CodePoints.all(from);
    int[] targets = CodePoints.all(target);
    var cancel = new CancelCheck(context);
    for (int at = 0; at < text.length; ) {
      int next = CodePoints.after(text, at, text.length);
      int c = CodePoints.of(text, at, next);
      int folded = fold.applyAsInt(c);
      int index = 0;
      while (index < sources.length && sources[index] != folded) {
        index++;
      }
      cancel.after(index);
      if (index == sources.length) {
        CodePoints.write(c, sink);
      } else if (index < targets.length) {
        CodePoints.write(targets[index], sink);
      }
      at = next;
    }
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
        Kernels.toBytes(
            (_, a, row, sink) -> {
              Encodings.encode(bytesAt(a, 0, row), textAt(a, 1, row), sink);
              return true;
            }),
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

  private static boolean repeat(EvaluationContext context, Vector[] a, int row, ByteSink sink) {
    var texts = (BytesVector) a[0];
    long length = (long) texts.lengths()[row] * Math.max(0, intAt(a, 1, row));
    checkLength(length);
    if (length > 0) {
      sink.ensure((int) length);
      texts.writeTo(row, sink);
    }
    while (sink.length() < length) {
      sink.writeBytes(sink.array(), 0, (int) Math.min(sink.length(), length - sink.length()));
    }
    return true;
  }
}
