package org.orrery.sql.exec.fragment;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.sql.function.StateTransfer;

/**
 * Writes the states of accumulators. An array of numbers begins with a width in bytes: 0 when one
 * number stands for all, as for counts and unused parts of sums. {@link StateReader} reads them.
 */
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
    long first = count == 0 ? 0 : numbers[0];
    long differences = 0;
    long upperHalves = 0;
    for (int i = 0; i < count; i++) {
      differences |= numbers[i] ^ first;
      upperHalves |= numbers[i] ^ (int) numbers[i];
    }
    int width = differences == 0 ? 0 : upperHalves == 0 ? Integer.BYTES : Long.BYTES;
    ByteSink sink = values.sink();
    sink.writeByte(width);
    if (width == 0) {
      sink.writeLong(first);
      return;
    }
    for (int i = 0; i < count; i++) {
      if (width == Integer.BYTES) {
        sink.writeInt((int) numbers[i]);
      } else {
        sink.writeLong(numbers[i]);
      }
    }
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
