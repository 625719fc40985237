package org.orrery.base.seam.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.MachineFiles;

/** The operating system's files, with the rights of this process. */
public final class SystemMachineFiles implements MachineFiles {

  @Override
  public InputStream read(Path file) throws IOException {
    // Closing any descriptor of a file gives up this process's lock on it. Lock files are empty.
    boolean isLock = file.toRealPath().endsWith("LOCK") && Files.size(file) == 0;
    return isLock ? InputStream.nullInputStream() : Files.newInputStream(file);
  }

  @Override
  public OutputStream write(Path file) throws IOException {
    return Files.newOutputStream(file);
  }

  @Override
  public List<Listed> list(Path directory) throws IOException {
    var listed = new ArrayList<Listed>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        BasicFileAttributes attributes = attributes(file);
        if (attributes != null && attributes.isRegularFile()) {
          listed.add(
              new Listed(
                  String.valueOf(file.getFileName()),
                  attributes.size(),
                  attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS)));
        }
      }
    }
    return listed;
  }

  @Override
  public List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  @Override
  public Status status(Path file) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    FileTime changed =
        file.getFileSystem().supportedFileAttributeViews().contains("unix")
            ? (FileTime) Files.getAttribute(file, "unix:ctime")
            : attributes.lastModifiedTime();
    return new Status(
        attributes.size(),
        attributes.lastAccessTime().to(TimeUnit.MICROSECONDS),
        attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS),
        changed.to(TimeUnit.MICROSECONDS),
        attributes.isDirectory());
  }

  /** Null for a file that was deleted since the directory was read. */
  private static @Nullable BasicFileAttributes attributes(Path file) throws IOException {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class);
    } catch (NoSuchFileException _) {
      return null;
    }
  }
}
