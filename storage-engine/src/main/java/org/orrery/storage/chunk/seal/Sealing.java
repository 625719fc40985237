package org.orrery.storage.chunk.seal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentOpener;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.RowIdMap;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedRows;
import org.roaringbitmap.RoaringBitmap;

/** How a {@link ChunkVersion} changes when rows of it move to another segment. */
public final class Sealing {

  private Sealing() {}

  /**
   * The version with the oldest hot table replaced and all its row ids translated. The old ids do
   * not retire before {@link #dated} says when.
   */
  public static ChunkVersion replaceOldest(ChunkVersion version, SealedHot sealed, long horizon) {
    HotView oldest = version.hot()[0];
    var translation =
        new Translation(
            RowIds.hot(oldest.firstArrival()),
            sealed.ordinals(),
            sealed.source().container(),
            Long.MAX_VALUE);
    Translation[] added = {translation};
    return new ChunkVersion(
        version.schema(),
        withSegment(
            version.segments(),
            sealed,
            translated(oldest.deletes(), sealed.ordinals(), DeleteSet.EMPTY)),
        Arrays.copyOfRange(version.hot(), 1, version.hot().length),
        renamed(version.staged(), added),
        version.pending(),
        with(live(version.translations(), horizon), added));
  }

  /**
   * The version with segments replaced by one of their rows and all their row ids translated. The
   * old ids do not retire before {@link #dated} says when.
   */
  public static ChunkVersion replaceMerged(
      ChunkVersion version, MergedSegments merged, long horizon) {
    var segments = new ArrayList<SegmentView>();
    DeleteSet deletes = DeleteSet.EMPTY;
    Translation[] added = merged.translations(Long.MAX_VALUE);
    for (SegmentView each : version.segments()) {
      int source = merged.input().indexOf(each.file().container());
      if (source < 0) {
        segments.add(each);
      } else {
        deletes = translated(each.deletes(), added[source].ordinals(), deletes);
      }
    }
    SegmentFile file = merged.file();
    SealedRows rows = merged.rows();
    if (file != null && rows != null) {
      segments.add(new SegmentView(file, rows, null, deletes));
    }
    return new ChunkVersion(
        version.schema(),
        segments.toArray(SegmentView[]::new),
        version.hot(),
        renamed(version.staged(), added),
        version.pending(),
        with(live(version.translations(), horizon), added));
  }

  private static StagedRows[] renamed(StagedRows[] staged, Translation[] added) {
    var names =
        new StagedDeletes.Names() {
          @Override
          public boolean mayChange(long first, long last) {
            return Arrays.stream(added).anyMatch(each -> each.meets(first, last));
          }

          @Override
          public long applyAsLong(long rowId) {
            for (Translation each : added) {
              if (each.contains(rowId)) {
                return each.translate(rowId);
              }
            }
            return rowId;
          }
        };
    StagedRows[] renamed = staged.clone();
    Arrays.setAll(renamed, i -> renamed[i].translate(names));
    return renamed;
  }

  private static SegmentView[] withSegment(
      SegmentView[] segments, SealedHot sealed, DeleteSet deletes) {
    SegmentFile file = sealed.file();
    SealedRows rows = sealed.rows();
    if (file == null || rows == null) {
      return segments;
    }
    SegmentView[] next = Arrays.copyOf(segments, segments.length + 1);
    next[segments.length] = new SegmentView(file, rows, sealed.versions(), deletes);
    return next;
  }

  private static Translation[] with(Translation[] translations, Translation[] added) {
    Translation[] next = Arrays.copyOf(translations, translations.length + added.length);
    System.arraycopy(added, 0, next, translations.length, added.length);
    return next;
  }

  /** The translations, where each undated translation retires after {@code timestamp}. */
  public static Translation[] dated(Translation[] translations, long timestamp) {
    Translation[] dated = translations.clone();
    Arrays.setAll(dated, i -> dated[i].dated(timestamp));
    return dated;
  }

  /** The translations that an open snapshot may still need. */
  public static Translation[] live(Translation[] translations, long horizon) {
    if (translations.length == 0) {
      return translations;
    }
    return Arrays.stream(translations)
        .filter(each -> each.retiredAfter() >= horizon)
        .toArray(Translation[]::new);
  }

  /** {@code target} and {@code deletes} of rows that went to {@code ordinals}. */
  private static DeleteSet translated(DeleteSet deletes, int[] ordinals, DeleteSet target) {
    DeleteSet[] result = {target};
    deletes.forEach(
        (rows, csn) -> {
          var moved = new RoaringBitmap();
          rows.forEach(
              (int row) -> {
                if (ordinals[row] >= 0) {
                  moved.add(ordinals[row]);
                }
              });
          if (!moved.isEmpty()) {
            result[0] = result[0].with(csn, moved);
          }
        });
    return result[0];
  }

  /** The segments for the manifest. */
  public static List<ChunkState.Segment> segments(ChunkVersion version) {
    var segments = new ArrayList<ChunkState.Segment>();
    for (SegmentView each : version.segments()) {
      List<Translation> names =
          Arrays.stream(version.translations())
              .filter(translation -> translation.container() == each.file().container())
              .toList();
      boolean isInline = !names.isEmpty() && RowIdMap.isInline(each.file().level(), names);
      segments.add(
          isInline
              ? new ChunkState.Segment(
                  each.file(), each.deletes(), false, RowIdMap.encode(names).array())
              : new ChunkState.Segment(each.file(), each.deletes(), !names.isEmpty()));
    }
    return segments;
  }

  /** What open transactions have staged of and among sealed rows, for the manifest. */
  public static List<ChunkState.Intents> intents(ChunkVersion version) {
    var open = new ArrayList<ChunkState.Intents>();
    for (StagedRows staged : version.staged()) {
      StagedDeletes sealed =
          staged
              .deletes()
              .translate(
                  new StagedDeletes.Names() {
                    @Override
                    public boolean mayChange(long first, long last) {
                      return RowIds.isHot(first) || RowIds.isStaged(first);
                    }

                    @Override
                    public long applyAsLong(long rowId) {
                      return isSealed(rowId, staged.sealedRows()) ? rowId : RowIds.NONE;
                    }
                  });
      if (!sealed.isEmpty() || staged.sealedRows() > 0) {
        List<SegmentFile> files =
            Arrays.stream(version.pendingOf(staged.transactionId()))
                .map(PendingSegment::file)
                .toList();
        open.add(
            new ChunkState.Intents(
                staged.transactionId(),
                staged.sealedRows(),
                staged.sealedIndex(),
                files,
                staged.sealedRuns(),
                sealed,
                ChunkState.Intents.OPEN));
      }
    }
    return open;
  }

  private static boolean isSealed(long rowId, long sealedRows) {
    return RowIds.isStaged(rowId) ? RowIds.number(rowId) < sealedRows : !RowIds.isHot(rowId);
  }

  /** The version that a restart begins with, before the log is replayed. */
  public static ChunkVersion recovered(ChunkState state, HotView active, SegmentOpener opener) {
    long chunkId = state.info().chunkId();
    var segments = new ArrayList<SegmentView>();
    var pending = new ArrayList<PendingSegment>();
    var translations = new ArrayList<Translation>();
    try {
      for (ChunkState.Segment each : state.segments()) {
        SegmentFile file = each.file();
        // No snapshot is older than the restart, so all see all rows.
        segments.add(new SegmentView(file, opener.reopen(chunkId, file), null, each.deletes()));
        translations.addAll(opener.formerIds(each));
      }
      for (ChunkState.Intents each : state.intents()) {
        long first = 0;
        for (SegmentFile file : each.pending()) {
          SealedRows rows = opener.reopen(chunkId, file);
          pending.add(new PendingSegment(each.transactionId(), first, file, rows, new int[0]));
          first += file.rowCount();
        }
      }
    } catch (RuntimeException e) {
      segments.forEach(segment -> segment.rows().release());
      pending.forEach(segment -> segment.rows().release());
      throw e;
    }
    StagedRows[] staged =
        state.intents().stream()
            .map(
                each ->
                    StagedRows.recovered(
                        each.transactionId(),
                        each.sealedRows(),
                        each.sealedIndex(),
                        each.runs(),
                        each.deletes()))
            .toArray(StagedRows[]::new);
    return new ChunkVersion(
        state.schema(),
        segments.toArray(SegmentView[]::new),
        new HotView[] {active},
        staged,
        pending.toArray(PendingSegment[]::new),
        translations.toArray(Translation[]::new));
  }
}
