package org.orrery.sql.function.kernel;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;

/**
 * The test of TABLESAMPLE. Its arguments are a percentage, a seed, a chunk and a row id.
 *
 * <p>It decides a <i>page</i> of 64 row ids at once, from a hash of the page and the seed. So a
 * small sample costs almost nothing for the rows that it leaves out, and a scan decodes no block
 * without a chosen row.
 *
 * @param takesPages whether a page is taken as a whole, as by SYSTEM; else each row has its own
 *     chance
 * @param isRepeatable whether the seed counts; else each batch draws one
 */
public record RowSampler(boolean takesPages, boolean isRepeatable)
    implements ScalarKernel.Selecting {
  private static final int PAGE_ROWS = Long.SIZE;

  /**
   * The first rows of a segment or a hot table are chosen singly, so that a small table gives a
   * fair sample.
   */
  private static final int SINGLE_ROWS = 4096;

  /** Above this share, a hash for each row costs less than a logarithm for each chosen row. */
  private static final double SKIPPING_SHARE_MAX = 0.15;

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  /** The function, which has no row in {@code pg_proc}. */
  public FunctionDef function() {
    return FunctionDef.internal(
        Integer.MIN_VALUE + (takesPages ? 2 : 0) + (isRepeatable ? 0 : 1),
        "tablesample",
        List.of(BuiltinTypes.FLOAT8, BuiltinTypes.FLOAT8, BuiltinTypes.INT8, BuiltinTypes.INT8),
        BuiltinTypes.BOOL,
        false,
        isRepeatable ? FunctionDef.Volatility.IMMUTABLE : FunctionDef.Volatility.VOLATILE,
        this);
  }

  @Override
  public int select(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      int[] target) {
    long[] rowIds = ((LongVector) arguments[3]).values();
    var draw = new Draw(arguments, isRepeatable ? 0 : context.rng().nextLong());
    int kept = 0;
    if (selection == null && isOneStretch(arguments, count)) {
      draw.moveTo(0);
      long first = rowIds[0];
      for (long page = first / PAGE_ROWS; page * PAGE_ROWS < first + count; page++) {
        for (long mask = draw.chosen(page); mask != 0; mask &= mask - 1) {
          long row = page * PAGE_ROWS + Long.numberOfTrailingZeros(mask) - first;
          if (row >= 0 && row < count) {
            target[kept++] = (int) row;
          }
        }
      }
      return kept;
    }
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      draw.moveTo(row);
      target[kept] = row;
      kept += (int) (draw.chosen(rowIds[row] / PAGE_ROWS) >>> rowIds[row]) & 1;
    }
    return kept;
  }

  /** Whether the row ids count up, and the other arguments stay the same. */
  private static boolean isOneStretch(Vector[] arguments, int count) {
    long[] chunks = ((LongVector) arguments[2]).values();
    long[] rowIds = ((LongVector) arguments[3]).values();
    long other = 0;
    for (int row = 1; row < count; row++) {
      other |= rowIds[row] - rowIds[row - 1] - 1;
    }
    return count > 0
        && other == 0
        && Arrays.equals(chunks, 0, count - 1, chunks, 1, count)
        && isOneValue((DoubleVector) arguments[0], count)
        && isOneValue((DoubleVector) arguments[1], count);
  }

  private static boolean isOneValue(DoubleVector numbers, int count) {
    return !numbers.mayHaveNulls()
        && Arrays.equals(numbers.values(), 0, count - 1, numbers.values(), 1, count);
  }

  /** The error for a method's argument that is NULL. */
  public static OrreryException nullArgument() {
    return OrreryException.of(
        SqlState.INVALID_TABLESAMPLE_ARGUMENT, "TABLESAMPLE parameter cannot be null");
  }

  /** The finalizer of SplitMix64. */
  private static long mixed(long value) {
    long bits = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
    return bits ^ (bits >>> 31);
  }

  /** The number at a step of a page's series; above 0, and at most 1. */
  private static double chance(long pageHash, int step) {
    return ((mixed(pageHash + step * GOLDEN) >>> 11) + 1) * 0x1p-53;
  }

  /**
   * The choice for one row's percentage, seed and chunk, which most often serve all rows of a
   * batch.
   */
  private final class Draw {
    private final DoubleVector percentages;
    private final DoubleVector seeds;
    private final LongVector chunks;
    private final long drawnSeed;
    private double percentage = Double.NaN;
    private long source;
    private double share;
    private double logOfRest;
    private double chanceOfNone;
    private long lastPage = -1;
    private long lastMask;

    Draw(Vector[] arguments, long drawnSeed) {
      this.percentages = (DoubleVector) arguments[0];
      this.seeds = (DoubleVector) arguments[1];
      this.chunks = (LongVector) arguments[2];
      this.drawnSeed = drawnSeed;
    }

    void moveTo(int row) {
      if (percentages.isNull(row)) {
        throw nullArgument();
      }
      if (percentages.getDouble(row) != percentage) {
        setPercentage(percentages.getDouble(row));
      }
      if (seeds.isNull(row)) {
        throw OrreryException.of(
            SqlState.INVALID_TABLESAMPLE_REPEAT, "TABLESAMPLE REPEATABLE parameter cannot be null");
      }
      long own =
          drawnSeed
              + Double.doubleToRawLongBits(seeds.getDouble(row))
              + chunks.getLong(row) * GOLDEN;
      lastPage = own == source ? lastPage : -1;
      source = own;
    }

    private void setPercentage(double given) {
      if (Double.isNaN(given) || given < 0 || given > 100) {
        throw OrreryException.of(
            SqlState.INVALID_TABLESAMPLE_ARGUMENT, "sample percentage must be between 0 and 100");
      }
      percentage = given;
      share = given / 100;
      logOfRest = Math.log1p(-share);
      chanceOfNone = Math.exp(PAGE_ROWS * logOfRest);
      lastPage = -1;
    }

    /** A bit for each chosen row of a page. */
    long chosen(long page) {
      if (page != lastPage) {
        long hash = mixed(mixed(source) + page);
        boolean isWhole =
            takesPages && Integer.toUnsignedLong((int) (page * PAGE_ROWS)) >= SINGLE_ROWS;
        lastMask = isWhole ? (chance(hash, 0) <= share ? -1 : 0) : singly(hash);
        lastPage = page;
      }
      return lastMask;
    }

    private long singly(long hash) {
      long mask = 0;
      if (share > SKIPPING_SHARE_MAX) {
        for (int row = 0; row < PAGE_ROWS; row++) {
          mask |= (chance(hash, row) <= share ? 1L : 0) << row;
        }
      } else if (chance(hash, 0) > chanceOfNone) {
        // The gaps between chosen rows follow a geometric distribution.
        for (int row = gap(hash, 0); row < PAGE_ROWS; row += 1 + gap(hash, row + 1)) {
          mask |= 1L << row;
        }
      }
      return mask;
    }

    private int gap(long hash, int step) {
      return (int) Math.min(PAGE_ROWS, Math.log(chance(hash, step)) / logOfRest);
    }
  }
}
