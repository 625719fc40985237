package org.orrery.sql.copy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.spi.ResultSink.CopyInput;

/**
 * The bytes of a COPY FROM that are not done with. Bytes from {@link #keepFrom} on stay where they
 * are relative to each other; asking for more may move them all to the front.
 */
final class CopyBuffer {

  /** Bytes of one row with its neighbours of the same batch. */
  static final int BYTES_MAX = 1 << 30;

  private final CopyInput source;
  private byte[] data;
  private int limit;
  private int keepFrom;
  private boolean isEnd;
  private long received;

  /** What {@link #moreAhead} has met. */
  private @Nullable OrreryException failure;

  CopyBuffer(CopyInput source) {
    this.source = source;
    this.data = new byte[1 << 16];
  }

  /** These bytes and no more. */
  CopyBuffer(byte[] all) {
    this.source = () -> null;
    this.data = all;
    this.limit = all.length;
    this.isEnd = true;
  }

  /** How many bytes have come from the source. */
  long received() {
    return received;
  }

  boolean mayHaveMore() {
    return !isEnd && failure == null;
  }

  /** {@link #more} before earlier rows are done with. An error waits for those rows. */
  int moreAhead() {
    try {
      return more();
    } catch (OrreryException e) {
      failure = e;
      return 0;
    }
  }

  /** Begins again with some texts, which the bytes from a position on follow. */
  void putBack(List<byte[]> texts, int position) {
    var all = new ByteSink(texts.stream().mapToInt(each -> each.length).sum() + limit - position);
    texts.forEach(each -> all.writeBytes(each, 0, each.length));
    all.writeBytes(data, position, limit - position);
    data = all.array();
    limit = all.length();
    keepFrom = 0;
  }

  byte[] data() {
    return data;
  }

  /** End of the bytes there are. */
  int limit() {
    return limit;
  }

  boolean isEnd() {
    return isEnd;
  }

  /** Bytes before {@code position} are not needed any more. */
  void keepFrom(int position) {
    keepFrom = position;
  }

  /**
   * Gets more bytes.
   *
   * @return how far everything moved to the front
   */
  int more() {
    if (isEnd) {
      return 0;
    }
    byte[] piece = next();
    if (piece == null) {
      isEnd = true;
      return 0;
    }
    received += piece.length;
    int moved = 0;
    if (data.length - limit < piece.length) {
      moved = keepFrom;
      int kept = limit - keepFrom;
      long needed = (long) kept + piece.length;
      if (needed > BYTES_MAX) {
        throw OrreryException.of(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "COPY data of one batch exceeds 1 GiB");
      }
      // Half of the space stays free, so that moving costs no more than reading.
      byte[] target =
          needed * 2 > data.length
              ? new byte[(int) Math.min(BYTES_MAX, Math.max(needed * 2, data.length * 2L))]
              : data;
      System.arraycopy(data, keepFrom, target, 0, kept);
      data = target;
      limit = kept;
      keepFrom = 0;
    }
    System.arraycopy(piece, 0, data, limit, piece.length);
    limit += piece.length;
    return moved;
  }

  /**
   * Gets more bytes of a row that is scanned anew with them: at least as many as there are of it,
   * so that a long row is scanned a few times and not once for each piece.
   *
   * @param start where the row begins
   * @return how far everything moved to the front
   */
  int moreOfRow(int start) {
    int wanted = 2 * (limit - start);
    int moved = more();
    while (!isEnd && limit - (start - moved) < wanted) {
      moved += more();
    }
    return moved;
  }

  /** The bytes that are kept. */
  byte[] kept() {
    return Arrays.copyOfRange(data, keepFrom, limit);
  }

  /** Bytes from where they are kept to {@code position}. */
  int keptTo(int position) {
    return position - keepFrom;
  }

  /** Reads what the client still sends, to its end. */
  void drain() {
    while (!isEnd) {
      isEnd = next() == null;
    }
  }

  private byte @Nullable [] next() {
    if (failure != null) {
      throw failure;
    }
    return source.next();
  }

  /** Bytes as text, cut at 100 characters as in PostgreSQL's messages. */
  static String excerpt(byte[] bytes, int offset, int length) {
    String text =
        new String(Arrays.copyOfRange(bytes, offset, offset + length), StandardCharsets.UTF_8);
    return text.length() <= EXCERPT_MAX ? text : text.substring(0, EXCERPT_MAX) + "...";
  }

  private static final int EXCERPT_MAX = 100;

  /** Later bytes of a text make no difference to its {@link #excerpt}. */
  static final int EXCERPT_BYTES_MAX = 4 * (EXCERPT_MAX + 2);
}
