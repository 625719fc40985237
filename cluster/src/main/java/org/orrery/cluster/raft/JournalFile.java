package org.orrery.cluster.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/**
 * One file of a {@link Journal}. Files are used again and again, so that a sync changes no
 * metadata; a spare file has zeros for a header. Records begin at multiples of 8.
 *
 * <pre>
 * header  crc32c u32 | format u16 | is fresh u16 | sequence i64 | salt i64 | term i64 | index i64
 * record  crc32c u32 | is members 1 bit, length 31 bits | term i64 | index i64 | durable i64 | body
 * </pre>
 *
 * <p>The header names the entry before the file's first. A record's checksum begins with the salt,
 * so that records of an earlier use do not count. {@code durable} is the last index that was on the
 * disk when the record was written: it tells damage from a write that a crash cut off.
 */
final class JournalFile {

  static final int HEADER_BYTES = 40;

  private static final int RECORD_BYTES = 32;
  private static final int ALIGNMENT = 8;
  private static final short FORMAT = 1;

  /** Up to here a body is copied, which costs less than a second write. */
  private static final int COPIED_BYTES_MAX = 16 << 10;

  /**
   * What a file in use says of itself.
   *
   * @param sequence orders the files
   * @param isFresh whether the files before it no longer count
   * @param previous the entry before the file's first; later entries of earlier files do not count
   */
  record Header(long sequence, long salt, boolean isFresh, EntryId previous) {}

  private final Path path;
  private final StoredFile file;
  private @Nullable Header header;

  /** Where each record begins, and after the last one where the next would. */
  private int[] offsets = {HEADER_BYTES};

  private long[] terms = {};
  private int count;

  /** The file's length when it was begun. */
  private long begunBytes;

  /** The greatest index that a record which was read calls durable. */
  private long vouchedIndex;

  private JournalFile(Path path, StoredFile file) {
    this.path = path;
    this.file = file;
  }

  /** A new spare file, with room for so many bytes. Its name is not yet durable. */
  static JournalFile create(FileStore files, Path path, int bytes) throws IOException {
    var created = new JournalFile(path, files.open(path, FileStore.Mode.CREATE));
    try {
      if (bytes > 0) {
        created.file.preallocate(bytes);
        created.file.sync();
      }
      return created;
    } catch (IOException e) {
      created.delete(files);
      throw e;
    }
  }

  /** A file as it is; {@link #readHeader} comes next. */
  static JournalFile open(FileStore files, Path path) throws IOException {
    return new JournalFile(path, files.open(path, FileStore.Mode.WRITE));
  }

  /**
   * Finds out whether the file is in use.
   *
   * @throws OrreryException {@code XX001} when the header is damaged
   */
  boolean readHeader() throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES);
    int _ = file.read(0, bytes);
    if (Arrays.equals(bytes.array(), new byte[HEADER_BYTES])) {
      return false;
    }
    bytes.clear();
    if (bytes.getInt() != checksum(0, bytes, 0, HEADER_BYTES) || bytes.getShort() != FORMAT) {
      throw damaged();
    }
    boolean isFresh = bytes.getShort() != 0;
    header = new Header(bytes.getLong(), bytes.getLong(), isFresh, EntryId.read(bytes));
    return true;
  }

  OrreryException damaged() {
    return OrreryException.of(SqlState.DATA_CORRUPTED, "file \"%s\" is corrupted", path);
  }

  Header header() {
    return Objects.requireNonNull(header, "a spare file");
  }

  long previousIndex() {
    return header().previous().index();
  }

  long lastIndex() {
    return previousIndex() + count;
  }

  long vouchedIndex() {
    return vouchedIndex;
  }

  /** Bytes of the records after an entry. */
  int bytesAfter(long index) {
    return end() - offsets[(int) Math.clamp(index - previousIndex(), 0L, count)];
  }

  int end() {
    return offsets[count];
  }

  long term(long index) {
    return terms[place(index)];
  }

  private int place(long index) {
    return Objects.checkIndex((int) (index - previousIndex() - 1), count);
  }

  /** Bytes that an entry takes. */
  static int bytes(JournalEntry entry) {
    return recordBytes(entry.body().length);
  }

  private static int recordBytes(int bodyBytes) {
    return RECORD_BYTES + (bodyBytes + ALIGNMENT - 1 & -ALIGNMENT);
  }

  /** Takes a spare file into use. */
  void begin(Header first) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES);
    bytes.putInt(0).putShort(FORMAT).putShort((short) (first.isFresh() ? 1 : 0));
    bytes.putLong(first.sequence()).putLong(first.salt());
    bytes.putLong(first.previous().term()).putLong(first.previous().index());
    file.write(0, bytes.putInt(0, checksum(0, bytes, 0, HEADER_BYTES)).clear());
    header = first;
    begunBytes = file.length();
  }

  /** Whether a file that was begun takes more bytes without growing. */
  boolean hasRoom(long bytes) {
    return end() + bytes <= begunBytes;
  }

  /** Makes this a spare file, durably. */
  void retire() throws IOException {
    file.write(0, ByteBuffer.allocate(HEADER_BYTES));
    file.sync();
    header = null;
    count = 0;
    offsets = new int[] {HEADER_BYTES};
    terms = new long[0];
    vouchedIndex = 0;
  }

  void append(JournalEntry entry, long durableIndex) throws IOException {
    byte[] body = entry.body();
    boolean isCopied = body.length <= COPIED_BYTES_MAX;
    ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES + (isCopied ? body.length : 0));
    record.putInt(0).putInt(body.length | (entry.isMembers() ? Integer.MIN_VALUE : 0));
    record.putLong(entry.id().term()).putLong(entry.index()).putLong(durableIndex);
    CRC32C checksum = salted(header().salt());
    checksum.update(record.array(), Integer.BYTES, RECORD_BYTES - Integer.BYTES);
    checksum.update(body);
    record.putInt(0, (int) checksum.getValue());
    if (isCopied) {
      record.put(body);
    } else {
      file.write((long) end() + RECORD_BYTES, ByteBuffer.wrap(body));
    }
    file.write(end(), record.flip());
    note(entry.id().term(), body.length);
  }

  private void note(long term, int bodyBytes) {
    if (count == terms.length) {
      terms = Arrays.copyOf(terms, Math.max(64, 2 * count));
      offsets = Arrays.copyOf(offsets, terms.length + 1);
    }
    terms[count] = term;
    offsets[count + 1] = end() + recordBytes(bodyBytes);
    count++;
  }

  /** Forgets the entries after one; a later file says so on the disk. */
  void cutAfter(long index) {
    count = (int) Math.clamp(index - previousIndex(), 0L, count);
  }

  /**
   * Reads an entry.
   *
   * @throws OrreryException {@code XX001} when it is damaged
   */
  JournalEntry read(long index) throws IOException {
    int place = place(index);
    ByteBuffer record = ByteBuffer.allocate(offsets[place + 1] - offsets[place]);
    int _ = file.read(offsets[place], record);
    if (soundBodyBytes(record.flip(), 0) < 0) {
      throw damaged();
    }
    return entry(record, 0);
  }

  private static JournalEntry entry(ByteBuffer content, int at) {
    int word = content.getInt(at + Integer.BYTES);
    var body = new byte[word & Integer.MAX_VALUE];
    content.get(at + RECORD_BYTES, body);
    return new JournalEntry(
        new EntryId(content.getLong(at + 8), content.getLong(at + 16)), word < 0, body);
  }

  /** The length of the body of the record at a place; -1 when there is no sound record. */
  private int soundBodyBytes(ByteBuffer content, int at) {
    if (content.limit() - at < RECORD_BYTES) {
      return -1;
    }
    int length = content.getInt(at + Integer.BYTES) & Integer.MAX_VALUE;
    boolean isSound =
        length <= content.limit() - at - RECORD_BYTES
            && content.getInt(at) == checksum(header().salt(), content, at, RECORD_BYTES + length);
    return isSound ? length : -1;
  }

  /**
   * Reads the records up to the first damaged record, and passes on the entries that name members.
   */
  void scan(Consumer<JournalEntry> members) throws IOException {
    ByteBuffer content = content(file.length());
    for (int length = soundBodyBytes(content, end());
        length >= 0 && content.getLong(end() + 16) == lastIndex() + 1;
        length = soundBodyBytes(content, end())) {
      if (content.getInt(end() + Integer.BYTES) < 0) {
        members.accept(entry(content, end()));
      }
      vouchedIndex = Math.max(vouchedIndex, content.getLong(end() + 24));
      note(content.getLong(end() + 8), length);
    }
  }

  /** Whether a sound record after the scanned ones calls an entry durable. */
  boolean vouchesFor(long index) throws IOException {
    ByteBuffer content = content(file.length());
    long indexMax = previousIndex() + content.limit() / RECORD_BYTES;
    for (int at = end(); at <= content.limit() - RECORD_BYTES; at += ALIGNMENT) {
      long own = content.getLong(at + 16);
      if (own > index && own <= indexMax) {
        long durable = content.getLong(at + 24);
        if (durable >= index && durable < own && soundBodyBytes(content, at) >= 0) {
          return true;
        }
      }
    }
    return false;
  }

  /** Makes what was scanned durable. After a failed sync only writing it again does that. */
  void rewrite() throws IOException {
    file.write(0, content(end()));
    file.sync();
  }

  private ByteBuffer content(long bytes) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(bytes));
    int _ = file.read(0, content);
    return content.flip();
  }

  private static CRC32C salted(long salt) {
    var checksum = new CRC32C();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      checksum.update((int) (salt >>> shift));
    }
    return checksum;
  }

  /** The checksum of a header or record, without its first field. */
  private static int checksum(long salt, ByteBuffer bytes, int at, int length) {
    CRC32C checksum = salted(salt);
    checksum.update(bytes.slice(at + Integer.BYTES, length - Integer.BYTES));
    return (int) checksum.getValue();
  }

  /** May be called while another thread appends. */
  void sync() throws IOException {
    file.sync();
  }

  long length() throws IOException {
    return file.length();
  }

  void close() throws IOException {
    file.close();
  }

  void delete(FileStore files) throws IOException {
    file.close();
    boolean _ = files.delete(path);
  }
}
