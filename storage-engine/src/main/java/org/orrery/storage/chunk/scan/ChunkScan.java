package org.orrery.storage.chunk.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess.Outlook;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.BetterRows;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotFirstRows;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.index.WantedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.RowVersions;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.DeletedRows;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedRows;
import org.orrery.storage.segment.Expectation;
import org.roaringbitmap.RoaringBitmap;

/** Opens cursors over a {@link ChunkVersion}. */
public final class ChunkScan {

  private ChunkScan() {}

  /**
   * A cursor; null when a segment of the version was let go.
   *
   * @param lookup finds rows by an index; null for none
   */
  static @Nullable ScanCursor open(
      ChunkVersion version, ScanRequest request, @Nullable RowLookup lookup) {
    return opened(version, request, lookup, List.of());
  }

  /**
   * A cursor that leaves out keys for which the scan has met better rows.
   *
   * @param rivals see {@link FirstRowsSource#of}
   */
  public static @Nullable ScanCursor open(
      ChunkVersion version,
      ScanRequest request,
      @Nullable RowLookup lookup,
      List<BetterRows> rivals) {
    if (lookup != null) {
      lookup.follow(version);
    }
    return opened(version, request, lookup, rivals);
  }

  private static @Nullable ScanCursor opened(
      ChunkVersion version,
      ScanRequest request,
      @Nullable RowLookup lookup,
      List<BetterRows> rivals) {
    long readTimestamp = request.snapshot().readTimestamp();
    StagedRows own = version.stagedOf(request.snapshot());
    StagedDeletes ownDeletes = own == null ? StagedDeletes.EMPTY : own.deletes();
    var sources = new ArrayList<BlockSource>();
    SegmentView[] segments = version.segments();
    boolean isNewestFirst = request.firstOf() != null && request.firstOf().isDescending();
    try {
      for (int i = 0; i < segments.length; i++) {
        SegmentView segment = segments[isNewestFirst ? segments.length - 1 - i : i];
        if (segment.versions() == null && readTimestamp < segment.file().maxCsn()) {
          throw OrreryException.of(SqlState.SNAPSHOT_TOO_OLD, "snapshot too old");
        }
        SealedRows.Reader reader = segment.rows().open();
        if (reader == null) {
          sources.forEach(BlockSource::close);
          return null;
        }
        sources.add(
            isNewestFirst ? 0 : i, sealed(segment, reader, request, lookup, ownDeletes, rivals));
      }
      addHot(version, request, lookup, ownDeletes, sources);
      if (own != null && !addOwn(version, own, request, lookup, sources)) {
        sources.forEach(BlockSource::close);
        return null;
      }
      lookUpTimes(segments, request, ownDeletes, sources);
      boolean isWhole = true;
      int vectorRows = 0;
      for (BlockSource source : sources) {
        isWhole &= source.isWhole();
        vectorRows = Math.max(vectorRows, source.vectorRows());
      }
      return new ChunkCursor(
          request,
          sources,
          vectorRows,
          version.translations(),
          new Stripes(sources),
          isWhole ? left -> HeldSegments.ofUnread(version, request, left) : null);
    } catch (RuntimeException e) {
      sources.forEach(BlockSource::close);
      throw e;
    }
  }

  /** Whether {@link #prepare} has anything to do. */
  public static boolean hasSlowSegment(ChunkVersion version, Outlook outlook) {
    return Arrays.stream(version.segments()).anyMatch(segment -> isSlow(segment, outlook));
  }

  private static boolean isSlow(SegmentView segment, Outlook outlook) {
    return outlook.isDiskSlow() || segment.rows().isAway();
  }

  /**
   * Opens the segments that are slow to read, searches their indexes and fetches their first
   * blocks, as a scan soon will. The request's snapshot need not be in use any more.
   */
  public static void prepare(ChunkVersion version, ScanRequest request, Outlook outlook) {
    // First rows are mostly known without indexes and blocks.
    boolean isWhole = request.firstOf() == null;
    RowLookup lookup = isWhole ? RowLookup.of(request) : null;
    if (lookup != null) {
      lookup.follow(version);
    }
    for (SegmentView segment : version.segments()) {
      try (SealedRows.Reader reader = isSlow(segment, outlook) ? segment.rows().open() : null) {
        if (reader != null && isWhole) {
          long first = RowIds.sealed(segment.file().container(), 0);
          WantedRows found = lookup == null ? null : lookup.in(segment.rows(), reader, first);
          if (outlook.readsBlocks() || found != null) {
            var source = new SegmentSource(segment, reader, Long.MAX_VALUE, request, null, found);
            reader.expect(
                List.of(ChunkCursor.columnsOf(request)), source.candidates(0), Expectation.SCOUTED);
          }
        }
      }
    }
  }

  /** Narrows the sources of segments, which come first, to the rows of a short time. */
  private static void lookUpTimes(
      SegmentView[] segments,
      ScanRequest request,
      StagedDeletes ownDeletes,
      List<BlockSource> sources) {
    TimeLookup lookup = TimeLookup.of(request, sources);
    for (int i = 0; lookup != null && i < segments.length; i++) {
      if (sources.get(i) instanceof SegmentSource whole) {
        WantedRows found = lookup.in(whole);
        if (found != null) {
          sources.set(i, gathered(segments[i], whole.reader(), request, ownDeletes, found, null));
        }
      }
    }
  }

  private static BlockSource gathered(
      SegmentView segment,
      SealedRows.Reader reader,
      ScanRequest request,
      StagedDeletes ownDeletes,
      WantedRows found,
      SegmentLookup.@Nullable Answer known) {
    long readTimestamp = request.snapshot().readTimestamp();
    long first = RowIds.sealed(segment.file().container(), 0);
    WantedRows left = undeleted(found, segment.deletes(), readTimestamp, ownDeletes, first);
    return FoundRowsSource.of(segment, reader, readTimestamp, left, known);
  }

  /**
   * A cursor over some stripes of a segment; null when the segment was let go.
   *
   * @param hidden all rows that are not visible
   * @param rivals see {@link FirstRowsSource#of}
   */
  public static @Nullable ScanCursor open(
      SealedRows rows,
      ScanRequest request,
      SealedPiece piece,
      @Nullable DeletedRows hidden,
      List<BetterRows> rivals) {
    // First rows are kept for whole segments. A piece does not say since when its rows are hidden.
    boolean isWhole = hidden == null && piece.rows() == piece.rowCount();
    ScanCursor first =
        isWhole && request.firstOf() != null ? firstRows(rows, request, piece, rivals) : null;
    return first != null
        ? first
        : open(rows, request, piece, hidden, new Stripes(piece.firstStripe(), piece.endStripe()));
  }

  /** Null when the segment is to be read whole, or was let go. */
  private static @Nullable ScanCursor firstRows(
      SealedRows rows, ScanRequest request, SealedPiece piece, List<BetterRows> rivals) {
    SealedRows.Reader reader = rows.open();
    if (reader == null) {
      return null;
    }
    FirstRowsSource few = null;
    try {
      var segment = new SegmentView(SegmentFile.of(piece), rows, null, DeleteSet.EMPTY);
      few = FirstRowsSource.of(segment, reader, request, StagedDeletes.EMPTY, rivals);
    } finally {
      if (few == null) {
        reader.close();
      }
    }
    if (few == null) {
      return null;
    }
    List<BlockSource> sources = List.of(few);
    return new ChunkCursor(request, sources, few.vectorRows(), rows, new Stripes(sources), null);
  }

  private static @Nullable ScanCursor open(
      SealedRows rows,
      ScanRequest request,
      SealedPiece piece,
      @Nullable DeletedRows hidden,
      Stripes stripes) {
    SealedRows.Reader reader = rows.open();
    if (reader == null) {
      return null;
    }
    try {
      RowLookup lookup = RowLookup.of(request);
      long first = RowIds.sealed(piece.container(), 0);
      WantedRows found = lookup == null ? null : lookup.in(rows, reader, first);
      var source =
          new SegmentSource(rows, null, first, reader, Long.MAX_VALUE, request, hidden, found);
      return new ChunkCursor(request, List.of(source), Batch.ROWS_MAX, rows, stripes, null);
    } catch (RuntimeException e) {
      reader.close();
      throw e;
    }
  }

  /** All rows of a segment that a snapshot does not see; null for none. */
  static @Nullable DeletedRows hidden(
      ChunkVersion version, SegmentView segment, Snapshot snapshot) {
    StagedRows own = version.stagedOf(snapshot);
    long readTimestamp = snapshot.readTimestamp();
    DeletedRows deleted =
        hidden(
            segment.deletes(),
            readTimestamp,
            own == null ? StagedDeletes.EMPTY : own.deletes(),
            RowIds.sealed(segment.file().container(), 0),
            segment.file().rowCount());
    RowVersions versions = segment.versions();
    if (versions == null || segment.file().maxCsn() <= readTimestamp) {
      return deleted;
    }
    RoaringBitmap unseen = versions.committedAfter(readTimestamp, segment.file().rowCount());
    if (deleted != null) {
      unseen.or(deleted.rows());
    }
    return new DeletedRows(unseen);
  }

  private static BlockSource sealed(
      SegmentView segment,
      SealedRows.Reader reader,
      ScanRequest request,
      @Nullable RowLookup lookup,
      StagedDeletes ownDeletes,
      List<BetterRows> rivals) {
    long readTimestamp = request.snapshot().readTimestamp();
    long first = RowIds.sealed(segment.file().container(), 0);
    int rows = segment.rows().rowCount();
    try {
      // The rows of a few identifiers are found sooner than the first rows of all.
      int identifiers = lookup == null ? 0 : lookup.identifierCount(segment.rows());
      boolean isLookupFirst = identifiers > 0 && !FirstRowsSource.areAtHand(segment, request);
      WantedRows found =
          lookup != null && isLookupFirst ? lookup.in(segment.rows(), reader, first) : null;
      if (found == null || found.count() > (long) identifiers * WantedRows.FEW) {
        FirstRowsSource few = FirstRowsSource.of(segment, reader, request, ownDeletes, rivals);
        if (few != null) {
          return few;
        }
      }
      if (lookup != null && !isLookupFirst) {
        found = lookup.in(segment.rows(), reader, first);
      }
      if (lookup != null && found != null && (found.areFew() || found.areScattered())) {
        return gathered(segment, reader, request, ownDeletes, found, lookup.answered())
            .proving(lookup.proofs());
      }
      DeletedRows hidden = hidden(segment.deletes(), readTimestamp, ownDeletes, first, rows);
      var source = new SegmentSource(segment, reader, readTimestamp, request, hidden, found);
      WantedRows many =
          lookup != null && found == null ? lookup.inDecoded(source.unpruned()) : null;
      return lookup != null && many != null
          ? gathered(segment, reader, request, ownDeletes, many, lookup.answered())
          : source.proving(proofs(lookup));
    } catch (RuntimeException e) {
      reader.close();
      throw e;
    }
  }

  private static long proofs(@Nullable RowLookup lookup) {
    return lookup == null ? 0 : lookup.proofs();
  }

  private static void addHot(
      ChunkVersion version,
      ScanRequest request,
      @Nullable RowLookup lookup,
      StagedDeletes ownDeletes,
      List<BlockSource> sources) {
    long readTimestamp = request.snapshot().readTimestamp();
    for (HotView table : version.hot()) {
      if (table.rowCount() > 0) {
        long first = RowIds.hot(table.firstArrival());
        WantedRows found = HotFirstRows.find(table, request, ownDeletes);
        long proofs = 0;
        if (found == null && lookup != null) {
          found = lookup.in(table, readTimestamp);
          proofs = lookup.proofs();
        }
        DeletedRows hidden = null;
        if (found != null && found.areFew()) {
          found = undeleted(found, table.deletes(), readTimestamp, ownDeletes, first);
        } else {
          hidden = hidden(table.deletes(), readTimestamp, ownDeletes, first, table.rowCount());
        }
        sources.add(
            found == null
                ? new HotSource.Committed(table, request, hidden)
                : GatheredSource.of(table, readTimestamp, hidden, found).proving(proofs));
      }
    }
  }

  /** False when a pending segment was let go. */
  private static boolean addOwn(
      ChunkVersion version,
      StagedRows own,
      ScanRequest request,
      @Nullable RowLookup lookup,
      List<BlockSource> sources) {
    for (PendingSegment pending : version.pendingOf(own.transactionId())) {
      SealedRows.Reader reader = pending.rows().open();
      if (reader == null) {
        return false;
      }
      try {
        WantedRows found =
            lookup == null
                ? null
                : lookup.in(pending.rows(), reader, RowIds.staged(pending.first()));
        DeletedRows hidden = hidden(own.deletes(), pending.first(), pending.rows().rowCount());
        sources.add(new PendingSource(pending, own, reader, request, hidden, found));
      } catch (RuntimeException e) {
        reader.close();
        throw e;
      }
    }
    addParts(own, request, lookup, sources);
    return true;
  }

  private static void addParts(
      StagedRows own, ScanRequest request, @Nullable RowLookup lookup, List<BlockSource> sources) {
    for (StagedRows.Part part : own.parts()) {
      WantedRows found = lookup == null ? null : lookup.in(own, part);
      if (found != null && found.areFew()) {
        sources.add(GatheredSource.of(own, part, found));
      } else {
        DeletedRows hidden = hidden(own.deletes(), part.first(), part.count());
        sources.add(new HotSource.Staged(own, part, request, hidden, found));
      }
    }
  }

  private static @Nullable DeletedRows hidden(StagedDeletes own, long firstRow, int rows) {
    return hidden(DeleteSet.EMPTY, Long.MIN_VALUE, own, RowIds.staged(firstRow), rows);
  }

  /** Scans what is left of a transaction's rows in memory, all columns of {@code schema}. */
  public static ScanCursor staged(StagedRows staged, TableSchema schema) {
    int[] columns = new int[schema.columns().size()];
    Arrays.setAll(columns, column -> column);
    var snapshot = new Snapshot(Long.MIN_VALUE, staged.transactionId());
    var sources = new ArrayList<BlockSource>();
    var request = new ScanRequest(schema, columns, snapshot, List.of(), null);
    addParts(staged, request, null, sources);
    return new ChunkCursor(
        request,
        sources,
        Math.min(Batch.ROWS_MAX, staged.rowsInMemory()),
        staged,
        new Stripes(sources),
        null);
  }

  static @Nullable DeletedRows hidden(
      DeleteSet committed, long readTimestamp, StagedDeletes own, long firstRowId, int rows) {
    DeletedRows visible = committed.visible(readTimestamp);
    if (own.isEmpty()) {
      return visible;
    }
    RoaringBitmap staged = own.within(firstRowId, rows);
    if (staged.isEmpty()) {
      return visible;
    }
    return visible == null ? new DeletedRows(staged) : DeletedRows.union(visible.rows(), staged);
  }

  /** The rows among a few that are not deleted. No bitmaps are merged for them. */
  private static WantedRows undeleted(
      WantedRows found,
      DeleteSet committed,
      long readTimestamp,
      StagedDeletes own,
      long firstRowId) {
    if (found.areFew() || committed.hasAfter(readTimestamp)) {
      return found.where(
          row -> !committed.isDeleted(row, readTimestamp) && !own.contains(firstRowId + row));
    }
    // All deletes are merged once for the newest snapshots, while each row would ask several.
    DeletedRows deleted = committed.visible(readTimestamp);
    WantedRows left = deleted == null ? found : found.without(deleted.rows());
    return own.isEmpty() ? left : left.where(row -> !own.contains(firstRowId + row));
  }
}
