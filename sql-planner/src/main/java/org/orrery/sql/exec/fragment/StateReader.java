package org.orrery.sql.exec.fragment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.StateTransfer;

/** Reads what a {@link StateWriter} has written. */
public record StateReader(PortableReader values, int groups) implements StateTransfer {
  @Override
  public boolean isReading() {
    return true;
  }

  @Override
  public void longs(long[] array) {
    read(array, groups);
  }

  @Override
  public void ints(int[] array) {
    long[] numbers = read(new long[groups], groups);
    for (int i = 0; i < groups; i++) {
      array[i] = (int) numbers[i];
    }
  }

  @Override
  public void flags(boolean[] array) {
    long[] numbers = read(new long[groups], groups);
    for (int i = 0; i < groups; i++) {
      array[i] = numbers[i] != 0;
    }
  }

  @Override
  public void doubles(double[] array, int width) {
    long[] numbers = read(new long[groups * width], groups * width);
    for (int i = 0; i < numbers.length; i++) {
      array[i] = Double.longBitsToDouble(numbers[i]);
    }
  }

  @CanIgnoreReturnValue
  private long[] read(long[] numbers, int count) {
    PortableNumbers.read(values.source(), numbers, count);
    return numbers;
  }

  /** Appends the keys to a store. */
  public void keys(RowStore keys) {
    ByteBuffer source = values.source();
    for (int first = 0; first < groups; first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, groups - first);
      var columns = new Vector[keys.types().size()];
      for (int i = 0; i < columns.length; i++) {
        columns[i] =
            source.get() == 0
                ? BatchBytes.read(List.of(keys.types().get(i)), source).column(0)
                : new LongVector(read(new long[count], count));
      }
      keys.append(new Batch(columns, count));
    }
  }

  /** Reads what {@link StateWriter#rows} has written. */
  public RowStore rows(List<SqlType> types) {
    var rows = new RowStore(types);
    new StateReader(values, values.source().getInt()).keys(rows);
    return rows;
  }

  @Override
  public void objects(@Nullable Object[] array) {
    System.arraycopy(values.read(List.class).toArray(), 0, array, 0, groups);
  }

  @Override
  public int number(int value) {
    return values.source().getInt();
  }
}
