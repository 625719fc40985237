package org.orrery.sql.function.text;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.storage.kernel.RangeKernels;

/**
 * Finds the rows of a batch that may contain a word, so that a pattern is tried on these only. It
 * goes through all their bytes at once, by loops that become vector instructions, and compares
 * three bytes of the word without regard to ASCII's case.
 */
final class WordSieve {
  /** Shorter words are in too many texts. */
  static final int WORD_BYTES_MIN = 3;

  private static final int ROWS_MIN = 64;
  private static final int PIECE_BYTES = 2_048;

  /** A pattern reads one byte in the time in which the sieve reads more than so many. */
  private static final int SKIPPED_FACTOR = 4;

  private static final int CASE_BIT = 0x20;
  private static final int HIGH_BIT = 0x80;
  private static final byte[] UNMARKED = new byte[PIECE_BYTES];

  /**
   * The JIT uses vectors only if all arrays of a loop have one index, so these are shifted copies.
   */
  private final byte[] marks = new byte[PIECE_BYTES];

  private final byte[] middles = new byte[PIECE_BYTES];
  private final byte[] lasts = new byte[PIECE_BYTES];
  private final BytesVector texts;
  private final int[] rows;
  private final int count;
  private final boolean[] isCandidate;
  private final int foreignBit;

  private WordSieve(BytesVector texts, int[] rows, int count, boolean keepsForeign) {
    this.texts = texts;
    this.rows = rows;
    this.count = count;
    this.isCandidate = new boolean[count];
    this.foreignBit = keepsForeign ? HIGH_BIT : 0;
  }

  /**
   * What a pattern needs.
   *
   * @param oneOf each match contains one of these; none if nothing is known
   * @param keepsForeign whether characters beyond ASCII may stand for the letters of the words
   */
  record Words(List<byte[]> oneOf, boolean keepsForeign) {}

  /**
   * Runs a test of texts for the candidates alone. The text is its first argument.
   *
   * @param words what the other arguments of a row need
   * @param ifMissing the result for the other rows
   */
  static ScalarKernel before(
      ScalarKernel test, BiFunction<Vector[], Integer, Words> words, boolean ifMissing) {
    return (context, arguments, selection, count, result) -> {
      Words needed =
          count >= ROWS_MIN && suits(arguments, selection, count)
              ? words.apply(arguments, selection == null ? 0 : selection[0])
              : null;
      if (needed == null || needed.oneOf.isEmpty()) {
        test.evaluate(context, arguments, selection, count, result);
        return;
      }
      var rows = new int[count];
      RangeKernels.select(selection, 0, count, rows, 0);
      var sieve = new WordSieve((BytesVector) arguments[0], rows, count, needed.keepsForeign);
      needed.oneOf.forEach(sieve::search);
      test.evaluate(
          context, arguments, rows, sieve.keepCandidates((LongVector) result, ifMissing), result);
    };
  }

  /** Whether the texts lie one behind the other with few gaps, and all rows have one pattern. */
  private static boolean suits(Vector[] arguments, int @Nullable [] selection, int count) {
    int[] offsets = ((BytesVector) arguments[0]).offsets();
    int[] lengths = ((BytesVector) arguments[0]).lengths();
    int end = 0;
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (offsets[row] < end) {
        return false;
      }
      end = offsets[row] + lengths[row];
      bytes += lengths[row];
    }
    boolean suits = end - offsets[selection == null ? 0 : selection[0]] <= SKIPPED_FACTOR * bytes;
    for (int i = 1; suits && i < arguments.length; i++) {
      suits = Runs.isOne(arguments[i], selection, count);
    }
    return suits;
  }

  private void search(byte[] word) {
    int[] offsets = texts.offsets();
    int[] lengths = texts.lengths();
    int limit = offsets[rows[count - 1]] + lengths[rows[count - 1]] - word.length + 1;
    int index = 0;
    int found = 0;
    for (int at = offsets[rows[0]]; at < limit; ) {
      if (found > ROWS_MIN / 2 && found > index / 2) {
        Arrays.fill(isCandidate, index, count, true);
        return;
      }
      int piece = at;
      int size = Math.min(PIECE_BYTES, limit - at);
      mark(word, piece, size);
      while (at < piece + size) {
        int skipped = Arrays.mismatch(marks, at - piece, size, UNMARKED, at - piece, size);
        if (skipped < 0) {
          at = piece + size;
          break;
        }
        while (offsets[rows[index]] + lengths[rows[index]] <= at + skipped) {
          index++;
        }
        isCandidate[index] = true;
        found++;
        at = offsets[rows[index]] + lengths[rows[index]];
      }
    }
    // No word begins in the last bytes, but a foreign character may stand there.
    for (int i = count - 1; i >= 0 && offsets[rows[i]] + lengths[rows[i]] > limit; i--) {
      isCandidate[i] |= foreignBit != 0;
    }
  }

  private void mark(byte[] word, int from, int size) {
    int middle = word.length / 2;
    int last = word.length - 1;
    System.arraycopy(texts.data(), from, marks, 0, size);
    System.arraycopy(texts.data(), from + middle, middles, 0, size);
    System.arraycopy(texts.data(), from + last, lasts, 0, size);
    compare(word[0], word[middle], word[last], size);
  }

  private void compare(byte first, byte middle, byte last, int size) {
    for (int i = 0; i < size; i++) {
      int different = ((marks[i] ^ first) | (middles[i] ^ middle) | (lasts[i] ^ last)) & ~CASE_BIT;
      marks[i] = (byte) (((different - 1) & ~different & HIGH_BIT) | (marks[i] & foreignBit));
    }
  }

  /** Moves the candidates to the front of the rows, and returns their number. */
  private int keepCandidates(LongVector result, boolean ifMissing) {
    long[] values = result.values();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      values[rows[i]] = ifMissing ? 1 : 0;
      rows[kept] = rows[i];
      kept += isCandidate[i] ? 1 : 0;
    }
    return kept;
  }
}
