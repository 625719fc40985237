package org.orrery.storage.chunk.scan;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.HeldScan;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.OnDemandRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.mvcc.DeletedRows;

/** The segments of one {@link ChunkVersion}, held for a scan that reads them in pieces. */
public final class HeldSegments implements HeldScan {
  private static final byte[] NONE_HIDDEN = {};

  private final ChunkVersion version;
  private final ScanRequest request;
  private final Map<Integer, Held> held = new LinkedHashMap<>();
  private final List<SealedPiece> pieces = new ArrayList<>();
  private final boolean hasRest;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private record Held(OnDemandRows rows, @Nullable DeletedRows hidden) {}

  private HeldSegments(ChunkVersion version, ScanRequest request, boolean hasRest) {
    this.version = version;
    this.request = request;
    this.hasRest = hasRest;
  }

  /** All rows of a chunk; null when they cannot be held. */
  public static @Nullable HeldScan of(ChunkVersion version, ScanRequest request) {
    // A transaction's own rows may move to other files before the rest is opened.
    if (version.stagedOf(request.snapshot()) != null || request.snapshot().sieve() != null) {
      return null;
    }
    boolean hasHotRows = Arrays.stream(version.hot()).anyMatch(table -> table.rowCount() > 0);
    var scan = new HeldSegments(version, request, hasHotRows);
    return scan.hold() ? scan.from(0) : null;
  }

  /** The sealed rows that cursors over a version have not begun; null when they keep them. */
  static @Nullable HeldScan ofUnread(ChunkVersion version, ScanRequest request, Stripes stripes) {
    var scan = new HeldSegments(version, request, false);
    if (!scan.hold()) {
      return null;
    }
    // Cursors read the segments first, so the stripes behind them are the stripes of hot rows.
    int sealed =
        scan.held.values().stream()
            .mapToInt(each -> SealedPiece.stripesOf(each.rows().rowCount()))
            .sum();
    return scan.from(stripes.takeUpTo(sealed));
  }

  private boolean hold() {
    Snapshot snapshot = request.snapshot();
    for (SegmentView segment : version.segments()) {
      boolean isTooNew =
          segment.versions() == null && snapshot.readTimestamp() < segment.file().maxCsn();
      DeletedRows hidden = ChunkScan.hidden(version, segment, snapshot);
      if (isTooNew
          || !(segment.rows() instanceof OnDemandRows rows)
          || rows.isDamaged()
          || !rows.hold()) {
        close();
        return false;
      }
      held.put(segment.file().container(), new Held(rows, hidden));
    }
    return true;
  }

  /** Makes pieces of all stripes from one on, counted through the segments. */
  private HeldSegments from(int firstStripe) {
    int before = 0;
    for (Held segment : held.values()) {
      int stripes = SealedPiece.stripesOf(segment.rows().rowCount());
      int first = Math.max(0, firstStripe - before);
      if (first < stripes) {
        pieces.add(segment.rows().piece(bytesOf(segment.hidden()), first));
      }
      before += stripes;
    }
    return this;
  }

  private static byte[] bytesOf(@Nullable DeletedRows hidden) {
    if (hidden == null) {
      return NONE_HIDDEN;
    }
    var bytes = new byte[hidden.rows().serializedSizeInBytes()];
    hidden.rows().serialize(ByteBuffer.wrap(bytes));
    return bytes;
  }

  @Override
  public List<SealedPiece> pieces() {
    return pieces;
  }

  @Override
  public ScanCursor open(SealedPiece piece) {
    Held segment = Objects.requireNonNull(held.get(piece.container()));
    return Objects.requireNonNull(
        ChunkScan.open(segment.rows(), request, piece, segment.hidden(), List.of()));
  }

  @Override
  public @Nullable ScanCursor openRest(ScanRequest wanted) {
    return hasRest
        ? ChunkScan.open(version.withSegments(new SegmentView[0]), wanted, RowLookup.of(wanted))
        : null;
  }

  @Override
  public void close() {
    if (isClosed.compareAndSet(false, true)) {
      held.values().forEach(segment -> segment.rows().endHold());
    }
  }
}
