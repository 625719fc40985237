package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.bytesAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.BitSet;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Functions of bytea: parts, bits and positions. */
public final class ByteFunctions {

  @FunctionalInterface
  private interface RowToBytes {
    byte[] apply(Vector[] arguments, int row);
  }

  private ByteFunctions() {}

  public static void bind(Bindings to) {
    bindParts(to);
    bindBits(to);
    Conversions.bind(to);
  }

  private static ScalarKernel bytes(RowToBytes function) {
    return Kernels.rows(
        (_, a, row, result) -> {
          byte[] value = function.apply(a, row);
          ((BytesVector) result).setBytes(row, value, 0, value.length);
        });
  }

  private static void bindParts(Bindings to) {
    to.scalar(
        bytes(
            (a, row) ->
                part((BytesVector) a[0], row, Math.max(1, intAt(a, 1, row)), Integer.MAX_VALUE)),
        "substr(bytea,int4)",
        "substring(bytea,int4)");
    to.scalar(
        bytes(
            (a, row) -> {
              if (intAt(a, 2, row) < 0) {
                throw Errors.negativeLength();
              }
              return part((BytesVector) a[0], row, intAt(a, 1, row), intAt(a, 2, row));
            }),
        "substr(bytea,int4,int4)",
        "substring(bytea,int4,int4)");
    to.scalar(
        Kernels.toLong((_, a, row) -> position(bytesAt(a, 0, row), bytesAt(a, 1, row))),
        "position(bytea,bytea)");
    to.scalar(
        bytes(
            (a, row) -> {
              byte[] replacement = bytesAt(a, 1, row);
              return overlay(bytesAt(a, 0, row), replacement, intAt(a, 2, row), replacement.length);
            }),
        "overlay(bytea,bytea,int4)");
    to.scalar(
        bytes(
            (a, row) ->
                overlay(
                    bytesAt(a, 0, row), bytesAt(a, 1, row), intAt(a, 2, row), intAt(a, 3, row))),
        "overlay(bytea,bytea,int4,int4)");
    to.scalar(
        bytes((a, row) -> trimmed(bytesAt(a, 0, row), bytesAt(a, 1, row), true, false)),
        "ltrim(bytea,bytea)");
    to.scalar(
        bytes((a, row) -> trimmed(bytesAt(a, 0, row), bytesAt(a, 1, row), false, true)),
        "rtrim(bytea,bytea)");
    to.scalar(
        bytes((a, row) -> trimmed(bytesAt(a, 0, row), bytesAt(a, 1, row), true, true)),
        "btrim(bytea,bytea)");
  }

  /** From a place counted from 1, cut at both ends of the value. */
  private static byte[] part(BytesVector values, int row, int from, int length) {
    int count = count(values.lengths()[row], from, length);
    return count == 0 ? new byte[0] : values.getBytes(row, Math.max(1, from) - 1, count);
  }

  private static byte[] part(byte[] bytes, int from, int length) {
    int count = count(bytes.length, from, length);
    int first = Math.max(1, from) - 1;
    return count == 0 ? new byte[0] : Arrays.copyOfRange(bytes, first, first + count);
  }

  /** How many of the places from {@code from} on, counted from 1, are in a string. */
  private static int count(int size, int from, int length) {
    return (int) Math.max(0, Math.min((long) from + length, size + 1L) - Math.max(1, from));
  }

  private static long position(byte[] bytes, byte[] wanted) {
    return ByteSearch.find(bytes, 0, bytes.length, wanted, 0, wanted.length) + 1L;
  }

  private static byte[] rest(byte[] bytes, int from) {
    return part(bytes, Math.max(1, from), Integer.MAX_VALUE);
  }

  private static byte[] overlay(byte[] bytes, byte[] replacement, int from, int length) {
    if (from <= 0) {
      throw Errors.negativeLength();
    }
    if ((long) from + length > Integer.MAX_VALUE) {
      throw OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "integer out of range");
    }
    var result = new ByteArrayOutputStream();
    result.writeBytes(part(bytes, 1, from - 1));
    result.writeBytes(replacement);
    result.writeBytes(rest(bytes, from + length));
    return result.toByteArray();
  }

  private static byte[] trimmed(byte[] bytes, byte[] set, boolean atStart, boolean atEnd) {
    var listed = new BitSet(1 << Byte.SIZE);
    for (byte each : set) {
      listed.set(each & 0xff);
    }
    int start = 0;
    int end = bytes.length;
    while (atStart && start < end && listed.get(bytes[start] & 0xff)) {
      start++;
    }
    while (atEnd && end > start && listed.get(bytes[end - 1] & 0xff)) {
      end--;
    }
    return Arrays.copyOfRange(bytes, start, end);
  }

  private static void bindBits(Bindings to) {
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              var values = (BytesVector) a[0];
              int at = index(intAt(a, 1, row), values.lengths()[row]);
              return values.data()[values.offsets()[row] + at] & 0xff;
            }),
        "get_byte(bytea,int4)");
    to.scalar(
        bytes(
            (a, row) -> {
              byte[] bytes = bytesAt(a, 0, row);
              bytes[index(intAt(a, 1, row), bytes.length)] = (byte) intAt(a, 2, row);
              return bytes;
            }),
        "set_byte(bytea,int4,int4)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              var values = (BytesVector) a[0];
              long bit = longAt(a, 1, row);
              int at = index(bit, values.lengths()[row] * 8L) / 8;
              return values.data()[values.offsets()[row] + at] >> (bit % 8) & 1;
            }),
        "get_bit(bytea,int8)");
    to.scalar(
        bytes(
            (a, row) -> {
              byte[] bytes = bytesAt(a, 0, row);
              long bit = longAt(a, 1, row);
              int at = index(bit, bytes.length * 8L) / 8;
              int value = intAt(a, 2, row);
              if (value != 0 && value != 1) {
                throw Errors.invalidParameter("new bit must be 0 or 1");
              }
              int mask = 1 << (bit % 8);
              bytes[at] = (byte) (value == 0 ? bytes[at] & ~mask : bytes[at] | mask);
              return bytes;
            }),
        "set_bit(bytea,int8,int4)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) -> {
              long count = 0;
              for (byte b : bytesAt(a, 0, row)) {
                count += Integer.bitCount(b & 0xff);
              }
              return count;
            }),
        "bit_count(bytea)");
  }

  private static int index(long given, long length) {
    if (given < 0 || given >= length) {
      throw OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "index %d out of valid range, 0..%d", given, length - 1);
    }
    return (int) given;
  }
}
