package org.orrery.it.harness;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.orrery.base.seam.DiskErrors;
import org.orrery.bench.process.CommandFailed;
import org.orrery.bench.process.Commands;

/** A small file system in memory, which a test can fill. */
public record SmallVolume(Path path) implements AutoCloseable {

  private static final int MEGABYTE = 1 << 20;

  /** Mounts one; skips the test where that is not allowed. */
  public static SmallVolume mount(int megabytes) throws IOException {
    Path directory = Files.createTempDirectory("orrery-disk");
    try {
      String size = "size=" + megabytes + "m";
      Commands.run(List.of("mount", "-t", "tmpfs", "-o", size, "tmpfs", directory.toString()));
      return new SmallVolume(directory);
    } catch (CommandFailed e) {
      Files.delete(directory);
      return Assumptions.abort("skipped: no right to mount a small file system");
    }
  }

  /** Takes all space but some. */
  public void fill(int freeMegabytes) throws IOException {
    long bytes = Files.getFileStore(path).getUsableSpace() - (long) freeMegabytes * MEGABYTE;
    byte[] megabyte = new byte[MEGABYTE];
    try (var file = new RandomAccessFile(path.resolve("ballast").toFile(), "rw")) {
      file.seek(file.length());
      for (long written = 0; written < bytes; written += megabyte.length) {
        file.write(megabyte, 0, (int) Math.min(megabyte.length, bytes - written));
      }
    } catch (IOException e) {
      // A server has taken some of the space meanwhile.
      if (!DiskErrors.isDiskFull(e)) {
        throw e;
      }
    }
  }

  /** Gives back what {@link #fill} has taken. */
  public void free() throws IOException {
    Files.deleteIfExists(path.resolve("ballast"));
  }

  @Override
  public void close() throws IOException {
    Commands.run(List.of("umount", path.toString()));
    Files.delete(path);
  }
}
