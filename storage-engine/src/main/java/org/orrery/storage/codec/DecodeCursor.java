package org.orrery.storage.codec;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Reads little-endian bytes front to back: of a memory segment, or of a source that reads each part
 * when it is wanted, for blocks too large to be in memory whole. Large parts leave by one bulk
 * copy, because per-element access to segments does not vectorise. Single bytes are read ahead. A
 * read from the memory segment compiles to so much code that the JVM would take too long to compile
 * the callers at a start. Every read past the end is {@code XX001}. Not thread-safe.
 */
public final class DecodeCursor {
  /** So many numbers are read sooner from a copy in an array. */
  private static final int COPIED_NUMBERS_MIN = 8;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] copied = {};

  /** A block's header, nearly always. */
  private static final int AHEAD_BYTES = 64;

  private MemorySegment source = MemorySegment.NULL;

  /** Has the bytes instead of {@link #source}; null when that has them. */
  private @Nullable RemoteBytes remote;

  private long position;
  private long limit;

  /** The source's bytes {@code [aheadStart, aheadEnd)}. */
  private final byte[] ahead = new byte[AHEAD_BYTES];

  private long aheadStart;
  private long aheadEnd;

  /** Starts over at {@code length} bytes of {@code newSource} from {@code offset}. */
  public void open(MemorySegment newSource, long offset, long length) {
    Corruption.check(
        offset >= 0 && length >= 0 && offset <= newSource.byteSize() - length,
        "block outside of its file");
    source = newSource;
    remote = null;
    start(offset, length);
  }

  /** Starts over at bytes of a source that has them all. */
  void open(RemoteBytes newSource, long offset, long length) {
    source = MemorySegment.NULL;
    remote = newSource;
    start(offset, length);
  }

  private void start(long offset, long length) {
    position = offset;
    limit = offset + length;
    readAhead(offset);
  }

  private void readAhead(long from) {
    int count = (int) Math.min(AHEAD_BYTES, limit - from);
    copy(from, ahead, 0, count);
    aheadStart = from;
    aheadEnd = from + count;
  }

  private void copy(long from, byte[] target, int at, int count) {
    RemoteBytes elsewhere = remote;
    if (elsewhere == null) {
      MemorySegment.copy(source, ValueLayout.JAVA_BYTE, from, target, at, count);
    } else {
      elsewhere.read(from, target, at, count);
    }
  }

  /** A source read in whole bytes, of which a caller makes larger values. */
  private static MemorySegment part(RemoteBytes elsewhere, long from, int bytes) {
    byte[] part = new byte[bytes];
    elsewhere.read(from, part, 0, bytes);
    return MemorySegment.ofArray(part);
  }

  /** After a large part was taken, behind which single bytes may follow. */
  private void goOn() {
    if (position >= aheadEnd && position < limit) {
      readAhead(position);
    }
  }

  /** Bytes not read yet. */
  public long remaining() {
    return limit - position;
  }

  private long take(long count) {
    long at = position;
    Corruption.check(count >= 0 && count <= limit - at, "unexpected end");
    position = at + count;
    return at;
  }

  /** Skips {@code count} bytes and reads none: what follows may be skipped too. */
  public void skip(long count) {
    take(count);
  }

  /** Skips a frame and returns what reads it later; null when it has to be read now. */
  @Nullable UnreadFrame leaveUnread(int size, int length) {
    RemoteBytes lasting = remote == null ? null : remote.lasting();
    return lasting == null ? null : new UnreadFrame(lasting, take(size), size, length);
  }

  public int getByte() {
    long at = take(1);
    if (at >= aheadEnd) {
      readAhead(at);
    }
    return ahead[(int) (at - aheadStart)] & 0xFF;
  }

  /** The byte that {@link #getByte} gives next. */
  int peekByte() {
    int next = getByte();
    position--;
    return next;
  }

  public int getInt() {
    return remote == null ? source.get(EncodeBuffer.INT, take(4)) : (int) getTruncated(4);
  }

  public long getLong() {
    return remote == null ? source.get(EncodeBuffer.LONG, take(8)) : getTruncated(8);
  }

  /** An unsigned number of {@code count} (0 to 8) bytes. */
  public long getTruncated(int count) {
    long value = 0;
    if (remote != null) {
      for (int i = 0; i < count; i++) {
        value |= (long) getByte() << (8 * i);
      }
      return value;
    }
    long at = take(count);
    if (count > 0 && at + Long.BYTES <= source.byteSize()) {
      return source.get(EncodeBuffer.LONG, at) & (-1L >>> (Long.SIZE - Byte.SIZE * count));
    }
    for (int i = 0; i < count; i++) {
      value |= (source.get(ValueLayout.JAVA_BYTE, at + i) & 0xFFL) << (8 * i);
    }
    return value;
  }

  /** Reads {@code count} such numbers of so many bytes each into the start of {@code target}. */
  void getAllTruncated(int bytes, long[] target, int count) {
    if (count < COPIED_NUMBERS_MIN || bytes == 0) {
      for (int i = 0; i < count; i++) {
        target[i] = getTruncated(bytes);
      }
      return;
    }
    int length = bytes * count;
    copied = copied.length < length + Long.BYTES ? new byte[2 * length] : copied;
    getBytes(copied, 0, length);
    long mask = -1L >>> (Long.SIZE - Byte.SIZE * bytes);
    for (int i = 0; i < count; i++) {
      target[i] = (long) WORDS.get(copied, i * bytes) & mask;
    }
  }

  /** An unsigned LEB128 number. */
  long getVarint() {
    int first = getByte();
    // Most values have one byte, so their readers are compiled without the loop.
    return first < 0x80 ? first : getLongVarint(first & 0x7F);
  }

  /** The rest of a number whose lowest seven bits are {@code first}. */
  private long getLongVarint(long first) {
    long value = first;
    for (int shift = 7; shift < 64; shift += 7) {
      int next = getByte();
      value |= (next & 0x7FL) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw Corruption.of("overlong number");
  }

  /** A varint that must lie in [0, {@code max}]. */
  public int getCount(int max) {
    long value = getVarint();
    Corruption.check(value >= 0 && value <= max, "count out of range");
    return (int) value;
  }

  public long getZigZag() {
    return EncodeBuffer.unZigZag(getVarint());
  }

  public void getBytes(byte[] target, int at, int count) {
    long from = take(count);
    // A NULL between two long strings has no bytes, and is no reason to read ahead.
    if (count > 0) {
      copy(from, target, at, count);
      goOn();
    }
  }

  void getInts(int[] target, int count) {
    long from = take(4L * count);
    RemoteBytes elsewhere = remote;
    if (elsewhere == null) {
      MemorySegment.copy(source, EncodeBuffer.INT, from, target, 0, count);
    } else {
      MemorySegment part = part(elsewhere, from, 4 * count);
      MemorySegment.copy(part, EncodeBuffer.INT, 0, target, 0, count);
    }
    goOn();
  }

  void getLongs(long[] target, int at, int count) {
    long from = take(8L * count);
    RemoteBytes elsewhere = remote;
    if (elsewhere == null) {
      MemorySegment.copy(source, EncodeBuffer.LONG, from, target, at, count);
    } else {
      MemorySegment part = part(elsewhere, from, 8 * count);
      MemorySegment.copy(part, EncodeBuffer.LONG, 0, target, at, count);
    }
    goOn();
  }
}
