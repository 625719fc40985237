package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.AwayBytes;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.base.seam.StoredFile;

/**
 * A segment file that is open for reading. It follows its file when that goes away, comes back or
 * is repaired, so an open handle neither fails then nor holds the space of a copy that was given
 * up.
 */
final class KeptHandle implements StoredFile, AwayBytes {

  /** Reads files that are away. */
  interface Elsewhere {
    /** As {@link StoredFile#read}. */
    int read(Stub stub, long offset, ByteBuffer target) throws IOException;

    /** As {@link AwayBytes#areAtHand}. */
    default boolean areAtHand(Stub stub, long offset, long count) {
      return false;
    }

    /** As {@link AwayBytes#expect}. */
    default void expect(Stub stub, List<Range> ranges) {}

    /** How often other nodes were asked. */
    default long count() {
      return 0;
    }
  }

  /** Where the bytes are. */
  sealed interface Source {}

  record OnDisk(StoredFile file) implements Source {}

  record Away(Stub stub) implements Source {}

  private final Elsewhere elsewhere;
  private final HangingReads reads;
  private final Consumer<KeptHandle> closing;
  private volatile Source source;

  /**
   * An open file.
   *
   * @param closing told before the file is closed; no {@link #turnTo} may follow
   */
  KeptHandle(Source source, Elsewhere elsewhere, HangingReads reads, Consumer<KeptHandle> closing) {
    this.reads = reads;
    this.source = source;
    this.elsewhere = elsewhere;
    this.closing = closing;
  }

  /** Reads from another source from now on. One thread at a time. */
  void turnTo(Source next) throws IOException {
    Source before = source;
    source = next;
    if (before instanceof OnDisk(StoredFile file)) {
      file.close();
    }
  }

  @Override
  public int read(long offset, ByteBuffer target) throws IOException {
    int start = target.position();
    while (true) {
      Source used = source;
      try {
        return switch (used) {
          case OnDisk(StoredFile file) -> reads.watch(() -> file.read(offset, target));
          case Away(Stub stub) -> elsewhere.read(stub, offset, target);
        };
      } catch (IOException e) {
        if (used.equals(source)) {
          throw e;
        }
        target.position(start);
      }
    }
  }

  @Override
  public @Nullable AwayBytes away() {
    return source instanceof Away ? this : null;
  }

  @Override
  public boolean areAtHand(long offset, long count) {
    return !(source instanceof Away(Stub stub)) || elsewhere.areAtHand(stub, offset, count);
  }

  @Override
  public void expect(List<Range> ranges) {
    if (source instanceof Away(Stub stub)) {
      elsewhere.expect(stub, ranges);
    }
  }

  @Override
  public void passCache() {
    if (source instanceof OnDisk(StoredFile file)) {
      file.passCache();
    }
  }

  @Override
  public long length() throws IOException {
    while (true) {
      Source used = source;
      try {
        return switch (used) {
          case OnDisk(StoredFile file) -> file.length();
          case Away(Stub stub) -> stub.print().bytes();
        };
      } catch (IOException e) {
        if (used.equals(source)) {
          throw e;
        }
      }
    }
  }

  @Override
  public void write(long offset, ByteBuffer bytes) throws IOException {
    throw readOnly();
  }

  @Override
  public void preallocate(long length) throws IOException {
    throw readOnly();
  }

  private static IOException readOnly() {
    return new IOException("the file is open for reading");
  }

  /** Nothing was written. */
  @Override
  public void sync() {}

  @Override
  public void close() throws IOException {
    closing.accept(this);
    if (source instanceof OnDisk(StoredFile file)) {
      file.close();
    }
  }
}
