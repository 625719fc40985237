package org.orrery.storage.chunk.container;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.DoubleVector;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.DamagedSegment;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanCursor.BlockStatistics;
import org.orrery.storage.api.TimeSpan;
import org.orrery.storage.api.UnreadValues;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.codec.RemoteBytes;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.BlockDecoder;
import org.orrery.storage.segment.BlockStats;
import org.orrery.storage.segment.ColumnStatistics;
import org.orrery.storage.segment.CopiedRows;
import org.orrery.storage.segment.DerivedBlocks;
import org.orrery.storage.segment.Expectation;
import org.orrery.storage.segment.LaterReads;
import org.orrery.storage.segment.SegmentFormat;
import org.orrery.storage.segment.SegmentHandle;
import org.orrery.storage.segment.SegmentMeta;
import org.orrery.storage.segment.SegmentReader;
import org.orrery.storage.segment.SegmentVersions;

/**
 * {@link SealedRows} of a segment file. A file with damage that no other replica can repair is
 * quarantined: nothing of it is read any more, it is not merged, and not removed before its chunk.
 */
final class SegmentRows implements SealedRows, UnreadValues.File {

  /** A file that goes away during its repair is then read from a keeper, whose copy may be bad. */
  private static final int REPAIR_ATTEMPTS = 3;

  private final SegmentFiles files;
  private final SegmentIndexes indexes;
  private final SegmentHandle handle;
  private final SegmentReader segment;
  private final SegmentFile file;
  private final AtomicBoolean isReleased = new AtomicBoolean();

  /** By column. */
  private final Map<Integer, RunSums> sums = new ConcurrentHashMap<>();

  private volatile @Nullable TimeIndex times;

  SegmentRows(SegmentFiles files, SegmentFile file) {
    this.files = files;
    this.file = file;
    indexes = new SegmentIndexes(files, file);
    handle = SegmentHandle.open(files.files(), files.path(file.fileName()), files.decoders());
    segment = handle.reader();
    segment.keepPages(files.openSegments()::admitsPage);
    segment.watchStatistics(files.openSegments()::decodedStatistics);
    if (segment.rowCount() != file.rowCount()) {
      handle.release();
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "number of rows");
    }
  }

  @Override
  public int rowCount() {
    return file.rowCount();
  }

  @Override
  public boolean hasColumn(int columnId) {
    return segment.columnIndex(columnId) >= 0;
  }

  @Override
  public @Nullable BlockStatistics statistics(int columnId, int block) {
    ColumnStatistics page = pageOf(columnId, block);
    int entry = block % SegmentFormat.PAGE_BLOCKS_MAX;
    return new BlockStatistics(
        page.nullCount(entry), page.minima().get(entry), page.maxima().get(entry));
  }

  @Override
  public ColumnStatistics pageOf(int columnId, int block) {
    try {
      return segment.boundsOf(segment.columnIndex(columnId), block);
    } catch (OrreryException e) {
      return afterRepair(e, () -> segment.boundsOf(segment.columnIndex(columnId), block));
    }
  }

  @Override
  public @Nullable RowVersions storedVersions() {
    SegmentVersions runs;
    try {
      runs = segment.readVersions();
    } catch (OrreryException e) {
      runs = afterRepair(e, () -> Optional.ofNullable(segment.readVersions())).orElse(null);
    }
    int[] indexes = new int[file.rowCount()];
    if (runs == null) {
      boolean isExact = segment.meta().csnMin() == segment.meta().csnMax();
      return isExact ? RowVersions.of(new long[] {segment.meta().csnMax()}, indexes) : null;
    }
    long[] csns = new long[runs.runCount()];
    for (int run = 0; run < csns.length; run++) {
      csns[run] = runs.runCsn(run);
      for (int row = (int) runs.runStart(run); row < runs.runEnd(run); row++) {
        indexes[row] = run;
      }
    }
    return RowVersions.of(csns, indexes);
  }

  @Override
  public boolean isDamaged() {
    return files.quarantine().of(file.fileName()) != null;
  }

  /** Reads once more after damage, if another replica has a sound copy of the file. */
  private <T> T afterRepair(OrreryException error, Supplier<T> read) {
    OrreryException last = error;
    for (int attempt = 0; attempt < REPAIR_ATTEMPTS; attempt++) {
      if (last.state() != SqlState.DATA_CORRUPTED || !files.repair(file)) {
        break;
      }
      handle.reread();
      try {
        return read.get();
      } catch (OrreryException e) {
        last = e;
      }
    }
    throw quarantined(last);
  }

  /** What to throw for an error; damage quarantines the file. */
  private OrreryException quarantined(OrreryException error) {
    if (error.state() != SqlState.DATA_CORRUPTED) {
      return error;
    }
    files.quarantine().add(segment.meta().chunkId(), file.fileName(), error);
    return refusal(error.message()).causedBy(error);
  }

  private OrreryException refusal(String damage) {
    return OrreryException.of(
        SqlState.DATA_CORRUPTED, "segment file %s is quarantined: %s", file.fileName(), damage);
  }

  private void requireSound() {
    DamagedSegment known = files.quarantine().of(file.fileName());
    if (known != null) {
      throw refusal(known.damage());
    }
  }

  @Override
  public SegmentIndexes indexes() {
    return indexes;
  }

  @Override
  public long indexBytes(List<Integer> columnIds) {
    return SegmentIndexes.bytes(files, file, columnIds);
  }

  @Override
  public SegmentMeta meta() {
    return segment.meta();
  }

  @Override
  public SegmentMeta knownMeta() {
    return segment.meta();
  }

  /** Bytes of heap held, roughly. */
  long retainedBytes() {
    return segment.retainedBytes() + indexes.retainedBytes();
  }

  /** The file, and the open files of its indexes. */
  Stream<SegmentHandle> handles() {
    return Stream.concat(Stream.of(handle), indexes.handles());
  }

  /** Lets go of the sums and sorted times that were kept. */
  void forget() {
    sums.clear();
    times = null;
  }

  /** Has all blocks read from the file again when they are next wanted. */
  void distrust() {
    segment.distrust();
  }

  /** Closes the file unless it has a reader. No call may follow. */
  boolean tryClose() {
    if (!handle.tryClose()) {
      return false;
    }
    isReleased.set(true);
    indexes.release();
    return true;
  }

  @Override
  public @Nullable Reader open() {
    requireSound();
    return handle.tryAcquire() ? new BlockReader() : null;
  }

  @Override
  public void hold() {
    Invariant.check(handle.tryAcquire(), "a segment that is being read is open");
  }

  @Override
  public void letGo() {
    handle.release();
  }

  /** The bytes of a block whose long strings stay unread. */
  private RemoteBytes lasting(RemoteBytes block) {
    return (offset, target, at, count) -> {
      requireSound();
      Invariant.check(handle.tryAcquire(), "the segment of an unread value is open");
      try {
        block.read(offset, target, at, count);
      } catch (OrreryException e) {
        boolean _ =
            afterRepair(
                segment.named(e),
                () -> {
                  block.read(offset, target, at, count);
                  return true;
                });
      } finally {
        handle.release();
      }
    };
  }

  @Override
  public void release() {
    if (isReleased.compareAndSet(false, true)) {
      indexes.release();
      handle.release();
    }
  }

  @Override
  public void discard() {
    if (!isReleased.get()) {
      handle.markObsolete();
      files.quarantine().remove(file.fileName());
      AtomicFiles.delete(files.files(), files.path(SegmentFiles.mapNameOf(file.fileName())));
      indexes.discard();
      release();
    }
  }

  private final class BlockReader implements Reader {
    private @Nullable BlockDecoder decoder;
    private @Nullable LaterReads later;
    private boolean isClosed;

    @Override
    public boolean isAway() {
      return segment.isAway();
    }

    @Override
    public int copiedPerBlock(ColumnSchema[] columns) {
      int[] indexes = indexesOf(List.of(columns));
      try {
        return isAway() ? 0 : segment.kept().copiedPerBlock(indexes, files.decoders());
      } catch (OrreryException e) {
        return afterRepair(e, () -> segment.kept().copiedPerBlock(indexes, files.decoders()));
      }
    }

    private int[] indexesOf(List<ColumnSchema> columns) {
      return columns.stream()
          .mapToInt(column -> segment.columnIndex(column.columnId()))
          .filter(index -> index >= 0)
          .toArray();
    }

    @Override
    public void expect(
        List<ColumnSchema> columns, IntStream ascendingBlocks, Expectation expectation) {
      int[] indexes = indexesOf(columns);
      int[] blocks = ascendingBlocks.limit(expectation.blocksMax()).toArray();
      try {
        segment.expect(indexes, blocks, expectation);
      } catch (OrreryException e) {
        boolean _ =
            afterRepair(
                e,
                () -> {
                  segment.expect(indexes, blocks, expectation);
                  return true;
                });
      }
    }

    @Override
    public void leaveUnread(UnreadValues values) {
      later = block -> values.admit(SegmentRows.this) ? lasting(block) : null;
    }

    @Override
    public void read(int columnId, int block, Vector target) {
      decode(columnId, block, null, target, /* isScan= */ false);
    }

    @Override
    public void read(int columnId, int block, @Nullable RowSelection wanted, Vector target) {
      if (wanted != null
          && segment.kept().areFewOfLong(segment.columnIndex(columnId), block, wanted)) {
        target.clear();
        target.setAllNull(segment.blockRows(block));
        copy(columnId, CopiedRows.of(block, wanted), target);
      } else {
        decode(columnId, block, wanted, target, /* isScan= */ true);
      }
    }

    @Override
    public void readNulls(int columnId, int block, Vector target) {
      decode(columnId, block, RowSelection.NONE, target, /* isScan= */ false);
    }

    private void decode(
        int columnId, int block, @Nullable RowSelection wanted, Vector target, boolean isScan) {
      requireSound();
      int column = segment.columnIndex(columnId);
      try {
        if (isScan) {
          segment.kept().read(column, block, wanted, later, target, decoder(), files.decoders());
        } else {
          segment.decode(column, block, wanted, later, target, decoder());
        }
      } catch (OrreryException e) {
        decoder = null;
        decoder =
            afterRepair(
                e,
                () -> {
                  BlockDecoder fresh = files.decoders().take();
                  segment.decode(column, block, wanted, later, target, fresh);
                  return fresh;
                });
      }
    }

    @Override
    public Vector lookUp(int columnId, int block) {
      requireSound();
      try {
        return segment.kept().lookUp(segment.columnIndex(columnId), block, files.decoders());
      } catch (OrreryException e) {
        return afterRepair(
            e, () -> segment.kept().lookUp(segment.columnIndex(columnId), block, files.decoders()));
      }
    }

    @Override
    public void copy(int columnId, CopiedRows rows, Vector target) {
      requireSound();
      int column = segment.columnIndex(columnId);
      try {
        segment.kept().copy(column, rows, later, target, files.decoders());
      } catch (OrreryException e) {
        boolean _ =
            afterRepair(
                e,
                () -> {
                  segment.kept().copy(column, rows, later, target, files.decoders());
                  return true;
                });
      }
    }

    private boolean hasNulls(int columnId, int block) {
      return pageOf(columnId, block).nullCount(block % SegmentFormat.PAGE_BLOCKS_MAX) > 0;
    }

    private double extreme(int columnId, int block, boolean isMax) {
      ColumnStatistics page = pageOf(columnId, block);
      var bounds = (DoubleVector) (isMax ? page.maxima() : page.minima());
      return bounds.getDouble(block % SegmentFormat.PAGE_BLOCKS_MAX);
    }

    @Override
    public DoubleVector.@Nullable Late late(int columnId) {
      requireSound();
      RunSums known = sums.get(columnId);
      if (known == null) {
        known = new RunSums(rowCount(), files.openSegments());
        sums.put(columnId, known);
      }
      BlockStats whole = segment.summary().columns().get(segment.columnIndex(columnId));
      return new LateColumn(this, columnId, whole.nullCount() > 0, known);
    }

    @Override
    public DerivedValues derived(int columnId, int block) {
      requireSound();
      return files
          .openSegments()
          .derived()
          .of(
              new DerivedBlocks.Column(isReleased, columnId),
              block,
              segment.blockRows(block),
              decoder());
    }

    private BlockDecoder decoder() {
      decoder = decoder == null ? files.decoders().take() : decoder;
      return decoder;
    }

    @Override
    public BlockStatistics summary(int columnId) {
      BlockStats whole = segment.summary().columns().get(segment.columnIndex(columnId));
      return new BlockStatistics(Math.toIntExact(whole.nullCount()), whole.min(), whole.max());
    }

    @Override
    public @Nullable TimeIndex times() {
      TimeIndex known = times;
      long first = segment.summary().timeMin();
      long last = segment.summary().timeMax();
      if (known == null && first <= last && last - first >= 0) {
        known =
            new TimeIndex(
                SegmentRows.this, new TimeSpan(first, last, rowCount()), files.openSegments());
        times = known;
      }
      return known;
    }

    @Override
    public void close() {
      if (!isClosed) {
        isClosed = true;
        if (decoder != null) {
          files.decoders().giveBack(decoder);
          decoder = null;
        }
        handle.release();
      }
    }
  }

  /** A column that is read when an operator needs more of it than known sums and extremes. */
  private record LateColumn(BlockReader reader, int columnId, boolean mayHaveNulls, RunSums sums)
      implements DoubleVector.Late {

    @Override
    public boolean hasNulls(int block) {
      return mayHaveNulls && reader.hasNulls(columnId, block);
    }

    @Override
    public double extreme(int block, boolean isMax) {
      return reader.extreme(columnId, block, isMax);
    }

    @Override
    public void read(int block, @Nullable RowSelection wanted, DoubleVector target) {
      reader.read(columnId, block, wanted, target);
    }

    @Override
    public long sum(int block, int first, int count) {
      return sums.sum(block, first, count);
    }

    @Override
    public int exponent(int block) {
      return sums.exponent(block);
    }

    @Override
    public void keep(
        int block, int first, int count, DoubleVector.Cut cut, long sum, int exponent) {
      sums.keep(block, first, count, cut, sum, exponent);
    }
  }
}
