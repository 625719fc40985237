package org.orrery.sql.exec.fragment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
    ByteBuffer source = values.source();
    int width = source.get();
    if (width == 0) {
      Arrays.fill(numbers, 0, count, source.getLong());
      return numbers;
    }
    for (int i = 0; i < count; i++) {
      numbers[i] = width == Integer.BYTES ? source.getInt() : source.getLong();
    }
    return numbers;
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
