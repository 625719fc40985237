package org.orrery.storage.chunk.remote;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.storage.api.PieceReader;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.chunk.container.BetterRows;
import org.orrery.storage.chunk.container.OnDemandRows;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.chunk.container.Quarantine;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.scan.ChunkScan;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.DeletedRows;
import org.roaringbitmap.RoaringBitmap;

/**
 * Reads pieces from the segment files of a node that runs no engine. Files stay open, with what was
 * learnt of their blocks, until {@link #closeIdle} finds them unused. Safe for all threads.
 */
public final class PieceFiles implements PieceReader {
  private final OpenSegments open;
  private final SegmentFiles files;
  private final Map<SegmentFile, OnDemandRows> known = new ConcurrentHashMap<>();
  private final Set<SegmentFile> used = ConcurrentHashMap.newKeySet();

  /** Reads the segments of a data directory, and changes nothing in it. */
  public PieceFiles(FileStore store, OpenSegments open) {
    this.open = open;
    this.files = new SegmentFiles(store, Path.of(""), open, new Quarantine(() -> 0));
  }

  /** Whether the piece's file was read lately. */
  public boolean knows(SealedPiece piece) {
    return known.containsKey(SegmentFile.of(piece));
  }

  @Override
  public Function<SealedPiece, ScanCursor> opener(ScanRequest request) {
    List<BetterRows> rivals =
        request.firstOf() == null ? List.of() : List.of(new BetterRows(request));
    return piece -> open(request, piece, rivals);
  }

  private ScanCursor open(ScanRequest request, SealedPiece piece, List<BetterRows> rivals) {
    SegmentFile file = SegmentFile.of(piece);
    DeletedRows hidden = hidden(piece);
    while (true) {
      used.add(file);
      OnDemandRows rows =
          known.computeIfAbsent(file, _ -> new OnDemandRows(files, piece.chunkId(), file, null));
      ScanCursor cursor = ChunkScan.open(rows, request, piece, hidden, rivals);
      if (cursor != null) {
        return cursor;
      }
      known.remove(file, rows);
    }
  }

  private static @Nullable DeletedRows hidden(SealedPiece piece) {
    if (piece.hidden().length == 0) {
      return null;
    }
    var rows = new RoaringBitmap();
    try {
      rows.deserialize(ByteBuffer.wrap(piece.hidden()));
    } catch (IOException e) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "the hidden rows of a piece cannot be read")
          .causedBy(e);
    }
    return new DeletedRows(rows);
  }

  /**
   * Closes the files that nobody has opened since the last call, so that a removed file frees its
   * space. A damaged file gets another try, for it may have been repaired.
   */
  public void closeIdle() {
    known.forEach(
        (file, rows) -> {
          if (!used.remove(file) || rows.isDamaged()) {
            known.remove(file, rows);
            rows.release();
            files.quarantine().remove(file.fileName());
          }
        });
    open.refresh();
  }
}
