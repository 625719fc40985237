package org.orrery.cluster.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.storage.manifest.AtomicFiles;

/**
 * A small value that is replaced atomically, also on a full volume. The file has two places of 16
 * KiB. A value is written to one place after the other, so that neither a crash nor one damaged
 * place brings an older value back. One thread. Each place:
 *
 * <pre>
 * crc32c u32 | format u32 | length u32 | value
 * </pre>
 */
public final class TwoPlaceFile implements AutoCloseable {

  private static final int FORMAT = 1;
  private static final int PLACE_BYTES = 16 << 10;
  private static final int HEADER_BYTES = 3 * Integer.BYTES;

  private final StoredFile file;

  private TwoPlaceFile(StoredFile file) {
    this.file = file;
  }

  /**
   * The value in a file; null when there is no such file.
   *
   * @throws OrreryException {@code XX001} when both places are damaged
   */
  public static byte @Nullable [] read(FileStore files, Path path) throws IOException {
    try (StoredFile file = files.open(path, FileStore.Mode.READ)) {
      byte[] value = read(file, 0);
      value = value != null ? value : read(file, PLACE_BYTES);
      if (value == null) {
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "file \"%s\" is corrupted", path);
      }
      return value;
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private static byte @Nullable [] read(StoredFile file, int offset) throws IOException {
    ByteBuffer place = ByteBuffer.allocate(PLACE_BYTES);
    int _ = file.read(offset, place);
    int length = place.getInt(2 * Integer.BYTES);
    boolean isSound =
        length >= 0
            && length <= PLACE_BYTES - HEADER_BYTES
            && place.getInt(0) == checksum(place, length)
            && place.getInt(Integer.BYTES) == FORMAT;
    return isSound ? Arrays.copyOfRange(place.array(), HEADER_BYTES, HEADER_BYTES + length) : null;
  }

  /** Makes a file with a value, in place of any file of that name. */
  public static TwoPlaceFile create(FileStore files, Path path, byte[] value) throws IOException {
    ByteBuffer both = ByteBuffer.allocate(2 * PLACE_BYTES);
    both.put(place(value)).position(PLACE_BYTES).put(place(value)).clear();
    AtomicFiles.replace(files, path, both);
    files.syncDirectory(Objects.requireNonNull(path.getParent()));
    return new TwoPlaceFile(files.open(path, FileStore.Mode.WRITE));
  }

  /** Opens a file from which a value was read; a crash may have left it in one place only. */
  public static TwoPlaceFile open(FileStore files, Path path, byte[] value) throws IOException {
    var opened = new TwoPlaceFile(files.open(path, FileStore.Mode.WRITE));
    try {
      for (int offset = 0; offset < 2 * PLACE_BYTES; offset += PLACE_BYTES) {
        // A sound place is written again, unchanged: the disk may not have what was read.
        if (Arrays.equals(read(opened.file, offset), value)) {
          opened.write(offset, value);
        }
      }
      opened.set(value);
      return opened;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  private static ByteBuffer place(byte[] value) {
    Invariant.check(value.length <= PLACE_BYTES - HEADER_BYTES, "a value fits into its place");
    ByteBuffer place = ByteBuffer.allocate(HEADER_BYTES + value.length);
    place.putInt(0).putInt(FORMAT).putInt(value.length).put(value);
    return place.putInt(0, checksum(place, value.length)).clear();
  }

  private static int checksum(ByteBuffer place, int length) {
    var checksum = new CRC32C();
    checksum.update(place.duplicate().clear().position(Integer.BYTES).limit(HEADER_BYTES + length));
    return (int) checksum.getValue();
  }

  /** Replaces the value, durably. */
  public void set(byte[] value) throws IOException {
    write(0, value);
    write(PLACE_BYTES, value);
  }

  private void write(int offset, byte[] value) throws IOException {
    file.write(offset, place(value));
    file.sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
