package org.orrery.pgwire.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;

/**
 * The DataRow fields of whole numbers from 0 to 9,999 in text format, which counts, ids and many
 * measurements are. Length and digits of each fit into one long, so a field is one store.
 */
final class SmallNumberFields {

  private static final int COUNT = 10_000;

  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** The number of digits in the high half; the digits begin the low half. */
  private static final long[] FIELDS = fields();

  private SmallNumberFields() {}

  private static long[] fields() {
    long[] fields = new long[COUNT];
    for (int number = 0; number < COUNT; number++) {
      long digit = '0' + number % 10L;
      long before = number < 10 ? 0 : fields[number / 10];
      int place = (int) (before >>> Integer.SIZE);
      fields[number] = before + (1L << Integer.SIZE) + (digit << (Byte.SIZE * (3 - place)));
    }
    return fields;
  }

  /** Writes a number's field; false, having written nothing, when the number is not small. */
  static boolean write(long number, ByteSink sink) {
    if (number < 0 || number >= COUNT) {
      return false;
    }
    long field = FIELDS[(int) number];
    sink.ensure(Long.BYTES);
    EIGHT_BYTES.set(sink.array(), sink.length(), field);
    sink.advance(Integer.BYTES + (int) (field >>> Integer.SIZE));
    return true;
  }

  /**
   * Writes a row's fields from one column on, as long as the columns are there and have small
   * numbers. Returns the first column that is not written.
   */
  static int write(int[] @Nullable [] columns, int first, int row, ByteSink sink) {
    sink.ensure(Long.BYTES * (columns.length - first));
    byte[] target = sink.array();
    int at = sink.length();
    int column = first;
    for (; column < columns.length; column++) {
      int[] numbers = columns[column];
      if (numbers == null || numbers[row] < 0 || numbers[row] >= COUNT) {
        break;
      }
      long field = FIELDS[numbers[row]];
      EIGHT_BYTES.set(target, at, field);
      at += Integer.BYTES + (int) (field >>> Integer.SIZE);
    }
    sink.advance(at - sink.length());
    return column;
  }

  /**
   * The same as for a long, for a floating-point number in its shortest form. Minus zero is not
   * small.
   */
  static boolean write(double number, ByteSink sink) {
    int whole = (int) number;
    return Double.doubleToRawLongBits(whole) == Double.doubleToRawLongBits(number)
        && write((long) whole, sink);
  }
}
