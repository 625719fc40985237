package org.orrery.storage.segment;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;

/** Reads a segment file through the node's {@link DecodedBlocks}. Any thread. */
public final class KeptBlocks {
  /** A block of strings that takes more in the file is costly to unpack for a few of them. */
  private static final int LONG_STRINGS_BYTES_MIN = 64 << 10;

  /** So many rows of such a block are few. */
  private static final int FEW_STRINGS_MAX = 32;

  /** One of so many blocks tells whether its neighbours are decoded. */
  private static final int PROBED_EVERY = 16;

  /** So many numbers are copied from a decoded block in the time of decoding it. */
  public static final int COPIED_NUMBERS = 48;

  private static final int COPIED_ROWS_MAX = 256;

  /** So many stored bytes of strings are unpacked in the time of finding and copying a row. */
  private static final int UNPACKED_BYTES_A_COPY = 256;

  private static final int USUAL_COMPRESSION = 3;

  /** Decoding more than these bytes for look-ups waits until scans have cost about as much. */
  private static final int DECODED_AT_ONCE_BYTES = 1 << 20;

  private static final int SCANS_BEFORE_DECODING = 2;

  /** The values of so many rows stay in the processor's first cache until they are copied. */
  private static final int FETCHED_TOGETHER = 64;

  private static final byte UNSCANNED = 0;
  private static final byte SCANNED = 1;

  /** A block with a dictionary or with long strings. */
  private static final byte UNSUITED = 2;

  private final SegmentReader segment;
  private final DecodedBlocks.OfFile decoded = new DecodedBlocks.OfFile();

  private final AtomicInteger scansInstead = new AtomicInteger();

  /** What scans have found out about each block. Threads may miss each other's findings. */
  private volatile byte @Nullable [] scans;

  KeptBlocks(SegmentReader segment) {
    this.segment = segment;
  }

  /**
   * A block that is searched. Others may get the same vector: it is not to be changed, nor to be
   * handed to operators.
   *
   * @throws OrreryException {@code XX001} when the block is damaged
   */
  public Vector lookUp(int column, int block, DecoderPool decoders) {
    Vector values = decoded.get(numberOf(column, block));
    return values != null
        ? values
        : decodeAnew(column, block, null, null, decoders, decoders.decoded().takesNext());
  }

  /**
   * Up to how many rows of each block are copied sooner than some columns are decoded; 0 if their
   * blocks would not stay decoded, or are not yet worth it.
   */
  public int copiedPerBlock(int[] columns, DecoderPool decoders) {
    long missingBytes = 0;
    long stringBytes = 0;
    for (int column : columns) {
      for (int block = 0; block < segment.blockCount(); block += PROBED_EVERY) {
        int blocks = Math.min(PROBED_EVERY, segment.blockCount() - block);
        stringBytes += isOfStrings(column) ? blocks * segment.storedBytes(column, block) : 0;
        boolean isKept = decoded.get(numberOf(column, block)) != null;
        missingBytes += isKept ? 0 : blocks * decodedBytes(column, block);
      }
    }
    if (missingBytes > DECODED_AT_ONCE_BYTES && scansInstead.get() < SCANS_BEFORE_DECODING) {
      scansInstead.incrementAndGet();
      return 0;
    }
    long forStrings = stringBytes / segment.blockCount() / UNPACKED_BYTES_A_COPY;
    return decoders.decoded().hasRoomLeftFor(missingBytes)
        ? (int) Math.min(COPIED_ROWS_MAX, COPIED_NUMBERS + forStrings)
        : 0;
  }

  private boolean isOfStrings(int column) {
    return segment.columns().get(column).kind() == PhysicalKind.BYTES;
  }

  /** A guess. */
  private long decodedBytes(int column, int block) {
    long strings = isOfStrings(column) ? USUAL_COMPRESSION * segment.storedBytes(column, block) : 0;
    return (long) segment.blockRows(block) * Long.BYTES + strings;
  }

  /**
   * Decodes a block for a scan, like {@link SegmentReader#decode}. The strings of a small plain
   * table stay unpacked from their second reading on, in room that look-ups leave.
   */
  public void read(
      int column,
      int block,
      @Nullable RowSelection wanted,
      @Nullable LaterReads later,
      Vector target,
      BlockDecoder decoder,
      DecoderPool decoders) {
    if (!(target instanceof BytesVector strings)) {
      segment.decode(column, block, wanted, later, target, decoder);
      return;
    }
    long number = numberOf(column, block);
    int rows = segment.blockRows(block);
    if (decoded.get(number) instanceof BytesVector whole && whole.isPlain()) {
      strings.shareRows(whole, rows);
      return;
    }
    byte[] states = mayKeep(column, block, decoders) ? scans() : null;
    if (states == null || states[(int) number] != SCANNED) {
      segment.decode(column, block, wanted, later, strings, decoder);
      if (states != null && states[(int) number] == UNSCANNED) {
        states[(int) number] = SCANNED;
      }
      return;
    }
    segment.decode(column, block, null, later, strings, decoder);
    var copy = new BytesVector(rows);
    boolean suits = decoder.columns().isWhole() && strings.isPlain();
    if (suits) {
      copy.shareRows(strings, rows);
    }
    if (!suits || !decoded.offerSpare(decoders.decoded(), number, copy)) {
      states[(int) number] = UNSUITED;
    }
  }

  /** The chunks of hypertables are too many, and the old ones would hold on to the room. */
  private boolean mayKeep(int column, int block, DecoderPool decoders) {
    return segment.meta().timeColumnId() == SegmentMeta.NO_TIME_COLUMN
        && decoders.decoded().hasSpareRoomFor(decodedBytes(column, block), segment.blockCount());
  }

  private byte[] scans() {
    byte[] known = scans;
    if (known == null) {
      known = new byte[segment.columns().size() * segment.blockCount()];
      scans = known;
    }
    return known;
  }

  /** Whether rows are few strings of a long block, which {@link #copy} may have at hand. */
  public boolean areFewOfLong(int column, int block, RowSelection rows) {
    return rows.count() <= Math.min(FEW_STRINGS_MAX, segment.blockRows(block) / 2)
        && isOfStrings(column)
        && segment.storedBytes(column, block) > LONG_STRINGS_BYTES_MIN;
  }

  /**
   * Copies few rows of each of some blocks.
   *
   * @param later null if no long string may stay unread
   * @throws OrreryException {@code XX001} when a block is damaged
   */
  public void copy(
      int column,
      CopiedRows rows,
      @Nullable LaterReads later,
      Vector target,
      DecoderPool decoders) {
    var blocks = new @Nullable Vector[Math.min(rows.count(), FETCHED_TOGETHER)];
    for (int from = 0; from < rows.count(); ) {
      int first = from;
      int end = Math.min(rows.count(), from + blocks.length);
      fetch(numberOf(column, 0), rows, first, end, blocks);
      while (from < end) {
        Vector values = blocks[from - first];
        if (values != null) {
          target.copyFrom(values, rows.position(from), rows.places()[from]);
          from++;
        } else {
          from = copyUndecoded(column, rows, from, later, target, decoders);
        }
      }
    }
  }

  /**
   * Finds the decoded block of each row, and has the processor load the row's value. Each value is
   * three or four misses of the cache away. In such short loops the misses of many rows overlap.
   */
  private void fetch(
      long firstNumber, CopiedRows rows, int from, int to, @Nullable Vector[] blocks) {
    for (int i = from; i < to; i++) {
      blocks[i - from] = decoded.get(firstNumber + rows.block(i));
    }
    long sum = 0;
    for (int i = from; i < to; i++) {
      Vector values = blocks[i - from];
      sum += values == null ? 0 : values.touch(rows.position(i));
    }
    if (sum == Long.MIN_VALUE) {
      // The compiler would drop loads that nothing depends on.
      Thread.onSpinWait();
    }
  }

  /** Copies the rows of one block that is not decoded; returns the index of the next row. */
  private int copyUndecoded(
      int column,
      CopiedRows rows,
      int from,
      @Nullable LaterReads later,
      Vector target,
      DecoderPool decoders) {
    int block = rows.block(from);
    int end = rows.endOfBlock(from);
    var missing = new int[end - from];
    var places = new int[end - from];
    int count = 0;
    for (int i = from; i < end; i++) {
      Vector one =
          target instanceof BytesVector
              ? decoded.get(numberOf(column, block), rows.position(i))
              : null;
      if (one != null) {
        target.copyFrom(one, 0, rows.places()[i]);
      } else {
        missing[count] = rows.position(i);
        places[count++] = rows.places()[i];
      }
    }
    if (count > 0) {
      copyAnew(column, block, new RowSelection(missing, count), later, target, places, decoders);
    }
    return end;
  }

  private void copyAnew(
      int column,
      int block,
      RowSelection rows,
      @Nullable LaterReads later,
      Vector target,
      int[] places,
      DecoderPool decoders) {
    if (decoders.decoded().takesNext()) {
      Vector values = decodeAnew(column, block, rows, later, decoders, true);
      long number = numberOf(column, block);
      if (values instanceof BytesVector strings && decoded.get(number) == null) {
        decoded.offer(decoders.decoded(), number, strings, rows);
      }
      for (int i = 0; i < rows.count(); i++) {
        target.copyFrom(values, rows.positions()[i], places[i]);
      }
      return;
    }
    BlockDecoder decoder = decoders.take();
    Vector scratch = decoder.scratch(segment.columns().get(column).kind());
    boolean areFirst = segment.pick(column, block, rows, later, scratch, decoder);
    for (int i = 0; i < rows.count(); i++) {
      target.copyFrom(scratch, areFirst ? i : rows.positions()[i], places[i]);
    }
    scratch.clear();
    decoders.giveBack(decoder);
  }

  private Vector decodeAnew(
      int column,
      int block,
      @Nullable RowSelection wanted,
      @Nullable LaterReads later,
      DecoderPool decoders,
      boolean isKept) {
    Vector values = Vector.allocate(segment.columns().get(column).kind(), segment.blockRows(block));
    BlockDecoder decoder = decoders.take();
    // Numbers are cheap enough to be decoded whole, which serves the next look-up too.
    segment.decode(
        column, block, values instanceof DoubleVector ? null : wanted, later, values, decoder);
    long wholeBytes = decoder.columns().bytesOfPartial();
    if (isKept && wholeBytes > 0 && decoders.decoded().takesWhole(wholeBytes)) {
      segment.decode(column, block, values, decoder);
    }
    boolean isWhole = decoder.columns().isWhole();
    decoders.giveBack(decoder);
    if (values instanceof DoubleVector doubles) {
      // Decimals would become doubles under the hands of another thread.
      var _ = doubles.values();
    }
    if (isWhole && isKept) {
      decoded.offer(decoders.decoded(), numberOf(column, block), values);
    }
    return values;
  }

  private long numberOf(int column, int block) {
    return segment.numberOf(column, block);
  }

  /** Has every block read from the file when it is next wanted. */
  void forget() {
    decoded.forget();
  }
}
