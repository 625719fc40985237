package org.orrery.storage.segment;

import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.codec.RemoteBytes;

/**
 * The checksums of a long block's pieces, taken in one pass with that of the whole block. With them
 * a reader that wants few of its strings reads only those, and still checks all that it reads. Any
 * thread.
 */
final class LongBlock {

  private static final int PIECE_BYTES = 1 << 12;

  /** The first pass reads so many pieces at a time. */
  private static final int RUN_PIECES = 16;

  /** This object and its place in a map, roughly. */
  private static final long OWN_BYTES = 128;

  private final SegmentBytes source;
  private final long start;
  private final long end;
  private final int[] pieceCrcs;
  private final int crc;

  /** Reads a block from end to end. */
  LongBlock(SegmentBytes source, long start, long bytes) {
    this.source = source;
    this.start = start;
    this.end = start + bytes;
    pieceCrcs = new int[Math.toIntExact(Math.ceilDiv(bytes, PIECE_BYTES))];
    var whole = new CRC32C();
    var run = new byte[(int) Math.min(bytes, RUN_PIECES * PIECE_BYTES)];
    for (long from = start; from < end; from += run.length) {
      int count = (int) Math.min(run.length, end - from);
      source.read(from, run, 0, count);
      whole.update(run, 0, count);
      for (int at = 0; at < count; at += PIECE_BYTES) {
        pieceCrcs[pieceOf(from + at)] = Crc.of(run, at, Math.min(PIECE_BYTES, count - at));
      }
    }
    crc = (int) whole.getValue();
  }

  /** CRC-32C of the whole block, as it was read. */
  int crc() {
    return crc;
  }

  long retainedBytes() {
    return OWN_BYTES + (long) Integer.BYTES * pieceCrcs.length;
  }

  /**
   * The block's bytes by their offsets in the file, for one thread.
   *
   * @param later null if no string may stay unread
   */
  RemoteBytes open(@Nullable LaterReads later) {
    return new Reading(later);
  }

  /** Reads for any thread; a few pieces by one call to the operating system. */
  private void read(long offset, byte[] target, int at, int count) {
    if (count > RUN_PIECES * PIECE_BYTES) {
      new Reading(null).read(offset, target, at, count);
      return;
    }
    int within = (int) ((offset - start) % PIECE_BYTES);
    long from = offset - within;
    int bytes = Math.ceilDiv(within + count, PIECE_BYTES) * PIECE_BYTES;
    var pieces = new byte[(int) Math.min(bytes, end - from)];
    readPieces(from, pieces, 0, pieces.length);
    System.arraycopy(pieces, within, target, at, count);
  }

  private int pieceOf(long offset) {
    return (int) ((offset - start) / PIECE_BYTES);
  }

  private void readPieces(long from, byte[] target, int at, int count) {
    source.read(from, target, at, count);
    for (int done = 0; done < count; ) {
      int bytes = Math.min(PIECE_BYTES, count - done);
      if (Crc.of(target, at + done, bytes) != pieceCrcs[pieceOf(from + done)]) {
        throw SegmentErrors.notASegment("checksum of the block at " + start);
      }
      done += bytes;
    }
  }

  private final class Reading implements RemoteBytes {

    /** The last piece of which only a part was wanted. */
    private final byte[] kept = new byte[PIECE_BYTES];

    private long keptStart = -1;

    /** Null once it has been asked. */
    private @Nullable LaterReads later;

    private @Nullable RemoteBytes lasting;

    Reading(@Nullable LaterReads later) {
      this.later = later;
    }

    @Override
    public @Nullable RemoteBytes lasting() {
      if (later != null) {
        lasting = later.of(LongBlock.this::read);
        later = null;
      }
      return lasting;
    }

    @Override
    public void read(long offset, byte[] target, int at, int count) {
      for (int done = 0; done < count; ) {
        int left = count - done;
        int within = (int) ((offset + done - start) % PIECE_BYTES);
        long from = offset + done - within;
        if (within == 0 && left >= PIECE_BYTES) {
          int bytes = left - left % PIECE_BYTES;
          readPieces(from, target, at + done, bytes);
          done += bytes;
        } else {
          int bytes = Math.min(left, PIECE_BYTES - within);
          System.arraycopy(piece(from), within, target, at + done, bytes);
          done += bytes;
        }
      }
    }

    private byte[] piece(long from) {
      if (keptStart != from) {
        keptStart = -1;
        readPieces(from, kept, 0, (int) Math.min(PIECE_BYTES, end - from));
        keptStart = from;
      }
      return kept;
    }
  }
}
