package org.orrery.storage.chunk.container;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.hot.SeriesDictionary;

/**
 * Numbers keys of strings and exact numbers from 0 on, NULL being a value like others. Values that
 * are equal but look different, as 1.0 and 1.00, are different keys.
 */
public final class KeyNumbers {

  /** In the place of a numeric's scale, says that its text was numbered. */
  private static final int BY_TEXT = 0xff;

  private final Column[] columns;
  private final int valueCount;
  private final int[] numbers = new int[Batch.ROWS_MAX];

  KeyNumbers(FirstOf wanted) {
    columns = new Column[wanted.keys().size()];
    valueCount = wanted.valueCount();
    for (int i = 0; i < columns.length; i++) {
      columns[i] = new Column();
    }
  }

  /** Whether the keys can be numbered. */
  public static boolean areOf(TableSchema schema, FirstOf wanted) {
    for (int i = 0; i < wanted.valueCount(); i++) {
      PhysicalKind kind = schema.columns().get(wanted.keys().get(i)).kind();
      if (kind == PhysicalKind.DOUBLE || kind == PhysicalKind.INTERVAL) {
        return false;
      }
    }
    return true;
  }

  /**
   * The numbers of the keys in some rows of some columns, from index 0 on; valid until the next
   * call.
   */
  int[] of(List<Vector> keys, int from, int rowCount) {
    Arrays.fill(numbers, 0, rowCount, 0);
    for (int i = 0; i < columns.length; i++) {
      columns[i].number(keys.get(i), i < valueCount, from, rowCount, numbers);
    }
    return numbers;
  }

  /** The end of the equal numbers that begin at {@code from}; at most {@code to}. */
  static int runEnd(int[] numbers, int from, int to) {
    if (from + 1 == to || numbers[from] != numbers[from + 1]) {
      return from + 1;
    }
    int equal = Arrays.mismatch(numbers, from, to - 1, numbers, from + 1, to);
    return equal < 0 ? to : from + 1 + equal;
  }

  /** Numbers each pair of what the columns before have given and a value. */
  private static final class Column {
    private final SeriesDictionary strings = new SeriesDictionary();
    private long[] values = new long[64];

    /** Twice the number of the columns before, one more where the value is NULL. */
    private int[] prefixes = new int[64];

    /** The pair's number and one; 0 for none. */
    private int[] found = new int[64];

    private int count;

    void number(Vector vector, boolean isByValue, int from, int rowCount, int[] numbers) {
      int valueEnd = 0;
      for (int row = 0; row < rowCount; ) {
        boolean isNull = vector.isNull(from + row);
        int before = numbers[row];
        int number =
            number(
                2 * before + (isNull ? 1 : 0),
                isNull || !isByValue ? 0 : value(vector, from + row));
        if (valueEnd <= row) {
          valueEnd = sameEnd(vector, isByValue, from + row, from + rowCount) - from;
        }
        int end = runEnd(numbers, row, valueEnd);
        if (end == row + 1) {
          numbers[row] = number;
        } else {
          Arrays.fill(numbers, row, end, number);
        }
        row = end;
      }
    }

    /** The end of rows that count as the value at {@code from}. More such rows may follow. */
    private static int sameEnd(Vector vector, boolean isByValue, int from, int to) {
      if (vector.mayHaveNulls() || from + 1 == to) {
        return from + 1;
      }
      if (!isByValue) {
        return to;
      }
      if (vector instanceof LongVector longs && longs.getLong(from) == longs.getLong(from + 1)) {
        int equal = Arrays.mismatch(longs.values(), from, to - 1, longs.values(), from + 1, to);
        return equal < 0 ? to : from + 1 + equal;
      }
      int[] codes = vector instanceof BytesVector bytes ? bytes.codes() : null;
      return codes == null ? from + 1 : runEnd(codes, from, to);
    }

    private long value(Vector vector, int row) {
      return switch (vector) {
        case LongVector longs -> longs.getLong(row);
        case BytesVector bytes ->
            strings.codeOf(bytes.data(), bytes.offsets()[row], bytes.lengths()[row]);
        case NumericVector numerics -> value(numerics, row);
        default -> throw Invariant.broken("a key is a string or an exact number");
      };
    }

    /** The mantissa with the scale as its last byte if they fit, else the code of the text. */
    private long value(NumericVector numerics, int row) {
      long shifted = numerics.mantissas()[row] << Byte.SIZE;
      int scale = numerics.scales()[row];
      if (!numerics.isBig(row)
          && scale < BY_TEXT
          && shifted >> Byte.SIZE == numerics.mantissas()[row]) {
        return shifted | scale;
      }
      byte[] text = numerics.getNumeric(row).toString().getBytes(StandardCharsets.US_ASCII);
      return (long) strings.codeOf(text, 0, text.length) << Byte.SIZE | BY_TEXT;
    }

    private int number(int prefix, long value) {
      int slot = slot(prefix, value);
      if (found[slot] == 0) {
        values[slot] = value;
        prefixes[slot] = prefix;
        found[slot] = ++count;
        if (2 * count > values.length) {
          grow();
        }
        return count - 1;
      }
      return found[slot] - 1;
    }

    /** Where a pair is or would be. */
    private int slot(int prefix, long value) {
      long hash = (value * 31 + prefix) * 0x9E3779B97F4A7C15L;
      int mask = values.length - 1;
      int slot = (int) (hash >>> 32) & mask;
      while (found[slot] != 0 && (values[slot] != value || prefixes[slot] != prefix)) {
        slot = (slot + 1) & mask;
      }
      return slot;
    }

    private void grow() {
      long[] oldValues = values;
      int[] oldPrefixes = prefixes;
      int[] oldFound = found;
      values = new long[2 * oldValues.length];
      prefixes = new int[values.length];
      found = new int[values.length];
      for (int i = 0; i < oldFound.length; i++) {
        if (oldFound[i] != 0) {
          int slot = slot(oldPrefixes[i], oldValues[i]);
          values[slot] = oldValues[i];
          prefixes[slot] = oldPrefixes[i];
          found[slot] = oldFound[i];
        }
      }
    }
  }
}
