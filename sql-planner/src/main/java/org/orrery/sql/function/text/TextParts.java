package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.intAt;

import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.CodePoints;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.CancelCheck;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/**
 * Functions that find, cut, pad or replace a part of a text or of a string of bits. They work on
 * the bytes of UTF-8, and read no further than they must. Positions count characters from 1.
 */
final class TextParts {

  private static final byte[] BLANK = {' '};

  private TextParts() {}

  static void bind(Bindings to) {
    to.scalar(
        Kernels.rows((_, a, row, result) -> substring(a, row, result)),
        "substr(text,int4)",
        "substr(text,int4,int4)",
        "substring(text,int4)",
        "substring(text,int4,int4)",
        "substring(bit,int4)",
        "substring(bit,int4,int4)");
    to.scalar(Kernels.rows((_, a, row, result) -> left(a, row, result)), "left(text,int4)");
    to.scalar(Kernels.rows((_, a, row, result) -> right(a, row, result)), "right(text,int4)");
    to.scalar(
        Kernels.toLong((_, a, row) -> position(a, row)),
        "strpos(text,text)",
        "position(text,text)");
    to.scalar(Kernels.test((_, a, row) -> startsWith(a, row)), "starts_with(text,text)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> splitPart(a, row, result)),
        "split_part(text,text,int4)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> overlay(a, row, result)),
        "overlay(text,text,int4)",
        "overlay(text,text,int4,int4)",
        "overlay(bit,bit,int4)",
        "overlay(bit,bit,int4,int4)");
    to.scalar(Kernels.toLong((_, a, row) -> firstCode(a[0], row)), "ascii(text)");
    to.scalar(trimming(true, true), "btrim(text)", "btrim(text,text)");
    to.scalar(trimming(true, false), "ltrim(text)", "ltrim(text,text)");
    to.scalar(trimming(false, true), "rtrim(text)", "rtrim(text,text)");
    to.scalar(padding(true), "lpad(text,int4)", "lpad(text,int4,text)");
    to.scalar(padding(false), "rpad(text,int4)", "rpad(text,int4,text)");
    to.scalar(
        Kernels.toBytes((_, a, row, sink) -> replace(a, row, sink)), "replace(text,text,text)");
  }

  private static boolean replace(Vector[] a, int row, ByteSink sink) {
    byte[] text = data(a[0]);
    int from = begin(a[0], row);
    int end = end(a[0], row);
    int step = length(a[1], row);
    long growth = (long) length(a[2], row) - step;
    if (growth > 0) {
      growth *= ByteSearch.count(text, from, end, data(a[1]), begin(a[1], row), step);
    }
    reserve(end - from + Math.max(0, growth), sink);
    for (int at = step == 0 ? -1 : find(a, row, from); at >= 0; at = find(a, row, from)) {
      sink.writeBytes(text, from, at - from);
      ((BytesVector) a[2]).writeTo(row, sink);
      from = at + step;
    }
    sink.writeBytes(text, from, end - from);
    return true;
  }

  private static ScalarKernel padding(boolean isLeft) {
    return Kernels.toBytes(
        (_, a, row, sink) -> {
          int wanted = Math.max(0, intAt(a, 1, row));
          TextFunctions.checkLength(wanted);
          int from = begin(a[0], row);
          int kept = skip(a[0], row, from, wanted) - from;
          int missing = wanted - CharacterTypes.characters(data(a[0]), from, kept);
          byte[] fill = a.length > 2 ? Kernels.bytesAt(a, 2, row) : BLANK;
          int characters = Math.max(1, CharacterTypes.characters(fill, 0, fill.length));
          long padding =
              (long) (missing / characters) * fill.length
                  + CharacterTypes.prefixLength(fill, 0, fill.length, missing % characters);
          reserve(kept + padding, sink);
          sink.writeBytes(data(a[0]), from, isLeft ? 0 : kept);
          for (int i = 0, at = 0; i < padding; i++, at = at + 1 == fill.length ? 0 : at + 1) {
            sink.writeByte(fill[at]);
          }
          sink.writeBytes(data(a[0]), from, isLeft ? kept : 0);
          return true;
        });
  }

  private static void reserve(long bytes, ByteSink sink) {
    TextFunctions.checkLength(bytes);
    sink.ensure((int) bytes);
  }

  private static void substring(Vector[] a, int row, Vector result) {
    int start = intAt(a, 1, row);
    int from = skip(a[0], row, begin(a[0], row), start - 1L);
    int to = end(a[0], row);
    if (a.length > 2) {
      int count = intAt(a, 2, row);
      if (count < 0) {
        throw Errors.negativeLength();
      }
      // Positions before the first count too.
      to = skip(a[0], row, from, count + Math.min(0, start - 1L));
    }
    copy(a[0], from, to, result, row);
  }

  private static void left(Vector[] a, int row, Vector result) {
    long count = intAt(a, 1, row);
    int from = begin(a[0], row);
    int to = count < 0 ? skipBack(a[0], row, -count) : skip(a[0], row, from, count);
    copy(a[0], from, to, result, row);
  }

  private static void right(Vector[] a, int row, Vector result) {
    long count = intAt(a, 1, row);
    int from = count < 0 ? skip(a[0], row, begin(a[0], row), -count) : skipBack(a[0], row, count);
    copy(a[0], from, end(a[0], row), result, row);
  }

  private static long position(Vector[] a, int row) {
    int from = begin(a[0], row);
    int at = find(a, row, from);
    return at < 0 ? 0 : CharacterTypes.characters(data(a[0]), from, at - from) + 1;
  }

  private static boolean startsWith(Vector[] a, int row) {
    int length = length(a[1], row);
    return length <= length(a[0], row)
        && ByteSearch.isAt(data(a[0]), begin(a[0], row), data(a[1]), begin(a[1], row), length);
  }

  private static void splitPart(Vector[] a, int row, Vector result) {
    int field = intAt(a, 2, row);
    if (field == 0) {
      throw Errors.invalidParameter("field position must not be zero");
    }
    int from = begin(a[0], row);
    int end = end(a[0], row);
    int step = length(a[1], row);
    if (step == 0) {
      copy(a[0], from, field == 1 || field == -1 ? end : from, result, row);
      return;
    }
    int before = field > 0 ? field - 1 : field + 1;
    if (field < 0) {
      // Separators are found from the left, also where they overlap.
      for (int at = find(a, row, from); at >= 0; at = find(a, row, at + step)) {
        before++;
      }
    }
    int to = find(a, row, from);
    for (; before > 0 && to >= 0; before--) {
      from = to + step;
      to = find(a, row, from);
    }
    copy(a[0], from, before != 0 ? from : to < 0 ? end : to, result, row);
  }

  private static void overlay(Vector[] a, int row, Vector result) {
    int start = intAt(a, 2, row);
    if (start <= 0) {
      throw Errors.negativeLength();
    }
    int put = length(a[1], row);
    long count =
        a.length > 3
            ? intAt(a, 3, row)
            : CharacterTypes.characters(data(a[1]), begin(a[1], row), put);
    if (start + count > Integer.MAX_VALUE) {
      throw Errors.outOfRange("integer");
    }
    int from = begin(a[0], row);
    int head = skip(a[0], row, from, start - 1) - from;
    int rest = skip(a[0], row, from, start - 1 + count);
    int tail = end(a[0], row) - rest;
    var target = (BytesVector) result;
    // Refuses a sum that is too large.
    target.makeRoom((long) head + put + tail);
    byte[] joined = new byte[head + put + tail];
    System.arraycopy(data(a[0]), from, joined, 0, head);
    System.arraycopy(data(a[1]), begin(a[1], row), joined, head, put);
    System.arraycopy(data(a[0]), rest, joined, head + put, tail);
    target.setBytes(row, joined, 0, joined.length);
  }

  private static long firstCode(Vector texts, int row) {
    if (length(texts, row) == 0) {
      return 0;
    }
    int from = begin(texts, row);
    return CodePoints.of(data(texts), from, skip(texts, row, from, 1));
  }

  private static ScalarKernel trimming(boolean isLeft, boolean isRight) {
    return Kernels.rows(
        (context, a, row, result) -> {
          var cancel = new CancelCheck(context);
          int listed = a.length == 1 ? 1 : length(a[1], row);
          int from = begin(a[0], row);
          int to = end(a[0], row);
          while (isLeft && from < to) {
            int next = skip(a[0], row, from, 1);
            if (!isTrimmed(a, row, from, next)) {
              break;
            }
            from = next;
            cancel.after(listed);
          }
          while (isRight && from < to) {
            int last = characterBefore(data(a[0]), from, to);
            if (!isTrimmed(a, row, last, to)) {
              break;
            }
            to = last;
            cancel.after(listed);
          }
          copy(a[0], from, to, result, row);
        });
  }

  /** Whether the second argument, or else a blank, has the character in {@code [from, to)}. */
  private static boolean isTrimmed(Vector[] a, int row, int from, int to) {
    byte[] text = data(a[0]);
    return a.length == 1
        ? text[from] == ' '
        : ByteSearch.find(data(a[1]), begin(a[1], row), end(a[1], row), text, from, to - from) >= 0;
  }

  /** Where the second argument first stands in the first from a place on, or -1. */
  private static int find(Vector[] a, int row, int from) {
    return ByteSearch.find(
        data(a[0]), from, end(a[0], row), data(a[1]), begin(a[1], row), length(a[1], row));
  }

  /** The place {@code count} characters behind another, or the text's end. */
  private static int skip(Vector texts, int row, int from, long count) {
    int characters = Math.clamp(count, 0, Integer.MAX_VALUE);
    return from
        + CharacterTypes.prefixLength(data(texts), from, end(texts, row) - from, characters);
  }

  /** The place {@code count} characters before a text's end, or its beginning. */
  private static int skipBack(Vector texts, int row, long count) {
    byte[] data = data(texts);
    int from = begin(texts, row);
    int at = end(texts, row);
    if (count >= at - from) {
      return from;
    }
    for (long left = count; left > 0 && at > from; left--) {
      at = characterBefore(data, from, at);
    }
    return at;
  }

  private static int characterBefore(byte[] data, int from, int place) {
    int at = place - 1;
    while (at > from && (data[at] & 0xc0) == 0x80) {
      at--;
    }
    return at;
  }

  private static void copy(Vector texts, int from, int to, Vector result, int row) {
    ((BytesVector) result).setBytes(row, data(texts), from, to - from);
  }

  private static byte[] data(Vector texts) {
    return ((BytesVector) texts).data();
  }

  private static int begin(Vector texts, int row) {
    return ((BytesVector) texts).offsets()[row];
  }

  private static int length(Vector texts, int row) {
    return ((BytesVector) texts).lengths()[row];
  }

  private static int end(Vector texts, int row) {
    return begin(texts, row) + length(texts, row);
  }
}
