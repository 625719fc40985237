package org.orrery.sql.exec.rows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Batches in a temporary file, one after the other: i32 bytes of the batch, u32 checksum, then
 * {@link BatchBytes}. Written, then read, possibly several times; gone when closed. A write that
 * fails changes nothing.
 */
public final class SpillFile implements AutoCloseable {

  /** Bytes written at once, roughly. A query may write dozens of files at a time. */
  static final int BUFFER_BYTES =
      Math.clamp(HeapGuard.divisibleBytes() / 4096, 32 << 10, 256 << 10);

  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** Batches of at most so many bytes are read together with their headers. */
  private static final int SMALL_BATCH_BYTES = 8 << 10;

  private final SpillFiles owner;
  private final FileStore files;
  private final Path path;
  private final List<SqlType> types;
  private final AtomicLong readBytes = new AtomicLong();
  private ByteBuffer buffer = ByteBuffer.allocate(0);
  private @Nullable StoredFile file;
  private @Nullable Reader random;
  private long length;
  private long rowCount;
  private int batchBytesMax;

  SpillFile(SpillFiles owner, FileStore files, Path path, List<SqlType> types) {
    this.owner = owner;
    this.files = files;
    this.path = path;
    this.types = types;
  }

  /** Types of the columns. */
  public List<SqlType> types() {
    return types;
  }

  /** Rows appended. */
  public long rowCount() {
    return rowCount;
  }

  /** Bytes of the largest batch. */
  public int batchBytesMax() {
    return batchBytesMax;
  }

  /** Bytes of heap held. */
  public long retainedBytes() {
    return buffer.capacity();
  }

  /**
   * Appends the selected rows of a batch.
   *
   * @throws OrreryException {@code 53100} when the disk is full, {@code 58030} when it fails
   */
  public void append(Batch batch) {
    int count = batch.size();
    Vector[] columns = batch.columns();
    if (batch.selection() != null) {
      columns = VectorCopy.allocate(types, count);
      for (int column = 0; column < columns.length; column++) {
        VectorCopy.append(batch, column, 0, count, columns[column], 0);
      }
    }
    int bytes = Math.addExact(HEADER_BYTES, BatchBytes.size(columns, count));
    if (buffer.remaining() < bytes) {
      flush();
    }
    if (bytes > BUFFER_BYTES) {
      // An open file holds no more heap for long rows than for short ones.
      write(put(columns, count, bytes, allocate(bytes)));
    } else {
      buffer = put(columns, count, bytes, buffer.hasRemaining() ? buffer : allocate(BUFFER_BYTES));
    }
    rowCount += count;
    batchBytesMax = Math.max(batchBytesMax, bytes);
  }

  private static ByteBuffer allocate(int bytes) {
    return HeapGuard.allocate(bytes, () -> ByteBuffer.allocate(bytes))
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Adds the file's next batch, of so many bytes with its header, to a buffer. */
  private ByteBuffer put(Vector[] columns, int count, int bytes, ByteBuffer target) {
    ByteBuffer content =
        target.slice(target.position() + HEADER_BYTES, bytes - HEADER_BYTES).order(target.order());
    BatchBytes.write(columns, count, content);
    int checksum = checksum(content, position());
    target.putInt(content.limit()).putInt(checksum);
    return target.position(target.position() + content.limit());
  }

  /** Also of the file and the place, so that sound bytes from elsewhere do not pass. */
  private int checksum(ByteBuffer content, long position) {
    var crc = new CRC32C();
    crc.update(content.array(), content.arrayOffset(), content.limit());
    return (int) crc.getValue() ^ Long.hashCode(position) ^ Integer.reverse(path.hashCode());
  }

  /** Where the next batch goes; names it for {@link #read}. */
  public long position() {
    return length + buffer.position();
  }

  /**
   * A batch that was appended at a position; belongs to the caller.
   *
   * @throws OrreryException {@code 58030} when the disk fails, {@code XX001} when the file is
   *     damaged
   */
  public Batch read(long position) {
    if (position >= length) {
      // A transaction that has gone back to a savepoint reads its rows also when the disk is full.
      int from = (int) (position - length);
      ByteBuffer content = buffer.slice(from + HEADER_BYTES, buffer.getInt(from));
      return BatchBytes.read(types, content.order(buffer.order()));
    }
    if (random == null) {
      random = new Reader();
    }
    random.at = position;
    return Objects.requireNonNull(random.next());
  }

  private void flush() {
    write(buffer);
    buffer.clear();
  }

  /** Writes what is before a buffer's position. */
  private void write(ByteBuffer source) {
    int bytes = source.position();
    if (bytes > 0) {
      owner.grow(bytes);
      try {
        opened().write(length, source.slice(0, bytes));
      } catch (IOException e) {
        owner.shrink(bytes);
        throw SpillFiles.failed("write", e);
      }
      length += bytes;
    }
  }

  private StoredFile opened() throws IOException {
    StoredFile open = file;
    if (open == null) {
      open = files.open(path, FileStore.Mode.CREATE);
      file = open;
    }
    return open;
  }

  /** Ends writing and gives the write buffer's memory back. */
  public void finish() {
    flush();
    buffer = ByteBuffer.allocate(0);
  }

  /** A reader from the first row, after {@link #finish}. */
  public Reader reader() {
    return new Reader();
  }

  @Override
  public void close() {
    StoredFile open = file;
    if (open == null) {
      return;
    }
    file = null;
    owner.removed(length, readBytes.get());
    try {
      open.close();
      files.delete(path);
    } catch (IOException e) {
      throw SpillFiles.failed("remove", e);
    }
  }

  private OrreryException damaged() {
    return OrreryException.of(SqlState.DATA_CORRUPTED, "temporary file \"%s\" is corrupted", path)
        .withHint("Check the disk, and run the statement again.");
  }

  /** Goes through the file batch by batch. A batch is valid until the next is read. */
  public final class Reader {
    private long at;
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    private Reader() {}

    /** The next rows; null at the end. */
    public @Nullable Batch next() {
      if (at >= length) {
        return null;
      }
      try {
        long position = at;
        int ahead = batchBytesMax > SMALL_BATCH_BYTES ? HEADER_BYTES : batchBytesMax;
        ByteBuffer header = fill(Math.clamp(length - at, HEADER_BYTES, ahead));
        int size = header.getInt();
        int checksum = header.getInt();
        if (size < 0 || size > batchBytesMax) {
          throw damaged();
        }
        at = position + HEADER_BYTES;
        ByteBuffer content =
            size > header.remaining()
                ? fill(size)
                : header.slice(HEADER_BYTES, size).order(header.order());
        at = position + HEADER_BYTES + size;
        if (checksum != checksum(content, position)) {
          throw damaged();
        }
        if (size > BUFFER_BYTES) {
          bytes = ByteBuffer.allocate(0);
        }
        return HeapGuard.allocate(size, () -> BatchBytes.read(types, content));
      } catch (IOException e) {
        throw SpillFiles.failed("read", e);
      }
    }

    private ByteBuffer fill(int size) throws IOException {
      if (bytes.capacity() < size) {
        bytes = allocate(size);
      }
      bytes.clear().limit(size);
      while (bytes.hasRemaining()) {
        int read = opened().read(at, bytes);
        if (read < 0) {
          throw damaged();
        }
        at += read;
        readBytes.addAndGet(read);
      }
      return bytes.flip();
    }
  }
}
