package org.orrery.storage.segment;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.AwayBytes;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.base.seam.StoredFile;
import org.orrery.storage.codec.RemoteBytes;

/**
 * The bytes of a segment file. A small file is held in the heap; a large file is read on demand.
 * Files are never mapped: when the disk fails to deliver a mapped page, or the file has become
 * shorter, the operating system ends the process. A failed read ends only its statement. Any
 * thread; no read may follow {@link #close}.
 */
final class SegmentBytes implements RemoteBytes, AutoCloseable {

  /** Files of up to so many bytes are held, and so cost no file handle. */
  private static final int HELD_BYTES_MAX = 1 << 14;

  private static final int CHECKED_BYTES = 1 << 16;

  /** The unit that is read and cached from a file whose blocks are read again. */
  private static final int PAGE_BYTES = 1 << 16;

  private static final int WARMED_PAGES_MAX = 16;

  private final StoredFile file;
  private final long size;

  /** All bytes, or none when they are not held. */
  private final MemorySegment held;

  /** Says whether a page of so many bytes may be kept; null when none may. */
  private volatile @Nullable LongPredicate room;

  /** Pages that were read; null for others. */
  private volatile AtomicReferenceArray<byte @Nullable []> pages = new AtomicReferenceArray<>(0);

  private SegmentBytes(StoredFile file, long size, MemorySegment held) {
    this.file = file;
    this.size = size;
    this.held = held;
  }

  /** Takes over an open file, which is closed with this, or at once on a failure. */
  static SegmentBytes of(StoredFile file) throws IOException {
    boolean isKept = false;
    try {
      var unheld = new SegmentBytes(file, file.length(), MemorySegment.NULL);
      isKept = unheld.size > HELD_BYTES_MAX;
      if (isKept) {
        return unheld;
      }
      var bytes = new byte[(int) unheld.size];
      unheld.read(0, bytes, 0, bytes.length);
      return new SegmentBytes(file, unheld.size, MemorySegment.ofArray(bytes));
    } finally {
      if (!isKept) {
        file.close();
      }
    }
  }

  /** Takes the bytes that are held anew from a file that was repaired. */
  void reread(StoredFile repaired) throws IOException {
    if (isHeld()) {
      int _ = repaired.read(0, held.asByteBuffer());
    }
  }

  long size() {
    return size;
  }

  /** Whether all bytes are in the heap, as {@link #held()}. */
  boolean isHeld() {
    return held.byteSize() == size;
  }

  MemorySegment held() {
    return held;
  }

  /** Null unless the bytes have to come from another node. */
  @Nullable AwayBytes away() {
    return isHeld() ? null : file.away();
  }

  /** Says that some bytes will soon be read. */
  void expect(List<Range> ranges) {
    AwayBytes away = away();
    if (away != null) {
      away.expect(ranges);
    }
  }

  /** Has the operating system cache the pages in which the first of some ranges begin. Waits. */
  void warm(Stream<Range> ranges) {
    if (isHeld()) {
      return;
    }
    AtomicReferenceArray<byte @Nullable []> kept = pages;
    var bytes = new byte[PAGE_BYTES];
    ranges
        .filter(range -> range.offset() >= 0 && range.offset() < size)
        .mapToInt(range -> (int) (range.offset() / PAGE_BYTES))
        .distinct()
        .limit(WARMED_PAGES_MAX)
        .filter(page -> page >= kept.length() || kept.get(page) == null)
        .mapToLong(page -> (long) page * PAGE_BYTES)
        .forEach(start -> read(start, bytes, 0, (int) Math.min(PAGE_BYTES, size - start)));
  }

  /** Some bytes, in the heap. */
  MemorySegment part(long offset, long count) {
    if (offset < 0 || count < 0 || offset > size - count) {
      throw SegmentErrors.notASegment("part outside of the file");
    }
    if (isHeld()) {
      return held.asSlice(offset, count);
    }
    var bytes = new byte[Math.toIntExact(count)];
    read(offset, bytes, 0, bytes.length);
    return MemorySegment.ofArray(bytes);
  }

  /** A section, in the heap. */
  MemorySegment part(SectionEntry section) {
    MemorySegment part = part(section.offset(), section.bytes());
    if (Crc.of(part, 0, part.byteSize()) != section.crc()) {
      throw damaged(section);
    }
    return part;
  }

  /** Checks a section without keeping it. */
  void verify(SectionEntry section) {
    if (section.offset() < 0
        || section.bytes() < 0
        || section.offset() > size - section.bytes()
        || crc(section.offset(), section.bytes()) != section.crc()) {
      throw damaged(section);
    }
  }

  private static OrreryException damaged(SectionEntry section) {
    return SegmentErrors.notASegment("checksum of section " + section.type());
  }

  @Override
  public void read(long offset, byte[] target, int at, int count) {
    if (isHeld()) {
      MemorySegment.copy(held, ValueLayout.JAVA_BYTE, offset, target, at, count);
      return;
    }
    int read;
    try {
      read = count == 0 ? 0 : file.read(offset, ByteBuffer.wrap(target, at, count));
    } catch (NoSuchFileException e) {
      throw SegmentErrors.notASegment("it is missing").causedBy(e);
    } catch (FileSystemException e) {
      // The file could not be opened again, which says nothing about what is in it.
      throw SegmentErrors.ioError("open", e);
    } catch (IOException e) {
      throw SegmentErrors.notASegment("a page could not be read").causedBy(e);
    }
    if (read != count) {
      throw SegmentErrors.notASegment("the file has become shorter");
    }
  }

  /** Keeps pages of which parts are read by {@link #readKept}. */
  void keepPages(LongPredicate newRoom) {
    if (!isHeld()) {
      room = newRoom;
      forgetPages();
    }
  }

  /** Lets go of the pages that are kept. */
  void forgetPages() {
    if (room != null) {
      pages = new AtomicReferenceArray<>(Math.toIntExact((size + PAGE_BYTES - 1) / PAGE_BYTES));
    }
  }

  /** As {@link #read}, from pages that are kept: a call to the operating system costs more. */
  void readKept(long offset, byte[] target, int at, int count) {
    LongPredicate admits = room;
    if (admits == null || away() != null) {
      read(offset, target, at, count);
      return;
    }
    AtomicReferenceArray<byte @Nullable []> kept = pages;
    int done = 0;
    while (done < count) {
      int page = (int) ((offset + done) / PAGE_BYTES);
      int within = (int) ((offset + done) % PAGE_BYTES);
      byte[] bytes = kept.get(page);
      if (bytes == null) {
        long start = (long) page * PAGE_BYTES;
        int length = (int) Math.min(PAGE_BYTES, size - start);
        if (!admits.test(length)) {
          read(offset + done, target, at + done, count - done);
          return;
        }
        bytes = new byte[length];
        read(start, bytes, 0, length);
        kept.set(page, bytes);
      }
      int part = Math.min(count - done, bytes.length - within);
      System.arraycopy(bytes, within, target, at + done, part);
      done += part;
    }
  }

  /** CRC-32C of some bytes. */
  int crc(long offset, long count) {
    var crc = new CRC32C();
    if (isHeld()) {
      crc.update(held.asSlice(offset, count).asByteBuffer());
      return (int) crc.getValue();
    }
    var piece = new byte[(int) Math.min(count, CHECKED_BYTES)];
    for (long done = 0; done < count; done += piece.length) {
      int length = (int) Math.min(piece.length, count - done);
      read(offset + done, piece, 0, length);
      crc.update(piece, 0, length);
    }
    return (int) crc.getValue();
  }

  /** Idempotent. */
  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw SegmentErrors.ioError("close", e);
    }
  }
}
