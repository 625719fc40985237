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
   * Copies few rows of a block to the rows {@code places[from]}, {@code places[from + 1]}, and so
   * on of a vector.
   *
   * @param later null if no long string may stay unread
   * @throws OrreryException {@code XX001} when the block is damaged
   */
  public void copy(
      int column,
      int block,
      RowSelection rows,
      @Nullable LaterReads later,
      Vector target,
      int[] places,
      int from,
      DecoderPool decoders) {
    long number = numberOf(column, block);
    Vector values = decoded.get(number);
    if (values != null) {
      copy(values, rows, target, places, from);
      return;
    }
    if (!(target instanceof BytesVector)) {
      copyAnew(column, block, rows, null, target, places, from, decoders);
      return;
    }
    var missing = new int[rows.count()];
    var missingPlaces = new int[rows.count()];
    int count = 0;
    for (int i = 0; i < rows.count(); i++) {
      Vector one = decoded.get(number, rows.positions()[i]);
      if (one != null) {
        target.copyFrom(one, 0, places[from + i]);
      } else {
        missing[count] = rows.positions()[i];
        missingPlaces[count++] = places[from + i];
      }
    }
    if (count > 0) {
      copyAnew(
          column,
          block,
          new RowSelection(missing, count),
          later,
          target,
          missingPlaces,
          0,
          decoders);
    }
  }

  private void copyAnew(
      int column,
      int block,
      RowSelection rows,
      @Nullable LaterReads later,
      Vector target,
      int[] places,
      int from,
      DecoderPool decoders) {
    if (decoders.decoded().takesNext()) {
      Vector values = decodeAnew(column, block, rows, later, decoders, true);
      long number = numberOf(column, block);
      if (values instanceof BytesVector strings && decoded.get(number) == null) {
        decoded.offer(decoders.decoded(), number, strings, rows);
      }
      copy(values, rows, target, places, from);
      return;
    }
    BlockDecoder decoder = decoders.take();
    Vector scratch = decoder.scratch(segment.columns().get(column).kind());
    boolean areFirst = segment.pick(column, block, rows, later, scratch, decoder);
    for (int i = 0; i < rows.count(); i++) {
      target.copyFrom(scratch, areFirst ? i : rows.positions()[i], places[from + i]);
    }
    scratch.clear();
    decoders.giveBack(decoder);
  }

  private static void copy(
      Vector values, RowSelection rows, Vector target, int[] places, int from) {
    for (int i = 0; i < rows.count(); i++) {
      target.copyFrom(values, rows.positions()[i], places[from + i]);
    }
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
