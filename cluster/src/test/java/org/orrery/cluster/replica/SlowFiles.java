package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;

/** A store whose syncs take simulated time, so that other things happen before they are done. */
record SlowFiles(FileStore below, Runnable pause, Runnable beforeRead) implements FileStore {

  @Override
  public StoredFile open(Path path, Mode mode) throws IOException {
    StoredFile file = below.open(path, mode);
    return new StoredFile() {
      @Override
      public int read(long offset, ByteBuffer target) throws IOException {
        beforeRead.run();
        return file.read(offset, target);
      }

      @Override
      public void write(long offset, ByteBuffer source) throws IOException {
        file.write(offset, source);
      }

      @Override
      public void sync() throws IOException {
        pause.run();
        file.sync();
      }

      @Override
      public long length() throws IOException {
        return file.length();
      }

      @Override
      public void preallocate(long length) throws IOException {
        file.preallocate(length);
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    below.createDirectories(directory);
  }

  @Override
  public List<Path> list(Path directory) throws IOException {
    return below.list(directory);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    below.rename(from, to);
  }

  @Override
  public boolean delete(Path file) throws IOException {
    return below.delete(file);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    pause.run();
    below.syncDirectory(directory);
  }

  @Override
  public AutoCloseable lock(Path file) throws IOException {
    return below.lock(file);
  }

  @Override
  public long freeBytes() {
    return 1L << 40;
  }

  @Override
  public long volumeBytes() {
    return 1L << 41;
  }
}
