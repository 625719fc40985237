package org.orrery.storage.manifest;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.ByteSink;

/**
 * A shard's manifest: what its chunks have in sealed files. A file of edits, each durable when
 * {@link #append} returns, that is rewritten as one edit per chunk when it has grown. Used by one
 * thread at a time. Each edit repeats its table's schema, so the file may be much larger than what
 * it says: it is read and written in pieces.
 *
 * <p>File: records of {@code u32 magic, u32 length, u32 CRC-32C of the length and payload, u32
 * place among the records of its append, payload}, zero-filled to 8 bytes, big-endian. The first
 * record's payload is {@code u8 3, u32 format version}; files of version 1 lack it. Payload of the
 * others: {@code u8 1} and a chunk state, or {@code u8 2, u64 chunk id}. What a crash leaves of the
 * last append, any of its sectors, is cut off; a bad record with a good append behind it is
 * corruption. So that this also tells damage to the last append, a drop of chunk 0, which there
 * never is, is written behind it once it is durable; the next append takes its place.
 *
 * <p>A file that has lost its end, or an older copy, is told by its {@link #editCount}. The second
 * record drops the chunk minus N, which there never is either, and each later edit adds one to N.
 * Earlier builds pass over that record and do not write it; their files are written anew when there
 * is room.
 */
public final class Manifest implements AutoCloseable {

  private static final int MAGIC = 0x4F724D46;
  private static final int HEADER_BYTES = 16;
  static final byte PUT = 1;
  private static final byte DROP = 2;
  private static final byte FORMAT = 3;

  /** Version of what is written and read. Grows with every change of what records hold. */
  static final int VERSION = 3;

  /** Its chunk states have no old row ids; it is written anew when it is opened. */
  static final int VERSION_WITHOUT_NAMES = 2;

  /** What a file has that does not say it. */
  private static final int VERSION_UNSAID = 1;

  private static final ManifestEdit END = new ManifestEdit.DropChunk(0);

  /** A file is rewritten when it is larger than this and than four times its content. */
  private static final long REWRITE_BYTES_MIN = 1 << 20;

  private final FileStore files;
  private final Path path;
  private final Map<Long, ChunkState> chunks = new TreeMap<>();
  private @Nullable StoredFile file;
  private long length;
  private long rewriteAt = REWRITE_BYTES_MIN;
  private long editCount;

  /** Whether the file that was read has the record that the count begins with. */
  private boolean wasCounted;

  /** Whether the file may end in the middle of a record, and has to be written anew. */
  private boolean isTorn;

  private boolean hasFailed;

  /** Where {@link #verify} goes on, and the place of the record before. */
  private long verifiedEnd;

  private int verifiedPlace;

  private Manifest(FileStore files, Path path) {
    this.files = files;
    this.path = path;
  }

  /**
   * Opens a shard's manifest, a new one if there is none.
   *
   * @throws OrreryException {@code XX001} when it is damaged, {@code 0A000} when it has a format
   *     version that this build does not read
   */
  public static Manifest open(FileStore files, Path path) {
    return open(files, path, 0);
  }

  /**
   * Opens a manifest that had an {@link #editCount} before.
   *
   * @throws OrreryException also {@code XX001} when it has less or is missing; nothing is changed
   */
  public static Manifest open(FileStore files, Path path, long editCountMin) {
    var manifest = new Manifest(files, path);
    try {
      List<Piece> content = manifest.load(editCountMin);
      if (content == null) {
        manifest.rewrite();
      }
      StoredFile open = files.open(path, FileStore.Mode.WRITE);
      manifest.file = open;
      if (content != null) {
        // What is read may be what a failed sync has left in memory and never will be on disk.
        manifest.writeAgain(open, content);
        open.sync();
        manifest.markEnd(open);
        if (!manifest.wasCounted) {
          manifest.file = manifest.rewritten(open);
        }
      }
      return manifest;
    } catch (IOException e) {
      throw AtomicFiles.error("open", e);
    }
  }

  /** Records that follow each other, and the checksum that they had when they were loaded. */
  private record Piece(long at, long end, long checksum) {}

  /** Writes the file over itself, but nothing that is not what was loaded. */
  private void writeAgain(StoredFile open, List<Piece> loaded) throws IOException {
    try (StoredFile stored = files.open(path, FileStore.Mode.READ)) {
      var content = new FileWindow(stored);
      for (Piece piece : loaded) {
        byte[] bytes = content.read(piece.at(), Math.toIntExact(piece.end() - piece.at()));
        var checksum = new CRC32C();
        checksum.update(bytes);
        if (checksum.getValue() != piece.checksum()) {
          throw new IOException("the manifest has changed while it was read");
        }
        open.write(piece.at(), ByteBuffer.wrap(bytes));
      }
    }
  }

  /**
   * The chunks of a manifest that nobody has open, which is not changed.
   *
   * @throws OrreryException {@code XX001} when it is damaged
   */
  public static Collection<ChunkState> read(FileStore files, Path path) {
    return read(files, path, 0);
  }

  /** The same of a manifest that had an {@link #editCount} before. */
  public static Collection<ChunkState> read(FileStore files, Path path, long editCountMin) {
    var manifest = new Manifest(files, path);
    try {
      manifest.load(editCountMin);
    } catch (IOException e) {
      throw AtomicFiles.error("read", e);
    }
    return manifest.chunks();
  }

  /** Reads the file; its pieces, or null when it has to be written anew. */
  private @Nullable List<Piece> load(long editCountMin) throws IOException {
    List<Piece> content;
    try (StoredFile stored = files.open(path, FileStore.Mode.READ)) {
      content = replay(new FileWindow(stored), editCountMin);
    } catch (NoSuchFileException e) {
      content = null;
    }
    if (editCount < editCountMin) {
      throw AtomicFiles.behind(path);
    }
    return content;
  }

  private @Nullable List<Piece> replay(FileWindow content, long editCountMin) throws IOException {
    var schemas = new SharedSchemas();
    byte[] first = recordAt(content, 0);
    if (first == null) {
      // The first record came with the file's name: no crash tears it.
      throw AtomicFiles.corrupted(path);
    }
    int version = versionOf(first);
    if (version != VERSION && version != VERSION_WITHOUT_NAMES) {
      throw OrreryException.notSupported(
          "manifest has format version %d, this build reads version %d", version, VERSION);
    }
    int lastPlace = 0;
    var checksum = new CRC32C();
    checksum.update(first);
    var pieces = new ArrayList<Piece>();
    long pieceAt = 0;
    long at = first.length;
    while (at < content.length()) {
      byte[] record = recordAt(content, at);
      if (record == null) {
        requireTornTail(content, at);
        return null;
      }
      if (at - pieceAt >= FileWindow.BYTES) {
        pieces.add(new Piece(pieceAt, at, checksum.getValue()));
        pieceAt = at;
        checksum.reset();
      }
      checksum.update(record);
      lastPlace = placeOf(record, lastPlace);
      int payload = ByteBuffer.wrap(record).getInt(4);
      ManifestEdit edit = decode(ByteBuffer.wrap(record, HEADER_BYTES, payload), schemas, version);
      if (at == first.length) {
        wasCounted = edit.chunkId() < 0;
        editCount = wasCounted ? -edit.chunkId() : editCountMin;
      }
      apply(edit);
      at += record.length;
    }
    length = at;
    pieces.add(new Piece(pieceAt, at, checksum.getValue()));
    return version == VERSION ? pieces : null;
  }

  /** A record's place in its append, which no checksum covers. */
  private int placeOf(byte[] record, int lastPlace) {
    int place = ByteBuffer.wrap(record).getInt(12);
    if (place != 0 && place != lastPlace + 1) {
      throw AtomicFiles.corrupted(path);
    }
    return place;
  }

  private static int versionOf(byte[] content) {
    boolean hasVersion =
        ByteBuffer.wrap(content).getInt(4) == 1 + Integer.BYTES && content[HEADER_BYTES] == FORMAT;
    return hasVersion ? ByteBuffer.wrap(content).getInt(HEADER_BYTES + 1) : VERSION_UNSAID;
  }

  /** The record at {@code at}; null when there is no good one. */
  private static byte @Nullable [] recordAt(FileWindow content, long at) throws IOException {
    long left = Math.min(content.length() - at, Integer.MAX_VALUE - 2 * HEADER_BYTES);
    if (left < HEADER_BYTES) {
      return null;
    }
    ByteBuffer header = ByteBuffer.wrap(content.read(at, HEADER_BYTES));
    int payload = header.getInt(4);
    // Without its last zeros a record is torn too: what follows would not be where it is looked
    // for.
    if (header.getInt(0) != MAGIC
        || payload < 0
        || payload > left
        || padded(HEADER_BYTES + payload) > left) {
      return null;
    }
    // A damaged length may be more than the heap.
    if (payload > FileWindow.BYTES
        && header.getInt(8) != checksum(content, at + HEADER_BYTES, payload)) {
      return null;
    }
    byte[] record = content.read(at, padded(HEADER_BYTES + payload));
    boolean isGood =
        header.getInt(8) == checksum(record, HEADER_BYTES, payload)
            && isZero(record, HEADER_BYTES + payload, record.length);
    return isGood ? record : null;
  }

  private static boolean isZero(byte[] content, int from, int to) {
    for (int i = from; i < to; i++) {
      if (content[i] != 0) {
        return false;
      }
    }
    return true;
  }

  private void requireTornTail(FileWindow content, long from) throws IOException {
    for (long at = from + 8; at < content.length(); at += 8) {
      byte[] record = recordAt(content, at);
      if (record != null && ByteBuffer.wrap(record).getInt(12) == 0) {
        throw AtomicFiles.corrupted(path);
      }
    }
  }

  private static int padded(int bytes) {
    return bytes + 7 & ~7;
  }

  private static int checksum(byte[] bytes, int from, int count) {
    CRC32C crc = checksumOfLength(count);
    crc.update(bytes, from, count);
    return (int) crc.getValue();
  }

  private static int checksum(FileWindow content, long from, int count) throws IOException {
    CRC32C crc = checksumOfLength(count);
    for (long done = 0; done < count; done += FileWindow.BYTES) {
      crc.update(content.read(from + done, (int) Math.min(FileWindow.BYTES, count - done)));
    }
    return (int) crc.getValue();
  }

  private static CRC32C checksumOfLength(int count) {
    var crc = new CRC32C();
    crc.update(count >>> 24);
    crc.update(count >>> 16);
    crc.update(count >>> 8);
    crc.update(count);
    return crc;
  }

  /** Reads an edit whose checksum was right. */
  static ManifestEdit decode(ByteBuffer payload, SharedSchemas schemas, int version) {
    try {
      return switch (payload.get()) {
        case PUT ->
            new ManifestEdit.PutChunk(StateCodec.decode(payload, schemas, version == VERSION));
        case DROP -> new ManifestEdit.DropChunk(payload.getLong());
        default -> throw StateCodec.corrupted();
      };
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw StateCodec.corrupted().causedBy(e);
    }
  }

  private void apply(ManifestEdit edit) {
    if (edit.chunkId() > 0) {
      editCount++;
    }
    switch (edit) {
      case ManifestEdit.PutChunk put -> chunks.put(put.chunkId(), put.state());
      case ManifestEdit.DropChunk drop -> chunks.remove(drop.chunkId());
    }
  }

  private static void encode(ManifestEdit edit, int place, ByteSink sink) {
    int start = begin(place, sink);
    switch (edit) {
      case ManifestEdit.PutChunk put -> {
        sink.writeByte(PUT);
        StateCodec.encode(put.state(), sink);
      }
      case ManifestEdit.DropChunk drop -> {
        sink.writeByte(DROP);
        sink.writeLong(drop.chunkId());
      }
    }
    end(start, sink);
  }

  private static int begin(int place, ByteSink sink) {
    int start = sink.length();
    sink.writeInt(MAGIC);
    sink.writeInt(0);
    sink.writeInt(0);
    sink.writeInt(place);
    return start;
  }

  private static void end(int start, ByteSink sink) {
    int payload = sink.length() - start - HEADER_BYTES;
    sink.putInt(start + 4, payload);
    sink.putInt(start + 8, checksum(sink.array(), start + HEADER_BYTES, payload));
    while ((sink.length() & 7) != 0) {
      sink.writeByte(0);
    }
  }

  /** The chunks, by id. */
  public Collection<ChunkState> chunks() {
    return List.copyOf(chunks.values());
  }

  /** A number that grows with each durable edit and never falls. */
  public long editCount() {
    return editCount;
  }

  /** A chunk; null when it has nothing durable. */
  public @Nullable ChunkState chunk(long chunkId) {
    return chunks.get(chunkId);
  }

  /**
   * Makes edits durable. After {@code 53100} none of them is, and the next call writes the file
   * anew. After {@code 58030} nobody knows, and every later call fails: recover from the files.
   *
   * @throws OrreryException {@code 53100} or {@code 58030}
   */
  public void append(List<ManifestEdit> edits) {
    ByteSink sink = checked(edits);
    StoredFile open = takeFile();
    long end = write(open, edits, sink);
    try {
      open.sync();
    } catch (IOException e) {
      throw uncertain(e);
    }
    length = end;
    edits.forEach(this::apply);
    if (length > rewriteAt) {
      file = rewritten(open);
      return;
    }
    try {
      markEnd(open);
    } catch (IOException e) {
      throw uncertain(e);
    }
    file = open;
  }

  /** Checks that edits can be read again; their records if they make one piece, else null. */
  private static @Nullable ByteSink checked(List<ManifestEdit> edits) {
    var sink = new ByteSink(1 << 12);
    var schemas = new SharedSchemas();
    boolean isWhole = true;
    for (int place = 0; place < edits.size(); place++) {
      if (sink.length() >= FileWindow.BYTES) {
        sink = new ByteSink(1 << 12);
        isWhole = false;
      }
      int start = sink.length() + HEADER_BYTES;
      encode(edits.get(place), place, sink);
      // A record that cannot be read would keep the server from starting.
      ManifestEdit _ =
          decode(ByteBuffer.wrap(sink.array(), start, sink.length() - start), schemas, VERSION);
    }
    return isWhole ? sink : null;
  }

  /**
   * Checks the next durable records of the file; after the last come the first again.
   *
   * @param bytes how much to read, about; all is read if that is enough for it
   * @throws OrreryException {@code XX001} when one is damaged
   */
  public void verify(long bytes) {
    long at = verifiedEnd < length && bytes < length ? verifiedEnd : 0;
    long end = Math.min(length, at + bytes);
    try (StoredFile stored = files.open(path, FileStore.Mode.READ)) {
      var content = new FileWindow(stored);
      int lastPlace = verifiedPlace;
      while (at < end) {
        byte[] record = recordAt(content, at);
        if (record == null) {
          throw AtomicFiles.corrupted(path);
        }
        lastPlace = placeOf(record, lastPlace);
        at += record.length;
      }
      verifiedEnd = at;
      verifiedPlace = lastPlace;
    } catch (NoSuchFileException e) {
      throw AtomicFiles.behind(path).causedBy(e);
    } catch (IOException e) {
      throw AtomicFiles.error("read", e);
    }
  }

  /** Replaces a damaged file with what is in memory. Fails as {@link #append} does. */
  public void writeAnew() {
    file = rewritten(takeFile());
  }

  /** Tells readers that everything before was durable; not needed where there is no room for it. */
  private void markEnd(StoredFile open) throws IOException {
    var sink = new ByteSink(64);
    encode(END, 0, sink);
    try {
      open.write(length, ByteBuffer.wrap(sink.array(), 0, sink.length()));
    } catch (IOException e) {
      if (!DiskErrors.isDiskFull(e)) {
        throw e;
      }
    }
  }

  /** The file, which is to be put back when all went well. */
  private StoredFile takeFile() {
    if (hasFailed) {
      throw OrreryException.of(SqlState.IO_ERROR, "the manifest could not be written");
    }
    StoredFile open = file;
    file = null;
    if (open != null) {
      return open;
    }
    if (!isTorn) {
      throw Invariant.broken("manifest is closed");
    }
    rewrite();
    try {
      open = files.open(path, FileStore.Mode.WRITE);
    } catch (IOException e) {
      throw AtomicFiles.error("open", e);
    }
    isTorn = false;
    return open;
  }

  /** Writes edits, or the records that were made of them, and returns where they end. */
  private long write(StoredFile open, List<ManifestEdit> edits, @Nullable ByteSink records) {
    try {
      return records != null
          ? writePiece(open, length, records)
          : writeInPieces(open, length, new ByteSink(1 << 12), edits, true);
    } catch (OrreryException e) {
      throw uncertain(e);
    } catch (IOException e) {
      if (!DiskErrors.isDiskFull(e)) {
        throw uncertain(e);
      }
      // What was written ends in a torn record, which another one must not follow.
      isTorn = true;
      close(open);
      throw AtomicFiles.error("write", e);
    }
  }

  /**
   * Writes what a sink has and edits, from {@code from} on; returns where they end.
   *
   * @param isOneAppend whether the records have places, or each stands alone
   */
  private static long writeInPieces(
      StoredFile open, long from, ByteSink sink, List<ManifestEdit> edits, boolean isOneAppend)
      throws IOException {
    long at = from;
    for (int place = 0; place < edits.size(); place++) {
      if (sink.length() >= FileWindow.BYTES) {
        at = writePiece(open, at, sink);
        sink.truncate(0);
      }
      encode(edits.get(place), isOneAppend ? place : 0, sink);
    }
    return writePiece(open, at, sink);
  }

  private static long writePiece(StoredFile open, long at, ByteSink sink) throws IOException {
    open.write(at, ByteBuffer.wrap(sink.array(), 0, sink.length()));
    return at + sink.length();
  }

  /** Writes the file anew where that can wait when the disk is full. */
  private StoredFile rewritten(StoredFile open) {
    try {
      rewrite();
    } catch (OrreryException e) {
      if (e.state() != SqlState.DISK_FULL) {
        throw uncertain(e);
      }
      rewriteAt = 2 * length;
      return open;
    }
    close(open);
    try {
      return files.open(path, FileStore.Mode.WRITE);
    } catch (IOException e) {
      throw uncertain(e);
    }
  }

  private OrreryException uncertain(Exception cause) {
    hasFailed = true;
    return OrreryException.of(SqlState.IO_ERROR, "could not write file of the data directory")
        .causedBy(cause);
  }

  /** Writes the file anew with one edit per chunk. */
  private void rewrite() {
    var sink = new ByteSink(1 << 16);
    int start = begin(0, sink);
    sink.writeByte(FORMAT);
    sink.writeInt(VERSION);
    end(start, sink);
    long countBefore = Math.max(1, editCount);
    var edits = new ArrayList<ManifestEdit>();
    edits.add(new ManifestEdit.DropChunk(-countBefore));
    chunks.values().forEach(state -> edits.add(new ManifestEdit.PutChunk(state)));
    edits.add(END);
    long[] end = {0};
    AtomicFiles.replaceBy(files, path, open -> end[0] = writeInPieces(open, 0, sink, edits, false));
    Path parent = path.getParent();
    try {
      files.syncDirectory(parent == null ? Path.of("") : parent);
    } catch (IOException e) {
      // Even on a full disk: the file that is open has lost its name, and must get no more edits.
      throw uncertain(e);
    }
    editCount = countBefore + chunks.size();
    length = end[0];
    verifiedEnd = 0;
    rewriteAt = Math.max(REWRITE_BYTES_MIN, 4 * length);
  }

  @Override
  public void close() {
    StoredFile open = file;
    file = null;
    if (open != null) {
      close(open);
    }
  }

  private static void close(StoredFile open) {
    try {
      open.close();
    } catch (IOException e) {
      throw AtomicFiles.error("close", e);
    }
  }
}
