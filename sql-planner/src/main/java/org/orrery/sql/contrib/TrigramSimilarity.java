package org.orrery.sql.contrib;

import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.kernel.CancelCheck;

/**
 * How much alike the two texts of a row are by their {@link TextTrigrams}. Serves the rows of one
 * batch. Thread: one.
 *
 * @see <a href="https://www.postgresql.org/docs/15/pgtrgm.html">PostgreSQL, F.35</a>
 */
final class TrigramSimilarity {

  private final TextTrigrams first = new TextTrigrams();
  private final TextTrigrams second = new TextTrigrams();

  /** For each place in the second text the number of its group, and whether the first has it. */
  private int[] numbers = new int[0];

  private boolean[] isWanted = new boolean[0];

  /** For each number the beginning of the last part in which it was met. */
  private int[] seenFrom = new int[0];

  /** Turns to the texts of a row. */
  TrigramSimilarity of(Vector firsts, Vector seconds, int row) {
    first.read((BytesVector) firsts, row);
    second.read((BytesVector) seconds, row);
    return this;
  }

  private static float share(int common, int first, int second) {
    int all = first + second - common;
    return all == 0 ? 0 : (float) common / all;
  }

  /** How much of the trigrams of both texts is common to them: from 0 to 1. */
  float ofWhole() {
    return share(first.countCommon(second), first.distinctCount(), second.distinctCount());
  }

  /**
   * The greatest similarity of the first text with a part of the second.
   *
   * @param isStrict whether the part consists of whole words
   */
  float ofPart(boolean isStrict, CancelCheck cancel) {
    if (first.countCommon(second) == 0) {
      return 0;
    }
    number();
    int wanted = first.distinctCount();
    float best = 0;
    for (int from = 0; from < second.count(); from++) {
      // The best part begins and ends with something that is common.
      if (isStrict ? !second.isBorder(from) : !isWanted[from]) {
        continue;
      }
      cancel.after(second.count() - from);
      int seen = 0;
      int common = 0;
      for (int to = from; to < second.count(); to++) {
        if (seenFrom[numbers[to]] != from) {
          seenFrom[numbers[to]] = from;
          seen++;
          common += isWanted[to] ? 1 : 0;
        }
        if (!isStrict || second.isBorder(to + 1)) {
          best = Math.max(best, share(common, wanted, seen));
        }
        if ((float) wanted / seen <= best) {
          // Even with all of them the part would have too much beside.
          break;
        }
      }
    }
    return best;
  }

  private void number() {
    if (numbers.length < second.count()) {
      numbers = new int[Math.max(second.count(), 2 * numbers.length)];
      isWanted = new boolean[numbers.length];
      seenFrom = new int[numbers.length];
    }
    for (int place = 0; place < second.count(); place++) {
      numbers[place] = second.numberOf(second.at(place));
      isWanted[place] = first.numberOf(second.at(place)) >= 0;
      seenFrom[place] = -1;
    }
  }
}
