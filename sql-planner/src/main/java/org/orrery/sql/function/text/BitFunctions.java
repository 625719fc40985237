package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.function.IntBinaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Functions of {@code bit} and {@code varbit}, which are texts of zeros and ones in memory. */
public final class BitFunctions {

  private BitFunctions() {}

  public static void bind(Bindings to) {
    bindOperators(to);
    bindLengths(to);
    bindParts(to);
    bindCasts(to);
  }

  /** The longest that a string of bits can be declared. */
  private static final int BITS_MAX = 83_886_080;

  private static void bindOperators(Bindings to) {
    combination(to, "bitand", (a, b) -> a & b, "AND");
    combination(to, "bitor", (a, b) -> a | b, "OR");
    combination(to, "bitxor", (a, b) -> a ^ b, "XOR");
    to.scalar(
        Kernels.rewriting(
            (bits, from, end, sink) -> {
              for (int at = from; at < end; at++) {
                sink.writeByte(bits[at] == '0' ? '1' : '0');
              }
            }),
        "bitnot(bit)");
    to.scalar(
        Kernels.toText((_, a, row) -> shifted(textAt(a, 0, row), intAt(a, 1, row))),
        "bitshiftleft(bit,int4)");
    to.scalar(
        Kernels.toText((_, a, row) -> shifted(textAt(a, 0, row), -intAt(a, 1, row))),
        "bitshiftright(bit,int4)");
    to.scalar(
        Kernels.toText((_, a, row) -> textAt(a, 0, row) + textAt(a, 1, row)),
        "bitcat(varbit,varbit)");
  }

  private static void combination(
      Bindings to, String name, IntBinaryOperator operator, String verb) {
    to.scalar(
        Kernels.toText(
            (_, a, row) -> combined(textAt(a, 0, row), textAt(a, 1, row), operator, verb)),
        name + "(bit,bit)");
  }

  /** Combines two strings of the same length bit by bit. */
  public static String combined(String a, String b, IntBinaryOperator operator, String verb) {
    if (a.length() != b.length()) {
      throw OrreryException.of(
          SqlState.STRING_DATA_LENGTH_MISMATCH, "cannot %s bit strings of different sizes", verb);
    }
    var result = new StringBuilder(a.length());
    for (int i = 0; i < a.length(); i++) {
      result.append((char) ('0' + operator.applyAsInt(a.charAt(i) - '0', b.charAt(i) - '0')));
    }
    return result.toString();
  }

  /** Shifted to the left, or to the right by a negative number; as long as before. */
  private static String shifted(String bits, int by) {
    int length = bits.length();
    int distance = (int) Math.min(Math.abs((long) by), length);
    String zeros = "0".repeat(distance);
    return by >= 0
        ? bits.substring(distance) + zeros
        : zeros + bits.substring(0, length - distance);
  }

  private static void bindLengths(Bindings to) {
    to.scalar(
        Kernels.toLong((_, a, row) -> textAt(a, 0, row).length()),
        "length(bit)",
        "bit_length(bit)");
    to.scalar(
        Kernels.toLong((_, a, row) -> (textAt(a, 0, row).length() + 7) / 8), "octet_length(bit)");
    to.scalar(
        Kernels.toLong((_, a, row) -> textAt(a, 0, row).chars().filter(c -> c == '1').count()),
        "bit_count(bit)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              byte[] bits = Kernels.bytesAt(a, 0, row);
              byte[] part = Kernels.bytesAt(a, 1, row);
              return bits.length == 0
                  ? 0
                  : ByteSearch.find(bits, 0, bits.length, part, 0, part.length) + 1L;
            }),
        "position(bit,bit)");
  }

  private static void bindParts(Bindings to) {
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              String bits = textAt(a, 0, row);
              return bits.charAt(index(bits, intAt(a, 1, row))) == '1' ? 1 : 0;
            }),
        "get_bit(bit,int4)");
    to.scalar(
        Kernels.toText(
            (_, a, row) -> {
              var bits = new StringBuilder(textAt(a, 0, row));
              int bit = intAt(a, 2, row);
              int at = index(bits, intAt(a, 1, row));
              if (bit != 0 && bit != 1) {
                throw Errors.invalidParameter("new bit must be 0 or 1");
              }
              bits.setCharAt(at, (char) ('0' + bit));
              return bits.toString();
            }),
        "set_bit(bit,int4,int4)");
  }

  private static int index(CharSequence bits, int at) {
    if (at < 0 || at >= bits.length()) {
      throw OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          "bit index %d out of valid range (0..%d)",
          at,
          bits.length() - 1);
    }
    return at;
  }

  private static void bindCasts(Bindings to) {
    for (boolean isVarying : new boolean[] {false, true}) {
      String type = isVarying ? "varbit" : "bit";
      to.scalar(
          Kernels.toText(
              (_, a, row) ->
                  fitted(textAt(a, 0, row), intAt(a, 1, row), boolAt(a, 2, row), isVarying)),
          type + "(" + type + ",int4,bool)");
    }
    to.scalar(
        Kernels.toText((_, a, row) -> ofNumber(longAt(a, 0, row), intAt(a, 1, row))),
        "bit(int4,int4)",
        "bit(int8,int4)");
    to.scalar(Kernels.toLong((_, a, row) -> (int) number(textAt(a, 0, row), 32)), "int4(bit)");
    to.scalar(Kernels.toLong((_, a, row) -> number(textAt(a, 0, row), 64)), "int8(bit)");
  }

  /** Makes a string fit a length: explicit casts cut it and fill it with zeros, others refuse. */
  private static String fitted(String bits, int length, boolean isExplicit, boolean isVarying) {
    int present = bits.length();
    if (length <= 0 || length > BITS_MAX || present == length || (isVarying && present < length)) {
      return bits;
    }
    if (!isExplicit) {
      throw isVarying
          ? OrreryException.of(
              SqlState.STRING_DATA_RIGHT_TRUNCATION_22001,
              "bit string too long for type bit varying(%d)",
              length)
          : OrreryException.of(
              SqlState.STRING_DATA_LENGTH_MISMATCH,
              "bit string length %d does not match type bit(%d)",
              present,
              length);
    }
    return present > length ? bits.substring(0, length) : bits + "0".repeat(length - present);
  }

  /** The lowest bits of a number; a cast without a length is to one bit. */
  private static String ofNumber(long value, int typmod) {
    var bits = new StringBuilder();
    for (int bit = typmod <= 0 || typmod > BITS_MAX ? 0 : typmod - 1; bit >= 0; bit--) {
      bits.append((char) ('0' + (value >> Math.min(bit, 63) & 1)));
    }
    return bits.toString();
  }

  private static long number(String bits, int size) {
    if (bits.length() > size) {
      throw Errors.outOfRange(size == 32 ? "integer" : "bigint");
    }
    return bits.isEmpty() ? 0 : Long.parseUnsignedLong(bits, 2);
  }
}
