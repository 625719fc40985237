package org.orrery.storage.chunk.index;

import java.util.ArrayDeque;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.ByteWords;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.storage.hot.SeriesDictionary;
import org.orrery.storage.kernel.RadixSort;

/**
 * Ranks the strings of a column. Each different string is sorted once, by radix, a few bytes at a
 * time: a table may have a million series with names or UUIDs. One use, one thread.
 */
final class TextRanks {
  private final SeriesDictionary distinct = new SeriesDictionary();

  /** The dictionary of the last coded block, and for each of its codes ours plus one. */
  private @Nullable Dictionary theirs;

  private int[] ours = {};

  /** The entries {@code [from, to)}, which agree in their first bytes. */
  private record Tied(int from, int to, int agreedBytes) {}

  private TextRanks() {}

  /** For each row the number of lesser different strings; -1 for NULL. */
  static long[] of(ColumnOrder.Column column, int rowCount) {
    var texts = new TextRanks();
    var ranks = new long[rowCount];
    var block = new BytesVector(Math.min(Batch.ROWS_MAX, rowCount));
    for (int from = 0; from < rowCount; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rowCount - from);
      column.read(from, count, block);
      texts.number(block, count, ranks, from);
    }
    texts.distinct.publish();
    int[] sorted = sorted(texts.distinct.dictionary());
    var rankOf = new int[sorted.length];
    for (int i = 0; i < sorted.length; i++) {
      rankOf[sorted[i]] = i;
    }
    for (int row = 0; row < rowCount; row++) {
      ranks[row] = ranks[row] < 0 ? -1 : rankOf[(int) ranks[row]];
    }
    return ranks;
  }

  @SuppressWarnings("ReferenceEquality") // Codes belong to one object.
  private void number(BytesVector block, int count, long[] target, int at) {
    int[] codes = block.codes();
    Dictionary dictionary = block.dictionary();
    if (codes == null || dictionary == null || dictionary.size() > target.length) {
      distinct.codesOf(block, count, target, at);
      return;
    }
    if (dictionary != theirs) {
      theirs = dictionary;
      ours = new int[dictionary.size()];
    }
    for (int i = 0; i < count; i++) {
      if (!block.isNull(i) && ours[codes[i]] == 0) {
        ours[codes[i]] = 1 + distinct.codeOf(block.data(), block.offsets()[i], block.lengths()[i]);
      }
      target[at + i] = block.isNull(i) ? -1 : ours[codes[i]] - 1;
    }
  }

  /** The codes of different strings, in the order of the strings. */
  private static int[] sorted(Dictionary values) {
    int[] offsets = values.offsets();
    int[] codes = IntStream.range(0, values.size()).toArray();
    var ranks = new long[codes.length];
    var radix = new RadixSort(codes, ranks);
    var open = new ArrayDeque<Tied>();
    for (var tied = new Tied(0, codes.length, 0); tied != null; tied = open.pollLast()) {
      for (int i = tied.from; i < tied.to; i++) {
        int start = offsets[codes[i]] + tied.agreedBytes;
        ranks[i] = ByteWords.rank(values.data(), start, offsets[codes[i] + 1] - start);
      }
      radix.sort(tied.from, tied.to);
      for (int from = tied.from, to = from; from < tied.to; from = to) {
        while (to < tied.to && ranks[to] == ranks[from]) {
          to++;
        }
        if (to - from > 1) {
          open.add(new Tied(from, to, tied.agreedBytes + ByteWords.RANKED_BYTES));
        }
      }
    }
    return codes;
  }
}
