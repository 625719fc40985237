package org.orrery.sql.exec.operator;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.HelpingThreads;

/**
 * Merges the results of many threads in pairs, on all threads. Where each has met most of the keys,
 * one thread would take longer to merge dozens of them than all took to read the rows.
 */
final class PairMerges {
  /** One thread merges so many parts. */
  private static final int PARTS_LEFT = 4;

  /** Parts of a smaller average size are merged before another thread has woken up. */
  private static final int SIZE_MIN = 256;

  /** A further round follows while the last has left this share of the keys or rows at most. */
  private static final double LEFT_SHARE_MAX = 0.9;

  private PairMerges() {}

  /**
   * Makes fewer parts, for as long as that makes them smaller. The first part stays the first.
   *
   * @param size counts a part's keys or rows
   * @param absorb adds its second part to the first, and frees the second; any thread
   */
  static <T> List<T> of(
      List<T> parts, ExecutionContext context, ToLongFunction<T> size, BiConsumer<T, T> absorb) {
    List<T> left = parts;
    long before = Long.MAX_VALUE;
    while (left.size() > PARTS_LEFT) {
      List<T> round = left;
      long now = round.stream().mapToLong(size).sum();
      if (now < (long) SIZE_MIN * round.size() || now > LEFT_SHARE_MAX * before) {
        break;
      }
      before = now;
      HelpingThreads.deal(
          context,
          round.size() / 2,
          () -> pair -> absorb.accept(round.get(2 * pair), round.get(2 * pair + 1)));
      left = IntStream.range(0, (round.size() + 1) / 2).mapToObj(i -> round.get(2 * i)).toList();
    }
    return left;
  }
}
