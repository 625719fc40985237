package org.orrery.sql.exec.fragment;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.rows.BatchBytes;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.StateTransfer;

/** Writes groups: their keys, and the states of accumulators. {@link StateReader} reads them. */
public record StateWriter(PortableWriter values, int groups) implements StateTransfer {
  @Override
  public boolean isReading() {
    return false;
  }

  @Override
  public void longs(long[] array) {
    write(array, groups);
  }

  @Override
  public void ints(int[] array) {
    write(Arrays.stream(array, 0, groups).asLongStream().toArray(), groups);
  }

  @Override
  public void flags(boolean[] array) {
    write(IntStream.range(0, groups).mapToLong(group -> array[group] ? 1 : 0).toArray(), groups);
  }

  @Override
  public void doubles(double[] array, int width) {
    var bits = new long[groups * width];
    for (int i = 0; i < bits.length; i++) {
      bits[i] = Double.doubleToRawLongBits(array[i]);
    }
    write(bits, bits.length);
  }

  private void write(long[] numbers, int count) {
    PortableNumbers.write(numbers, count, values.sink());
  }

  /** Writes the keys, a row for each group. */
  public void keys(RowStore keys) {
    ByteSink sink = values.sink();
    RowStore.Reader pages = keys.reader();
    for (Batch page = pages.next(); page != null; page = pages.next()) {
      for (Vector column : page.columns()) {
        if (column instanceof LongVector longs && !longs.mayHaveNulls()) {
          sink.writeByte(1);
          write(longs.values(), page.size());
        } else {
          sink.writeByte(0);
          BatchBytes.write(new Vector[] {column}, page.size(), sink);
        }
      }
    }
  }

  /** Writes any number of rows, as keys are written. */
  public void rows(RowStore rows) {
    values.sink().writeInt(rows.rowCount());
    keys(rows);
  }

  @Override
  public void objects(@Nullable Object[] array) {
    values.write(Arrays.asList(array).subList(0, groups));
  }

  @Override
  public int number(int value) {
    values.sink().writeInt(value);
    return value;
  }
}
