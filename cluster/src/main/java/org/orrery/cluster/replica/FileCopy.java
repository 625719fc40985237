package org.orrery.cluster.replica;

import static org.orrery.cluster.replica.CopyMessages.PIECE_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.keepers.CopyShortcuts;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.CopyMessages.Listing;
import org.orrery.cluster.replica.CopyMessages.Opening;
import org.orrery.cluster.replica.CopyMessages.Piece;
import org.orrery.cluster.replica.CopyMessages.Wanted;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the local files equal to the files of another replica's {@link FileSource}. Only pieces
 * that differ are sent, so a copy that broke off loses little. The source reads, the network
 * carries, this thread writes and others sync, all at the same time. One thread.
 *
 * <p>Equal pieces are written again: after a failed sync they may be in the cache only.
 */
final class FileCopy implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FileCopy.class);

  private static final byte[] NOTHING = {};

  /** Pieces that are asked for while an earlier one is written. */
  private static final int PIECES_AHEAD = 8;

  /** Well within the time after which a source ends a copy. */
  private static final long QUIET_NANOS_MAX = 2_000_000_000L;

  private final FileStore files;
  private final NodeCalls calls;
  private final long cluster;
  private final Peer source;
  private final Clock clock;
  private final Executor threads;
  private final NodeCalls.Line pieces;
  private long reachedIndex;
  private final AtomicLong sentBytes = new AtomicLong();
  private long askedNanos;

  /** The message of the last piece that was taken. */
  private byte @Nullable [] taken;

  /** As {@link CopyShortcuts#settle}. */
  interface Shortcuts {
    Map<Path, Long> settle(List<Path> segments, CopyShortcuts.Pulse pulse) throws IOException;
  }

  FileCopy(
      FileStore files, NodeCalls calls, long cluster, Peer source, Clock clock, Executor threads) {
    this.files = files;
    this.calls = calls;
    this.cluster = cluster;
    this.source = source;
    this.clock = clock;
    this.threads = threads;
    this.pieces = calls.bulkLine(source, Service.READ_FILE);
    this.askedNanos = clock.nanos();
  }

  /** Any thread. */
  long sentBytes() {
    return sentBytes.get();
  }

  /** What the source has now. It is told of a committed change that it should have made. */
  Listing list(EntryId committed) throws IOException {
    byte[] request = new Opening(cluster, committed).encode();
    return Listing.decode(NodeCalls.await(calls.call(source, Service.LIST_FILES, request)));
  }

  /** Copies all files, durably, and removes the others; the mark that fits them. */
  ReplicaMark copy(Listing listing, SharedFiles shared, Shortcuts shortcuts) throws IOException {
    Set<Path> wanted = new HashSet<>(listing.files());
    Set<Path> own = new HashSet<>(shared.list(files));
    for (Path file : own) {
      if (!wanted.contains(file)) {
        boolean _ = files.delete(file);
      }
    }
    shared.syncNames(files);
    if (!listing.files().stream().allMatch(shared::contains)) {
      throw new IOException("the source lists a file that is not shared");
    }
    for (int from = 0; from < listing.files().size(); ) {
      int to = stepEnd(listing.files(), from);
      copy(listing.copy(), listing.files().subList(from, to), own, shortcuts);
      from = to;
    }
    shared.syncNames(files);
    return new ReplicaMark(
        ReplicaMark.Use.REPLICA,
        listing.applied().id(),
        listing.applied().members(),
        Math.max(reachedIndex, listing.repeatedEnd()));
  }

  /** The files of a step share a directory, so the placement comes before the first segment. */
  private static int stepEnd(List<Path> all, int from) {
    Path directory = SharedFiles.parent(all.get(from));
    int to = from + 1;
    while (to < Math.min(all.size(), from + CopyShortcuts.FILES_MAX)
        && SharedFiles.parent(all.get(to)).equals(directory)) {
      to++;
    }
    return to;
  }

  private void copy(long copy, List<Path> step, Set<Path> own, Shortcuts shortcuts)
      throws IOException {
    List<Path> segments = step.stream().filter(CopyShortcuts::appliesTo).toList();
    Map<Path, Long> unsettled = new HashMap<>();
    if (!segments.isEmpty()) {
      CopyShortcuts.Pulse pulse =
          () -> {
            if (clock.nanos() - askedNanos > QUIET_NANOS_MAX) {
              touch(copy, step.getFirst());
            }
          };
      unsettled.putAll(shortcuts.settle(segments, pulse));
      touch(copy, step.getFirst());
    }
    copyAll(
        copy,
        step.stream()
            .filter(file -> !CopyShortcuts.appliesTo(file) || unsettled.containsKey(file))
            .toList(),
        file -> {
          long bytes = unsettled.getOrDefault(file, -1L);
          return bytes >= 0 && bytes <= PIECE_BYTES && !own.contains(file);
        });
  }

  /**
   * Copies files, durably. A source lets go of a file when the next is asked for, so only files
   * that take one request are asked for ahead. If one takes more after all, the copy fails and
   * begins anew.
   */
  private void copyAll(long copy, List<Path> paths, Predicate<Path> takesOneRequest)
      throws IOException {
    Deque<CompletableFuture<byte[]>> asked = new ArrayDeque<>();
    try (var syncs = new CopySyncs(threads)) {
      for (int each = 0; each < paths.size(); each++) {
        int end = Math.min(paths.size(), each + PIECES_AHEAD);
        for (int next = each + asked.size();
            next < end && takesOneRequest.test(paths.get(next));
            next++) {
          asked.add(ask(copy, paths.get(next), 0, NOTHING));
        }
        copy(copy, paths.get(each), asked.poll(), syncs);
      }
      syncs.await();
    }
  }

  /** Asks for nothing: the source learns that the copy goes on, and says how far its files are. */
  private void touch(long copy, Path next) throws IOException {
    var _ = take(ask(copy, next, Long.MAX_VALUE / 2, NOTHING));
  }

  /** Fills an empty file from one that never changes; whether that has the length and CRC-32C. */
  boolean fetch(Path file, long bytes, int crc, StoredFile target) throws IOException {
    var checksum = new CRC32C();
    for (long offset = 0; offset < bytes; offset += PIECE_BYTES) {
      Piece piece = take(ask(CopyMessages.PRESENT, file, offset, NOTHING));
      if (piece.length() != bytes) {
        return false;
      }
      checksum.update(piece.bytes().duplicate());
      target.write(offset, piece.bytes());
      if (offset % CopySyncs.UNSYNCED_BYTES_MAX == 0 && offset > 0) {
        target.sync();
      }
    }
    return (int) checksum.getValue() == crc;
  }

  /** Copies a file, whose first piece may have been asked for. */
  private void copy(
      long copy, Path path, @Nullable CompletableFuture<byte[]> asked, CopySyncs syncs)
      throws IOException {
    // Files never get shorter, so one that is longer here has to be made anew.
    for (var first = asked; !overwrite(copy, path, first, syncs); first = null) {
      boolean _ = files.delete(path);
    }
  }

  /** False when the file here is too long, and nothing was written. */
  private boolean overwrite(
      long copy, Path path, @Nullable CompletableFuture<byte[]> asked, CopySyncs syncs)
      throws IOException {
    StoredFile file = openOrCreate(path);
    boolean isHandedOver = false;
    try {
      var target = new Target(copy, path, file, file.length());
      Request request = asked != null ? new Request(asked, Piece.room(0)) : ask(target, 0);
      Piece first = take(request);
      if (first.length() >= 0 && first.length() < target.ownLength()) {
        return false;
      }
      if (first.length() >= 0 || target.ownLength() > 0) {
        writeAll(target, first, syncs);
        isHandedOver = true;
        syncs.finish(file, first.length());
        return true;
      }
    } finally {
      if (!isHandedOver) {
        syncs.giveUp(file);
      }
    }
    // The source lacks the file, and it was made here just now.
    boolean _ = files.delete(path);
    return true;
  }

  /** A file here, as it was before its copy began. */
  private record Target(long copy, Path path, StoredFile file, long ownLength) {}

  /** A piece that was asked for, with the bytes that the file here had in its place. */
  private record Request(CompletableFuture<byte[]> answer, ByteBuffer own) {}

  private void writeAll(Target target, Piece first, CopySyncs syncs) throws IOException {
    Deque<Request> asked = new ArrayDeque<>();
    long askedEnd = PIECE_BYTES;
    if (first.length() >= PIECE_BYTES) {
      target.file().passCache();
    }
    for (long offset = 0; offset < first.length(); offset += PIECE_BYTES) {
      for (; asked.size() < PIECES_AHEAD && askedEnd < first.length(); askedEnd += PIECE_BYTES) {
        asked.add(ask(target, askedEnd));
      }
      Piece piece = offset == 0 ? first : take(asked.removeFirst());
      if (piece.bytes().hasRemaining()) {
        target.file().write(offset, piece.bytes());
      }
      if (offset % CopySyncs.UNSYNCED_BYTES_MAX == 0 && offset > 0) {
        syncs.sync(target.file());
      }
    }
  }

  private StoredFile openOrCreate(Path path) throws IOException {
    try {
      return files.open(path, FileStore.Mode.WRITE);
    } catch (NoSuchFileException _) {
      return files.open(path, FileStore.Mode.CREATE);
    }
  }

  /** What cannot be read is written anew, which is how a disk replaces a bad sector. */
  private static ByteBuffer ownPiece(Target target, long offset) {
    try {
      return FileSource.piece(target.file(), offset, target.ownLength());
    } catch (IOException e) {
      LOG.warn("cluster.piece_unreadable file={} offset={}", target.path(), offset, e);
      return Piece.room(0);
    }
  }

  private Request ask(Target target, long offset) {
    ByteBuffer own = ownPiece(target, offset);
    byte[] digest = own.hasRemaining() ? CopyMessages.digest(own) : NOTHING;
    return new Request(ask(target.copy(), target.path(), offset, digest), own);
  }

  private CompletableFuture<byte[]> ask(long copy, Path file, long offset, byte[] digest) {
    askedNanos = clock.nanos();
    byte[] request = new Wanted(cluster, copy, file, offset, digest).encode();
    return pieces.call(request);
  }

  /** The source sends no bytes where they equal the own ones. */
  private Piece take(Request request) throws IOException {
    Piece piece = take(request.answer());
    return piece.bytes().hasRemaining() || piece.length() < 0
        ? piece
        : new Piece(piece.length(), piece.reachedIndex(), request.own());
  }

  /** Waits for a piece, whose bytes last until the next is taken. */
  private Piece take(CompletableFuture<byte[]> answer) throws IOException {
    if (taken != null) {
      pieces.recycle(taken);
      taken = null;
    }
    byte[] message = NodeCalls.await(answer);
    taken = message;
    Piece piece = Piece.decode(message);
    reachedIndex = Math.max(reachedIndex, piece.reachedIndex());
    sentBytes.addAndGet(piece.bytes().remaining());
    return piece;
  }

  @Override
  public void close() {
    pieces.close();
  }
}
