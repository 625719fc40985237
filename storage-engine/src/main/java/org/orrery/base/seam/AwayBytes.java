package org.orrery.base.seam;

import java.util.List;

/**
 * The bytes of a file that only other nodes have. Reading bytes that are not at hand takes a round
 * trip, so a reader says early what it will read. Any thread.
 */
public interface AwayBytes {
  /** Some bytes of the file. */
  record Range(long offset, long count) {
    public long end() {
      return offset + count;
    }
  }

  /** Whether some bytes have been asked for, and are still kept or on their way. */
  boolean areAtHand(long offset, long count);

  /** Asks for bytes without waiting for them. It may ask for fewer, and never fails. */
  void expect(List<Range> ranges);
}
