package org.orrery.sql.exec.rows;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.storage.kernel.NullKernels;

/**
 * One column of a complete {@link RowStore}, from which rows are copied in any order. Thread-safe.
 *
 * <p>Strings that are asked for again and again, as the names in a small table of a join are,
 * become a dictionary. From then on they are not copied, and operators work on their codes.
 */
public final class PagedColumn {

  private static final int PAGE_SHIFT = Integer.numberOfTrailingZeros(Batch.ROWS_MAX);
  private static final int POSITION_MASK = Batch.ROWS_MAX - 1;

  /** Strings become a dictionary once each row has been read so often, on average. */
  private static final int READS_BEFORE_CODES = 2;

  /** Codes cost time for each position of the target, so fewer rows than this part are copied. */
  private static final int SPARSE_DIVISOR = 16;

  /** The strings of fewer pages are in the processor's cache anyway. */
  private static final int CACHED_PAGES_MAX = 16;

  private final Vector[] pages;

  /** The pages' arrays of longs or doubles; a row is then one cache miss away, not three. */
  private final long[][] longs;

  private final double[][] doubles;
  private final int rowCount;

  /** The NULLs of all pages in one bitmap; null for none. */
  private final long @Nullable [] nulls;

  /**
   * Packed strings stay so until more rows are asked for than there are, which a sort never does.
   * Null without such strings.
   */
  private final @Nullable AtomicLong readsWhilePacked;

  private final AtomicLong readsBeforeCodes;
  private volatile @Nullable Coded coded;

  /** The strings as a dictionary, and each row's code. */
  record Coded(Dictionary dictionary, int[] codes) {}

  PagedColumn(Vector[] pages, int rowCount, @Nullable Coded coded) {
    this.coded = coded;
    this.pages = pages;
    this.rowCount = rowCount;
    this.nulls = pages.length == 1 ? pages[0].nulls() : nulls(pages);
    this.longs = new long[pages.length][];
    this.doubles = new double[pages.length][];
    boolean isAnyPacked = false;
    for (int i = 0; i < pages.length; i++) {
      if (pages[i] instanceof BytesVector page) {
        isAnyPacked |= page.hasPacked();
      } else if (pages[i] instanceof LongVector page) {
        longs[i] = page.values();
      } else if (pages[i] instanceof DoubleVector page) {
        doubles[i] = page.values();
      }
    }
    this.readsWhilePacked = isAnyPacked ? new AtomicLong(rowCount) : null;
    this.readsBeforeCodes = new AtomicLong((long) READS_BEFORE_CODES * rowCount + Batch.ROWS_MAX);
  }

  private static long @Nullable [] nulls(Vector[] pages) {
    long[] all = null;
    int words = Batch.ROWS_MAX / Long.SIZE;
    for (int page = 0; page < pages.length; page++) {
      long[] own = pages[page].nulls();
      if (own != null) {
        all = all == null ? new long[pages.length * words] : all;
        System.arraycopy(own, 0, all, page * words, Math.min(words, own.length));
      }
    }
    return all;
  }

  /**
   * Copies the first {@code count} of {@code rows} to a fresh or cleared vector.
   *
   * @param positions where each row goes, ascending; null for 0 to {@code count - 1}
   */
  public void copy(int[] rows, int @Nullable [] positions, int count, Vector target) {
    if (pages.length == 1 && positions == null && !(target instanceof BytesVector)) {
      VectorCopy.gather(pages[0], rows, 0, count, target, 0);
      return;
    }
    switch (target) {
      case LongVector into -> longs(rows, positions, count, into.values());
      case DoubleVector into -> doubles(rows, positions, count, into.values());
      case NumericVector numerics -> numerics(rows, positions, count, numerics);
      case BytesVector bytes -> bytes(rows, positions, count, bytes);
      default -> {
        for (int i = 0; i < count; i++) {
          target.copyFrom(
              page(rows[i]), rows[i] & POSITION_MASK, positions == null ? i : positions[i]);
        }
      }
    }
    for (int i = 0; nulls != null && i < count; i++) {
      if (NullKernels.bit(nulls, rows[i]) != 0) {
        target.setNull(positions == null ? i : positions[i]);
      }
    }
  }

  /**
   * Like {@link #copy}, and repeats each row up to the next position; the last up to {@code end}.
   */
  public void copyRuns(int[] rows, int[] positions, int count, int end, Vector target) {
    Coded known = target instanceof BytesVector ? coded(end - positions[0]) : null;
    if (known == null) {
      copy(rows, positions, count, target);
      VectorCopy.spread(target, positions, count, end);
      return;
    }
    var codes = new int[target.capacity()];
    for (int i = 0; i < count; i++) {
      int next = i + 1 < count ? positions[i + 1] : end;
      Runs.fill(codes, positions[i], next, known.codes()[rows[i]]);
      if (nulls != null && NullKernels.bit(nulls, rows[i]) != 0) {
        target.setNull(positions[i]);
        Runs.repeat(target, positions[i], next);
      }
    }
    ((BytesVector) target).setCodes(known.dictionary(), codes, end);
  }

  private Vector page(int row) {
    return pages[row >>> PAGE_SHIFT];
  }

  private void longs(int[] rows, int @Nullable [] positions, int count, long[] target) {
    for (int i = 0; i < count; i++) {
      target[positions == null ? i : positions[i]] =
          longs[rows[i] >>> PAGE_SHIFT][rows[i] & POSITION_MASK];
    }
  }

  private void doubles(int[] rows, int @Nullable [] positions, int count, double[] target) {
    for (int i = 0; i < count; i++) {
      target[positions == null ? i : positions[i]] =
          doubles[rows[i] >>> PAGE_SHIFT][rows[i] & POSITION_MASK];
    }
  }

  private void numerics(int[] rows, int @Nullable [] positions, int count, NumericVector target) {
    for (int i = 0; i < count; i++) {
      var page = (NumericVector) page(rows[i]);
      int from = rows[i] & POSITION_MASK;
      int to = positions == null ? i : positions[i];
      if (page.isBig(from)) {
        target.setNumeric(to, page.getNumeric(from));
      } else {
        target.setSmall(to, page.mantissas()[from], page.scales()[from]);
      }
    }
  }

  private void bytes(int[] rows, int @Nullable [] positions, int count, BytesVector target) {
    int extent = positions == null || count == 0 ? count : positions[count - 1] + 1;
    Coded known = count == 0 || count * SPARSE_DIVISOR < extent ? null : coded(count);
    if (known != null) {
      var codes = new int[target.capacity()];
      for (int i = 0; i < count; i++) {
        codes[positions == null ? i : positions[i]] = known.codes()[rows[i]];
      }
      target.setCodes(known.dictionary(), codes, extent);
      return;
    }
    if (readsWhilePacked != null && readsWhilePacked.addAndGet(-count) >= 0) {
      for (int i = 0; i < count; i++) {
        target.copyFrom(
            page(rows[i]), rows[i] & POSITION_MASK, positions == null ? i : positions[i]);
      }
      return;
    }
    if (pages.length == 1 && positions == null) {
      target.gather((BytesVector) pages[0], rows, 0, count, 0);
      return;
    }
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      var page = (BytesVector) page(rows[i]);
      int from = rows[i] & POSITION_MASK;
      bytes += page.isNull(from) ? 0 : page.lengths()[from];
    }
    target.expect(bytes);
    if (pages.length > CACHED_PAGES_MAX) {
      fetch(rows, positions, count, target.lengths());
    }
    int before = 0;
    for (int i = 0; i < count; i++) {
      var page = (BytesVector) page(rows[i]);
      int from = rows[i] & POSITION_MASK;
      int to = positions == null ? i : positions[i];
      if (i > 0
          && (rows[i] == rows[i - 1] || (rows[i] == rows[i - 1] + 1 && repeats(page, from)))) {
        target.repeat(before, to);
      } else if (!page.isNull(from)) {
        target.setBytes(to, page.data(), page.offsets()[from], page.lengths()[from]);
      }
      before = to;
    }
  }

  /** Brings strings into the processor's cache, by a loop so short that many misses overlap. */
  private void fetch(int[] rows, int @Nullable [] positions, int count, int[] scratch) {
    for (int i = 0; i < count; i++) {
      var page = (BytesVector) page(rows[i]);
      int from = rows[i] & POSITION_MASK;
      if (!page.isNull(from) && page.lengths()[from] > 0) {
        scratch[positions == null ? i : positions[i]] = page.data()[page.offsets()[from]];
      }
    }
  }

  /** The dictionary, made by the one reader whose rows reach the threshold; null until then. */
  private @Nullable Coded coded(int readCount) {
    if (coded == null) {
      long left = readsBeforeCodes.addAndGet(-readCount);
      // The dictionary is a second copy of the strings, which the query's memory does not count.
      if (left <= 0
          && left + readCount > 0
          && Vector.retainedBytes(pages) <= CodedStrings.BYTES_MAX / 2) {
        coded = interned();
      }
    }
    return coded;
  }

  private static boolean repeats(BytesVector page, int position) {
    return position > 0 && !page.isNull(position - 1) && page.repeats(position);
  }

  /** Null when too many strings differ. */
  private @Nullable Coded interned() {
    var strings = new CodedStrings();
    for (int first = 0; first < rowCount; first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rowCount - first);
      if (!strings.add((BytesVector) page(first), null, 0, count)) {
        return null;
      }
    }
    return strings.view();
  }
}
