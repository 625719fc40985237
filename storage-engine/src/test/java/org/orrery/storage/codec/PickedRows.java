package org.orrery.storage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

/** Compares rows that are picked from a block with the whole block. */
final class PickedRows {

  private PickedRows() {}

  static void assertSame(
      ColumnDecoder decoder, MemorySegment block, Vector whole, RandomGenerator random) {
    int rows = whole.capacity();
    int start = random.nextInt(rows);
    int[][] choices = {
      {0},
      {rows - 1},
      IntStream.range(start, Math.min(rows, start + 16)).toArray(),
      random.ints(random.nextInt(1, 20), 0, rows).distinct().sorted().toArray()
    };
    for (int[] wanted : choices) {
      Vector picked = Vector.allocate(whole.kind(), rows);
      decoder.open(block, 0, block.byteSize());
      boolean areFirst = decoder.pick(new RowSelection(wanted, wanted.length), picked);
      assertThat(
              IntStream.range(0, wanted.length)
                  .mapToObj(i -> text(picked, areFirst ? i : wanted[i])))
          .containsExactlyElementsOf(
              IntStream.of(wanted).mapToObj(row -> text(whole, row)).toList());
    }
  }

  private static String text(Vector values, int row) {
    return values.get(row) instanceof byte[] bytes
        ? Arrays.toString(bytes)
        : SampleSeries.exactly(values, row);
  }
}
