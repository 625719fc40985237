package org.orrery.sql.exec.join;

import static org.orrery.sql.exec.join.BlockReaches.BLOCK_ROWS;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.storage.kernel.RadixSort;

/**
 * The right rows of a join with a {@link Band}; each key's rows are sorted by their starts. The
 * candidates for a left row are one range, found by two binary searches: it ends with the last row
 * that starts early enough, and begins with the first row that reaches far enough. One long row
 * would make that range long for all later left rows, so blocks in it that end too early are left
 * out.
 */
final class BandIndex implements ClueIndex {

  static final int ROW_BYTES = Integer.BYTES + 2 * Long.BYTES + 2;

  /** A left row looks at so many blocks at most: it may need only one of many partners. */
  private static final int BLOCKS_MAX = 64;

  private final Band band;
  private final RowGroups byKey;
  private final long[] starts;

  /** The greatest end of this row and of the rows of its key before it. */
  private final long[] reaches;

  private final BlockReaches blocks;

  /** The keys of which a row makes a limit fail. */
  private final BitSet failed = new BitSet();

  BandIndex(Band band, RightRows kept) {
    this.band = band;
    int[] keys = kept.keyOfRow();
    HeapGuard.require(4L * Long.BYTES * keys.length);
    var nulls = new BitSet();
    long[] startOf = values(Objects.requireNonNullElse(band.below(), band.above()), kept, nulls);
    long[] endOf =
        band.below() != null && band.above() != null ? values(band.above(), kept, nulls) : startOf;
    this.byKey =
        new RowGroups(
            kept.keyCount(),
            keys.length,
            row -> nulls.get(row) ? JoinTable.NONE : keys[row],
            row -> row);
    int[] rows = byKey.rows();
    this.starts = new long[rows.length];
    this.reaches = new long[rows.length];
    Arrays.setAll(starts, i -> startOf[rows[i]]);
    var sort = new RadixSort(rows, starts);
    for (int key = 0; key < kept.keyCount(); key++) {
      sort.sort(byKey.from(key), byKey.to(key));
      long reach = Long.MIN_VALUE;
      for (int i = byKey.from(key); i < byKey.to(key); i++) {
        reach = Math.max(reach, endOf[rows[i]]);
        reaches[i] = reach;
      }
    }
    this.blocks = new BlockReaches(rows.length, i -> endOf[rows[i]]);
  }

  /** A limit's value for each right row. */
  private long[] values(Band.Limit limit, RightRows kept, BitSet nulls) {
    var all = new long[kept.keyOfRow().length];
    failed.or(
        kept.read(
            limit.ofRight(),
            (row, values, position) -> {
              if (values.isNull(position)) {
                nulls.set(row);
              } else {
                all[row] = ((LongVector) values).getLong(position);
              }
            }));
    return all;
  }

  @Override
  public long retainedBytes() {
    return byKey.retainedBytes() + blocks.retainedBytes() + 2L * Long.BYTES * starts.length;
  }

  @Override
  public boolean isFixed() {
    return isFixed(band.below()) && isFixed(band.above());
  }

  private static boolean isFixed(Band.@Nullable Limit limit) {
    return limit == null || Exprs.isFixed(limit.ofRight());
  }

  @Override
  public Search search(ExpressionCompiler expressions, CandidateRanges found) {
    return new BandSearch(expressions, found);
  }

  private final class BandSearch implements Search {
    private final @Nullable Evaluator latestStart;
    private final @Nullable Evaluator earliestEnd;
    private final CandidateRanges found;
    private final CandidateRanges.Source source;
    private @Nullable LongVector latestStarts;
    private @Nullable LongVector earliestEnds;

    BandSearch(ExpressionCompiler expressions, CandidateRanges found) {
      this.latestStart = band.below() == null ? null : expressions.compile(band.below().ofLeft());
      this.earliestEnd = band.above() == null ? null : expressions.compile(band.above().ofLeft());
      this.found = found;
      this.source = found.source(byKey.rows(), true);
    }

    @Override
    public void begin(Batch left, int @Nullable [] positions, int count) {
      if (latestStart != null) {
        latestStarts = (LongVector) RightRows.evaluated(latestStart, left, positions, count);
      }
      if (earliestEnd != null) {
        earliestEnds = (LongVector) RightRows.evaluated(earliestEnd, left, positions, count);
      }
    }

    @Override
    public boolean find(int position, int key) {
      if (failed.get(key)) {
        return false;
      }
      int from = from(position, key);
      int to = to(position, key);
      if (latestStarts != null && earliestEnds != null && from < to) {
        from = addBeforeGaps(from, to, earliestEnds.getLong(position));
      }
      found.add(source, from, to);
      return true;
    }

    /** Adds the rows before each gap of blocks that end too early; gives where the rest begins. */
    private int addBeforeGaps(int first, int to, long earliest) {
      int from = first;
      int at = first - first % BLOCK_ROWS + BLOCK_ROWS;
      for (int i = 0; i < BLOCKS_MAX && at < to - BLOCK_ROWS; i++) {
        int next = Math.min(to, blocks.firstReaching(at, earliest));
        if (next > at) {
          found.add(source, from, at);
          from = next;
        }
        at = next + BLOCK_ROWS;
      }
      return from;
    }

    /** The index of the first candidate for a left row with a key. */
    private int from(int position, int key) {
      if (earliestEnds == null) {
        return byKey.from(key);
      }
      return earliestEnds.isNull(position)
          ? byKey.to(key)
          : behind(reaches, key, earliestEnds.getLong(position), false);
    }

    /** The index behind the last candidate. */
    private int to(int position, int key) {
      if (latestStarts == null) {
        return byKey.to(key);
      }
      return latestStarts.isNull(position)
          ? byKey.from(key)
          : behind(starts, key, latestStarts.getLong(position), true);
    }

    /** The index behind a key's values that are less than a value, or also equal to it. */
    private int behind(long[] ascending, int key, long value, boolean orEqual) {
      int low = byKey.from(key);
      int high = byKey.to(key);
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (orEqual ? ascending[middle] <= value : ascending[middle] < value) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }
  }
}
