package org.orrery.sql.exec.fragment;

import java.nio.ByteBuffer;
import org.orrery.data.ByteSink;

/**
 * Arrays of longs on their way to the leader, who knows their lengths. Counts, buckets, ids and
 * unused parts of sums are a few runs of equal steps.
 *
 * <pre>
 * u8 0, runs: i32 length, i64 first number, i64 step
 * u8 4, an i32 for each number
 * u8 8, an i64 for each number
 * </pre>
 */
final class PortableNumbers {
  private static final int RUNS = 0;

  /** From this many numbers a run on average, runs are shorter than any array. */
  private static final int RUN_NUMBERS_MIN = 8;

  private PortableNumbers() {}

  static void write(long[] numbers, int count, ByteSink sink) {
    int start = sink.length();
    if (writeRuns(numbers, count, sink)) {
      return;
    }
    sink.truncate(start);
    long upperHalves = 0;
    for (int i = 0; i < count; i++) {
      upperHalves |= numbers[i] ^ (int) numbers[i];
    }
    sink.writeByte(upperHalves == 0 ? Integer.BYTES : Long.BYTES);
    for (int i = 0; i < count; i++) {
      if (upperHalves == 0) {
        sink.writeInt((int) numbers[i]);
      } else {
        sink.writeLong(numbers[i]);
      }
    }
  }

  /** Stops with false where the runs so far prove short. */
  private static boolean writeRuns(long[] numbers, int count, ByteSink sink) {
    sink.writeByte(RUNS);
    int end = 0;
    for (int runs = 0; end < count; runs++) {
      if (runs > RUN_NUMBERS_MIN + end / RUN_NUMBERS_MIN) {
        return false;
      }
      int first = end++;
      long step = end < count ? numbers[end] - numbers[first] : 0;
      while (end < count && numbers[end] - numbers[end - 1] == step) {
        end++;
      }
      sink.writeInt(end - first);
      sink.writeLong(numbers[first]);
      sink.writeLong(step);
    }
    return true;
  }

  static void read(ByteBuffer source, long[] numbers, int count) {
    int width = source.get();
    if (width != RUNS) {
      for (int i = 0; i < count; i++) {
        numbers[i] = width == Integer.BYTES ? source.getInt() : source.getLong();
      }
      return;
    }
    for (int at = 0; at < count; ) {
      int end = at + source.getInt();
      long number = source.getLong();
      for (long step = source.getLong(); at < end; number += step) {
        numbers[at++] = number;
      }
    }
  }
}
