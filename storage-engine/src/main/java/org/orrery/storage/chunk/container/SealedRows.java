package org.orrery.storage.chunk.container;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.segment.BlockPages;
import org.orrery.storage.segment.CopiedRows;
import org.orrery.storage.segment.Expectation;
import org.orrery.storage.segment.SegmentMeta;

/**
 * A sealed file's rows, block by block. Immutable; each cursor opens its own, see {@link #open}.
 */
public interface SealedRows extends BlockPages {

  /** Rows, in blocks of 1,024 except the last. */
  int rowCount();

  /** Whether the file has a column. Any thread. */
  boolean hasColumn(int columnId);

  /** The statistics of a block, for a column that the file has; null without any. Any thread. */
  @Nullable BlockStatistics statistics(int columnId, int block);

  /** Commits of the rows as the file has them; null when it says that all snapshots see them. */
  @Nullable RowVersions storedVersions();

  /** Whether damage was found in the file, of which nothing is read any more. Any thread. */
  boolean isDamaged();

  /** Whether only other nodes have the file; does not open it. Any thread. */
  default boolean isAway() {
    return false;
  }

  /** Its rows by other columns than they are sorted by. Any thread. */
  SegmentIndexes indexes();

  /** Bytes of the index by some columns, 0 without one; does not open the segment. Any thread. */
  long indexBytes(List<Integer> columnIds);

  /** What the file says of itself. Any thread. */
  SegmentMeta meta();

  /** As {@link #meta}, null when the file would have to be opened for it. Any thread. */
  @Nullable SegmentMeta knownMeta();

  /**
   * A reader for one thread; null when the file was let go. The file stays open until the reader is
   * closed, and only meanwhile may anything be asked of it.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when the file is damaged
   */
  @Nullable Reader open();

  /** Lets the file go once its readers have closed. Idempotent. */
  void release();

  /** As {@link #release}, and has the files removed when the last reader has closed. */
  void discard();

  /** Decodes blocks. */
  interface Reader extends AutoCloseable {

    /** Replaces the content of {@code target} with a block of a column the file has. */
    void read(int columnId, int block, Vector target);

    /**
     * Reads a block for a query, which may come again. Only the {@code wanted} rows must have
     * values; null for all.
     */
    void read(int columnId, int block, @Nullable RowSelection wanted, Vector target);

    /** Reads which rows of a block are NULL. The values of the others are unspecified. */
    void readNulls(int columnId, int block, Vector target);

    /**
     * A block that is searched, which is decoded once for all readers. Values are to be compared or
     * copied; the vector is not to be changed.
     */
    Vector lookUp(int columnId, int block);

    /** Copies few rows of each of some such blocks. */
    void copy(int columnId, CopiedRows rows, Vector target);

    /**
     * Up to how many rows of each block {@link #copy} gives sooner than some columns are read; 0 if
     * their blocks would not stay decoded.
     */
    int copiedPerBlock(ColumnSchema[] columns);

    /** As {@link SealedRows#isAway}, and cheaper. */
    boolean isAway();

    /** Has the first of some blocks fetched, for the columns that the file has. */
    void expect(List<ColumnSchema> columns, IntStream ascendingBlocks, Expectation expectation);

    /** Lets {@link #read} and {@link #copy} leave long strings in the file. */
    void leaveUnread(UnreadValues values);

    /** A column of doubles, to be read later, until the reader is closed; null when it cannot. */
    default DoubleVector.@Nullable Late late(int columnId) {
      return null;
    }

    /** What was computed from a block of a column, for use until the reader is closed. */
    DerivedValues derived(int columnId, int block);

    /** The statistics of all rows, for a column that the file has. */
    BlockStatistics summary(int columnId);

    /** The rows by their time; null when they have no time, or an endless span of it. */
    @Nullable TimeIndex times();

    @Override
    void close();
  }
}
