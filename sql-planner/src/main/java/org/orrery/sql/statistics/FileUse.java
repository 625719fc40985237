package org.orrery.sql.statistics;

/** Temporary files that were made, and the bytes that were written to and read from them. */
public record FileUse(long files, long writtenBytes, long readBytes) {

  public static final FileUse NONE = new FileUse(0, 0, 0);

  public FileUse plus(FileUse other) {
    return other.equals(NONE)
        ? this
        : new FileUse(
            files + other.files, writtenBytes + other.writtenBytes, readBytes + other.readBytes);
  }

  /** What has come since an earlier count of the same files. */
  public FileUse since(FileUse earlier) {
    return equals(earlier)
        ? NONE
        : new FileUse(
            files - earlier.files,
            writtenBytes - earlier.writtenBytes,
            readBytes - earlier.readBytes);
  }
}
